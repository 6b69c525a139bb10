// Code generated from spec/ by go generate. DO NOT EDIT.

package nspl

// starts gives the first state of every rule.
var starts = [...]int{
	NsplParserRULE_statementText:         0,
	NsplParserRULE_expressionText:        2,
	NsplParserRULE_statement:             4,
	NsplParserRULE_createStatement:       6,
	NsplParserRULE_createNamed:           8,
	NsplParserRULE_createProcessor:       10,
	NsplParserRULE_alterStatement:        12,
	NsplParserRULE_createDomain:          14,
	NsplParserRULE_pacedDomain:           16,
	NsplParserRULE_domainPlacement:       18,
	NsplParserRULE_placementPolicy:       20,
	NsplParserRULE_alterDomain:           22,
	NsplParserRULE_startDomain:           24,
	NsplParserRULE_startAt:               26,
	NsplParserRULE_instant:               28,
	NsplParserRULE_timeRate:              30,
	NsplParserRULE_stopDomain:            32,
	NsplParserRULE_createUser:            34,
	NsplParserRULE_alterUser:             36,
	NsplParserRULE_dropDomain:            38,
	NsplParserRULE_dropUser:              40,
	NsplParserRULE_grant:                 42,
	NsplParserRULE_revoke:                44,
	NsplParserRULE_scopedRight:           46,
	NsplParserRULE_showGrants:            48,
	NsplParserRULE_createToken:           50,
	NsplParserRULE_dropToken:             52,
	NsplParserRULE_forUser:               54,
	NsplParserRULE_createSchema:          56,
	NsplParserRULE_fieldList:             58,
	NsplParserRULE_schemaField:           60,
	NsplParserRULE_fieldModifiers:        62,
	NsplParserRULE_nervixType:            64,
	NsplParserRULE_scalarType:            66,
	NsplParserRULE_dimension:             68,
	NsplParserRULE_alterSchema:           70,
	NsplParserRULE_schemaOperation:       72,
	NsplParserRULE_createWireSchema:      74,
	NsplParserRULE_wireMode:              76,
	NsplParserRULE_jsonField:             78,
	NsplParserRULE_fieldPlace:            80,
	NsplParserRULE_jsonType:              82,
	NsplParserRULE_avroField:             84,
	NsplParserRULE_named:                 86,
	NsplParserRULE_avroType:              88,
	NsplParserRULE_alterWireSchema:       90,
	NsplParserRULE_jsonWireOperation:     92,
	NsplParserRULE_avroWireOperation:     94,
	NsplParserRULE_wireOperation:         96,
	NsplParserRULE_createCodec:           98,
	NsplParserRULE_jsonCodec:             100,
	NsplParserRULE_cborCodec:             102,
	NsplParserRULE_avroCodec:             104,
	NsplParserRULE_jaqCodec:              106,
	NsplParserRULE_protobufCodec:         108,
	NsplParserRULE_syslogCodec:           110,
	NsplParserRULE_textCodec:             112,
	NsplParserRULE_textFormat:            114,
	NsplParserRULE_codecJaq:              116,
	NsplParserRULE_onIngestion:           118,
	NsplParserRULE_onEmitting:            120,
	NsplParserRULE_jaqFuel:               122,
	NsplParserRULE_codecEncode:           124,
	NsplParserRULE_encodeRule:            126,
	NsplParserRULE_fieldEncoding:         128,
	NsplParserRULE_createResource:        130,
	NsplParserRULE_dropResource:          132,
	NsplParserRULE_uploadResource:        134,
	NsplParserRULE_rebindResource:        136,
	NsplParserRULE_rebindUser:            138,
	NsplParserRULE_createVhost:           140,
	NsplParserRULE_withTls:               142,
	NsplParserRULE_createEndpoint:        144,
	NsplParserRULE_requirement:           146,
	NsplParserRULE_signature:             148,
	NsplParserRULE_withSignaling:         150,
	NsplParserRULE_path:                  152,
	NsplParserRULE_createSignaling:       154,
	NsplParserRULE_signalingFormat:       156,
	NsplParserRULE_signalingStep:         158,
	NsplParserRULE_capture:               160,
	NsplParserRULE_failJaq:               162,
	NsplParserRULE_programs:              164,
	NsplParserRULE_createBranch:          166,
	NsplParserRULE_partitions:            168,
	NsplParserRULE_branchLimit:           170,
	NsplParserRULE_alterBranch:           172,
	NsplParserRULE_branchOperation:       174,
	NsplParserRULE_createRelay:           176,
	NsplParserRULE_materializedState:     178,
	NsplParserRULE_alterRelay:            180,
	NsplParserRULE_relayOperation:        182,
	NsplParserRULE_createClient:          184,
	NsplParserRULE_clientType:            186,
	NsplParserRULE_mount:                 188,
	NsplParserRULE_createPlacement:       190,
	NsplParserRULE_nodeMembers:           192,
	NsplParserRULE_nodeTargets:           194,
	NsplParserRULE_alterPlacement:        196,
	NsplParserRULE_placementOperation:    198,
	NsplParserRULE_createHashMap:         200,
	NsplParserRULE_lookup:                202,
	NsplParserRULE_createUdf:             204,
	NsplParserRULE_udfArgument:           206,
	NsplParserRULE_createSubscription:    208,
	NsplParserRULE_sampleRate:            210,
	NsplParserRULE_deleteSubscription:    212,
	NsplParserRULE_dropStatement:         214,
	NsplParserRULE_droppedModel:          216,
	NsplParserRULE_showStatement:         218,
	NsplParserRULE_showCreateDomain:      220,
	NsplParserRULE_modelRef:              222,
	NsplParserRULE_describeStatement:     224,
	NsplParserRULE_describedModel:        226,
	NsplParserRULE_branchBindings:        228,
	NsplParserRULE_branchBinding:         230,
	NsplParserRULE_describeTransaction:   232,
	NsplParserRULE_formatSelector:        234,
	NsplParserRULE_cordonNode:            236,
	NsplParserRULE_uncordonNode:          238,
	NsplParserRULE_drainNode:             240,
	NsplParserRULE_dropNode:              242,
	NsplParserRULE_rebalance:             244,
	NsplParserRULE_relocate:              246,
	NsplParserRULE_relocation:            248,
	NsplParserRULE_movedMember:           250,
	NsplParserRULE_members:               252,
	NsplParserRULE_preferences:           254,
	NsplParserRULE_member:                256,
	NsplParserRULE_useDomain:             258,
	NsplParserRULE_listDomains:           260,
	NsplParserRULE_begin:                 262,
	NsplParserRULE_commit:                264,
	NsplParserRULE_revert:                266,
	NsplParserRULE_attachTransaction:     268,
	NsplParserRULE_backup:                270,
	NsplParserRULE_restore:               272,
	NsplParserRULE_restoreOptions:        274,
	NsplParserRULE_expr:                  276,
	NsplParserRULE_term:                  278,
	NsplParserRULE_comparison:            280,
	NsplParserRULE_primary:               282,
	NsplParserRULE_literal:               284,
	NsplParserRULE_udfCall:               286,
	NsplParserRULE_call:                  288,
	NsplParserRULE_nestedType:            290,
	NsplParserRULE_functionName:          292,
	NsplParserRULE_arguments:             294,
	NsplParserRULE_array:                 296,
	NsplParserRULE_ifExpr:                298,
	NsplParserRULE_caseExpr:              300,
	NsplParserRULE_caseOperand:           302,
	NsplParserRULE_whenArm:               304,
	NsplParserRULE_fieldRef:              306,
	NsplParserRULE_stateRef:              308,
	NsplParserRULE_fieldName:             310,
	NsplParserRULE_scope:                 312,
	NsplParserRULE_castType:              314,
	NsplParserRULE_ifNotExists:           316,
	NsplParserRULE_ifExists:              318,
	NsplParserRULE_orReplace:             320,
	NsplParserRULE_attachment:            322,
	NsplParserRULE_count:                 324,
	NsplParserRULE_unsigned:              326,
	NsplParserRULE_duration:              328,
	NsplParserRULE_durationUnit:          330,
	NsplParserRULE_byteSize:              332,
	NsplParserRULE_byteUnit:              334,
	NsplParserRULE_externalName:          336,
	NsplParserRULE_literalValue:          338,
	NsplParserRULE_resourceBinding:       340,
	NsplParserRULE_versionSelector:       342,
	NsplParserRULE_hostName:              344,
	NsplParserRULE_hostLabel:             346,
	NsplParserRULE_hostAtom:              348,
	NsplParserRULE_configBlock:           350,
	NsplParserRULE_configEntry:           352,
	NsplParserRULE_configValue:           354,
	NsplParserRULE_inputs:                356,
	NsplParserRULE_input:                 358,
	NsplParserRULE_collect:               360,
	NsplParserRULE_filter:                362,
	NsplParserRULE_whereClause:           364,
	NsplParserRULE_branching:             366,
	NsplParserRULE_stateDependency:       368,
	NsplParserRULE_statePolicy:           370,
	NsplParserRULE_defaultSet:            372,
	NsplParserRULE_construction:          374,
	NsplParserRULE_inherit:               376,
	NsplParserRULE_inheritItem:           378,
	NsplParserRULE_setClause:             380,
	NsplParserRULE_assignment:            382,
	NsplParserRULE_setTarget:             384,
	NsplParserRULE_invokeClause:          386,
	NsplParserRULE_invocation:            388,
	NsplParserRULE_flush:                 390,
	NsplParserRULE_retry:                 392,
	NsplParserRULE_ackTimeout:            394,
	NsplParserRULE_ackWindow:             396,
	NsplParserRULE_parallel:              398,
	NsplParserRULE_messageError:          400,
	NsplParserRULE_errorSet:              402,
	NsplParserRULE_generalError:          404,
	NsplParserRULE_route:                 406,
	NsplParserRULE_into:                  408,
	NsplParserRULE_entryRoute:            410,
	NsplParserRULE_entryBranch:           412,
	NsplParserRULE_branchSet:             414,
	NsplParserRULE_setRoute:              416,
	NsplParserRULE_windowRoute:           418,
	NsplParserRULE_wasmRoute:             420,
	NsplParserRULE_addedRoute:            422,
	NsplParserRULE_addedEntryRoute:       424,
	NsplParserRULE_addedSetRoute:         426,
	NsplParserRULE_createReingestor:      428,
	NsplParserRULE_alterReingestor:       430,
	NsplParserRULE_reingestorOperation:   432,
	NsplParserRULE_nodeOperation:         434,
	NsplParserRULE_inputOperation:        436,
	NsplParserRULE_createJunction:        438,
	NsplParserRULE_unnest:                440,
	NsplParserRULE_unnestedList:          442,
	NsplParserRULE_createDeduplicator:    444,
	NsplParserRULE_deduplicateOn:         446,
	NsplParserRULE_maxTime:               448,
	NsplParserRULE_createReorderer:       450,
	NsplParserRULE_orderBy:               452,
	NsplParserRULE_processorOperation:    454,
	NsplParserRULE_alterJunction:         456,
	NsplParserRULE_alterDeduplicator:     458,
	NsplParserRULE_deduplicatorOperation: 460,
	NsplParserRULE_alterReorderer:        462,
	NsplParserRULE_reordererOperation:    464,
	NsplParserRULE_createWindow:          466,
	NsplParserRULE_windowExtent:          468,
	NsplParserRULE_windowCalendar:        470,
	NsplParserRULE_windowStep:            472,
	NsplParserRULE_windowAlignment:       474,
	NsplParserRULE_windowOffset:          476,
	NsplParserRULE_windowLateness:        478,
	NsplParserRULE_windowSession:         480,
	NsplParserRULE_sessionWidth:          482,
	NsplParserRULE_latestBy:              484,
	NsplParserRULE_deleteWhen:            486,
	NsplParserRULE_groupBy:               488,
	NsplParserRULE_emitEach:              490,
	NsplParserRULE_groupTtl:              492,
	NsplParserRULE_ranking:               494,
	NsplParserRULE_rankingKey:            496,
	NsplParserRULE_windowBounds:          498,
	NsplParserRULE_messageBound:          500,
	NsplParserRULE_durationBound:         502,
	NsplParserRULE_createCorrelator:      504,
	NsplParserRULE_timeoutAction:         506,
	NsplParserRULE_createJoin:            508,
	NsplParserRULE_joinMatch:             510,
	NsplParserRULE_maxLag:                512,
	NsplParserRULE_idle:                  514,
	NsplParserRULE_lookupTarget:          516,
	NsplParserRULE_postgresLookup:        518,
	NsplParserRULE_redisLookup:           520,
	NsplParserRULE_httpLookup:            522,
	NsplParserRULE_requestBody:           524,
	NsplParserRULE_requestLimit:          526,
	NsplParserRULE_cache:                 528,
	NsplParserRULE_createInferencer:      530,
	NsplParserRULE_tensorInput:           532,
	NsplParserRULE_tensorDeclaration:     534,
	NsplParserRULE_tensorDimension:       536,
	NsplParserRULE_createWasm:            538,
	NsplParserRULE_resetWasm:             540,
	NsplParserRULE_branchValue:           542,
	NsplParserRULE_signedLiteral:         544,
	NsplParserRULE_number:                546,
	NsplParserRULE_createGenerator:       548,
	NsplParserRULE_alterGenerator:        550,
	NsplParserRULE_generatorOperation:    552,
	NsplParserRULE_createIngestor:        554,
	NsplParserRULE_ingestError:           556,
	NsplParserRULE_generalRoute:          558,
	NsplParserRULE_ingestOrigin:          560,
	NsplParserRULE_decoding:              562,
	NsplParserRULE_placedField:           564,
	NsplParserRULE_decodedField:          566,
	NsplParserRULE_fieldOption:           568,
	NsplParserRULE_timestamp:             570,
	NsplParserRULE_ingestSource:          572,
	NsplParserRULE_kafkaSource:           574,
	NsplParserRULE_tombstoneRule:         576,
	NsplParserRULE_kafkaOffset:           578,
	NsplParserRULE_natsSource:            580,
	NsplParserRULE_endpointSource:        582,
	NsplParserRULE_pathSource:            584,
	NsplParserRULE_endpointMode:          586,
	NsplParserRULE_httpSource:            588,
	NsplParserRULE_nextPage:              590,
	NsplParserRULE_pollCursor:            592,
	NsplParserRULE_prometheusSource:      594,
	NsplParserRULE_pulsarSource:          596,
	NsplParserRULE_rabbitmqSource:        598,
	NsplParserRULE_sqsSource:             600,
	NsplParserRULE_redisSource:           602,
	NsplParserRULE_jetStreamSource:       604,
	NsplParserRULE_redisStreamSource:     606,
	NsplParserRULE_postgresSource:        608,
	NsplParserRULE_payloadField:          610,
	NsplParserRULE_mqttSource:            612,
	NsplParserRULE_zeromqSource:          614,
	NsplParserRULE_websocketsSource:      616,
	NsplParserRULE_syslogSource:          618,
	NsplParserRULE_clientSource:          620,
	NsplParserRULE_requiredUsers:         622,
	NsplParserRULE_instances:             624,
	NsplParserRULE_logMode:               626,
	NsplParserRULE_queueMode:             628,
	NsplParserRULE_mqttMode:              630,
	NsplParserRULE_ackParallel:           632,
	NsplParserRULE_batchTimeout:          634,
	NsplParserRULE_ackSequential:         636,
	NsplParserRULE_noAckParallel:         638,
	NsplParserRULE_noAckSequential:       640,
	NsplParserRULE_noAck:                 642,
	NsplParserRULE_quiesce:               644,
	NsplParserRULE_quiesceMode:           646,
	NsplParserRULE_ingestorEntity:        648,
	NsplParserRULE_alterIngestor:         650,
	NsplParserRULE_ingestorOperation:     652,
	NsplParserRULE_rewindIngestor:        654,
	NsplParserRULE_createEmitter:         656,
	NsplParserRULE_perPartition:          658,
	NsplParserRULE_emitTarget:            660,
	NsplParserRULE_emitEncoding:          662,
	NsplParserRULE_codecSink:             664,
	NsplParserRULE_kafkaSink:             666,
	NsplParserRULE_natsSink:              668,
	NsplParserRULE_pulsarSink:            670,
	NsplParserRULE_rabbitmqSink:          672,
	NsplParserRULE_redisSink:             674,
	NsplParserRULE_redisStreamSink:       676,
	NsplParserRULE_mqttSink:              678,
	NsplParserRULE_zeromqSink:            680,
	NsplParserRULE_sqsSink:               682,
	NsplParserRULE_fifoGroup:             684,
	NsplParserRULE_sqsSinkMode:           686,
	NsplParserRULE_sqsQueue:              688,
	NsplParserRULE_sentrySink:            690,
	NsplParserRULE_syslogSink:            692,
	NsplParserRULE_noAckMode:             694,
	NsplParserRULE_ackMode:               696,
	NsplParserRULE_brokerMode:            698,
	NsplParserRULE_mqttSinkMode:          700,
	NsplParserRULE_natsSinkMode:          702,
	NsplParserRULE_rowSink:               704,
	NsplParserRULE_clickhouseSink:        706,
	NsplParserRULE_postgresSink:          708,
	NsplParserRULE_mysqlSink:             710,
	NsplParserRULE_mongodbSink:           712,
	NsplParserRULE_icebergSink:           714,
	NsplParserRULE_conflictAction:        716,
	NsplParserRULE_conflictDelete:        718,
	NsplParserRULE_parquetSink:           720,
	NsplParserRULE_linesSink:             722,
	NsplParserRULE_objectPlace:           724,
	NsplParserRULE_partitionBy:           726,
	NsplParserRULE_compression:           728,
	NsplParserRULE_valuesMap:             730,
	NsplParserRULE_valueItem:             732,
	NsplParserRULE_conflictTarget:        734,
	NsplParserRULE_maxBatch:              736,
	NsplParserRULE_commitPolicy:          738,
	NsplParserRULE_httpSink:              740,
	NsplParserRULE_method:                742,
	NsplParserRULE_requestMode:           744,
	NsplParserRULE_clientSink:            746,
	NsplParserRULE_clientBatch:           748,
	NsplParserRULE_alterEmitter:          750,
	NsplParserRULE_emitterOperation:      752,
	NsplParserRULE_anySinkMode:           754,
	NsplParserRULE_word:                  756,
	NsplParserRULE_name:                  758,
	NsplParserRULE_relayName:             760,
	NsplParserRULE_ident:                 762,
	NsplParserRULE_instantWord:           764,
	NsplParserRULE_freshName:             766,
	NsplParserRULE_freshRelay:            768,
	NsplParserRULE_freshField:            770,
	NsplParserRULE_field:                 772,
	NsplParserRULE_schemaRef:             774,
	NsplParserRULE_jsonWireSchemaRef:     776,
	NsplParserRULE_cborWireSchemaRef:     778,
	NsplParserRULE_avroWireSchemaRef:     780,
	NsplParserRULE_codecRef:              782,
	NsplParserRULE_resourceRef:           784,
	NsplParserRULE_clientRef:             786,
	NsplParserRULE_vhostRef:              788,
	NsplParserRULE_endpointRef:           790,
	NsplParserRULE_signalingRef:          792,
	NsplParserRULE_branchRef:             794,
	NsplParserRULE_relayRef:              796,
	NsplParserRULE_ingestorRef:           798,
	NsplParserRULE_reingestorRef:         800,
	NsplParserRULE_junctionRef:           802,
	NsplParserRULE_deduplicatorRef:       804,
	NsplParserRULE_reordererRef:          806,
	NsplParserRULE_windowRef:             808,
	NsplParserRULE_correlatorRef:         810,
	NsplParserRULE_joinRef:               812,
	NsplParserRULE_inferencerRef:         814,
	NsplParserRULE_wasmRef:               816,
	NsplParserRULE_generatorRef:          818,
	NsplParserRULE_emitterRef:            820,
	NsplParserRULE_placementRef:          822,
	NsplParserRULE_hashMapRef:            824,
	NsplParserRULE_udfRef:                826,
	NsplParserRULE_nodeMember:            828,
	NsplParserRULE_domainRef:             830,
	NsplParserRULE_userRef:               832,
	NsplParserRULE_tokenRef:              834,
	NsplParserRULE_subscriptionRef:       836,
	NsplParserRULE_nodeRef:               838,
}

