"""Brings a domain to what a text describes, by the plan that the server makes of it."""

import json
import logging
from collections.abc import Callable
from typing import Any, TypedDict

from . import wire
from ._errors import Error

# A preview also grows stale when a node is lost or cordoned.
_COMMIT_TRIES = 5


class Difference(TypedDict):
    """What `apply` does, as in the document Difference of the server. `changes` is empty if the domain is as the text describes it."""

    domain: str
    changes: list[dict[str, Any]]
    discards: list[dict[str, Any]]
    warnings: list[dict[str, Any]]


def apply(plan: Callable[[], wire.Result], run: Callable[[str, str, wire.PreviewIdentity | None], wire.Result], dry_run: bool, keep_state: bool) -> Difference:
    """`plan` asks for the plan of the text, and `run` executes a statement in a domain. A failure may leave the transaction open."""

    def planned() -> Any:
        document = json.loads(plan().document)
        lost = [*(document["difference"]["discards"] or ()), *document["difference"].get("replaced", ())]
        if keep_state and lost:
            raise Error("would_discard", "State", "the change discards the state of " + ", ".join(f"{part['kind']} {part['name']}" for part in lost))
        return document

    document = planned()
    found, domain = document["difference"], document["difference"]["domain"]
    difference = Difference(domain=domain, changes=found["changes"] or [], discards=found["discards"] or [], warnings=document["warnings"] or [])
    if dry_run:
        return difference
    if document["preparations"]:
        for statement in document["preparations"]:
            run(statement, domain, None)
        document = planned()
    if document["statements"]:
        run("BEGIN;", domain, None)
        run("\n".join(document["statements"]), domain, None)
        status = run("DESCRIBE TRANSACTION;", domain, None).transaction
        preview = status.preview if status else None
        # The preview comes before the comparison, so that the server refuses whatever changes after that.
        for left in reversed(range(_COMMIT_TRIES)):
            if json.loads(plan().document)["base"] != document["base"]:
                raise Error("domain_changed", "Preview", f"domain '{domain}' has changed meanwhile, and the difference was not committed")
            try:
                run("COMMIT;", domain, preview)
                break
            except Error as error:
                if not left or not error.has("preview_stale", "preview_mismatch") or error.result is None:
                    raise
                preview = error.result.current_preview or preview
    if "keep" in document:
        try:
            run(document["keep"], domain, None)
        except (Error, TimeoutError) as error:
            logging.getLogger("nervix").warning("domain '%s' is applied, but its text was not stored: %s", domain, error)
    return difference
