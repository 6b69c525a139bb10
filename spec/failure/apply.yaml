area: apply
doc: Refusals of nervix-cli apply.
failures:
  - {name: NotApplicable, code: not_applicable, class: Validation, placed: true, message: "the file cannot be applied: {Reason}", doc: "The file does not describe one domain, or one that the present domain can become.", fields: [{name: Reason, type: string}]}
  - {name: WouldDiscard, code: would_discard, class: State, message: "the change discards the state of {Steps}", hint: "leave out --keep-state, or keep the columns, keys and windows that the state is made of", doc: "apply --keep-state has changed nothing.", fields: [{name: Steps, type: string}]}
  - {name: NotConfirmed, code: not_confirmed, class: State, message: "nothing was changed: {Reason}", hint: "--yes applies without a question, --dry-run only shows", doc: "Nobody agreed to the changes.", fields: [{name: Reason, type: string}]}
  - {name: DomainChanged, code: domain_changed, class: Preview, message: "domain '{Domain}' has changed since the difference was computed, and the difference was not committed", hint: "apply the file again to see the present difference", doc: "Somebody else changed the domain between showing and committing.", fields: [{name: Domain, type: string}]}
  - {name: UnfitParameter, code: unfit_parameter, class: Configuration, placed: true, message: "parameter '{Name}' {Reason}", hint: "give its value with --param {Name}=VALUE, or under parameters in a test file", doc: "A parameter of a script has no value, or one of another kind.", fields: [{name: Name, type: string}, {name: Reason, type: string}]}
