// Code generated from spec/ by go generate. DO NOT EDIT.

package failure

// The stable codes of all failures, by area.
const (

	// Area access.
	CodePermissionDenied  Code = "permission_denied"
	CodeCredentialsEnded  Code = "credentials_ended"
	CodeUnknownUser       Code = "unknown_user"
	CodeProtectedUser     Code = "protected_user"
	CodeEmptyPassword     Code = "empty_password"
	CodeDuplicateToken    Code = "duplicate_token"
	CodeUnknownToken      Code = "unknown_token"
	CodeTokenLimit        Code = "token_limit"
	CodeTokenNotShown     Code = "token_not_shown"
	CodeMisplacedSecret   Code = "misplaced_secret"
	CodeSecretUnavailable Code = "secret_unavailable"

	// Area alteration.
	CodeForeignOperation Code = "foreign_operation"
	CodePartExists       Code = "part_exists"
	CodePartMissing      Code = "part_missing"
	CodeAmbiguousRoute   Code = "ambiguous_route"
	CodeLastPart         Code = "last_part"
	CodeUnfitSink        Code = "unfit_sink"

	// Area apply.
	CodeNotApplicable  Code = "not_applicable"
	CodeWouldDiscard   Code = "would_discard"
	CodeNotConfirmed   Code = "not_confirmed"
	CodeDomainChanged  Code = "domain_changed"
	CodeUnfitParameter Code = "unfit_parameter"
	CodeDraftTooLarge  Code = "draft_too_large"
	CodeTextNotKept    Code = "text_not_kept"

	// Area backup.
	CodeArchiveDamaged    Code = "archive_damaged"
	CodeArchiveTooNew     Code = "archive_too_new"
	CodeArchiveTooLarge   Code = "archive_too_large"
	CodeArchiveGone       Code = "archive_gone"
	CodeArchiveNotWritten Code = "archive_not_written"
	CodeEmptyBackup       Code = "empty_backup"
	CodeBackupFailed      Code = "backup_failed"
	CodeCutFailed         Code = "cut_failed"
	CodeRestoreRefused    Code = "restore_refused"
	CodeArchiveUnfit      Code = "archive_unfit"
	CodeRestoreFailed     Code = "restore_failed"
	CodeRestoreIncomplete Code = "restore_incomplete"

	// Area client.
	CodeUsageError             Code = "usage_error"
	CodeUnknownCode            Code = "unknown_code"
	CodeInputEndsInTransaction Code = "input_ends_in_transaction"
	CodeSubscribeTimeout       Code = "subscribe_timeout"
	CodeClusterFolderTaken     Code = "cluster_folder_taken"
	CodeNoClusterFolder        Code = "no_cluster_folder"
	CodeNoNodeFolder           Code = "no_node_folder"
	CodeInvalidServerEnv       Code = "invalid_server_env"
	CodeAuthorityUnusable      Code = "authority_unusable"
	CodeServerNotStarted       Code = "server_not_started"
	CodeNodeProcessFailed      Code = "node_process_failed"
	CodeUnusableFile           Code = "unusable_file"
	CodeRecordsFailed          Code = "records_failed"
	CodeInvalidTest            Code = "invalid_test"

	// Area codec.
	CodeDecodeFailed         Code = "decode_failed"
	CodeEncodeFailed         Code = "encode_failed"
	CodeMalformedPayload     Code = "malformed_payload"
	CodeInPayload            Code = "in_payload"
	CodeNotAnObject          Code = "not_an_object"
	CodeUndeclaredField      Code = "undeclared_field"
	CodeMissingField         Code = "missing_field"
	CodeNullField            Code = "null_field"
	CodeFieldType            Code = "field_type"
	CodeDuplicateKey         Code = "duplicate_key"
	CodeNonFiniteNumber      Code = "non_finite_number"
	CodePayloadTooLarge      Code = "payload_too_large"
	CodePayloadTooDeep       Code = "payload_too_deep"
	CodeTooManyValues        Code = "too_many_values"
	CodeTooManyRecords       Code = "too_many_records"
	CodeNotRepresentable     Code = "not_representable"
	CodeTransformationFailed Code = "transformation_failed"
	CodeCodecMismatch        Code = "codec_mismatch"

	// Area command.
	CodeInvalidExecutionReference  Code = "invalid_execution_reference"
	CodeExecutionReferenceExpired  Code = "execution_reference_expired"
	CodeExecutionReferenceConflict Code = "execution_reference_conflict"
	CodeExecutionHistoryFull       Code = "execution_history_full"
	CodeStillApplying              Code = "still_applying"
	CodeLeadershipLost             Code = "leadership_lost"
	CodeTransportLost              Code = "transport_lost"
	CodeWaitDeadline               Code = "wait_deadline"
	CodeViewUnconfirmed            Code = "view_unconfirmed"
	CodeNotLeader                  Code = "not_a_leader"
	CodeNoLeaderAddress            Code = "no_leader_address"
	CodeLeaderUnknown              Code = "leader_unknown"
	CodeCommandCancelled           Code = "command_cancelled"
	CodeProposalTooLarge           Code = "proposal_too_large"
	CodePublicationFailed          Code = "publication_failed"
	CodeStepFailed                 Code = "step_failed"
	CodeUnknownExecution           Code = "unknown_execution"
	CodeInvalidTransition          Code = "invalid_transition"
	CodeInputsChanging             Code = "inputs_changing"
	CodeCommandFatal               Code = "command_fatal"
	CodeNotExecutable              Code = "not_executable"
	CodeUnknownNode                Code = "unknown_node"
	CodeLiveNode                   Code = "live_node"
	CodeRelocationTarget           Code = "relocation_target"
	CodeMovesFailed                Code = "moves_failed"
	CodeMoveTimeout                Code = "move_timeout"
	CodeWrongResetScope            Code = "wrong_reset_scope"
	CodeNotDescribed               Code = "not_described"

	// Area connector.
	CodeConnectorSettingMissing   Code = "connector_setting_missing"
	CodeConnectorSetting          Code = "connector_setting"
	CodeClientTemplate            Code = "client_template"
	CodeSourceNotStarted          Code = "source_not_started"
	CodeSinkNotStarted            Code = "sink_not_started"
	CodeSlowConsumer              Code = "slow_consumer"
	CodeHoldOverflow              Code = "hold_overflow"
	CodeSourceGap                 Code = "source_gap"
	CodeNoOffset                  Code = "no_offset"
	CodeBrokerRefusal             Code = "broker_refusal"
	CodeBrokerProtocol            Code = "broker_protocol"
	CodeInvalidTopic              Code = "invalid_topic"
	CodeMessageDeclined           Code = "message_declined"
	CodeNoStream                  Code = "no_stream"
	CodeInvalidHeader             Code = "invalid_header"
	CodeInvalidRequest            Code = "invalid_request"
	CodeRequestRefused            Code = "request_refused"
	CodeUnwantedStatus            Code = "unwanted_status"
	CodeSignalingFailed           Code = "signaling_failed"
	CodeMessageTooLarge           Code = "message_too_large"
	CodeRowRefused                Code = "row_refused"
	CodeUnfitLocation             Code = "unfit_location"
	CodeUnfitTable                Code = "unfit_table"
	CodeStorageRefusal            Code = "storage_refusal"
	CodeHostIdentityDenied        Code = "host_identity_denied"
	CodeHostTokenWithheld         Code = "host_token_withheld"
	CodeHostIdentityUnavailable   Code = "host_identity_unavailable"
	CodeUnfitForObject            Code = "unfit_for_object"
	CodeEveryRowRefused           Code = "every_row_refused"
	CodeUnconfirmed               Code = "unconfirmed"
	CodeConnectorMissing          Code = "connector_missing"
	CodeUnknownSchemaID           Code = "unknown_schema_id"
	CodeUnfitSchema               Code = "unfit_schema"
	CodeSchemaRegistryUnavailable Code = "schema_registry_unavailable"
	CodeLookupUnavailable         Code = "lookup_unavailable"
	CodeKeyRefused                Code = "key_refused"
	CodeUnfitAnswer               Code = "unfit_answer"
	CodeInvalidAnswers            Code = "invalid_answers"
	CodeCaptureUnprepared         Code = "capture_unprepared"
	CodeCaptureInterrupted        Code = "capture_interrupted"
	CodeDamagedFile               Code = "damaged_file"
	CodeTooManyFiles              Code = "too_many_files"
	CodeEmitterFenced             Code = "emitter_fenced"

	// Area consensus.
	CodeNotConsensusLeader     Code = "not_consensus_leader"
	CodeProposalOutcomeUnknown Code = "proposal_outcome_unknown"
	CodeConsensusOverloaded    Code = "consensus_overloaded"
	CodeReadInterrupted        Code = "consensus_read_interrupted"
	CodeMembershipRefused      Code = "membership_refused"
	CodeForeignCluster         Code = "foreign_cluster"
	CodeReleasePending         Code = "release_pending"
	CodeProcessReplaced        Code = "process_replaced"
	CodeSnapshotRefused        Code = "consensus_snapshot_refused"
	CodeMessageRefused         Code = "consensus_message_refused"
	CodeConsensusMismatch      Code = "consensus_mismatch"
	CodeStoreBehind            Code = "store_behind"
	CodeStoreNewer             Code = "store_newer"
	CodeInvalidConsensusConfig Code = "invalid_consensus_config"
	CodeConsensusStopped       Code = "consensus_stopped"
	CodeConsensusFaulted       Code = "consensus_faulted"

	// Area declaration.
	CodeFaultyProgram          Code = "faulty_program"
	CodeCodecDirection         Code = "codec_direction"
	CodeSyslogField            Code = "syslog_field"
	CodeInvalidWireName        Code = "invalid_wire_name"
	CodeInvalidJSONPath        Code = "invalid_json_path"
	CodeCoversSensitive        Code = "covers_sensitive"
	CodeOnlyDecodes            Code = "only_decodes"
	CodeSettingWithoutEffect   Code = "setting_without_effect"
	CodeEmptyAggregate         Code = "empty_aggregate"
	CodeEmptyRows              Code = "empty_rows"
	CodeEmptyKey               Code = "empty_key"
	CodeOptionalKey            Code = "optional_key"
	CodeChangingResults        Code = "changing_results"
	CodeEarlyTimestamp         Code = "early_timestamp"
	CodeFixedMonth             Code = "fixed_month"
	CodeRacingState            Code = "racing_state"
	CodeUndatedSide            Code = "undated_side"
	CodeIncompleteTable        Code = "incomplete_table"
	CodeUnpausedSource         Code = "unpaused_source"
	CodeUnpositionedRows       Code = "unpositioned_rows"
	CodeNarrowSource           Code = "narrow_source"
	CodeLateCommit             Code = "late_commit"
	CodeUnfitClient            Code = "unfit_client"
	CodeUnfitEntity            Code = "unfit_entity"
	CodeUnfitRequest           Code = "unfit_request"
	CodeUnfitTopic             Code = "unfit_topic"
	CodeMissingTimestamp       Code = "missing_timestamp"
	CodeMissingColumn          Code = "missing_column"
	CodePlacementMember        Code = "placement_member"
	CodePlacementConflict      Code = "placement_conflict"
	CodeUnboundResource        Code = "unbound_resource"
	CodeResourceWithoutVersion Code = "resource_without_version"

	// Area domain.
	CodeDomainRunning         Code = "domain_running"
	CodeDomainStopped         Code = "domain_stopped"
	CodeDomainPaused          Code = "domain_paused"
	CodeAlterationInProgress  Code = "alteration_in_progress"
	CodeDrainTimeout          Code = "drain_timeout"
	CodeEntityDrainTimeout    Code = "entity_drain_timeout"
	CodeForceWithDomainPause  Code = "force_with_domain_pause"
	CodePauseScopeMismatch    Code = "pause_scope_mismatch"
	CodePauseEnded            Code = "pause_ended"
	CodePauseBusy             Code = "pause_busy"
	CodeActivationFailed      Code = "activation_failed"
	CodeDomainComingUp        Code = "domain_coming_up"
	CodeDomainDown            Code = "domain_down"
	CodeDomainNotUp           Code = "domain_not_up"
	CodeDomainNotStopped      Code = "domain_not_stopped"
	CodePartitionsNotMultiple Code = "partitions_not_multiple"
	CodeSplitWithVhost        Code = "split_with_vhost"

	// Area function.
	CodeFaultyScript      Code = "faulty_script"
	CodeNeedsVolatile     Code = "needs_volatile"
	CodeScriptTestFailed  Code = "script_test_failed"
	CodeFunctionUnusable  Code = "function_unusable"
	CodeRecursiveFunction Code = "recursive_function"
	CodeCallsTooLarge     Code = "calls_too_large"
	CodeDependsOnBatch    Code = "depends_on_batch"
	CodeScriptTrap        Code = "script_trap"
	CodeScriptFailed      Code = "script_failed"

	// Area guest.
	CodeGuestInvalid            Code = "guest_invalid"
	CodeGuestFuelExhausted      Code = "guest_fuel_exhausted"
	CodeGuestMemoryExceeded     Code = "guest_memory_exceeded"
	CodeGuestFailed             Code = "guest_failed"
	CodeGuestOutputInvalid      Code = "guest_output_invalid"
	CodeGuestStateRejected      Code = "guest_state_rejected"
	CodeGuestRefusal            Code = "guest_refusal"
	CodeGuestRetry              Code = "guest_retry"
	CodeGuestReset              Code = "guest_reset"
	CodeTooManyResets           Code = "too_many_resets"
	CodeGuestCompilationTimeout Code = "guest_compilation_timeout"
	CodeResetRefused            Code = "reset_refused"
	CodeResetUnusable           Code = "reset_unusable"

	// Area handle.
	CodeNoClientStep       Code = "no_client_step"
	CodeDomainNotRunning   Code = "domain_not_running"
	CodeOwnerElsewhere     Code = "owner_elsewhere"
	CodeStepUnavailable    Code = "step_unavailable"
	CodeHandleLimit        Code = "handle_limit"
	CodeContractChanged    Code = "contract_changed"
	CodeFieldsDiffer       Code = "fields_differ"
	CodeOutputTooLarge     Code = "output_too_large"
	CodeBatchTooLarge      Code = "batch_too_large"
	CodeAdmissionSuspended Code = "admission_suspended"
	CodeCreditExceeded     Code = "credit_exceeded"
	CodeHandleEnded        Code = "handle_ended"
	CodeBatchUnknown       Code = "batch_unknown"
	CodeStaleAttempt       Code = "stale_attempt"
	CodeTooManyLogs        Code = "too_many_logs"
	CodeInvalidOffset      Code = "invalid_offset"
	CodeUserNotListed      Code = "user_not_listed"

	// Area inference.
	CodeOnnxInvalid        Code = "onnx_invalid"
	CodeOnnxUnsupported    Code = "onnx_unsupported"
	CodeUnknownTensor      Code = "unknown_tensor"
	CodeUnboundTensor      Code = "unbound_tensor"
	CodeIncompatibleTensor Code = "incompatible_tensor"
	CodeInferenceFailed    Code = "inference_failed"

	// Area interconnect.
	CodeInvalidNodeCredentials Code = "invalid_node_credentials"
	CodeInvalidPeerEndpoint    Code = "invalid_peer_endpoint"
	CodeOperationRegistered    Code = "operation_registered"
	CodePeerUnresolved         Code = "peer_unresolved"
	CodePeerUnreachable        Code = "peer_unreachable"
	CodePeerHandshakeFailed    Code = "peer_handshake_failed"
	CodeWireContractMismatch   Code = "wire_contract_mismatch"
	CodePeerDeparted           Code = "peer_departed"
	CodeInterconnectClosed     Code = "interconnect_closed"
	CodeInterconnectFull       Code = "interconnect_full"
	CodeExchangeTimeout        Code = "exchange_timeout"
	CodeExchangeStalled        Code = "exchange_stalled"
	CodeExchangeBroken         Code = "exchange_broken"
	CodeExchangeUnencodable    Code = "exchange_unencodable"
	CodeExchangeMalformed      Code = "exchange_malformed"
	CodeOperationUnserved      Code = "operation_unserved"
	CodeRemoteRejected         Code = "remote_rejected"
	CodeRemoteUnavailable      Code = "remote_unavailable"
	CodeRemoteNotReady         Code = "remote_not_ready"
	CodeRemoteFailed           Code = "remote_failed"
	CodeDeliveryIndeterminate  Code = "delivery_indeterminate"
	CodeDeliveryRefused        Code = "delivery_refused"
	CodeOutcomeLost            Code = "outcome_lost"
	CodeOwnerUnreachable       Code = "owner_unreachable"
	CodeDrainPhaseMismatch     Code = "drain_phase_mismatch"
	CodeNodeFailed             Code = "node_failed"

	// Area language.
	CodeSyntax            Code = "syntax"
	CodeMissingSemicolon  Code = "missing_semicolon"
	CodeLexicalError      Code = "lexical_error"
	CodeUnterminatedText  Code = "unterminated_text"
	CodeInvalidLiteral    Code = "invalid_literal"
	CodeInvalidInstant    Code = "invalid_instant"
	CodeInvalidName       Code = "invalid_name"
	CodeInvalidClause     Code = "invalid_clause"
	CodeNestingTooDeep    Code = "nesting_too_deep"
	CodeTextTooLarge      Code = "text_too_large"
	CodeStatementTooLong  Code = "statement_too_long"
	CodeRequestTooComplex Code = "request_too_complex"
	CodeTooManyStatements Code = "too_many_statements"
	CodeInvalidEncoding   Code = "invalid_encoding"
	CodeClientStatement   Code = "client_statement"

	// Area model.
	CodeDuplicateModel     Code = "duplicate_model"
	CodeImpliedConflict    Code = "implied_conflict"
	CodeCircularInto       Code = "circular_into"
	CodeUnknownModel       Code = "unknown_model"
	CodeUnknownReference   Code = "unknown_reference"
	CodeWrongReferenceKind Code = "wrong_reference_kind"
	CodeModelInUse         Code = "model_in_use"
	CodeBranchMismatch     Code = "branch_mismatch"
	CodeSchemaMismatch     Code = "schema_mismatch"
	CodeEndpointCollision  Code = "endpoint_collision"
	CodeDuplicateUser      Code = "duplicate_user"
	CodeDuplicateDomain    Code = "duplicate_domain"
	CodeUnknownDomain      Code = "unknown_domain"
	CodeNoSelectedDomain   Code = "no_selected_domain"
	CodeInvalidBindings    Code = "invalid_bindings"
	CodeWrongResetKey      Code = "wrong_reset_key"
	CodeWrongLookupKey     Code = "wrong_lookup_key"
	CodeRelocationMember   Code = "relocation_member"
	CodeMaskedValue        Code = "masked_value"

	// Area planner.
	CodeMissingPlanPart   Code = "missing_plan_part"
	CodeUnplacedNode      Code = "unplaced_node"
	CodeDigestFailed      Code = "digest_failed"
	CodeNoSchedulableNode Code = "no_schedulable_node"
	CodeEndlessInput      Code = "endless_input"
	CodeEngineMissing     Code = "engine_missing"

	// Area registry.
	CodeBrokenModel        Code = "broken_model"
	CodeMissingPart        Code = "missing_part"
	CodeOutOfRange         Code = "out_of_range"
	CodeInvalidModelName   Code = "invalid_model_name"
	CodeDuplicateItem      Code = "duplicate_item"
	CodeCodecField         Code = "codec_field"
	CodeCodecType          Code = "codec_type"
	CodeCodecOptional      Code = "codec_optional"
	CodeCodecEncoding      Code = "codec_encoding"
	CodeIncompatibleClient Code = "incompatible_client"
	CodeUnsupportedMode    Code = "unsupported_mode"
	CodeMissingQuiesce     Code = "missing_quiesce"
	CodeUnsupportedQuiesce Code = "unsupported_quiesce"
	CodeQuiesceOverflow    Code = "quiesce_overflow"
	CodeMisplacedClause    Code = "misplaced_clause"
	CodeNoModelMutation    Code = "no_model_mutation"

	// Area resource.
	CodeDuplicateResource      Code = "duplicate_resource"
	CodeUnknownResource        Code = "unknown_resource"
	CodeUnknownResourceVersion Code = "unknown_resource_version"
	CodeUploadRefused          Code = "upload_refused"
	CodeUploadTooLarge         Code = "upload_too_large"
	CodeUploadBusy             Code = "upload_busy"
	CodeUploadStalled          Code = "upload_stalled"
	CodeUploadNotStored        Code = "upload_not_stored"
	CodeUploadNotFetched       Code = "upload_not_fetched"
	CodeContentTooCostly       Code = "content_too_costly"
	CodeClientFileOutside      Code = "client_file_outside"
	CodeResourceMissing        Code = "resource_missing"
	CodeUnknownResourceFile    Code = "unknown_resource_file"
	CodeResourceFileTooLarge   Code = "resource_file_too_large"
	CodeUnfilledField          Code = "unfilled_field"
	CodeHashMapContent         Code = "hash_map_content"
	CodeUnboundContent         Code = "unbound_content"
	CodeCertificateBundle      Code = "certificate_bundle"
	CodeUnknownLookupKey       Code = "unknown_lookup_key"
	CodeProtobufSource         Code = "protobuf_source"
	CodeUnknownMessage         Code = "unknown_message"
	CodeResourceInUse          Code = "resource_in_use"

	// Area row.
	CodeDivisionByZero    Code = "division_by_zero"
	CodeOverflow          Code = "overflow"
	CodeCastFailed        Code = "cast_failed"
	CodeInvalidArgument   Code = "invalid_argument"
	CodeFinalization      Code = "finalization"
	CodeLateRow           Code = "late_row"
	CodeNullKey           Code = "null_key"
	CodeTooManyPartners   Code = "too_many_partners"
	CodeTombstone         Code = "tombstone"
	CodeNullTimestamp     Code = "null_timestamp"
	CodeEventOutsideTicks Code = "event_outside_ticks"

	// Area runtime.
	CodeInternal                   Code = "internal"
	CodeBuildFailed                Code = "build_failed"
	CodeCertificateInstallation    Code = "certificate_installation"
	CodeSecureListenerOff          Code = "secure_listener_off"
	CodeBuildStep                  Code = "build_step"
	CodePlanningFailed             Code = "planning_failed"
	CodeInvalidProgram             Code = "invalid_program"
	CodeSourceUnavailable          Code = "source_unavailable"
	CodeSinkUnavailable            Code = "sink_unavailable"
	CodeSinkRejected               Code = "sink_rejected"
	CodeExternalMissing            Code = "external_missing"
	CodeInvalidClientConfiguration Code = "invalid_client_configuration"
	CodeAckTimeout                 Code = "ack_timeout"
	CodeExecutionStopped           Code = "execution_stopped"
	CodeBranchEvicted              Code = "branch_evicted"
	CodeConsumerEnded              Code = "consumer_ended"

	// Area session.
	CodeAuthenticationFailed    Code = "authentication_failed"
	CodeAuthenticationThrottled Code = "authentication_throttled"
	CodeNotAuthenticated        Code = "not_authenticated"
	CodeMalformedFrame          Code = "malformed_frame"
	CodeUnexpectedFrame         Code = "unexpected_frame"
	CodeFrameTooLarge           Code = "frame_too_large"
	CodeContractMismatch        Code = "contract_mismatch"
	CodeSessionLimit            Code = "session_limit"
	CodeRequestQueueFull        Code = "request_queue_full"
	CodeSessionClosed           Code = "session_closed"
	CodeShuttingDown            Code = "shutting_down"
	CodeConnectFailed           Code = "connect_failed"
	CodeLoginDisplaced          Code = "login_displaced"
	CodeTLSHandshakeFailed      Code = "tls_handshake_failed"
	CodeTLSFilesUnusable        Code = "tls_files_unusable"
	CodeConnectionLost          Code = "connection_lost"
	CodeDuplicateSubscription   Code = "duplicate_subscription"
	CodeUnknownSubscription     Code = "unknown_subscription"
	CodeSubscriptionInvalid     Code = "subscription_invalid"
	CodeSubscriptionInactive    Code = "subscription_inactive"
	CodeSubscriptionEnded       Code = "subscription_ended"
	CodeSubscriptionLimit       Code = "subscription_limit"

	// Area storage.
	CodeStoreUnavailable Code = "store_unavailable"
	CodeStoreFailed      Code = "store_failed"
	CodeStoreDamaged     Code = "store_damaged"
	CodeJournalDamaged   Code = "journal_damaged"
	CodeStoreUnfit       Code = "store_unfit"
	CodeLogNotRebuilt    Code = "log_not_rebuilt"
	CodeStoreLocked      Code = "store_locked"
	CodeStoreWrite       Code = "store_write"
	CodeStoreRead        Code = "store_read"
	CodeForeignStore     Code = "foreign_store"
	CodeForeignState     Code = "foreign_state"
	CodeStateUnavailable Code = "state_unavailable"
	CodeStateDeposed     Code = "state_deposed"
	CodeCorruptRecord    Code = "corrupt_record"
	CodeRecordTooLarge   Code = "record_too_large"
	CodeInvalidSetting   Code = "invalid_setting"
	CodeListenFailed     Code = "listen_failed"
	CodeReadFailed       Code = "read_failed"
	CodeWriteFailed      Code = "write_failed"
	CodeShutdownDeadline Code = "shutdown_deadline"

	// Area transaction.
	CodeTransactionActive         Code = "transaction_active"
	CodeNoTransaction             Code = "no_transaction"
	CodeImplicitBatch             Code = "implicit_batch"
	CodeTransactionNotOwner       Code = "transaction_not_owner"
	CodeUnknownTransaction        Code = "unknown_transaction"
	CodeTransactionTakenOver      Code = "transaction_taken_over"
	CodeTransactionWrongDomain    Code = "transaction_wrong_domain"
	CodeNotQueueable              Code = "not_queueable"
	CodeTransactionStatementLimit Code = "transaction_statement_limit"
	CodeTransactionSourceLimit    Code = "transaction_source_limit"
	CodeTransactionOpenLimit      Code = "transaction_open_limit"
	CodeTransactionOwnerLimit     Code = "transaction_owner_limit"
	CodeInvalidStatement          Code = "invalid_statement"
	CodeAppendConflict            Code = "append_conflict"
	CodePreviewIncomplete         Code = "preview_incomplete"
	CodePreviewStale              Code = "preview_stale"
	CodePreviewMismatch           Code = "preview_mismatch"
	CodeTransactionTerminal       Code = "transaction_terminal"
	CodeTransactionCommitting     Code = "transaction_committing"
	CodeNotAlone                  Code = "not_alone"
	CodeNoAttachedTransaction     Code = "no_attached_transaction"
	CodeOperationOutOfRange       Code = "operation_out_of_range"
	CodeNoReadableReport          Code = "no_readable_report"

	// Area validation.
	CodeUnknownIdentifier          Code = "unknown_identifier"
	CodeWrongStream                Code = "wrong_stream"
	CodeUnknownSet                 Code = "unknown_set"
	CodeMissingSet                 Code = "missing_set"
	CodeTypeMismatch               Code = "type_mismatch"
	CodeUnsupportedUnary           Code = "unsupported_unary"
	CodeUnsupportedBinary          Code = "unsupported_binary"
	CodeUnsupportedCast            Code = "unsupported_cast"
	CodeUnsupportedFunction        Code = "unsupported_function"
	CodeConstantComparison         Code = "constant_comparison"
	CodeFailingCast                Code = "failing_cast"
	CodeUnknownFunction            Code = "unknown_function"
	CodeInvalidFunctionArity       Code = "invalid_function_arity"
	CodeUnsupportedFunctionContext Code = "unsupported_function_context"
	CodeUnsupportedInvokeContext   Code = "unsupported_invoke_context"
	CodeUnsupportedInvocation      Code = "unsupported_invocation"
	CodeNullableHeaderArgument     Code = "nullable_header_argument"
	CodeInvalidSideEffectCall      Code = "invalid_side_effect_call"
	CodeInvalidFilter              Code = "invalid_filter"
	CodeInvalidCondition           Code = "invalid_condition"
	CodeInvalidCase                Code = "invalid_case"
	CodeUntypedNull                Code = "untyped_null"
	CodeUnsupportedType            Code = "unsupported_type"
	CodeNullForRequiredField       Code = "null_for_required_field"
	CodeUninitializedRequiredField Code = "uninitialized_required_field"
	CodeSensitiveLeak              Code = "sensitive_leak"
	CodeUnknownSensitiveField      Code = "unknown_sensitive_field"
	CodeDuplicateField             Code = "duplicate_field"
	CodeInheritMismatch            Code = "inherit_mismatch"
	CodeMissingAggregate           Code = "missing_aggregate"
	CodeUngroupedField             Code = "ungrouped_field"
	CodeMisplacedGroups            Code = "misplaced_groups"
	CodeInvalidJoin                Code = "invalid_join"
	CodeInvalidRewind              Code = "invalid_rewind"
	CodeUnboundedAggregate         Code = "unbounded_aggregate"
	CodeNestedAggregate            Code = "nested_aggregate"
	CodeUninitializedRead          Code = "uninitialized_read"
	CodeExpressionTooDeep          Code = "expression_too_deep"
	CodeUndeclaredState            Code = "undeclared_state"
	CodeConstantArgument           Code = "constant_argument"
	CodeNestedLookup               Code = "nested_lookup"
	CodeMisplacedArrayLiteral      Code = "misplaced_array_literal"
	CodeStateNotMaterialized       Code = "state_not_materialized"
	CodeInvalidTensor              Code = "invalid_tensor"
)