// sets are the sets of token types that edges accept or refuse.
var sets = [...][][2]int{
	{{-1, -1}},                           // 0
	{{49, 49}},                           // 1
	{{6, 6}},                             // 2
	{{268, 268}},                         // 3
	{{61, 61}},                           // 4
	{{175, 175}},                         // 5
	{{286, 286}},                         // 6
	{{180, 180}},                         // 7
	{{233, 233}},                         // 8
	{{182, 182}},                         // 9
	{{208, 208}},                         // 10
	{{39, 39}},                           // 11
	{{186, 186}},                         // 12
	{{160, 160}},                         // 13
	{{246, 246}},                         // 14
	{{225, 225}},                         // 15
	{{228, 228}},                         // 16
	{{237, 237}},                         // 17
	{{323, 323}},                         // 18
	{{11, 11}},                           // 19
	{{164, 164}},                         // 20
	{{432, 432}},                         // 21
	{{249, 249}},                         // 22
	{{199, 199}},                         // 23
	{{431, 431}},                         // 24
	{{241, 241}},                         // 25
	{{272, 272}},                         // 26
	{{178, 178}},                         // 27
	{{363, 363}},                         // 28
	{{253, 253}},                         // 29
	{{366, 366}},                         // 30
	{{96, 96}},                           // 31
	{{359, 359}, {361, 361}, {365, 365}}, // 32
	{{170, 170}},                         // 33
	{{34, 34}},                           // 34
	{{364, 364}},                         // 35
	{{367, 367}},                         // 36
	{{362, 362}},                         // 37
	{{301, 301}},                         // 38
	{{94, 94}},                           // 39
	{{221, 221}},                         // 40
	{{440, 440}},                         // 41
	{{442, 442}},                         // 42
	{{441, 441}},                         // 43
	{{172, 172}},                         // 44
	{{223, 223}},                         // 45
	{{9, 9}},                             // 46
	{{451, 451}},                         // 47
	{{450, 450}},                         // 48
	{{275, 275}},                         // 49
	{{19, 19}, {51, 51}, {82, 83}, {105, 108}, {130, 130}, {243, 243}, {260, 263}}, // 50
	{{3, 3}},                 // 51
	{{86, 86}},               // 52
	{{65, 65}},               // 53
	{{205, 205}},             // 54
	{{259, 259}},             // 55
	{{65, 65}, {228, 228}},   // 56
	{{172, 172}, {223, 223}}, // 57
	{{285, 285}},             // 58
	{{29, 29}, {130, 130}},   // 59
	{{13, 13}},               // 60
	{{154, 154}},             // 61
	{{144, 144}, {242, 242}}, // 62
	{{179, 179}},             // 63
	{{337, 337}},             // 64
	{{9, 9}, {20, 20}, {124, 124}, {166, 168}, {243, 243}}, // 65
	{{304, 304}}, // 66
	{{9, 9}, {20, 20}, {25, 25}, {63, 63}, {76, 76}, {91, 92}, {123, 123}, {142, 142}, {146, 146}, {166, 166}, {201, 201}, {243, 243}}, // 67
	{{130, 130}}, // 68
	{{29, 29}},   // 69
	{{36, 36}},   // 70
	{{29, 29}, {130, 130}, {254, 254}, {287, 288}}, // 71
	{{190, 190}},                         // 72
	{{273, 273}},                         // 73
	{{151, 151}},                         // 74
	{{328, 328}},                         // 75
	{{332, 332}},                         // 76
	{{339, 339}},                         // 77
	{{341, 341}},                         // 78
	{{336, 336}},                         // 79
	{{329, 329}},                         // 80
	{{335, 335}},                         // 81
	{{128, 128}},                         // 82
	{{256, 256}},                         // 83
	{{115, 115}},                         // 84
	{{73, 73}},                           // 85
	{{149, 149}},                         // 86
	{{97, 97}},                           // 87
	{{74, 74}},                           // 88
	{{10, 10}},                           // 89
	{{214, 214}},                         // 90
	{{347, 347}},                         // 91
	{{348, 348}},                         // 92
	{{333, 333}},                         // 93
	{{334, 334}},                         // 94
	{{210, 210}},                         // 95
	{{270, 270}},                         // 96
	{{276, 276}},                         // 97
	{{315, 315}},                         // 98
	{{277, 277}},                         // 99
	{{230, 230}},                         // 100
	{{191, 191}},                         // 101
	{{114, 114}},                         // 102
	{{280, 280}},                         // 103
	{{188, 188}},                         // 104
	{{103, 103}},                         // 105
	{{146, 146}},                         // 106
	{{33, 33}},                           // 107
	{{252, 252}},                         // 108
	{{75, 75}},                           // 109
	{{104, 104}},                         // 110
	{{281, 281}},                         // 111
	{{360, 360}},                         // 112
	{{340, 340}},                         // 113
	{{338, 338}},                         // 114
	{{95, 95}},                           // 115
	{{43, 43}},                           // 116
	{{1, 1}},                             // 117
	{{50, 50}},                           // 118
	{{250, 250}},                         // 119
	{{288, 288}},                         // 120
	{{254, 254}},                         // 121
	{{287, 287}},                         // 122
	{{200, 200}},                         // 123
	{{222, 222}},                         // 124
	{{279, 279}},                         // 125
	{{27, 27}},                           // 126
	{{84, 84}},                           // 127
	{{21, 21}},                           // 128
	{{258, 258}},                         // 129
	{{391, 391}},                         // 130
	{{122, 122}},                         // 131
	{{79, 79}},                           // 132
	{{145, 145}},                         // 133
	{{204, 204}},                         // 134
	{{26, 26}},                           // 135
	{{148, 148}},                         // 136
	{{238, 238}},                         // 137
	{{135, 135}},                         // 138
	{{24, 24}},                           // 139
	{{251, 251}},                         // 140
	{{132, 132}},                         // 141
	{{159, 159}},                         // 142
	{{193, 193}},                         // 143
	{{224, 224}},                         // 144
	{{189, 189}},                         // 145
	{{197, 197}},                         // 146
	{{202, 202}},                         // 147
	{{157, 157}},                         // 148
	{{289, 289}},                         // 149
	{{236, 236}},                         // 150
	{{218, 218}},                         // 151
	{{98, 98}},                           // 152
	{{14, 14}},                           // 153
	{{110, 110}},                         // 154
	{{32, 32}},                           // 155
	{{185, 185}},                         // 156
	{{158, 158}},                         // 157
	{{155, 155}},                         // 158
	{{379, 379}},                         // 159
	{{156, 156}},                         // 160
	{{198, 198}},                         // 161
	{{184, 184}},                         // 162
	{{134, 134}},                         // 163
	{{143, 143}},                         // 164
	{{264, 264}},                         // 165
	{{8, 8}},                             // 166
	{{212, 212}},                         // 167
	{{278, 278}},                         // 168
	{{216, 216}, {372, 372}},             // 169
	{{35, 35}},                           // 170
	{{245, 245}},                         // 171
	{{18, 18}, {66, 66}},                 // 172
	{{16, 16}},                           // 173
	{{219, 219}},                         // 174
	{{56, 56}},                           // 175
	{{116, 116}},                         // 176
	{{131, 131}},                         // 177
	{{54, 54}},                           // 178
	{{284, 284}},                         // 179
	{{72, 72}},                           // 180
	{{203, 203}},                         // 181
	{{206, 206}},                         // 182
	{{48, 48}},                           // 183
	{{401, 401}},                         // 184
	{{100, 100}},                         // 185
	{{229, 229}},                         // 186
	{{370, 370}},                         // 187
	{{387, 387}},                         // 188
	{{388, 388}},                         // 189
	{{389, 389}},                         // 190
	{{239, 239}},                         // 191
	{{331, 331}},                         // 192
	{{183, 183}},                         // 193
	{{265, 265}},                         // 194
	{{369, 369}},                         // 195
	{{368, 368}},                         // 196
	{{58, 58}},                           // 197
	{{319, 319}},                         // 198
	{{292, 292}},                         // 199
	{{282, 282}},                         // 200
	{{448, 448}},                         // 201
	{{330, 330}},                         // 202
	{{309, 309}},                         // 203
	{{130, 130}, {329, 329}},             // 204
	{{45, 45}},                           // 205
	{{161, 161}},                         // 206
	{{267, 267}},                         // 207
	{{64, 64}},                           // 208
	{{371, 371}},                         // 209
	{{318, 318}},                         // 210
	{{308, 308}},                         // 211
	{{384, 384}, {390, 390}},             // 212
	{{112, 112}, {299, 299}},             // 213
	{{313, 313}},                         // 214
	{{271, 271}},                         // 215
	{{139, 139}},                         // 216
	{{62, 62}},                           // 217
	{{17, 17}},                           // 218
	{{40, 40}},                           // 219
	{{213, 213}},                         // 220
	{{291, 291}},                         // 221
	{{321, 321}},                         // 222
	{{311, 311}},                         // 223
	{{322, 322}},                         // 224
	{{298, 298}},                         // 225
	{{84, 84}, {207, 207}, {234, 234}},   // 226
	{{297, 297}},                         // 227
	{{324, 324}},                         // 228
	{{326, 326}},                         // 229
	{{306, 306}},                         // 230
	{{7, 7}},                             // 231
	{{173, 173}},                         // 232
	{{162, 162}, {447, 447}},             // 233
	{{455, 457}},                         // 234
	{{447, 447}, {454, 454}, {460, 460}}, // 235
	{{448, 453}, {458, 459}},             // 236
	{{352, 352}},                         // 237
	{{162, 162}},                         // 238
	{{350, 350}},                         // 239
	{{351, 351}, {353, 353}},             // 240
	{{349, 349}},                         // 241
	{{166, 166}},                         // 242
	{{85, 85}, {166, 166}, {257, 257}, {431, 432}}, // 243
	{{444, 444}}, // 244
	{{455, 455}}, // 245
	{{438, 438}}, // 246
	{{439, 439}}, // 247
	{{111, 111}}, // 248
	{{412, 412}}, // 249
	{{413, 413}}, // 250
	{{414, 414}}, // 251
	{{410, 410}}, // 252
	{{411, 411}}, // 253
	{{446, 446}}, // 254
	{{418, 418}}, // 255
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {415, 417}}, // 256
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {419, 429}},   // 257
	{{81, 81}},                           // 258
	{{207, 207}},                         // 259
	{{12, 12}, {59, 59}},                 // 260
	{{153, 153}, {394, 397}, {430, 430}}, // 261
	{{430, 430}},                         // 262
	{{85, 85}, {257, 257}, {431, 432}},   // 263
	{{136, 136}},                         // 264
	{{447, 447}},                         // 265
	{{41, 41}},                           // 266
	{{436, 436}},                         // 267
	{{437, 437}},                         // 268
	{{37, 37}},                           // 269
	{{232, 232}},                         // 270
	{{89, 89}},                           // 271
	{{22, 22}},                           // 272
	{{266, 266}},                         // 273
	{{209, 209}},                         // 274
	{{234, 234}, {279, 279}},             // 275
	{{55, 55}},                           // 276
	{{117, 117}},                         // 277
	{{5, 5}},                             // 278
	{{80, 80}},                           // 279
	{{137, 137}},                         // 280
	{{21, 21}, {151, 151}, {174, 174}},   // 281
	{{127, 127}},                         // 282
	{{93, 93}},                           // 283
	{{69, 69}},                           // 284
	{{113, 113}},                         // 285
	{{211, 211}},                         // 286
	{{15, 15}},                           // 287
	{{2, 2}},                             // 288
	{{226, 226}},                         // 289
	{{176, 176}},                         // 290
	{{77, 77}},                           // 291
	{{112, 112}},                         // 292
	{{141, 141}},                         // 293
	{{99, 99}},                           // 294
	{{112, 112}, {141, 141}},             // 295
	{{126, 126}},                         // 296
	{{3, 3}, {207, 207}},                 // 297
	{{217, 217}},                         // 298
	{{346, 346}},                         // 299
	{{53, 53}},                           // 300
	{{283, 283}},                         // 301
	{{394, 397}},                         // 302
	{{343, 343}},                         // 303
	{{240, 240}},                         // 304
	{{342, 342}},                         // 305
	{{169, 169}},                         // 306
	{{356, 356}},                         // 307
	{{102, 102}},                         // 308
	{{71, 71}},                           // 309
	{{358, 358}},                         // 310
	{{357, 357}},                         // 311
	{{354, 355}},                         // 312
	{{152, 152}},                         // 313
	{{67, 67}},                           // 314
	{{138, 138}},                         // 315
	{{215, 215}},                         // 316
	{{46, 46}},                           // 317
	{{147, 147}},                         // 318
	{{70, 70}, {136, 136}},               // 319
	{{47, 47}},                           // 320
	{{403, 403}},                         // 321
	{{398, 398}},                         // 322
	{{404, 404}},                         // 323
	{{399, 399}},                         // 324
	{{290, 290}},                         // 325
	{{402, 402}},                         // 326
	{{400, 400}},                         // 327
	{{247, 247}},                         // 328
	{{103, 103}, {134, 134}},             // 329
	{{293, 293}},                         // 330
	{{405, 405}},                         // 331
	{{88, 88}},                           // 332
	{{120, 120}},                         // 333
	{{174, 174}},                         // 334
	{{57, 57}},                           // 335
	{{248, 248}},                         // 336
	{{19, 19}, {82, 83}, {107, 107}, {243, 243}}, // 337
	{{68, 68}},                           // 338
	{{150, 150}},                         // 339
	{{317, 317}},                         // 340
	{{320, 320}},                         // 341
	{{101, 101}},                         // 342
	{{294, 294}},                         // 343
	{{274, 274}},                         // 344
	{{447, 447}, {454, 454}},             // 345
	{{52, 52}},                           // 346
	{{242, 242}},                         // 347
	{{416, 416}},                         // 348
	{{255, 255}},                         // 349
	{{345, 345}},                         // 350
	{{84, 84}, {234, 234}, {344, 344}},   // 351
	{{44, 44}},                           // 352
	{{244, 244}},                         // 353
	{{196, 196}},                         // 354
	{{78, 78}},                           // 355
	{{375, 375}},                         // 356
	{{376, 376}},                         // 357
	{{373, 373}},                         // 358
	{{195, 195}},                         // 359
	{{192, 192}},                         // 360
	{{30, 30}},                           // 361
	{{129, 129}},                         // 362
	{{377, 377}},                         // 363
	{{406, 406}},                         // 364
	{{408, 408}},                         // 365
	{{409, 409}},                         // 366
	{{227, 227}},                         // 367
	{{181, 181}},                         // 368
	{{194, 194}},                         // 369
	{{31, 31}},                           // 370
	{{165, 165}},                         // 371
	{{393, 393}},                         // 372
	{{314, 314}},                         // 373
	{{327, 327}},                         // 374
	{{295, 295}},                         // 375
	{{310, 310}},                         // 376
	{{305, 305}, {307, 307}},             // 377
	{{316, 316}},                         // 378
	{{132, 132}, {157, 157}, {193, 193}}, // 379
	{{197, 197}, {236, 236}},             // 380
	{{30, 30}, {377, 377}},               // 381
	{{244, 244}, {377, 377}},             // 382
	{{325, 325}},                         // 383
	{{75, 75}, {312, 312}},               // 384
	{{75, 75}, {296, 296}},               // 385
	{{302, 302}},                         // 386
	{{407, 407}},                         // 387
	{{392, 392}},                         // 388
	{{384, 384}},                         // 389
	{{344, 344}},                         // 390
	{{87, 87}},                           // 391
	{{16, 16}, {231, 231}},               // 392
	{{121, 121}},                         // 393
	{{42, 42}},                           // 394
	{{38, 38}},                           // 395
	{{109, 109}},                         // 396
	{{14, 14}, {98, 98}, {218, 218}},     // 397
	{{140, 140}},                         // 398
	{{28, 28}},                           // 399
	{{60, 60}},                           // 400
	{{163, 163}},                         // 401
	{{269, 269}},                         // 402
	{{374, 374}},                         // 403
	{{383, 383}},                         // 404
	{{381, 381}},                         // 405
	{{14, 14}, {98, 98}, {218, 218}, {379, 379}}, // 406
	{{378, 378}},                         // 407
	{{380, 380}, {382, 382}, {385, 386}}, // 408
	{{303, 303}},                         // 409
	{{300, 300}},                         // 410
	{{431, 432}, {436, 461}},             // 411
	{{21, 21}, {151, 151}, {431, 432}, {436, 461}}, // 412
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {410, 414}, {431, 432}, {436, 461}}, // 413
	{{164, 164}, {431, 432}, {436, 461}}, // 414
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 840}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 843}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 874}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 876}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 907}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 919}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 921}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 944}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 949}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 958}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 968}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 970}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 975}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 980}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 990}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 992}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 996}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 998}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 1004}}},            // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 1010}}},            // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1016}}},            // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1022}}},            // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 1027}}},            // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 1032}}},            // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1039}}},            // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1043}}},            // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1052}}},            // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1060}}},            // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 1063}}},            // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1067}}},            // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1081}}},            // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1094}}},            // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1113}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1115}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1117}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1119}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1154}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1156}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1195}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1198}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1210}}},            // 80 fieldPlace
	{Rule: 40, Stop: true},                                           // 81 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1212}}},            // 82 jsonType
	{Rule: 41, Stop: true},                                           // 83 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1214}}},            // 84 avroField
	{Rule: 42, Stop: true},                                           // 85 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1222}}},            // 86 named
	{Rule: 43, Stop: true},                                           // 87 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1225}}},            // 88 avroType
	{Rule: 44, Stop: true},                                           // 89 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1227}}},            // 90 alterWireSchema
	{Rule: 45, Stop: true},                                           // 91 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1283}}},            // 92 jsonWireOperation
	{Rule: 46, Stop: true},                                           // 93 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1296}}},            // 94 avroWireOperation
	{Rule: 47, Stop: true},                                           // 95 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1319}}},            // 96 wireOperation
	{Rule: 48, Stop: true},                                           // 97 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1321}}},            // 98 createCodec
	{Rule: 49, Stop: true},                                           // 99 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1333}}},            // 100 jsonCodec
	{Rule: 50, Stop: true},                                           // 101 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1343}}},            // 102 cborCodec
	{Rule: 51, Stop: true},                                           // 103 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1353}}},            // 104 avroCodec
	{Rule: 52, Stop: true},                                           // 105 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1363}}},            // 106 jaqCodec
	{Rule: 53, Stop: true},                                           // 107 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1371}}},            // 108 protobufCodec
	{Rule: 54, Stop: true},                                           // 109 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1384}}},            // 110 syslogCodec
	{Rule: 55, Stop: true},                                           // 111 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1389}}},            // 112 textCodec
	{Rule: 56, Stop: true},                                           // 113 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1407}}},            // 114 textFormat
	{Rule: 57, Stop: true},                                           // 115 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1409}}},            // 116 codecJaq
	{Rule: 58, Stop: true},                                           // 117 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1422}}},            // 118 onIngestion
	{Rule: 59, Stop: true},                                           // 119 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1426}}},            // 120 onEmitting
	{Rule: 60, Stop: true},                                           // 121 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1430}}},            // 122 jaqFuel
	{Rule: 61, Stop: true},                                           // 123 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1434}}},            // 124 codecEncode
	{Rule: 62, Stop: true},                                           // 125 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1446}}},            // 126 encodeRule
	{Rule: 63, Stop: true},                                           // 127 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1456}}},            // 128 fieldEncoding
	{Rule: 64, Stop: true},                                           // 129 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1458}}},            // 130 createResource
	{Rule: 65, Stop: true},                                           // 131 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1461}}},            // 132 dropResource
	{Rule: 66, Stop: true},                                           // 133 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1467}}},            // 134 uploadResource
	{Rule: 67, Stop: true},                                           // 135 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1473}}},            // 136 rebindResource
	{Rule: 68, Stop: true},                                           // 137 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1506}}},            // 138 rebindUser
	{Rule: 69, Stop: true},                                           // 139 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1508}}},            // 140 createVhost
	{Rule: 70, Stop: true},                                           // 141 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1521}}},            // 142 withTls
	{Rule: 71, Stop: true},                                           // 143 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1527}}},            // 144 createEndpoint
	{Rule: 72, Stop: true},                                           // 145 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1544}}},            // 146 requirement
	{Rule: 73, Stop: true},                                           // 147 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1562}}},            // 148 signature
	{Rule: 74, Stop: true},                                           // 149 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1568}}},            // 150 withSignaling
	{Rule: 75, Stop: true},                                           // 151 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1573}}},            // 152 path
	{Rule: 76, Stop: true},                                           // 153 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1575}}},            // 154 createSignaling
	{Rule: 77, Stop: true},                                           // 155 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1614}}},            // 156 signalingFormat
	{Rule: 78, Stop: true},                                           // 157 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1632}}},            // 158 signalingStep
	{Rule: 79, Stop: true},                                           // 159 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1634}}},            // 160 capture
	{Rule: 80, Stop: true},                                           // 161 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1637}}},            // 162 failJaq
	{Rule: 81, Stop: true},                                           // 163 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1641}}},            // 164 programs
	{Rule: 82, Stop: true},                                           // 165 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1649}}},            // 166 createBranch
	{Rule: 83, Stop: true},                                           // 167 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1664}}},            // 168 partitions
	{Rule: 84, Stop: true},                                           // 169 partitions
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1667}}},            // 170 branchLimit
	{Rule: 85, Stop: true},                                           // 171 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1673}}},            // 172 alterBranch
	{Rule: 86, Stop: true},                                           // 173 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1677}}},            // 174 branchOperation
	{Rule: 87, Stop: true},                                           // 175 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1680}}},            // 176 createRelay
	{Rule: 88, Stop: true},                                           // 177 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1697}}},            // 178 materializedState
	{Rule: 89, Stop: true},                                           // 179 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1704}}},            // 180 alterRelay
	{Rule: 90, Stop: true},                                           // 181 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1731}}},            // 182 relayOperation
	{Rule: 91, Stop: true},                                           // 183 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1733}}},            // 184 createClient
	{Rule: 92, Stop: true},                                           // 185 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1767}}},            // 186 clientType
	{Rule: 93, Stop: true},                                           // 187 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1769}}},            // 188 mount
	{Rule: 94, Stop: true},                                           // 189 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1774}}},            // 190 createPlacement
	{Rule: 95, Stop: true},                                           // 191 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1785}}},            // 192 nodeMembers
	{Rule: 96, Stop: true},                                           // 193 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1793}}},            // 194 nodeTargets
	{Rule: 97, Stop: true},                                           // 195 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1801}}},            // 196 alterPlacement
	{Rule: 98, Stop: true},                                           // 197 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1828}}},            // 198 placementOperation
	{Rule: 99, Stop: true},                                           // 199 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1830}}},           // 200 createHashMap
	{Rule: 100, Stop: true},                                          // 201 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1841}}},           // 202 lookup
	{Rule: 101, Stop: true},                                          // 203 lookup
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1896}}},           // 204 createUdf
	{Rule: 102, Stop: true},                                          // 205 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1898}}},           // 206 udfArgument
	{Rule: 103, Stop: true},                                          // 207 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1903}}},           // 208 createSubscription
	{Rule: 104, Stop: true},                                          // 209 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1916}}},           // 210 sampleRate
	{Rule: 105, Stop: true},                                          // 211 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1921}}},           // 212 deleteSubscription
	{Rule: 106, Stop: true},                                          // 213 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1925}}},           // 214 dropStatement
	{Rule: 107, Stop: true},                                          // 215 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2080}}},           // 216 droppedModel
	{Rule: 108, Stop: true},                                          // 217 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2082}}},           // 218 showStatement
	{Rule: 109, Stop: true},                                          // 219 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2117}}},           // 220 showCreateDomain
	{Rule: 110, Stop: true},                                          // 221 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2187}}},           // 222 modelRef
	{Rule: 111, Stop: true},                                          // 223 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2189}}},           // 224 describeStatement
	{Rule: 112, Stop: true},                                          // 225 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2251}}},           // 226 describedModel
	{Rule: 113, Stop: true},                                          // 227 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2253}}},           // 228 branchBindings
	{Rule: 114, Stop: true},                                          // 229 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2267}}},           // 230 branchBinding
	{Rule: 115, Stop: true},                                          // 231 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2271}}},           // 232 describeTransaction
	{Rule: 116, Stop: true},                                          // 233 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2282}}},           // 234 formatSelector
	{Rule: 117, Stop: true},                                          // 235 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2285}}},           // 236 cordonNode
	{Rule: 118, Stop: true},                                          // 237 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2289}}},           // 238 uncordonNode
	{Rule: 119, Stop: true},                                          // 239 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2293}}},           // 240 drainNode
	{Rule: 120, Stop: true},                                          // 241 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2297}}},           // 242 dropNode
	{Rule: 121, Stop: true},                                          // 243 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2303}}},           // 244 rebalance
	{Rule: 122, Stop: true},                                          // 245 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2308}}},           // 246 relocate
	{Rule: 123, Stop: true},                                          // 247 relocate
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2324}}},           // 248 relocation
	{Rule: 124, Stop: true},                                          // 249 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2342}}},           // 250 movedMember
	{Rule: 125, Stop: true},                                          // 251 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2347}}},           // 252 members
	{Rule: 126, Stop: true},                                          // 253 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2355}}},           // 254 preferences
	{Rule: 127, Stop: true},                                          // 255 preferences
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2389}}},           // 256 member
	{Rule: 128, Stop: true},                                          // 257 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2391}}},           // 258 useDomain
	{Rule: 129, Stop: true},                                          // 259 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2394}}},           // 260 listDomains
	{Rule: 130, Stop: true},                                          // 261 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2397}}},           // 262 begin
	{Rule: 131, Stop: true},                                          // 263 begin
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2399}}},           // 264 commit
	{Rule: 132, Stop: true},                                          // 265 commit
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2401}}},           // 266 revert
	{Rule: 133, Stop: true},                                          // 267 revert
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2403}}},           // 268 attachTransaction
	{Rule: 134, Stop: true},                                          // 269 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2407}}},           // 270 backup
	{Rule: 135, Stop: true},                                          // 271 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2457}}},           // 272 restore
	{Rule: 136, Stop: true},                                          // 273 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2461}}},           // 274 restoreOptions
	{Rule: 137, Stop: true},                                          // 275 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2470}}},           // 276 expr
	{Rule: 138, Stop: true},                                          // 277 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2490}}},           // 278 term
	{Rule: 139, Stop: true},                                          // 279 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2558}}},           // 280 comparison
	{Rule: 140, Stop: true},                                          // 281 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2571}}},           // 282 primary
	{Rule: 141, Stop: true},                                          // 283 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2573}}},           // 284 literal
	{Rule: 142, Stop: true},                                          // 285 literal
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2575}}},           // 286 udfCall
	{Rule: 143, Stop: true},                                          // 287 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2582}}},           // 288 call
	{Rule: 144, Stop: true},                                          // 289 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2613}}},           // 290 nestedType
	{Rule: 145, Stop: true},                                          // 291 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2615}}},           // 292 functionName
	{Rule: 146, Stop: true},                                          // 293 functionName
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2628}}},           // 294 arguments
	{Rule: 147, Stop: true},                                          // 295 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2630}}},           // 296 array
	{Rule: 148, Stop: true},                                          // 297 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2644}}},           // 298 ifExpr
	{Rule: 149, Stop: true},                                          // 299 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2652}}},           // 300 caseExpr
	{Rule: 150, Stop: true},                                          // 301 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2667}}},           // 302 caseOperand
	{Rule: 151, Stop: true},                                          // 303 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2669}}},           // 304 whenArm
	{Rule: 152, Stop: true},                                          // 305 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2680}}},           // 306 fieldRef
	{Rule: 153, Stop: true},                                          // 307 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2682}}},           // 308 stateRef
	{Rule: 154, Stop: true},                                          // 309 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2688}}},           // 310 fieldName
	{Rule: 155, Stop: true},                                          // 311 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2690}}},           // 312 scope
	{Rule: 156, Stop: true},                                          // 313 scope
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2692}}},           // 314 castType
	{Rule: 157, Stop: true},                                          // 315 castType
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2694}}},           // 316 ifNotExists
	{Rule: 158, Stop: true},                                          // 317 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2698}}},           // 318 ifExists
	{Rule: 159, Stop: true},                                          // 319 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2701}}},           // 320 orReplace
	{Rule: 160, Stop: true},                                          // 321 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2704}}},           // 322 attachment
	{Rule: 161, Stop: true},                                          // 323 attachment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2706}}},           // 324 count
	{Rule: 162, Stop: true},                                          // 325 count
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2708}}},           // 326 unsigned
	{Rule: 163, Stop: true},                                          // 327 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2710}}},           // 328 duration
	{Rule: 164, Stop: true},                                          // 329 duration
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2713}}},           // 330 durationUnit
	{Rule: 165, Stop: true},                                          // 331 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2715}}},           // 332 byteSize
	{Rule: 166, Stop: true},                                          // 333 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2718}}},           // 334 byteUnit
	{Rule: 167, Stop: true},                                          // 335 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2722}}},           // 336 externalName
	{Rule: 168, Stop: true},                                          // 337 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2724}}},           // 338 literalValue
	{Rule: 169, Stop: true},                                          // 339 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2726}}},           // 340 resourceBinding
	{Rule: 170, Stop: true},                                          // 341 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2731}}},           // 342 versionSelector
	{Rule: 171, Stop: true},                                          // 343 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2746}}},           // 344 hostName
	{Rule: 172, Stop: true},                                          // 345 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2748}}},           // 346 hostLabel
	{Rule: 173, Stop: true},                                          // 347 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2765}}},           // 348 hostAtom
	{Rule: 174, Stop: true},                                          // 349 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2767}}},           // 350 configBlock
	{Rule: 175, Stop: true},                                          // 351 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2784}}},           // 352 configEntry
	{Rule: 176, Stop: true},                                          // 353 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2791}}},           // 354 configValue
	{Rule: 177, Stop: true},                                          // 355 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2793}}},           // 356 inputs
	{Rule: 178, Stop: true},                                          // 357 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2804}}},           // 358 input
	{Rule: 179, Stop: true},                                          // 359 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2808}}},           // 360 collect
	{Rule: 180, Stop: true},                                          // 361 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2817}}},           // 362 filter
	{Rule: 181, Stop: true},                                          // 363 filter
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2820}}},           // 364 whereClause
	{Rule: 182, Stop: true},                                          // 365 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2827}}},           // 366 branching
	{Rule: 183, Stop: true},                                          // 367 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2829}}},           // 368 stateDependency
	{Rule: 184, Stop: true},                                          // 369 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2852}}},           // 370 statePolicy
	{Rule: 185, Stop: true},                                          // 371 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2856}}},           // 372 defaultSet
	{Rule: 186, Stop: true},                                          // 373 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2862}}},           // 374 construction
	{Rule: 187, Stop: true},                                          // 375 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2873}}},           // 376 inherit
	{Rule: 188, Stop: true},                                          // 377 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2896}}},           // 378 inheritItem
	{Rule: 189, Stop: true},                                          // 379 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2901}}},           // 380 setClause
	{Rule: 190, Stop: true},                                          // 381 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2910}}},           // 382 assignment
	{Rule: 191, Stop: true},                                          // 383 assignment
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2918}}},           // 384 setTarget
	{Rule: 192, Stop: true},                                          // 385 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2920}}},           // 386 invokeClause
	{Rule: 193, Stop: true},                                          // 387 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2929}}},           // 388 invocation
	{Rule: 194, Stop: true},                                          // 389 invocation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2934}}},           // 390 flush
	{Rule: 195, Stop: true},                                          // 391 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2945}}},           // 392 retry
	{Rule: 196, Stop: true},                                          // 393 retry
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2952}}},           // 394 ackTimeout
	{Rule: 197, Stop: true},                                          // 395 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2958}}},           // 396 ackWindow
	{Rule: 198, Stop: true},                                          // 397 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2960}}},           // 398 parallel
	{Rule: 199, Stop: true},                                          // 399 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2965}}},           // 400 messageError
	{Rule: 200, Stop: true},                                          // 401 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2984}}},           // 402 errorSet
	{Rule: 201, Stop: true},                                          // 403 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2988}}},           // 404 generalError
	{Rule: 202, Stop: true},                                          // 405 generalError
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2996}}},           // 406 route
	{Rule: 203, Stop: true},                                          // 407 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3005}}},           // 408 into
	{Rule: 204, Stop: true},                                          // 409 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3013}}},           // 410 entryRoute
	{Rule: 205, Stop: true},                                          // 411 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3040}}},           // 412 entryBranch
	{Rule: 206, Stop: true},                                          // 413 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3046}}},           // 414 branchSet
	{Rule: 207, Stop: true},                                          // 415 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3054}}},           // 416 setRoute
	{Rule: 208, Stop: true},                                          // 417 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3069}}},           // 418 windowRoute
	{Rule: 209, Stop: true},                                          // 419 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3081}}},           // 420 wasmRoute
	{Rule: 210, Stop: true},                                          // 421 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3092}}},           // 422 addedRoute
	{Rule: 211, Stop: true},                                          // 423 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3101}}},           // 424 addedEntryRoute
	{Rule: 212, Stop: true},                                          // 425 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3113}}},           // 426 addedSetRoute
	{Rule: 213, Stop: true},                                          // 427 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3125}}},           // 428 createReingestor
	{Rule: 214, Stop: true},                                          // 429 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3143}}},           // 430 alterReingestor
	{Rule: 215, Stop: true},                                          // 431 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3157}}},           // 432 reingestorOperation
	{Rule: 216, Stop: true},                                          // 433 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3187}}},           // 434 nodeOperation
	{Rule: 217, Stop: true},                                          // 435 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3213}}},           // 436 inputOperation
	{Rule: 218, Stop: true},                                          // 437 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3215}}},           // 438 createJunction
	{Rule: 219, Stop: true},                                          // 439 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3239}}},           // 440 unnest
	{Rule: 220, Stop: true},                                          // 441 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3248}}},           // 442 unnestedList
	{Rule: 221, Stop: true},                                          // 443 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3253}}},           // 444 createDeduplicator
	{Rule: 222, Stop: true},                                          // 445 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3276}}},           // 446 deduplicateOn
	{Rule: 223, Stop: true},                                          // 447 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3286}}},           // 448 maxTime
	{Rule: 224, Stop: true},                                          // 449 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3290}}},           // 450 createReorderer
	{Rule: 225, Stop: true},                                          // 451 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3313}}},           // 452 orderBy
	{Rule: 226, Stop: true},                                          // 453 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3328}}},           // 454 processorOperation
	{Rule: 227, Stop: true},                                          // 455 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3330}}},           // 456 alterJunction
	{Rule: 228, Stop: true},                                          // 457 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3340}}},           // 458 alterDeduplicator
	{Rule: 229, Stop: true},                                          // 459 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3355}}},           // 460 deduplicatorOperation
	{Rule: 230, Stop: true},                                          // 461 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3357}}},           // 462 alterReorderer
	{Rule: 231, Stop: true},                                          // 463 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3372}}},           // 464 reordererOperation
	{Rule: 232, Stop: true},                                          // 465 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3374}}},           // 466 createWindow
	{Rule: 233, Stop: true},                                          // 467 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3410}}},           // 468 windowExtent
	{Rule: 234, Stop: true},                                          // 469 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3421}}},           // 470 windowCalendar
	{Rule: 235, Stop: true},                                          // 471 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3431}}},           // 472 windowStep
	{Rule: 236, Stop: true},                                          // 473 windowStep
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3434}}},           // 474 windowAlignment
	{Rule: 237, Stop: true},                                          // 475 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3443}}},           // 476 windowOffset
	{Rule: 238, Stop: true},                                          // 477 windowOffset
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3446}}},           // 478 windowLateness
	{Rule: 239, Stop: true},                                          // 479 windowLateness
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3449}}},           // 480 windowSession
	{Rule: 240, Stop: true},                                          // 481 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3457}}},           // 482 sessionWidth
	{Rule: 241, Stop: true},                                          // 483 sessionWidth
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3460}}},           // 484 latestBy
	{Rule: 242, Stop: true},                                          // 485 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3473}}},           // 486 deleteWhen
	{Rule: 243, Stop: true},                                          // 487 deleteWhen
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3477}}},           // 488 groupBy
	{Rule: 244, Stop: true},                                          // 489 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3487}}},           // 490 emitEach
	{Rule: 245, Stop: true},                                          // 491 emitEach
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3493}}},           // 492 groupTtl
	{Rule: 246, Stop: true},                                          // 493 groupTtl
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3496}}},           // 494 ranking
	{Rule: 247, Stop: true},                                          // 495 ranking
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3515}}},           // 496 rankingKey
	{Rule: 248, Stop: true},                                          // 497 rankingKey
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3527}}},           // 498 windowBounds
	{Rule: 249, Stop: true},                                          // 499 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3529}}},           // 500 messageBound
	{Rule: 250, Stop: true},                                          // 501 messageBound
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3532}}},           // 502 durationBound
	{Rule: 251, Stop: true},                                          // 503 durationBound
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3536}}},           // 504 createCorrelator
	{Rule: 252, Stop: true},                                          // 505 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3573}}},           // 506 timeoutAction
	{Rule: 253, Stop: true},                                          // 507 timeoutAction
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3575}}},           // 508 createJoin
	{Rule: 254, Stop: true},                                          // 509 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3606}}},           // 510 joinMatch
	{Rule: 255, Stop: true},                                          // 511 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3647}}},           // 512 maxLag
	{Rule: 256, Stop: true},                                          // 513 maxLag
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3651}}},           // 514 idle
	{Rule: 257, Stop: true},                                          // 515 idle
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3657}}},           // 516 lookupTarget
	{Rule: 258, Stop: true},                                          // 517 lookupTarget
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3659}}},           // 518 postgresLookup
	{Rule: 259, Stop: true},                                          // 519 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3678}}},           // 520 redisLookup
	{Rule: 260, Stop: true},                                          // 521 redisLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3683}}},           // 522 httpLookup
	{Rule: 261, Stop: true},                                          // 523 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3696}}},           // 524 requestBody
	{Rule: 262, Stop: true},                                          // 525 requestBody
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3699}}},           // 526 requestLimit
	{Rule: 263, Stop: true},                                          // 527 requestLimit
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3703}}},           // 528 cache
	{Rule: 264, Stop: true},                                          // 529 cache
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3706}}},           // 530 createInferencer
	{Rule: 265, Stop: true},                                          // 531 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3760}}},           // 532 tensorInput
	{Rule: 266, Stop: true},                                          // 533 tensorInput
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3764}}},           // 534 tensorDeclaration
	{Rule: 267, Stop: true},                                          // 535 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3786}}},           // 536 tensorDimension
	{Rule: 268, Stop: true},                                          // 537 tensorDimension
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3788}}},           // 538 createWasm
	{Rule: 269, Stop: true},                                          // 539 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3832}}},           // 540 resetWasm
	{Rule: 270, Stop: true},                                          // 541 resetWasm
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3861}}},           // 542 branchValue
	{Rule: 271, Stop: true},                                          // 543 branchValue
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3868}}},           // 544 signedLiteral
	{Rule: 272, Stop: true},                                          // 545 signedLiteral
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3870}}},           // 546 number
	{Rule: 273, Stop: true},                                          // 547 number
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3872}}},           // 548 createGenerator
	{Rule: 274, Stop: true},                                          // 549 createGenerator
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3888}}},           // 550 alterGenerator
	{Rule: 275, Stop: true},                                          // 551 alterGenerator
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3914}}},           // 552 generatorOperation
	{Rule: 276, Stop: true},                                          // 553 generatorOperation
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3917}}},           // 554 createIngestor
	{Rule: 277, Stop: true},                                          // 555 createIngestor
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3937}}},           // 556 ingestError
	{Rule: 278, Stop: true},                                          // 557 ingestError
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3945}}},           // 558 generalRoute
	{Rule: 279, Stop: true},                                          // 559 generalRoute
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3972}}},           // 560 ingestOrigin
	{Rule: 280, Stop: true},                                          // 561 ingestOrigin
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3974}}},           // 562 decoding
	{Rule: 281, Stop: true},                                          // 563 decoding
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4012}}},           // 564 placedField
	{Rule: 282, Stop: true},                                          // 565 placedField
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4029}}},           // 566 decodedField
	{Rule: 283, Stop: true},                                          // 567 decodedField
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4041}}},           // 568 fieldOption
	{Rule: 284, Stop: true},                                          // 569 fieldOption
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4043}}},           // 570 timestamp
	{Rule: 285, Stop: true},                                          // 571 timestamp
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4069}}},           // 572 ingestSource
	{Rule: 286, Stop: true},                                          // 573 ingestSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4071}}},           // 574 kafkaSource
	{Rule: 287, Stop: true},                                          // 575 kafkaSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4095}}},           // 576 tombstoneRule
	{Rule: 288, Stop: true},                                          // 577 tombstoneRule
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4103}}},           // 578 kafkaOffset
	{Rule: 289, Stop: true},                                          // 579 kafkaOffset
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4105}}},           // 580 natsSource
	{Rule: 290, Stop: true},                                          // 581 natsSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4119}}},           // 582 endpointSource
	{Rule: 291, Stop: true},                                          // 583 endpointSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4125}}},           // 584 pathSource
	{Rule: 292, Stop: true},                                          // 585 pathSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4146}}},           // 586 endpointMode
	{Rule: 293, Stop: true},                                          // 587 endpointMode
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4148}}},           // 588 httpSource
	{Rule: 294, Stop: true},                                          // 589 httpSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4158}}},           // 590 nextPage
	{Rule: 295, Stop: true},                                          // 591 nextPage
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4169}}},           // 592 pollCursor
	{Rule: 296, Stop: true},                                          // 593 pollCursor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4175}}},           // 594 prometheusSource
	{Rule: 297, Stop: true},                                          // 595 prometheusSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4182}}},           // 596 pulsarSource
	{Rule: 298, Stop: true},                                          // 597 pulsarSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4195}}},           // 598 rabbitmqSource
	{Rule: 299, Stop: true},                                          // 599 rabbitmqSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4206}}},           // 600 sqsSource
	{Rule: 300, Stop: true},                                          // 601 sqsSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4217}}},           // 602 redisSource
	{Rule: 301, Stop: true},                                          // 603 redisSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4226}}},           // 604 jetStreamSource
	{Rule: 302, Stop: true},                                          // 605 jetStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4244}}},           // 606 redisStreamSource
	{Rule: 303, Stop: true},                                          // 607 redisStreamSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4261}}},           // 608 postgresSource
	{Rule: 304, Stop: true},                                          // 609 postgresSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4275}}},           // 610 payloadField
	{Rule: 305, Stop: true},                                          // 611 payloadField
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4278}}},           // 612 mqttSource
	{Rule: 306, Stop: true},                                          // 613 mqttSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4307}}},           // 614 zeromqSource
	{Rule: 307, Stop: true},                                          // 615 zeromqSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4313}}},           // 616 websocketsSource
	{Rule: 308, Stop: true},                                          // 617 websocketsSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4319}}},           // 618 syslogSource
	{Rule: 309, Stop: true},                                          // 619 syslogSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4325}}},           // 620 clientSource
	{Rule: 310, Stop: true},                                          // 621 clientSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4335}}},           // 622 requiredUsers
	{Rule: 311, Stop: true},                                          // 623 requiredUsers
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4345}}},           // 624 instances
	{Rule: 312, Stop: true},                                          // 625 instances
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4351}}},           // 626 logMode
	{Rule: 313, Stop: true},                                          // 627 logMode
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4355}}},           // 628 queueMode
	{Rule: 314, Stop: true},                                          // 629 queueMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4361}}},           // 630 mqttMode
	{Rule: 315, Stop: true},                                          // 631 mqttMode
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4363}}},           // 632 ackParallel
	{Rule: 316, Stop: true},                                          // 633 ackParallel
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4376}}},           // 634 batchTimeout
	{Rule: 317, Stop: true},                                          // 635 batchTimeout
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4380}}},           // 636 ackSequential
	{Rule: 318, Stop: true},                                          // 637 ackSequential
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4388}}},           // 638 noAckParallel
	{Rule: 319, Stop: true},                                          // 639 noAckParallel
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4392}}},           // 640 noAckSequential
	{Rule: 320, Stop: true},                                          // 641 noAckSequential
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4399}}},           // 642 noAck
	{Rule: 321, Stop: true},                                          // 643 noAck
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4401}}},           // 644 quiesce
	{Rule: 322, Stop: true},                                          // 645 quiesce
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4421}}},           // 646 quiesceMode
	{Rule: 323, Stop: true},                                          // 647 quiesceMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4444}}},           // 648 ingestorEntity
	{Rule: 324, Stop: true},                                          // 649 ingestorEntity
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4447}}},           // 650 alterIngestor
	{Rule: 325, Stop: true},                                          // 651 alterIngestor
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4497}}},           // 652 ingestorOperation
	{Rule: 326, Stop: true},                                          // 653 ingestorOperation
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4499}}},           // 654 rewindIngestor
	{Rule: 327, Stop: true},                                          // 655 rewindIngestor
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4506}}},           // 656 createEmitter
	{Rule: 328, Stop: true},                                          // 657 createEmitter
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4530}}},           // 658 perPartition
	{Rule: 329, Stop: true},                                          // 659 perPartition
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4560}}},           // 660 emitTarget
	{Rule: 330, Stop: true},                                          // 661 emitTarget
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4562}}},           // 662 emitEncoding
	{Rule: 331, Stop: true},                                          // 663 emitEncoding
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4584}}},           // 664 codecSink
	{Rule: 332, Stop: true},                                          // 665 codecSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4586}}},           // 666 kafkaSink
	{Rule: 333, Stop: true},                                          // 667 kafkaSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4594}}},           // 668 natsSink
	{Rule: 334, Stop: true},                                          // 669 natsSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4601}}},           // 670 pulsarSink
	{Rule: 335, Stop: true},                                          // 671 pulsarSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4609}}},           // 672 rabbitmqSink
	{Rule: 336, Stop: true},                                          // 673 rabbitmqSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4617}}},           // 674 redisSink
	{Rule: 337, Stop: true},                                          // 675 redisSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4626}}},           // 676 redisStreamSink
	{Rule: 338, Stop: true},                                          // 677 redisStreamSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4643}}},           // 678 mqttSink
	{Rule: 339, Stop: true},                                          // 679 mqttSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4651}}},           // 680 zeromqSink
	{Rule: 340, Stop: true},                                          // 681 zeromqSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4657}}},           // 682 sqsSink
	{Rule: 341, Stop: true},                                          // 683 sqsSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4667}}},           // 684 fifoGroup
	{Rule: 342, Stop: true},                                          // 685 fifoGroup
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4674}}},           // 686 sqsSinkMode
	{Rule: 343, Stop: true},                                          // 687 sqsSinkMode
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4691}}},           // 688 sqsQueue
	{Rule: 344, Stop: true},                                          // 689 sqsQueue
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4693}}},           // 690 sentrySink
	{Rule: 345, Stop: true},                                          // 691 sentrySink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4699}}},           // 692 syslogSink
	{Rule: 346, Stop: true},                                          // 693 syslogSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4705}}},           // 694 noAckMode
	{Rule: 347, Stop: true},                                          // 695 noAckMode
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4709}}},           // 696 ackMode
	{Rule: 348, Stop: true},                                          // 697 ackMode
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4721}}},           // 698 brokerMode
	{Rule: 349, Stop: true},                                          // 699 brokerMode
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4723}}},           // 700 mqttSinkMode
	{Rule: 350, Stop: true},                                          // 701 mqttSinkMode
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4732}}},           // 702 natsSinkMode
	{Rule: 351, Stop: true},                                          // 703 natsSinkMode
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4740}}},           // 704 rowSink
	{Rule: 352, Stop: true},                                          // 705 rowSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4742}}},           // 706 clickhouseSink
	{Rule: 353, Stop: true},                                          // 707 clickhouseSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4754}}},           // 708 postgresSink
	{Rule: 354, Stop: true},                                          // 709 postgresSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4774}}},           // 710 mysqlSink
	{Rule: 355, Stop: true},                                          // 711 mysqlSink
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4791}}},           // 712 mongodbSink
	{Rule: 356, Stop: true},                                          // 713 mongodbSink
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4810}}},           // 714 icebergSink
	{Rule: 357, Stop: true},                                          // 715 icebergSink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4825}}},           // 716 conflictAction
	{Rule: 358, Stop: true},                                          // 717 conflictAction
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4838}}},           // 718 conflictDelete
	{Rule: 359, Stop: true},                                          // 719 conflictDelete
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4843}}},           // 720 parquetSink
	{Rule: 360, Stop: true},                                          // 721 parquetSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4856}}},           // 722 linesSink
	{Rule: 361, Stop: true},                                          // 723 linesSink
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4869}}},           // 724 objectPlace
	{Rule: 362, Stop: true},                                          // 725 objectPlace
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4875}}},           // 726 partitionBy
	{Rule: 363, Stop: true},                                          // 727 partitionBy
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4891}}},           // 728 compression
	{Rule: 364, Stop: true},                                          // 729 compression
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4894}}},           // 730 valuesMap
	{Rule: 365, Stop: true},                                          // 731 valuesMap
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4909}}},           // 732 valueItem
	{Rule: 366, Stop: true},                                          // 733 valueItem
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4913}}},           // 734 conflictTarget
	{Rule: 367, Stop: true},                                          // 735 conflictTarget
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4927}}},           // 736 maxBatch
	{Rule: 368, Stop: true},                                          // 737 maxBatch
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4932}}},           // 738 commitPolicy
	{Rule: 369, Stop: true},                                          // 739 commitPolicy
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4939}}},           // 740 httpSink
	{Rule: 370, Stop: true},                                          // 741 httpSink
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4950}}},           // 742 method
	{Rule: 371, Stop: true},                                          // 743 method
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4953}}},           // 744 requestMode
	{Rule: 372, Stop: true},                                          // 745 requestMode
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4957}}},           // 746 clientSink
	{Rule: 373, Stop: true},                                          // 747 clientSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4967}}},           // 748 clientBatch
	{Rule: 374, Stop: true},                                          // 749 clientBatch
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4975}}},           // 750 alterEmitter
	{Rule: 375, Stop: true},                                          // 751 alterEmitter
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5017}}},           // 752 emitterOperation
	{Rule: 376, Stop: true},                                          // 753 emitterOperation
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5024}}},           // 754 anySinkMode
	{Rule: 377, Stop: true},                                          // 755 anySinkMode
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5026}}},           // 756 word
	{Rule: 378, Stop: true},                                          // 757 word
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5028}}},           // 758 name
	{Rule: 379, Stop: true},                                          // 759 name
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5030}}},           // 760 relayName
	{Rule: 380, Stop: true},                                          // 761 relayName
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5032}}},           // 762 ident
	{Rule: 381, Stop: true},                                          // 763 ident
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 5034}}},           // 764 instantWord
	{Rule: 382, Stop: true},                                          // 765 instantWord
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 5036}}},           // 766 freshName
	{Rule: 383, Stop: true},                                          // 767 freshName
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 5038}}},           // 768 freshRelay
	{Rule: 384, Stop: true},                                          // 769 freshRelay
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5040}}},           // 770 freshField
	{Rule: 385, Stop: true},                                          // 771 freshField
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5042}}},           // 772 field
	{Rule: 386, Stop: true},                                          // 773 field
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5044}}},           // 774 schemaRef
	{Rule: 387, Stop: true},                                          // 775 schemaRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5046}}},           // 776 jsonWireSchemaRef
	{Rule: 388, Stop: true},                                          // 777 jsonWireSchemaRef
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5048}}},           // 778 cborWireSchemaRef
	{Rule: 389, Stop: true},                                          // 779 cborWireSchemaRef
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5050}}},           // 780 avroWireSchemaRef
	{Rule: 390, Stop: true},                                          // 781 avroWireSchemaRef
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 5052}}},           // 782 codecRef
	{Rule: 391, Stop: true},                                          // 783 codecRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 5054}}},           // 784 resourceRef
	{Rule: 392, Stop: true},                                          // 785 resourceRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 5056}}},           // 786 clientRef
	{Rule: 393, Stop: true},                                          // 787 clientRef
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 5058}}},           // 788 vhostRef
	{Rule: 394, Stop: true},                                          // 789 vhostRef
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 5060}}},           // 790 endpointRef
	{Rule: 395, Stop: true},                                          // 791 endpointRef
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 5062}}},           // 792 signalingRef
	{Rule: 396, Stop: true},                                          // 793 signalingRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 5064}}},           // 794 branchRef
	{Rule: 397, Stop: true},                                          // 795 branchRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 5066}}},           // 796 relayRef
	{Rule: 398, Stop: true},                                          // 797 relayRef
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 5068}}},           // 798 ingestorRef
	{Rule: 399, Stop: true},                                          // 799 ingestorRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 5070}}},           // 800 reingestorRef
	{Rule: 400, Stop: true},                                          // 801 reingestorRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 5072}}},           // 802 junctionRef
	{Rule: 401, Stop: true},                                          // 803 junctionRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 5074}}},           // 804 deduplicatorRef
	{Rule: 402, Stop: true},                                          // 805 deduplicatorRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 5076}}},           // 806 reordererRef
	{Rule: 403, Stop: true},                                          // 807 reordererRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 5078}}},           // 808 windowRef
	{Rule: 404, Stop: true},                                          // 809 windowRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 5080}}},           // 810 correlatorRef
	{Rule: 405, Stop: true},                                          // 811 correlatorRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 5082}}},           // 812 joinRef
	{Rule: 406, Stop: true},                                          // 813 joinRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 5084}}},           // 814 inferencerRef
	{Rule: 407, Stop: true},                                          // 815 inferencerRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 5086}}},           // 816 wasmRef
	{Rule: 408, Stop: true},                                          // 817 wasmRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 5088}}},           // 818 generatorRef
	{Rule: 409, Stop: true},                                          // 819 generatorRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 5090}}},           // 820 emitterRef
	{Rule: 410, Stop: true},                                          // 821 emitterRef
	{Rule: 411, Edges: []Edge{{Kind: Step, Target: 5092}}},           // 822 placementRef
	{Rule: 411, Stop: true},                                          // 823 placementRef
	{Rule: 412, Edges: []Edge{{Kind: Step, Target: 5094}}},           // 824 hashMapRef
	{Rule: 412, Stop: true},                                          // 825 hashMapRef
	{Rule: 413, Edges: []Edge{{Kind: Step, Target: 5096}}},           // 826 udfRef
	{Rule: 413, Stop: true},                                          // 827 udfRef
	{Rule: 414, Edges: []Edge{{Kind: Step, Target: 5098}}},           // 828 nodeMember
	{Rule: 414, Stop: true},                                          // 829 nodeMember
	{Rule: 415, Edges: []Edge{{Kind: Step, Target: 5100}}},           // 830 domainRef
	{Rule: 415, Stop: true},                                          // 831 domainRef
	{Rule: 416, Edges: []Edge{{Kind: Step, Target: 5102}}},           // 832 userRef
	{Rule: 416, Stop: true},                                          // 833 userRef
	{Rule: 417, Edges: []Edge{{Kind: Step, Target: 5104}}},           // 834 tokenRef
	{Rule: 417, Stop: true},                                          // 835 tokenRef
	{Rule: 418, Edges: []Edge{{Kind: Step, Target: 5106}}},           // 836 subscriptionRef
	{Rule: 418, Stop: true},                                          // 837 subscriptionRef
	{Rule: 419, Edges: []Edge{{Kind: Step, Target: 5108}}},           // 838 nodeRef
	{Rule: 419, Stop: true},                                          // 839 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 841, Callee: 2}}},   // 840 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 842, Set: 0}}},    // 841 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 842 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 844, Callee: 138}}}, // 843 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 845, Set: 0}}},    // 844 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 845 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 3}}},   // 846 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 6}}},   // 847 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 107}}}, // 848 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 109}}}, // 849 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 112}}}, // 850 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 12}}},  // 851 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 16}}},  // 852 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 129}}}, // 853 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 130}}}, // 854 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 131}}}, // 855 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 132}}}, // 856 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 133}}}, // 857 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 106}}}, // 858 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 134}}}, // 859 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 67}}},  // 860 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 68}}},  // 861 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 270}}}, // 862 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 327}}}, // 863 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 101}}}, // 864 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 118}}}, // 865 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 119}}}, // 866 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 120}}}, // 867 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 123}}}, // 868 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 122}}}, // 869 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 135}}}, // 870 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 136}}}, // 871 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 21}}},  // 872 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 875, Callee: 22}}},  // 873 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 846}, {Kind: Step, Target: 847}, {Kind: Step, Target: 848}, {Kind: Step, Target: 849}, {Kind: Step, Target: 850}, {Kind: Step, Target: 851}, {Kind: Step, Target: 852}, {Kind: Step, Target: 853}, {Kind: Step, Target: 854}, {Kind: Step, Target: 855}, {Kind: Step, Target: 856}, {Kind: Step, Target: 857}, {Kind: Step, Target: 858}, {Kind: Step, Target: 859}, {Kind: Step, Target: 860}, {Kind: Step, Target: 861}, {Kind: Step, Target: 862}, {Kind: Step, Target: 863}, {Kind: Step, Target: 864}, {Kind: Step, Target: 865}, {Kind: Step, Target: 866}, {Kind: Step, Target: 867}, {Kind: Step, Target: 868}, {Kind: Step, Target: 869}, {Kind: Step, Target: 870}, {Kind: Step, Target: 871}, {Kind: Step, Target: 872}, {Kind: Step, Target: 873}}}, // 874 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 875 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 884, Set: 1}}},                                             // 876 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 880, Callee: 158}}},                                          // 877 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 880, Callee: 160}}},                                          // 878 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 877}, {Kind: Step, Target: 878}, {Kind: Step, Target: 880}}}, // 879 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 881}}},                                                       // 880 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 885, Callee: 4}}},                                            // 881 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 885, Callee: 104}}},                                          // 882 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 885, Callee: 25}}},                                           // 883 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 879}, {Kind: Step, Target: 882}, {Kind: Step, Target: 883}}}, // 884 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 885 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 7}}},                                            // 886 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 17}}},                                           // 887 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 28}}},                                           // 888 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 37}}},                                           // 889 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 49}}},                                           // 890 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 92}}},                                           // 891 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 70}}},                                           // 892 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 72}}},                                           // 893 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 77}}},                                           // 894 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 83}}},                                           // 895 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 88}}},                                           // 896 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 277}}},                                          // 897 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 900, Callee: 161}}},                                          // 898 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 898}, {Kind: Step, Target: 900}}},                            // 899 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 901}}},                                                       // 900 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 5}}},                                            // 901 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 274}}},                                          // 902 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 65}}},                                           // 903 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 95}}},                                           // 904 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 100}}},                                          // 905 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 908, Callee: 102}}},                                          // 906 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 886}, {Kind: Step, Target: 887}, {Kind: Step, Target: 888}, {Kind: Step, Target: 889}, {Kind: Step, Target: 890}, {Kind: Step, Target: 891}, {Kind: Step, Target: 892}, {Kind: Step, Target: 893}, {Kind: Step, Target: 894}, {Kind: Step, Target: 895}, {Kind: Step, Target: 896}, {Kind: Step, Target: 897}, {Kind: Step, Target: 899}, {Kind: Step, Target: 902}, {Kind: Step, Target: 903}, {Kind: Step, Target: 904}, {Kind: Step, Target: 905}, {Kind: Step, Target: 906}}}, // 907 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 908 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 920, Callee: 214}}}, // 909 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 920, Callee: 219}}}, // 910 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 920, Callee: 222}}}, // 911 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 920, Callee: 225}}}, // 912 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 920, Callee: 233}}}, // 913 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 920, Callee: 252}}}, // 914 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 920, Callee: 254}}}, // 915 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 920, Callee: 265}}}, // 916 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 920, Callee: 269}}}, // 917 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 920, Callee: 328}}}, // 918 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 909}, {Kind: Step, Target: 910}, {Kind: Step, Target: 911}, {Kind: Step, Target: 912}, {Kind: Step, Target: 913}, {Kind: Step, Target: 914}, {Kind: Step, Target: 915}, {Kind: Step, Target: 916}, {Kind: Step, Target: 917}, {Kind: Step, Target: 918}}}, // 919 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 920 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 936, Set: 2}}},    // 921 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 937, Callee: 11}}},  // 922 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 937, Callee: 35}}},  // 923 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 937, Callee: 45}}},  // 924 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 937, Callee: 86}}},  // 925 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 937, Callee: 90}}},  // 926 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 937, Callee: 325}}}, // 927 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 937, Callee: 215}}}, // 928 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 937, Callee: 228}}}, // 929 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 937, Callee: 229}}}, // 930 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 937, Callee: 231}}}, // 931 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 937, Callee: 275}}}, // 932 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 937, Callee: 375}}}, // 933 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 937, Callee: 98}}},  // 934 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 937, Callee: 18}}},  // 935 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 922}, {Kind: Step, Target: 923}, {Kind: Step, Target: 924}, {Kind: Step, Target: 925}, {Kind: Step, Target: 926}, {Kind: Step, Target: 927}, {Kind: Step, Target: 928}, {Kind: Step, Target: 929}, {Kind: Step, Target: 930}, {Kind: Step, Target: 931}, {Kind: Step, Target: 932}, {Kind: Step, Target: 933}, {Kind: Step, Target: 934}, {Kind: Step, Target: 935}}}, // 936 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 937 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 940, Set: 3}}},                                                                             // 938 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 938}, {Kind: Step, Target: 940}}},                                                            // 939 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 941}}},                                                                                       // 940 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 942, Set: 4}}},                                                                             // 941 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 945, Callee: 383}}},                                                                          // 942 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 945, Callee: 8}}},                                                                            // 943 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 939}, {Kind: Step, Target: 943}}},                                                            // 944 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 947}}},                                                                                       // 945 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 948, Callee: 9}}},                                                                            // 946 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 946}, {Kind: Step, Target: 948}}},                                                            // 947 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 948 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 950, Set: 5}}},                                                                             // 949 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 951, Set: 4}}},                                                                             // 950 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 952, Callee: 383}}},                                                                          // 951 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 953, Set: 6}}},                                                                             // 952 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 954, Set: 7}}},                                                                             // 953 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 955, Callee: 164}}},                                                                          // 954 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 956, Set: 8}}},                                                                             // 955 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 957, Callee: 164}}},                                                                          // 956 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 957 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 959, Set: 9}}},                                                                             // 958 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 960, Callee: 10}}},                                                                           // 959 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 960 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 962, Set: 10}}},                                                                           // 961 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 969, Set: 11}}},                                                                           // 962 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 964, Set: 12}}},                                                                           // 963 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 969, Set: 11}}},                                                                           // 964 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 969, Set: 13}}},                                                                           // 965 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 967, Set: 14}}},                                                                           // 966 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 969, Set: 15}}},                                                                           // 967 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 961}, {Kind: Step, Target: 963}, {Kind: Step, Target: 965}, {Kind: Step, Target: 966}}},     // 968 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 969 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 971, Set: 4}}},                                                                            // 970 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 972, Set: 16}}},                                                                           // 971 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 973, Set: 9}}},                                                                            // 972 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 974, Callee: 10}}},                                                                          // 973 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 974 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 978, Set: 17}}},                                                                           // 975 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 979, Set: 18}}},                                                                           // 976 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 979, Callee: 13}}},                                                                          // 977 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 976}, {Kind: Step, Target: 977}, {Kind: Step, Target: 979}}},                                // 978 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 979 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 983, Set: 19}}},                                                                           // 980 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 984, Set: 20}}},                                                                           // 981 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 984, Callee: 14}}},                                                                          // 982 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 981}, {Kind: Step, Target: 982}}},                                                           // 983 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 986}}},                                                                                      // 984 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 987, Callee: 15}}},                                                                          // 985 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 985}, {Kind: Step, Target: 987}}},                                                           // 986 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 987 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 991, Set: 21}}},                                                                           // 988 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 991, Callee: 382}}},                                                                         // 989 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 988}, {Kind: Step, Target: 989}}},                                                           // 990 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 991 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 993, Set: 22}}},                                                                           // 992 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 994, Set: 23}}},                                                                           // 993 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 995, Set: 24}}},                                                                           // 994 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 995 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 997, Set: 25}}},                                                                           // 996 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 997 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 999, Set: 26}}},                                                                           // 998 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 1000, Callee: 383}}},                                                                        // 999 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 1001, Set: 6}}},                                                                           // 1000 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 1002, Set: 27}}},                                                                          // 1001 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 1003, Set: 21}}},                                                                          // 1002 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 1003 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1005, Set: 26}}},                                                                          // 1004 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 1006, Callee: 416}}},                                                                        // 1005 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1007, Set: 16}}},                                                                          // 1006 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1008, Set: 27}}},                                                                          // 1007 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1009, Set: 21}}},                                                                          // 1008 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 1009 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1012, Set: 4}}},                                                                           // 1010 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 1013, Callee: 159}}},                                                                        // 1011 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 1011}, {Kind: Step, Target: 1013}}},                                                         // 1012 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 1014}}},                                                                                     // 1013 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 1015, Callee: 415}}},                                                                        // 1014 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 1015 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 1018, Set: 26}}},                                                                          // 1016 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1019, Callee: 159}}},                                                                        // 1017 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1017}, {Kind: Step, Target: 1019}}},                                                         // 1018 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1020}}},                                                                                     // 1019 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1021, Callee: 416}}},                                                                        // 1020 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 1021 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 1023, Set: 28}}},                                                                          // 1022 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1024, Callee: 23}}},                                                                         // 1023 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 1025, Set: 29}}},                                                                          // 1024 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1026, Callee: 416}}},                                                                        // 1025 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 1026 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 30}}},                                                                          // 1027 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1029, Callee: 23}}},                                                                         // 1028 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1030, Set: 31}}},                                                                          // 1029 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1031, Callee: 416}}},                                                                        // 1030 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 1031 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1033, Set: 32}}},                                                                          // 1032 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1037, Set: 33}}},                                                                          // 1033 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 34}}},                                                                          // 1034 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1036, Set: 4}}},                                                                           // 1035 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 1038, Callee: 415}}},                                                                        // 1036 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 1034}, {Kind: Step, Target: 1035}}},                                                         // 1037 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 1038 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1041, Set: 35}}},                                                                          // 1039 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 1042, Callee: 27}}},                                                                         // 1040 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1040}, {Kind: Step, Target: 1042}}},                                                         // 1041 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 1042 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1044, Set: 36}}},                                                                          // 1043 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1046, Callee: 383}}},                                                                        // 1044 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1047, Callee: 27}}},                                                                         // 1045 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1045}, {Kind: Step, Target: 1047}}},                                                         // 1046 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1048}}},                                                                                     // 1047 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1049, Set: 37}}},                                                                          // 1048 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1050, Set: 38}}},                                                                          // 1049 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1051, Callee: 164}}},                                                                        // 1050 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 1051 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1054, Set: 36}}},                                                                          // 1052 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1055, Callee: 159}}},                                                                        // 1053 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1053}, {Kind: Step, Target: 1055}}},                                                         // 1054 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1056}}},                                                                                     // 1055 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1058, Callee: 417}}},                                                                        // 1056 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1059, Callee: 27}}},                                                                         // 1057 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1057}, {Kind: Step, Target: 1059}}},                                                         // 1058 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 1059 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 1061, Set: 39}}},                                                                          // 1060 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1062, Callee: 416}}},                                                                        // 1061 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 1062 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 1064, Set: 40}}},                                                                          // 1063 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1065, Callee: 383}}},                                                                        // 1064 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1066, Callee: 29}}},                                                                         // 1065 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 1066 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1068, Set: 41}}},                                                                          // 1067 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1073, Callee: 30}}},                                                                         // 1068 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1070, Set: 42}}},                                                                          // 1069 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1072, Callee: 30}}},                                                                         // 1070 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1069}}},                                                                                     // 1071 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1075}}},                                                                                     // 1072 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1071}, {Kind: Step, Target: 1074}}},                                                         // 1073 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1077}}},                                                                                     // 1074 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1073}}},                                                                                     // 1075 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 42}}},                                                                          // 1076 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1076}, {Kind: Step, Target: 1078}}},                                                         // 1077 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1079}}},                                                                                     // 1078 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 43}}},                                                                          // 1079 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1080 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1082, Callee: 385}}},                                                                        // 1081 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1083, Callee: 32}}},                                                                         // 1082 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1084, Callee: 31}}},                                                                         // 1083 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1084 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1087, Set: 44}}},                                                                          // 1085 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1088, Set: 45}}},                                                                          // 1086 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1086}, {Kind: Step, Target: 1088}}},                                                         // 1087 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1095}}},                                                                                     // 1088 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1091, Set: 45}}},                                                                          // 1089 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1092, Set: 44}}},                                                                          // 1090 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1090}, {Kind: Step, Target: 1092}}},                                                         // 1091 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1095}}},                                                                                     // 1092 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1095}}},                                                                                     // 1093 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1085}, {Kind: Step, Target: 1089}, {Kind: Step, Target: 1093}}},                             // 1094 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1095 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1114, Callee: 33}}},                                                                         // 1096 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1098, Set: 46}}},                                                                          // 1097 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1099, Set: 47}}},                                                                          // 1098 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1102, Callee: 32}}},                                                                         // 1099 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1101, Set: 42}}},                                                                          // 1100 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1103, Callee: 34}}},                                                                         // 1101 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1100}}},                                                                                     // 1102 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1104}}},                                                                                     // 1103 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1102}, {Kind: Step, Target: 1105}}},                                                         // 1104 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1106}}},                                                                                     // 1105 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1107, Set: 48}}},                                                                          // 1106 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1114}}},                                                                                     // 1107 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1109, Set: 49}}},                                                                          // 1108 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1110, Set: 47}}},                                                                          // 1109 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1111, Callee: 32}}},                                                                         // 1110 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1112, Set: 48}}},                                                                          // 1111 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1114}}},                                                                                     // 1112 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1096}, {Kind: Step, Target: 1097}, {Kind: Step, Target: 1108}}},                             // 1113 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1114 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1116, Set: 50}}},                                                                          // 1115 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1116 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1118, Set: 24}}},                                                                          // 1117 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1118 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1120, Set: 40}}},                                                                          // 1119 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1121, Callee: 387}}},                                                                        // 1120 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1126, Callee: 36}}},                                                                         // 1121 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1123, Set: 42}}},                                                                          // 1122 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1125, Callee: 36}}},                                                                         // 1123 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1122}}},                                                                                     // 1124 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1128}}},                                                                                     // 1125 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1124}, {Kind: Step, Target: 1127}}},                                                         // 1126 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1130}}},                                                                                     // 1127 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1126}}},                                                                                     // 1128 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1131, Set: 42}}},                                                                          // 1129 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1129}, {Kind: Step, Target: 1131}}},                                                         // 1130 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1131 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1133, Set: 51}}},                                                                          // 1132 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1134, Set: 52}}},                                                                          // 1133 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1155, Callee: 30}}},                                                                         // 1134 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1136, Set: 53}}},                                                                          // 1135 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1137, Set: 52}}},                                                                          // 1136 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1155, Callee: 386}}},                                                                        // 1137 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1139, Set: 54}}},                                                                          // 1138 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 52}}},                                                                          // 1139 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1141, Callee: 386}}},                                                                        // 1140 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1142, Set: 29}}},                                                                          // 1141 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1143, Callee: 385}}},                                                                        // 1142 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1155}}},                                                                                     // 1143 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1145, Set: 2}}},                                                                           // 1144 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1146, Set: 52}}},                                                                          // 1145 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1152, Callee: 386}}},                                                                        // 1146 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1148, Set: 16}}},                                                                          // 1147 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1149, Set: 55}}},                                                                          // 1148 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1153, Callee: 32}}},                                                                         // 1149 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1151, Set: 56}}},                                                                          // 1150 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1153, Set: 57}}},                                                                          // 1151 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1147}, {Kind: Step, Target: 1150}}},                                                         // 1152 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1155}}},                                                                                     // 1153 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1132}, {Kind: Step, Target: 1135}, {Kind: Step, Target: 1138}, {Kind: Step, Target: 1144}}}, // 1154 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1155 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1193, Set: 58}}},                                                                          // 1156 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1158, Set: 59}}},                                                                          // 1157 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1159, Set: 40}}},                                                                          // 1158 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1160, Callee: 383}}},                                                                        // 1159 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1161, Callee: 38}}},                                                                         // 1160 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1162, Set: 41}}},                                                                          // 1161 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1167, Callee: 39}}},                                                                         // 1162 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1164, Set: 42}}},                                                                          // 1163 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1166, Callee: 39}}},                                                                         // 1164 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1163}}},                                                                                     // 1165 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1169}}},                                                                                     // 1166 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1165}, {Kind: Step, Target: 1168}}},                                                         // 1167 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1171}}},                                                                                     // 1168 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1167}}},                                                                                     // 1169 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1172, Set: 42}}},                                                                          // 1170 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1170}, {Kind: Step, Target: 1172}}},                                                         // 1171 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1173}}},                                                                                     // 1172 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 43}}},                                                                          // 1173 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1194}}},                                                                                     // 1174 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1176, Set: 60}}},                                                                          // 1175 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 40}}},                                                                          // 1176 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1178, Callee: 383}}},                                                                        // 1177 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1179, Callee: 38}}},                                                                         // 1178 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1180, Set: 41}}},                                                                          // 1179 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1185, Callee: 42}}},                                                                         // 1180 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1182, Set: 42}}},                                                                          // 1181 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1184, Callee: 42}}},                                                                         // 1182 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1181}}},                                                                                     // 1183 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1187}}},                                                                                     // 1184 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1183}, {Kind: Step, Target: 1186}}},                                                         // 1185 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1189}}},                                                                                     // 1186 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1185}}},                                                                                     // 1187 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1190, Set: 42}}},                                                                          // 1188 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1188}, {Kind: Step, Target: 1190}}},                                                         // 1189 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1191}}},                                                                                     // 1190 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 43}}},                                                                          // 1191 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1194}}},                                                                                     // 1192 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1157}, {Kind: Step, Target: 1175}}},                                                         // 1193 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1194 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1196, Set: 61}}},                                                                          // 1195 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1197, Set: 62}}},                                                                          // 1196 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1197 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1199, Callee: 385}}},                                                                        // 1198 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1201, Callee: 41}}},                                                                         // 1199 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1202, Set: 44}}},                                                                          // 1200 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1200}, {Kind: Step, Target: 1202}}},                                                         // 1201 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1204}}},                                                                                     // 1202 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1205, Callee: 40}}},                                                                         // 1203 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1203}, {Kind: Step, Target: 1205}}},                                                         // 1204 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1205 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1211, Callee: 43}}},                                                                         // 1206 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1208, Set: 63}}},                                                                          // 1207 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1211, Set: 21}}},                                                                          // 1208 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1211, Set: 64}}},                                                                          // 1209 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1206}, {Kind: Step, Target: 1207}, {Kind: Step, Target: 1209}}},                             // 1210 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1211 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1213, Set: 65}}},                                                                          // 1212 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1213 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1215, Callee: 385}}},                                                                        // 1214 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 44}}},                                                                         // 1215 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1218, Set: 44}}},                                                                          // 1216 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1216}, {Kind: Step, Target: 1218}}},                                                         // 1217 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1220}}},                                                                                     // 1218 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1221, Callee: 43}}},                                                                         // 1219 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1219}, {Kind: Step, Target: 1221}}},                                                         // 1220 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1221 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1223, Set: 66}}},                                                                          // 1222 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 21}}},                                                                          // 1223 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1224 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1226, Set: 67}}},                                                                          // 1225 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1226 avroType
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1270, Set: 58}}},                                                                          // 1227 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1229, Set: 68}}},                                                                          // 1228 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 40}}},                                                                          // 1229 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1231, Callee: 388}}},                                                                        // 1230 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 46}}},                                                                         // 1231 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1233, Set: 42}}},                                                                          // 1232 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1235, Callee: 46}}},                                                                         // 1233 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1232}}},                                                                                     // 1234 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1238}}},                                                                                     // 1235 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1234}, {Kind: Step, Target: 1237}}},                                                         // 1236 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1240}}},                                                                                     // 1237 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1236}}},                                                                                     // 1238 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1241, Set: 42}}},                                                                          // 1239 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1239}, {Kind: Step, Target: 1241}}},                                                         // 1240 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1271}}},                                                                                     // 1241 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1243, Set: 69}}},                                                                          // 1242 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1244, Set: 40}}},                                                                          // 1243 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1245, Callee: 389}}},                                                                        // 1244 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 46}}},                                                                         // 1245 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1247, Set: 42}}},                                                                          // 1246 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1249, Callee: 46}}},                                                                         // 1247 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1246}}},                                                                                     // 1248 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1252}}},                                                                                     // 1249 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1248}, {Kind: Step, Target: 1251}}},                                                         // 1250 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1254}}},                                                                                     // 1251 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1250}}},                                                                                     // 1252 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1255, Set: 42}}},                                                                          // 1253 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1253}, {Kind: Step, Target: 1255}}},                                                         // 1254 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1271}}},                                                                                     // 1255 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1257, Set: 60}}},                                                                          // 1256 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1258, Set: 40}}},                                                                          // 1257 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1259, Callee: 390}}},                                                                        // 1258 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1264, Callee: 47}}},                                                                         // 1259 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1261, Set: 42}}},                                                                          // 1260 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1263, Callee: 47}}},                                                                         // 1261 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1260}}},                                                                                     // 1262 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1266}}},                                                                                     // 1263 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1262}, {Kind: Step, Target: 1265}}},                                                         // 1264 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1268}}},                                                                                     // 1265 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1264}}},                                                                                     // 1266 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1269, Set: 42}}},                                                                          // 1267 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1267}, {Kind: Step, Target: 1269}}},                                                         // 1268 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1271}}},                                                                                     // 1269 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1228}, {Kind: Step, Target: 1242}, {Kind: Step, Target: 1256}}},                             // 1270 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1271 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1284, Callee: 48}}},                                                                         // 1272 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1274, Set: 51}}},                                                                          // 1273 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1275, Set: 52}}},                                                                          // 1274 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1284, Callee: 39}}},                                                                         // 1275 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1277, Set: 2}}},                                                                           // 1276 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1278, Set: 52}}},                                                                          // 1277 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1279, Callee: 386}}},                                                                        // 1278 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1280, Set: 16}}},                                                                          // 1279 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1281, Set: 55}}},                                                                          // 1280 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1282, Callee: 41}}},                                                                         // 1281 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1284}}},                                                                                     // 1282 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1272}, {Kind: Step, Target: 1273}, {Kind: Step, Target: 1276}}},                             // 1283 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1284 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1297, Callee: 48}}},                                                                         // 1285 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1287, Set: 51}}},                                                                          // 1286 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 52}}},                                                                          // 1287 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1297, Callee: 42}}},                                                                         // 1288 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 2}}},                                                                           // 1289 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 52}}},                                                                          // 1290 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 386}}},                                                                        // 1291 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1293, Set: 16}}},                                                                          // 1292 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 55}}},                                                                          // 1293 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1295, Callee: 44}}},                                                                         // 1294 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1297}}},                                                                                     // 1295 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1285}, {Kind: Step, Target: 1286}, {Kind: Step, Target: 1289}}},                             // 1296 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1297 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1320, Callee: 38}}},                                                                         // 1298 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1300, Set: 53}}},                                                                          // 1299 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1301, Set: 52}}},                                                                          // 1300 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1320, Callee: 386}}},                                                                        // 1301 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1303, Set: 54}}},                                                                          // 1302 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1304, Set: 52}}},                                                                          // 1303 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1305, Callee: 386}}},                                                                        // 1304 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1306, Set: 29}}},                                                                          // 1305 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1307, Callee: 385}}},                                                                        // 1306 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1320}}},                                                                                     // 1307 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1309, Set: 2}}},                                                                           // 1308 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1310, Set: 52}}},                                                                          // 1309 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1317, Callee: 386}}},                                                                        // 1310 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1312, Set: 56}}},                                                                          // 1311 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1318, Set: 44}}},                                                                          // 1312 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 16}}},                                                                          // 1313 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1318, Callee: 43}}},                                                                         // 1314 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1316, Set: 53}}},                                                                          // 1315 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1318, Set: 66}}},                                                                          // 1316 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1311}, {Kind: Step, Target: 1313}, {Kind: Step, Target: 1315}}},                             // 1317 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1320}}},                                                                                     // 1318 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1298}, {Kind: Step, Target: 1299}, {Kind: Step, Target: 1302}, {Kind: Step, Target: 1308}}}, // 1319 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1320 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1322, Set: 70}}},                                                                          // 1321 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1323, Callee: 383}}},                                                                        // 1322 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1331, Set: 31}}},                                                                          // 1323 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 50}}},                                                                         // 1324 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 51}}},                                                                         // 1325 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 52}}},                                                                         // 1326 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 53}}},                                                                         // 1327 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 54}}},                                                                         // 1328 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 55}}},                                                                         // 1329 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 56}}},                                                                         // 1330 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1324}, {Kind: Step, Target: 1325}, {Kind: Step, Target: 1326}, {Kind: Step, Target: 1327}, {Kind: Step, Target: 1328}, {Kind: Step, Target: 1329}, {Kind: Step, Target: 1330}}}, // 1331 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                           // 1332 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1334, Set: 58}}},                                              // 1333 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1335, Set: 68}}},                                              // 1334 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1336, Set: 40}}},                                              // 1335 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1337, Callee: 388}}},                                            // 1336 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1338, Set: 29}}},                                              // 1337 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1339, Set: 40}}},                                              // 1338 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1341, Callee: 387}}},                                            // 1339 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1342, Callee: 62}}},                                             // 1340 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1340}, {Kind: Step, Target: 1342}}},                             // 1341 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                          // 1342 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1344, Set: 58}}},                                              // 1343 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 69}}},                                              // 1344 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1346, Set: 40}}},                                              // 1345 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1347, Callee: 389}}},                                            // 1346 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 29}}},                                              // 1347 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1349, Set: 40}}},                                              // 1348 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1351, Callee: 387}}},                                            // 1349 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1352, Callee: 62}}},                                             // 1350 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1350}, {Kind: Step, Target: 1352}}},                             // 1351 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                          // 1352 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1354, Set: 58}}},                                              // 1353 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 60}}},                                              // 1354 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1356, Set: 40}}},                                              // 1355 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1357, Callee: 390}}},                                            // 1356 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1358, Set: 29}}},                                              // 1357 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1359, Set: 40}}},                                              // 1358 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1361, Callee: 387}}},                                            // 1359 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1362, Callee: 62}}},                                             // 1360 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1360}, {Kind: Step, Target: 1362}}},                             // 1361 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                          // 1362 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1364, Set: 71}}},                                              // 1363 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1365, Set: 29}}},                                              // 1364 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1366, Set: 40}}},                                              // 1365 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1367, Callee: 387}}},                                            // 1366 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1369, Callee: 58}}},                                             // 1367 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1370, Callee: 62}}},                                             // 1368 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1368}, {Kind: Step, Target: 1370}}},                             // 1369 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                          // 1370 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1372, Set: 72}}},                                              // 1371 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1373, Set: 73}}},                                              // 1372 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1374, Callee: 170}}},                                            // 1373 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1375, Callee: 175}}},                                            // 1374 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1376, Set: 74}}},                                              // 1375 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1377, Set: 21}}},                                              // 1376 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1378, Set: 29}}},                                              // 1377 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 40}}},                                              // 1378 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1380, Callee: 387}}},                                            // 1379 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1382, Callee: 58}}},                                             // 1380 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1383, Callee: 62}}},                                             // 1381 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1381}, {Kind: Step, Target: 1383}}},                             // 1382 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                          // 1383 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1385, Set: 75}}},                                              // 1384 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1386, Set: 29}}},                                              // 1385 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 40}}},                                              // 1386 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1388, Callee: 387}}},                                            // 1387 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                          // 1388 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1390, Callee: 57}}},                                             // 1389 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 29}}},                                              // 1390 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 40}}},                                              // 1391 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1394, Callee: 387}}},                                            // 1392 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1395, Callee: 62}}},                                             // 1393 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1393}, {Kind: Step, Target: 1395}}},                             // 1394 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                          // 1395 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1399, Set: 76}}},                                              // 1396 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1398, Set: 77}}},                                              // 1397 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1400, Set: 21}}},                                              // 1398 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1397}, {Kind: Step, Target: 1400}}},                             // 1399 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1403}}},                                                         // 1400 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1402, Set: 78}}},                                              // 1401 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1404, Set: 79}}},                                              // 1402 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1401}, {Kind: Step, Target: 1404}}},                             // 1403 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1408}}},                                                         // 1404 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1408, Set: 80}}},                                              // 1405 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1408, Set: 81}}},                                              // 1406 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1396}, {Kind: Step, Target: 1405}, {Kind: Step, Target: 1406}}}, // 1407 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                          // 1408 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1410, Set: 6}}},                                               // 1409 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1411, Set: 82}}},                                              // 1410 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 83}}},                                              // 1411 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1414, Callee: 59}}},                                             // 1412 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1415, Callee: 60}}},                                             // 1413 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1413}, {Kind: Step, Target: 1415}}},                             // 1414 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1418}}},                                                         // 1415 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1418, Callee: 60}}},                                             // 1416 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1412}, {Kind: Step, Target: 1416}}},                             // 1417 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1420}}},                                                         // 1418 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1421, Callee: 61}}},                                             // 1419 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1419}, {Kind: Step, Target: 1421}}},                             // 1420 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                          // 1421 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 33}}},                                              // 1422 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1424, Set: 84}}},                                              // 1423 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1425, Set: 21}}},                                              // 1424 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                          // 1425 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1427, Set: 33}}},                                              // 1426 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 85}}},                                              // 1427 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 21}}},                                              // 1428 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                          // 1429 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1431, Set: 86}}},                                              // 1430 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1432, Set: 87}}},                                              // 1431 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1433, Callee: 162}}},                                            // 1432 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                          // 1433 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1435, Set: 88}}},                                              // 1434 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1440, Callee: 63}}},                                             // 1435 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1437, Set: 42}}},                                              // 1436 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1439, Callee: 63}}},                                             // 1437 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1436}}},                                                         // 1438 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1442}}},                                                         // 1439 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1438}, {Kind: Step, Target: 1441}}},                             // 1440 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1444}}},                                                         // 1441 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1440}}},                                                         // 1442 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1445, Set: 42}}},                                              // 1443 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1443}, {Kind: Step, Target: 1445}}},                             // 1444 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                          // 1445 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1447, Callee: 386}}},                                            // 1446 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1448, Set: 89}}},                                              // 1447 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1449, Callee: 64}}},                                             // 1448 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                          // 1449 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1457, Set: 90}}},                                              // 1450 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1457, Set: 91}}},                                              // 1451 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1457, Set: 92}}},                                              // 1452 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1457, Set: 93}}},                                              // 1453 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 94}}},                                              // 1454 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1457, Callee: 163}}},                                            // 1455 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1450}, {Kind: Step, Target: 1451}, {Kind: Step, Target: 1452}, {Kind: Step, Target: 1453}, {Kind: Step, Target: 1454}}}, // 1456 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1457 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 95}}},                  // 1458 createResource
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1460, Callee: 383}}},                // 1459 createResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1460 createResource
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1463, Set: 95}}},                  // 1461 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1464, Callee: 159}}},                // 1462 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1462}, {Kind: Step, Target: 1464}}}, // 1463 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1465}}},                             // 1464 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1466, Callee: 392}}},                // 1465 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1466 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1468, Set: 96}}},                  // 1467 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1469, Set: 95}}},                  // 1468 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1470, Callee: 392}}},                // 1469 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1471, Set: 97}}},                  // 1470 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1472, Set: 21}}},                  // 1471 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1472 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1474, Set: 98}}},                  // 1473 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1475, Set: 95}}},                  // 1474 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1476, Callee: 392}}},                // 1475 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1477, Set: 29}}},                  // 1476 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1487, Callee: 171}}},                // 1477 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1479, Set: 39}}},                  // 1478 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1484, Callee: 69}}},                 // 1479 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 42}}},                  // 1480 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1483, Callee: 69}}},                 // 1481 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1480}}},                             // 1482 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1486}}},                             // 1483 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1482}, {Kind: Step, Target: 1485}}}, // 1484 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1488}}},                             // 1485 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1484}}},                             // 1486 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1478}, {Kind: Step, Target: 1488}}}, // 1487 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1488 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 99}}},                  // 1489 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1507, Callee: 394}}},                // 1490 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 70}}},                  // 1491 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1507, Callee: 391}}},                // 1492 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1494, Set: 100}}},                 // 1493 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 101}}},                 // 1494 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1507, Callee: 396}}},                // 1495 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1497, Set: 102}}},                 // 1496 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1507, Callee: 407}}},                // 1497 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1499, Set: 103}}},                 // 1498 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1500, Set: 104}}},                 // 1499 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1507, Callee: 408}}},                // 1500 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1502, Set: 105}}},                 // 1501 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1503, Set: 106}}},                 // 1502 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1507, Callee: 412}}},                // 1503 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1505, Set: 107}}},                 // 1504 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1507, Callee: 393}}},                // 1505 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1489}, {Kind: Step, Target: 1491}, {Kind: Step, Target: 1493}, {Kind: Step, Target: 1496}, {Kind: Step, Target: 1498}, {Kind: Step, Target: 1501}, {Kind: Step, Target: 1504}}}, // 1506 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                                                          // 1507 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1509, Set: 99}}},                                              // 1508 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1510, Callee: 383}}},                                            // 1509 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1515, Callee: 172}}},                                            // 1510 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1512, Set: 42}}},                                              // 1511 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1514, Callee: 172}}},                                            // 1512 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1511}}},                                                         // 1513 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1517}}},                                                         // 1514 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1513}, {Kind: Step, Target: 1516}}},                             // 1515 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1519}}},                                                         // 1516 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1515}}},                                                         // 1517 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1520, Callee: 71}}},                                             // 1518 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1518}, {Kind: Step, Target: 1520}}},                             // 1519 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1520 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1522, Set: 6}}},                                               // 1521 withTls
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1523, Set: 108}}},                                             // 1522 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1525, Callee: 392}}},                                            // 1523 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1526, Callee: 171}}},                                            // 1524 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1524}, {Kind: Step, Target: 1526}}},                             // 1525 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1526 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 109}}},                                             // 1527 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1529, Callee: 383}}},                                            // 1528 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1530, Set: 33}}},                                              // 1529 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1531, Callee: 394}}},                                            // 1530 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1532, Set: 63}}},                                              // 1531 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1533, Callee: 76}}},                                             // 1532 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 55}}},                                              // 1533 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1540, Set: 110}}},                                             // 1534 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1537, Set: 111}}},                                             // 1535 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1538, Callee: 75}}},                                             // 1536 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1536}, {Kind: Step, Target: 1538}}},                             // 1537 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1540}}},                                                         // 1538 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1534}, {Kind: Step, Target: 1535}}},                             // 1539 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1542}}},                                                         // 1540 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1543, Callee: 73}}},                                             // 1541 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1541}, {Kind: Step, Target: 1543}}},                             // 1542 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1543 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1560, Set: 10}}},                                              // 1544 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1555, Set: 36}}},                                              // 1545 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1547, Set: 31}}},                                              // 1546 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1552, Callee: 416}}},                                            // 1547 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1549, Set: 42}}},                                              // 1548 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1551, Callee: 416}}},                                            // 1549 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1548}}},                                                         // 1550 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1554}}},                                                         // 1551 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1550}, {Kind: Step, Target: 1553}}},                             // 1552 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1556}}},                                                         // 1553 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1552}}},                                                         // 1554 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1546}, {Kind: Step, Target: 1556}}},                             // 1555 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1561}}},                                                         // 1556 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1558, Set: 107}}},                                             // 1557 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1561, Set: 112}}},                                             // 1558 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1561, Callee: 74}}},                                             // 1559 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1545}, {Kind: Step, Target: 1557}, {Kind: Step, Target: 1559}}}, // 1560 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1561 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1563, Set: 113}}},                                             // 1562 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1564, Set: 79}}},                                              // 1563 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1565, Set: 21}}},                                              // 1564 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1566, Set: 114}}},                                             // 1565 signature
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1567, Callee: 168}}},                                            // 1566 signature
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1567 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 6}}},                                               // 1568 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 100}}},                                             // 1569 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1571, Set: 101}}},                                             // 1570 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1572, Callee: 396}}},                                            // 1571 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1572 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1574, Set: 21}}},                                              // 1573 path
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1574 path
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1576, Set: 100}}},                                             // 1575 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1577, Set: 101}}},                                             // 1576 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1578, Callee: 383}}},                                            // 1577 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1579, Set: 115}}},                                             // 1578 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1581, Callee: 78}}},                                             // 1579 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1582, Callee: 81}}},                                             // 1580 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1580}, {Kind: Step, Target: 1582}}},                             // 1581 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1583}}},                                                         // 1582 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1584, Set: 33}}},                                              // 1583 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1587, Set: 116}}},                                             // 1584 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1586, Set: 117}}},                                             // 1585 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1588, Set: 118}}},                                             // 1586 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1585}, {Kind: Step, Target: 1588}}},                             // 1587 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1590}}},                                                         // 1588 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1591, Callee: 79}}},                                             // 1589 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1589}}},                                                         // 1590 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1592}}},                                                         // 1591 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1590}, {Kind: Step, Target: 1593}}},                             // 1592 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1594}}},                                                         // 1593 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1595, Set: 119}}},                                             // 1594 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1596, Callee: 164}}},                                            // 1595 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1596 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 68}}},                                              // 1597 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 120}}},                                             // 1598 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 121}}},                                             // 1599 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 122}}},                                             // 1600 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 69}}},                                              // 1601 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 123}}},                                             // 1602 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 72}}},                                              // 1603 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1605, Set: 73}}},                                              // 1604 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1606, Callee: 170}}},                                            // 1605 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1607, Callee: 175}}},                                            // 1606 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1608, Set: 124}}},                                             // 1607 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1609, Set: 74}}},                                              // 1608 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1610, Set: 21}}},                                              // 1609 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1611, Set: 125}}},                                             // 1610 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 74}}},                                              // 1611 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1613, Set: 21}}},                                              // 1612 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1615}}},                                                         // 1613 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1597}, {Kind: Step, Target: 1598}, {Kind: Step, Target: 1599}, {Kind: Step, Target: 1600}, {Kind: Step, Target: 1601}, {Kind: Step, Target: 1602}, {Kind: Step, Target: 1603}}}, // 1614 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1615 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1617, Set: 124}}},                 // 1616 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1618, Set: 82}}},                  // 1617 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1633, Callee: 82}}},                 // 1618 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1620, Set: 125}}},                 // 1619 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1621, Set: 82}}},                  // 1620 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1623, Callee: 82}}},                 // 1621 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1624, Callee: 81}}},                 // 1622 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1622}, {Kind: Step, Target: 1624}}}, // 1623 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1626}}},                             // 1624 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1627, Callee: 80}}},                 // 1625 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1625}, {Kind: Step, Target: 1627}}}, // 1626 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1630}}},                             // 1627 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1629, Set: 117}}},                 // 1628 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1631, Set: 118}}},                 // 1629 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1628}, {Kind: Step, Target: 1631}}}, // 1630 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1633}}},                             // 1631 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1616}, {Kind: Step, Target: 1619}}}, // 1632 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1633 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1635, Set: 126}}},                 // 1634 capture
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1636, Set: 21}}},                  // 1635 capture
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1636 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1638, Set: 127}}},                 // 1637 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1639, Set: 82}}},                  // 1638 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1640, Callee: 82}}},                 // 1639 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1640 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 21}}},                  // 1641 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1643, Set: 42}}},                  // 1642 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1645, Set: 21}}},                  // 1643 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1642}}},                             // 1644 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1648}}},                             // 1645 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1644}, {Kind: Step, Target: 1647}}}, // 1646 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1647 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1646}}},                             // 1648 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 128}}},                 // 1649 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1654, Callee: 383}}},                // 1650 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1652, Set: 40}}},                  // 1651 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1655, Callee: 387}}},                // 1652 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1655, Callee: 29}}},                 // 1653 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1651}, {Kind: Step, Target: 1653}}}, // 1654 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1656}}},                             // 1655 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1657, Set: 129}}},                 // 1656 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1659, Callee: 164}}},                // 1657 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1660, Callee: 84}}},                 // 1658 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1658}, {Kind: Step, Target: 1660}}}, // 1659 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1662}}},                             // 1660 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1663, Callee: 85}}},                 // 1661 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1661}, {Kind: Step, Target: 1663}}}, // 1662 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1663 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1665, Set: 130}}},                 // 1664 partitions
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1666, Callee: 162}}},                // 1665 partitions
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1666 partitions
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1668, Set: 86}}},                  // 1667 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1669, Set: 131}}},                 // 1668 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1670, Callee: 162}}},                // 1669 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1671, Set: 132}}},                 // 1670 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 133}}},                 // 1671 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1672 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 128}}},                 // 1673 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1675, Callee: 397}}},                // 1674 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1676, Callee: 87}}},                 // 1675 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1676 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1678, Set: 16}}},                  // 1677 branchOperation
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1679, Callee: 84}}},                 // 1678 branchOperation
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1679 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 134}}},                 // 1680 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1685, Callee: 384}}},                // 1681 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 40}}},                  // 1682 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1686, Callee: 387}}},                // 1683 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1686, Callee: 29}}},                 // 1684 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1682}, {Kind: Step, Target: 1684}}}, // 1685 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1688}}},                             // 1686 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1689, Callee: 183}}},                // 1687 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1687}, {Kind: Step, Target: 1689}}}, // 1688 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1692}}},                             // 1689 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1691, Set: 135}}},                 // 1690 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1693, Callee: 162}}},                // 1691 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1690}, {Kind: Step, Target: 1693}}}, // 1692 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1695}}},                             // 1693 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1696, Callee: 89}}},                 // 1694 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1694}, {Kind: Step, Target: 1696}}}, // 1695 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1696 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1698, Set: 6}}},                   // 1697 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 136}}},                 // 1698 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1700, Set: 137}}},                 // 1699 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1701, Set: 138}}},                 // 1700 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1702, Set: 139}}},                 // 1701 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1703, Set: 140}}},                 // 1702 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1703 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1705, Set: 134}}},                 // 1704 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1706, Callee: 398}}},                // 1705 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1711, Callee: 91}}},                 // 1706 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1708, Set: 42}}},                  // 1707 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1710, Callee: 91}}},                 // 1708 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1707}}},                             // 1709 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1713}}},                             // 1710 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1709}, {Kind: Step, Target: 1712}}}, // 1711 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1712 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1711}}},                             // 1713 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1715, Set: 16}}},                  // 1714 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1716, Set: 135}}},                 // 1715 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1732, Callee: 162}}},                // 1716 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1718, Set: 16}}},                  // 1717 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1719, Set: 40}}},                  // 1718 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1732, Callee: 387}}},                // 1719 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1721, Set: 16}}},                  // 1720 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1732, Callee: 183}}},                // 1721 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1723, Set: 16}}},                  // 1722 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1724, Set: 136}}},                 // 1723 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1725, Set: 137}}},                 // 1724 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 138}}},                 // 1725 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1727, Set: 139}}},                 // 1726 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1732, Set: 140}}},                 // 1727 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1729, Set: 53}}},                  // 1728 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1730, Set: 136}}},                 // 1729 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1732, Set: 137}}},                 // 1730 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1714}, {Kind: Step, Target: 1717}, {Kind: Step, Target: 1720}, {Kind: Step, Target: 1722}, {Kind: Step, Target: 1728}}}, // 1731 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1732 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 107}}},                 // 1733 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1735, Callee: 383}}},                // 1734 createClient
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1736, Set: 55}}},                  // 1735 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1738, Callee: 93}}},                 // 1736 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1739, Callee: 94}}},                 // 1737 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1737}, {Kind: Step, Target: 1739}}}, // 1738 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1740}}},                             // 1739 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1741, Callee: 175}}},                // 1740 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1741 createClient
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 141}}},                 // 1742 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 142}}},                 // 1743 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 143}}},                 // 1744 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 110}}},                 // 1745 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 144}}},                 // 1746 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 145}}},                 // 1747 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 146}}},                 // 1748 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 147}}},                 // 1749 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 148}}},                 // 1750 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 149}}},                 // 1751 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 150}}},                 // 1752 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 151}}},                 // 1753 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 152}}},                 // 1754 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 153}}},                 // 1755 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 154}}},                 // 1756 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 155}}},                 // 1757 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 156}}},                 // 1758 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 157}}},                 // 1759 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 158}}},                 // 1760 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 75}}},                  // 1761 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 159}}},                 // 1762 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1765, Set: 111}}},                 // 1763 clientType
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1766, Callee: 75}}},                 // 1764 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1764}, {Kind: Step, Target: 1766}}}, // 1765 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1768}}},                             // 1766 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1742}, {Kind: Step, Target: 1743}, {Kind: Step, Target: 1744}, {Kind: Step, Target: 1745}, {Kind: Step, Target: 1746}, {Kind: Step, Target: 1747}, {Kind: Step, Target: 1748}, {Kind: Step, Target: 1749}, {Kind: Step, Target: 1750}, {Kind: Step, Target: 1751}, {Kind: Step, Target: 1752}, {Kind: Step, Target: 1753}, {Kind: Step, Target: 1754}, {Kind: Step, Target: 1755}, {Kind: Step, Target: 1756}, {Kind: Step, Target: 1757}, {Kind: Step, Target: 1758}, {Kind: Step, Target: 1759}, {Kind: Step, Target: 1760}, {Kind: Step, Target: 1761}, {Kind: Step, Target: 1762}, {Kind: Step, Target: 1763}}}, // 1767 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1768 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1770, Set: 160}}},                 // 1769 mount
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1772, Callee: 392}}},                // 1770 mount
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1773, Callee: 171}}},                // 1771 mount
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1771}, {Kind: Step, Target: 1773}}}, // 1772 mount
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1773 mount
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1775, Set: 9}}},                   // 1774 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1776, Callee: 383}}},                // 1775 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1777, Set: 31}}},                  // 1776 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1778, Callee: 96}}},                 // 1777 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 29}}},                  // 1778 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1780, Callee: 97}}},                 // 1779 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1783, Callee: 10}}},                 // 1780 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1782, Set: 161}}},                 // 1781 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1784, Callee: 162}}},                // 1782 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1781}, {Kind: Step, Target: 1784}}}, // 1783 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1784 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1790, Callee: 414}}},                // 1785 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1787, Set: 42}}},                  // 1786 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1789, Callee: 414}}},                // 1787 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1786}}},                             // 1788 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1792}}},                             // 1789 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1788}, {Kind: Step, Target: 1791}}}, // 1790 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1791 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1790}}},                             // 1792 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1798, Callee: 414}}},                // 1793 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 42}}},                  // 1794 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1797, Callee: 414}}},                // 1795 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1794}}},                             // 1796 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1800}}},                             // 1797 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1796}, {Kind: Step, Target: 1799}}}, // 1798 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1799 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1798}}},                             // 1800 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 9}}},                   // 1801 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1803, Callee: 411}}},                // 1802 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1808, Callee: 99}}},                 // 1803 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1805, Set: 42}}},                  // 1804 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 99}}},                 // 1805 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1804}}},                             // 1806 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1810}}},                             // 1807 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1806}, {Kind: Step, Target: 1809}}}, // 1808 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1809 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1808}}},                             // 1810 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1812, Set: 16}}},                  // 1811 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1813, Set: 162}}},                 // 1812 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1829, Callee: 10}}},                 // 1813 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1815, Set: 16}}},                  // 1814 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1816, Set: 161}}},                 // 1815 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1829, Callee: 162}}},                // 1816 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1818, Set: 53}}},                  // 1817 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1829, Set: 161}}},                 // 1818 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1820, Set: 16}}},                  // 1819 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1821, Set: 31}}},                  // 1820 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1822, Callee: 96}}},                 // 1821 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1823, Set: 29}}},                  // 1822 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1824, Callee: 97}}},                 // 1823 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1829}}},                             // 1824 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 54}}},                  // 1825 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1827, Set: 29}}},                  // 1826 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1829, Callee: 383}}},                // 1827 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1811}, {Kind: Step, Target: 1814}, {Kind: Step, Target: 1817}, {Kind: Step, Target: 1819}, {Kind: Step, Target: 1825}}}, // 1828 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1829 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1831, Set: 105}}},                 // 1830 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1832, Set: 106}}},                 // 1831 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1833, Callee: 383}}},                // 1832 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1834, Set: 163}}},                 // 1833 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1835, Callee: 386}}},                // 1834 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1836, Set: 31}}},                  // 1835 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1837, Callee: 170}}},                // 1836 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1838, Set: 63}}},                  // 1837 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1839, Set: 21}}},                  // 1838 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1840, Callee: 281}}},                // 1839 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1840 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1842, Set: 164}}},                 // 1841 lookup
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 412}}},                // 1842 lookup
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1844, Set: 163}}},                 // 1843 lookup
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1845, Callee: 169}}},                // 1844 lookup
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1845 lookup
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 165}}},                 // 1846 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1848, Callee: 383}}},                // 1847 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 166}}},                 // 1848 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 41}}},                  // 1849 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1855, Callee: 103}}},                // 1850 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1852, Set: 42}}},                  // 1851 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1854, Callee: 103}}},                // 1852 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1851}}},                             // 1853 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1857}}},                             // 1854 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1853}, {Kind: Step, Target: 1856}}}, // 1855 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1858}}},                             // 1856 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1855}}},                             // 1857 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1859, Set: 43}}},                  // 1858 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1860, Set: 167}}},                 // 1859 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1862, Callee: 32}}},                 // 1860 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 44}}},                  // 1861 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1861}, {Kind: Step, Target: 1863}}}, // 1862 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1865}}},                             // 1863 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 168}}},                 // 1864 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1864}, {Kind: Step, Target: 1866}}}, // 1865 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1867}}},                             // 1866 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1868, Set: 89}}},                  // 1867 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1869, Callee: 138}}},                // 1868 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1897}}},                             // 1869 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1871, Set: 165}}},                 // 1870 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 383}}},                // 1871 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1873, Set: 6}}},                   // 1872 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1874, Set: 169}}},                 // 1873 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1875, Set: 166}}},                 // 1874 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1876, Set: 41}}},                  // 1875 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1881, Callee: 103}}},                // 1876 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1878, Set: 42}}},                  // 1877 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1880, Callee: 103}}},                // 1878 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1877}}},                             // 1879 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1883}}},                             // 1880 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1879}, {Kind: Step, Target: 1882}}}, // 1881 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1884}}},                             // 1882 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1881}}},                             // 1883 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1885, Set: 43}}},                  // 1884 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1886, Set: 167}}},                 // 1885 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1888, Callee: 32}}},                 // 1886 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1889, Set: 44}}},                  // 1887 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1887}, {Kind: Step, Target: 1889}}}, // 1888 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1891}}},                             // 1889 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1892, Set: 168}}},                 // 1890 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1890}, {Kind: Step, Target: 1892}}}, // 1891 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1893}}},                             // 1892 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1894, Set: 170}}},                 // 1893 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1895, Set: 21}}},                  // 1894 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1897}}},                             // 1895 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1846}, {Kind: Step, Target: 1870}}}, // 1896 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1897 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1899, Callee: 383}}},                // 1898 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1901, Callee: 32}}},                 // 1899 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 44}}},                  // 1900 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1900}, {Kind: Step, Target: 1902}}}, // 1901 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1902 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1904, Set: 171}}},                 // 1903 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1905, Callee: 383}}},                // 1904 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 29}}},                  // 1905 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 398}}},                // 1906 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1909, Set: 172}}},                 // 1907 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1907}, {Kind: Step, Target: 1909}}}, // 1908 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1911}}},                             // 1909 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 105}}},                // 1910 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1910}, {Kind: Step, Target: 1912}}}, // 1911 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1914}}},                             // 1912 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1915, Callee: 182}}},                // 1913 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1913}, {Kind: Step, Target: 1915}}}, // 1914 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1915 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1917, Set: 173}}},                 // 1916 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1918, Set: 174}}},                 // 1917 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1919, Set: 23}}},                  // 1918 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1920, Set: 24}}},                  // 1919 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1920 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1922, Set: 175}}},                 // 1921 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1923, Set: 171}}},                 // 1922 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1924, Callee: 418}}},                // 1923 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1924 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1927, Set: 53}}},                  // 1925 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1928, Callee: 159}}},                // 1926 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1926}, {Kind: Step, Target: 1928}}}, // 1927 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1935}}},                             // 1928 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 121}}},                // 1929 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 108}}},                // 1930 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 20}}},                 // 1931 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 26}}},                 // 1932 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 19}}},                 // 1933 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 66}}},                 // 1934 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1929}, {Kind: Step, Target: 1930}, {Kind: Step, Target: 1931}, {Kind: Step, Target: 1932}, {Kind: Step, Target: 1933}, {Kind: Step, Target: 1934}}}, // 1935 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1936 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1939, Set: 40}}},                  // 1937 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1940, Callee: 159}}},                // 1938 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1938}, {Kind: Step, Target: 1940}}}, // 1939 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1941}}},                             // 1940 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 387}}},                // 1941 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1943, Set: 58}}},                  // 1942 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1944, Set: 68}}},                  // 1943 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1946, Set: 40}}},                  // 1944 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1947, Callee: 159}}},                // 1945 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1945}, {Kind: Step, Target: 1947}}}, // 1946 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1948}}},                             // 1947 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 388}}},                // 1948 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1950, Set: 58}}},                  // 1949 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 69}}},                  // 1950 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1953, Set: 40}}},                  // 1951 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1954, Callee: 159}}},                // 1952 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1952}, {Kind: Step, Target: 1954}}}, // 1953 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1955}}},                             // 1954 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 389}}},                // 1955 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1957, Set: 58}}},                  // 1956 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1958, Set: 60}}},                  // 1957 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1960, Set: 40}}},                  // 1958 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1961, Callee: 159}}},                // 1959 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1959}, {Kind: Step, Target: 1961}}}, // 1960 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1962}}},                             // 1961 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 390}}},                // 1962 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1965, Set: 70}}},                  // 1963 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 159}}},                // 1964 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1964}, {Kind: Step, Target: 1966}}}, // 1965 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1967}}},                             // 1966 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 391}}},                // 1967 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1970, Set: 107}}},                 // 1968 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1971, Callee: 159}}},                // 1969 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1969}, {Kind: Step, Target: 1971}}}, // 1970 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1972}}},                             // 1971 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 393}}},                // 1972 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1975, Set: 99}}},                  // 1973 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1976, Callee: 159}}},                // 1974 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1974}, {Kind: Step, Target: 1976}}}, // 1975 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1977}}},                             // 1976 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 394}}},                // 1977 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1980, Set: 109}}},                 // 1978 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1981, Callee: 159}}},                // 1979 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1979}, {Kind: Step, Target: 1981}}}, // 1980 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1982}}},                             // 1981 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 395}}},                // 1982 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 128}}},                 // 1983 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1986, Callee: 159}}},                // 1984 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1984}, {Kind: Step, Target: 1986}}}, // 1985 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1987}}},                             // 1986 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 397}}},                // 1987 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1990, Set: 134}}},                 // 1988 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1991, Callee: 159}}},                // 1989 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1989}, {Kind: Step, Target: 1991}}}, // 1990 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1992}}},                             // 1991 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 398}}},                // 1992 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1995, Callee: 324}}},                // 1993 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1993}, {Kind: Step, Target: 1995}}}, // 1994 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1996}}},                             // 1995 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 176}}},                 // 1996 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1999, Callee: 159}}},                // 1997 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1997}, {Kind: Step, Target: 1999}}}, // 1998 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2000}}},                             // 1999 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 399}}},                // 2000 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2003, Set: 177}}},                 // 2001 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2004, Callee: 159}}},                // 2002 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2002}, {Kind: Step, Target: 2004}}}, // 2003 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2005}}},                             // 2004 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 401}}},                // 2005 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2008, Set: 178}}},                 // 2006 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2009, Callee: 159}}},                // 2007 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2007}, {Kind: Step, Target: 2009}}}, // 2008 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2010}}},                             // 2009 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 402}}},                // 2010 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2012, Set: 179}}},                 // 2011 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2014, Set: 104}}},                 // 2012 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2015, Callee: 159}}},                // 2013 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2013}, {Kind: Step, Target: 2015}}}, // 2014 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2016}}},                             // 2015 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 404}}},                // 2016 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2019, Set: 180}}},                 // 2017 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2020, Callee: 159}}},                // 2018 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2018}, {Kind: Step, Target: 2020}}}, // 2019 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2021}}},                             // 2020 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 410}}},                // 2021 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2023, Set: 100}}},                 // 2022 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2025, Set: 101}}},                 // 2023 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2026, Callee: 159}}},                // 2024 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2024}, {Kind: Step, Target: 2026}}}, // 2025 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2027}}},                             // 2026 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 396}}},                // 2027 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2030, Set: 181}}},                 // 2028 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 159}}},                // 2029 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2029}, {Kind: Step, Target: 2031}}}, // 2030 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2032}}},                             // 2031 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 400}}},                // 2032 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2035, Set: 182}}},                 // 2033 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 159}}},                // 2034 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2034}, {Kind: Step, Target: 2036}}}, // 2035 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2037}}},                             // 2036 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 403}}},                // 2037 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2040, Set: 183}}},                 // 2038 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2041, Callee: 159}}},                // 2039 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2039}, {Kind: Step, Target: 2041}}}, // 2040 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2042}}},                             // 2041 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 405}}},                // 2042 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2045, Set: 184}}},                 // 2043 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2046, Callee: 159}}},                // 2044 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2044}, {Kind: Step, Target: 2046}}}, // 2045 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2047}}},                             // 2046 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 406}}},                // 2047 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 102}}},                 // 2048 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2051, Callee: 159}}},                // 2049 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2049}, {Kind: Step, Target: 2051}}}, // 2050 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2052}}},                             // 2051 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 407}}},                // 2052 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2054, Set: 103}}},                 // 2053 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2056, Set: 104}}},                 // 2054 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2057, Callee: 159}}},                // 2055 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2055}, {Kind: Step, Target: 2057}}}, // 2056 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2058}}},                             // 2057 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 408}}},                // 2058 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2061, Set: 185}}},                 // 2059 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 159}}},                // 2060 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2060}, {Kind: Step, Target: 2062}}}, // 2061 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2063}}},                             // 2062 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 409}}},                // 2063 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 9}}},                   // 2064 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2067, Callee: 159}}},                // 2065 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2065}, {Kind: Step, Target: 2067}}}, // 2066 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2068}}},                             // 2067 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 411}}},                // 2068 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2070, Set: 105}}},                 // 2069 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2072, Set: 106}}},                 // 2070 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2073, Callee: 159}}},                // 2071 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2071}, {Kind: Step, Target: 2073}}}, // 2072 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2074}}},                             // 2073 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 412}}},                // 2074 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2077, Set: 165}}},                 // 2075 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2078, Callee: 159}}},                // 2076 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2076}, {Kind: Step, Target: 2078}}}, // 2077 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2079}}},                             // 2078 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 413}}},                // 2079 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1937}, {Kind: Step, Target: 1942}, {Kind: Step, Target: 1949}, {Kind: Step, Target: 1956}, {Kind: Step, Target: 1963}, {Kind: Step, Target: 1968}, {Kind: Step, Target: 1973}, {Kind: Step, Target: 1978}, {Kind: Step, Target: 1983}, {Kind: Step, Target: 1988}, {Kind: Step, Target: 1994}, {Kind: Step, Target: 2001}, {Kind: Step, Target: 2006}, {Kind: Step, Target: 2011}, {Kind: Step, Target: 2017}, {Kind: Step, Target: 2022}, {Kind: Step, Target: 2028}, {Kind: Step, Target: 2033}, {Kind: Step, Target: 2038}, {Kind: Step, Target: 2043}, {Kind: Step, Target: 2048}, {Kind: Step, Target: 2053}, {Kind: Step, Target: 2059}, {Kind: Step, Target: 2064}, {Kind: Step, Target: 2069}, {Kind: Step, Target: 2075}}}, // 2080 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2081 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2115, Set: 186}}},                 // 2082 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2084, Set: 1}}},                   // 2083 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 111}}},                // 2084 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 110}}},                // 2085 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 187}}},                 // 2086 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2089, Set: 188}}},                 // 2087 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2090, Callee: 117}}},                // 2088 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2088}, {Kind: Step, Target: 2090}}}, // 2089 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2116}}},                             // 2090 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2093, Set: 189}}},                 // 2091 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2094, Callee: 117}}},                // 2092 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2092}, {Kind: Step, Target: 2094}}}, // 2093 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2116}}},                             // 2094 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 190}}},                 // 2095 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 117}}},                // 2096 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2096}, {Kind: Step, Target: 2098}}}, // 2097 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2116}}},                             // 2098 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2100, Set: 34}}},                  // 2099 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2102, Set: 191}}},                 // 2100 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2103, Callee: 117}}},                // 2101 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2101}, {Kind: Step, Target: 2103}}}, // 2102 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2116}}},                             // 2103 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 192}}},                 // 2104 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 193}}},                 // 2105 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 194}}},                 // 2106 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 195}}},                 // 2107 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 196}}},                 // 2108 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 24}}},                 // 2109 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2111, Set: 134}}},                 // 2110 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 398}}},                // 2111 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2113, Set: 136}}},                 // 2112 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2114, Set: 137}}},                 // 2113 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2116}}},                             // 2114 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2083}, {Kind: Step, Target: 2085}, {Kind: Step, Target: 2086}, {Kind: Step, Target: 2087}, {Kind: Step, Target: 2091}, {Kind: Step, Target: 2095}, {Kind: Step, Target: 2099}, {Kind: Step, Target: 2104}, {Kind: Step, Target: 2105}, {Kind: Step, Target: 2106}, {Kind: Step, Target: 2107}, {Kind: Step, Target: 2108}, {Kind: Step, Target: 2109}, {Kind: Step, Target: 2110}}}, // 2115 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2116 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2118, Set: 1}}},                   // 2117 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2120, Set: 4}}},                   // 2118 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2121, Callee: 415}}},                // 2119 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2119}, {Kind: Step, Target: 2121}}}, // 2120 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2121 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2123, Set: 40}}},                  // 2122 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 387}}},                // 2123 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2125, Set: 58}}},                  // 2124 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2126, Set: 68}}},                  // 2125 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 40}}},                  // 2126 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 388}}},                // 2127 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2129, Set: 58}}},                  // 2128 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2130, Set: 69}}},                  // 2129 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2131, Set: 40}}},                  // 2130 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 389}}},                // 2131 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2133, Set: 58}}},                  // 2132 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2134, Set: 60}}},                  // 2133 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2135, Set: 40}}},                  // 2134 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 390}}},                // 2135 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2137, Set: 70}}},                  // 2136 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 391}}},                // 2137 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 107}}},                 // 2138 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 393}}},                // 2139 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2141, Set: 99}}},                  // 2140 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 394}}},                // 2141 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2143, Set: 109}}},                 // 2142 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 395}}},                // 2143 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2145, Set: 128}}},                 // 2144 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 397}}},                // 2145 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 134}}},                 // 2146 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 398}}},                // 2147 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2150, Callee: 324}}},                // 2148 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2148}, {Kind: Step, Target: 2150}}}, // 2149 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2151}}},                             // 2150 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2152, Set: 176}}},                 // 2151 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 399}}},                // 2152 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 177}}},                 // 2153 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 401}}},                // 2154 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 178}}},                 // 2155 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 402}}},                // 2156 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 179}}},                 // 2157 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2159, Set: 104}}},                 // 2158 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 404}}},                // 2159 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 180}}},                 // 2160 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 410}}},                // 2161 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2163, Set: 100}}},                 // 2162 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 101}}},                 // 2163 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 396}}},                // 2164 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2166, Set: 181}}},                 // 2165 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 400}}},                // 2166 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2168, Set: 182}}},                 // 2167 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 403}}},                // 2168 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2170, Set: 183}}},                 // 2169 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 405}}},                // 2170 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 184}}},                 // 2171 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 406}}},                // 2172 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2174, Set: 102}}},                 // 2173 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 407}}},                // 2174 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 103}}},                 // 2175 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 104}}},                 // 2176 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 408}}},                // 2177 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2179, Set: 185}}},                 // 2178 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 409}}},                // 2179 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2181, Set: 9}}},                   // 2180 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 411}}},                // 2181 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2183, Set: 105}}},                 // 2182 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2184, Set: 106}}},                 // 2183 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 412}}},                // 2184 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2186, Set: 165}}},                 // 2185 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 413}}},                // 2186 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2122}, {Kind: Step, Target: 2124}, {Kind: Step, Target: 2128}, {Kind: Step, Target: 2132}, {Kind: Step, Target: 2136}, {Kind: Step, Target: 2138}, {Kind: Step, Target: 2140}, {Kind: Step, Target: 2142}, {Kind: Step, Target: 2144}, {Kind: Step, Target: 2146}, {Kind: Step, Target: 2149}, {Kind: Step, Target: 2153}, {Kind: Step, Target: 2155}, {Kind: Step, Target: 2157}, {Kind: Step, Target: 2160}, {Kind: Step, Target: 2162}, {Kind: Step, Target: 2165}, {Kind: Step, Target: 2167}, {Kind: Step, Target: 2169}, {Kind: Step, Target: 2171}, {Kind: Step, Target: 2173}, {Kind: Step, Target: 2175}, {Kind: Step, Target: 2178}, {Kind: Step, Target: 2180}, {Kind: Step, Target: 2182}, {Kind: Step, Target: 2185}}}, // 2187 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2188 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2218, Set: 197}}},                 // 2189 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2219, Set: 4}}},                   // 2190 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2192, Set: 134}}},                 // 2191 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2194, Callee: 398}}},                // 2192 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2195, Callee: 114}}},                // 2193 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2193}, {Kind: Step, Target: 2195}}}, // 2194 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2219}}},                             // 2195 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 113}}},                // 2196 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2198, Set: 103}}},                 // 2197 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2199, Set: 104}}},                 // 2198 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2201, Callee: 408}}},                // 2199 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2202, Callee: 117}}},                // 2200 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2200}, {Kind: Step, Target: 2202}}}, // 2201 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2219}}},                             // 2202 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2204, Set: 95}}},                  // 2203 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2207, Callee: 392}}},                // 2204 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2206, Set: 97}}},                  // 2205 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2208, Callee: 162}}},                // 2206 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2205}, {Kind: Step, Target: 2208}}}, // 2207 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2219}}},                             // 2208 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 116}}},                // 2209 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2211, Set: 198}}},                 // 2210 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 124}}},                // 2211 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 122}}},                // 2212 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2214, Set: 199}}},                 // 2213 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2216, Set: 21}}},                  // 2214 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2217, Callee: 117}}},                // 2215 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2215}, {Kind: Step, Target: 2217}}}, // 2216 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2219}}},                             // 2217 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2190}, {Kind: Step, Target: 2191}, {Kind: Step, Target: 2196}, {Kind: Step, Target: 2197}, {Kind: Step, Target: 2203}, {Kind: Step, Target: 2209}, {Kind: Step, Target: 2210}, {Kind: Step, Target: 2212}, {Kind: Step, Target: 2213}}}, // 2218 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2219 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2222, Callee: 324}}},                // 2220 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2220}, {Kind: Step, Target: 2222}}}, // 2221 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2223}}},                             // 2222 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2224, Set: 176}}},                 // 2223 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 399}}},                // 2224 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2226, Set: 181}}},                 // 2225 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 400}}},                // 2226 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2228, Set: 109}}},                 // 2227 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 395}}},                // 2228 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2230, Set: 177}}},                 // 2229 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 401}}},                // 2230 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2232, Set: 178}}},                 // 2231 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 402}}},                // 2232 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2234, Set: 182}}},                 // 2233 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 403}}},                // 2234 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2236, Set: 183}}},                 // 2235 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 405}}},                // 2236 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2238, Set: 184}}},                 // 2237 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 406}}},                // 2238 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2240, Set: 180}}},                 // 2239 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 410}}},                // 2240 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2242, Set: 179}}},                 // 2241 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2243, Set: 104}}},                 // 2242 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 404}}},                // 2243 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2245, Set: 105}}},                 // 2244 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2246, Set: 106}}},                 // 2245 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 412}}},                // 2246 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2248, Set: 9}}},                   // 2247 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 411}}},                // 2248 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2250, Set: 165}}},                 // 2249 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 413}}},                // 2250 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2221}, {Kind: Step, Target: 2225}, {Kind: Step, Target: 2227}, {Kind: Step, Target: 2229}, {Kind: Step, Target: 2231}, {Kind: Step, Target: 2233}, {Kind: Step, Target: 2235}, {Kind: Step, Target: 2237}, {Kind: Step, Target: 2239}, {Kind: Step, Target: 2241}, {Kind: Step, Target: 2244}, {Kind: Step, Target: 2247}, {Kind: Step, Target: 2249}}}, // 2251 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2252 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2254, Set: 200}}},                 // 2253 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2263, Set: 41}}},                  // 2254 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2260, Callee: 115}}},                // 2255 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2257, Set: 42}}},                  // 2256 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2259, Callee: 115}}},                // 2257 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2256}}},                             // 2258 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2262}}},                             // 2259 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2258}, {Kind: Step, Target: 2261}}}, // 2260 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2264}}},                             // 2261 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2260}}},                             // 2262 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2255}, {Kind: Step, Target: 2264}}}, // 2263 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2265}}},                             // 2264 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2266, Set: 43}}},                  // 2265 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2266 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2268, Callee: 386}}},                // 2267 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2269, Set: 201}}},                 // 2268 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2270, Callee: 169}}},                // 2269 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2270 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 202}}},                 // 2271 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2274, Set: 21}}},                  // 2272 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2272}, {Kind: Step, Target: 2274}}}, // 2273 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2277}}},                             // 2274 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2276, Set: 203}}},                 // 2275 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2278, Callee: 162}}},                // 2276 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2275}, {Kind: Step, Target: 2278}}}, // 2277 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2280}}},                             // 2278 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2281, Callee: 117}}},                // 2279 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2279}, {Kind: Step, Target: 2281}}}, // 2280 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2281 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2283, Set: 115}}},                 // 2282 formatSelector
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 204}}},                 // 2283 formatSelector
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2284 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2286, Set: 205}}},                 // 2285 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2287, Set: 206}}},                 // 2286 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2288, Callee: 419}}},                // 2287 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2288 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2290, Set: 207}}},                 // 2289 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2291, Set: 206}}},                 // 2290 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2292, Callee: 419}}},                // 2291 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2292 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2294, Set: 208}}},                 // 2293 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2295, Set: 206}}},                 // 2294 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2296, Callee: 419}}},                // 2295 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2296 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2299, Set: 206}}},                 // 2297 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2300, Callee: 159}}},                // 2298 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2298}, {Kind: Step, Target: 2300}}}, // 2299 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2301}}},                             // 2300 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2302, Callee: 419}}},                // 2301 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2302 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2306, Set: 209}}},                 // 2303 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 4}}},                   // 2304 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2307, Callee: 415}}},                // 2305 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2304}, {Kind: Step, Target: 2307}}}, // 2306 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2307 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2309, Set: 210}}},                 // 2308 relocate
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2310, Callee: 124}}},                // 2309 relocate
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2310 relocate
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2316, Callee: 125}}},                // 2311 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2313, Set: 42}}},                  // 2312 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2315, Callee: 125}}},                // 2313 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2312}}},                             // 2314 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2318}}},                             // 2315 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2314}, {Kind: Step, Target: 2317}}}, // 2316 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2325}}},                             // 2317 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2316}}},                             // 2318 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2320, Set: 31}}},                  // 2319 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2321, Callee: 126}}},                // 2320 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 29}}},                  // 2321 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2323, Callee: 126}}},                // 2322 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2325}}},                             // 2323 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2311}, {Kind: Step, Target: 2319}}}, // 2324 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2326}}},                             // 2325 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2327, Set: 211}}},                 // 2326 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 206}}},                 // 2327 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2329, Callee: 419}}},                // 2328 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 127}}},                // 2329 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 42}}},                  // 2330 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2330}, {Kind: Step, Target: 2332}}}, // 2331 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2333}}},                             // 2332 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2334, Set: 39}}},                  // 2333 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2335, Callee: 128}}},                // 2334 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2336, Callee: 127}}},                // 2335 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2338}}},                             // 2336 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2331}}},                             // 2337 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2341}}},                             // 2338 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2337}, {Kind: Step, Target: 2340}}}, // 2339 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                              // 2340 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2339}}},                             // 2341 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 128}}},                // 2342 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2344, Set: 212}}},                 // 2343 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2346, Callee: 163}}},                // 2344 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2343}, {Kind: Step, Target: 2346}}}, // 2345 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                              // 2346 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2352, Callee: 128}}},                // 2347 members
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2349, Set: 42}}},                  // 2348 members
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2351, Callee: 128}}},                // 2349 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2348}}},                             // 2350 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2354}}},                             // 2351 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2350}, {Kind: Step, Target: 2353}}}, // 2352 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                              // 2353 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2352}}},                             // 2354 members
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2356, Set: 213}}},                 // 2355 preferences
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2357, Set: 214}}},                 // 2356 preferences
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                              // 2357 preferences
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2359, Set: 176}}},                 // 2358 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 399}}},                // 2359 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2361, Set: 181}}},                 // 2360 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 400}}},                // 2361 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2363, Set: 185}}},                 // 2362 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 409}}},                // 2363 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2365, Set: 177}}},                 // 2364 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 401}}},                // 2365 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2367, Set: 178}}},                 // 2366 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 402}}},                // 2367 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2369, Set: 183}}},                 // 2368 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 405}}},                // 2369 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2371, Set: 184}}},                 // 2370 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 406}}},                // 2371 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2373, Set: 182}}},                 // 2372 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 403}}},                // 2373 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 179}}},                 // 2374 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2376, Set: 104}}},                 // 2375 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 404}}},                // 2376 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2378, Set: 102}}},                 // 2377 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 407}}},                // 2378 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2380, Set: 103}}},                 // 2379 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2381, Set: 104}}},                 // 2380 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 408}}},                // 2381 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 180}}},                 // 2382 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 410}}},                // 2383 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2385, Set: 105}}},                 // 2384 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2386, Set: 106}}},                 // 2385 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 412}}},                // 2386 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2388, Set: 134}}},                 // 2387 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 398}}},                // 2388 member
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2358}, {Kind: Step, Target: 2360}, {Kind: Step, Target: 2362}, {Kind: Step, Target: 2364}, {Kind: Step, Target: 2366}, {Kind: Step, Target: 2368}, {Kind: Step, Target: 2370}, {Kind: Step, Target: 2372}, {Kind: Step, Target: 2374}, {Kind: Step, Target: 2377}, {Kind: Step, Target: 2379}, {Kind: Step, Target: 2382}, {Kind: Step, Target: 2384}, {Kind: Step, Target: 2387}}}, // 2389 member
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2390 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2392, Set: 215}}},                                                                         // 2391 useDomain
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2393, Callee: 415}}},                                                                        // 2392 useDomain
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2393 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2395, Set: 216}}},                                                                         // 2394 listDomains
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2396, Set: 217}}},                                                                         // 2395 listDomains
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2396 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2398, Set: 218}}},                                                                         // 2397 begin
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2398 begin
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2400, Set: 219}}},                                                                         // 2399 commit
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2400 commit
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2402, Set: 220}}},                                                                         // 2401 revert
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2402 revert
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2404, Set: 221}}},                                                                         // 2403 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2405, Set: 202}}},                                                                         // 2404 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2406, Set: 21}}},                                                                          // 2405 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2406 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2413, Set: 199}}},                                                                         // 2407 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2414, Set: 34}}},                                                                          // 2408 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2411, Set: 4}}},                                                                           // 2409 backup
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2412, Callee: 415}}},                                                                        // 2410 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2410}, {Kind: Step, Target: 2412}}},                                                         // 2411 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2414}}},                                                                                     // 2412 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2408}, {Kind: Step, Target: 2409}}},                                                         // 2413 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2415}}},                                                                                     // 2414 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 29}}},                                                                          // 2415 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2419, Set: 21}}},                                                                          // 2416 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2418, Set: 78}}},                                                                          // 2417 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2420, Set: 222}}},                                                                         // 2418 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2417}, {Kind: Step, Target: 2420}}},                                                         // 2419 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2427}}},                                                                                     // 2420 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 78}}},                                                                          // 2421 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2428, Set: 137}}},                                                                         // 2422 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 78}}},                                                                          // 2423 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2428, Set: 223}}},                                                                         // 2424 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2426, Set: 119}}},                                                                         // 2425 backup
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 164}}},                                                                        // 2426 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2421}, {Kind: Step, Target: 2423}, {Kind: Step, Target: 2425}, {Kind: Step, Target: 2428}}}, // 2427 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2428 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2430, Set: 224}}},                                                                         // 2429 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2431, Set: 34}}},                                                                          // 2430 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2432, Set: 31}}},                                                                          // 2431 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2434, Set: 21}}},                                                                          // 2432 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2435, Set: 18}}},                                                                          // 2433 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2433}, {Kind: Step, Target: 2435}}},                                                         // 2434 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2440}}},                                                                                     // 2435 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2437, Set: 33}}},                                                                          // 2436 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2438, Set: 225}}},                                                                         // 2437 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2439, Set: 26}}},                                                                          // 2438 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2441, Set: 226}}},                                                                         // 2439 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2436}, {Kind: Step, Target: 2441}}},                                                         // 2440 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2442}}},                                                                                     // 2441 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2458, Callee: 137}}},                                                                        // 2442 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2444, Set: 224}}},                                                                         // 2443 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2445, Set: 4}}},                                                                           // 2444 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2448, Callee: 383}}},                                                                        // 2445 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2447, Set: 89}}},                                                                          // 2446 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2449, Callee: 383}}},                                                                        // 2447 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2446}, {Kind: Step, Target: 2449}}},                                                         // 2448 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2450}}},                                                                                     // 2449 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2451, Set: 31}}},                                                                          // 2450 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2453, Set: 21}}},                                                                          // 2451 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2454, Set: 18}}},                                                                          // 2452 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2452}, {Kind: Step, Target: 2454}}},                                                         // 2453 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2455}}},                                                                                     // 2454 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2456, Callee: 137}}},                                                                        // 2455 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2458}}},                                                                                     // 2456 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2429}, {Kind: Step, Target: 2443}}},                                                         // 2457 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                                                      // 2458 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2460, Set: 227}}},                                                                         // 2459 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2462, Set: 228}}},                                                                         // 2460 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2459}, {Kind: Step, Target: 2462}}},                                                         // 2461 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2468}}},                                                                                     // 2462 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 78}}},                                                                          // 2463 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2469, Set: 137}}},                                                                         // 2464 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 78}}},                                                                          // 2465 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2467, Set: 229}}},                                                                         // 2466 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2469, Set: 230}}},                                                                         // 2467 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2463}, {Kind: Step, Target: 2465}, {Kind: Step, Target: 2469}}},                             // 2468 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                                                      // 2469 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2471}}},                                                                                     // 2470 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2472, Callee: 139}}},                                                                        // 2471 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2483}}},                                                                                     // 2472 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2474}}},                                                                                     // 2473 expr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 231}}},                                                                         // 2474 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2482, Callee: 138, Tight: true}}},                                                           // 2475 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2477}}},                                                                                     // 2476 expr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 232}}},                                                                         // 2477 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2482, Callee: 138, Tight: true}}},                                                           // 2478 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2480}}},                                                                                     // 2479 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2482, Callee: 140}}},                                                                        // 2480 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2473}, {Kind: Step, Target: 2476}, {Kind: Step, Target: 2479}}},                             // 2481 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2485}}},                                                                                     // 2482 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2481}, {Kind: Step, Target: 2484}}},                                                         // 2483 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                                                      // 2484 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2483}}},                                                                                     // 2485 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2487}}},                                                                                     // 2486 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2491, Callee: 141}}},                                                                        // 2487 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2489, Set: 233}}},                                                                         // 2488 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2491, Callee: 139, Tight: true}}},                                                           // 2489 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2486}, {Kind: Step, Target: 2488}}},                                                         // 2490 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2503}}},                                                                                     // 2491 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2493}}},                                                                                     // 2492 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2494, Set: 234}}},                                                                         // 2493 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2502, Callee: 139, Tight: true}}},                                                           // 2494 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2496}}},                                                                                     // 2495 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2497, Set: 235}}},                                                                         // 2496 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2502, Callee: 139, Tight: true}}},                                                           // 2497 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2499}}},                                                                                     // 2498 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2500, Set: 89}}},                                                                          // 2499 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2502, Callee: 157}}},                                                                        // 2500 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2492}, {Kind: Step, Target: 2495}, {Kind: Step, Target: 2498}}},                             // 2501 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2505}}},                                                                                     // 2502 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2501}, {Kind: Step, Target: 2504}}},                                                         // 2503 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                                                      // 2504 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2503}}},                                                                                     // 2505 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2507, Set: 236}}},                                                                         // 2506 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2559, Callee: 139}}},                                                                        // 2507 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2510, Set: 237}}},                                                                         // 2508 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2511, Set: 238}}},                                                                         // 2509 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2509}, {Kind: Step, Target: 2511}}},                                                         // 2510 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2512}}},                                                                                     // 2511 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2513, Set: 239}}},                                                                         // 2512 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2514, Set: 31}}},                                                                          // 2513 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2559, Callee: 139}}},                                                                        // 2514 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2517, Set: 238}}},                                                                         // 2515 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2515}, {Kind: Step, Target: 2517}}},                                                         // 2516 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2518}}},                                                                                     // 2517 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2519, Set: 240}}},                                                                         // 2518 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2559, Callee: 139}}},                                                                        // 2519 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2522, Set: 238}}},                                                                         // 2520 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2520}, {Kind: Step, Target: 2522}}},                                                         // 2521 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2523}}},                                                                                     // 2522 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2524, Set: 241}}},                                                                         // 2523 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2525, Callee: 139}}},                                                                        // 2524 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2526, Set: 231}}},                                                                         // 2525 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2527, Callee: 139}}},                                                                        // 2526 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2559}}},                                                                                     // 2527 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2530, Set: 237}}},                                                                         // 2528 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2531, Set: 238}}},                                                                         // 2529 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2529}, {Kind: Step, Target: 2531}}},                                                         // 2530 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2532}}},                                                                                     // 2531 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2535, Set: 242}}},                                                                         // 2532 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2534, Set: 89}}},                                                                          // 2533 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2536, Callee: 157}}},                                                                        // 2534 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2533}, {Kind: Step, Target: 2536}}},                                                         // 2535 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2559}}},                                                                                     // 2536 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2539, Set: 238}}},                                                                         // 2537 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2537}, {Kind: Step, Target: 2539}}},                                                         // 2538 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2540}}},                                                                                     // 2539 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2541, Set: 38}}},                                                                          // 2540 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2542, Set: 41}}},                                                                          // 2541 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2547, Callee: 138}}},                                                                        // 2542 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2544, Set: 42}}},                                                                          // 2543 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2546, Callee: 138}}},                                                                        // 2544 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2543}}},                                                                                     // 2545 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2549}}},                                                                                     // 2546 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2545}, {Kind: Step, Target: 2548}}},                                                         // 2547 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2551}}},                                                                                     // 2548 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2547}}},                                                                                     // 2549 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2552, Set: 42}}},                                                                          // 2550 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2550}, {Kind: Step, Target: 2552}}},                                                         // 2551 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2553}}},                                                                                     // 2552 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2556, Set: 43}}},                                                                          // 2553 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2555, Set: 89}}},                                                                          // 2554 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2557, Callee: 157}}},                                                                        // 2555 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2554}, {Kind: Step, Target: 2557}}},                                                         // 2556 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2559}}},                                                                                     // 2557 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2506}, {Kind: Step, Target: 2508}, {Kind: Step, Target: 2516}, {Kind: Step, Target: 2521}, {Kind: Step, Target: 2528}, {Kind: Step, Target: 2538}}}, // 2558 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},               // 2559 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2572, Callee: 142}}}, // 2560 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2572, Callee: 143}}}, // 2561 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2572, Callee: 144}}}, // 2562 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2572, Callee: 148}}}, // 2563 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2572, Callee: 149}}}, // 2564 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2572, Callee: 150}}}, // 2565 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2572, Callee: 153}}}, // 2566 primary
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2568, Set: 41}}},   // 2567 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2569, Callee: 138}}}, // 2568 primary
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2570, Set: 43}}},   // 2569 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2572}}},              // 2570 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2560}, {Kind: Step, Target: 2561}, {Kind: Step, Target: 2562}, {Kind: Step, Target: 2563}, {Kind: Step, Target: 2564}, {Kind: Step, Target: 2565}, {Kind: Step, Target: 2566}, {Kind: Step, Target: 2567}}}, // 2571 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2572 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2574, Set: 243}}},                                             // 2573 literal
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2574 literal
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2576, Set: 165}}},                                             // 2575 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2577, Set: 244}}},                                             // 2576 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2578, Callee: 381}}},                                            // 2577 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2579, Set: 41}}},                                              // 2578 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2580, Callee: 147}}},                                            // 2579 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2581, Set: 43}}},                                              // 2580 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2581 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2583, Callee: 146}}},                                            // 2582 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2592, Set: 41}}},                                              // 2583 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2593, Set: 245}}},                                             // 2584 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2588, Callee: 147}}},                                            // 2585 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2587, Set: 89}}},                                              // 2586 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2589, Callee: 145}}},                                            // 2587 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2586}, {Kind: Step, Target: 2589}}},                             // 2588 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2593}}},                                                         // 2589 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 239}}},                                             // 2590 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2593, Callee: 138}}},                                            // 2591 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2584}, {Kind: Step, Target: 2585}, {Kind: Step, Target: 2590}}}, // 2592 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2594}}},                                                         // 2593 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2595, Set: 43}}},                                              // 2594 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2595 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2614, Set: 68}}},                                              // 2596 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2598, Set: 46}}},                                              // 2597 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2599, Set: 47}}},                                              // 2598 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2602, Callee: 32}}},                                             // 2599 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2601, Set: 42}}},                                              // 2600 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2603, Callee: 34}}},                                             // 2601 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2600}}},                                                         // 2602 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2604}}},                                                         // 2603 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2602}, {Kind: Step, Target: 2605}}},                             // 2604 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2606}}},                                                         // 2605 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2607, Set: 48}}},                                              // 2606 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2614}}},                                                         // 2607 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2609, Set: 49}}},                                              // 2608 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2610, Set: 47}}},                                              // 2609 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2611, Callee: 32}}},                                             // 2610 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2612, Set: 48}}},                                              // 2611 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2614}}},                                                         // 2612 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2596}, {Kind: Step, Target: 2597}, {Kind: Step, Target: 2608}}}, // 2613 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2614 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2616, Callee: 381}}},                                            // 2615 functionName
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2616 functionName
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2622, Callee: 138}}},                                            // 2617 arguments
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2619, Set: 42}}},                                              // 2618 arguments
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2621, Callee: 138}}},                                            // 2619 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2618}}},                                                         // 2620 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2624}}},                                                         // 2621 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2620}, {Kind: Step, Target: 2623}}},                             // 2622 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2626}}},                                                         // 2623 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2622}}},                                                         // 2624 arguments
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2627, Set: 42}}},                                              // 2625 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2625}, {Kind: Step, Target: 2627}}},                             // 2626 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2629}}},                                                         // 2627 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2617}, {Kind: Step, Target: 2629}}},                             // 2628 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2629 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2631, Set: 246}}},                                             // 2630 array
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2636, Callee: 138}}},                                            // 2631 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2633, Set: 42}}},                                              // 2632 array
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2635, Callee: 138}}},                                            // 2633 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2632}}},                                                         // 2634 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2638}}},                                                         // 2635 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2634}, {Kind: Step, Target: 2637}}},                             // 2636 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2640}}},                                                         // 2637 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2636}}},                                                         // 2638 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2641, Set: 42}}},                                              // 2639 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2639}, {Kind: Step, Target: 2641}}},                             // 2640 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2642}}},                                                         // 2641 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2643, Set: 247}}},                                             // 2642 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2643 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2645, Set: 248}}},                                             // 2644 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2646, Callee: 138}}},                                            // 2645 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2647, Set: 249}}},                                             // 2646 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2648, Callee: 138}}},                                            // 2647 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2649, Set: 250}}},                                             // 2648 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2650, Callee: 138}}},                                            // 2649 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2651, Set: 251}}},                                             // 2650 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2651 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2654, Set: 252}}},                                             // 2652 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2655, Callee: 151}}},                                            // 2653 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2653}, {Kind: Step, Target: 2655}}},                             // 2654 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2657}}},                                                         // 2655 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2658, Callee: 152}}},                                            // 2656 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2656}}},                                                         // 2657 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2659}}},                                                         // 2658 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2657}, {Kind: Step, Target: 2660}}},                             // 2659 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2663}}},                                                         // 2660 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2662, Set: 250}}},                                             // 2661 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2664, Callee: 138}}},                                            // 2662 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2661}, {Kind: Step, Target: 2664}}},                             // 2663 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2665}}},                                                         // 2664 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2666, Set: 251}}},                                             // 2665 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2666 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2668, Callee: 138}}},                                            // 2667 caseOperand
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2668 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2670, Set: 253}}},                                             // 2669 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2671, Callee: 138}}},                                            // 2670 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2672, Set: 249}}},                                             // 2671 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2673, Callee: 138}}},                                            // 2672 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2673 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2681, Callee: 155}}},                                            // 2674 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2676, Callee: 156}}},                                            // 2675 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2677, Set: 254}}},                                             // 2676 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2678, Callee: 155}}},                                            // 2677 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2681}}},                                                         // 2678 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2681, Callee: 154}}},                                            // 2679 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2674}, {Kind: Step, Target: 2675}, {Kind: Step, Target: 2679}}}, // 2680 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2681 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2683, Set: 255}}},                                             // 2682 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2684, Set: 254}}},                                             // 2683 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2685, Callee: 381}}},                                            // 2684 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2686, Set: 254}}},                                             // 2685 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2687, Callee: 155}}},                                            // 2686 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2687 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2689, Callee: 381}}},                                            // 2688 fieldName
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2689 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2691, Set: 256}}},                                             // 2690 scope
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2691 scope
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2693, Set: 257}}},                                             // 2692 castType
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2693 castType
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2695, Set: 248}}},                                             // 2694 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2696, Set: 238}}},                                             // 2695 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2697, Set: 258}}},                                             // 2696 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2697 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2699, Set: 248}}},                                             // 2698 ifExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2700, Set: 258}}},                                             // 2699 ifExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2700 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2702, Set: 232}}},                                             // 2701 orReplace
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2703, Set: 259}}},                                             // 2702 orReplace
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2703 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2705, Set: 260}}},                                             // 2704 attachment
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2705 attachment
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2707, Set: 24}}},                                              // 2706 count
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2707 count
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2709, Set: 24}}},                                              // 2708 unsigned
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2709 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2711, Set: 24}}},                                              // 2710 duration
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2712, Callee: 165}}},                                            // 2711 duration
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2712 duration
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2714, Set: 261}}},                                             // 2713 durationUnit
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2714 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2716, Set: 24}}},                                              // 2715 byteSize
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2717, Callee: 167}}},                                            // 2716 byteSize
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2717 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2719, Set: 262}}},                                             // 2718 byteUnit
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2719 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2723, Callee: 378}}},                                            // 2720 externalName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2723, Set: 21}}},                                              // 2721 externalName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2720}, {Kind: Step, Target: 2721}}},                             // 2722 externalName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2723 externalName
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2725, Set: 263}}},                                             // 2724 literalValue
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2725 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2727, Set: 95}}},                                              // 2726 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2729, Callee: 392}}},                                            // 2727 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2730, Callee: 171}}},                                            // 2728 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2728}, {Kind: Step, Target: 2730}}},                             // 2729 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2730 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2734, Set: 97}}},                                              // 2731 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2735, Callee: 163}}},                                            // 2732 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2735, Set: 264}}},                                             // 2733 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2732}, {Kind: Step, Target: 2733}}},                             // 2734 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2735 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2741, Callee: 173}}},                                            // 2736 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2738, Set: 254}}},                                             // 2737 hostName
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2740, Callee: 173}}},                                            // 2738 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2737}}},                                                         // 2739 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2743}}},                                                         // 2740 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2739}, {Kind: Step, Target: 2742}}},                             // 2741 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2747}}},                                                         // 2742 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2741}}},                                                         // 2743 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2747, Set: 21}}},                                              // 2744 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2747, Set: 245}}},                                             // 2745 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2736}, {Kind: Step, Target: 2744}, {Kind: Step, Target: 2745}}}, // 2746 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2747 hostName
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2753, Callee: 174}}},                                            // 2748 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2750, Set: 265}}},                                             // 2749 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2752, Callee: 174}}},                                            // 2750 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2749}}},                                                         // 2751 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2755}}},                                                         // 2752 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2751}, {Kind: Step, Target: 2754}}},                             // 2753 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2754 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2753}}},                                                         // 2755 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2766, Callee: 378}}},                                            // 2756 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2759, Set: 24}}},                                              // 2757 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2757}}},                                                         // 2758 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2760}}},                                                         // 2759 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2758}, {Kind: Step, Target: 2761}}},                             // 2760 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2763}}},                                                         // 2761 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2764, Callee: 378}}},                                            // 2762 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2762}, {Kind: Step, Target: 2764}}},                             // 2763 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2766}}},                                                         // 2764 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2756}, {Kind: Step, Target: 2758}}},                             // 2765 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2766 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2768, Set: 266}}},                                             // 2767 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2780, Set: 267}}},                                             // 2768 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2774, Callee: 176}}},                                            // 2769 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2771, Set: 42}}},                                              // 2770 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2773, Callee: 176}}},                                            // 2771 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2770}}},                                                         // 2772 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2776}}},                                                         // 2773 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2772}, {Kind: Step, Target: 2775}}},                             // 2774 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2778}}},                                                         // 2775 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2774}}},                                                         // 2776 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2779, Set: 42}}},                                              // 2777 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2777}, {Kind: Step, Target: 2779}}},                             // 2778 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2781}}},                                                         // 2779 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2769}, {Kind: Step, Target: 2781}}},                             // 2780 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2782}}},                                                         // 2781 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2783, Set: 268}}},                                             // 2782 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2783 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2785, Set: 21}}},                                              // 2784 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2786, Set: 201}}},                                             // 2785 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2787, Callee: 177}}},                                            // 2786 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2787 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2792, Set: 21}}},                                              // 2788 configValue
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2792, Set: 24}}},                                              // 2789 configValue
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2792, Callee: 378}}},                                            // 2790 configValue
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2788}, {Kind: Step, Target: 2789}, {Kind: Step, Target: 2790}}}, // 2791 configValue
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2792 configValue
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2798, Callee: 179}}},                                            // 2793 inputs
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2795, Set: 42}}},                                              // 2794 inputs
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2797, Callee: 179}}},                                            // 2795 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2794}}},                                                         // 2796 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2800}}},                                                         // 2797 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2796}, {Kind: Step, Target: 2799}}},                             // 2798 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2802}}},                                                         // 2799 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2798}}},                                                         // 2800 inputs
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2803, Callee: 180}}},                                            // 2801 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2801}, {Kind: Step, Target: 2803}}},                             // 2802 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2803 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2806, Callee: 398}}},                                            // 2804 input
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2807, Callee: 182}}},                                            // 2805 input
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2805}, {Kind: Step, Target: 2807}}},                             // 2806 input
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2807 input
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2809, Set: 269}}},                                             // 2808 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2810, Set: 39}}},                                              // 2809 collect
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2815, Callee: 164}}},                                            // 2810 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2812, Set: 86}}},                                              // 2811 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2813, Set: 173}}},                                             // 2812 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 270}}},                                             // 2813 collect
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2816, Callee: 166}}},                                            // 2814 collect
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2811}, {Kind: Step, Target: 2816}}},                             // 2815 collect
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2816 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2818, Set: 271}}},                                             // 2817 filter
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2819, Callee: 182}}},                                            // 2818 filter
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2819 filter
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2821, Set: 200}}},                                             // 2820 whereClause
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2822, Callee: 138}}},                                            // 2821 whereClause
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2822 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2824, Set: 272}}},                                             // 2823 branching
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2825, Set: 139}}},                                             // 2824 branching
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2828, Callee: 397}}},                                            // 2825 branching
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2828, Set: 273}}},                                             // 2826 branching
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2823}, {Kind: Step, Target: 2826}}},                             // 2827 branching
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2828 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 73}}},                                              // 2829 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2831, Set: 136}}},                                             // 2830 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2832, Set: 137}}},                                             // 2831 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2833, Callee: 398}}},                                            // 2832 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2834, Callee: 185}}},                                            // 2833 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2834 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2836, Set: 274}}},                                             // 2835 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2853, Set: 275}}},                                             // 2836 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2838, Set: 276}}},                                             // 2837 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2839, Set: 267}}},                                             // 2838 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2844, Callee: 186}}},                                            // 2839 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2841, Set: 42}}},                                              // 2840 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2843, Callee: 186}}},                                            // 2841 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2840}}},                                                         // 2842 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2846}}},                                                         // 2843 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2842}, {Kind: Step, Target: 2845}}},                             // 2844 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2848}}},                                                         // 2845 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2844}}},                                                         // 2846 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2849, Set: 42}}},                                              // 2847 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2847}, {Kind: Step, Target: 2849}}},                             // 2848 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2850}}},                                                         // 2849 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 268}}},                                             // 2850 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2853}}},                                                         // 2851 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2835}, {Kind: Step, Target: 2837}}},                             // 2852 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2853 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2857, Callee: 381}}},                                            // 2854 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2857, Set: 21}}},                                              // 2855 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2854}, {Kind: Step, Target: 2855}}},                             // 2856 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2858}}},                                                         // 2857 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2859, Set: 201}}},                                             // 2858 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2860, Callee: 138}}},                                            // 2859 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2860 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2863, Callee: 188}}},                                            // 2861 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2861}, {Kind: Step, Target: 2863}}},                             // 2862 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2865}}},                                                         // 2863 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2866, Callee: 190}}},                                            // 2864 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2864}, {Kind: Step, Target: 2866}}},                             // 2865 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2868}}},                                                         // 2866 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2869, Callee: 182}}},                                            // 2867 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2867}, {Kind: Step, Target: 2869}}},                             // 2868 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2871}}},                                                         // 2869 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2872, Callee: 193}}},                                            // 2870 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2870}, {Kind: Step, Target: 2872}}},                             // 2871 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2872 construction
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2894, Set: 277}}},                                             // 2873 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2884, Set: 278}}},                                             // 2874 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2876, Set: 279}}},                                             // 2875 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2881, Callee: 381}}},                                            // 2876 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2878, Set: 42}}},                                              // 2877 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2880, Callee: 381}}},                                            // 2878 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2877}}},                                                         // 2879 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2883}}},                                                         // 2880 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2879}, {Kind: Step, Target: 2882}}},                             // 2881 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2885}}},                                                         // 2882 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2881}}},                                                         // 2883 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2875}, {Kind: Step, Target: 2885}}},                             // 2884 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2895}}},                                                         // 2885 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2891, Callee: 189}}},                                            // 2886 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2888, Set: 42}}},                                              // 2887 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2890, Callee: 189}}},                                            // 2888 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2887}}},                                                         // 2889 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2893}}},                                                         // 2890 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2889}, {Kind: Step, Target: 2892}}},                             // 2891 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2895}}},                                                         // 2892 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2891}}},                                                         // 2893 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2874}, {Kind: Step, Target: 2886}}},                             // 2894 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2895 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2899, Callee: 381}}},                                            // 2896 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2898, Set: 280}}},                                             // 2897 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2900, Set: 45}}},                                              // 2898 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2897}, {Kind: Step, Target: 2900}}},                             // 2899 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2900 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2902, Set: 16}}},                                              // 2901 setClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2907, Callee: 191}}},                                            // 2902 setClause
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2904, Set: 42}}},                                              // 2903 setClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2906, Callee: 191}}},                                            // 2904 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2903}}},                                                         // 2905 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2909}}},                                                         // 2906 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2905}, {Kind: Step, Target: 2908}}},                             // 2907 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2908 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2907}}},                                                         // 2909 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2911, Callee: 192}}},                                            // 2910 assignment
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2912, Set: 201}}},                                             // 2911 assignment
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2913, Callee: 138}}},                                            // 2912 assignment
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2913 assignment
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2919, Callee: 381}}},                                            // 2914 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2916, Set: 281}}},                                             // 2915 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2917, Set: 254}}},                                             // 2916 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2919, Callee: 381}}},                                            // 2917 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2914}, {Kind: Step, Target: 2915}}},                             // 2918 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2919 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2921, Set: 282}}},                                             // 2920 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2926, Callee: 194}}},                                            // 2921 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2923, Set: 42}}},                                              // 2922 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2925, Callee: 194}}},                                            // 2923 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2922}}},                                                         // 2924 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2928}}},                                                         // 2925 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2924}, {Kind: Step, Target: 2927}}},                             // 2926 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2927 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2926}}},                                                         // 2928 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2930, Callee: 146}}},                                            // 2929 invocation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2931, Set: 41}}},                                              // 2930 invocation
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2932, Callee: 147}}},                                            // 2931 invocation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2933, Set: 43}}},                                              // 2932 invocation
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2933 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2943, Set: 283}}},                                             // 2934 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2936, Set: 284}}},                                             // 2935 flush
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2937, Callee: 164}}},                                            // 2936 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2938, Set: 86}}},                                              // 2937 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2939, Set: 173}}},                                             // 2938 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2940, Set: 270}}},                                             // 2939 flush
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 166}}},                                            // 2940 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2944}}},                                                         // 2941 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2944, Set: 285}}},                                             // 2942 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2935}, {Kind: Step, Target: 2942}}},                             // 2943 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2944 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2946, Set: 286}}},                                             // 2945 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2947, Set: 162}}},                                             // 2946 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2948, Set: 287}}},                                             // 2947 retry
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2949, Callee: 164}}},                                            // 2948 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2950, Set: 86}}},                                              // 2949 retry
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2951, Callee: 164}}},                                            // 2950 retry
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2951 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2953, Set: 288}}},                                             // 2952 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2954, Set: 119}}},                                             // 2953 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2955, Callee: 164}}},                                            // 2954 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2955 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2959, Set: 289}}},                                             // 2956 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2959, Callee: 199}}},                                            // 2957 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2956}, {Kind: Step, Target: 2957}}},                             // 2958 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2959 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2963, Set: 290}}},                                             // 2960 parallel
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2962, Set: 86}}},                                              // 2961 parallel
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2964, Callee: 162}}},                                            // 2962 parallel
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2961}, {Kind: Step, Target: 2964}}},                             // 2963 parallel
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2964 parallel
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2966, Set: 33}}},                                              // 2965 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2967, Set: 74}}},                                              // 2966 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2982, Set: 291}}},                                             // 2967 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2983, Set: 292}}},                                             // 2968 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2983, Set: 293}}},                                             // 2969 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2971, Set: 124}}},                                             // 2970 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2972, Set: 29}}},                                              // 2971 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2973, Callee: 398}}},                                            // 2972 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2974, Set: 16}}},                                              // 2973 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2979, Callee: 201}}},                                            // 2974 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2976, Set: 42}}},                                              // 2975 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2978, Callee: 201}}},                                            // 2976 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2975}}},                                                         // 2977 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2981}}},                                                         // 2978 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2977}, {Kind: Step, Target: 2980}}},                             // 2979 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2983}}},                                                         // 2980 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2979}}},                                                         // 2981 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2968}, {Kind: Step, Target: 2969}, {Kind: Step, Target: 2970}}}, // 2982 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2983 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2985, Callee: 381}}},                                            // 2984 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2986, Set: 201}}},                                             // 2985 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2987, Callee: 138}}},                                            // 2986 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2987 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2989, Set: 33}}},                                              // 2988 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2990, Set: 294}}},                                             // 2989 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2991, Set: 291}}},                                             // 2990 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2992, Set: 295}}},                                             // 2991 generalError
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2992 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2994, Set: 29}}},                                              // 2993 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 398}}},                                            // 2994 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 204}}},                                            // 2995 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2993}, {Kind: Step, Target: 2995}}},                             // 2996 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2998}}},                                                         // 2997 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 3000, Callee: 187}}},                                            // 2998 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 3001, Callee: 195}}},                                            // 2999 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2999}, {Kind: Step, Target: 3001}}},                             // 3000 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 3003}}},                                                         // 3001 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 3004, Callee: 200}}},                                            // 3002 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 3002}, {Kind: Step, Target: 3004}}},                             // 3003 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 3004 route
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 3006, Set: 296}}},                                             // 3005 into
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3008, Callee: 384}}},                                            // 3006 into
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 3009, Set: 136}}},                                             // 3007 into
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3007}, {Kind: Step, Target: 3009}}},                             // 3008 into
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 3009 into
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 3011, Set: 29}}},                                              // 3010 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 398}}},                                            // 3011 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 204}}},                                            // 3012 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3010}, {Kind: Step, Target: 3012}}},                             // 3013 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3015}}},                                                         // 3014 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3017, Callee: 187}}},                                            // 3015 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3018, Callee: 206}}},                                            // 3016 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3016}, {Kind: Step, Target: 3018}}},                             // 3017 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3020}}},                                                         // 3018 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3021, Callee: 195}}},                                            // 3019 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3019}, {Kind: Step, Target: 3021}}},                             // 3020 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3023}}},                                                         // 3021 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3024, Callee: 200}}},                                            // 3022 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3022}, {Kind: Step, Target: 3024}}},                             // 3023 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 3024 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3026, Set: 272}}},                                             // 3025 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3027, Set: 139}}},                                             // 3026 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3037, Callee: 397}}},                                            // 3027 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3029, Set: 16}}},                                              // 3028 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3034, Callee: 207}}},                                            // 3029 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3031, Set: 42}}},                                              // 3030 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3033, Callee: 207}}},                                            // 3031 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3030}}},                                                         // 3032 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3036}}},                                                         // 3033 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3032}, {Kind: Step, Target: 3035}}},                             // 3034 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3038}}},                                                         // 3035 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3034}}},                                                         // 3036 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3028}, {Kind: Step, Target: 3038}}},                             // 3037 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3041}}},                                                         // 3038 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3041, Set: 273}}},                                             // 3039 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3025}, {Kind: Step, Target: 3039}}},                             // 3040 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 3041 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3047, Callee: 381}}},                                            // 3042 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3044, Set: 128}}},                                             // 3043 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3045, Set: 254}}},                                             // 3044 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3047, Callee: 381}}},                                            // 3045 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3042}, {Kind: Step, Target: 3043}}},                             // 3046 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3048}}},                                                         // 3047 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3049, Set: 201}}},                                             // 3048 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3050, Callee: 138}}},                                            // 3049 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 3050 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3052, Set: 29}}},                                              // 3051 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3055, Callee: 398}}},                                            // 3052 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3055, Callee: 204}}},                                            // 3053 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3051}, {Kind: Step, Target: 3053}}},                             // 3054 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3056}}},                                                         // 3055 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3058, Callee: 190}}},                                            // 3056 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3059, Callee: 182}}},                                            // 3057 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3057}, {Kind: Step, Target: 3059}}},                             // 3058 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3061}}},                                                         // 3059 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3062, Callee: 195}}},                                            // 3060 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3060}, {Kind: Step, Target: 3062}}},                             // 3061 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3064}}},                                                         // 3062 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3065, Callee: 200}}},                                            // 3063 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3063}, {Kind: Step, Target: 3065}}},                             // 3064 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3065 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3067, Set: 29}}},                                              // 3066 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3070, Callee: 398}}},                                            // 3067 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3070, Callee: 204}}},                                            // 3068 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3066}, {Kind: Step, Target: 3068}}},                             // 3069 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3071}}},                                                         // 3070 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3073, Callee: 190}}},                                            // 3071 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3074, Callee: 182}}},                                            // 3072 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3072}, {Kind: Step, Target: 3074}}},                             // 3073 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3076}}},                                                         // 3074 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3077, Callee: 247}}},                                            // 3075 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3075}, {Kind: Step, Target: 3077}}},                             // 3076 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3079}}},                                                         // 3077 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3080, Callee: 200}}},                                            // 3078 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3078}, {Kind: Step, Target: 3080}}},                             // 3079 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3080 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3082, Set: 29}}},                                              // 3081 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3084, Callee: 398}}},                                            // 3082 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3085, Callee: 190}}},                                            // 3083 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3083}, {Kind: Step, Target: 3085}}},                             // 3084 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3087}}},                                                         // 3085 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3088, Callee: 182}}},                                            // 3086 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3086}, {Kind: Step, Target: 3088}}},                             // 3087 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3090}}},                                                         // 3088 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3091, Callee: 200}}},                                            // 3089 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3089}, {Kind: Step, Target: 3091}}},                             // 3090 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3091 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3093, Set: 29}}},                                              // 3092 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3094, Callee: 398}}},                                            // 3093 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 187}}},                                            // 3094 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3097, Callee: 195}}},                                            // 3095 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3095}, {Kind: Step, Target: 3097}}},                             // 3096 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3099}}},                                                         // 3097 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3100, Callee: 200}}},                                            // 3098 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3098}, {Kind: Step, Target: 3100}}},                             // 3099 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3100 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3102, Set: 29}}},                                              // 3101 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3103, Callee: 398}}},                                            // 3102 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3105, Callee: 187}}},                                            // 3103 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3106, Callee: 206}}},                                            // 3104 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3104}, {Kind: Step, Target: 3106}}},                             // 3105 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3108}}},                                                         // 3106 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3109, Callee: 195}}},                                            // 3107 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3107}, {Kind: Step, Target: 3109}}},                             // 3108 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3111}}},                                                         // 3109 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3112, Callee: 200}}},                                            // 3110 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3110}, {Kind: Step, Target: 3112}}},                             // 3111 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3112 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3114, Set: 29}}},                                              // 3113 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3115, Callee: 398}}},                                            // 3114 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3117, Callee: 190}}},                                            // 3115 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3118, Callee: 182}}},                                            // 3116 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3116}, {Kind: Step, Target: 3118}}},                             // 3117 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3120}}},                                                         // 3118 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3121, Callee: 195}}},                                            // 3119 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3119}, {Kind: Step, Target: 3121}}},                             // 3120 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3123}}},                                                         // 3121 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3124, Callee: 200}}},                                            // 3122 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3122}, {Kind: Step, Target: 3124}}},                             // 3123 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 3124 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3126, Set: 181}}},                                             // 3125 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3127, Callee: 383}}},                                            // 3126 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3128, Set: 31}}},                                              // 3127 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3130, Callee: 178}}},                                            // 3128 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3131, Callee: 181}}},                                            // 3129 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3129}, {Kind: Step, Target: 3131}}},                             // 3130 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3135}}},                                                         // 3131 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3134, Callee: 184}}},                                            // 3132 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3132}}},                                                         // 3133 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3137}}},                                                         // 3134 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3133}, {Kind: Step, Target: 3136}}},                             // 3135 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3139}}},                                                         // 3136 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3135}}},                                                         // 3137 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3140, Callee: 205}}},                                            // 3138 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3138}}},                                                         // 3139 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3141}}},                                                         // 3140 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3139}, {Kind: Step, Target: 3142}}},                             // 3141 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3142 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3144, Set: 181}}},                                             // 3143 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3145, Callee: 400}}},                                            // 3144 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3150, Callee: 216}}},                                            // 3145 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3147, Set: 42}}},                                              // 3146 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3149, Callee: 216}}},                                            // 3147 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3146}}},                                                         // 3148 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3152}}},                                                         // 3149 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3148}, {Kind: Step, Target: 3151}}},                             // 3150 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3151 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3150}}},                                                         // 3152 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3158, Callee: 217}}},                                            // 3153 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3155, Set: 297}}},                                             // 3154 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3156, Set: 298}}},                                             // 3155 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3158, Callee: 212}}},                                            // 3156 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3153}, {Kind: Step, Target: 3154}}},                             // 3157 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3158 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3188, Callee: 218}}},                                            // 3159 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3161, Set: 16}}},                                              // 3160 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3162, Set: 271}}},                                             // 3161 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3188, Callee: 182}}},                                            // 3162 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3164, Set: 53}}},                                              // 3163 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3165, Set: 271}}},                                             // 3164 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3188, Set: 200}}},                                             // 3165 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3167, Set: 51}}},                                              // 3166 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3168, Set: 136}}},                                             // 3167 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3169, Set: 137}}},                                             // 3168 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3170, Callee: 398}}},                                            // 3169 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3171, Callee: 185}}},                                            // 3170 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3188}}},                                                         // 3171 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3173, Set: 53}}},                                              // 3172 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3174, Set: 136}}},                                             // 3173 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3175, Set: 137}}},                                             // 3174 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3188, Callee: 398}}},                                            // 3175 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3177, Set: 2}}},                                               // 3176 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3178, Set: 136}}},                                             // 3177 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3179, Set: 137}}},                                             // 3178 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3180, Callee: 398}}},                                            // 3179 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 16}}},                                              // 3180 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3182, Callee: 185}}},                                            // 3181 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3188}}},                                                         // 3182 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3184, Set: 53}}},                                              // 3183 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3185, Set: 298}}},                                             // 3184 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3186, Set: 29}}},                                              // 3185 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3188, Callee: 398}}},                                            // 3186 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3159}, {Kind: Step, Target: 3160}, {Kind: Step, Target: 3163}, {Kind: Step, Target: 3166}, {Kind: Step, Target: 3172}, {Kind: Step, Target: 3176}, {Kind: Step, Target: 3183}}}, // 3187 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                              // 3188 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3190, Set: 51}}},                  // 3189 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3191, Set: 31}}},                  // 3190 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 398}}},                // 3191 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3194, Callee: 182}}},                // 3192 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3192}, {Kind: Step, Target: 3194}}}, // 3193 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3214}}},                             // 3194 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3196, Set: 53}}},                  // 3195 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3197, Set: 31}}},                  // 3196 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3214, Callee: 398}}},                // 3197 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3199, Set: 2}}},                   // 3198 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3200, Set: 31}}},                  // 3199 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3205, Callee: 398}}},                // 3200 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3202, Set: 16}}},                  // 3201 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3206, Callee: 182}}},                // 3202 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3204, Set: 53}}},                  // 3203 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3206, Set: 200}}},                 // 3204 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3201}, {Kind: Step, Target: 3203}}}, // 3205 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3214}}},                             // 3206 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3208, Set: 16}}},                  // 3207 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3214, Callee: 180}}},                // 3208 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3210, Set: 53}}},                  // 3209 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3214, Set: 269}}},                 // 3210 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3212, Set: 16}}},                  // 3211 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3214, Callee: 161}}},                // 3212 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3189}, {Kind: Step, Target: 3195}, {Kind: Step, Target: 3198}, {Kind: Step, Target: 3207}, {Kind: Step, Target: 3209}, {Kind: Step, Target: 3211}}}, // 3213 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3214 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3216, Set: 177}}},                                             // 3215 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3217, Callee: 383}}},                                            // 3216 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3218, Set: 31}}},                                              // 3217 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3220, Callee: 178}}},                                            // 3218 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3221, Callee: 181}}},                                            // 3219 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3219}, {Kind: Step, Target: 3221}}},                             // 3220 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3223}}},                                                         // 3221 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3224, Callee: 220}}},                                            // 3222 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3222}, {Kind: Step, Target: 3224}}},                             // 3223 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3226}}},                                                         // 3224 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3227, Callee: 183}}},                                            // 3225 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3225}, {Kind: Step, Target: 3227}}},                             // 3226 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3231}}},                                                         // 3227 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3230, Callee: 184}}},                                            // 3228 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3228}}},                                                         // 3229 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3233}}},                                                         // 3230 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3229}, {Kind: Step, Target: 3232}}},                             // 3231 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3235}}},                                                         // 3232 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3231}}},                                                         // 3233 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3236, Callee: 203}}},                                            // 3234 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3234}}},                                                         // 3235 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3237}}},                                                         // 3236 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3235}, {Kind: Step, Target: 3238}}},                             // 3237 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3238 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3240, Set: 299}}},                                             // 3239 unnest
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3245, Callee: 221}}},                                            // 3240 unnest
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3242, Set: 42}}},                                              // 3241 unnest
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3244, Callee: 221}}},                                            // 3242 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3241}}},                                                         // 3243 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3247}}},                                                         // 3244 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3243}, {Kind: Step, Target: 3246}}},                             // 3245 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3246 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3245}}},                                                         // 3247 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3251, Callee: 386}}},                                            // 3248 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3250, Set: 89}}},                                              // 3249 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3252, Callee: 385}}},                                            // 3250 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3249}, {Kind: Step, Target: 3252}}},                             // 3251 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3252 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3254, Set: 178}}},                                             // 3253 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3255, Callee: 383}}},                                            // 3254 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3256, Set: 31}}},                                              // 3255 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3258, Callee: 178}}},                                            // 3256 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3259, Callee: 181}}},                                            // 3257 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3257}, {Kind: Step, Target: 3259}}},                             // 3258 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3260}}},                                                         // 3259 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3261, Callee: 223}}},                                            // 3260 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3263, Callee: 224}}},                                            // 3261 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 183}}},                                            // 3262 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3262}, {Kind: Step, Target: 3264}}},                             // 3263 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3268}}},                                                         // 3264 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3267, Callee: 184}}},                                            // 3265 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3265}}},                                                         // 3266 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3270}}},                                                         // 3267 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3266}, {Kind: Step, Target: 3269}}},                             // 3268 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3272}}},                                                         // 3269 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3268}}},                                                         // 3270 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3273, Callee: 203}}},                                            // 3271 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3271}}},                                                         // 3272 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3274}}},                                                         // 3273 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3272}, {Kind: Step, Target: 3275}}},                             // 3274 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3275 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3277, Set: 300}}},                                             // 3276 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3278, Set: 33}}},                                              // 3277 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3283, Callee: 138}}},                                            // 3278 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3280, Set: 42}}},                                              // 3279 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3282, Callee: 138}}},                                            // 3280 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3279}}},                                                         // 3281 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3285}}},                                                         // 3282 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3281}, {Kind: Step, Target: 3284}}},                             // 3283 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3284 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3283}}},                                                         // 3285 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3287, Set: 86}}},                                              // 3286 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3288, Set: 22}}},                                              // 3287 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3289, Callee: 164}}},                                            // 3288 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3289 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3291, Set: 182}}},                                             // 3290 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3292, Callee: 383}}},                                            // 3291 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3293, Set: 31}}},                                              // 3292 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3295, Callee: 178}}},                                            // 3293 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3296, Callee: 181}}},                                            // 3294 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3294}, {Kind: Step, Target: 3296}}},                             // 3295 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3297}}},                                                         // 3296 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3298, Callee: 226}}},                                            // 3297 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3300, Callee: 224}}},                                            // 3298 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3301, Callee: 183}}},                                            // 3299 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3299}, {Kind: Step, Target: 3301}}},                             // 3300 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3305}}},                                                         // 3301 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3304, Callee: 184}}},                                            // 3302 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3302}}},                                                         // 3303 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3307}}},                                                         // 3304 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3303}, {Kind: Step, Target: 3306}}},                             // 3305 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3309}}},                                                         // 3306 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3305}}},                                                         // 3307 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3310, Callee: 203}}},                                            // 3308 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3308}}},                                                         // 3309 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3311}}},                                                         // 3310 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3309}, {Kind: Step, Target: 3312}}},                             // 3311 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3312 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3314, Set: 139}}},                                             // 3313 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3319, Callee: 138}}},                                            // 3314 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3316, Set: 42}}},                                              // 3315 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3318, Callee: 138}}},                                            // 3316 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3315}}},                                                         // 3317 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3321}}},                                                         // 3318 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3317}, {Kind: Step, Target: 3320}}},                             // 3319 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3320 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3319}}},                                                         // 3321 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3329, Callee: 217}}},                                            // 3322 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3324, Set: 16}}},                                              // 3323 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3329, Callee: 183}}},                                            // 3324 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3326, Set: 297}}},                                             // 3325 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3327, Set: 298}}},                                             // 3326 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3329, Callee: 211}}},                                            // 3327 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3322}, {Kind: Step, Target: 3323}, {Kind: Step, Target: 3325}}}, // 3328 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3329 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3331, Set: 177}}},                                             // 3330 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3332, Callee: 401}}},                                            // 3331 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3337, Callee: 227}}},                                            // 3332 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3334, Set: 42}}},                                              // 3333 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3336, Callee: 227}}},                                            // 3334 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3333}}},                                                         // 3335 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3339}}},                                                         // 3336 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3335}, {Kind: Step, Target: 3338}}},                             // 3337 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3338 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3337}}},                                                         // 3339 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3341, Set: 178}}},                                             // 3340 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3342, Callee: 402}}},                                            // 3341 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3347, Callee: 230}}},                                            // 3342 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3344, Set: 42}}},                                              // 3343 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3346, Callee: 230}}},                                            // 3344 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3343}}},                                                         // 3345 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3349}}},                                                         // 3346 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3345}, {Kind: Step, Target: 3348}}},                             // 3347 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3348 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3347}}},                                                         // 3349 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3356, Callee: 227}}},                                            // 3350 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3352, Set: 16}}},                                              // 3351 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3356, Callee: 223}}},                                            // 3352 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3354, Set: 16}}},                                              // 3353 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3356, Callee: 224}}},                                            // 3354 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3350}, {Kind: Step, Target: 3351}, {Kind: Step, Target: 3353}}}, // 3355 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3356 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3358, Set: 182}}},                                             // 3357 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3359, Callee: 403}}},                                            // 3358 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 232}}},                                            // 3359 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3361, Set: 42}}},                                              // 3360 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3363, Callee: 232}}},                                            // 3361 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3360}}},                                                         // 3362 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3366}}},                                                         // 3363 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3362}, {Kind: Step, Target: 3365}}},                             // 3364 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3365 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3364}}},                                                         // 3366 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3373, Callee: 227}}},                                            // 3367 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3369, Set: 16}}},                                              // 3368 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3373, Callee: 226}}},                                            // 3369 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3371, Set: 16}}},                                              // 3370 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3373, Callee: 224}}},                                            // 3371 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3367}, {Kind: Step, Target: 3368}, {Kind: Step, Target: 3370}}}, // 3372 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3373 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3375, Set: 179}}},                                             // 3374 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3376, Set: 104}}},                                             // 3375 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3377, Callee: 383}}},                                            // 3376 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3378, Set: 31}}},                                              // 3377 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3380, Callee: 178}}},                                            // 3378 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3381, Callee: 181}}},                                            // 3379 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3379}, {Kind: Step, Target: 3381}}},                             // 3380 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3382}}},                                                         // 3381 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3384, Callee: 234}}},                                            // 3382 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 183}}},                                            // 3383 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3383}, {Kind: Step, Target: 3385}}},                             // 3384 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3389}}},                                                         // 3385 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3388, Callee: 184}}},                                            // 3386 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3386}}},                                                         // 3387 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3391}}},                                                         // 3388 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3387}, {Kind: Step, Target: 3390}}},                             // 3389 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3393}}},                                                         // 3390 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3389}}},                                                         // 3391 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3394, Callee: 209}}},                                            // 3392 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3392}}},                                                         // 3393 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3395}}},                                                         // 3394 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3393}, {Kind: Step, Target: 3396}}},                             // 3395 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3396 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3407, Set: 301}}},                                             // 3397 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3408, Set: 278}}},                                             // 3398 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3408, Callee: 235}}},                                            // 3399 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3402, Callee: 249}}},                                            // 3400 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3403, Callee: 236}}},                                            // 3401 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3401}, {Kind: Step, Target: 3403}}},                             // 3402 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3405}}},                                                         // 3403 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3406, Callee: 237}}},                                            // 3404 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3404}, {Kind: Step, Target: 3406}}},                             // 3405 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3408}}},                                                         // 3406 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3398}, {Kind: Step, Target: 3399}, {Kind: Step, Target: 3400}}}, // 3407 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3411}}},                                                         // 3408 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3411, Callee: 240}}},                                            // 3409 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3397}, {Kind: Step, Target: 3409}}},                             // 3410 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3413}}},                                                         // 3411 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3414, Callee: 242}}},                                            // 3412 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3412}, {Kind: Step, Target: 3414}}},                             // 3413 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3416}}},                                                         // 3414 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3417, Callee: 244}}},                                            // 3415 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3415}, {Kind: Step, Target: 3417}}},                             // 3416 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3419}}},                                                         // 3417 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 245}}},                                            // 3418 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3418}, {Kind: Step, Target: 3420}}},                             // 3419 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3420 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3424, Set: 302}}},                                             // 3421 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3423, Set: 38}}},                                              // 3422 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3425, Set: 21}}},                                              // 3423 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3422}, {Kind: Step, Target: 3425}}},                             // 3424 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3429}}},                                                         // 3425 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3430, Callee: 239}}},                                            // 3426 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3428, Set: 303}}},                                             // 3427 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3430, Set: 278}}},                                             // 3428 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3426}, {Kind: Step, Target: 3427}, {Kind: Step, Target: 3430}}}, // 3429 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3430 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3432, Set: 304}}},                                             // 3431 windowStep
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3433, Callee: 249}}},                                            // 3432 windowStep
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3433 windowStep
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3436, Set: 305}}},                                             // 3434 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3437, Callee: 238}}},                                            // 3435 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3435}, {Kind: Step, Target: 3437}}},                             // 3436 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3441}}},                                                         // 3437 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3442, Callee: 239}}},                                            // 3438 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3440, Set: 303}}},                                             // 3439 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3442, Set: 278}}},                                             // 3440 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3438}, {Kind: Step, Target: 3439}, {Kind: Step, Target: 3442}}}, // 3441 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3442 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3444, Set: 306}}},                                             // 3443 windowOffset
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3445, Callee: 164}}},                                            // 3444 windowOffset
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3445 windowOffset
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3447, Set: 303}}},                                             // 3446 windowLateness
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3448, Callee: 164}}},                                            // 3447 windowLateness
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3448 windowLateness
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3450, Set: 307}}},                                             // 3449 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3452, Callee: 164}}},                                            // 3450 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3453, Callee: 241}}},                                            // 3451 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3451}, {Kind: Step, Target: 3453}}},                             // 3452 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3455}}},                                                         // 3453 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3456, Callee: 239}}},                                            // 3454 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3454}, {Kind: Step, Target: 3456}}},                             // 3455 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3456 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3458, Set: 301}}},                                             // 3457 sessionWidth
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3459, Callee: 251}}},                                            // 3458 sessionWidth
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3459 sessionWidth
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3461, Set: 264}}},                                             // 3460 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3462, Set: 139}}},                                             // 3461 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3467, Callee: 386}}},                                            // 3462 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3464, Set: 42}}},                                              // 3463 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3466, Callee: 386}}},                                            // 3464 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3463}}},                                                         // 3465 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3469}}},                                                         // 3466 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3465}, {Kind: Step, Target: 3468}}},                             // 3467 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3471}}},                                                         // 3468 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3467}}},                                                         // 3469 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3472, Callee: 243}}},                                            // 3470 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3470}, {Kind: Step, Target: 3472}}},                             // 3471 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3472 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3474, Set: 175}}},                                             // 3473 deleteWhen
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3475, Set: 253}}},                                             // 3474 deleteWhen
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3476, Callee: 138}}},                                            // 3475 deleteWhen
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3476 deleteWhen
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3478, Set: 308}}},                                             // 3477 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 139}}},                                             // 3478 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3484, Callee: 386}}},                                            // 3479 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3481, Set: 42}}},                                              // 3480 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3483, Callee: 386}}},                                            // 3481 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3480}}},                                                         // 3482 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3486}}},                                                         // 3483 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3482}, {Kind: Step, Target: 3485}}},                             // 3484 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3485 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3484}}},                                                         // 3486 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3488, Set: 309}}},                                             // 3487 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 284}}},                                             // 3488 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3491, Callee: 164}}},                                            // 3489 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3492, Callee: 246}}},                                            // 3490 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3490}, {Kind: Step, Target: 3492}}},                             // 3491 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3492 emitEach
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3494, Set: 129}}},                                             // 3493 groupTtl
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3495, Callee: 164}}},                                            // 3494 groupTtl
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3495 groupTtl
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3497, Set: 310}}},                                             // 3496 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3498, Set: 139}}},                                             // 3497 ranking
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3503, Callee: 248}}},                                            // 3498 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3500, Set: 42}}},                                              // 3499 ranking
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 248}}},                                            // 3500 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3499}}},                                                         // 3501 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3505}}},                                                         // 3502 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3501}, {Kind: Step, Target: 3504}}},                             // 3503 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3508}}},                                                         // 3504 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3503}}},                                                         // 3505 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3507, Set: 311}}},                                             // 3506 ranking
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3509, Callee: 162}}},                                            // 3507 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3506}, {Kind: Step, Target: 3509}}},                             // 3508 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3513}}},                                                         // 3509 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3511, Set: 161}}},                                             // 3510 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3512, Set: 89}}},                                              // 3511 ranking
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3514, Callee: 385}}},                                            // 3512 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3510}, {Kind: Step, Target: 3514}}},                             // 3513 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3514 ranking
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3517, Callee: 138}}},                                            // 3515 rankingKey
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 312}}},                                             // 3516 rankingKey
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3516}, {Kind: Step, Target: 3518}}},                             // 3517 rankingKey
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3518 rankingKey
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3521, Callee: 250}}},                                            // 3519 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3522, Callee: 251}}},                                            // 3520 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3520}, {Kind: Step, Target: 3522}}},                             // 3521 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3528}}},                                                         // 3522 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3525, Callee: 251}}},                                            // 3523 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3526, Callee: 250}}},                                            // 3524 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3524}, {Kind: Step, Target: 3526}}},                             // 3525 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3528}}},                                                         // 3526 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3519}, {Kind: Step, Target: 3523}}},                             // 3527 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3528 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3530, Callee: 163}}},                                            // 3529 messageBound
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3531, Set: 313}}},                                             // 3530 messageBound
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3531 messageBound
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3534, Callee: 164}}},                                            // 3532 durationBound
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3535, Set: 314}}},                                             // 3533 durationBound
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3533}, {Kind: Step, Target: 3535}}},                             // 3534 durationBound
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3535 durationBound
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3537, Set: 183}}},                                             // 3536 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3538, Callee: 383}}},                                            // 3537 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3539, Set: 315}}},                                             // 3538 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3540, Set: 31}}},                                              // 3539 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3541, Callee: 178}}},                                            // 3540 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3542, Set: 316}}},                                             // 3541 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3543, Set: 31}}},                                              // 3542 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3544, Callee: 178}}},                                            // 3543 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3545, Set: 317}}},                                             // 3544 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3546, Callee: 182}}},                                            // 3545 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3547, Set: 318}}},                                             // 3546 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 319}}},                                             // 3547 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3549, Callee: 224}}},                                            // 3548 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3550, Set: 33}}},                                              // 3549 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3551, Set: 320}}},                                             // 3550 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 119}}},                                             // 3551 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3553, Callee: 253}}},                                            // 3552 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3554, Set: 42}}},                                              // 3553 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3556, Callee: 253}}},                                            // 3554 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3557, Callee: 183}}},                                            // 3555 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3555}, {Kind: Step, Target: 3557}}},                             // 3556 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3561}}},                                                         // 3557 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3560, Callee: 184}}},                                            // 3558 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3558}}},                                                         // 3559 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3563}}},                                                         // 3560 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3559}, {Kind: Step, Target: 3562}}},                             // 3561 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3565}}},                                                         // 3562 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3561}}},                                                         // 3563 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3566, Callee: 208}}},                                            // 3564 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3564}}},                                                         // 3565 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3567}}},                                                         // 3566 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3565}, {Kind: Step, Target: 3568}}},                             // 3567 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3568 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 53}}},                                              // 3569 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3571, Set: 124}}},                                             // 3570 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3572, Set: 29}}},                                              // 3571 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3574, Callee: 398}}},                                            // 3572 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3569}, {Kind: Step, Target: 3570}}},                             // 3573 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3574 timeoutAction
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3576, Set: 184}}},                                             // 3575 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3577, Callee: 383}}},                                            // 3576 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3578, Set: 31}}},                                              // 3577 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3579, Callee: 178}}},                                            // 3578 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3590, Set: 6}}},                                               // 3579 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3581, Callee: 178}}},                                            // 3580 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3582, Set: 33}}},                                              // 3581 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3583, Callee: 138}}},                                            // 3582 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3584, Callee: 255}}},                                            // 3583 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3591}}},                                                         // 3584 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3586, Callee: 258}}},                                            // 3585 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3588, Callee: 281}}},                                            // 3586 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 264}}},                                            // 3587 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3587}, {Kind: Step, Target: 3589}}},                             // 3588 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3591}}},                                                         // 3589 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3580}, {Kind: Step, Target: 3585}}},                             // 3590 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3592}}},                                                         // 3591 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3593, Set: 33}}},                                              // 3592 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3596, Set: 321}}},                                             // 3593 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3597, Set: 242}}},                                             // 3594 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3597, Callee: 253}}},                                            // 3595 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3594}, {Kind: Step, Target: 3595}}},                             // 3596 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3599}}},                                                         // 3597 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3600, Callee: 183}}},                                            // 3598 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3598}, {Kind: Step, Target: 3600}}},                             // 3599 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3602}}},                                                         // 3600 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3603, Callee: 203}}},                                            // 3601 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3601}}},                                                         // 3602 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3604}}},                                                         // 3603 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3602}, {Kind: Step, Target: 3605}}},                             // 3604 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3605 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3645, Set: 318}}},                                             // 3606 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 264}}},                                             // 3607 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3610, Callee: 256}}},                                            // 3608 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3608}, {Kind: Step, Target: 3610}}},                             // 3609 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3619}}},                                                         // 3610 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3613, Set: 322}}},                                             // 3611 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3614, Callee: 239}}},                                            // 3612 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3612}, {Kind: Step, Target: 3614}}},                             // 3613 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3616}}},                                                         // 3614 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3617, Callee: 257}}},                                            // 3615 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3615}, {Kind: Step, Target: 3617}}},                             // 3616 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3619}}},                                                         // 3617 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3607}, {Kind: Step, Target: 3611}}},                             // 3618 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3621}}},                                                         // 3619 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3622, Callee: 243}}},                                            // 3620 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3620}, {Kind: Step, Target: 3622}}},                             // 3621 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3624}}},                                                         // 3622 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3625, Callee: 246}}},                                            // 3623 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3623}, {Kind: Step, Target: 3625}}},                             // 3624 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3646}}},                                                         // 3625 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3637, Set: 323}}},                                             // 3626 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3635, Callee: 164}}},                                            // 3627 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3632, Set: 324}}},                                             // 3628 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3630, Callee: 164}}},                                            // 3629 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3631, Set: 325}}},                                             // 3630 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3633}}},                                                         // 3631 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3629}, {Kind: Step, Target: 3633}}},                             // 3632 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3636}}},                                                         // 3633 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3636, Set: 325}}},                                             // 3634 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3628}, {Kind: Step, Target: 3634}}},                             // 3635 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3638}}},                                                         // 3636 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3627}, {Kind: Step, Target: 3638}}},                             // 3637 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3640}}},                                                         // 3638 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3641, Callee: 239}}},                                            // 3639 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3639}, {Kind: Step, Target: 3641}}},                             // 3640 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3643}}},                                                         // 3641 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3644, Callee: 257}}},                                            // 3642 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3642}, {Kind: Step, Target: 3644}}},                             // 3643 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3646}}},                                                         // 3644 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3618}, {Kind: Step, Target: 3626}}},                             // 3645 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3646 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3648, Set: 86}}},                                              // 3647 maxLag
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3649, Set: 326}}},                                             // 3648 maxLag
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3650, Callee: 164}}},                                            // 3649 maxLag
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3650 maxLag
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3652, Set: 327}}},                                             // 3651 idle
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3653, Callee: 164}}},                                            // 3652 idle
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3653 idle
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3658, Callee: 259}}},                                            // 3654 lookupTarget
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3658, Callee: 260}}},                                            // 3655 lookupTarget
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3658, Callee: 261}}},                                            // 3656 lookupTarget
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3654}, {Kind: Step, Target: 3655}, {Kind: Step, Target: 3656}}}, // 3657 lookupTarget
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3658 lookupTarget
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3660, Set: 156}}},                                             // 3659 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3661, Callee: 393}}},                                            // 3660 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3662, Set: 328}}},                                             // 3661 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3663, Callee: 168}}},                                            // 3662 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3664, Set: 163}}},                                             // 3663 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3665, Set: 267}}},                                             // 3664 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3670, Callee: 366}}},                                            // 3665 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3667, Set: 42}}},                                              // 3666 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3669, Callee: 366}}},                                            // 3667 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3666}}},                                                         // 3668 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3672}}},                                                         // 3669 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3668}, {Kind: Step, Target: 3671}}},                             // 3670 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3674}}},                                                         // 3671 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3670}}},                                                         // 3672 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3675, Set: 42}}},                                              // 3673 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3673}, {Kind: Step, Target: 3675}}},                             // 3674 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3676}}},                                                         // 3675 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3677, Set: 268}}},                                             // 3676 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3677 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3679, Set: 147}}},                                             // 3678 redisLookup
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3680, Callee: 393}}},                                            // 3679 redisLookup
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3681, Set: 329}}},                                             // 3680 redisLookup
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3682, Callee: 138}}},                                            // 3681 redisLookup
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3682 redisLookup
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3684, Set: 110}}},                                             // 3683 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3686, Callee: 393}}},                                            // 3684 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3687, Callee: 371}}},                                            // 3685 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3685}, {Kind: Step, Target: 3687}}},                             // 3686 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3688}}},                                                         // 3687 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3689, Set: 63}}},                                              // 3688 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3691, Callee: 138}}},                                            // 3689 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3692, Callee: 262}}},                                            // 3690 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3690}, {Kind: Step, Target: 3692}}},                             // 3691 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3694}}},                                                         // 3692 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3695, Callee: 263}}},                                            // 3693 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3693}, {Kind: Step, Target: 3695}}},                             // 3694 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3695 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3697, Set: 330}}},                                             // 3696 requestBody
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3698, Callee: 138}}},                                            // 3697 requestBody
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3698 requestBody
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3700, Set: 290}}},                                             // 3699 requestLimit
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3701, Set: 86}}},                                              // 3700 requestLimit
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3702, Callee: 162}}},                                            // 3701 requestLimit
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3702 requestLimit
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3704, Set: 331}}},                                             // 3703 cache
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3705, Callee: 164}}},                                            // 3704 cache
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3705 cache
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3707, Set: 102}}},                                             // 3706 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3708, Callee: 383}}},                                            // 3707 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3709, Set: 31}}},                                              // 3708 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3711, Callee: 178}}},                                            // 3709 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3712, Callee: 181}}},                                            // 3710 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3710}, {Kind: Step, Target: 3712}}},                             // 3711 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3713}}},                                                         // 3712 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3714, Set: 73}}},                                              // 3713 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3715, Callee: 170}}},                                            // 3714 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3716, Set: 332}}},                                             // 3715 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3717, Set: 21}}},                                              // 3716 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3718, Set: 333}}},                                             // 3717 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3719, Set: 267}}},                                             // 3718 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3724, Callee: 266}}},                                            // 3719 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3721, Set: 42}}},                                              // 3720 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3723, Callee: 266}}},                                            // 3721 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3720}}},                                                         // 3722 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3726}}},                                                         // 3723 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3722}, {Kind: Step, Target: 3725}}},                             // 3724 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3728}}},                                                         // 3725 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3724}}},                                                         // 3726 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3729, Set: 42}}},                                              // 3727 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3727}, {Kind: Step, Target: 3729}}},                             // 3728 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3730}}},                                                         // 3729 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3731, Set: 268}}},                                             // 3730 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3732, Set: 334}}},                                             // 3731 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3733, Set: 40}}},                                              // 3732 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3734, Set: 267}}},                                             // 3733 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3739, Callee: 267}}},                                            // 3734 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3736, Set: 42}}},                                              // 3735 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3738, Callee: 267}}},                                            // 3736 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3735}}},                                                         // 3737 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3741}}},                                                         // 3738 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3737}, {Kind: Step, Target: 3740}}},                             // 3739 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3743}}},                                                         // 3740 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3739}}},                                                         // 3741 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3744, Set: 42}}},                                              // 3742 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3742}, {Kind: Step, Target: 3744}}},                             // 3743 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3745}}},                                                         // 3744 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3747, Set: 268}}},                                             // 3745 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3748, Callee: 183}}},                                            // 3746 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3746}, {Kind: Step, Target: 3748}}},                             // 3747 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3752}}},                                                         // 3748 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3751, Callee: 184}}},                                            // 3749 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3749}}},                                                         // 3750 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3754}}},                                                         // 3751 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3750}, {Kind: Step, Target: 3753}}},                             // 3752 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3756}}},                                                         // 3753 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3752}}},                                                         // 3754 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 203}}},                                            // 3755 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3755}}},                                                         // 3756 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3758}}},                                                         // 3757 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3756}, {Kind: Step, Target: 3759}}},                             // 3758 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3759 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3761, Callee: 267}}},                                            // 3760 tensorInput
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3762, Set: 201}}},                                             // 3761 tensorInput
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3763, Callee: 138}}},                                            // 3762 tensorInput
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                          // 3763 tensorInput
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3765, Set: 21}}},                                              // 3764 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3766, Set: 335}}},                                             // 3765 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3767, Set: 336}}},                                             // 3766 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 47}}},                                              // 3767 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3769, Set: 337}}},                                             // 3768 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3770, Set: 48}}},                                              // 3769 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3779, Set: 246}}},                                             // 3770 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3776, Callee: 268}}},                                            // 3771 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3773, Set: 42}}},                                              // 3772 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3775, Callee: 268}}},                                            // 3773 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3772}}},                                                         // 3774 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3778}}},                                                         // 3775 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3774}, {Kind: Step, Target: 3777}}},                             // 3776 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3780}}},                                                         // 3777 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3776}}},                                                         // 3778 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3771}, {Kind: Step, Target: 3780}}},                             // 3779 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3781}}},                                                         // 3780 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3782, Set: 247}}},                                             // 3781 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                          // 3782 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3787, Callee: 34}}},                                             // 3783 tensorDimension
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3787, Set: 338}}},                                             // 3784 tensorDimension
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3787, Set: 173}}},                                             // 3785 tensorDimension
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3783}, {Kind: Step, Target: 3784}, {Kind: Step, Target: 3785}}}, // 3786 tensorDimension
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3787 tensorDimension
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3789, Set: 103}}},                                             // 3788 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3790, Set: 104}}},                                             // 3789 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3791, Callee: 383}}},                                            // 3790 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3792, Set: 31}}},                                              // 3791 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3794, Callee: 178}}},                                            // 3792 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3795, Callee: 181}}},                                            // 3793 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3793}, {Kind: Step, Target: 3795}}},                             // 3794 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3796}}},                                                         // 3795 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3797, Set: 73}}},                                              // 3796 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3798, Callee: 170}}},                                            // 3797 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3799, Set: 332}}},                                             // 3798 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3800, Set: 21}}},                                              // 3799 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3801, Set: 86}}},                                              // 3800 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3802, Set: 87}}},                                              // 3801 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3803, Callee: 162}}},                                            // 3802 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3804, Set: 86}}},                                              // 3803 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3805, Set: 339}}},                                             // 3804 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3807, Callee: 166}}},                                            // 3805 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3808, Callee: 183}}},                                            // 3806 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3806}, {Kind: Step, Target: 3808}}},                             // 3807 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3812}}},                                                         // 3808 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3811, Callee: 184}}},                                            // 3809 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3809}}},                                                         // 3810 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3814}}},                                                         // 3811 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3810}, {Kind: Step, Target: 3813}}},                             // 3812 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3816}}},                                                         // 3813 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3812}}},                                                         // 3814 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3817, Callee: 210}}},                                            // 3815 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3815}}},                                                         // 3816 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3818}}},                                                         // 3817 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3816}, {Kind: Step, Target: 3819}}},                             // 3818 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3824}}},                                                         // 3819 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3821, Set: 33}}},                                              // 3820 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3822, Set: 340}}},                                             // 3821 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3823, Set: 137}}},                                             // 3822 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3825, Set: 341}}},                                             // 3823 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3820}, {Kind: Step, Target: 3825}}},                             // 3824 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3830}}},                                                         // 3825 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3827, Set: 33}}},                                              // 3826 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3828, Set: 342}}},                                             // 3827 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3829, Set: 291}}},                                             // 3828 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3831, Set: 295}}},                                             // 3829 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3826}, {Kind: Step, Target: 3831}}},                             // 3830 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                          // 3831 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3833, Set: 341}}},                                             // 3832 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 103}}},                                             // 3833 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3835, Set: 104}}},                                             // 3834 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3836, Callee: 408}}},                                            // 3835 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3840, Set: 137}}},                                             // 3836 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3838, Set: 38}}},                                              // 3837 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3839, Set: 4}}},                                               // 3838 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3841, Callee: 415}}},                                            // 3839 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3837}, {Kind: Step, Target: 3841}}},                             // 3840 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3842}}},                                                         // 3841 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3859, Set: 39}}},                                              // 3842 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3860, Set: 273}}},                                             // 3843 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3845, Set: 278}}},                                             // 3844 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3860, Set: 343}}},                                             // 3845 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3847, Set: 128}}},                                             // 3846 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3848, Set: 344}}},                                             // 3847 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3849, Set: 267}}},                                             // 3848 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3854, Callee: 271}}},                                            // 3849 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3851, Set: 42}}},                                              // 3850 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3853, Callee: 271}}},                                            // 3851 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3850}}},                                                         // 3852 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3856}}},                                                         // 3853 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3852}, {Kind: Step, Target: 3855}}},                             // 3854 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3857}}},                                                         // 3855 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3854}}},                                                         // 3856 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3858, Set: 268}}},                                             // 3857 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3860}}},                                                         // 3858 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3843}, {Kind: Step, Target: 3844}, {Kind: Step, Target: 3846}}}, // 3859 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                          // 3860 resetWasm
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3862, Callee: 386}}},                                            // 3861 branchValue
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3863, Set: 201}}},                                             // 3862 branchValue
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3864, Callee: 272}}},                                            // 3863 branchValue
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                          // 3864 branchValue
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3866, Set: 345}}},                                             // 3865 signedLiteral
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 273}}},                                            // 3866 signedLiteral
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 169}}},                                            // 3867 signedLiteral
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3865}, {Kind: Step, Target: 3867}}},                             // 3868 signedLiteral
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                          // 3869 signedLiteral
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3871, Set: 24}}},                                              // 3870 number
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                          // 3871 number
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3873, Set: 185}}},                                             // 3872 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3874, Callee: 383}}},                                            // 3873 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3875, Set: 73}}},                                              // 3874 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3876, Set: 136}}},                                             // 3875 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3877, Set: 137}}},                                             // 3876 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3878, Callee: 398}}},                                            // 3877 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3879, Set: 284}}},                                             // 3878 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3881, Callee: 164}}},                                            // 3879 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3882, Callee: 183}}},                                            // 3880 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3880}, {Kind: Step, Target: 3882}}},                             // 3881 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3884}}},                                                         // 3882 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3885, Callee: 208}}},                                            // 3883 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3883}}},                                                         // 3884 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3886}}},                                                         // 3885 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3884}, {Kind: Step, Target: 3887}}},                             // 3886 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                          // 3887 createGenerator
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3889, Set: 185}}},                                             // 3888 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3890, Callee: 409}}},                                            // 3889 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3895, Callee: 276}}},                                            // 3890 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3892, Set: 42}}},                                              // 3891 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3894, Callee: 276}}},                                            // 3892 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3891}}},                                                         // 3893 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3897}}},                                                         // 3894 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3893}, {Kind: Step, Target: 3896}}},                             // 3895 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                          // 3896 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3895}}},                                                         // 3897 alterGenerator
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3899, Set: 16}}},                                              // 3898 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3900, Set: 136}}},                                             // 3899 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3901, Set: 137}}},                                             // 3900 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3915, Callee: 398}}},                                            // 3901 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3903, Set: 16}}},                                              // 3902 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3904, Set: 284}}},                                             // 3903 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3915, Callee: 164}}},                                            // 3904 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3906, Set: 16}}},                                              // 3905 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3915, Callee: 183}}},                                            // 3906 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3908, Set: 297}}},                                             // 3907 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3909, Set: 298}}},                                             // 3908 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3915, Callee: 213}}},                                            // 3909 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 53}}},                                              // 3910 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3912, Set: 298}}},                                             // 3911 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3913, Set: 29}}},                                              // 3912 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3915, Callee: 398}}},                                            // 3913 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3898}, {Kind: Step, Target: 3902}, {Kind: Step, Target: 3905}, {Kind: Step, Target: 3907}, {Kind: Step, Target: 3910}}}, // 3914 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                          // 3915 generatorOperation
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3918, Callee: 324}}},                                            // 3916 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3916}, {Kind: Step, Target: 3918}}},                             // 3917 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3919}}},                                                         // 3918 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 176}}},                                             // 3919 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3921, Callee: 383}}},                                            // 3920 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3922, Set: 31}}},                                              // 3921 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3924, Callee: 280}}},                                            // 3922 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3925, Callee: 285}}},                                            // 3923 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3923}, {Kind: Step, Target: 3925}}},                             // 3924 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3927}}},                                                         // 3925 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3928, Callee: 181}}},                                            // 3926 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3926}, {Kind: Step, Target: 3928}}},                             // 3927 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3930}}},                                                         // 3928 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3931, Callee: 205}}},                                            // 3929 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3929}}},                                                         // 3930 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3932}}},                                                         // 3931 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3930}, {Kind: Step, Target: 3933}}},                             // 3932 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3935}}},                                                         // 3933 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3936, Callee: 278}}},                                            // 3934 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3934}, {Kind: Step, Target: 3936}}},                             // 3935 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                          // 3936 createIngestor
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3938, Set: 33}}},                                              // 3937 ingestError
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3939, Set: 294}}},                                             // 3938 ingestError
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3943, Set: 291}}},                                             // 3939 ingestError
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3944, Set: 292}}},                                             // 3940 ingestError
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3944, Set: 293}}},                                             // 3941 ingestError
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3944, Callee: 279}}},                                            // 3942 ingestError
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3940}, {Kind: Step, Target: 3941}, {Kind: Step, Target: 3942}}}, // 3943 ingestError
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                          // 3944 ingestError
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3946, Set: 124}}},                                             // 3945 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3947, Set: 29}}},                                              // 3946 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3957, Callee: 398}}},                                            // 3947 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3949, Set: 16}}},                                              // 3948 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 201}}},                                            // 3949 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3951, Set: 42}}},                                              // 3950 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3953, Callee: 201}}},                                            // 3951 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3950}}},                                                         // 3952 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3956}}},                                                         // 3953 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3952}, {Kind: Step, Target: 3955}}},                             // 3954 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3958}}},                                                         // 3955 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3954}}},                                                         // 3956 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3948}, {Kind: Step, Target: 3958}}},                             // 3957 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                          // 3958 generalRoute
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3962, Callee: 286}}},                                            // 3959 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3962, Callee: 292}}},                                            // 3960 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3959}, {Kind: Step, Target: 3960}}},                             // 3961 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3964}}},                                                         // 3962 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3965, Callee: 322}}},                                            // 3963 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3963}, {Kind: Step, Target: 3965}}},                             // 3964 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3966}}},                                                         // 3965 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3967, Callee: 281}}},                                            // 3966 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3973}}},                                                         // 3967 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3970, Callee: 310}}},                                            // 3968 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3971, Callee: 322}}},                                            // 3969 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3969}, {Kind: Step, Target: 3971}}},                             // 3970 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3973}}},                                                         // 3971 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3961}, {Kind: Step, Target: 3968}}},                             // 3972 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                          // 3973 ingestOrigin
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 4010, Set: 346}}},                                             // 3974 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3976, Set: 73}}},                                              // 3975 decoding
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 4011, Callee: 391}}},                                            // 3976 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3979, Set: 68}}},                                              // 3977 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3980, Set: 347}}},                                             // 3978 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3978}, {Kind: Step, Target: 3980}}},                             // 3979 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3981}}},                                                         // 3980 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3982, Set: 41}}},                                              // 3981 decoding
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3987, Callee: 282}}},                                            // 3982 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3984, Set: 42}}},                                              // 3983 decoding
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3986, Callee: 282}}},                                            // 3984 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3983}}},                                                         // 3985 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3989}}},                                                         // 3986 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3985}, {Kind: Step, Target: 3988}}},                             // 3987 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3991}}},                                                         // 3988 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3987}}},                                                         // 3989 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3992, Set: 42}}},                                              // 3990 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3990}, {Kind: Step, Target: 3992}}},                             // 3991 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3993}}},                                                         // 3992 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3994, Set: 43}}},                                              // 3993 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4011}}},                                                         // 3994 decoding
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3996, Callee: 57}}},                                             // 3995 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3997, Set: 41}}},                                              // 3996 decoding
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 4002, Callee: 283}}},                                            // 3997 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3999, Set: 42}}},                                              // 3998 decoding
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 4001, Callee: 283}}},                                            // 3999 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3998}}},                                                         // 4000 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4004}}},                                                         // 4001 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4000}, {Kind: Step, Target: 4003}}},                             // 4002 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4006}}},                                                         // 4003 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4002}}},                                                         // 4004 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 4007, Set: 42}}},                                              // 4005 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4005}, {Kind: Step, Target: 4007}}},                             // 4006 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4008}}},                                                         // 4007 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 4009, Set: 43}}},                                              // 4008 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4011}}},                                                         // 4009 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3975}, {Kind: Step, Target: 3977}, {Kind: Step, Target: 3995}}}, // 4010 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                          // 4011 decoding
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4013, Callee: 385}}},                                            // 4012 placedField
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4017, Callee: 32}}},                                             // 4013 placedField
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4016, Callee: 284}}},                                            // 4014 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4014}}},                                                         // 4015 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4019}}},                                                         // 4016 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4015}, {Kind: Step, Target: 4018}}},                             // 4017 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4027}}},                                                         // 4018 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4017}}},                                                         // 4019 placedField
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4024, Callee: 40}}},                                             // 4020 placedField
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4023, Callee: 284}}},                                            // 4021 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4021}}},                                                         // 4022 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4026}}},                                                         // 4023 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4022}, {Kind: Step, Target: 4025}}},                             // 4024 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4028}}},                                                         // 4025 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4024}}},                                                         // 4026 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4020}, {Kind: Step, Target: 4028}}},                             // 4027 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                          // 4028 placedField
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4030, Callee: 385}}},                                            // 4029 decodedField
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4034, Callee: 32}}},                                             // 4030 decodedField
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4033, Callee: 284}}},                                            // 4031 decodedField
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4031}}},                                                         // 4032 decodedField
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4036}}},                                                         // 4033 decodedField
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4032}, {Kind: Step, Target: 4035}}},                             // 4034 decodedField
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                          // 4035 decodedField
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4034}}},                                                         // 4036 decodedField
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4042, Set: 44}}},                                              // 4037 fieldOption
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4042, Set: 45}}},                                              // 4038 fieldOption
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4040, Set: 89}}},                                              // 4039 fieldOption
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4042, Callee: 64}}},                                             // 4040 fieldOption
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4037}, {Kind: Step, Target: 4038}, {Kind: Step, Target: 4039}}}, // 4041 fieldOption
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                          // 4042 fieldOption
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 140}}},                                             // 4043 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4052, Set: 20}}},                                              // 4044 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4048, Set: 19}}},                                              // 4045 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4047, Set: 348}}},                                             // 4046 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4049, Set: 254}}},                                             // 4047 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4046}, {Kind: Step, Target: 4049}}},                             // 4048 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4050}}},                                                         // 4049 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4052, Callee: 386}}},                                            // 4050 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4044}, {Kind: Step, Target: 4045}}},                             // 4051 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                          // 4052 timestamp
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 287}}},                                            // 4053 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 290}}},                                            // 4054 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 291}}},                                            // 4055 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 294}}},                                            // 4056 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 297}}},                                            // 4057 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 298}}},                                            // 4058 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 299}}},                                            // 4059 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 300}}},                                            // 4060 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 301}}},                                            // 4061 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 306}}},                                            // 4062 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 307}}},                                            // 4063 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 308}}},                                            // 4064 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 309}}},                                            // 4065 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 302}}},                                            // 4066 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 303}}},                                            // 4067 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4070, Callee: 304}}},                                            // 4068 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4053}, {Kind: Step, Target: 4054}, {Kind: Step, Target: 4055}, {Kind: Step, Target: 4056}, {Kind: Step, Target: 4057}, {Kind: Step, Target: 4058}, {Kind: Step, Target: 4059}, {Kind: Step, Target: 4060}, {Kind: Step, Target: 4061}, {Kind: Step, Target: 4062}, {Kind: Step, Target: 4063}, {Kind: Step, Target: 4064}, {Kind: Step, Target: 4065}, {Kind: Step, Target: 4066}, {Kind: Step, Target: 4067}, {Kind: Step, Target: 4068}}}, // 4069 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 4070 ingestSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4072, Set: 141}}},                                                                         // 4071 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4073, Callee: 393}}},                                                                        // 4072 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4074, Set: 349}}},                                                                         // 4073 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4079, Callee: 168}}},                                                                        // 4074 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4076, Set: 42}}},                                                                          // 4075 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4078, Callee: 168}}},                                                                        // 4076 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4075}}},                                                                                     // 4077 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4081}}},                                                                                     // 4078 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4077}, {Kind: Step, Target: 4080}}},                                                         // 4079 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4082}}},                                                                                     // 4080 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4079}}},                                                                                     // 4081 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 306}}},                                                                         // 4082 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4084, Set: 139}}},                                                                         // 4083 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4086, Callee: 289}}},                                                                        // 4084 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4087, Callee: 312}}},                                                                        // 4085 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4085}, {Kind: Step, Target: 4087}}},                                                         // 4086 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4089}}},                                                                                     // 4087 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4090, Callee: 288}}},                                                                        // 4088 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4088}, {Kind: Step, Target: 4090}}},                                                         // 4089 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4093}}},                                                                                     // 4090 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4092, Set: 61}}},                                                                          // 4091 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4094, Callee: 313}}},                                                                        // 4092 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4091}, {Kind: Step, Target: 4094}}},                                                         // 4093 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 4094 kafkaSource
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4096, Set: 33}}},                                                                          // 4095 tombstoneRule
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4097, Set: 350}}},                                                                         // 4096 tombstoneRule
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4098, Set: 351}}},                                                                         // 4097 tombstoneRule
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 4098 tombstoneRule
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4100, Set: 352}}},                                                                         // 4099 kafkaOffset
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4101, Set: 308}}},                                                                         // 4100 kafkaOffset
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4104, Callee: 168}}},                                                                        // 4101 kafkaOffset
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4104, Set: 4}}},                                                                           // 4102 kafkaOffset
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4099}, {Kind: Step, Target: 4102}}},                                                         // 4103 kafkaOffset
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 4104 kafkaOffset
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4106, Set: 142}}},                                                                         // 4105 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4107, Callee: 393}}},                                                                        // 4106 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4108, Set: 353}}},                                                                         // 4107 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4109, Callee: 168}}},                                                                        // 4108 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4110, Set: 354}}},                                                                         // 4109 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4111, Set: 308}}},                                                                         // 4110 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4113, Callee: 168}}},                                                                        // 4111 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4114, Callee: 312}}},                                                                        // 4112 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4112}, {Kind: Step, Target: 4114}}},                                                         // 4113 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4117}}},                                                                                     // 4114 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4116, Set: 61}}},                                                                          // 4115 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4118, Callee: 320}}},                                                                        // 4116 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4115}, {Kind: Step, Target: 4118}}},                                                         // 4117 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 4118 natsSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4120, Set: 109}}},                                                                         // 4119 endpointSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4123, Callee: 395}}},                                                                        // 4120 endpointSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4122, Set: 61}}},                                                                          // 4121 endpointSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4124, Callee: 293}}},                                                                        // 4122 endpointSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4121}, {Kind: Step, Target: 4124}}},                                                         // 4123 endpointSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 4124 endpointSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4126, Set: 109}}},                                                                         // 4125 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4129, Callee: 76}}},                                                                         // 4126 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4128, Set: 33}}},                                                                          // 4127 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4130, Callee: 394}}},                                                                        // 4128 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4127}, {Kind: Step, Target: 4130}}},                                                         // 4129 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4132}}},                                                                                     // 4130 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4133, Callee: 73}}},                                                                         // 4131 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4131}, {Kind: Step, Target: 4133}}},                                                         // 4132 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4136}}},                                                                                     // 4133 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4135, Set: 61}}},                                                                          // 4134 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4137, Callee: 293}}},                                                                        // 4135 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4134}, {Kind: Step, Target: 4137}}},                                                         // 4136 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4137 pathSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4147, Callee: 320}}},                                                                        // 4138 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4141, Set: 288}}},                                                                         // 4139 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4142, Callee: 199}}},                                                                        // 4140 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4140}, {Kind: Step, Target: 4142}}},                                                         // 4141 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4144}}},                                                                                     // 4142 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 197}}},                                                                        // 4143 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4143}, {Kind: Step, Target: 4145}}},                                                         // 4144 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4147}}},                                                                                     // 4145 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4138}, {Kind: Step, Target: 4139}}},                                                         // 4146 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4147 endpointMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4149, Set: 110}}},                                                                         // 4148 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4150, Callee: 393}}},                                                                        // 4149 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4151, Set: 355}}},                                                                         // 4150 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4153, Callee: 164}}},                                                                        // 4151 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4154, Callee: 295}}},                                                                        // 4152 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4152}, {Kind: Step, Target: 4154}}},                                                         // 4153 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4156}}},                                                                                     // 4154 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 296}}},                                                                        // 4155 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4155}, {Kind: Step, Target: 4157}}},                                                         // 4156 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4157 httpSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4159, Set: 356}}},                                                                         // 4158 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4167, Set: 357}}},                                                                         // 4159 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4168, Set: 79}}},                                                                          // 4160 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4162, Set: 82}}},                                                                          // 4161 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4165, Set: 21}}},                                                                          // 4162 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4164, Set: 89}}},                                                                          // 4163 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4166, Set: 21}}},                                                                          // 4164 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4163}, {Kind: Step, Target: 4166}}},                                                         // 4165 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4168}}},                                                                                     // 4166 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4160}, {Kind: Step, Target: 4161}}},                                                         // 4167 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4168 nextPage
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4170, Set: 358}}},                                                                         // 4169 pollCursor
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4171, Set: 82}}},                                                                          // 4170 pollCursor
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4172, Set: 21}}},                                                                          // 4171 pollCursor
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4173, Set: 89}}},                                                                          // 4172 pollCursor
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 21}}},                                                                          // 4173 pollCursor
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4174 pollCursor
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4176, Set: 145}}},                                                                         // 4175 prometheusSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4177, Callee: 393}}},                                                                        // 4176 prometheusSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4178, Set: 359}}},                                                                         // 4177 prometheusSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4179, Set: 21}}},                                                                          // 4178 prometheusSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4180, Set: 355}}},                                                                         // 4179 prometheusSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4181, Callee: 164}}},                                                                        // 4180 prometheusSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4181 prometheusSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4183, Set: 143}}},                                                                         // 4182 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4184, Callee: 393}}},                                                                        // 4183 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4185, Set: 349}}},                                                                         // 4184 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4186, Callee: 168}}},                                                                        // 4185 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4187, Set: 171}}},                                                                         // 4186 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4189, Callee: 168}}},                                                                        // 4187 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4190, Callee: 312}}},                                                                        // 4188 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4188}, {Kind: Step, Target: 4190}}},                                                         // 4189 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4193}}},                                                                                     // 4190 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4192, Set: 61}}},                                                                          // 4191 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4194, Callee: 313}}},                                                                        // 4192 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4191}, {Kind: Step, Target: 4194}}},                                                         // 4193 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4194 pulsarSource
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4196, Set: 146}}},                                                                         // 4195 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4197, Callee: 393}}},                                                                        // 4196 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4198, Set: 354}}},                                                                         // 4197 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4200, Callee: 168}}},                                                                        // 4198 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4201, Callee: 312}}},                                                                        // 4199 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4199}, {Kind: Step, Target: 4201}}},                                                         // 4200 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4204}}},                                                                                     // 4201 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4203, Set: 61}}},                                                                          // 4202 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4205, Callee: 314}}},                                                                        // 4203 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4202}, {Kind: Step, Target: 4205}}},                                                         // 4204 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4205 rabbitmqSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4207, Set: 150}}},                                                                         // 4206 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4208, Callee: 393}}},                                                                        // 4207 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4209, Set: 354}}},                                                                         // 4208 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4211, Callee: 168}}},                                                                        // 4209 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4212, Callee: 312}}},                                                                        // 4210 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4210}, {Kind: Step, Target: 4212}}},                                                         // 4211 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4215}}},                                                                                     // 4212 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4214, Set: 61}}},                                                                          // 4213 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4216, Callee: 314}}},                                                                        // 4214 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4213}, {Kind: Step, Target: 4216}}},                                                         // 4215 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4216 sqsSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4218, Set: 147}}},                                                                         // 4217 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4219, Set: 360}}},                                                                         // 4218 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4220, Callee: 393}}},                                                                        // 4219 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4221, Set: 361}}},                                                                         // 4220 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4224, Callee: 168}}},                                                                        // 4221 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4223, Set: 61}}},                                                                          // 4222 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4225, Callee: 320}}},                                                                        // 4223 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4222}, {Kind: Step, Target: 4225}}},                                                         // 4224 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4225 redisSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4227, Set: 142}}},                                                                         // 4226 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 362}}},                                                                         // 4227 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4229, Callee: 393}}},                                                                        // 4228 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4230, Set: 363}}},                                                                         // 4229 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4231, Callee: 168}}},                                                                        // 4230 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4232, Set: 352}}},                                                                         // 4231 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4235, Callee: 168}}},                                                                        // 4232 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4234, Set: 353}}},                                                                         // 4233 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4236, Callee: 168}}},                                                                        // 4234 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4233}, {Kind: Step, Target: 4236}}},                                                         // 4235 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4238}}},                                                                                     // 4236 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4239, Callee: 312}}},                                                                        // 4237 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4237}, {Kind: Step, Target: 4239}}},                                                         // 4238 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4242}}},                                                                                     // 4239 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4241, Set: 61}}},                                                                          // 4240 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4243, Callee: 313}}},                                                                        // 4241 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4240}, {Kind: Step, Target: 4243}}},                                                         // 4242 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 4243 jetStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4245, Set: 147}}},                                                                         // 4244 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4246, Set: 363}}},                                                                         // 4245 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4247, Callee: 393}}},                                                                        // 4246 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4248, Set: 163}}},                                                                         // 4247 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4249, Callee: 168}}},                                                                        // 4248 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4250, Set: 308}}},                                                                         // 4249 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4252, Callee: 168}}},                                                                        // 4250 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4253, Callee: 305}}},                                                                        // 4251 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4251}, {Kind: Step, Target: 4253}}},                                                         // 4252 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4255}}},                                                                                     // 4253 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4256, Callee: 312}}},                                                                        // 4254 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4254}, {Kind: Step, Target: 4256}}},                                                         // 4255 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4259}}},                                                                                     // 4256 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4258, Set: 61}}},                                                                          // 4257 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4260, Callee: 313}}},                                                                        // 4258 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4257}, {Kind: Step, Target: 4260}}},                                                         // 4259 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 4260 redisStreamSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4262, Set: 156}}},                                                                         // 4261 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4263, Callee: 393}}},                                                                        // 4262 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4264, Set: 364}}},                                                                         // 4263 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4265, Callee: 168}}},                                                                        // 4264 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4266, Set: 365}}},                                                                         // 4265 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4269, Callee: 168}}},                                                                        // 4266 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4268, Set: 78}}},                                                                          // 4267 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4270, Set: 366}}},                                                                         // 4268 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4267}, {Kind: Step, Target: 4270}}},                                                         // 4269 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4273}}},                                                                                     // 4270 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4272, Set: 61}}},                                                                          // 4271 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4274, Callee: 314}}},                                                                        // 4272 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4271}, {Kind: Step, Target: 4274}}},                                                         // 4273 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 4274 postgresSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4276, Set: 52}}},                                                                          // 4275 payloadField
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4277, Callee: 168}}},                                                                        // 4276 payloadField
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 4277 payloadField
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4279, Set: 148}}},                                                                         // 4278 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4280, Callee: 393}}},                                                                        // 4279 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4281, Set: 349}}},                                                                         // 4280 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4283, Callee: 168}}},                                                                        // 4281 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4284, Callee: 312}}},                                                                        // 4282 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4282}, {Kind: Step, Target: 4284}}},                                                         // 4283 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4305}}},                                                                                     // 4284 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4286, Set: 367}}},                                                                         // 4285 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4288, Set: 368}}},                                                                         // 4286 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4285}, {Kind: Step, Target: 4288}}},                                                         // 4287 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4291}}},                                                                                     // 4288 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4290, Set: 369}}},                                                                         // 4289 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4292, Callee: 163}}},                                                                        // 4290 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4289}, {Kind: Step, Target: 4292}}},                                                         // 4291 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4295}}},                                                                                     // 4292 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4294, Set: 61}}},                                                                          // 4293 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4296, Callee: 315}}},                                                                        // 4294 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4293}, {Kind: Step, Target: 4296}}},                                                         // 4295 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4306}}},                                                                                     // 4296 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4298, Set: 367}}},                                                                         // 4297 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4301, Set: 370}}},                                                                         // 4298 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4300, Set: 369}}},                                                                         // 4299 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4302, Callee: 163}}},                                                                        // 4300 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4299}, {Kind: Step, Target: 4302}}},                                                         // 4301 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4303}}},                                                                                     // 4302 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4304, Set: 61}}},                                                                          // 4303 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4306, Callee: 315}}},                                                                        // 4304 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4287}, {Kind: Step, Target: 4297}}},                                                         // 4305 mqttSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 4306 mqttSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4308, Set: 149}}},                                                                         // 4307 zeromqSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4311, Callee: 393}}},                                                                        // 4308 zeromqSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4310, Set: 61}}},                                                                          // 4309 zeromqSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4312, Callee: 320}}},                                                                        // 4310 zeromqSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4309}, {Kind: Step, Target: 4312}}},                                                         // 4311 zeromqSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 4312 zeromqSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4314, Set: 111}}},                                                                         // 4313 websocketsSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4317, Callee: 393}}},                                                                        // 4314 websocketsSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4316, Set: 61}}},                                                                          // 4315 websocketsSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4318, Callee: 320}}},                                                                        // 4316 websocketsSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4315}, {Kind: Step, Target: 4318}}},                                                         // 4317 websocketsSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 4318 websocketsSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4320, Set: 75}}},                                                                          // 4319 syslogSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4323, Callee: 393}}},                                                                        // 4320 syslogSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4322, Set: 61}}},                                                                          // 4321 syslogSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4324, Callee: 320}}},                                                                        // 4322 syslogSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4321}, {Kind: Step, Target: 4324}}},                                                         // 4323 syslogSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                                                      // 4324 syslogSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4326, Set: 107}}},                                                                         // 4325 clientSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4327, Set: 40}}},                                                                          // 4326 clientSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4329, Callee: 387}}},                                                                        // 4327 clientSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4330, Callee: 311}}},                                                                        // 4328 clientSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4328}, {Kind: Step, Target: 4330}}},                                                         // 4329 clientSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4333}}},                                                                                     // 4330 clientSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4332, Set: 61}}},                                                                          // 4331 clientSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4334, Callee: 348}}},                                                                        // 4332 clientSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4331}, {Kind: Step, Target: 4334}}},                                                         // 4333 clientSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                                                      // 4334 clientSource
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4336, Set: 10}}},                                                                          // 4335 requiredUsers
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4337, Set: 26}}},                                                                          // 4336 requiredUsers
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4342, Callee: 416}}},                                                                        // 4337 requiredUsers
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4339, Set: 42}}},                                                                          // 4338 requiredUsers
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4341, Callee: 416}}},                                                                        // 4339 requiredUsers
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4338}}},                                                                                     // 4340 requiredUsers
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4344}}},                                                                                     // 4341 requiredUsers
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4340}, {Kind: Step, Target: 4343}}},                                                         // 4342 requiredUsers
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                                                      // 4343 requiredUsers
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4342}}},                                                                                     // 4344 requiredUsers
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4346, Set: 131}}},                                                                         // 4345 instances
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4347, Callee: 162}}},                                                                        // 4346 instances
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                                                      // 4347 instances
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4352, Callee: 316}}},                                                                        // 4348 logMode
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4352, Callee: 318}}},                                                                        // 4349 logMode
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4352, Callee: 319}}},                                                                        // 4350 logMode
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4348}, {Kind: Step, Target: 4349}, {Kind: Step, Target: 4350}}},                             // 4351 logMode
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                                                      // 4352 logMode
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4356, Callee: 316}}},                                                                        // 4353 queueMode
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4356, Callee: 318}}},                                                                        // 4354 queueMode
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4353}, {Kind: Step, Target: 4354}}},                                                         // 4355 queueMode
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                                                      // 4356 queueMode
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4362, Callee: 313}}},                                                                        // 4357 mqttMode
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4359, Callee: 321}}},                                                                        // 4358 mqttMode
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4360, Set: 289}}},                                                                         // 4359 mqttMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4362}}},                                                                                     // 4360 mqttMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4357}, {Kind: Step, Target: 4358}}},                                                         // 4361 mqttMode
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                                                      // 4362 mqttMode
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4365, Set: 288}}},                                                                         // 4363 ackParallel
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4366, Callee: 199}}},                                                                        // 4364 ackParallel
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4364}, {Kind: Step, Target: 4366}}},                                                         // 4365 ackParallel
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4368}}},                                                                                     // 4366 ackParallel
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4369, Callee: 317}}},                                                                        // 4367 ackParallel
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4367}, {Kind: Step, Target: 4369}}},                                                         // 4368 ackParallel
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4371}}},                                                                                     // 4369 ackParallel
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4372, Callee: 197}}},                                                                        // 4370 ackParallel
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4370}, {Kind: Step, Target: 4372}}},                                                         // 4371 ackParallel
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4374}}},                                                                                     // 4372 ackParallel
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4375, Callee: 196}}},                                                                        // 4373 ackParallel
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4373}, {Kind: Step, Target: 4375}}},                                                         // 4374 ackParallel
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                                                      // 4375 ackParallel
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4377, Set: 173}}},                                                                         // 4376 batchTimeout
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4378, Set: 119}}},                                                                         // 4377 batchTimeout
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4379, Callee: 164}}},                                                                        // 4378 batchTimeout
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                                                      // 4379 batchTimeout
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4381, Set: 288}}},                                                                         // 4380 ackSequential
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4383, Set: 289}}},                                                                         // 4381 ackSequential
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4384, Callee: 197}}},                                                                        // 4382 ackSequential
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4382}, {Kind: Step, Target: 4384}}},                                                         // 4383 ackSequential
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4386}}},                                                                                     // 4384 ackSequential
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4387, Callee: 196}}},                                                                        // 4385 ackSequential
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4385}, {Kind: Step, Target: 4387}}},                                                         // 4386 ackSequential
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                                                      // 4387 ackSequential
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4390, Callee: 321}}},                                                                        // 4388 noAckParallel
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4391, Set: 290}}},                                                                         // 4389 noAckParallel
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4389}, {Kind: Step, Target: 4391}}},                                                         // 4390 noAckParallel
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                                                      // 4391 noAckParallel
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4394, Callee: 321}}},                                                                        // 4392 noAckSequential
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4395, Set: 289}}},                                                                         // 4393 noAckSequential
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4393}, {Kind: Step, Target: 4395}}},                                                         // 4394 noAckSequential
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                                                      // 4395 noAckSequential
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4400, Set: 371}}},                                                                         // 4396 noAck
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4398, Set: 372}}},                                                                         // 4397 noAck
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4400, Set: 288}}},                                                                         // 4398 noAck
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4396}, {Kind: Step, Target: 4397}}},                                                         // 4399 noAck
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4400 noAck
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4402, Set: 33}}},                                                                          // 4401 quiesce
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4403, Set: 373}}},                                                                         // 4402 quiesce
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4404, Callee: 323}}},                                                                        // 4403 quiesce
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4404 quiesce
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4422, Set: 374}}},                                                                         // 4405 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4407, Set: 375}}},                                                                         // 4406 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4408, Set: 86}}},                                                                          // 4407 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4409, Set: 270}}},                                                                         // 4408 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4414, Callee: 166}}},                                                                        // 4409 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4411, Set: 33}}},                                                                          // 4410 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4412, Set: 376}}},                                                                         // 4411 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4413, Set: 53}}},                                                                          // 4412 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4415, Set: 377}}},                                                                         // 4413 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4410}, {Kind: Step, Target: 4415}}},                                                         // 4414 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4422}}},                                                                                     // 4415 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4422, Set: 53}}},                                                                          // 4416 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4418, Set: 378}}},                                                                         // 4417 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4419, Set: 286}}},                                                                         // 4418 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4420, Set: 325}}},                                                                         // 4419 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4422, Callee: 164}}},                                                                        // 4420 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4405}, {Kind: Step, Target: 4406}, {Kind: Step, Target: 4416}, {Kind: Step, Target: 4417}}}, // 4421 quiesceMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4422 quiesceMode
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4424, Set: 379}}},                                                                         // 4423 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 349}}},                                                                         // 4424 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4426, Set: 380}}},                                                                         // 4425 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 354}}},                                                                         // 4426 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4428, Set: 147}}},                                                                         // 4427 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 381}}},                                                                         // 4428 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4430, Set: 142}}},                                                                         // 4429 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 382}}},                                                                         // 4430 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4432, Set: 145}}},                                                                         // 4431 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 359}}},                                                                         // 4432 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4434, Set: 156}}},                                                                         // 4433 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 364}}},                                                                         // 4434 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4436, Set: 149}}},                                                                         // 4435 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 383}}},                                                                         // 4436 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4438, Set: 110}}},                                                                         // 4437 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 384}}},                                                                         // 4438 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4440, Set: 111}}},                                                                         // 4439 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 385}}},                                                                         // 4440 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4442, Set: 75}}},                                                                          // 4441 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 386}}},                                                                         // 4442 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 107}}},                                                                         // 4443 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4423}, {Kind: Step, Target: 4425}, {Kind: Step, Target: 4427}, {Kind: Step, Target: 4429}, {Kind: Step, Target: 4431}, {Kind: Step, Target: 4433}, {Kind: Step, Target: 4435}, {Kind: Step, Target: 4437}, {Kind: Step, Target: 4439}, {Kind: Step, Target: 4441}, {Kind: Step, Target: 4443}}}, // 4444 ingestorEntity
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                          // 4445 ingestorEntity
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4448, Callee: 324}}},                                            // 4446 alterIngestor
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4446}, {Kind: Step, Target: 4448}}},                             // 4447 alterIngestor
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4449}}},                                                         // 4448 alterIngestor
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4450, Set: 176}}},                                             // 4449 alterIngestor
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4451, Callee: 399}}},                                            // 4450 alterIngestor
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4456, Callee: 326}}},                                            // 4451 alterIngestor
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4453, Set: 42}}},                                              // 4452 alterIngestor
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4455, Callee: 326}}},                                            // 4453 alterIngestor
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4452}}},                                                         // 4454 alterIngestor
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4458}}},                                                         // 4455 alterIngestor
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4454}, {Kind: Step, Target: 4457}}},                             // 4456 alterIngestor
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                          // 4457 alterIngestor
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4456}}},                                                         // 4458 alterIngestor
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4460, Set: 16}}},                                              // 4459 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4463, Set: 31}}},                                              // 4460 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4464, Callee: 286}}},                                            // 4461 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4464, Callee: 310}}},                                            // 4462 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4461}, {Kind: Step, Target: 4462}}},                             // 4463 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4498}}},                                                         // 4464 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4466, Set: 16}}},                                              // 4465 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4467, Set: 346}}},                                             // 4466 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4468, Set: 73}}},                                              // 4467 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4498, Callee: 391}}},                                            // 4468 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4470, Set: 16}}},                                              // 4469 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4498, Callee: 285}}},                                            // 4470 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4472, Set: 53}}},                                              // 4471 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4498, Set: 140}}},                                             // 4472 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4474, Set: 16}}},                                              // 4473 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4475, Set: 271}}},                                             // 4474 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4498, Callee: 182}}},                                            // 4475 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4477, Set: 53}}},                                              // 4476 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4478, Set: 271}}},                                             // 4477 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4498, Set: 200}}},                                             // 4478 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4480, Set: 297}}},                                             // 4479 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4481, Set: 298}}},                                             // 4480 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4498, Callee: 212}}},                                            // 4481 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 53}}},                                              // 4482 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4484, Set: 298}}},                                             // 4483 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4485, Set: 29}}},                                              // 4484 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4498, Callee: 398}}},                                            // 4485 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4487, Set: 16}}},                                              // 4486 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4488, Set: 294}}},                                             // 4487 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4492, Set: 291}}},                                             // 4488 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4493, Set: 292}}},                                             // 4489 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4493, Set: 293}}},                                             // 4490 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4493, Callee: 279}}},                                            // 4491 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4489}, {Kind: Step, Target: 4490}, {Kind: Step, Target: 4491}}}, // 4492 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4498}}},                                                         // 4493 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4495, Set: 16}}},                                              // 4494 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4496, Set: 373}}},                                             // 4495 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4498, Callee: 323}}},                                            // 4496 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4459}, {Kind: Step, Target: 4465}, {Kind: Step, Target: 4469}, {Kind: Step, Target: 4471}, {Kind: Step, Target: 4473}, {Kind: Step, Target: 4476}, {Kind: Step, Target: 4479}, {Kind: Step, Target: 4482}, {Kind: Step, Target: 4486}, {Kind: Step, Target: 4494}}}, // 4497 ingestorOperation
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4498 ingestorOperation
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4500, Set: 387}}},                                                                         // 4499 rewindIngestor
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4501, Set: 176}}},                                                                         // 4500 rewindIngestor
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4504, Callee: 399}}},                                                                        // 4501 rewindIngestor
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4503, Set: 29}}},                                                                          // 4502 rewindIngestor
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4505, Callee: 14}}},                                                                         // 4503 rewindIngestor
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4502}, {Kind: Step, Target: 4505}}},                                                         // 4504 rewindIngestor
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4505 rewindIngestor
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4507, Set: 180}}},                                                                         // 4506 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4508, Callee: 383}}},                                                                        // 4507 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4509, Set: 31}}},                                                                          // 4508 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4511, Callee: 178}}},                                                                        // 4509 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4512, Callee: 329}}},                                                                        // 4510 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4510}, {Kind: Step, Target: 4512}}},                                                         // 4511 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4516}}},                                                                                     // 4512 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4515, Callee: 184}}},                                                                        // 4513 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4513}}},                                                                                     // 4514 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4518}}},                                                                                     // 4515 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4514}, {Kind: Step, Target: 4517}}},                                                         // 4516 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4519}}},                                                                                     // 4517 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4516}}},                                                                                     // 4518 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4520, Set: 29}}},                                                                          // 4519 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4522, Callee: 330}}},                                                                        // 4520 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4523, Callee: 195}}},                                                                        // 4521 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4521}, {Kind: Step, Target: 4523}}},                                                         // 4522 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4525}}},                                                                                     // 4523 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4526, Callee: 200}}},                                                                        // 4524 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4524}, {Kind: Step, Target: 4526}}},                                                         // 4525 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4528}}},                                                                                     // 4526 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4529, Callee: 202}}},                                                                        // 4527 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4527}, {Kind: Step, Target: 4529}}},                                                         // 4528 createEmitter
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4529 createEmitter
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4531, Set: 131}}},                                                                         // 4530 perPartition
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4532, Set: 388}}},                                                                         // 4531 perPartition
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4533, Set: 389}}},                                                                         // 4532 perPartition
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4533 perPartition
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4535, Callee: 332}}},                                                                        // 4534 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4536, Callee: 331}}},                                                                        // 4535 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4537, Callee: 187}}},                                                                        // 4536 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4561}}},                                                                                     // 4537 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4541, Callee: 352}}},                                                                        // 4538 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4540, Set: 61}}},                                                                          // 4539 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4542, Callee: 372}}},                                                                        // 4540 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4539}, {Kind: Step, Target: 4542}}},                                                         // 4541 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4544}}},                                                                                     // 4542 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4545, Callee: 182}}},                                                                        // 4543 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4543}, {Kind: Step, Target: 4545}}},                                                         // 4544 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4561}}},                                                                                     // 4545 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4550, Callee: 370}}},                                                                        // 4546 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4551, Callee: 331}}},                                                                        // 4547 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4549, Set: 78}}},                                                                          // 4548 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4551, Set: 330}}},                                                                         // 4549 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4547}, {Kind: Step, Target: 4548}}},                                                         // 4550 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4552}}},                                                                                     // 4551 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4554, Callee: 187}}},                                                                        // 4552 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4555, Callee: 374}}},                                                                        // 4553 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4553}, {Kind: Step, Target: 4555}}},                                                         // 4554 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4561}}},                                                                                     // 4555 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4557, Callee: 373}}},                                                                        // 4556 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4558, Callee: 187}}},                                                                        // 4557 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4559, Callee: 374}}},                                                                        // 4558 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4561}}},                                                                                     // 4559 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4534}, {Kind: Step, Target: 4538}, {Kind: Step, Target: 4546}, {Kind: Step, Target: 4556}}}, // 4560 emitTarget
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4561 emitTarget
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4570, Set: 88}}},                                                                          // 4562 emitEncoding
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4564, Set: 73}}},                                                                          // 4563 emitEncoding
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4571, Callee: 391}}},                                                                        // 4564 emitEncoding
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4568, Set: 68}}},                                                                          // 4565 emitEncoding
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4567, Set: 64}}},                                                                          // 4566 emitEncoding
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4569, Callee: 386}}},                                                                        // 4567 emitEncoding
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4566}, {Kind: Step, Target: 4569}}},                                                         // 4568 emitEncoding
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4571}}},                                                                                     // 4569 emitEncoding
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4563}, {Kind: Step, Target: 4565}}},                                                         // 4570 emitEncoding
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4571 emitEncoding
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 333}}},                                                                        // 4572 codecSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 334}}},                                                                        // 4573 codecSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 335}}},                                                                        // 4574 codecSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 336}}},                                                                        // 4575 codecSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 337}}},                                                                        // 4576 codecSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 338}}},                                                                        // 4577 codecSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 339}}},                                                                        // 4578 codecSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 340}}},                                                                        // 4579 codecSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 341}}},                                                                        // 4580 codecSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 345}}},                                                                        // 4581 codecSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 346}}},                                                                        // 4582 codecSink
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 361}}},                                                                        // 4583 codecSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4572}, {Kind: Step, Target: 4573}, {Kind: Step, Target: 4574}, {Kind: Step, Target: 4575}, {Kind: Step, Target: 4576}, {Kind: Step, Target: 4577}, {Kind: Step, Target: 4578}, {Kind: Step, Target: 4579}, {Kind: Step, Target: 4580}, {Kind: Step, Target: 4581}, {Kind: Step, Target: 4582}, {Kind: Step, Target: 4583}}}, // 4584 codecSink
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                          // 4585 codecSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4587, Set: 141}}},                                             // 4586 kafkaSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4588, Callee: 393}}},                                            // 4587 kafkaSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4589, Set: 349}}},                                             // 4588 kafkaSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4592, Callee: 168}}},                                            // 4589 kafkaSink
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4591, Set: 61}}},                                              // 4590 kafkaSink
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4593, Callee: 349}}},                                            // 4591 kafkaSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4590}, {Kind: Step, Target: 4593}}},                             // 4592 kafkaSink
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                          // 4593 kafkaSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4595, Set: 142}}},                                             // 4594 natsSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4596, Callee: 393}}},                                            // 4595 natsSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4597, Set: 353}}},                                             // 4596 natsSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4598, Callee: 168}}},                                            // 4597 natsSink
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4599, Set: 61}}},                                              // 4598 natsSink
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4600, Callee: 351}}},                                            // 4599 natsSink
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                          // 4600 natsSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4602, Set: 143}}},                                             // 4601 pulsarSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4603, Callee: 393}}},                                            // 4602 pulsarSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4604, Set: 349}}},                                             // 4603 pulsarSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4607, Callee: 168}}},                                            // 4604 pulsarSink
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4606, Set: 61}}},                                              // 4605 pulsarSink
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4608, Callee: 349}}},                                            // 4606 pulsarSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4605}, {Kind: Step, Target: 4608}}},                             // 4607 pulsarSink
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                          // 4608 pulsarSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4610, Set: 146}}},                                             // 4609 rabbitmqSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4611, Callee: 393}}},                                            // 4610 rabbitmqSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4612, Set: 354}}},                                             // 4611 rabbitmqSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4615, Callee: 168}}},                                            // 4612 rabbitmqSink
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4614, Set: 61}}},                                              // 4613 rabbitmqSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4616, Callee: 349}}},                                            // 4614 rabbitmqSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4613}, {Kind: Step, Target: 4616}}},                             // 4615 rabbitmqSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                          // 4616 rabbitmqSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4618, Set: 147}}},                                             // 4617 redisSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4619, Set: 360}}},                                             // 4618 redisSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4620, Callee: 393}}},                                            // 4619 redisSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4621, Set: 361}}},                                             // 4620 redisSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4624, Callee: 168}}},                                            // 4621 redisSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4623, Set: 61}}},                                              // 4622 redisSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4625, Callee: 347}}},                                            // 4623 redisSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4622}, {Kind: Step, Target: 4625}}},                             // 4624 redisSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                          // 4625 redisSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4627, Set: 147}}},                                             // 4626 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4628, Set: 363}}},                                             // 4627 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4629, Callee: 393}}},                                            // 4628 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4630, Set: 163}}},                                             // 4629 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4632, Callee: 168}}},                                            // 4630 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4633, Callee: 305}}},                                            // 4631 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4631}, {Kind: Step, Target: 4633}}},                             // 4632 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4637}}},                                                         // 4633 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4635, Set: 390}}},                                             // 4634 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4636, Set: 138}}},                                             // 4635 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4638, Callee: 162}}},                                            // 4636 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4634}, {Kind: Step, Target: 4638}}},                             // 4637 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4641}}},                                                         // 4638 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4640, Set: 61}}},                                              // 4639 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4642, Callee: 349}}},                                            // 4640 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4639}, {Kind: Step, Target: 4642}}},                             // 4641 redisStreamSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                          // 4642 redisStreamSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4644, Set: 148}}},                                             // 4643 mqttSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4645, Callee: 393}}},                                            // 4644 mqttSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4646, Set: 349}}},                                             // 4645 mqttSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4649, Callee: 168}}},                                            // 4646 mqttSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4648, Set: 61}}},                                              // 4647 mqttSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4650, Callee: 350}}},                                            // 4648 mqttSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4647}, {Kind: Step, Target: 4650}}},                             // 4649 mqttSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                          // 4650 mqttSink
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4652, Set: 149}}},                                             // 4651 zeromqSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4655, Callee: 393}}},                                            // 4652 zeromqSink
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4654, Set: 61}}},                                              // 4653 zeromqSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4656, Callee: 347}}},                                            // 4654 zeromqSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4653}, {Kind: Step, Target: 4656}}},                             // 4655 zeromqSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                          // 4656 zeromqSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4658, Set: 150}}},                                             // 4657 sqsSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4659, Callee: 393}}},                                            // 4658 sqsSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4660, Set: 354}}},                                             // 4659 sqsSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4662, Callee: 344}}},                                            // 4660 sqsSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4663, Callee: 342}}},                                            // 4661 sqsSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4661}, {Kind: Step, Target: 4663}}},                             // 4662 sqsSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4664}}},                                                         // 4663 sqsSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4665, Set: 61}}},                                              // 4664 sqsSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4666, Callee: 343}}},                                            // 4665 sqsSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                          // 4666 sqsSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4668, Set: 391}}},                                             // 4667 fifoGroup
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4672, Set: 308}}},                                             // 4668 fifoGroup
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4670, Set: 31}}},                                              // 4669 fifoGroup
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4673, Set: 128}}},                                             // 4670 fifoGroup
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4673, Callee: 138}}},                                            // 4671 fifoGroup
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4669}, {Kind: Step, Target: 4671}}},                             // 4672 fifoGroup
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                          // 4673 fifoGroup
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4676, Set: 392}}},                                             // 4674 sqsSinkMode
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4677, Callee: 196}}},                                            // 4675 sqsSinkMode
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4675}, {Kind: Step, Target: 4677}}},                             // 4676 sqsSinkMode
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                          // 4677 sqsSinkMode
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4683, Callee: 174}}},                                            // 4678 sqsQueue
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4680, Set: 265}}},                                             // 4679 sqsQueue
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4682, Callee: 174}}},                                            // 4680 sqsQueue
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4679}}},                                                         // 4681 sqsQueue
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4685}}},                                                         // 4682 sqsQueue
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4681}, {Kind: Step, Target: 4684}}},                             // 4683 sqsQueue
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4688}}},                                                         // 4684 sqsQueue
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4683}}},                                                         // 4685 sqsQueue
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4687, Set: 254}}},                                             // 4686 sqsQueue
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4689, Set: 391}}},                                             // 4687 sqsQueue
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4686}, {Kind: Step, Target: 4689}}},                             // 4688 sqsQueue
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4692}}},                                                         // 4689 sqsQueue
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4692, Set: 21}}},                                              // 4690 sqsQueue
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4678}, {Kind: Step, Target: 4690}}},                             // 4691 sqsQueue
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                          // 4692 sqsQueue
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4694, Set: 144}}},                                             // 4693 sentrySink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4697, Callee: 393}}},                                            // 4694 sentrySink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4696, Set: 61}}},                                              // 4695 sentrySink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4698, Callee: 372}}},                                            // 4696 sentrySink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4695}, {Kind: Step, Target: 4698}}},                             // 4697 sentrySink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                          // 4698 sentrySink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4700, Set: 75}}},                                              // 4699 syslogSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4703, Callee: 393}}},                                            // 4700 syslogSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4702, Set: 61}}},                                              // 4701 syslogSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4704, Callee: 347}}},                                            // 4702 syslogSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4701}, {Kind: Step, Target: 4704}}},                             // 4703 syslogSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                          // 4704 syslogSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4707, Callee: 321}}},                                            // 4705 noAckMode
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4708, Callee: 196}}},                                            // 4706 noAckMode
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4706}, {Kind: Step, Target: 4708}}},                             // 4707 noAckMode
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                          // 4708 noAckMode
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4711, Set: 288}}},                                             // 4709 ackMode
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4712, Callee: 198}}},                                            // 4710 ackMode
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4710}, {Kind: Step, Target: 4712}}},                             // 4711 ackMode
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4714}}},                                                         // 4712 ackMode
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4715, Callee: 197}}},                                            // 4713 ackMode
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4713}, {Kind: Step, Target: 4715}}},                             // 4714 ackMode
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4717}}},                                                         // 4715 ackMode
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4718, Callee: 196}}},                                            // 4716 ackMode
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4716}, {Kind: Step, Target: 4718}}},                             // 4717 ackMode
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                          // 4718 ackMode
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4722, Callee: 347}}},                                            // 4719 brokerMode
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4722, Callee: 348}}},                                            // 4720 brokerMode
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4719}, {Kind: Step, Target: 4720}}},                             // 4721 brokerMode
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                          // 4722 brokerMode
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4724, Set: 369}}},                                             // 4723 mqttSinkMode
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4727, Callee: 163}}},                                            // 4724 mqttSinkMode
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4728, Callee: 196}}},                                            // 4725 mqttSinkMode
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4728, Callee: 348}}},                                            // 4726 mqttSinkMode
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4725}, {Kind: Step, Target: 4726}, {Kind: Step, Target: 4728}}}, // 4727 mqttSinkMode
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                          // 4728 mqttSinkMode
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4733, Callee: 347}}},                                            // 4729 natsSinkMode
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4731, Set: 362}}},                                             // 4730 natsSinkMode
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4733, Callee: 348}}},                                            // 4731 natsSinkMode
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4729}, {Kind: Step, Target: 4730}}},                             // 4732 natsSinkMode
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                          // 4733 natsSinkMode
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4741, Callee: 353}}},                                            // 4734 rowSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4741, Callee: 354}}},                                            // 4735 rowSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4741, Callee: 355}}},                                            // 4736 rowSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4741, Callee: 356}}},                                            // 4737 rowSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4741, Callee: 357}}},                                            // 4738 rowSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4741, Callee: 360}}},                                            // 4739 rowSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4734}, {Kind: Step, Target: 4735}, {Kind: Step, Target: 4736}, {Kind: Step, Target: 4737}, {Kind: Step, Target: 4738}, {Kind: Step, Target: 4739}}}, // 4740 rowSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4741 rowSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4743, Set: 155}}},                                                                         // 4742 clickhouseSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4744, Callee: 393}}},                                                                        // 4743 clickhouseSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4745, Set: 393}}},                                                                         // 4744 clickhouseSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4746, Set: 29}}},                                                                          // 4745 clickhouseSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4747, Set: 328}}},                                                                         // 4746 clickhouseSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4749, Callee: 168}}},                                                                        // 4747 clickhouseSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4750, Callee: 365}}},                                                                        // 4748 clickhouseSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4748}, {Kind: Step, Target: 4750}}},                                                         // 4749 clickhouseSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4752}}},                                                                                     // 4750 clickhouseSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4753, Callee: 368}}},                                                                        // 4751 clickhouseSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4751}, {Kind: Step, Target: 4753}}},                                                         // 4752 clickhouseSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4753 clickhouseSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4755, Set: 156}}},                                                                         // 4754 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4756, Callee: 393}}},                                                                        // 4755 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4757, Set: 393}}},                                                                         // 4756 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4758, Set: 29}}},                                                                          // 4757 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4759, Set: 328}}},                                                                         // 4758 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4761, Callee: 168}}},                                                                        // 4759 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4762, Callee: 365}}},                                                                        // 4760 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4760}, {Kind: Step, Target: 4762}}},                                                         // 4761 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4769}}},                                                                                     // 4762 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4764, Set: 33}}},                                                                          // 4763 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4766, Set: 394}}},                                                                         // 4764 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4767, Callee: 367}}},                                                                        // 4765 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4765}, {Kind: Step, Target: 4767}}},                                                         // 4766 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4768}}},                                                                                     // 4767 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4770, Callee: 358}}},                                                                        // 4768 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4763}, {Kind: Step, Target: 4770}}},                                                         // 4769 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4772}}},                                                                                     // 4770 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4773, Callee: 368}}},                                                                        // 4771 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4771}, {Kind: Step, Target: 4773}}},                                                         // 4772 postgresSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4773 postgresSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4775, Set: 157}}},                                                                         // 4774 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4776, Callee: 393}}},                                                                        // 4775 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4777, Set: 393}}},                                                                         // 4776 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4778, Set: 29}}},                                                                          // 4777 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4779, Set: 328}}},                                                                         // 4778 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4781, Callee: 168}}},                                                                        // 4779 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4782, Callee: 365}}},                                                                        // 4780 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4780}, {Kind: Step, Target: 4782}}},                                                         // 4781 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4786}}},                                                                                     // 4782 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4784, Set: 33}}},                                                                          // 4783 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4785, Set: 394}}},                                                                         // 4784 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4787, Callee: 358}}},                                                                        // 4785 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4783}, {Kind: Step, Target: 4787}}},                                                         // 4786 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4789}}},                                                                                     // 4787 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4790, Callee: 368}}},                                                                        // 4788 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4788}, {Kind: Step, Target: 4790}}},                                                         // 4789 mysqlSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4790 mysqlSink
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4792, Set: 158}}},                                                                         // 4791 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4793, Callee: 393}}},                                                                        // 4792 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4794, Set: 393}}},                                                                         // 4793 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4795, Set: 29}}},                                                                          // 4794 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4796, Set: 395}}},                                                                         // 4795 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4798, Callee: 168}}},                                                                        // 4796 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4799, Callee: 365}}},                                                                        // 4797 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4797}, {Kind: Step, Target: 4799}}},                                                         // 4798 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4805}}},                                                                                     // 4799 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4801, Set: 33}}},                                                                          // 4800 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4802, Set: 394}}},                                                                         // 4801 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4803, Callee: 367}}},                                                                        // 4802 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4804, Callee: 358}}},                                                                        // 4803 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4806}}},                                                                                     // 4804 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4800}, {Kind: Step, Target: 4806}}},                                                         // 4805 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4808}}},                                                                                     // 4806 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4809, Callee: 368}}},                                                                        // 4807 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4807}, {Kind: Step, Target: 4809}}},                                                         // 4808 mongodbSink
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4809 mongodbSink
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4811, Set: 396}}},                                                                         // 4810 icebergSink
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4812, Set: 33}}},                                                                          // 4811 icebergSink
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4813, Set: 397}}},                                                                         // 4812 icebergSink
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4814, Callee: 393}}},                                                                        // 4813 icebergSink
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4815, Set: 328}}},                                                                         // 4814 icebergSink
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4817, Callee: 168}}},                                                                        // 4815 icebergSink
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4818, Callee: 365}}},                                                                        // 4816 icebergSink
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4816}, {Kind: Step, Target: 4818}}},                                                         // 4817 icebergSink
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4819}}},                                                                                     // 4818 icebergSink
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4820, Set: 398}}},                                                                         // 4819 icebergSink
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4821, Set: 21}}},                                                                          // 4820 icebergSink
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4822, Set: 399}}},                                                                         // 4821 icebergSink
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4823, Callee: 393}}},                                                                        // 4822 icebergSink
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4824, Callee: 369}}},                                                                        // 4823 icebergSink
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4824 icebergSink
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4836, Set: 400}}},                                                                         // 4825 conflictAction
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4837, Set: 401}}},                                                                         // 4826 conflictAction
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4831, Set: 402}}},                                                                         // 4827 conflictAction
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4829, Set: 248}}},                                                                         // 4828 conflictAction
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4830, Set: 403}}},                                                                         // 4829 conflictAction
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4832, Set: 21}}},                                                                          // 4830 conflictAction
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4828}, {Kind: Step, Target: 4832}}},                                                         // 4831 conflictAction
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4834}}},                                                                                     // 4832 conflictAction
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4835, Callee: 359}}},                                                                        // 4833 conflictAction
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4833}, {Kind: Step, Target: 4835}}},                                                         // 4834 conflictAction
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4837}}},                                                                                     // 4835 conflictAction
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4826}, {Kind: Step, Target: 4827}}},                                                         // 4836 conflictAction
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4837 conflictAction
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4839, Set: 232}}},                                                                         // 4838 conflictDelete
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4840, Set: 175}}},                                                                         // 4839 conflictDelete
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4841, Set: 253}}},                                                                         // 4840 conflictDelete
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4842, Callee: 138}}},                                                                        // 4841 conflictDelete
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4842 conflictDelete
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4844, Set: 404}}},                                                                         // 4843 parquetSink
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4846, Callee: 362}}},                                                                        // 4844 parquetSink
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4847, Callee: 365}}},                                                                        // 4845 parquetSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4845}, {Kind: Step, Target: 4847}}},                                                         // 4846 parquetSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4849}}},                                                                                     // 4847 parquetSink
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4850, Callee: 363}}},                                                                        // 4848 parquetSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4848}, {Kind: Step, Target: 4850}}},                                                         // 4849 parquetSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4852}}},                                                                                     // 4850 parquetSink
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4853, Callee: 364}}},                                                                        // 4851 parquetSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4851}, {Kind: Step, Target: 4853}}},                                                         // 4852 parquetSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4854}}},                                                                                     // 4853 parquetSink
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4855, Callee: 369}}},                                                                        // 4854 parquetSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4855 parquetSink
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4857, Set: 405}}},                                                                         // 4856 linesSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4859, Callee: 362}}},                                                                        // 4857 linesSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4860, Callee: 363}}},                                                                        // 4858 linesSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4858}, {Kind: Step, Target: 4860}}},                                                         // 4859 linesSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4862}}},                                                                                     // 4860 linesSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4863, Callee: 364}}},                                                                        // 4861 linesSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4861}, {Kind: Step, Target: 4863}}},                                                         // 4862 linesSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4864}}},                                                                                     // 4863 linesSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4867, Callee: 369}}},                                                                        // 4864 linesSink
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4866, Set: 61}}},                                                                          // 4865 linesSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4868, Callee: 372}}},                                                                        // 4866 linesSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4865}, {Kind: Step, Target: 4868}}},                                                         // 4867 linesSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4868 linesSink
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4870, Set: 33}}},                                                                          // 4869 objectPlace
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4871, Set: 406}}},                                                                         // 4870 objectPlace
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4872, Callee: 393}}},                                                                        // 4871 objectPlace
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4873, Set: 398}}},                                                                         // 4872 objectPlace
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4874, Set: 21}}},                                                                          // 4873 objectPlace
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4874 objectPlace
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4876, Set: 389}}},                                                                         // 4875 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4877, Set: 139}}},                                                                         // 4876 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4878, Set: 267}}},                                                                         // 4877 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4883, Callee: 366}}},                                                                        // 4878 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4880, Set: 42}}},                                                                          // 4879 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4882, Callee: 366}}},                                                                        // 4880 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4879}}},                                                                                     // 4881 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4885}}},                                                                                     // 4882 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4881}, {Kind: Step, Target: 4884}}},                                                         // 4883 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4887}}},                                                                                     // 4884 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4883}}},                                                                                     // 4885 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4888, Set: 42}}},                                                                          // 4886 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4886}, {Kind: Step, Target: 4888}}},                                                         // 4887 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4889}}},                                                                                     // 4888 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4890, Set: 268}}},                                                                         // 4889 partitionBy
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4890 partitionBy
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4892, Set: 407}}},                                                                         // 4891 compression
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4893, Set: 408}}},                                                                         // 4892 compression
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4893 compression
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4895, Set: 344}}},                                                                         // 4894 valuesMap
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4896, Set: 267}}},                                                                         // 4895 valuesMap
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4901, Callee: 366}}},                                                                        // 4896 valuesMap
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4898, Set: 42}}},                                                                          // 4897 valuesMap
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4900, Callee: 366}}},                                                                        // 4898 valuesMap
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4897}}},                                                                                     // 4899 valuesMap
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4903}}},                                                                                     // 4900 valuesMap
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4899}, {Kind: Step, Target: 4902}}},                                                         // 4901 valuesMap
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4905}}},                                                                                     // 4902 valuesMap
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4901}}},                                                                                     // 4903 valuesMap
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4906, Set: 42}}},                                                                          // 4904 valuesMap
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4904}, {Kind: Step, Target: 4906}}},                                                         // 4905 valuesMap
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4907}}},                                                                                     // 4906 valuesMap
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4908, Set: 268}}},                                                                         // 4907 valuesMap
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4908 valuesMap
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4910, Set: 21}}},                                                                          // 4909 valueItem
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4911, Set: 201}}},                                                                         // 4910 valueItem
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4912, Callee: 138}}},                                                                        // 4911 valueItem
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4912 valueItem
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4914, Set: 41}}},                                                                          // 4913 conflictTarget
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4919, Set: 21}}},                                                                          // 4914 conflictTarget
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4916, Set: 42}}},                                                                          // 4915 conflictTarget
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4918, Set: 21}}},                                                                          // 4916 conflictTarget
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4915}}},                                                                                     // 4917 conflictTarget
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4921}}},                                                                                     // 4918 conflictTarget
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4917}, {Kind: Step, Target: 4920}}},                                                         // 4919 conflictTarget
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4923}}},                                                                                     // 4920 conflictTarget
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4919}}},                                                                                     // 4921 conflictTarget
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4924, Set: 42}}},                                                                          // 4922 conflictTarget
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4922}, {Kind: Step, Target: 4924}}},                                                         // 4923 conflictTarget
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4925}}},                                                                                     // 4924 conflictTarget
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4926, Set: 43}}},                                                                          // 4925 conflictTarget
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4926 conflictTarget
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4928, Set: 6}}},                                                                           // 4927 maxBatch
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4929, Set: 86}}},                                                                          // 4928 maxBatch
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4930, Set: 173}}},                                                                         // 4929 maxBatch
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4931, Callee: 162}}},                                                                        // 4930 maxBatch
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4931 maxBatch
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4933, Set: 219}}},                                                                         // 4932 commitPolicy
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4934, Set: 284}}},                                                                         // 4933 commitPolicy
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4935, Callee: 164}}},                                                                        // 4934 commitPolicy
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4936, Set: 86}}},                                                                          // 4935 commitPolicy
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4937, Set: 270}}},                                                                         // 4936 commitPolicy
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4938, Callee: 166}}},                                                                        // 4937 commitPolicy
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4938 commitPolicy
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4940, Set: 110}}},                                                                         // 4939 httpSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4942, Callee: 393}}},                                                                        // 4940 httpSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4943, Callee: 371}}},                                                                        // 4941 httpSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4941}, {Kind: Step, Target: 4943}}},                                                         // 4942 httpSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4944}}},                                                                                     // 4943 httpSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4945, Set: 63}}},                                                                          // 4944 httpSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4948, Callee: 138}}},                                                                        // 4945 httpSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4947, Set: 61}}},                                                                          // 4946 httpSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4949, Callee: 372}}},                                                                        // 4947 httpSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4946}, {Kind: Step, Target: 4949}}},                                                         // 4948 httpSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4949 httpSink
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4951, Set: 409}}},                                                                         // 4950 method
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4952, Callee: 138}}},                                                                        // 4951 method
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4952 method
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4955, Set: 288}}},                                                                         // 4953 requestMode
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4956, Callee: 196}}},                                                                        // 4954 requestMode
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4954}, {Kind: Step, Target: 4956}}},                                                         // 4955 requestMode
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4956 requestMode
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4958, Set: 107}}},                                                                         // 4957 clientSink
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4959, Set: 40}}},                                                                          // 4958 clientSink
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4961, Callee: 387}}},                                                                        // 4959 clientSink
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4962, Callee: 311}}},                                                                        // 4960 clientSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4960}, {Kind: Step, Target: 4962}}},                                                         // 4961 clientSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4965}}},                                                                                     // 4962 clientSink
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4964, Set: 61}}},                                                                          // 4963 clientSink
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4966, Callee: 348}}},                                                                        // 4964 clientSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4963}, {Kind: Step, Target: 4966}}},                                                         // 4965 clientSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4966 clientSink
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 4968, Set: 173}}},                                                                         // 4967 clientBatch
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 4969, Set: 86}}},                                                                          // 4968 clientBatch
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 4970, Set: 313}}},                                                                         // 4969 clientBatch
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4971, Callee: 162}}},                                                                        // 4970 clientBatch
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 4972, Set: 86}}},                                                                          // 4971 clientBatch
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 4973, Set: 270}}},                                                                         // 4972 clientBatch
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4974, Callee: 166}}},                                                                        // 4973 clientBatch
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 4974 clientBatch
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 4976, Set: 180}}},                                                                         // 4975 alterEmitter
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4977, Callee: 410}}},                                                                        // 4976 alterEmitter
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4982, Callee: 376}}},                                                                        // 4977 alterEmitter
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 4979, Set: 42}}},                                                                          // 4978 alterEmitter
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4981, Callee: 376}}},                                                                        // 4979 alterEmitter
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4978}}},                                                                                     // 4980 alterEmitter
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4984}}},                                                                                     // 4981 alterEmitter
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4980}, {Kind: Step, Target: 4983}}},                                                         // 4982 alterEmitter
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4986}}},                                                                                     // 4983 alterEmitter
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4982}}},                                                                                     // 4984 alterEmitter
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 4987, Set: 410}}},                                                                         // 4985 alterEmitter
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4985}, {Kind: Step, Target: 4987}}},                                                         // 4986 alterEmitter
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 4987 alterEmitter
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 5018, Callee: 218}}},                                                                        // 4988 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 4990, Set: 16}}},                                                                          // 4989 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 4999, Set: 29}}},                                                                          // 4990 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 5000, Callee: 332}}},                                                                        // 4991 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4995, Callee: 352}}},                                                                        // 4992 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 4994, Set: 61}}},                                                                          // 4993 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4996, Callee: 372}}},                                                                        // 4994 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4993}, {Kind: Step, Target: 4996}}},                                                         // 4995 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5000}}},                                                                                     // 4996 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 5000, Callee: 370}}},                                                                        // 4997 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 5000, Callee: 373}}},                                                                        // 4998 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4991}, {Kind: Step, Target: 4992}, {Kind: Step, Target: 4997}, {Kind: Step, Target: 4998}}}, // 4999 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5018}}},                                                                                     // 5000 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5002, Set: 16}}},                                                                          // 5001 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5003, Set: 61}}},                                                                          // 5002 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 5018, Callee: 377}}},                                                                        // 5003 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5005, Set: 16}}},                                                                          // 5004 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5006, Set: 107}}},                                                                         // 5005 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 5018, Callee: 393}}},                                                                        // 5006 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5008, Set: 16}}},                                                                          // 5007 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5009, Set: 88}}},                                                                          // 5008 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5010, Set: 73}}},                                                                          // 5009 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 5018, Callee: 391}}},                                                                        // 5010 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5012, Set: 53}}},                                                                          // 5011 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5018, Set: 88}}},                                                                          // 5012 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5014, Set: 16}}},                                                                          // 5013 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 5018, Callee: 195}}},                                                                        // 5014 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5016, Set: 16}}},                                                                          // 5015 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 5018, Callee: 369}}},                                                                        // 5016 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4988}, {Kind: Step, Target: 4989}, {Kind: Step, Target: 5001}, {Kind: Step, Target: 5004}, {Kind: Step, Target: 5007}, {Kind: Step, Target: 5011}, {Kind: Step, Target: 5013}, {Kind: Step, Target: 5015}}}, // 5017 emitterOperation
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 5018 emitterOperation
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 5025, Callee: 349}}},                                                                        // 5019 anySinkMode
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 5025, Callee: 350}}},                                                                        // 5020 anySinkMode
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5022, Set: 362}}},                                                                         // 5021 anySinkMode
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 5025, Callee: 348}}},                                                                        // 5022 anySinkMode
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 5025, Callee: 343}}},                                                                        // 5023 anySinkMode
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5019}, {Kind: Step, Target: 5020}, {Kind: Step, Target: 5021}, {Kind: Step, Target: 5023}}}, // 5024 anySinkMode
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 5025 anySinkMode
	{Rule: 378, Edges: []Edge{{Kind: Refuse, Target: 5027, Set: 411}}},                                                                         // 5026 word
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 5027 word
	{Rule: 379, Edges: []Edge{{Kind: Refuse, Target: 5029, Set: 411}}},                                                                         // 5028 name
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 5029 name
	{Rule: 380, Edges: []Edge{{Kind: Refuse, Target: 5031, Set: 412}}},                                                                         // 5030 relayName
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 5031 relayName
	{Rule: 381, Edges: []Edge{{Kind: Refuse, Target: 5033, Set: 413}}},                                                                         // 5032 ident
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 5033 ident
	{Rule: 382, Edges: []Edge{{Kind: Refuse, Target: 5035, Set: 414}}},                                                                         // 5034 instantWord
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 5035 instantWord
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 5037, Callee: 379}}},                                                                        // 5036 freshName
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 5037 freshName
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 5039, Callee: 380}}},                                                                        // 5038 freshRelay
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 5039 freshRelay
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 5041, Callee: 379}}},                                                                        // 5040 freshField
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 5041 freshField
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5043, Callee: 379}}},                                                                        // 5042 field
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 5043 field
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5045, Callee: 379}}},                                                                        // 5044 schemaRef
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 775}}},                                                                                      // 5045 schemaRef
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5047, Callee: 379}}},                                                                        // 5046 jsonWireSchemaRef
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 777}}},                                                                                      // 5047 jsonWireSchemaRef
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5049, Callee: 379}}},                                                                        // 5048 cborWireSchemaRef
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 779}}},                                                                                      // 5049 cborWireSchemaRef
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5051, Callee: 379}}},                                                                        // 5050 avroWireSchemaRef
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 781}}},                                                                                      // 5051 avroWireSchemaRef
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5053, Callee: 379}}},                                                                        // 5052 codecRef
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 783}}},                                                                                      // 5053 codecRef
	{Rule: 392, Edges: []Edge{{Kind: Call, Target: 5055, Callee: 379}}},                                                                        // 5054 resourceRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 785}}},                                                                                      // 5055 resourceRef
	{Rule: 393, Edges: []Edge{{Kind: Call, Target: 5057, Callee: 379}}},                                                                        // 5056 clientRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 787}}},                                                                                      // 5057 clientRef
	{Rule: 394, Edges: []Edge{{Kind: Call, Target: 5059, Callee: 379}}},                                                                        // 5058 vhostRef
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 789}}},                                                                                      // 5059 vhostRef
	{Rule: 395, Edges: []Edge{{Kind: Call, Target: 5061, Callee: 379}}},                                                                        // 5060 endpointRef
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 791}}},                                                                                      // 5061 endpointRef
	{Rule: 396, Edges: []Edge{{Kind: Call, Target: 5063, Callee: 379}}},                                                                        // 5062 signalingRef
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 793}}},                                                                                      // 5063 signalingRef
	{Rule: 397, Edges: []Edge{{Kind: Call, Target: 5065, Callee: 379}}},                                                                        // 5064 branchRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 795}}},                                                                                      // 5065 branchRef
	{Rule: 398, Edges: []Edge{{Kind: Call, Target: 5067, Callee: 380}}},                                                                        // 5066 relayRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 797}}},                                                                                      // 5067 relayRef
	{Rule: 399, Edges: []Edge{{Kind: Call, Target: 5069, Callee: 379}}},                                                                        // 5068 ingestorRef
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 799}}},                                                                                      // 5069 ingestorRef
	{Rule: 400, Edges: []Edge{{Kind: Call, Target: 5071, Callee: 379}}},                                                                        // 5070 reingestorRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 801}}},                                                                                      // 5071 reingestorRef
	{Rule: 401, Edges: []Edge{{Kind: Call, Target: 5073, Callee: 379}}},                                                                        // 5072 junctionRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 803}}},                                                                                      // 5073 junctionRef
	{Rule: 402, Edges: []Edge{{Kind: Call, Target: 5075, Callee: 379}}},                                                                        // 5074 deduplicatorRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 805}}},                                                                                      // 5075 deduplicatorRef
	{Rule: 403, Edges: []Edge{{Kind: Call, Target: 5077, Callee: 379}}},                                                                        // 5076 reordererRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 807}}},                                                                                      // 5077 reordererRef
	{Rule: 404, Edges: []Edge{{Kind: Call, Target: 5079, Callee: 379}}},                                                                        // 5078 windowRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 809}}},                                                                                      // 5079 windowRef
	{Rule: 405, Edges: []Edge{{Kind: Call, Target: 5081, Callee: 379}}},                                                                        // 5080 correlatorRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 811}}},                                                                                      // 5081 correlatorRef
	{Rule: 406, Edges: []Edge{{Kind: Call, Target: 5083, Callee: 379}}},                                                                        // 5082 joinRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 813}}},                                                                                      // 5083 joinRef
	{Rule: 407, Edges: []Edge{{Kind: Call, Target: 5085, Callee: 379}}},                                                                        // 5084 inferencerRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 815}}},                                                                                      // 5085 inferencerRef
	{Rule: 408, Edges: []Edge{{Kind: Call, Target: 5087, Callee: 379}}},                                                                        // 5086 wasmRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 817}}},                                                                                      // 5087 wasmRef
	{Rule: 409, Edges: []Edge{{Kind: Call, Target: 5089, Callee: 379}}},                                                                        // 5088 generatorRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 819}}},                                                                                      // 5089 generatorRef
	{Rule: 410, Edges: []Edge{{Kind: Call, Target: 5091, Callee: 379}}},                                                                        // 5090 emitterRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 821}}},                                                                                      // 5091 emitterRef
	{Rule: 411, Edges: []Edge{{Kind: Call, Target: 5093, Callee: 379}}},                                                                        // 5092 placementRef
	{Rule: 411, Edges: []Edge{{Kind: Step, Target: 823}}},                                                                                      // 5093 placementRef
	{Rule: 412, Edges: []Edge{{Kind: Call, Target: 5095, Callee: 379}}},                                                                        // 5094 hashMapRef
	{Rule: 412, Edges: []Edge{{Kind: Step, Target: 825}}},                                                                                      // 5095 hashMapRef
	{Rule: 413, Edges: []Edge{{Kind: Call, Target: 5097, Callee: 379}}},                                                                        // 5096 udfRef
	{Rule: 413, Edges: []Edge{{Kind: Step, Target: 827}}},                                                                                      // 5097 udfRef
	{Rule: 414, Edges: []Edge{{Kind: Call, Target: 5099, Callee: 379}}},                                                                        // 5098 nodeMember
	{Rule: 414, Edges: []Edge{{Kind: Step, Target: 829}}},                                                                                      // 5099 nodeMember
	{Rule: 415, Edges: []Edge{{Kind: Call, Target: 5101, Callee: 379}}},                                                                        // 5100 domainRef
	{Rule: 415, Edges: []Edge{{Kind: Step, Target: 831}}},                                                                                      // 5101 domainRef
	{Rule: 416, Edges: []Edge{{Kind: Call, Target: 5103, Callee: 379}}},                                                                        // 5102 userRef
	{Rule: 416, Edges: []Edge{{Kind: Step, Target: 833}}},                                                                                      // 5103 userRef
	{Rule: 417, Edges: []Edge{{Kind: Call, Target: 5105, Callee: 379}}},                                                                        // 5104 tokenRef
	{Rule: 417, Edges: []Edge{{Kind: Step, Target: 835}}},                                                                                      // 5105 tokenRef
	{Rule: 418, Edges: []Edge{{Kind: Call, Target: 5107, Callee: 379}}},                                                                        // 5106 subscriptionRef
	{Rule: 418, Edges: []Edge{{Kind: Step, Target: 837}}},                                                                                      // 5107 subscriptionRef
	{Rule: 419, Edges: []Edge{{Kind: Call, Target: 5109, Callee: 172}}},                                                                        // 5108 nodeRef
	{Rule: 419, Edges: []Edge{{Kind: Step, Target: 839}}},                                                                                      // 5109 nodeRef
	{Rule: 419}, // 5110 nodeRef
}