// All describes every failure in the order of the areas. The result is the caller's own.
func All() []Description {
	return []Description{
		{
			Area:    "access",
			Class:   ClassPermission,
			Code:    CodePermissionDenied,
			Hint:    "ask an administrator for GRANT {Right} ON {Scope} TO {User}",
			Meaning: "A user lacks the right for a request.",
			Message: "{Action} needs the right {Right} ON {Scope}, which user '{User}' does not have",
			Name:    "PermissionDenied",
			New: func() Failure {
				return &PermissionDenied{}
			},
		},
		{
			Area:    "access",
			Class:   ClassAuthentication,
			Code:    CodeCredentialsEnded,
			Meaning: "The user was dropped or has another password, or the token expired or was dropped.",
			Message: "the credentials of this session are no longer valid",
			Name:    "CredentialsEnded",
			New: func() Failure {
				return &CredentialsEnded{}
			},
		},
		{
			Area:    "access",
			Class:   ClassNotFound,
			Code:    CodeUnknownUser,
			Meaning: "A statement names no existing user.",
			Message: "unknown user '{User}'",
			Name:    "UnknownUser",
			New: func() Failure {
				return &UnknownUser{}
			},
		},
		{
			Area:    "access",
			Class:   ClassState,
			Code:    CodeProtectedUser,
			Meaning: "A statement would lock the superuser or its sender out.",
			Message: "user '{User}' {Reason}",
			Name:    "ProtectedUser",
			New: func() Failure {
				return &ProtectedUser{}
			},
		},
		{
			Area:    "access",
			Class:   ClassValidation,
			Code:    CodeEmptyPassword,
			Meaning: "An empty password would let anybody in.",
			Message: "a password must not be empty",
			Name:    "EmptyPassword",
			New: func() Failure {
				return &EmptyPassword{}
			},
		},
		{
			Area:    "access",
			Class:   ClassExists,
			Code:    CodeDuplicateToken,
			Meaning: "CREATE TOKEN names one that has not expired.",
			Message: "user '{User}' already has a token '{Token}'",
			Name:    "DuplicateToken",
			New: func() Failure {
				return &DuplicateToken{}
			},
		},
		{
			Area:    "access",
			Class:   ClassNotFound,
			Code:    CodeUnknownToken,
			Hint:    "SHOW TOKENS lists the names",
			Meaning: "DROP TOKEN names none of the user.",
			Message: "user '{User}' has no token of that name",
			Name:    "UnknownToken",
			New: func() Failure {
				return &UnknownToken{}
			},
		},
		{
			Area:    "access",
			Class:   ClassLimit,
			Code:    CodeTokenLimit,
			Hint:    "drop one first",
			Meaning: "No room for another token of the user.",
			Message: "a user has at most {Limit} tokens",
			Name:    "TokenLimit",
			New: func() Failure {
				return &TokenLimit{}
			},
		},
		{
			Area:    "access",
			Class:   ClassState,
			Code:    CodeTokenNotShown,
			Hint:    "drop it and create it again",
			Meaning: "The answer to CREATE TOKEN was lost; only the hash of a token is stored.",
			Message: "token '{Token}' was created by an earlier try of this request, and its text cannot be shown again",
			Name:    "TokenNotShown",
			New: func() Failure {
				return &TokenNotShown{}
			},
		},
		{
			Area:    "access",
			Class:   ClassValidation,
			Code:    CodeMisplacedSecret,
			Hint:    "a secret is a user, password, token or key; in a URL it stands between :// and @, or behind the = of a parameter of an endpoint",
			Meaning: "A client names a secret outside of its credentials.",
			Message: "setting '{Setting}' of client '{Client}' cannot hold a secret there, because errors may repeat it",
			Name:    "MisplacedSecret",
			New: func() Failure {
				return &MisplacedSecret{}
			},
		},
		{
			Area:    "access",
			Class:   ClassExternal,
			Code:    CodeSecretUnavailable,
			Hint:    "put it in the file {Domain}/{Secret} below --secrets-dir",
			Meaning: "A node cannot read a secret; its connector tries again.",
			Message: "secret '{Secret}' is not available: {Reason}",
			Name:    "SecretUnavailable",
			New: func() Failure {
				return &SecretUnavailable{}
			},
		},
		{
			Area:    "alteration",
			Class:   ClassValidation,
			Code:    CodeForeignOperation,
			Hint:    "only the operations of its own kind alter a model",
			Meaning: "An operation belongs to another kind of model.",
			Message: "{Operation} does not apply to {Owner}",
			Name:    "ForeignOperation",
			New: func() Failure {
				return &ForeignOperation{}
			},
		},
		{
			Area:    "alteration",
			Class:   ClassExists,
			Code:    CodePartExists,
			Hint:    "{Advice}",
			Local:   true,
			Meaning: "An operation adds a part that is there, or gives it a name that is taken.",
			Message: "{Owner} already has {Part}",
			Name:    "PartExists",
			New: func() Failure {
				return &PartExists{}
			},
			OfParts: true,
		},
		{
			Area:    "alteration",
			Class:   ClassNotFound,
			Code:    CodePartMissing,
			Hint:    "it has {Present}",
			Local:   true,
			Meaning: "An operation changes or drops a part that is not there.",
			Message: "{Owner} has no {Part}",
			Name:    "PartMissing",
			New: func() Failure {
				return &PartMissing{}
			},
			OfParts: true,
		},
		{
			Area:    "alteration",
			Class:   ClassValidation,
			Code:    CodeAmbiguousRoute,
			Hint:    "drop and create the model in one batch to change one of them",
			Local:   true,
			Meaning: "A route is named by a relay that several routes lead to.",
			Message: "{Owner} has {Count} routes to '{Relay}'",
			Name:    "AmbiguousRoute",
			New: func() Failure {
				return &AmbiguousRoute{}
			},
			OfParts: true,
		},
		{
			Area:    "alteration",
			Class:   ClassValidation,
			Code:    CodeLastPart,
			Hint:    "add another one first, or drop the model",
			Local:   true,
			Meaning: "An ALTER leaves a list empty that needs an element.",
			Message: "{Owner} would be left without {Part}",
			Name:    "LastPart",
			New: func() Failure {
				return &LastPart{}
			},
			OfParts: true,
		},
		{
			Area:    "alteration",
			Class:   ClassValidation,
			Code:    CodeUnfitSink,
			Hint:    "{Advice}",
			Meaning: "An operation of an emitter needs another sink.",
			Message: "{Clause} does not fit the {Sink} sink of {Owner}",
			Name:    "UnfitSink",
			New: func() Failure {
				return &UnfitSink{}
			},
		},
		{
			Area:    "apply",
			Class:   ClassValidation,
			Code:    CodeNotApplicable,
			Meaning: "The file does not describe one domain, or one that the present domain can become.",
			Message: "the file cannot be applied: {Reason}",
			Name:    "NotApplicable",
			New: func() Failure {
				return &NotApplicable{}
			},
		},
		{
			Area:    "apply",
			Class:   ClassState,
			Code:    CodeWouldDiscard,
			Hint:    "leave out --keep-state, or keep the columns, keys and windows that the state is made of",
			Meaning: "apply --keep-state has changed nothing.",
			Message: "the change discards the state of {Steps}",
			Name:    "WouldDiscard",
			New: func() Failure {
				return &WouldDiscard{}
			},
		},
		{
			Area:    "apply",
			Class:   ClassState,
			Code:    CodeNotConfirmed,
			Hint:    "--yes applies without a question, --dry-run only shows",
			Meaning: "Nobody agreed to the changes.",
			Message: "nothing was changed: {Reason}",
			Name:    "NotConfirmed",
			New: func() Failure {
				return &NotConfirmed{}
			},
		},
		{
			Area:    "apply",
			Class:   ClassPreview,
			Code:    CodeDomainChanged,
			Hint:    "apply the file again to see the present difference",
			Meaning: "Somebody else changed the domain between showing and committing.",
			Message: "domain '{Domain}' has changed since the difference was computed, and the difference was not committed",
			Name:    "DomainChanged",
			New: func() Failure {
				return &DomainChanged{}
			},
		},
		{
			Area:    "apply",
			Class:   ClassConfiguration,
			Code:    CodeUnfitParameter,
			Hint:    "give its value with --param {Name}=VALUE, or under parameters in a test file",
			Meaning: "A parameter of a script has no value, or one of another kind.",
			Message: "parameter '{Name}' {Reason}",
			Name:    "UnfitParameter",
			New: func() Failure {
				return &UnfitParameter{}
			},
		},
		{
			Area:    "apply",
			Class:   ClassLimit,
			Code:    CodeDraftTooLarge,
			Hint:    "nervix-cli apply takes a larger file",
			Meaning: "The document of an Edit or the text of a Plan is above its bound.",
			Message: "the text has {Size} bytes, and a session edits or plans at most {Limit}",
			Name:    "DraftTooLarge",
			New: func() Failure {
				return &DraftTooLarge{}
			},
		},
		{
			Area:    "apply",
			Class:   ClassState,
			Code:    CodeTextNotKept,
			Hint:    "SHOW TEXT and the console give the short form of its models instead",
			Meaning: "A text is too large, or does not describe the domain as it is. The models stay as they are.",
			Message: "the text is not kept with domain '{Domain}': {Reason}",
			Name:    "TextNotKept",
			New: func() Failure {
				return &TextNotKept{}
			},
		},
		{
			Area:    "backup",
			Class:   ClassValidation,
			Code:    CodeArchiveDamaged,
			Hint:    "use another copy of the file, or an earlier backup",
			Meaning: "A file is no archive, is cut, or differs from what was written.",
			Message: "the archive is damaged: {Reason}",
			Name:    "ArchiveDamaged",
			New: func() Failure {
				return &ArchiveDamaged{}
			},
		},
		{
			Area:    "backup",
			Class:   ClassUnsupported,
			Code:    CodeArchiveTooNew,
			Hint:    "use the release that wrote it, or a later one",
			Meaning: "An archive has a later format or release.",
			Message: "the archive is of {Kind} {Found}, and this program reads up to {Known}",
			Name:    "ArchiveTooNew",
			New: func() Failure {
				return &ArchiveTooNew{}
			},
		},
		{
			Area:    "backup",
			Class:   ClassLimit,
			Code:    CodeArchiveTooLarge,
			Meaning: "The definitions in an archive are above their bound, or the disk of the leader has no room for it.",
			Message: "the archive is too large: {Reason}",
			Name:    "ArchiveTooLarge",
			New: func() Failure {
				return &ArchiveTooLarge{}
			},
		},
		{
			Area:    "backup",
			Class:   ClassNotFound,
			Code:    CodeArchiveGone,
			Hint:    "run the statement again",
			Meaning: "The archive was downloaded or has expired, or the node that had it has restarted or is lost.",
			Message: "the archive of execution {Reference} is gone",
			Name:    "ArchiveGone",
			New: func() Failure {
				return &ArchiveGone{}
			},
		},
		{
			Area:    "backup",
			Class:   ClassStorage,
			Code:    CodeArchiveNotWritten,
			Meaning: "The client cannot store what it downloads. The destination is as it was.",
			Message: "cannot write '{Path}'",
			Name:    "ArchiveNotWritten",
			New: func() Failure {
				return &ArchiveNotWritten{}
			},
		},
		{
			Area:    "backup",
			Class:   ClassState,
			Code:    CodeEmptyBackup,
			Hint:    "check that you have reached the right cluster; if it is meant to be empty, remove the file or name another",
			Meaning: "An archive with domains is never replaced by one without any. The file is as it was.",
			Message: "the cluster has no domain, so its backup does not replace '{Path}', which has {Domains}",
			Name:    "EmptyBackup",
			New: func() Failure {
				return &EmptyBackup{}
			},
		},
		{
			Area:    "backup",
			Class:   ClassState,
			Code:    CodeBackupFailed,
			Meaning: "No archive was made, and every domain goes on; the cause says why.",
			Message: "backup failed",
			Name:    "BackupFailed",
			New: func() Failure {
				return &BackupFailed{}
			},
		},
		{
			Area:    "backup",
			Class:   ClassState,
			Code:    CodeCutFailed,
			Meaning: "The state of a domain could not be taken at one moment.",
			Message: "domain '{Domain}' cannot be cut: {Reason}",
			Name:    "CutFailed",
			New: func() Failure {
				return &CutFailed{}
			},
		},
		{
			Area:    "backup",
			Class:   ClassValidation,
			Code:    CodeRestoreRefused,
			Meaning: "Nothing has changed; the cause says why.",
			Message: "restore refused",
			Name:    "RestoreRefused",
			New: func() Failure {
				return &RestoreRefused{}
			},
		},
		{
			Area:    "backup",
			Class:   ClassValidation,
			Code:    CodeArchiveUnfit,
			Hint:    "{Advice}",
			Meaning: "A sound archive does not fit the statement or the cluster.",
			Message: "the archive does not fit: {Reason}",
			Name:    "ArchiveUnfit",
			New: func() Failure {
				return &ArchiveUnfit{}
			},
		},
		{
			Area:    "backup",
			Class:   ClassState,
			Code:    CodeRestoreFailed,
			Hint:    "the steps before it stay; drop a domain that is incomplete, and restore it again",
			Meaning: "An admitted restore has ended before its last step; the cause says why.",
			Message: "restore failed at step '{Step}'",
			Name:    "RestoreFailed",
			New: func() Failure {
				return &RestoreFailed{}
			},
		},
		{
			Area:    "backup",
			Class:   ClassState,
			Code:    CodeRestoreIncomplete,
			Hint:    "wait for it; if it has failed, DROP DOMAIN {Domain}; and restore again",
			Meaning: "A domain takes no START and no change before its RESTORE has completed it.",
			Message: "the restore of domain '{Domain}' is incomplete",
			Name:    "RestoreIncomplete",
			New: func() Failure {
				return &RestoreIncomplete{}
			},
		},
		{
			Area:    "client",
			Class:   ClassConfiguration,
			Code:    CodeUsageError,
			Hint:    "nervix-cli --help lists commands and flags",
			Meaning: "The command line cannot be understood.",
			Message: "invalid command line: {Reason}",
			Name:    "UsageError",
			New: func() Failure {
				return &UsageError{}
			},
		},
		{
			Area:    "client",
			Class:   ClassConfiguration,
			Code:    CodeUnknownCode,
			Hint:    "{Advice}",
			Meaning: "explain was asked for a code that this client does not know. A later server may have more codes.",
			Message: "no failure has the code '{Given}'",
			Name:    "UnknownCode",
			New: func() Failure {
				return &UnknownCode{}
			},
		},
		{
			Area:    "client",
			Class:   ClassConfiguration,
			Code:    CodeInputEndsInTransaction,
			Hint:    "end it with COMMIT; to apply the changes, or with REVERT; to drop them",
			Meaning: "The last file or standard input ended after BEGIN without COMMIT or REVERT. The transaction is reverted.",
			Message: "{Input} ends inside a transaction; nothing since BEGIN was applied",
			Name:    "InputEndsInTransaction",
			New: func() Failure {
				return &InputEndsInTransaction{}
			},
		},
		{
			Area:    "client",
			Class:   ClassTimeout,
			Code:    CodeSubscribeTimeout,
			Meaning: "The command subscribe or consume did not receive what it waited for; its exit code is 124.",
			Message: "timed out after {Timeout} with {Received} rows; wanted {Wanted}",
			Name:    "SubscribeTimeout",
			New: func() Failure {
				return &SubscribeTimeout{}
			},
		},
		{
			Area:    "client",
			Class:   ClassExists,
			Code:    CodeClusterFolderTaken,
			Hint:    "choose another folder; nervix-cli cluster certify adds a node to a cluster that exists",
			Meaning: "cluster init and cluster certify never overwrite a cluster or a folder that they did not make.",
			Message: "'{Path}' exists already, and nothing was written",
			Name:    "ClusterFolderTaken",
			New: func() Failure {
				return &ClusterFolderTaken{}
			},
		},
		{
			Area:    "client",
			Class:   ClassConfiguration,
			Code:    CodeNoClusterFolder,
			Hint:    "name the folder of the whole cluster; nervix-cli cluster init makes one",
			Meaning: "The folder is not one that cluster init made.",
			Message: "'{Path}' holds no folder with a server.env",
			Name:    "NoClusterFolder",
			New: func() Failure {
				return &NoClusterFolder{}
			},
		},
		{
			Area:    "client",
			Class:   ClassConfiguration,
			Code:    CodeNoNodeFolder,
			Hint:    "nervix-cli cluster certify makes the files of a further node",
			Meaning: "cluster run names a node without a folder.",
			Message: "'{Path}' has no node '{Node}'; it has {Known}",
			Name:    "NoNodeFolder",
			New: func() Failure {
				return &NoNodeFolder{}
			},
		},
		{
			Area:    "client",
			Class:   ClassConfiguration,
			Code:    CodeInvalidServerEnv,
			Hint:    "each line is NAME=value, a comment or empty; put a value with blanks in quotes",
			Meaning: "The settings file of a node cannot be understood. The failure holds no value of it.",
			Message: "'{Path}' is not usable: {Reason}",
			Name:    "InvalidServerEnv",
			New: func() Failure {
				return &InvalidServerEnv{}
			},
		},
		{
			Area:    "client",
			Class:   ClassConfiguration,
			Code:    CodeAuthorityUnusable,
			Hint:    "cluster certify needs the files ca.crt and ca.key that cluster init made",
			Meaning: "The certificate or key of the cluster's authority is missing, damaged or expired.",
			Message: "the authority in '{Path}' cannot sign: {Reason}",
			Name:    "AuthorityUnusable",
			New: func() Failure {
				return &AuthorityUnusable{}
			},
		},
		{
			Area:    "client",
			Class:   ClassConfiguration,
			Code:    CodeServerNotStarted,
			Hint:    "put nervix-server beside nervix-cli or on PATH; make build builds both",
			Meaning: "cluster run finds no server program, or the system refuses to run it.",
			Message: "nervix-server cannot be started: {Reason}",
			Name:    "ServerNotStarted",
			New: func() Failure {
				return &ServerNotStarted{}
			},
		},
		{
			Area:    "client",
			Class:   ClassExternal,
			Code:    CodeNodeProcessFailed,
			Hint:    "its last lines above tell why",
			Meaning: "A server of cluster run did not stop cleanly, or none is left.",
			Message: "node '{Node}' ended with exit code {Exit}",
			Name:    "NodeProcessFailed",
			New: func() Failure {
				return &NodeProcessFailed{}
			},
		},
		{
			Area:    "client",
			Class:   ClassConfiguration,
			Code:    CodeUnusableFile,
			Meaning: "A file of run does not have the format that its name or --in-format tells, or lacks a column. The failure holds no value of it.",
			Message: "'{Path}' cannot be used: {Reason}",
			Name:    "UnusableFile",
			New: func() Failure {
				return &UnusableFile{}
			},
		},
		{
			Area:    "client",
			Class:   ClassRow,
			Code:    CodeRecordsFailed,
			Meaning: "run has met failures that no policy sends to a relay or ignores. The lines above name them.",
			Message: "{Count} record(s) or row(s) failed; the others are written",
			Name:    "RecordsFailed",
			New: func() Failure {
				return &RecordsFailed{}
			},
		},
		{
			Area:    "client",
			Class:   ClassConfiguration,
			Code:    CodeInvalidTest,
			Meaning: "A test file cannot be understood, or names something that its graph does not have.",
			Message: "{Path}{:?Line}: {Reason}",
			Name:    "InvalidTest",
			New: func() Failure {
				return &InvalidTest{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeDecodeFailed,
			Meaning: "A payload was not admitted; the cause says why.",
			Message: "failed to decode {Format} payload for ingestor '{Ingestor}'",
			Name:    "DecodeFailed",
			New: func() Failure {
				return &DecodeFailed{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeEncodeFailed,
			Meaning: "A row was not published; the cause says why.",
			Message: "failed to encode {Format} payload for emitter '{Emitter}'",
			Name:    "EncodeFailed",
			New: func() Failure {
				return &EncodeFailed{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeMalformedPayload,
			Meaning: "The bytes are not a document of the format.",
			Message: "malformed {Format}{ at byte ?Offset}: {Reason}",
			Name:    "MalformedPayload",
			New: func() Failure {
				return &MalformedPayload{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeInPayload,
			Meaning: "Where a record fails in its payload or file; the cause says why.",
			Message: "line {Line}{, column ?Column}",
			Name:    "InPayload",
			New: func() Failure {
				return &InPayload{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeNotAnObject,
			Meaning: "A schemaful codec needs an object at the top.",
			Message: "the payload is not an object",
			Name:    "NotAnObject",
			New: func() Failure {
				return &NotAnObject{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeUndeclaredField,
			Meaning: "A STRICT wire schema met an unknown field.",
			Message: "the payload has a field that the STRICT schema does not declare: '{Name}'",
			Name:    "UndeclaredField",
			New: func() Failure {
				return &UndeclaredField{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeMissingField,
			Meaning: "A required field is not in the payload.",
			Message: "required field '{Name}' is missing",
			Name:    "MissingField",
			New: func() Failure {
				return &MissingField{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeNullField,
			Meaning: "A required field is null in the payload or the row.",
			Message: "field '{Name}': null is incompatible with required field",
			Name:    "NullField",
			New: func() Failure {
				return &NullField{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeFieldType,
			Meaning: "A value has another type than the schema, or is out of range.",
			Message: "field '{Name}': expected {Expected}",
			Name:    "FieldType",
			New: func() Failure {
				return &FieldType{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeDuplicateKey,
			Meaning: "A declared field is repeated in one object.",
			Message: "field '{Name}' stands twice in the payload",
			Name:    "DuplicateKey",
			New: func() Failure {
				return &DuplicateKey{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeNonFiniteNumber,
			Meaning: "NaN or an infinity cannot be encoded.",
			Message: "field '{Name}': a non-finite number has no {Format} form",
			Name:    "NonFiniteNumber",
			New: func() Failure {
				return &NonFiniteNumber{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassLimit,
			Code:    CodePayloadTooLarge,
			Meaning: "A payload is above its bound.",
			Message: "the payload has more than {Limit} bytes",
			Name:    "PayloadTooLarge",
			New: func() Failure {
				return &PayloadTooLarge{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodePayloadTooDeep,
			Meaning: "A payload is above the nesting bound.",
			Message: "the payload nests deeper than {Limit} levels",
			Name:    "PayloadTooDeep",
			New: func() Failure {
				return &PayloadTooDeep{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeTooManyValues,
			Meaning: "The tree that a jaq program would get is above its bound.",
			Message: "the payload has too many values: parsing it would take more than {Limit} MiB; split it into smaller records",
			Name:    "TooManyValues",
			New: func() Failure {
				return &TooManyValues{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeTooManyRecords,
			Hint:    "split it into smaller payloads",
			Meaning: "A jaq program or a table gives more records than one payload may have.",
			Message: "the payload has more than {Limit} records",
			Name:    "TooManyRecords",
			New: func() Failure {
				return &TooManyRecords{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeNotRepresentable,
			Meaning: "The value that a jaq program gave cannot be written in the format of its codec.",
			Message: "the value has no {Format} form: {Reason}",
			Name:    "NotRepresentable",
			New: func() Failure {
				return &NotRepresentable{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassRow,
			Code:    CodeTransformationFailed,
			Meaning: "A jaq program gave an error, no end within its MAX FUEL, or not the one value that an emitter needs. What it said is left out, since it may repeat the record.",
			Message: "the jaq program {Reason}",
			Name:    "TransformationFailed",
			New: func() Failure {
				return &TransformationFailed{}
			},
		},
		{
			Area:    "codec",
			Class:   ClassInternal,
			Code:    CodeCodecMismatch,
			Meaning: "A committed codec contradicts its schema; validation should have refused it.",
			Message: "codec '{Codec}' does not fit its schema",
			Name:    "CodecMismatch",
			New: func() Failure {
				return &CodecMismatch{}
			},
		},
		{
			Area:    "command",
			Class:   ClassInvalidReference,
			Code:    CodeInvalidExecutionReference,
			Meaning: "The reference is no UUIDv7, or was created too far in the future.",
			Message: "invalid execution reference: {Reason}",
			Name:    "InvalidExecutionReference",
			New: func() Failure {
				return &InvalidExecutionReference{}
			},
		},
		{
			Area:    "command",
			Class:   ClassReferenceExpired,
			Code:    CodeExecutionReferenceExpired,
			Meaning: "The reference lies behind the retry fence or its result is gone.",
			Message: "execution reference {Reference} has expired",
			Name:    "ExecutionReferenceExpired",
			New: func() Failure {
				return &ExecutionReferenceExpired{}
			},
		},
		{
			Area:    "command",
			Class:   ClassReferenceConflict,
			Code:    CodeExecutionReferenceConflict,
			Meaning: "The reference is bound to another request.",
			Message: "execution reference {Reference} was used with another {Differing}",
			Name:    "ExecutionReferenceConflict",
			New: func() Failure {
				return &ExecutionReferenceConflict{}
			},
		},
		{
			Area:    "command",
			Class:   ClassHistoryFull,
			Code:    CodeExecutionHistoryFull,
			Hint:    "repeat the command later under the same reference",
			Meaning: "No room for another execution.",
			Message: "the execution history is full ({Capacity} executions)",
			Name:    "ExecutionHistoryFull",
			New: func() Failure {
				return &ExecutionHistoryFull{}
			},
		},
		{
			Area:    "command",
			Class:   ClassOutcomeUnknown,
			Code:    CodeStillApplying,
			Hint:    "repeat it under the same reference to read its result",
			Meaning: "The execution goes on without its waiter.",
			Message: "the command is still being applied",
			Name:    "StillApplying",
			New: func() Failure {
				return &StillApplying{}
			},
		},
		{
			Area:    "command",
			Class:   ClassOutcomeUnknown,
			Code:    CodeLeadershipLost,
			Meaning: "The node no longer leads; the next leader resumes the execution.",
			Message: "leadership changed while the command was applied",
			Name:    "LeadershipLost",
			New: func() Failure {
				return &LeadershipLost{}
			},
		},
		{
			Area:    "command",
			Class:   ClassOutcomeUnknown,
			Code:    CodeTransportLost,
			Meaning: "The waiter lost its transport after admission.",
			Message: "the connection was lost while the command was applied",
			Name:    "TransportLost",
			New: func() Failure {
				return &TransportLost{}
			},
		},
		{
			Area:    "command",
			Class:   ClassOutcomeUnknown,
			Code:    CodeWaitDeadline,
			Meaning: "The waiter's deadline passed.",
			Message: "the command did not finish within {Waited}",
			Name:    "WaitDeadline",
			New: func() Failure {
				return &WaitDeadline{}
			},
		},
		{
			Area:    "command",
			Class:   ClassOutcomeUnknown,
			Code:    CodeViewUnconfirmed,
			Meaning: "The visibility barrier did not complete.",
			Message: "the effect is committed but not confirmed by every live node",
			Name:    "ViewUnconfirmed",
			New: func() Failure {
				return &ViewUnconfirmed{}
			},
		},
		{
			Area:    "command",
			Class:   ClassRedirect,
			Code:    CodeNotLeader,
			Meaning: "Another node must run the command.",
			Message: "not-a-leader: node '{Leader}' at {Address} leads",
			Name:    "NotLeader",
			New: func() Failure {
				return &NotLeader{}
			},
		},
		{
			Area:    "command",
			Class:   ClassRedirect,
			Code:    CodeNoLeaderAddress,
			Hint:    "a leader needs more than half of the voters; SHOW CLUSTER STATUS tells which nodes this one reaches",
			Meaning: "This node does not lead and cannot tell where the leader takes sessions, as during an election.",
			Message: "not-a-leader: {Reason}",
			Name:    "NoLeaderAddress",
			New: func() Failure {
				return &NoLeaderAddress{}
			},
		},
		{
			Area:    "command",
			Class:   ClassUnavailable,
			Code:    CodeLeaderUnknown,
			Meaning: "The cluster has no leader now.",
			Message: "no leader is known",
			Name:    "LeaderUnknown",
			New: func() Failure {
				return &LeaderUnknown{}
			},
		},
		{
			Area:    "command",
			Class:   ClassCancelled,
			Code:    CodeCommandCancelled,
			Meaning: "The caller went away before admission.",
			Message: "the command was cancelled before it was admitted",
			Name:    "CommandCancelled",
			New: func() Failure {
				return &CommandCancelled{}
			},
		},
		{
			Area:    "command",
			Class:   ClassLimit,
			Code:    CodeProposalTooLarge,
			Hint:    "split the change into smaller transactions",
			Meaning: "A command does not fit one log entry.",
			Message: "the change needs {Size} bytes in the log, at most {Limit} are accepted",
			Name:    "ProposalTooLarge",
			New: func() Failure {
				return &ProposalTooLarge{}
			},
		},
		{
			Area:    "command",
			Class:   ClassState,
			Code:    CodePublicationFailed,
			Hint:    "nothing has changed; the cause tells whether to repeat the command",
			Meaning: "The log refused the change with the schedule that follows from it; models, schedule and execution are as before.",
			Message: "failed to publish schedule for domain '{Domain}'",
			Name:    "PublicationFailed",
			New: func() Failure {
				return &PublicationFailed{}
			},
		},
		{
			Area:    "command",
			Class:   ClassState,
			Code:    CodeStepFailed,
			Meaning: "A step of a committed batch failed definitively.",
			Message: "statement {Statement} failed",
			Name:    "StepFailed",
			New: func() Failure {
				return &StepFailed{}
			},
		},
		{
			Area:    "command",
			Class:   ClassInternal,
			Code:    CodeUnknownExecution,
			Meaning: "A replicated command names an execution that cannot take it.",
			Message: "execution {Reference} does not exist or is finished",
			Name:    "UnknownExecution",
			New: func() Failure {
				return &UnknownExecution{}
			},
		},
		{
			Area:    "command",
			Class:   ClassState,
			Code:    CodeInvalidTransition,
			Meaning: "A state machine has no such transition.",
			Message: "{Subject} is {State} and refuses {Event}",
			Name:    "InvalidTransition",
			New: func() Failure {
				return &InvalidTransition{}
			},
		},
		{
			Area:    "command",
			Class:   ClassBusy,
			Code:    CodeInputsChanging,
			Hint:    "repeat the command",
			Meaning: "Every planning attempt met newer state before its effect was recorded.",
			Message: "the inputs of the change kept changing over {Attempts} attempts",
			Name:    "InputsChanging",
			New: func() Failure {
				return &InputsChanging{}
			},
		},
		{
			Area:    "command",
			Class:   ClassState,
			Code:    CodeCommandFatal,
			Hint:    "look for the cause in the log of the server before you send it again",
			Meaning: "A command was interrupted twice by the death of the process.",
			Message: "the server died twice while it performed this command; the command is not repeated",
			Name:    "CommandFatal",
			New: func() Failure {
				return &CommandFatal{}
			},
		},
		{
			Area:    "command",
			Class:   ClassInternal,
			Code:    CodeNotExecutable,
			Meaning: "A statement of another class was given to the executor.",
			Message: "{Form} is no ordered command",
			Name:    "NotExecutable",
			New: func() Failure {
				return &NotExecutable{}
			},
		},
		{
			Area:    "command",
			Class:   ClassNotFound,
			Code:    CodeUnknownNode,
			Hint:    "SHOW CLUSTER STATUS lists the members",
			Meaning: "A statement names a node that does not exist.",
			Message: "node '{Node}' is no member of the cluster",
			Name:    "UnknownNode",
			New: func() Failure {
				return &UnknownNode{}
			},
		},
		{
			Area:    "command",
			Class:   ClassState,
			Code:    CodeLiveNode,
			Hint:    "stop its process, and try again once the status shows it as unavailable; a node that has crashed is live for --node-unavailability-interval",
			Meaning: "DROP NODE names a node that is up, or is not lost yet.",
			Message: "cannot drop live node '{Node}'",
			Name:    "LiveNode",
			New: func() Failure {
				return &LiveNode{}
			},
		},
		{
			Area:    "command",
			Class:   ClassState,
			Code:    CodeRelocationTarget,
			Meaning: "The destination of a move is not live, is terminating or is cordoned; nothing moved.",
			Message: "nothing can move onto node '{Node}': {Reason}",
			Name:    "RelocationTarget",
			New: func() Failure {
				return &RelocationTarget{}
			},
		},
		{
			Area:    "command",
			Class:   ClassState,
			Code:    CodeMovesFailed,
			Hint:    "what has moved stays moved; run the statement again for the rest",
			Meaning: "DRAIN NODE or REBALANCE could not make all of its moves. The message lists each with its result.",
			Message: "could not {Account}",
			Name:    "MovesFailed",
			New: func() Failure {
				return &MovesFailed{}
			},
		},
		{
			Area:    "command",
			Class:   ClassTimeout,
			Code:    CodeMoveTimeout,
			Meaning: "The move was given up, and the former owner goes on.",
			Message: "domain '{Domain}' did not drain in the time that a stopping node has for one move",
			Name:    "MoveTimeout",
			New: func() Failure {
				return &MoveTimeout{}
			},
		},
		{
			Area:    "command",
			Class:   ClassValidation,
			Code:    CodeWrongResetScope,
			Meaning: "A reset selects a branch of an unbranched processor, or the other way around.",
			Message: "{Scope} does not fit wasm processor '{Processor}', which is {Branching}",
			Name:    "WrongResetScope",
			New: func() Failure {
				return &WrongResetScope{}
			},
		},
		{
			Area:    "command",
			Class:   ClassValidation,
			Code:    CodeNotDescribed,
			Hint:    "use SHOW CREATE",
			Meaning: "DESCRIBE names a kind that only SHOW CREATE shows.",
			Message: "a {Kind} has no description",
			Name:    "NotDescribed",
			New: func() Failure {
				return &NotDescribed{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeConnectorSettingMissing,
			Meaning: "A setting that the system requires is absent.",
			Message: "client '{Client}' needs the setting '{Setting}'",
			Name:    "ConnectorSettingMissing",
			New: func() Failure {
				return &ConnectorSettingMissing{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeConnectorSetting,
			Meaning: "A setting has a value that the connector cannot use.",
			Message: "client '{Client}': setting '{Setting}' {Reason}",
			Name:    "ConnectorSetting",
			New: func() Failure {
				return &ConnectorSetting{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeClientTemplate,
			Meaning: "A template of a client cannot be expanded where the client is used.",
			Message: "client '{Client}': the template in setting '{Setting}' {Reason}",
			Name:    "ClientTemplate",
			New: func() Failure {
				return &ClientTemplate{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeSourceNotStarted,
			Meaning: "The client of a source cannot be used as it is; it is tried again with backoff.",
			Message: "failed to initialize ingestor '{Ingestor}'",
			Name:    "SourceNotStarted",
			New: func() Failure {
				return &SourceNotStarted{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeSinkNotStarted,
			Meaning: "The client of a sink cannot be used as it is; it is tried again with every delivery.",
			Message: "failed to initialize emitter '{Emitter}'",
			Name:    "SinkNotStarted",
			New: func() Failure {
				return &SinkNotStarted{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassLimit,
			Code:    CodeSlowConsumer,
			Meaning: "A source without flow control overran its bounded buffer.",
			Message: "ingestor '{Ingestor}' did not keep up: {Dropped} messages were dropped",
			Name:    "SlowConsumer",
			New: func() Failure {
				return &SlowConsumer{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassLimit,
			Code:    CodeHoldOverflow,
			Meaning: "Messages arrived during a hold and the quiesce mode dropped them.",
			Message: "a hold of ingestor '{Ingestor}' dropped {Dropped} messages",
			Name:    "HoldOverflow",
			New: func() Failure {
				return &HoldOverflow{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeSourceGap,
			Meaning: "A source has learnt that its system had records for it which it will never get. It goes on behind them.",
			Message: "the source has a gap: {Reason}",
			Name:    "SourceGap",
			New: func() Failure {
				return &SourceGap{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeNoOffset,
			Hint:    "commit an offset, or set auto.offset.reset to earliest or latest",
			Meaning: "Nobody says where a Kafka partition is to be read from.",
			Message: "topic '{Topic}' has a partition without a usable committed offset, and auto.offset.reset is error",
			Name:    "NoOffset",
			New: func() Failure {
				return &NoOffset{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeBrokerRefusal,
			Meaning: "A broker turned down a login, a subscription or a publication; it is asked again with backoff.",
			Message: "the broker refused {Request}: {Reason}",
			Name:    "BrokerRefusal",
			New: func() Failure {
				return &BrokerRefusal{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeBrokerProtocol,
			Hint:    "check the port, and whether it expects TLS",
			Meaning: "What arrives on a connection to a broker is not of its protocol.",
			Message: "the other side does not keep to {Protocol}: {Reason}",
			Name:    "BrokerProtocol",
			New: func() Failure {
				return &BrokerProtocol{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeInvalidTopic,
			Meaning: "A broker does not allow a topic or a topic filter, or refuses a topic that a row has computed.",
			Message: "the {Kind} '{Topic}' {Reason}",
			Name:    "InvalidTopic",
			New: func() Failure {
				return &InvalidTopic{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassRow,
			Code:    CodeMessageDeclined,
			Meaning: "A broker refused one record definitively.",
			Message: "the broker does not take the message: {Reason}",
			Name:    "MessageDeclined",
			New: func() Failure {
				return &MessageDeclined{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeNoStream,
			Hint:    "create the stream; publishing continues then",
			Meaning: "A confirming NATS emitter needs a JetStream stream on its subject.",
			Message: "no stream found for given subject '{Subject}'",
			Name:    "NoStream",
			New: func() Failure {
				return &NoStream{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassRow,
			Code:    CodeInvalidHeader,
			Meaning: "A header cannot be written to the sink.",
			Message: "a message header is not valid: {Reason}",
			Name:    "InvalidHeader",
			New: func() Failure {
				return &InvalidHeader{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassRow,
			Code:    CodeInvalidRequest,
			Meaning: "A record gives a method or a path that HTTP cannot carry.",
			Message: "the {Part} of the request {Requirement}",
			Name:    "InvalidRequest",
			New: func() Failure {
				return &InvalidRequest{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassRow,
			Code:    CodeRequestRefused,
			Meaning: "An HTTP server gave an answer that a repetition would not change.",
			Message: "the server refused the request with status {Status}",
			Name:    "RequestRefused",
			New: func() Failure {
				return &RequestRefused{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeUnwantedStatus,
			Meaning: "An HTTP server gave an answer after which it is asked again.",
			Message: "the server answered with status {Status}",
			Name:    "UnwantedStatus",
			New: func() Failure {
				return &UnwantedStatus{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeSignalingFailed,
			Meaning: "The handshake of a WebSocket ended before its last step, and the socket was closed.",
			Message: "signaling protocol '{Protocol}' failed: {Reason}",
			Name:    "SignalingFailed",
			New: func() Failure {
				return &SignalingFailed{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassRow,
			Code:    CodeMessageTooLarge,
			Meaning: "The size of one record was refused definitively.",
			Message: "the message is larger than the sink accepts",
			Name:    "MessageTooLarge",
			New: func() Failure {
				return &MessageTooLarge{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassRow,
			Code:    CodeRowRefused,
			Meaning: "A database refuses the values of one row.",
			Message: "table '{Table}' does not take the row: {Reason}",
			Name:    "RowRefused",
			New: func() Failure {
				return &RowRefused{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeUnfitLocation,
			Meaning: "Files cannot be written or listed at the place that a step names.",
			Message: "LOCATION '{Location}' {Reason}",
			Name:    "UnfitLocation",
			New: func() Failure {
				return &UnfitLocation{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeUnfitTable,
			Meaning: "A table is missing, or its columns do not fit. The rows wait.",
			Message: "table '{Table}' {Reason}",
			Name:    "UnfitTable",
			New: func() Failure {
				return &UnfitTable{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeStorageRefusal,
			Meaning: "An object store, a catalogue or their login turned a request down; it is asked again with backoff.",
			Message: "{Service} answered with status {Status}",
			Name:    "StorageRefusal",
			New: func() Failure {
				return &StorageRefusal{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeHostIdentityDenied,
			Meaning: "A client has host_identity, and the node that runs its step does not allow that.",
			Message: "domain '{Domain}' may not use the identity of this host; name the domain in --host-identity-domains on every node, or give the client a key",
			Name:    "HostIdentityDenied",
			New: func() Failure {
				return &HostIdentityDenied{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeHostTokenWithheld,
			Meaning: "Whoever receives a bearer token can use it anywhere.",
			Message: "{Origin} does not get the token of this host, because it is neither an address of {Cloud} nor in the server's --host-identity-endpoints",
			Name:    "HostTokenWithheld",
			New: func() Failure {
				return &HostTokenWithheld{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeHostIdentityUnavailable,
			Meaning: "The host or pod has no cloud identity, or its login failed; it is tried again with backoff.",
			Message: "this host got no credentials of {Cloud}: {Reason}",
			Name:    "HostIdentityUnavailable",
			New: func() Failure {
				return &HostIdentityUnavailable{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassRow,
			Code:    CodeUnfitForObject,
			Meaning: "A record has a line break, or its partition makes too long a name.",
			Message: "no object can hold the record: {Reason}",
			Name:    "UnfitForObject",
			New: func() Failure {
				return &UnfitForObject{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeEveryRowRefused,
			Meaning: "A warning: no row gets through, so the fault is probably not that of the rows.",
			Message: "the sink refuses every row, and they go to ON MESSAGE ERROR",
			Name:    "EveryRowRefused",
			New: func() Failure {
				return &EveryRowRefused{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeUnconfirmed,
			Meaning: "A confirmation did not arrive in time; the message is sent again.",
			Message: "the sink did not confirm the message within {Waited}",
			Name:    "Unconfirmed",
			New: func() Failure {
				return &Unconfirmed{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassUnsupported,
			Code:    CodeConnectorMissing,
			Meaning: "The build of the server does not hold the connector.",
			Message: "this server has no {Side} connector for {System}",
			Name:    "ConnectorMissing",
			New: func() Failure {
				return &ConnectorMissing{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassRow,
			Code:    CodeUnknownSchemaID,
			Meaning: "Neither the uploaded schemas nor the registry of the client have the id of a Confluent header.",
			Message: "schema id {ID} is unknown",
			Name:    "UnknownSchemaID",
			New: func() Failure {
				return &UnknownSchemaID{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassRow,
			Code:    CodeUnfitSchema,
			Meaning: "The schema of a Confluent header is faulty, of another format, or cannot be resolved against the codec.",
			Message: "schema {ID} does not fit the codec: {Reason}",
			Name:    "UnfitSchema",
			New: func() Failure {
				return &UnfitSchema{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeSchemaRegistryUnavailable,
			Meaning: "A schema registry gives no usable answer; the records wait and it is asked again.",
			Message: "schema registry of client '{Client}' is not available",
			Name:    "SchemaRegistryUnavailable",
			New: func() Failure {
				return &SchemaRegistryUnavailable{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeLookupUnavailable,
			Meaning: "The system of a lookup cannot be asked; the rows wait, and it is asked again with backoff.",
			Message: "join '{Join}' gets no answer from client '{Client}'",
			Name:    "LookupUnavailable",
			New: func() Failure {
				return &LookupUnavailable{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassRow,
			Code:    CodeKeyRefused,
			Meaning: "The system of a lookup refuses one key.",
			Message: "the key cannot be looked up: {Reason}",
			Name:    "KeyRefused",
			New: func() Failure {
				return &KeyRefused{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassRow,
			Code:    CodeUnfitAnswer,
			Meaning: "A lookup has found several rows, or an answer that is too large or does not decode as one record.",
			Message: "the answer for the key {Reason}",
			Name:    "UnfitAnswer",
			New: func() Failure {
				return &UnfitAnswer{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassValidation,
			Code:    CodeInvalidAnswers,
			Hint:    "each line is a JSON object with key and answer; a key of several values is a list",
			Meaning: "A file that stands in for the system of a lookup cannot be read.",
			Message: "line {Line} of the answers for join '{Join}' {Reason}",
			Name:    "InvalidAnswers",
			New: func() Failure {
				return &InvalidAnswers{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeCaptureUnprepared,
			Meaning: "A precondition of change capture is missing. The source tries again with backoff.",
			Message: "the database is not ready for change capture: {Reason}; {Remedy}",
			Name:    "CaptureUnprepared",
			New: func() Failure {
				return &CaptureUnprepared{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeCaptureInterrupted,
			Meaning: "Changes are missing that PostgreSQL would skip silently. The source waits.",
			Message: "slot '{Slot}' cannot go on where the ingestor stands: {Reason}; REWIND INGESTOR {Ingestor} goes on behind the gap",
			Name:    "CaptureInterrupted",
			New: func() Failure {
				return &CaptureInterrupted{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassRow,
			Code:    CodeDamagedFile,
			Hint:    "mend or replace it, and the new version is read from its beginning; after a change of the codec, REWIND INGESTOR reads all files again",
			Meaning: "A file of FROM FILES is damaged, or is not what the codec reads. It counts as finished.",
			Message: "file '{Path}' cannot be read beyond its first {Records} records",
			Name:    "DamagedFile",
			New: func() Failure {
				return &DamagedFile{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassLimit,
			Code:    CodeTooManyFiles,
			Hint:    "move files that were read out of LOCATION, or narrow MATCH; they are forgotten a day later",
			Meaning: "FROM FILES keeps a digest of each file that it has read and still finds.",
			Message: "the ingestor cannot remember more than {Limit} files, and waits",
			Name:    "TooManyFiles",
			New: func() Failure {
				return &TooManyFiles{}
			},
		},
		{
			Area:    "connector",
			Class:   ClassExternal,
			Code:    CodeEmitterFenced,
			Meaning: "An emitter with EXACTLY ONCE goes on as soon as the cluster confirms that it is the owner.",
			Message: "Kafka has ended the transactions of this emitter, because they took too long or another node writes for it",
			Name:    "EmitterFenced",
			New: func() Failure {
				return &EmitterFenced{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassRedirect,
			Code:    CodeNotConsensusLeader,
			Meaning: "Another member accepts proposals; nothing was proposed.",
			Message: "node '{Leader}' leads consensus term {Term}",
			Name:    "NotConsensusLeader",
			New: func() Failure {
				return &NotConsensusLeader{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassOutcomeUnknown,
			Code:    CodeProposalOutcomeUnknown,
			Meaning: "The waiter ended before the outcome was known; the proposal may still commit.",
			Message: "the outcome of the proposal is unknown",
			Name:    "ProposalOutcomeUnknown",
			New: func() Failure {
				return &ProposalOutcomeUnknown{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassLimit,
			Code:    CodeConsensusOverloaded,
			Hint:    "repeat the command later",
			Meaning: "A bound of the consensus node is reached; nothing was proposed.",
			Message: "{Work} in flight reached the limit of {Limit}",
			Name:    "ConsensusOverloaded",
			New: func() Failure {
				return &ConsensusOverloaded{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassUnavailable,
			Code:    CodeReadInterrupted,
			Hint:    "read again",
			Meaning: "A read barrier lost its leader; it has no effect.",
			Message: "leadership changed during a linearizable read",
			Name:    "ReadInterrupted",
			New: func() Failure {
				return &ReadInterrupted{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassState,
			Code:    CodeMembershipRefused,
			Meaning: "The change is invalid for the committed membership, or an earlier one is not applied yet; nothing changed.",
			Message: "the membership change was refused: {Reason}",
			Name:    "MembershipRefused",
			New: func() Failure {
				return &MembershipRefused{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassConfiguration,
			Code:    CodeForeignCluster,
			Hint:    "stop the nodes that are in the wrong cluster, and start them with empty stores, or with --rejoin-cluster after a recovery",
			Meaning: "Two clusters share a name and a CA. They exchange nothing; a node changes sides only with an empty store.",
			Message: "node '{Node}' belongs to a cluster that was founded separately",
			Name:    "ForeignCluster",
			New: func() Failure {
				return &ForeignCluster{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassState,
			Code:    CodeReleasePending,
			Hint:    "SHOW CLUSTER STATUS names the nodes that lag; upgrade them, or drop those that are gone",
			Meaning: "A member may still run the former release, which lacks the feature; nothing changed.",
			Message: "{Feature} cannot be used before every node of the cluster is upgraded",
			Name:    "ReleasePending",
			New: func() Failure {
				return &ReleasePending{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassConfiguration,
			Code:    CodeProcessReplaced,
			Meaning: "Two processes share a node name, or the clock went back between two starts. The one with the earlier start time ends.",
			Message: "a process that started later also runs as node '{Node}'",
			Name:    "ProcessReplaced",
			New: func() Failure {
				return &ProcessReplaced{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassProtocol,
			Code:    CodeSnapshotRefused,
			Meaning: "An inbound snapshot is damaged, superseded or for another member.",
			Message: "the consensus snapshot was refused: {Reason}",
			Name:    "SnapshotRefused",
			New: func() Failure {
				return &SnapshotRefused{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassProtocol,
			Code:    CodeMessageRefused,
			Meaning: "An inbound message is for another member or of a type that members do not exchange.",
			Message: "the consensus message was refused: {Reason}",
			Name:    "MessageRefused",
			New: func() Failure {
				return &MessageRefused{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassStorage,
			Code:    CodeConsensusMismatch,
			Meaning: "The consensus database, the state store and the member disagree in a way no crash explains.",
			Message: "consensus storage and state do not belong together: {Reason}",
			Name:    "ConsensusMismatch",
			New: func() Failure {
				return &ConsensusMismatch{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassStorage,
			Code:    CodeStoreBehind,
			Hint:    "a member of a cluster cannot be restored from a copy; start it with an empty store",
			Meaning: "The store of a member was replaced by an older one.",
			Message: "the store lacks entries that this member has confirmed to the leader",
			Name:    "StoreBehind",
			New: func() Failure {
				return &StoreBehind{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassStorage,
			Code:    CodeStoreNewer,
			Hint:    "stop all nodes, start '{Node}' with --recover-cluster {Birth} in place of --rejoin-cluster, and let the others rejoin with the birth that --describe-store prints for each; or give the newer changes up with --rejoin-anyway {Birth}",
			Meaning: "A cluster was recovered from a survivor that lacks changes which this one has. Nothing of this store is lost yet.",
			Message: "node '{Node}' does not rejoin: its store has the applied index {Index}, but node '{Recoverer}' has recovered the cluster from index {Recovered}",
			Name:    "StoreNewer",
			New: func() Failure {
				return &StoreNewer{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassConfiguration,
			Code:    CodeInvalidConsensusConfig,
			Meaning: "A consensus node cannot be opened with this configuration.",
			Message: "the consensus configuration is invalid: {Reason}",
			Name:    "InvalidConsensusConfig",
			New: func() Failure {
				return &InvalidConsensusConfig{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassUnavailable,
			Code:    CodeConsensusStopped,
			Meaning: "The node was closed or ended by a fault; nothing was started.",
			Message: "the consensus node is stopped",
			Name:    "ConsensusStopped",
			New: func() Failure {
				return &ConsensusStopped{}
			},
		},
		{
			Area:    "consensus",
			Class:   ClassStorage,
			Code:    CodeConsensusFaulted,
			Meaning: "A failed write, a corrupt record or a state machine that could not apply ended the node.",
			Message: "the consensus node failed",
			Name:    "ConsensusFaulted",
			New: func() Failure {
				return &ConsensusFaulted{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeFaultyProgram,
			Local:   true,
			Meaning: "A jaq program of a codec or signaling protocol is faulty.",
			Message: "the jaq program does not compile: {Reason}",
			Name:    "FaultyProgram",
			New: func() Failure {
				return &FaultyProgram{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeCodecDirection,
			Meaning: "A codec is used in a direction for which it has no jaq program.",
			Message: "codec '{Codec}' cannot {Use}: it has no {Clause} program",
			Name:    "CodecDirection",
			New: func() Failure {
				return &CodecDirection{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeSyslogField,
			Meaning: "The schema of a SYSLOG codec declares something that syslog records do not have.",
			Message: "field '{Name}' does not fit a syslog record: {Reason}",
			Name:    "SyslogField",
			New: func() Failure {
				return &SyslogField{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeInvalidWireName,
			Meaning: "NAMED gives a key that the wire format does not allow or that another field has.",
			Message: "'{Key}' cannot be the payload key of field '{Name}': {Reason}",
			Name:    "InvalidWireName",
			New: func() Failure {
				return &InvalidWireName{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeInvalidJSONPath,
			Hint:    "{Advice}",
			Meaning: "The path into a JSON value is faulty, or does not fit its place.",
			Message: "'{Path}' is no path that can stand here: {Reason}",
			Name:    "InvalidJSONPath",
			New: func() Failure {
				return &InvalidJSONPath{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeCoversSensitive,
			Hint:    "declare '{Name}' SENSITIVE too",
			Meaning: "A codec reads a sensitive value into a second field, or as a part of a document.",
			Message: "field '{Name}' would hold the value of the SENSITIVE field '{Sensitive}'",
			Name:    "CoversSensitive",
			New: func() Failure {
				return &CoversSensitive{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeOnlyDecodes,
			Meaning: "An emitter names a codec that only reads.",
			Message: "codec '{Codec}' cannot encode: {Reason}",
			Name:    "OnlyDecodes",
			New: func() Failure {
				return &OnlyDecodes{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeSettingWithoutEffect,
			Hint:    "did you mean '{Suggestion}'?",
			Meaning: "A warning: the client runs as if the setting were absent.",
			Message: "setting '{Setting}' of client '{Client}' has no effect: {Reason}",
			Name:    "SettingWithoutEffect",
			New: func() Failure {
				return &SettingWithoutEffect{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeEmptyAggregate,
			Hint:    "make the field OPTIONAL, or give it a value with coalesce",
			Meaning: "A warning: an aggregate of optional values is assigned to a required field.",
			Message: "a window in which all values are null fails, because '{Name}' is not OPTIONAL",
			Name:    "EmptyAggregate",
			New: func() Failure {
				return &EmptyAggregate{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeEmptyRows,
			Hint:    "write INHERIT ALL or SET; only INTO inherits by itself",
			Meaning: "A warning: a route TO a relay of optional fields has neither INHERIT nor SET.",
			Message: "every field of the rows for relay '{Relay}' is null",
			Name:    "EmptyRows",
			New: func() Failure {
				return &EmptyRows{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeEmptyKey,
			Hint:    "write SET behind the branch; a key of optional fields has no default",
			Meaning: "A warning: a route of an ingestor names a branch of optional fields without SET.",
			Message: "all rows get the same key of branch '{Branch}', whose fields are null",
			Name:    "EmptyKey",
			New: func() Failure {
				return &EmptyKey{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeOptionalKey,
			Hint:    "keep such rows out with WHERE, or give them a key with coalesce",
			Meaning: "A warning: the whole key of a deduplicator is optional.",
			Message: "this key may be null, and all rows without it are duplicates of the first",
			Name:    "OptionalKey",
			New: func() Failure {
				return &OptionalKey{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeChangingResults,
			Hint:    "{Advice}",
			Meaning: "A warning: the results of EMIT EACH reach a step or a table that does not replace a version by a newer one.",
			Message: "window processor '{Window}' emits several versions of each result, and {Effect}",
			Name:    "ChangingResults",
			New: func() Failure {
				return &ChangingResults{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeEarlyTimestamp,
			Hint:    "{Advice}",
			Meaning: "A warning: the results of a window without TIMESTAMP AT END reach a join by time, or windows that do not contain that window whole.",
			Message: "window processor '{Window}' dates each result at the earliest row of its group, so {Effect}",
			Name:    "EarlyTimestamp",
			New: func() Failure {
				return &EarlyTimestamp{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeFixedMonth,
			Hint:    "write WIDTH MONTH or WIDTH YEAR, without a number and without ALIGNED",
			Meaning: "A warning: an ALIGNED window counts in months or years of average length.",
			Message: "WIDTH {Width} is a fixed span, so its windows do not begin on the first day of a month",
			Name:    "FixedMonth",
			New: func() Failure {
				return &FixedMonth{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeRacingState,
			Hint:    "both sides have TIMESTAMP AT; write CREATE JOIN … WITH {Relay} ON … MATCH ASOF, or MATCH WITHIN for two streams",
			Meaning: "A warning: a step reads materialized state although its rows and that state both carry their times.",
			Message: "a row gets the state that relay '{Relay}' has when the row is processed, not that of its own time, so a backlog gives wrong results",
			Name:    "RacingState",
			New: func() Failure {
				return &RacingState{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeUndatedSide,
			Hint:    "give the ingestor TIMESTAMP AT, or TIMESTAMP NOW if that is intended",
			Meaning: "A warning: only one side of MATCH ASOF or WITHIN declares its time.",
			Message: "the rows of ingestor '{Ingestor}' have the time of their arrival, but the join compares it with the timestamps of its other side",
			Name:    "UndatedSide",
			New: func() Failure {
				return &UndatedSide{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeIncompleteTable,
			Hint:    "{Advice}",
			Meaning: "A warning: the right side of MATCH LATEST or ASOF, or the input of LATEST BY, does not get every change in time.",
			Message: "this table may differ from its source, because {Reason}",
			Name:    "IncompleteTable",
			New: func() Failure {
				return &IncompleteTable{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeUnpausedSource,
			Hint:    "read the source with a second ingestor, one for each side",
			Meaning: "A warning: a left source of MATCH LATEST cannot be slowed down.",
			Message: "ingestor '{Ingestor}' also feeds the table of join '{Join}', so it is never paused, and this join may store its whole backlog",
			Name:    "UnpausedSource",
			New: func() Failure {
				return &UnpausedSource{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeUnpositionedRows,
			Hint:    "{Advice}",
			Meaning: "A warning: rows without a position can reach an emitter with row_id() or EXACTLY ONCE, and may then be written twice.",
			Message: "{Feature} cannot tell when a row comes again, because {Reason}",
			Name:    "UnpositionedRows",
			New: func() Failure {
				return &UnpositionedRows{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeNarrowSource,
			Hint:    "write MODE ACK PARALLEL, without a MAX",
			Meaning: "A warning: a source waits for each small commit or transaction before it reads on.",
			Message: "{Mode} makes the graph crawl, because it lets only few records into each {Unit} of emitter '{Emitter}'",
			Name:    "NarrowSource",
			New: func() Failure {
				return &NarrowSource{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeLateCommit,
			Hint:    "raise ACK TIMEOUT to twice the interval, or commit more often",
			Meaning: "A warning: an endpoint must answer before the commit of its rows is due.",
			Message: "COMMIT EACH {Interval} of emitter '{Emitter}' comes later than ACK TIMEOUT {Timeout}, so commits begin early, and a post gets 503 if one takes half of that time",
			Name:    "LateCommit",
			New: func() Failure {
				return &LateCommit{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeUnfitClient,
			Meaning: "A source or sink needs something of the settings of its client.",
			Message: "setting '{Setting}' of client '{Client}' {Requirement}",
			Name:    "UnfitClient",
			New: func() Failure {
				return &UnfitClient{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeUnfitEntity,
			Hint:    "its source makes it {Fitting}",
			Meaning: "The entity prefix of a statement does not fit the source of the ingestor.",
			Message: "ingestor '{Ingestor}' is no {Entity} INGESTOR",
			Name:    "UnfitEntity",
			New: func() Failure {
				return &UnfitEntity{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeUnfitRequest,
			Meaning: "A written part of an HTTP request breaks the rules of HTTP sinks.",
			Message: "{Part} {Requirement}",
			Name:    "UnfitRequest",
			New: func() Failure {
				return &UnfitRequest{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeUnfitTopic,
			Meaning: "No broker takes the topic, filter or subject that a step names.",
			Message: "{Clause} {Reason}",
			Name:    "UnfitTopic",
			New: func() Failure {
				return &UnfitTopic{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeMissingTimestamp,
			Meaning: "The clock of a paced domain needs the event time of every ingestor.",
			Message: "paced domain '{Domain}' requires ingestor '{Ingestor}' to declare TIMESTAMP NOW or TIMESTAMP AT <field>",
			Name:    "MissingTimestamp",
			New: func() Failure {
				return &MissingTimestamp{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeMissingColumn,
			Meaning: "The columns of a row sink do not fit its conflict clause.",
			Message: "{Clause} needs {Requirement}",
			Name:    "MissingColumn",
			New: func() Failure {
				return &MissingColumn{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodePlacementMember,
			Meaning: "A placement names something that is not placed, or is not one thing.",
			Message: "'{Member}' cannot be a member of placement '{Placement}': {Reason}",
			Name:    "PlacementMember",
			New: func() Failure {
				return &PlacementMember{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodePlacementConflict,
			Hint:    "give one of them another RANK",
			Meaning: "Two placements of one rank decide about the same pair of nodes.",
			Message: "placements '{Placement}' and '{Other}' have the same rank and ask different things of {First} and {Second}",
			Name:    "PlacementConflict",
			New: func() Failure {
				return &PlacementConflict{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeUnboundResource,
			Meaning: "REBIND RESOURCE names a model that does not use the resource.",
			Message: "{Owner} does not bind resource '{Resource}'",
			Name:    "UnboundResource",
			New: func() Failure {
				return &UnboundResource{}
			},
		},
		{
			Area:    "declaration",
			Class:   ClassValidation,
			Code:    CodeResourceWithoutVersion,
			Hint:    "UPLOAD RESOURCE {Resource} VERSION '<directory>';",
			Meaning: "LATEST has nothing to lead to.",
			Message: "resource '{Resource}' has no version yet",
			Name:    "ResourceWithoutVersion",
			New: func() Failure {
				return &ResourceWithoutVersion{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassState,
			Code:    CodeDomainRunning,
			Meaning: "START on a running domain.",
			Message: "domain '{Domain}' is already running",
			Name:    "DomainRunning",
			New: func() Failure {
				return &DomainRunning{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassState,
			Code:    CodeDomainStopped,
			Meaning: "STOP on a stopped domain.",
			Message: "domain '{Domain}' is already stopped",
			Name:    "DomainStopped",
			New: func() Failure {
				return &DomainStopped{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassState,
			Code:    CodeDomainPaused,
			Meaning: "A lifecycle statement meets an alteration.",
			Message: "domain '{Domain}' is paused for a model alteration",
			Name:    "DomainPaused",
			New: func() Failure {
				return &DomainPaused{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassBusy,
			Code:    CodeAlterationInProgress,
			Hint:    "try again when it has ended; one that cannot drain ends at its timeout",
			Meaning: "Another alteration holds the lock of the domain.",
			Message: "domain '{Domain}' already has a model alteration in progress",
			Name:    "AlterationInProgress",
			New: func() Failure {
				return &AlterationInProgress{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassTimeout,
			Code:    CodeDrainTimeout,
			Hint:    "{Advice}",
			Meaning: "Work did not leave a paused domain in time; the old graph resumed.",
			Message: "timed out draining domain '{Domain}' on node '{Node}': {Outstanding} outstanding work item(s) ({Detail}){Emitters}",
			Name:    "DrainTimeout",
			New: func() Failure {
				return &DrainTimeout{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassTimeout,
			Code:    CodeEntityDrainTimeout,
			Hint:    "{Advice}",
			Meaning: "Work did not leave the affected nodes in time; the old tasks resumed.",
			Message: "timed out draining domain '{Domain}' for entity alteration: {Detail}",
			Name:    "EntityDrainTimeout",
			New: func() Failure {
				return &EntityDrainTimeout{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassState,
			Code:    CodeForceWithDomainPause,
			Hint:    "create a new client, set the emitter to it with FORCE, and make the other changes afterwards",
			Meaning: "FORCE hands rows over within a running graph; a domain pause rebuilds the graph.",
			Message: "emitter '{Emitter}' cannot be forced in a change that pauses all of domain '{Domain}'",
			Name:    "ForceWithDomainPause",
			New: func() Failure {
				return &ForceWithDomainPause{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassState,
			Code:    CodePauseScopeMismatch,
			Meaning: "An identity is bound to the scope of its first engagement.",
			Message: "pause {Pause} was engaged with another scope",
			Name:    "PauseScopeMismatch",
			New: func() Failure {
				return &PauseScopeMismatch{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassState,
			Code:    CodePauseEnded,
			Meaning: "The pause was released, or its lease ran out.",
			Message: "pause {Pause} has ended",
			Name:    "PauseEnded",
			New: func() Failure {
				return &PauseEnded{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassState,
			Code:    CodePauseBusy,
			Hint:    "try again when that change has ended",
			Meaning: "A domain has one pause at a time.",
			Message: "domain '{Domain}' is paused for another change",
			Name:    "PauseBusy",
			New: func() Failure {
				return &PauseBusy{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassState,
			Code:    CodeActivationFailed,
			Meaning: "The committed state could not be applied on a node; the cause says why.",
			Message: "the change of domain '{Domain}' is committed, but could not be activated",
			Name:    "ActivationFailed",
			New: func() Failure {
				return &ActivationFailed{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassState,
			Code:    CodeDomainComingUp,
			Hint:    "wait until the server is ready; if the domain never comes up, STOP it and repair it",
			Meaning: "The server has started and has not installed the domain yet.",
			Message: "domain '{Domain}' is still coming up",
			Name:    "DomainComingUp",
			New: func() Failure {
				return &DomainComingUp{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassState,
			Code:    CodeDomainDown,
			Hint:    "STOP the domain, repair its definitions, and START it",
			Meaning: "The domain is not installed, so that it cannot end the process again. Its definitions can be read and changed.",
			Message: "domain '{Domain}' stays down until its next START: the server died twice while bringing it up",
			Name:    "DomainDown",
			New: func() Failure {
				return &DomainDown{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassState,
			Code:    CodeDomainNotUp,
			Hint:    "repair the cause; STOP and START try again",
			Meaning: "START meets a domain that is started already, and could not be installed.",
			Message: "domain '{Domain}' is started, but not up",
			Name:    "DomainNotUp",
			New: func() Failure {
				return &DomainNotUp{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassState,
			Code:    CodeDomainNotStopped,
			Hint:    "stop it first: USE {Domain}; STOP;",
			Meaning: "DROP DOMAIN names a running domain.",
			Message: "domain '{Domain}' is running and cannot be dropped",
			Name:    "DomainNotStopped",
			New: func() Failure {
				return &DomainNotStopped{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassState,
			Code:    CodePartitionsNotMultiple,
			Hint:    "choose a multiple of {Present}, or drop the steps with state first",
			Meaning: "Partitions with state can be split, and not merged.",
			Message: "the state of {Owner} lies in {Present} partitions, which cannot become {Wanted}",
			Name:    "PartitionsNotMultiple",
			New: func() Failure {
				return &PartitionsNotMultiple{}
			},
		},
		{
			Area:    "domain",
			Class:   ClassState,
			Code:    CodeSplitWithVhost,
			Hint:    "make two changes",
			Meaning: "A change of a virtual host is taken back if a listener refuses it, and a split cannot be.",
			Message: "the state of {Owner} cannot be split while vhost '{Vhost}' changes",
			Name:    "SplitWithVhost",
			New: func() Failure {
				return &SplitWithVhost{}
			},
		},
		{
			Area:    "function",
			Class:   ClassValidation,
			Code:    CodeFaultyScript,
			Hint:    "{Advice}",
			Local:   true,
			Meaning: "The code of a function has a mistake, or uses what is outside of the subset of Roto.",
			Message: "the Roto code does not compile: {Reason}",
			Name:    "FaultyScript",
			New: func() Failure {
				return &FaultyScript{}
			},
		},
		{
			Area:    "function",
			Class:   ClassValidation,
			Code:    CodeNeedsVolatile,
			Hint:    "write VOLATILE behind the type of RETURNS",
			Local:   true,
			Meaning: "A function that is not VOLATILE reads the clock or makes random values.",
			Message: "{Function}() requires VOLATILE",
			Name:    "NeedsVolatile",
			New: func() Failure {
				return &NeedsVolatile{}
			},
		},
		{
			Area:    "function",
			Class:   ClassValidation,
			Code:    CodeScriptTestFailed,
			Local:   true,
			Meaning: "A test in the code of a function does not accept.",
			Message: "Roto test block failed: '{Test}' {Outcome}",
			Name:    "ScriptTestFailed",
			New: func() Failure {
				return &ScriptTestFailed{}
			},
		},
		{
			Area:    "function",
			Class:   ClassValidation,
			Code:    CodeFunctionUnusable,
			Hint:    "mend it with CREATE OR REPLACE UDF",
			Meaning: "A function is called whose code an earlier release has stored unchecked.",
			Message: "the stored code of udf '{Function}' cannot run: line {Line}: {Reason}",
			Name:    "FunctionUnusable",
			New: func() Failure {
				return &FunctionUnusable{}
			},
		},
		{
			Area:    "function",
			Class:   ClassValidation,
			Code:    CodeRecursiveFunction,
			Meaning: "An expression function reaches itself, directly or through others.",
			Message: "udf '{Function}' calls itself",
			Name:    "RecursiveFunction",
			New: func() Failure {
				return &RecursiveFunction{}
			},
		},
		{
			Area:    "function",
			Class:   ClassValidation,
			Code:    CodeCallsTooLarge,
			Hint:    "compute a repeated value once, or spread the work over several steps",
			Meaning: "Every call counts with its whole function, and those of one definition are bounded together.",
			Message: "the calls of functions add more than {Limit} operations",
			Name:    "CallsTooLarge",
			New: func() Failure {
				return &CallsTooLarge{}
			},
		},
		{
			Area:    "function",
			Class:   ClassValidation,
			Code:    CodeDependsOnBatch,
			Hint:    "batches differ from run to run; use a window for a result over several rows",
			Meaning: "A warning: a function looks at all rows that happen to be computed together.",
			Message: "{Method}() makes the result of a row depend on the other rows of its batch",
			Name:    "DependsOnBatch",
			New: func() Failure {
				return &DependsOnBatch{}
			},
		},
		{
			Area:    "function",
			Class:   ClassRow,
			Code:    CodeScriptTrap,
			Meaning: "A Roto function over values divides by zero or exceeds a limit for one row.",
			Message: "UDF '{Function}' has failed in line {Line}: {Reason}",
			Name:    "ScriptTrap",
			New: func() Failure {
				return &ScriptTrap{}
			},
		},
		{
			Area:    "function",
			Class:   ClassState,
			Code:    CodeScriptFailed,
			Hint:    "mend it with CREATE OR REPLACE UDF; a source with an ACK mode delivers the rows again",
			Meaning: "A Roto function over columns divides by zero, exceeds a limit or returns a column that does not fit.",
			Message: "UDF '{Function}' has failed its batch in line {Line}: {Reason}",
			Name:    "ScriptFailed",
			New: func() Failure {
				return &ScriptFailed{}
			},
		},
		{
			Area:    "guest",
			Class:   ClassValidation,
			Code:    CodeGuestInvalid,
			Meaning: "A file cannot be the guest of a WASM processor.",
			Message: "the module {Module} {Reason}",
			Name:    "GuestInvalid",
			New: func() Failure {
				return &GuestInvalid{}
			},
		},
		{
			Area:    "guest",
			Class:   ClassLimit,
			Code:    CodeGuestFuelExhausted,
			Hint:    "raise MAX FUEL, or make the batches smaller",
			Meaning: "One operation of a guest needs more instructions than its processor allows.",
			Message: "the guest {Module} has used up MAX FUEL {Fuel} in {Export}",
			Name:    "GuestFuelExhausted",
			New: func() Failure {
				return &GuestFuelExhausted{}
			},
		},
		{
			Area:    "guest",
			Class:   ClassLimit,
			Code:    CodeGuestMemoryExceeded,
			Hint:    "raise MAX MEMORY",
			Meaning: "An instance of a guest asks for more memory than its processor allows.",
			Message: "the guest {Module} needs more than MAX MEMORY {Memory}B in {Export}",
			Name:    "GuestMemoryExceeded",
			New: func() Failure {
				return &GuestMemoryExceeded{}
			},
		},
		{
			Area:    "guest",
			Class:   ClassExternal,
			Code:    CodeGuestFailed,
			Meaning: "A guest has trapped or reported a global error. Its branch goes on from the last save.",
			Message: "the guest {Module} has failed in {Export}: {Reason}",
			Name:    "GuestFailed",
			New: func() Failure {
				return &GuestFailed{}
			},
		},
		{
			Area:    "guest",
			Class:   ClassExternal,
			Code:    CodeGuestOutputInvalid,
			Meaning: "A guest has broken a rule of its interface. Nothing of that callback takes effect.",
			Message: "the output of {Export} of the guest {Module} is not valid: {Reason}",
			Name:    "GuestOutputInvalid",
			New: func() Failure {
				return &GuestOutputInvalid{}
			},
		},
		{
			Area:    "guest",
			Class:   ClassState,
			Code:    CodeGuestStateRejected,
			Hint:    "use RESET WASM PROCESSOR, or declare ON REJECTED STATE RESET",
			Meaning: "A guest cannot read its save, or refuses what it holds. The save stays, and the rows of that branch fail.",
			Message: "the guest {Module} rejects the saved state of a branch in {Export}: {Reason}",
			Name:    "GuestStateRejected",
			New: func() Failure {
				return &GuestStateRejected{}
			},
		},
		{
			Area:    "guest",
			Class:   ClassRow,
			Code:    CodeGuestRefusal,
			Meaning: "A guest has reported a message error.",
			Message: "the guest refuses the row: {Reason}",
			Name:    "GuestRefusal",
			New: func() Failure {
				return &GuestRefusal{}
			},
		},
		{
			Area:    "guest",
			Class:   ClassExternal,
			Code:    CodeGuestRetry,
			Meaning: "A guest has failed a row, so that its source delivers it again.",
			Message: "the guest has failed the row: {Reason}",
			Name:    "GuestRetry",
			New: func() Failure {
				return &GuestRetry{}
			},
		},
		{
			Area:    "guest",
			Class:   ClassCancelled,
			Code:    CodeGuestReset,
			Meaning: "A guest held a row when its branch was reset or drained; its source delivers it again.",
			Message: "the instance of the guest has ended",
			Name:    "GuestReset",
			New: func() Failure {
				return &GuestReset{}
			},
		},
		{
			Area:    "guest",
			Class:   ClassLimit,
			Code:    CodeTooManyResets,
			Hint:    "start the domain, or reset ALL BRANCHES",
			Meaning: "A stopped domain keeps a bounded number of resets of single branches.",
			Message: "{Count} resets of wasm processor '{Processor}' wait for the START of its domain",
			Name:    "TooManyResets",
			New: func() Failure {
				return &TooManyResets{}
			},
		},
		{
			Area:    "guest",
			Class:   ClassLimit,
			Code:    CodeGuestCompilationTimeout,
			Hint:    "split its largest functions; if the node was only busy, try again later",
			Meaning: "The compilation of a guest has passed its deadline. If it ends later, its result is kept.",
			Message: "the module {Module} is not compiled within {Limit}",
			Name:    "GuestCompilationTimeout",
			New: func() Failure {
				return &GuestCompilationTimeout{}
			},
		},
		{
			Area:    "guest",
			Class:   ClassState,
			Code:    CodeResetRefused,
			Hint:    "mend the cause, and reset again",
			Meaning: "A reset starts fresh guests before it discards anything; the cause tells why that has failed.",
			Message: "wasm processor '{Processor}' keeps its state, because no fresh guest has started",
			Name:    "ResetRefused",
			New: func() Failure {
				return &ResetRefused{}
			},
		},
		{
			Area:    "guest",
			Class:   ClassState,
			Code:    CodeResetUnusable,
			Hint:    "the reset is not taken back; DESCRIBE WASM PROCESSOR shows when it has taken effect",
			Meaning: "After a reset was recorded, its guest did not start, or its state was not written in time.",
			Message: "the reset of wasm processor '{Processor}' is committed, but its new state is not usable yet",
			Name:    "ResetUnusable",
			New: func() Failure {
				return &ResetUnusable{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassValidation,
			Code:    CodeNoClientStep,
			Meaning: "A producer needs an ingestor FROM CLIENT, and a consumer an emitter TO CLIENT.",
			Message: "{Subject} is not declared {Clause}",
			Name:    "NoClientStep",
			New: func() Failure {
				return &NoClientStep{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassState,
			Code:    CodeDomainNotRunning,
			Hint:    "START it first",
			Meaning: "A producer or consumer needs a running domain.",
			Message: "domain '{Domain}' is not running",
			Name:    "DomainNotRunning",
			New: func() Failure {
				return &DomainNotRunning{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassRedirect,
			Code:    CodeOwnerElsewhere,
			Meaning: "A producer or consumer is opened on the node that runs its step.",
			Message: "node '{Node}' at {Address} owns {Subject}",
			Name:    "OwnerElsewhere",
			New: func() Failure {
				return &OwnerElsewhere{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassUnavailable,
			Code:    CodeStepUnavailable,
			Hint:    "try again",
			Meaning: "The owner has not installed the step yet, or its address is not known.",
			Message: "{Subject} is not ready for clients",
			Name:    "StepUnavailable",
			New: func() Failure {
				return &StepUnavailable{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassLimit,
			Code:    CodeHandleLimit,
			Hint:    "close another one, or ask for less credit",
			Meaning: "No room for another producer or consumer, or for its credit.",
			Message: "{Holder} holds at most {Limit} {Unit}",
			Name:    "HandleLimit",
			New: func() Failure {
				return &HandleLimit{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassState,
			Code:    CodeContractChanged,
			Hint:    "open it anew, and look at its fields",
			Meaning: "A producer or consumer was opened again with a contract that its step no longer has.",
			Message: "the fields, the mode or the routes of {Subject} have changed",
			Name:    "ContractChanged",
			New: func() Failure {
				return &ContractChanged{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassValidation,
			Code:    CodeFieldsDiffer,
			Meaning: "The columns of a batch, or the fields that a client expects, are not those of the schema. Names, order and types must be equal.",
			Message: "field {Position} is declared as {Declared}, but given as {Given}",
			Name:    "FieldsDiffer",
			New: func() Failure {
				return &FieldsDiffer{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassLimit,
			Code:    CodeOutputTooLarge,
			Hint:    "lower its BATCH MAX SIZE, or raise --session-frame-limit",
			Meaning: "A consumer could not take every batch of its emitter.",
			Message: "a batch of {Subject} may have {Size} bytes, and this session takes {Limit}",
			Name:    "OutputTooLarge",
			New: func() Failure {
				return &OutputTooLarge{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassLimit,
			Code:    CodeBatchTooLarge,
			Hint:    "send it in parts",
			Meaning: "A batch of a producer is above its bound. No row of it has entered the graph.",
			Message: "the batch has {Size} {Unit}, at most {Limit} are accepted",
			Name:    "BatchTooLarge",
			New: func() Failure {
				return &BatchTooLarge{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassUnavailable,
			Code:    CodeAdmissionSuspended,
			Hint:    "when admission is open, send the refused batches again in their order, the first one with resumes",
			Meaning: "A batch met a pause, or follows one that did. No row of it has entered the graph.",
			Message: "ingestor '{Ingestor}' has paused",
			Name:    "AdmissionSuspended",
			New: func() Failure {
				return &AdmissionSuspended{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassProtocol,
			Code:    CodeCreditExceeded,
			Meaning: "A producer sent a batch without waiting for earlier outcomes. That ends it.",
			Message: "the producer has exceeded its credit of {Batches} batches and {Bytes} bytes",
			Name:    "CreditExceeded",
			New: func() Failure {
				return &CreditExceeded{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassState,
			Code:    CodeHandleEnded,
			Meaning: "It was closed, its step was dropped or has changed its contract, its user has lost the right, or a later producer has its log. A request that names no open handle gets this too.",
			Message: "the producer or consumer has ended{: ?Reason}",
			Name:    "HandleEnded",
			New: func() Failure {
				return &HandleEnded{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassOutcomeUnknown,
			Code:    CodeBatchUnknown,
			Hint:    "sending it again may repeat them",
			Meaning: "A producer ended before the outcome of a batch was known.",
			Message: "rows of the batch may have entered the graph",
			Name:    "BatchUnknown",
			New: func() Failure {
				return &BatchUnknown{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassState,
			Code:    CodeStaleAttempt,
			Meaning: "A consumer settled a batch after its ACK TIMEOUT, or after the end of its session.",
			Message: "the batch no longer belongs to this attempt, and may come again",
			Name:    "StaleAttempt",
			New: func() Failure {
				return &StaleAttempt{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassLimit,
			Code:    CodeTooManyLogs,
			Hint:    "go on in one of them; a log gives up its place after a day without a producer",
			Meaning: "A producer named a new log, and its ingestor has no room for one.",
			Message: "ingestor '{Ingestor}' has {Limit} logs",
			Name:    "TooManyLogs",
			New: func() Failure {
				return &TooManyLogs{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassValidation,
			Code:    CodeInvalidOffset,
			Meaning: "A batch lies before what its producer has called completed, or beyond the end of any log. No row of it has entered the graph.",
			Message: "the batch has the offset {Offset}, which must be between {Lowest} and 2^62",
			Name:    "InvalidOffset",
			New: func() Failure {
				return &InvalidOffset{}
			},
		},
		{
			Area:    "handle",
			Class:   ClassPermission,
			Code:    CodeUserNotListed,
			Meaning: "A step with REQUIRE USER takes producers or consumers of those users only, whatever rights another one has.",
			Message: "{Subject} does not name user '{User}' in its REQUIRE USER",
			Name:    "UserNotListed",
			New: func() Failure {
				return &UserNotListed{}
			},
		},
		{
			Area:    "inference",
			Class:   ClassValidation,
			Code:    CodeOnnxInvalid,
			Meaning: "A file is no valid ONNX model, is too large, or fails a trial with the declared tensors.",
			Message: "the model {File} cannot run: {Reason}",
			Name:    "OnnxInvalid",
			New: func() Failure {
				return &OnnxInvalid{}
			},
		},
		{
			Area:    "inference",
			Class:   ClassValidation,
			Code:    CodeOnnxUnsupported,
			Hint:    "leave out the outputs that need it, or serve the model behind an HTTP emitter",
			Meaning: "A model uses operators, attributes or elements that do not run here.",
			Message: "the model {File} needs what inferencers lack: {Lacks}",
			Name:    "OnnxUnsupported",
			New: func() Failure {
				return &OnnxUnsupported{}
			},
		},
		{
			Area:    "inference",
			Class:   ClassValidation,
			Code:    CodeUnknownTensor,
			Hint:    "nervix-cli new inferencer FILE prints the tensors of a model",
			Meaning: "An inferencer names a tensor that its model does not have.",
			Message: "missing ONNX {Side} tensor '{Name}'; the model has {Known}",
			Name:    "UnknownTensor",
			New: func() Failure {
				return &UnknownTensor{}
			},
		},
		{
			Area:    "inference",
			Class:   ClassValidation,
			Code:    CodeUnboundTensor,
			Hint:    "nervix-cli new inferencer FILE prints the tensors of a model",
			Meaning: "An inferencer gives no value to an input of its model.",
			Message: "missing INPUTS binding for ONNX input tensor '{Name}'",
			Name:    "UnboundTensor",
			New: func() Failure {
				return &UnboundTensor{}
			},
		},
		{
			Area:    "inference",
			Class:   ClassValidation,
			Code:    CodeIncompatibleTensor,
			Hint:    "nervix-cli new inferencer FILE prints the tensors of a model",
			Meaning: "An inferencer declares a tensor otherwise than its model does.",
			Message: "tensor '{Name}' has an incompatible {Aspect}: the model declares {Declared}",
			Name:    "IncompatibleTensor",
			New: func() Failure {
				return &IncompatibleTensor{}
			},
		},
		{
			Area:    "inference",
			Class:   ClassRow,
			Code:    CodeInferenceFailed,
			Meaning: "A run of a model has no result. All rows of that run fail.",
			Message: "the model {File} has failed: {Reason}",
			Name:    "InferenceFailed",
			New: func() Failure {
				return &InferenceFailed{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassConfiguration,
			Code:    CodeInvalidNodeCredentials,
			Meaning: "The credentials of this node cannot be used. The failure holds no path and no content of a file.",
			Message: "the {Part} is {Fault}",
			Name:    "InvalidNodeCredentials",
			New: func() Failure {
				return &InvalidNodeCredentials{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassConfiguration,
			Code:    CodeInvalidPeerEndpoint,
			Meaning: "An endpoint lacks its host or a port from 1 to 65535.",
			Message: "the interconnect endpoint '{Endpoint}' is not host:port",
			Name:    "InvalidPeerEndpoint",
			New: func() Failure {
				return &InvalidPeerEndpoint{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassInternal,
			Code:    CodeOperationRegistered,
			Meaning: "The first handler stays.",
			Message: "operation '{Operation}' has a handler already",
			Name:    "OperationRegistered",
			New: func() Failure {
				return &OperationRegistered{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassUnavailable,
			Code:    CodePeerUnresolved,
			Meaning: "The lookup for one connection attempt failed.",
			Message: "the host of '{Endpoint}' does not resolve",
			Name:    "PeerUnresolved",
			New: func() Failure {
				return &PeerUnresolved{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassUnavailable,
			Code:    CodePeerUnreachable,
			Meaning: "The endpoint refused the connection, or the setup deadline passed.",
			Message: "no connection to '{Endpoint}' was set up",
			Name:    "PeerUnreachable",
			New: func() Failure {
				return &PeerUnreachable{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassUnavailable,
			Code:    CodePeerHandshakeFailed,
			Hint:    "check that both nodes have valid certificates of the same cluster",
			Meaning: "One end did not accept the certificate or the hello of the other.",
			Message: "the handshake with '{Endpoint}' failed",
			Name:    "PeerHandshakeFailed",
			New: func() Failure {
				return &PeerHandshakeFailed{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassProtocol,
			Code:    CodeWireContractMismatch,
			Hint:    "only neighbouring releases run together, and once every member is upgraded the former one cannot join; run the release of the cluster on that node",
			Meaning: "Two nodes speak no common contract.",
			Message: "the node at '{Endpoint}' uses another wire contract",
			Name:    "WireContractMismatch",
			New: func() Failure {
				return &WireContractMismatch{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassUnavailable,
			Code:    CodePeerDeparted,
			Meaning: "The node is unknown, left, or has a new incarnation or endpoint. An operation in flight may have run.",
			Message: "node '{Node}' is not a current target",
			Name:    "PeerDeparted",
			New: func() Failure {
				return &PeerDeparted{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassUnavailable,
			Code:    CodeInterconnectClosed,
			Meaning: "This node starts no more operations; nothing was sent.",
			Message: "the interconnect is shut down",
			Name:    "InterconnectClosed",
			New: func() Failure {
				return &InterconnectClosed{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassLimit,
			Code:    CodeInterconnectFull,
			Meaning: "A quota, memory budget, worker queue or connection limit is reached. If that hit the answer, the operation has run.",
			Message: "node '{Node}' has no capacity left: {Resource}",
			Name:    "InterconnectFull",
			New: func() Failure {
				return &InterconnectFull{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassTimeout,
			Code:    CodeExchangeTimeout,
			Meaning: "The deadline includes all queueing. The operation may have run.",
			Message: "operation '{Operation}' with node '{Node}' passed its deadline",
			Name:    "ExchangeTimeout",
			New: func() Failure {
				return &ExchangeTimeout{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassTimeout,
			Code:    CodeExchangeStalled,
			Meaning: "No bytes moved within the progress bound, and the stream was reset.",
			Message: "operation '{Operation}' with node '{Node}' makes no progress",
			Name:    "ExchangeStalled",
			New: func() Failure {
				return &ExchangeStalled{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassUnavailable,
			Code:    CodeExchangeBroken,
			Meaning: "The stream or its connection ended. The operation may have run.",
			Message: "operation '{Operation}' with node '{Node}' was interrupted",
			Name:    "ExchangeBroken",
			New: func() Failure {
				return &ExchangeBroken{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassProtocol,
			Code:    CodeExchangeUnencodable,
			Meaning: "The message is invalid or too large, or the worker queue is full. None of its bytes was sent.",
			Message: "a message of operation '{Operation}' was not encoded",
			Name:    "ExchangeUnencodable",
			New: func() Failure {
				return &ExchangeUnencodable{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassProtocol,
			Code:    CodeExchangeMalformed,
			Meaning: "The transport refused the message, and no handler saw it.",
			Message: "a message between nodes breaks the wire contract: {Reason}",
			Name:    "ExchangeMalformed",
			New: func() Failure {
				return &ExchangeMalformed{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassProtocol,
			Code:    CodeOperationUnserved,
			Meaning: "The operation has no handler, or belongs to another traffic class.",
			Message: "node '{Node}' does not serve operation '{Operation}' on this connection",
			Name:    "OperationUnserved",
			New: func() Failure {
				return &OperationUnserved{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassState,
			Code:    CodeRemoteRejected,
			Meaning: "The caller must find the owner again.",
			Message: "the node does not serve {Subject}",
			Name:    "RemoteRejected",
			New: func() Failure {
				return &RemoteRejected{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassNotFound,
			Code:    CodeRemoteUnavailable,
			Meaning: "The answering node has no such subject.",
			Message: "{Subject} does not exist on the node",
			Name:    "RemoteUnavailable",
			New: func() Failure {
				return &RemoteUnavailable{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassUnavailable,
			Code:    CodeRemoteNotReady,
			Meaning: "The same request can succeed later.",
			Message: "{Subject} is not ready on the node",
			Name:    "RemoteNotReady",
			New: func() Failure {
				return &RemoteNotReady{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassState,
			Code:    CodeRemoteFailed,
			Meaning: "The operation ran and failed. The reason is for operators.",
			Message: "{Subject} failed on the node: {Reason}",
			Name:    "RemoteFailed",
			New: func() Failure {
				return &RemoteFailed{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassUnavailable,
			Code:    CodeDeliveryIndeterminate,
			Meaning: "The batch may have been admitted. A source with an ACK mode delivers its records again.",
			Message: "node '{Node}' ended its part of relay '{Relay}' while a batch was on its way",
			Name:    "DeliveryIndeterminate",
			New: func() Failure {
				return &DeliveryIndeterminate{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassUnavailable,
			Code:    CodeDeliveryRefused,
			Meaning: "The batch was never admitted. A source with an ACK mode delivers its records again.",
			Message: "node '{Node}' does not take the batch of relay '{Relay}': {Reason}",
			Name:    "DeliveryRefused",
			New: func() Failure {
				return &DeliveryRefused{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassUnavailable,
			Code:    CodeOutcomeLost,
			Meaning: "The node was silent for 15 s, has restarted or is unavailable. A source with an ACK mode delivers the records again.",
			Message: "node '{Node}' has stopped reporting on rows that it took",
			Name:    "OutcomeLost",
			New: func() Failure {
				return &OutcomeLost{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassState,
			Code:    CodeOwnerUnreachable,
			Hint:    "SHOW CLUSTER STATUS tells whether it is available; a running domain gets another owner when it is not",
			Meaning: "A statement reads what only another node knows.",
			Message: "node '{Node}' owns {Subject} and does not answer",
			Name:    "OwnerUnreachable",
			New: func() Failure {
				return &OwnerUnreachable{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassState,
			Code:    CodeDrainPhaseMismatch,
			Meaning: "The node makes another change than the others, as when it has missed one. It finishes its drain without them.",
			Message: "node '{Node}' is in phase {Phase} of a drain while others are in {Expected}",
			Name:    "DrainPhaseMismatch",
			New: func() Failure {
				return &DrainPhaseMismatch{}
			},
		},
		{
			Area:    "interconnect",
			Class:   ClassState,
			Code:    CodeNodeFailed,
			Meaning: "Names the node on which a change could not be applied; the cause says why.",
			Message: "on node '{Node}'",
			Name:    "NodeFailed",
			New: func() Failure {
				return &NodeFailed{}
			},
		},
		{
			Area:    "language",
			Class:   ClassSyntax,
			Code:    CodeSyntax,
			Hint:    "did you mean {Suggestion}?",
			Meaning: "The parser cannot continue at the place.",
			Message: "unexpected {Found}, expected {Expected}",
			Name:    "Syntax",
			New: func() Failure {
				return &Syntax{}
			},
		},
		{
			Area:    "language",
			Class:   ClassSyntax,
			Code:    CodeMissingSemicolon,
			Meaning: "A statement is complete and another one follows without the mark between them.",
			Message: "a ';' is missing before {Found}",
			Name:    "MissingSemicolon",
			New: func() Failure {
				return &MissingSemicolon{}
			},
		},
		{
			Area:    "language",
			Class:   ClassSyntax,
			Code:    CodeLexicalError,
			Hint:    "did you mean {Suggestion}?",
			Meaning: "No token of the language starts at the place.",
			Message: "unrecognized text {Found}",
			Name:    "LexicalError",
			New: func() Failure {
				return &LexicalError{}
			},
		},
		{
			Area:    "language",
			Class:   ClassSyntax,
			Code:    CodeUnterminatedText,
			Meaning: "A quoted or dollar-quoted text has no end.",
			Message: "unterminated {Form}",
			Name:    "UnterminatedText",
			New: func() Failure {
				return &UnterminatedText{}
			},
		},
		{
			Area:    "language",
			Class:   ClassSyntax,
			Code:    CodeInvalidLiteral,
			Meaning: "A number, duration, size, instant or string literal is out of range or malformed.",
			Message: "invalid {Form} '{Text}': {Reason}",
			Name:    "InvalidLiteral",
			New: func() Failure {
				return &InvalidLiteral{}
			},
		},
		{
			Area:    "language",
			Class:   ClassValidation,
			Code:    CodeInvalidInstant,
			Hint:    "an instant is written like 2030-01-31T00:00:00Z",
			Meaning: "START AT names an instant that cannot be read or stored.",
			Message: "'{Text}' is no instant: {Reason}",
			Name:    "InvalidInstant",
			New: func() Failure {
				return &InvalidInstant{}
			},
		},
		{
			Area:    "language",
			Class:   ClassSyntax,
			Code:    CodeInvalidName,
			Meaning: "A word is reserved or malformed in a position that needs a name.",
			Message: "'{Name}' is not usable as {Use}: {Reason}",
			Name:    "InvalidName",
			New: func() Failure {
				return &InvalidName{}
			},
		},
		{
			Area:    "language",
			Class:   ClassSyntax,
			Code:    CodeInvalidClause,
			Meaning: "A clause parses but must not stand there, stand twice, or be missing.",
			Message: "{Clause} {Reason}",
			Name:    "InvalidClause",
			New: func() Failure {
				return &InvalidClause{}
			},
		},
		{
			Area:    "language",
			Class:   ClassSyntax,
			Code:    CodeNestingTooDeep,
			Meaning: "The text nests deeper than the reader's bound.",
			Message: "nesting is deeper than {Limit} levels",
			Name:    "NestingTooDeep",
			New: func() Failure {
				return &NestingTooDeep{}
			},
		},
		{
			Area:    "language",
			Class:   ClassLimit,
			Code:    CodeTextTooLarge,
			Meaning: "A request text is above the bound for one request.",
			Message: "the request text has {Size} bytes, at most {Limit} are accepted",
			Name:    "TextTooLarge",
			New: func() Failure {
				return &TextTooLarge{}
			},
		},
		{
			Area:    "language",
			Class:   ClassLimit,
			Code:    CodeStatementTooLong,
			Meaning: "A statement is above the bound for one statement.",
			Message: "a statement has more than {Limit} words and marks",
			Name:    "StatementTooLong",
			New: func() Failure {
				return &StatementTooLong{}
			},
		},
		{
			Area:    "language",
			Class:   ClassLimit,
			Code:    CodeRequestTooComplex,
			Hint:    "send fewer statements at a time, and nest long lists less deeply",
			Meaning: "A request has about a million words and marks, or fewer that are deeply nested.",
			Message: "the request is too complex: its statements need more than {Limit} bytes of memory",
			Name:    "RequestTooComplex",
			New: func() Failure {
				return &RequestTooComplex{}
			},
		},
		{
			Area:    "language",
			Class:   ClassLimit,
			Code:    CodeTooManyStatements,
			Meaning: "A request is above the bound for one request.",
			Message: "the request has more than {Limit} statements",
			Name:    "TooManyStatements",
			New: func() Failure {
				return &TooManyStatements{}
			},
		},
		{
			Area:    "language",
			Class:   ClassSyntax,
			Code:    CodeInvalidEncoding,
			Meaning: "The submitted bytes are not UTF-8.",
			Message: "the text is not valid UTF-8",
			Name:    "InvalidEncoding",
			New: func() Failure {
				return &InvalidEncoding{}
			},
		},
		{
			Area:    "language",
			Class:   ClassSyntax,
			Code:    CodeClientStatement,
			Meaning: "A statement that only a client understands reached a server.",
			Message: "{Form} is answered by the client and never sent to a server",
			Name:    "ClientStatement",
			New: func() Failure {
				return &ClientStatement{}
			},
		},
		{
			Area:    "model",
			Class:   ClassExists,
			Code:    CodeDuplicateModel,
			Hint:    "use CREATE IF NOT EXISTS to accept an existing one",
			Local:   true,
			Meaning: "CREATE names an existing model of the kind.",
			Message: "model '{Model}' already exists in domain '{Domain}'",
			Name:    "DuplicateModel",
			New: func() Failure {
				return &DuplicateModel{}
			},
		},
		{
			Area:    "model",
			Class:   ClassExists,
			Code:    CodeImpliedConflict,
			Hint:    "{Advice}",
			Meaning: "A short statement implies a model that differs from the one of its name.",
			Message: "this clause implies the {Kind} '{Model}', but a different one has that name",
			Name:    "ImpliedConflict",
			New: func() Failure {
				return &ImpliedConflict{}
			},
		},
		{
			Area:    "model",
			Class:   ClassValidation,
			Code:    CodeCircularInto,
			Hint:    "declare one relay of the circle with CREATE RELAY, and write TO",
			Meaning: "The fields of a relay would depend on themselves.",
			Message: "{Owner} cannot be expanded, because INTO derives its input from a circle of steps",
			Name:    "CircularInto",
			New: func() Failure {
				return &CircularInto{}
			},
		},
		{
			Area:    "model",
			Class:   ClassNotFound,
			Code:    CodeUnknownModel,
			Hint:    "did you mean '{Suggestion}'?",
			Meaning: "A statement addresses a model that does not exist.",
			Message: "unknown {Kind} '{Model}' in domain '{Domain}'",
			Name:    "UnknownModel",
			New: func() Failure {
				return &UnknownModel{}
			},
		},
		{
			Area:    "model",
			Class:   ClassValidation,
			Code:    CodeUnknownReference,
			Hint:    "{Advice}",
			Meaning: "A model names another one that does not exist.",
			Message: "{Referrer} names the unknown {Kind} '{Model}'",
			Name:    "UnknownReference",
			New: func() Failure {
				return &UnknownReference{}
			},
		},
		{
			Area:    "model",
			Class:   ClassValidation,
			Code:    CodeWrongReferenceKind,
			Hint:    "{Advice}",
			Meaning: "A model names another one of the wrong kind.",
			Message: "{Referrer} needs a {Kind}, but '{Model}' is a {Found}",
			Name:    "WrongReferenceKind",
			New: func() Failure {
				return &WrongReferenceKind{}
			},
		},
		{
			Area:    "model",
			Class:   ClassState,
			Code:    CodeModelInUse,
			Hint:    "drop the dependents first, or in the same batch",
			Local:   true,
			Meaning: "DROP names a model that others require.",
			Message: "{Kind} '{Model}' in domain '{Domain}' is used by {Dependents}",
			Name:    "ModelInUse",
			New: func() Failure {
				return &ModelInUse{}
			},
		},
		{
			Area:    "model",
			Class:   ClassValidation,
			Code:    CodeBranchMismatch,
			Hint:    "give both the same branch where their rows enter, or put a reingestor with BRANCHED BY or UNBRANCHED between them",
			Meaning: "A node and a relay do not agree on the branch.",
			Message: "{Referrer} needs {Expected}, but {Relay} is {Found}",
			Name:    "BranchMismatch",
			New: func() Failure {
				return &BranchMismatch{}
			},
		},
		{
			Area:    "model",
			Class:   ClassValidation,
			Code:    CodeSchemaMismatch,
			Meaning: "Two schemas that must agree differ.",
			Message: "{Subject} does not fit {Target}: {Reason}",
			Name:    "SchemaMismatch",
			New: func() Failure {
				return &SchemaMismatch{}
			},
		},
		{
			Area:    "model",
			Class:   ClassValidation,
			Code:    CodeEndpointCollision,
			Hint:    "{Advice}",
			Meaning: "A host name or path is bound twice.",
			Message: "{Subject} '{Value}' is already served by domain '{Domain}'",
			Name:    "EndpointCollision",
			New: func() Failure {
				return &EndpointCollision{}
			},
		},
		{
			Area:    "model",
			Class:   ClassExists,
			Code:    CodeDuplicateUser,
			Hint:    "use CREATE IF NOT EXISTS to accept an existing one",
			Meaning: "CREATE USER names an existing user.",
			Message: "user '{User}' already exists",
			Name:    "DuplicateUser",
			New: func() Failure {
				return &DuplicateUser{}
			},
		},
		{
			Area:    "model",
			Class:   ClassExists,
			Code:    CodeDuplicateDomain,
			Hint:    "use CREATE IF NOT EXISTS to accept an existing one",
			Meaning: "CREATE DOMAIN names an existing domain.",
			Message: "domain '{Domain}' already exists",
			Name:    "DuplicateDomain",
			New: func() Failure {
				return &DuplicateDomain{}
			},
		},
		{
			Area:    "model",
			Class:   ClassNotFound,
			Code:    CodeUnknownDomain,
			Hint:    "did you mean '{Suggestion}'?",
			Meaning: "A statement or session names a domain that does not exist.",
			Message: "unknown domain '{Domain}'",
			Name:    "UnknownDomain",
			New: func() Failure {
				return &UnknownDomain{}
			},
		},
		{
			Area:    "model",
			Class:   ClassState,
			Code:    CodeNoSelectedDomain,
			Hint:    "select one with USE <domain>;",
			Meaning: "A statement needs the session's domain.",
			Message: "no domain is selected",
			Name:    "NoSelectedDomain",
			New: func() Failure {
				return &NoSelectedDomain{}
			},
		},
		{
			Area:    "model",
			Class:   ClassValidation,
			Code:    CodeInvalidBindings,
			Hint:    "name every field of the relay's branch once, with a literal",
			Meaning: "DESCRIBE RELAY … WHERE does not name exactly one concrete branch.",
			Message: "relay '{Relay}' cannot be described by these bindings: {Reason}",
			Name:    "InvalidBindings",
			New: func() Failure {
				return &InvalidBindings{}
			},
		},
		{
			Area:    "model",
			Class:   ClassValidation,
			Code:    CodeWrongResetKey,
			Hint:    "give every field of its branch a value once, with a literal",
			Meaning: "RESET … FOR BRANCH VALUES does not name exactly one concrete branch.",
			Message: "these values name no branch of wasm processor '{Processor}': {Reason}",
			Name:    "WrongResetKey",
			New: func() Failure {
				return &WrongResetKey{}
			},
		},
		{
			Area:    "model",
			Class:   ClassValidation,
			Code:    CodeWrongLookupKey,
			Meaning: "The literal of LOOKUP is of another type than the key field.",
			Message: "the key of hash map '{HashMap}' is its field '{Field}', and this is no {Type}",
			Name:    "WrongLookupKey",
			New: func() Failure {
				return &WrongLookupKey{}
			},
		},
		{
			Area:    "model",
			Class:   ClassValidation,
			Code:    CodeRelocationMember,
			Meaning: "A relocation names something that has no owner of its own, or an exception for something that does not move.",
			Message: "{Member} cannot be named here: {Reason}",
			Name:    "RelocationMember",
			New: func() Failure {
				return &RelocationMember{}
			},
		},
		{
			Area:    "model",
			Class:   ClassValidation,
			Code:    CodeMaskedValue,
			Hint:    "write the real value; SHOW CREATE shows it to a user with CHANGE",
			Local:   true,
			Meaning: "A client is defined with what SHOW CREATE shows in place of a value.",
			Message: "setting '{Setting}' of client '{Client}' is a mask and no value",
			Name:    "MaskedValue",
			New: func() Failure {
				return &MaskedValue{}
			},
		},
		{
			Area:    "planner",
			Class:   ClassInternal,
			Code:    CodeMissingPlanPart,
			Meaning: "A scheduled model names another one that the schedule does not hold.",
			Message: "{Kind} '{Name}' is missing in the schedule",
			Name:    "MissingPlanPart",
			New: func() Failure {
				return &MissingPlanPart{}
			},
		},
		{
			Area:    "planner",
			Class:   ClassInternal,
			Code:    CodeUnplacedNode,
			Meaning: "A node of the models has no entry in the schedule, or an entry belongs to no node.",
			Message: "{Node} has no placement",
			Name:    "UnplacedNode",
			New: func() Failure {
				return &UnplacedNode{}
			},
		},
		{
			Area:    "planner",
			Class:   ClassInternal,
			Code:    CodeDigestFailed,
			Meaning: "A canonical encoding failed, so that no identity can be given.",
			Message: "the digest of {Subject} cannot be computed",
			Name:    "DigestFailed",
			New: func() Failure {
				return &DigestFailed{}
			},
		},
		{
			Area:    "planner",
			Class:   ClassState,
			Code:    CodeNoSchedulableNode,
			Hint:    "wait for a node to become available, or uncordon one",
			Meaning: "Every voter is gone, cordoned or terminating.",
			Message: "no live node may run domain '{Domain}'",
			Name:    "NoSchedulableNode",
			New: func() Failure {
				return &NoSchedulableNode{}
			},
		},
		{
			Area:    "planner",
			Class:   ClassUnsupported,
			Code:    CodeEndlessInput,
			Hint:    "{Advice}, or run the graph on files with nervix-cli run",
			Meaning: "A domain that runs, or is to run, has a window that would never close.",
			Message: "{Node} has {Clause}, which waits for the end of the input, and that of a server never ends",
			Name:    "EndlessInput",
			New: func() Failure {
				return &EndlessInput{}
			},
		},
		{
			Area:    "planner",
			Class:   ClassUnsupported,
			Code:    CodeEngineMissing,
			Hint:    "the definition is kept; the domain can run without it",
			Meaning: "A domain that runs, or is to run, needs something that has no engine. Every missing one is reported and nothing changes.",
			Message: "{Node} needs {Engine}, which this release does not run",
			Name:    "EngineMissing",
			New: func() Failure {
				return &EngineMissing{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeBrokenModel,
			Meaning: "A model that the request does not touch would become invalid; the cause tells how.",
			Message: "the change breaks {Owner}",
			Name:    "BrokenModel",
			New: func() Failure {
				return &BrokenModel{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeMissingPart,
			Local:   true,
			Meaning: "A list that must not be empty is.",
			Message: "at least one {Part} is needed",
			Name:    "MissingPart",
			New: func() Failure {
				return &MissingPart{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeOutOfRange,
			Local:   true,
			Meaning: "A count, size, span or length is outside of its range.",
			Message: "{Subject} {Requirement}",
			Name:    "OutOfRange",
			New: func() Failure {
				return &OutOfRange{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeInvalidModelName,
			Local:   true,
			Meaning: "A stored name breaks the rules of names.",
			Message: "'{Name}' cannot name a {Kind}: {Reason}",
			Name:    "InvalidModelName",
			New: func() Failure {
				return &InvalidModelName{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeDuplicateItem,
			Local:   true,
			Meaning: "A list that must not repeat an item does.",
			Message: "{Item} '{Name}' is named twice",
			Name:    "DuplicateItem",
			New: func() Failure {
				return &DuplicateItem{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeCodecField,
			Meaning: "The fields of the two sides of a codec are different sets.",
			Message: "field '{Name}' is declared by {Present}, but not by {Absent}",
			Name:    "CodecField",
			New: func() Failure {
				return &CodecField{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeCodecType,
			Hint:    "{Advice}",
			Meaning: "A wire type and a schema type do not convert into each other.",
			Message: "wire type {Wire} of field '{Name}' cannot carry {Type}",
			Name:    "CodecType",
			New: func() Failure {
				return &CodecType{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeCodecOptional,
			Meaning: "The two sides of a codec differ in OPTIONAL.",
			Message: "field '{Name}' is OPTIONAL in {Side} only",
			Name:    "CodecOptional",
			New: func() Failure {
				return &CodecOptional{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeCodecEncoding,
			Meaning: "ENCODE names a field that it does not apply to.",
			Message: "'{Name}' cannot be encoded AS {Encoding}: {Reason}",
			Name:    "CodecEncoding",
			New: func() Failure {
				return &CodecEncoding{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeIncompatibleClient,
			Meaning: "A source or sink names a client of another system.",
			Message: "{Clause} needs a {Expected} client, but '{Client}' has TYPE {Found}",
			Name:    "IncompatibleClient",
			New: func() Failure {
				return &IncompatibleClient{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeUnsupportedMode,
			Hint:    "offered: {Offered}",
			Local:   true,
			Meaning: "A source or sink does not know the mode.",
			Message: "{System} does not offer MODE {Mode}",
			Name:    "UnsupportedMode",
			New: func() Failure {
				return &UnsupportedMode{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeMissingQuiesce,
			Hint:    "{Source} offers: {Offered}",
			Local:   true,
			Meaning: "An ingestor does not say what its source meets during a pause.",
			Message: "ON QUIESCE is missing",
			Name:    "MissingQuiesce",
			New: func() Failure {
				return &MissingQuiesce{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeUnsupportedQuiesce,
			Hint:    "{Source} offers: {Offered}",
			Local:   true,
			Meaning: "A source does not know the quiesce mode.",
			Message: "{Source} does not offer ON QUIESCE {Mode}",
			Name:    "UnsupportedQuiesce",
			New: func() Failure {
				return &UnsupportedQuiesce{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeQuiesceOverflow,
			Local:   true,
			Meaning: "A quiesce buffer lacks its overflow policy, or has one that the source does not know.",
			Message: "ON OVERFLOW {Requirement} for {Source}",
			Name:    "QuiesceOverflow",
			New: func() Failure {
				return &QuiesceOverflow{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassValidation,
			Code:    CodeMisplacedClause,
			Meaning: "A clause is missing where it is needed, or present where it has no meaning.",
			Message: "{Clause} {Requirement}",
			Name:    "MisplacedClause",
			New: func() Failure {
				return &MisplacedClause{}
			},
		},
		{
			Area:    "registry",
			Class:   ClassInternal,
			Code:    CodeNoModelMutation,
			Meaning: "Something other than a model mutation was given to the registry.",
			Message: "a model batch holds a statement that creates or drops no model",
			Name:    "NoModelMutation",
			New: func() Failure {
				return &NoModelMutation{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassExists,
			Code:    CodeDuplicateResource,
			Hint:    "use CREATE IF NOT EXISTS to accept an existing one",
			Meaning: "CREATE RESOURCE names an existing one.",
			Message: "resource '{Resource}' already exists",
			Name:    "DuplicateResource",
			New: func() Failure {
				return &DuplicateResource{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassNotFound,
			Code:    CodeUnknownResource,
			Hint:    "CREATE RESOURCE {Resource};",
			Meaning: "A statement names a resource that was not declared.",
			Message: "resource '{Resource}' does not exist in domain '{Domain}'",
			Name:    "UnknownResource",
			New: func() Failure {
				return &UnknownResource{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassNotFound,
			Code:    CodeUnknownResourceVersion,
			Meaning: "A statement names a version that was not uploaded.",
			Message: "resource '{Resource}@{Version}' does not exist",
			Name:    "UnknownResourceVersion",
			New: func() Failure {
				return &UnknownResourceVersion{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassValidation,
			Code:    CodeUploadRefused,
			Meaning: "The description of an uploaded directory is not acceptable: a path that leaves it, a duplicate, or content that does not match.",
			Message: "the upload was refused: {Reason}",
			Name:    "UploadRefused",
			New: func() Failure {
				return &UploadRefused{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassLimit,
			Code:    CodeUploadTooLarge,
			Meaning: "A directory is above the bounds of resources.",
			Message: "an upload holds at most {Limit} {Unit}",
			Name:    "UploadTooLarge",
			New: func() Failure {
				return &UploadTooLarge{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassLimit,
			Code:    CodeUploadBusy,
			Hint:    "repeat the upload later under the same reference",
			Meaning: "No room for another upload.",
			Message: "the node takes at most {Limit} uploads at a time",
			Name:    "UploadBusy",
			New: func() Failure {
				return &UploadBusy{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassTimeout,
			Code:    CodeUploadStalled,
			Hint:    "repeat the upload",
			Meaning: "An upload made no progress for the idle time of sessions.",
			Message: "the upload was ended: fewer than {Bytes} bytes arrived in {Within}",
			Name:    "UploadStalled",
			New: func() Failure {
				return &UploadStalled{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassStorage,
			Code:    CodeUploadNotStored,
			Hint:    "no version was made; repair or stop that node, and upload again",
			Meaning: "An available node of the cluster failed to write the content of an upload.",
			Message: "node '{Node}' cannot store the upload: {Reason}",
			Name:    "UploadNotStored",
			New: func() Failure {
				return &UploadNotStored{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassTimeout,
			Code:    CodeUploadNotFetched,
			Hint:    "no version was made; read the log of that node, and upload again",
			Meaning: "An available node of the cluster did not fetch the content of an upload in time.",
			Message: "node '{Node}' did not get the upload within {Within}",
			Name:    "UploadNotFetched",
			New: func() Failure {
				return &UploadNotFetched{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassLimit,
			Code:    CodeContentTooCostly,
			Meaning: "Reading a file would take too much memory or time.",
			Message: "file '{File}' exceeds the limit of {Limit} {Unit}",
			Name:    "ContentTooCostly",
			New: func() Failure {
				return &ContentTooCostly{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassValidation,
			Code:    CodeClientFileOutside,
			Hint:    "upload the file as a resource, MOUNT it, and begin the path with its template",
			Meaning: "A client names a local file that the server does not offer. The failure is the same whether or not the file exists.",
			Message: "client '{Client}': setting '{Setting}' must name a path in its mounted resource or in a folder of --client-files",
			Name:    "ClientFileOutside",
			New: func() Failure {
				return &ClientFileOutside{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassStorage,
			Code:    CodeResourceMissing,
			Hint:    "upload the same files again",
			Meaning: "A version is recorded, but its content is missing or damaged.",
			Message: "the content of resource '{Resource}@{Version}' is not on this node",
			Name:    "ResourceMissing",
			New: func() Failure {
				return &ResourceMissing{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassNotFound,
			Code:    CodeUnknownResourceFile,
			Hint:    "DESCRIBE RESOURCE {Resource} VERSION {Version} lists its files",
			Meaning: "A model names a file that the bound version does not hold.",
			Message: "resource '{Resource}@{Version}' has no file '{File}'",
			Name:    "UnknownResourceFile",
			New: func() Failure {
				return &UnknownResourceFile{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassLimit,
			Code:    CodeResourceFileTooLarge,
			Meaning: "A file that is read as a whole is above its bound.",
			Message: "file '{File}' of resource '{Resource}@{Version}' has more than {Limit} bytes",
			Name:    "ResourceFileTooLarge",
			New: func() Failure {
				return &ResourceFileTooLarge{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassValidation,
			Code:    CodeUnfilledField,
			Hint:    "did you mean '{Suggestion}'?",
			Meaning: "A warning: an optional field is in no record.",
			Message: "field '{Name}' of hash map '{HashMap}' is always null, because no record of file '{File}' has it",
			Name:    "UnfilledField",
			New: func() Failure {
				return &UnfilledField{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassValidation,
			Code:    CodeHashMapContent,
			Meaning: "A record does not decode, or has no key; the cause says which. Records are counted from 1.",
			Message: "hash map '{HashMap}' cannot take record {Record} of file '{File}'",
			Name:    "HashMapContent",
			New: func() Failure {
				return &HashMapContent{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassValidation,
			Code:    CodeUnboundContent,
			Meaning: "What a model takes from a resource is missing or not usable; the cause says why.",
			Message: "{Owner} cannot bind its content",
			Name:    "UnboundContent",
			New: func() Failure {
				return &UnboundContent{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassValidation,
			Code:    CodeCertificateBundle,
			Hint:    "a bundle holds tls.crt, its private key tls.key and optionally ca.crt, as PEM",
			Meaning: "A virtual host binds files that are no certificate with its key.",
			Message: "resource '{Resource}@{Version}' is not a TLS bundle: {File} {Reason}",
			Name:    "CertificateBundle",
			New: func() Failure {
				return &CertificateBundle{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassNotFound,
			Code:    CodeUnknownLookupKey,
			Meaning: "LOOKUP finds no record; the key of a sensitive field is not repeated.",
			Message: "hash map '{HashMap}' has no entry for key '{Key}'",
			Name:    "UnknownLookupKey",
			New: func() Failure {
				return &UnknownLookupKey{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassValidation,
			Code:    CodeProtobufSource,
			Meaning: "A schema of a Protobuf codec is faulty or imports what is not there.",
			Message: "proto file '{File}' does not compile: {Reason}",
			Name:    "ProtobufSource",
			New: func() Failure {
				return &ProtobufSource{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassNotFound,
			Code:    CodeUnknownMessage,
			Meaning: "A Protobuf codec names a message that its files do not have.",
			Message: "the proto files declare no message '{Symbol}'",
			Name:    "UnknownMessage",
			New: func() Failure {
				return &UnknownMessage{}
			},
		},
		{
			Area:    "resource",
			Class:   ClassState,
			Code:    CodeResourceInUse,
			Hint:    "drop or replace those first",
			Meaning: "DROP RESOURCE names a resource that models bind.",
			Message: "resource '{Resource}' in domain '{Domain}' is used by {Dependents}",
			Name:    "ResourceInUse",
			New: func() Failure {
				return &ResourceInUse{}
			},
		},
		{
			Area:    "row",
			Class:   ClassRow,
			Code:    CodeDivisionByZero,
			Meaning: "An integer is divided by zero.",
			Message: "division by zero",
			Name:    "DivisionByZero",
			New: func() Failure {
				return &DivisionByZero{}
			},
		},
		{
			Area:    "row",
			Class:   ClassRow,
			Code:    CodeOverflow,
			Hint:    "cast the operands to a wider type, as in sum(x AS I64) or sum(x AS F64)",
			Meaning: "An integer result does not fit its type.",
			Message: "{Operation} overflows {Type}",
			Name:    "Overflow",
			New: func() Failure {
				return &Overflow{}
			},
		},
		{
			Area:    "row",
			Class:   ClassRow,
			Code:    CodeCastFailed,
			Meaning: "A value has no counterpart in the target type.",
			Message: "cannot cast value to {Type}",
			Name:    "CastFailed",
			New: func() Failure {
				return &CastFailed{}
			},
		},
		{
			Area:    "row",
			Class:   ClassRow,
			Code:    CodeInvalidArgument,
			Meaning: "An operation is not defined for the value.",
			Message: "invalid argument of {Operation}: {Reason}",
			Name:    "InvalidArgument",
			New: func() Failure {
				return &InvalidArgument{}
			},
		},
		{
			Area:    "row",
			Class:   ClassRow,
			Code:    CodeFinalization,
			Meaning: "A required output field ended up null.",
			Message: "required fields are null: {Names}",
			Name:    "Finalization",
			New: func() Failure {
				return &Finalization{}
			},
		},
		{
			Area:    "row",
			Class:   ClassRow,
			Code:    CodeLateRow,
			Hint:    "declare a larger LATENESS, or keep such rows with ON MESSAGE ERROR SEND TO",
			Meaning: "The watermark had passed all ALIGNED windows of a row, or its session, when it came. Or a left row came behind the horizon of a join, and found no partner.",
			Message: "the row is late: {Reason}",
			Name:    "LateRow",
			New: func() Failure {
				return &LateRow{}
			},
		},
		{
			Area:    "row",
			Class:   ClassRow,
			Code:    CodeNullKey,
			Hint:    "leave such rows out with a WHERE on the input, or keep them with ON MESSAGE ERROR SEND TO",
			Meaning: "A row of the table of a join, or of a window with LATEST BY, has a null in its key.",
			Message: "the key of a row of the table is null",
			Name:    "NullKey",
			New: func() Failure {
				return &NullKey{}
			},
		},
		{
			Area:    "row",
			Class:   ClassRow,
			Code:    CodeTooManyPartners,
			Hint:    "add an equality to ON, or shorten the span of MATCH WITHIN",
			Meaning: "Too many stored rows have the key of a row of a join and lie in its span.",
			Message: "the row has more than {Limit} partners",
			Name:    "TooManyPartners",
			New: func() Failure {
				return &TooManyPartners{}
			},
		},
		{
			Area:    "row",
			Class:   ClassRow,
			Code:    CodeTombstone,
			Meaning: "A Kafka record is a tombstone, and its ingestor says ON TOMBSTONE FAIL.",
			Message: "the record has no value",
			Name:    "Tombstone",
			New: func() Failure {
				return &Tombstone{}
			},
		},
		{
			Area:    "row",
			Class:   ClassRow,
			Code:    CodeNullTimestamp,
			Meaning: "A record has no event time; it is not admitted.",
			Message: "the event timestamp of ingestor '{Ingestor}' is null",
			Name:    "NullTimestamp",
			New: func() Failure {
				return &NullTimestamp{}
			},
		},
		{
			Area:    "row",
			Class:   ClassRow,
			Code:    CodeEventOutsideTicks,
			Hint:    "its time is farther than SKEW from every tick that the clock has reached; send it when the clock is there, or declare a larger SKEW",
			Meaning: "The time of an event is not that of its domain.",
			Message: "paced domain '{Domain}' rejected ingestor '{Ingestor}' event outside any tick window",
			Name:    "EventOutsideTicks",
			New: func() Failure {
				return &EventOutsideTicks{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassInternal,
			Code:    CodeInternal,
			Meaning: "A defect; the cause stays in the log of the node.",
			Message: "internal error",
			Name:    "Internal",
			New: func() Failure {
				return &Internal{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassState,
			Code:    CodeBuildFailed,
			Meaning: "A node could not bind a committed revision; it stays unapplied and is retried.",
			Message: "failed to build the execution of domain '{Domain}'",
			Name:    "BuildFailed",
			New: func() Failure {
				return &BuildFailed{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassState,
			Code:    CodeCertificateInstallation,
			Meaning: "A revision is not applied, and what was presented before stays; the cause says why.",
			Message: "the HTTPS listener of node '{Node}' cannot install the certificates of domain '{Domain}'",
			Name:    "CertificateInstallation",
			New: func() Failure {
				return &CertificateInstallation{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassState,
			Code:    CodeSecureListenerOff,
			Hint:    "start the server with an address in --https-listen",
			Meaning: "A running domain is to take records for a virtual host with TLS on a node that does not listen for them.",
			Message: "{Node} needs the HTTPS listener, which is off",
			Name:    "SecureListenerOff",
			New: func() Failure {
				return &SecureListenerOff{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassExternal,
			Code:    CodeBuildStep,
			Meaning: "The step of a build that failed.",
			Message: "{Step}: {Subject} is not usable",
			Name:    "BuildStep",
			New: func() Failure {
				return &BuildStep{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassState,
			Code:    CodePlanningFailed,
			Meaning: "A committed schedule could not be lowered to a revision.",
			Message: "failed to plan {Section} of domain '{Domain}' for {Subject}",
			Name:    "PlanningFailed",
			New: func() Failure {
				return &PlanningFailed{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassInternal,
			Code:    CodeInvalidProgram,
			Meaning: "A lowered program does not pass verification.",
			Message: "program {Program} is not executable: {Reason}",
			Name:    "InvalidProgram",
			New: func() Failure {
				return &InvalidProgram{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassExternal,
			Code:    CodeSourceUnavailable,
			Meaning: "An external source cannot be reached; it is retried with backoff.",
			Message: "source of ingestor '{Ingestor}' is not available",
			Name:    "SourceUnavailable",
			New: func() Failure {
				return &SourceUnavailable{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassExternal,
			Code:    CodeSinkUnavailable,
			Meaning: "An external sink cannot be reached; delivery is retried with backoff.",
			Message: "sink of emitter '{Emitter}' is not available",
			Name:    "SinkUnavailable",
			New: func() Failure {
				return &SinkUnavailable{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassRow,
			Code:    CodeSinkRejected,
			Meaning: "The sink refused one record definitively.",
			Message: "sink of emitter '{Emitter}' rejected the record: {Reason}",
			Name:    "SinkRejected",
			New: func() Failure {
				return &SinkRejected{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassExternal,
			Code:    CodeExternalMissing,
			Hint:    "create it first; nothing external is created on the way",
			Meaning: "A topic, stream or queue must exist and does not.",
			Message: "{Kind} '{Name}' does not exist",
			Name:    "ExternalMissing",
			New: func() Failure {
				return &ExternalMissing{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassExternal,
			Code:    CodeInvalidClientConfiguration,
			Meaning: "A client configuration fails at run time; values are never shown.",
			Message: "client '{Client}' cannot be instantiated",
			Name:    "InvalidClientConfiguration",
			New: func() Failure {
				return &InvalidClientConfiguration{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassTimeout,
			Code:    CodeAckTimeout,
			Meaning: "A record made no progress for its ACK timeout.",
			Message: "ack timeout elapsed after {Elapsed}",
			Name:    "AckTimeout",
			New: func() Failure {
				return &AckTimeout{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassCancelled,
			Code:    CodeExecutionStopped,
			Meaning: "A record was still held when its step, or its way to another node, ended. A source with an ACK mode delivers it again.",
			Message: "the work was cut short by a stop, a change or a failover",
			Name:    "ExecutionStopped",
			New: func() Failure {
				return &ExecutionStopped{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassCancelled,
			Code:    CodeBranchEvicted,
			Meaning: "A record waited in a concrete branch when that ended.",
			Message: "the branch was evicted",
			Name:    "BranchEvicted",
			New: func() Failure {
				return &BranchEvicted{}
			},
		},
		{
			Area:    "runtime",
			Class:   ClassCancelled,
			Code:    CodeConsumerEnded,
			Meaning: "A record met the queue of a node that is being replaced; its source delivers it again.",
			Message: "the consumer of the relay has ended",
			Name:    "ConsumerEnded",
			New: func() Failure {
				return &ConsumerEnded{}
			},
		},
		{
			Area:    "session",
			Class:   ClassAuthentication,
			Code:    CodeAuthenticationFailed,
			Meaning: "Unknown user or wrong password; the text never tells which.",
			Message: "authentication failed",
			Name:    "AuthenticationFailed",
			New: func() Failure {
				return &AuthenticationFailed{}
			},
		},
		{
			Area:    "session",
			Class:   ClassAuthentication,
			Code:    CodeAuthenticationThrottled,
			Meaning: "So many attempts wait that this one was not checked in time.",
			Message: "authentication failed; too many attempts",
			Name:    "AuthenticationThrottled",
			New: func() Failure {
				return &AuthenticationThrottled{}
			},
		},
		{
			Area:    "session",
			Class:   ClassAuthentication,
			Code:    CodeNotAuthenticated,
			Meaning: "A request arrived before the session was opened.",
			Message: "the session is not authenticated",
			Name:    "NotAuthenticated",
			New: func() Failure {
				return &NotAuthenticated{}
			},
		},
		{
			Area:    "session",
			Class:   ClassProtocol,
			Code:    CodeMalformedFrame,
			Meaning: "A frame does not pass verification.",
			Message: "malformed frame: {Reason}",
			Name:    "MalformedFrame",
			New: func() Failure {
				return &MalformedFrame{}
			},
		},
		{
			Area:    "session",
			Class:   ClassProtocol,
			Code:    CodeUnexpectedFrame,
			Meaning: "A frame does not fit the state of the session.",
			Message: "frame {Frame} is not expected now",
			Name:    "UnexpectedFrame",
			New: func() Failure {
				return &UnexpectedFrame{}
			},
		},
		{
			Area:    "session",
			Class:   ClassLimit,
			Code:    CodeFrameTooLarge,
			Meaning: "A frame is above its bound.",
			Message: "a frame has {Size} bytes, at most {Limit} are accepted",
			Name:    "FrameTooLarge",
			New: func() Failure {
				return &FrameTooLarge{}
			},
		},
		{
			Area:    "session",
			Class:   ClassProtocol,
			Code:    CodeContractMismatch,
			Hint:    "use a client of the server's release or of an earlier one",
			Meaning: "The two sides were built from different contracts.",
			Message: "{Peer} speaks another wire contract ({Found}, not {Expected})",
			Name:    "ContractMismatch",
			New: func() Failure {
				return &ContractMismatch{}
			},
		},
		{
			Area:    "session",
			Class:   ClassLimit,
			Code:    CodeSessionLimit,
			Meaning: "No room for another session.",
			Message: "the node holds at most {Limit} sessions",
			Name:    "SessionLimit",
			New: func() Failure {
				return &SessionLimit{}
			},
		},
		{
			Area:    "session",
			Class:   ClassLimit,
			Code:    CodeRequestQueueFull,
			Hint:    "wait for results before sending more",
			Meaning: "A session sends faster than its commands run.",
			Message: "the session has {Limit} requests waiting",
			Name:    "RequestQueueFull",
			New: func() Failure {
				return &RequestQueueFull{}
			},
		},
		{
			Area:    "session",
			Class:   ClassUnavailable,
			Code:    CodeSessionClosed,
			Meaning: "The session ended before the request.",
			Message: "the session is closed",
			Name:    "SessionClosed",
			New: func() Failure {
				return &SessionClosed{}
			},
		},
		{
			Area:    "session",
			Class:   ClassUnavailable,
			Code:    CodeShuttingDown,
			Meaning: "The node takes no new work.",
			Message: "the node is shutting down",
			Name:    "ShuttingDown",
			New: func() Failure {
				return &ShuttingDown{}
			},
		},
		{
			Area:    "session",
			Class:   ClassUnavailable,
			Code:    CodeConnectFailed,
			Meaning: "No connection to the server.",
			Message: "cannot connect to {Address}",
			Name:    "ConnectFailed",
			New: func() Failure {
				return &ConnectFailed{}
			},
		},
		{
			Area:    "session",
			Class:   ClassUnavailable,
			Code:    CodeLoginDisplaced,
			Hint:    "connect again",
			Meaning: "A newer stream took the place of one that had not authenticated.",
			Message: "too many clients are logging in",
			Name:    "LoginDisplaced",
			New: func() Failure {
				return &LoginDisplaced{}
			},
		},
		{
			Area:    "session",
			Class:   ClassUnavailable,
			Code:    CodeTLSHandshakeFailed,
			Hint:    "{Advice}",
			Meaning: "Only one side speaks TLS, or one does not trust the certificate of the other.",
			Message: "cannot connect to {Address}: {Reason}",
			Name:    "TLSHandshakeFailed",
			New: func() Failure {
				return &TLSHandshakeFailed{}
			},
		},
		{
			Area:    "session",
			Class:   ClassConfiguration,
			Code:    CodeTLSFilesUnusable,
			Meaning: "A certificate, key or authority is missing, cannot be read or does not fit.",
			Message: "the TLS files of sessions are not usable: {Reason}",
			Name:    "TLSFilesUnusable",
			New: func() Failure {
				return &TLSFilesUnusable{}
			},
		},
		{
			Area:    "session",
			Class:   ClassUnavailable,
			Code:    CodeConnectionLost,
			Meaning: "The connection ended while nothing was applied.",
			Message: "the connection to {Address} was lost",
			Name:    "ConnectionLost",
			New: func() Failure {
				return &ConnectionLost{}
			},
		},
		{
			Area:    "session",
			Class:   ClassExists,
			Code:    CodeDuplicateSubscription,
			Meaning: "CREATE SUBSCRIPTION names an existing one of the session.",
			Message: "session subscription '{Subscription}' already exists",
			Name:    "DuplicateSubscription",
			New: func() Failure {
				return &DuplicateSubscription{}
			},
		},
		{
			Area:    "session",
			Class:   ClassNotFound,
			Code:    CodeUnknownSubscription,
			Meaning: "DELETE SUBSCRIPTION names none of the session.",
			Message: "unknown session subscription '{Subscription}'",
			Name:    "UnknownSubscription",
			New: func() Failure {
				return &UnknownSubscription{}
			},
		},
		{
			Area:    "session",
			Class:   ClassValidation,
			Code:    CodeSubscriptionInvalid,
			Meaning: "The predicate of a subscription is not valid; the cause says why.",
			Message: "failed to compile session subscription '{Subscription}'",
			Name:    "SubscriptionInvalid",
			New: func() Failure {
				return &SubscriptionInvalid{}
			},
		},
		{
			Area:    "session",
			Class:   ClassState,
			Code:    CodeSubscriptionInactive,
			Hint:    "start the domain first",
			Meaning: "A subscription of one run (`subscribe --one-run`) needs a running relay.",
			Message: "relay '{Relay}' of domain '{Domain}' is not active",
			Name:    "SubscriptionInactive",
			New: func() Failure {
				return &SubscriptionInactive{}
			},
		},
		{
			Area:    "session",
			Class:   ClassState,
			Code:    CodeSubscriptionEnded,
			Hint:    "create it again",
			Meaning: "The relay of a subscription was dropped, its predicate no longer compiles, or its one run is over.",
			Message: "session subscription '{Subscription}' ended: {Reason}",
			Name:    "SubscriptionEnded",
			New: func() Failure {
				return &SubscriptionEnded{}
			},
		},
		{
			Area:    "session",
			Class:   ClassLimit,
			Code:    CodeSubscriptionLimit,
			Hint:    "delete a subscription first",
			Meaning: "No room for another subscription of the session.",
			Message: "a session holds at most {Limit} subscriptions",
			Name:    "SubscriptionLimit",
			New: func() Failure {
				return &SubscriptionLimit{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassStorage,
			Code:    CodeStoreUnavailable,
			Hint:    "{Advice}",
			Meaning: "The storage directory cannot be used.",
			Message: "the store at '{Path}' cannot be opened",
			Name:    "StoreUnavailable",
			New: func() Failure {
				return &StoreUnavailable{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassStorage,
			Code:    CodeStoreFailed,
			Hint:    "{Advice}; nothing that was saved before is lost",
			Meaning: "A write or a sync of a database failed, which ends the server.",
			Message: "the store at '{Path}' cannot be written",
			Name:    "StoreFailed",
			New: func() Failure {
				return &StoreFailed{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassStorage,
			Code:    CodeStoreDamaged,
			Hint:    "{Advice}",
			Meaning: "Files of a database are missing or do not hold what was written.",
			Message: "{Subject} at '{Path}' is damaged",
			Name:    "StoreDamaged",
			New: func() Failure {
				return &StoreDamaged{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassStorage,
			Code:    CodeJournalDamaged,
			Meaning: "A journal lacks writes that were synced; no crash explains that.",
			Message: "the journal '{Path}' is damaged: {Reason}",
			Name:    "JournalDamaged",
			New: func() Failure {
				return &JournalDamaged{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassStorage,
			Code:    CodeStoreUnfit,
			Hint:    "{Advice}",
			Meaning: "A directory of the running server has little room, or is missing, replaced or read-only.",
			Message: "the store takes no changes: '{Path}' {Condition}",
			Name:    "StoreUnfit",
			New: func() Failure {
				return &StoreUnfit{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassStorage,
			Code:    CodeLogNotRebuilt,
			Hint:    "{Advice}",
			Meaning: "A new log can start only from the whole state of a cluster's only member.",
			Message: "the consensus log is not rebuilt: {Reason}",
			Name:    "LogNotRebuilt",
			New: func() Failure {
				return &LogNotRebuilt{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassStorage,
			Code:    CodeStoreLocked,
			Meaning: "Two processes share one storage directory.",
			Message: "the store at '{Path}' is in use by another process",
			Name:    "StoreLocked",
			New: func() Failure {
				return &StoreLocked{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassStorage,
			Code:    CodeStoreWrite,
			Meaning: "A durable write failed; nothing of it is visible.",
			Message: "{Operation} could not be made durable",
			Name:    "StoreWrite",
			New: func() Failure {
				return &StoreWrite{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassStorage,
			Code:    CodeStoreRead,
			Meaning: "A durable read failed.",
			Message: "{Subject} could not be read",
			Name:    "StoreRead",
			New: func() Failure {
				return &StoreRead{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassStorage,
			Code:    CodeForeignStore,
			Hint:    "use the release that wrote it, or a later one",
			Meaning: "Stored data was written by a later release, or by a build that is no release.",
			Message: "the store at '{Path}' was written by another shape ({Found}, not {Expected})",
			Name:    "ForeignStore",
			New: func() Failure {
				return &ForeignStore{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassState,
			Code:    CodeForeignState,
			Meaning: "Saved rows, keys or windows were laid out by a definition that has changed since; their node starts without them.",
			Message: "{State} belongs to another definition and is dropped",
			Name:    "ForeignState",
			New: func() Failure {
				return &ForeignState{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassUnavailable,
			Code:    CodeStateUnavailable,
			Hint:    "start those nodes; DROP NODE accepts the loss of what only they have",
			Meaning: "No node with a sound copy of a state answers, or no replica takes it. Its step takes no row meanwhile.",
			Message: "{State} waits for {Nodes}",
			Name:    "StateUnavailable",
			New: func() Failure {
				return &StateUnavailable{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassUnavailable,
			Code:    CodeStateDeposed,
			Meaning: "A write came too late. The rows that waited for it fail, and their sources deliver them to the new owner.",
			Message: "{State} has another owner now",
			Name:    "StateDeposed",
			New: func() Failure {
				return &StateDeposed{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassStorage,
			Code:    CodeCorruptRecord,
			Meaning: "Bytes of a record do not decode.",
			Message: "{Record} is corrupt: {Reason}",
			Name:    "CorruptRecord",
			New: func() Failure {
				return &CorruptRecord{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassLimit,
			Code:    CodeRecordTooLarge,
			Meaning: "An encoded record is above its bound.",
			Message: "{Record} has {Size} bytes, at most {Limit} are accepted",
			Name:    "RecordTooLarge",
			New: func() Failure {
				return &RecordTooLarge{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassConfiguration,
			Code:    CodeInvalidSetting,
			Meaning: "A setting of a binary is not usable; values of secrets are never shown.",
			Message: "{Flag} ({Environment}): {Reason}",
			Name:    "InvalidSetting",
			New: func() Failure {
				return &InvalidSetting{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassUnavailable,
			Code:    CodeListenFailed,
			Meaning: "A listener cannot be bound.",
			Message: "cannot listen on {Address} for {Purpose}",
			Name:    "ListenFailed",
			New: func() Failure {
				return &ListenFailed{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassConfiguration,
			Code:    CodeReadFailed,
			Meaning: "A file given to a binary cannot be read.",
			Message: "cannot read '{Path}'",
			Name:    "ReadFailed",
			New: func() Failure {
				return &ReadFailed{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassConfiguration,
			Code:    CodeWriteFailed,
			Meaning: "A file given to a binary cannot be written.",
			Message: "cannot write '{Path}'",
			Name:    "WriteFailed",
			New: func() Failure {
				return &WriteFailed{}
			},
		},
		{
			Area:    "storage",
			Class:   ClassTimeout,
			Code:    CodeShutdownDeadline,
			Meaning: "Graceful shutdown passed its single deadline.",
			Message: "the node did not stop within {Deadline}",
			Name:    "ShutdownDeadline",
			New: func() Failure {
				return &ShutdownDeadline{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassState,
			Code:    CodeTransactionActive,
			Meaning: "BEGIN inside a transaction.",
			Message: "transaction is already active",
			Name:    "TransactionActive",
			New: func() Failure {
				return &TransactionActive{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassState,
			Code:    CodeNoTransaction,
			Meaning: "COMMIT or REVERT outside of a transaction.",
			Message: "no transaction is active",
			Name:    "NoTransaction",
			New: func() Failure {
				return &NoTransaction{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassState,
			Code:    CodeImplicitBatch,
			Meaning: "Several statements outside of a transaction.",
			Message: "multiple commands require BEGIN",
			Name:    "ImplicitBatch",
			New: func() Failure {
				return &ImplicitBatch{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassPermission,
			Code:    CodeTransactionNotOwner,
			Meaning: "Attach or inspection by another user.",
			Message: "transaction '{Transaction}' belongs to another user",
			Name:    "TransactionNotOwner",
			New: func() Failure {
				return &TransactionNotOwner{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassNotFound,
			Code:    CodeUnknownTransaction,
			Meaning: "The transaction never existed or its record is gone.",
			Message: "unknown or reclaimed transaction '{Transaction}'",
			Name:    "UnknownTransaction",
			New: func() Failure {
				return &UnknownTransaction{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassDetached,
			Code:    CodeTransactionTakenOver,
			Meaning: "Another session attached to the transaction.",
			Message: "transaction '{Transaction}' was taken over by another session",
			Name:    "TransactionTakenOver",
			New: func() Failure {
				return &TransactionTakenOver{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassValidation,
			Code:    CodeTransactionWrongDomain,
			Meaning: "A statement selects another domain.",
			Message: "the transaction is bound to domain '{Domain}'",
			Name:    "TransactionWrongDomain",
			New: func() Failure {
				return &TransactionWrongDomain{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassValidation,
			Code:    CodeNotQueueable,
			Meaning: "A read-only, administrative or immediate statement inside a transaction.",
			Message: "{Form} cannot be part of a transaction",
			Name:    "NotQueueable",
			New: func() Failure {
				return &NotQueueable{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassLimit,
			Code:    CodeTransactionStatementLimit,
			Meaning: "A transaction has too many statements.",
			Message: "a transaction holds at most {Limit} statements",
			Name:    "TransactionStatementLimit",
			New: func() Failure {
				return &TransactionStatementLimit{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassLimit,
			Code:    CodeTransactionSourceLimit,
			Meaning: "The statements of a transaction are too long.",
			Message: "a transaction holds at most {Limit} bytes of statements",
			Name:    "TransactionSourceLimit",
			New: func() Failure {
				return &TransactionSourceLimit{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassLimit,
			Code:    CodeTransactionOpenLimit,
			Meaning: "The cluster has too many live transactions.",
			Message: "the cluster holds at most {Limit} live transactions",
			Name:    "TransactionOpenLimit",
			New: func() Failure {
				return &TransactionOpenLimit{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassLimit,
			Code:    CodeTransactionOwnerLimit,
			Meaning: "One user has too many live transactions.",
			Message: "a user holds at most {Limit} live transactions",
			Name:    "TransactionOwnerLimit",
			New: func() Failure {
				return &TransactionOwnerLimit{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassValidation,
			Code:    CodeInvalidStatement,
			Meaning: "A statement does not hold against the queued prefix; the cause says why.",
			Message: "statement {Statement} was not queued",
			Name:    "InvalidStatement",
			New: func() Failure {
				return &InvalidStatement{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassReferenceConflict,
			Code:    CodeAppendConflict,
			Hint:    "give each statement a new reference; positions count from 1, so the next one is the number of pending statements plus 1",
			Meaning: "A reused reference carries other content, or an append expects another position than it has.",
			Message: "the append {Problem}",
			Name:    "AppendConflict",
			New: func() Failure {
				return &AppendConflict{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassPreview,
			Code:    CodePreviewIncomplete,
			Meaning: "COMMIT before its preview could be computed.",
			Message: "the transaction has no complete preview",
			Name:    "PreviewIncomplete",
			New: func() Failure {
				return &PreviewIncomplete{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassPreview,
			Code:    CodePreviewStale,
			Hint:    "inspect the transaction again before COMMIT",
			Meaning: "Something the preview depends on changed.",
			Message: "the preview is stale: it was {Expected}, it is {Current}",
			Name:    "PreviewStale",
			New: func() Failure {
				return &PreviewStale{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassPreview,
			Code:    CodePreviewMismatch,
			Meaning: "COMMIT names another preview.",
			Message: "COMMIT names preview {Expected}, the transaction has {Current}",
			Name:    "PreviewMismatch",
			New: func() Failure {
				return &PreviewMismatch{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassState,
			Code:    CodeTransactionTerminal,
			Meaning: "An operation on a finished transaction.",
			Message: "transaction '{Transaction}' is already {Outcome}",
			Name:    "TransactionTerminal",
			New: func() Failure {
				return &TransactionTerminal{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassState,
			Code:    CodeTransactionCommitting,
			Meaning: "APPEND or REVERT while COMMIT runs.",
			Message: "transaction '{Transaction}' is committing",
			Name:    "TransactionCommitting",
			New: func() Failure {
				return &TransactionCommitting{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassValidation,
			Code:    CodeNotAlone,
			Meaning: "A statement that must stand alone is paired with others.",
			Message: "{Form} must be the only statement of its request",
			Name:    "NotAlone",
			New: func() Failure {
				return &NotAlone{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassState,
			Code:    CodeNoAttachedTransaction,
			Hint:    "name one: DESCRIBE TRANSACTION '<id>'",
			Meaning: "An inspection without an id outside of a transaction.",
			Message: "the session has no attached transaction",
			Name:    "NoAttachedTransaction",
			New: func() Failure {
				return &NoAttachedTransaction{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassValidation,
			Code:    CodeOperationOutOfRange,
			Meaning: "An inspection names an operation that was never accepted.",
			Message: "transaction '{Transaction}' has {Accepted} operation(s), not {Operation}",
			Name:    "OperationOutOfRange",
			New: func() Failure {
				return &OperationOutOfRange{}
			},
		},
		{
			Area:    "transaction",
			Class:   ClassState,
			Code:    CodeNoReadableReport,
			Meaning: "A transaction that ended before any operation was planned.",
			Message: "transaction '{Transaction}' is {State} and has no readable report",
			Name:    "NoReadableReport",
			New: func() Failure {
				return &NoReadableReport{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUnknownIdentifier,
			Hint:    "{Advice}",
			Meaning: "An expression names a field that its scope does not have.",
			Message: "unknown field '{Name}'",
			Name:    "UnknownIdentifier",
			New: func() Failure {
				return &UnknownIdentifier{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeWrongStream,
			Hint:    "available scopes: {Available}",
			Meaning: "An expression reads a scope that its context does not offer.",
			Message: "scope '{Scope}' is not available in {Context}",
			Name:    "WrongStream",
			New: func() Failure {
				return &WrongStream{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUnknownSet,
			Hint:    "did you mean '{Suggestion}'?",
			Meaning: "An assignment targets an unknown output field.",
			Message: "SET names the field '{Name}', which {Target} does not have",
			Name:    "UnknownSet",
			New: func() Failure {
				return &UnknownSet{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeMissingSet,
			Hint:    "give it a value, or declare it OPTIONAL",
			Meaning: "A branch or error construction leaves a required field out.",
			Message: "field '{Name}' of {Target} must be set",
			Name:    "MissingSet",
			New: func() Failure {
				return &MissingSet{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeTypeMismatch,
			Hint:    "{Advice}",
			Meaning: "Two types that must be identical differ; there is no implicit conversion.",
			Message: "expected {Expected}, found {Found}",
			Name:    "TypeMismatch",
			New: func() Failure {
				return &TypeMismatch{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUnsupportedUnary,
			Hint:    "{Advice}",
			Meaning: "A unary operator is applied to a type it does not know.",
			Message: "operator {Operator} is not defined for {Type}",
			Name:    "UnsupportedUnary",
			New: func() Failure {
				return &UnsupportedUnary{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUnsupportedBinary,
			Hint:    "{Advice}",
			Meaning: "A binary operator is applied to a type it does not know.",
			Message: "operator {Operator} is not defined for {Type}",
			Name:    "UnsupportedBinary",
			New: func() Failure {
				return &UnsupportedBinary{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUnsupportedCast,
			Meaning: "No conversion is defined between the types.",
			Message: "{From} cannot be cast to {To}",
			Name:    "UnsupportedCast",
			New: func() Failure {
				return &UnsupportedCast{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUnsupportedFunction,
			Hint:    "{Advice}",
			Meaning: "No signature of a function takes the argument types.",
			Message: "function {Function} does not accept ({Arguments})",
			Name:    "UnsupportedFunction",
			New: func() Failure {
				return &UnsupportedFunction{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeConstantComparison,
			Hint:    "quotes, also double ones, make a text; a field is written without them",
			Meaning: "A warning: a test reads no field.",
			Message: "only constants are compared, so the result is the same for every row",
			Name:    "ConstantComparison",
			New: func() Failure {
				return &ConstantComparison{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeFailingCast,
			Hint:    "{Advice}",
			Meaning: "A warning: a cast reads no field, and never succeeds.",
			Message: "this constant cannot be cast to {Type}, so every row that needs it fails",
			Name:    "FailingCast",
			New: func() Failure {
				return &FailingCast{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUnknownFunction,
			Hint:    "{Advice}",
			Meaning: "No built-in function has the name.",
			Message: "unknown function '{Function}'",
			Name:    "UnknownFunction",
			New: func() Failure {
				return &UnknownFunction{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeInvalidFunctionArity,
			Hint:    "{Advice}",
			Meaning: "A function is called with a number of arguments it does not take.",
			Message: "function {Function} takes {Expected} arguments, found {Found}",
			Name:    "InvalidFunctionArity",
			New: func() Failure {
				return &InvalidFunctionArity{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUnsupportedFunctionContext,
			Hint:    "{Advice}",
			Meaning: "A function is used where the language does not allow it.",
			Message: "function {Function} is not available in {Context}",
			Name:    "UnsupportedFunctionContext",
			New: func() Failure {
				return &UnsupportedFunctionContext{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUnsupportedInvokeContext,
			Meaning: "Headers are written to a sink that has none.",
			Message: "INVOKE is not available for {Sink}",
			Name:    "UnsupportedInvokeContext",
			New: func() Failure {
				return &UnsupportedInvokeContext{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUnsupportedInvocation,
			Meaning: "INVOKE names something other than a side-effect call.",
			Message: "{Function} cannot be invoked",
			Name:    "UnsupportedInvocation",
			New: func() Failure {
				return &UnsupportedInvocation{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeNullableHeaderArgument,
			Meaning: "A header name or value is not statically non-null.",
			Message: "argument {Argument} of write_header may be null",
			Name:    "NullableHeaderArgument",
			New: func() Failure {
				return &NullableHeaderArgument{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeInvalidSideEffectCall,
			Meaning: "A side-effect call is part of an expression.",
			Message: "{Function} may only stand as a complete INVOKE call",
			Name:    "InvalidSideEffectCall",
			New: func() Failure {
				return &InvalidSideEffectCall{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeInvalidFilter,
			Meaning: "A predicate is not BOOL.",
			Message: "WHERE needs BOOL, found {Found}",
			Name:    "InvalidFilter",
			New: func() Failure {
				return &InvalidFilter{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeInvalidCondition,
			Meaning: "The condition of IF or a searched CASE is not BOOL.",
			Message: "a condition needs BOOL, found {Found}",
			Name:    "InvalidCondition",
			New: func() Failure {
				return &InvalidCondition{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeInvalidCase,
			Meaning: "The arms of a CASE do not fit together.",
			Message: "invalid CASE: {Reason}",
			Name:    "InvalidCase",
			New: func() Failure {
				return &InvalidCase{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUntypedNull,
			Hint:    "{Advice}",
			Meaning: "NULL stands where nothing gives it a type.",
			Message: "NULL has no type here",
			Name:    "UntypedNull",
			New: func() Failure {
				return &UntypedNull{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUnsupportedType,
			Meaning: "A construct does not take values of the type.",
			Message: "{Construct} does not support {Type}",
			Name:    "UnsupportedType",
			New: func() Failure {
				return &UnsupportedType{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeNullForRequiredField,
			Hint:    "give a default with coalesce, or declare the field OPTIONAL",
			Meaning: "A value that may be null is assigned to a required field.",
			Message: "field '{Name}' is required, but the value may be null",
			Name:    "NullForRequiredField",
			New: func() Failure {
				return &NullForRequiredField{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUninitializedRequiredField,
			Hint:    "add it to {Clauses}",
			Meaning: "A construction ends without a value for a required field.",
			Message: "required field '{Name}' of {Target} is never assigned",
			Name:    "UninitializedRequiredField",
			New: func() Failure {
				return &UninitializedRequiredField{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeSensitiveLeak,
			Hint:    "declassify it with leak_sensitive(…) or INHERIT … LEAK SENSITIVE if that is intended",
			Meaning: "A sensitive value flows to a place that is not declared sensitive.",
			Message: "a sensitive value would reach {Target}",
			Name:    "SensitiveLeak",
			New: func() Failure {
				return &SensitiveLeak{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUnknownSensitiveField,
			Meaning: "A declassification names a field that needs none.",
			Message: "LEAK SENSITIVE names '{Name}', which is not a sensitive input field",
			Name:    "UnknownSensitiveField",
			New: func() Failure {
				return &UnknownSensitiveField{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeDuplicateField,
			Meaning: "A list that must name every field once repeats one.",
			Message: "field '{Name}' is named twice in {Construct}",
			Name:    "DuplicateField",
			New: func() Failure {
				return &DuplicateField{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeInheritMismatch,
			Meaning: "INHERIT selects a field that input and output do not declare alike.",
			Message: "field '{Name}' cannot be inherited: {Reason}",
			Name:    "InheritMismatch",
			New: func() Failure {
				return &InheritMismatch{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeMissingAggregate,
			Hint:    "add one such as n = count(*); a deduplicator gives the distinct rows",
			Meaning: "A window route reads no aggregate.",
			Message: "the rows for '{Name}' need at least one aggregate",
			Name:    "MissingAggregate",
			New: func() Failure {
				return &MissingAggregate{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUngroupedField,
			Hint:    "add it to GROUP BY, or aggregate it, as in first({Name})",
			Meaning: "SET of a window reads a field of the input outside of an aggregate.",
			Message: "field '{Name}' is not in GROUP BY, so the rows of a group have several values of it",
			Name:    "UngroupedField",
			New: func() Failure {
				return &UngroupedField{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeMisplacedGroups,
			Hint:    "{Advice}",
			Meaning: "Sessions and windows that start at their first row have no groups.",
			Message: "GROUP BY needs ALIGNED windows or WIDTH ALL",
			Name:    "MisplacedGroups",
			New: func() Failure {
				return &MisplacedGroups{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeInvalidJoin,
			Hint:    "{Advice}",
			Meaning: "A join has no key or a condition that its MATCH cannot take, reads one relay on both sides, or lies on a cycle.",
			Message: "cannot join: {Reason}",
			Name:    "InvalidJoin",
			New: func() Failure {
				return &InvalidJoin{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeInvalidRewind,
			Hint:    "{Advice}",
			Meaning: "The source cannot read its data again, or not from an instant.",
			Message: "ingestor '{Ingestor}' cannot be rewound: {Reason}",
			Name:    "InvalidRewind",
			New: func() Failure {
				return &InvalidRewind{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUnboundedAggregate,
			Hint:    "{Advice}",
			Meaning: "A window with EMIT EACH calls an aggregate that cannot be kept up to date without its rows.",
			Message: "{Function} needs the rows of the window, and EMIT EACH keeps only their aggregates",
			Name:    "UnboundedAggregate",
			New: func() Failure {
				return &UnboundedAggregate{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeNestedAggregate,
			Hint:    "compute the inner one in a window of its own, and aggregate its results in a second window",
			Meaning: "Aggregates nest.",
			Message: "aggregate {Function} must not stand inside another aggregate",
			Name:    "NestedAggregate",
			New: func() Failure {
				return &NestedAggregate{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUninitializedRead,
			Hint:    "SET works from left to right, so assign it first; input.{Name} reads the field of the input",
			Meaning: "An expression reads an output field that no earlier step initialised.",
			Message: "field '{Name}' is read before it is assigned",
			Name:    "UninitializedRead",
			New: func() Failure {
				return &UninitializedRead{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeExpressionTooDeep,
			Meaning: "An expression is above the bound of the checker.",
			Message: "the expression nests deeper than {Limit} levels",
			Name:    "ExpressionTooDeep",
			New: func() Failure {
				return &ExpressionTooDeep{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeUndeclaredState,
			Hint:    "{Advice}",
			Meaning: "An expression reads the materialized state of a relay that its node does not depend on.",
			Message: "relay_state.{Relay} is not declared",
			Name:    "UndeclaredState",
			New: func() Failure {
				return &UndeclaredState{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeConstantArgument,
			Meaning: "An argument that must be a constant is none, or is out of its range.",
			Message: "argument {Position} of {Function} must be {Requirement}",
			Name:    "ConstantArgument",
			New: func() Failure {
				return &ConstantArgument{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeNestedLookup,
			Meaning: "Hash map lookups nest.",
			Message: "lookup_hash_map must not stand inside the key of another lookup",
			Name:    "NestedLookup",
			New: func() Failure {
				return &NestedLookup{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeMisplacedArrayLiteral,
			Meaning: "An array literal is an operand, an argument or a value of another clause.",
			Message: "an array literal may only stand as a value in SET of a window processor, or in INPUTS of an inferencer",
			Name:    "MisplacedArrayLiteral",
			New: func() Failure {
				return &MisplacedArrayLiteral{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeStateNotMaterialized,
			Hint:    "create it WITH MATERIALIZED STATE, or add that with ALTER RELAY",
			Meaning: "A node depends on state that its relay does not keep.",
			Message: "relay '{Relay}' is not materialized; it must declare materialized state",
			Name:    "StateNotMaterialized",
			New: func() Failure {
				return &StateNotMaterialized{}
			},
		},
		{
			Area:    "validation",
			Class:   ClassValidation,
			Code:    CodeInvalidTensor,
			Meaning: "The tensors of an inferencer do not fit together.",
			Message: "tensor '{Name}' {Requirement}",
			Name:    "InvalidTensor",
			New: func() Failure {
				return &InvalidTensor{}
			},
		},
	}
}
