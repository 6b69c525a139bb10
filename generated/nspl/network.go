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
	NsplParserRULE_filesSource:           610,
	NsplParserRULE_fileMatch:             612,
	NsplParserRULE_listEvery:             614,
	NsplParserRULE_timeOrder:             616,
	NsplParserRULE_payloadField:          618,
	NsplParserRULE_mqttSource:            620,
	NsplParserRULE_zeromqSource:          622,
	NsplParserRULE_websocketsSource:      624,
	NsplParserRULE_syslogSource:          626,
	NsplParserRULE_clientSource:          628,
	NsplParserRULE_requiredUsers:         630,
	NsplParserRULE_instances:             632,
	NsplParserRULE_logMode:               634,
	NsplParserRULE_queueMode:             636,
	NsplParserRULE_mqttMode:              638,
	NsplParserRULE_ackParallel:           640,
	NsplParserRULE_batchTimeout:          642,
	NsplParserRULE_ackSequential:         644,
	NsplParserRULE_noAckParallel:         646,
	NsplParserRULE_noAckSequential:       648,
	NsplParserRULE_noAck:                 650,
	NsplParserRULE_quiesce:               652,
	NsplParserRULE_quiesceMode:           654,
	NsplParserRULE_ingestorEntity:        656,
	NsplParserRULE_alterIngestor:         658,
	NsplParserRULE_ingestorOperation:     660,
	NsplParserRULE_rewindIngestor:        662,
	NsplParserRULE_createEmitter:         664,
	NsplParserRULE_perPartition:          666,
	NsplParserRULE_emitTarget:            668,
	NsplParserRULE_emitEncoding:          670,
	NsplParserRULE_codecSink:             672,
	NsplParserRULE_kafkaSink:             674,
	NsplParserRULE_exactlyOnce:           676,
	NsplParserRULE_natsSink:              678,
	NsplParserRULE_pulsarSink:            680,
	NsplParserRULE_rabbitmqSink:          682,
	NsplParserRULE_redisSink:             684,
	NsplParserRULE_redisStreamSink:       686,
	NsplParserRULE_mqttSink:              688,
	NsplParserRULE_zeromqSink:            690,
	NsplParserRULE_sqsSink:               692,
	NsplParserRULE_fifoGroup:             694,
	NsplParserRULE_sqsSinkMode:           696,
	NsplParserRULE_sqsQueue:              698,
	NsplParserRULE_sentrySink:            700,
	NsplParserRULE_syslogSink:            702,
	NsplParserRULE_noAckMode:             704,
	NsplParserRULE_ackMode:               706,
	NsplParserRULE_brokerMode:            708,
	NsplParserRULE_mqttSinkMode:          710,
	NsplParserRULE_natsSinkMode:          712,
	NsplParserRULE_rowSink:               714,
	NsplParserRULE_clickhouseSink:        716,
	NsplParserRULE_postgresSink:          718,
	NsplParserRULE_mysqlSink:             720,
	NsplParserRULE_mongodbSink:           722,
	NsplParserRULE_icebergSink:           724,
	NsplParserRULE_conflictAction:        726,
	NsplParserRULE_conflictDelete:        728,
	NsplParserRULE_parquetSink:           730,
	NsplParserRULE_linesSink:             732,
	NsplParserRULE_objectPlace:           734,
	NsplParserRULE_partitionBy:           736,
	NsplParserRULE_compression:           738,
	NsplParserRULE_valuesMap:             740,
	NsplParserRULE_valueItem:             742,
	NsplParserRULE_conflictTarget:        744,
	NsplParserRULE_maxBatch:              746,
	NsplParserRULE_commitPolicy:          748,
	NsplParserRULE_httpSink:              750,
	NsplParserRULE_method:                752,
	NsplParserRULE_requestMode:           754,
	NsplParserRULE_clientSink:            756,
	NsplParserRULE_clientBatch:           758,
	NsplParserRULE_alterEmitter:          760,
	NsplParserRULE_emitterOperation:      762,
	NsplParserRULE_anySinkMode:           764,
	NsplParserRULE_word:                  766,
	NsplParserRULE_name:                  768,
	NsplParserRULE_relayName:             770,
	NsplParserRULE_ident:                 772,
	NsplParserRULE_instantWord:           774,
	NsplParserRULE_freshName:             776,
	NsplParserRULE_freshRelay:            778,
	NsplParserRULE_freshField:            780,
	NsplParserRULE_field:                 782,
	NsplParserRULE_schemaRef:             784,
	NsplParserRULE_jsonWireSchemaRef:     786,
	NsplParserRULE_cborWireSchemaRef:     788,
	NsplParserRULE_avroWireSchemaRef:     790,
	NsplParserRULE_codecRef:              792,
	NsplParserRULE_resourceRef:           794,
	NsplParserRULE_clientRef:             796,
	NsplParserRULE_vhostRef:              798,
	NsplParserRULE_endpointRef:           800,
	NsplParserRULE_signalingRef:          802,
	NsplParserRULE_branchRef:             804,
	NsplParserRULE_relayRef:              806,
	NsplParserRULE_ingestorRef:           808,
	NsplParserRULE_reingestorRef:         810,
	NsplParserRULE_junctionRef:           812,
	NsplParserRULE_deduplicatorRef:       814,
	NsplParserRULE_reordererRef:          816,
	NsplParserRULE_windowRef:             818,
	NsplParserRULE_correlatorRef:         820,
	NsplParserRULE_joinRef:               822,
	NsplParserRULE_inferencerRef:         824,
	NsplParserRULE_wasmRef:               826,
	NsplParserRULE_generatorRef:          828,
	NsplParserRULE_emitterRef:            830,
	NsplParserRULE_placementRef:          832,
	NsplParserRULE_hashMapRef:            834,
	NsplParserRULE_udfRef:                836,
	NsplParserRULE_nodeMember:            838,
	NsplParserRULE_domainRef:             840,
	NsplParserRULE_userRef:               842,
	NsplParserRULE_tokenRef:              844,
	NsplParserRULE_subscriptionRef:       846,
	NsplParserRULE_nodeRef:               848,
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
	{{435, 435}},                         // 21
	{{249, 249}},                         // 22
	{{199, 199}},                         // 23
	{{434, 434}},                         // 24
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
	{{443, 443}},                         // 41
	{{445, 445}},                         // 42
	{{444, 444}},                         // 43
	{{172, 172}},                         // 44
	{{223, 223}},                         // 45
	{{9, 9}},                             // 46
	{{454, 454}},                         // 47
	{{453, 453}},                         // 48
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
	{{383, 383}},                         // 82
	{{128, 128}},                         // 83
	{{256, 256}},                         // 84
	{{115, 115}},                         // 85
	{{73, 73}},                           // 86
	{{149, 149}},                         // 87
	{{97, 97}},                           // 88
	{{74, 74}},                           // 89
	{{10, 10}},                           // 90
	{{214, 214}},                         // 91
	{{347, 347}},                         // 92
	{{348, 348}},                         // 93
	{{333, 333}},                         // 94
	{{334, 334}},                         // 95
	{{210, 210}},                         // 96
	{{270, 270}},                         // 97
	{{276, 276}},                         // 98
	{{315, 315}},                         // 99
	{{277, 277}},                         // 100
	{{230, 230}},                         // 101
	{{191, 191}},                         // 102
	{{114, 114}},                         // 103
	{{280, 280}},                         // 104
	{{188, 188}},                         // 105
	{{103, 103}},                         // 106
	{{146, 146}},                         // 107
	{{33, 33}},                           // 108
	{{252, 252}},                         // 109
	{{75, 75}},                           // 110
	{{104, 104}},                         // 111
	{{281, 281}},                         // 112
	{{360, 360}},                         // 113
	{{340, 340}},                         // 114
	{{338, 338}},                         // 115
	{{95, 95}},                           // 116
	{{43, 43}},                           // 117
	{{1, 1}},                             // 118
	{{50, 50}},                           // 119
	{{250, 250}},                         // 120
	{{288, 288}},                         // 121
	{{254, 254}},                         // 122
	{{287, 287}},                         // 123
	{{200, 200}},                         // 124
	{{222, 222}},                         // 125
	{{279, 279}},                         // 126
	{{27, 27}},                           // 127
	{{84, 84}},                           // 128
	{{21, 21}},                           // 129
	{{258, 258}},                         // 130
	{{391, 391}},                         // 131
	{{122, 122}},                         // 132
	{{79, 79}},                           // 133
	{{145, 145}},                         // 134
	{{204, 204}},                         // 135
	{{26, 26}},                           // 136
	{{148, 148}},                         // 137
	{{238, 238}},                         // 138
	{{135, 135}},                         // 139
	{{24, 24}},                           // 140
	{{251, 251}},                         // 141
	{{132, 132}},                         // 142
	{{159, 159}},                         // 143
	{{193, 193}},                         // 144
	{{224, 224}},                         // 145
	{{189, 189}},                         // 146
	{{197, 197}},                         // 147
	{{202, 202}},                         // 148
	{{157, 157}},                         // 149
	{{289, 289}},                         // 150
	{{236, 236}},                         // 151
	{{218, 218}},                         // 152
	{{98, 98}},                           // 153
	{{14, 14}},                           // 154
	{{110, 110}},                         // 155
	{{32, 32}},                           // 156
	{{185, 185}},                         // 157
	{{158, 158}},                         // 158
	{{155, 155}},                         // 159
	{{379, 379}},                         // 160
	{{156, 156}},                         // 161
	{{198, 198}},                         // 162
	{{184, 184}},                         // 163
	{{134, 134}},                         // 164
	{{143, 143}},                         // 165
	{{264, 264}},                         // 166
	{{8, 8}},                             // 167
	{{212, 212}},                         // 168
	{{278, 278}},                         // 169
	{{216, 216}, {372, 372}},             // 170
	{{35, 35}},                           // 171
	{{245, 245}},                         // 172
	{{18, 18}, {66, 66}},                 // 173
	{{16, 16}},                           // 174
	{{219, 219}},                         // 175
	{{56, 56}},                           // 176
	{{116, 116}},                         // 177
	{{131, 131}},                         // 178
	{{54, 54}},                           // 179
	{{284, 284}},                         // 180
	{{72, 72}},                           // 181
	{{203, 203}},                         // 182
	{{206, 206}},                         // 183
	{{48, 48}},                           // 184
	{{401, 401}},                         // 185
	{{100, 100}},                         // 186
	{{229, 229}},                         // 187
	{{370, 370}},                         // 188
	{{387, 387}},                         // 189
	{{388, 388}},                         // 190
	{{389, 389}},                         // 191
	{{239, 239}},                         // 192
	{{331, 331}},                         // 193
	{{183, 183}},                         // 194
	{{265, 265}},                         // 195
	{{369, 369}},                         // 196
	{{368, 368}},                         // 197
	{{58, 58}},                           // 198
	{{319, 319}},                         // 199
	{{292, 292}},                         // 200
	{{282, 282}},                         // 201
	{{451, 451}},                         // 202
	{{330, 330}},                         // 203
	{{309, 309}},                         // 204
	{{130, 130}, {329, 329}},             // 205
	{{45, 45}},                           // 206
	{{161, 161}},                         // 207
	{{267, 267}},                         // 208
	{{64, 64}},                           // 209
	{{371, 371}},                         // 210
	{{318, 318}},                         // 211
	{{308, 308}},                         // 212
	{{384, 384}, {390, 390}},             // 213
	{{112, 112}, {299, 299}},             // 214
	{{313, 313}},                         // 215
	{{271, 271}},                         // 216
	{{139, 139}},                         // 217
	{{62, 62}},                           // 218
	{{17, 17}},                           // 219
	{{40, 40}},                           // 220
	{{213, 213}},                         // 221
	{{291, 291}},                         // 222
	{{321, 321}},                         // 223
	{{311, 311}},                         // 224
	{{322, 322}},                         // 225
	{{298, 298}},                         // 226
	{{84, 84}, {207, 207}, {234, 234}},   // 227
	{{297, 297}},                         // 228
	{{324, 324}},                         // 229
	{{326, 326}},                         // 230
	{{306, 306}},                         // 231
	{{7, 7}},                             // 232
	{{173, 173}},                         // 233
	{{162, 162}, {450, 450}},             // 234
	{{458, 460}},                         // 235
	{{450, 450}, {457, 457}, {463, 463}}, // 236
	{{451, 456}, {461, 462}},             // 237
	{{352, 352}},                         // 238
	{{162, 162}},                         // 239
	{{350, 350}},                         // 240
	{{351, 351}, {353, 353}},             // 241
	{{349, 349}},                         // 242
	{{166, 166}},                         // 243
	{{85, 85}, {166, 166}, {257, 257}, {434, 435}}, // 244
	{{447, 447}}, // 245
	{{458, 458}}, // 246
	{{441, 441}}, // 247
	{{442, 442}}, // 248
	{{111, 111}}, // 249
	{{415, 415}}, // 250
	{{416, 416}}, // 251
	{{417, 417}}, // 252
	{{413, 413}}, // 253
	{{414, 414}}, // 254
	{{449, 449}}, // 255
	{{421, 421}}, // 256
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {418, 420}}, // 257
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {422, 432}},   // 258
	{{81, 81}},                           // 259
	{{207, 207}},                         // 260
	{{12, 12}, {59, 59}},                 // 261
	{{153, 153}, {394, 397}, {433, 433}}, // 262
	{{433, 433}},                         // 263
	{{85, 85}, {257, 257}, {434, 435}},   // 264
	{{136, 136}},                         // 265
	{{450, 450}},                         // 266
	{{41, 41}},                           // 267
	{{439, 439}},                         // 268
	{{440, 440}},                         // 269
	{{37, 37}},                           // 270
	{{232, 232}},                         // 271
	{{89, 89}},                           // 272
	{{22, 22}},                           // 273
	{{266, 266}},                         // 274
	{{209, 209}},                         // 275
	{{234, 234}, {279, 279}},             // 276
	{{55, 55}},                           // 277
	{{117, 117}},                         // 278
	{{5, 5}},                             // 279
	{{80, 80}},                           // 280
	{{137, 137}},                         // 281
	{{21, 21}, {151, 151}, {174, 174}},   // 282
	{{127, 127}},                         // 283
	{{93, 93}},                           // 284
	{{69, 69}},                           // 285
	{{113, 113}},                         // 286
	{{211, 211}},                         // 287
	{{15, 15}},                           // 288
	{{2, 2}},                             // 289
	{{226, 226}},                         // 290
	{{176, 176}},                         // 291
	{{77, 77}},                           // 292
	{{112, 112}},                         // 293
	{{141, 141}},                         // 294
	{{99, 99}},                           // 295
	{{112, 112}, {141, 141}},             // 296
	{{126, 126}},                         // 297
	{{3, 3}, {207, 207}},                 // 298
	{{217, 217}},                         // 299
	{{346, 346}},                         // 300
	{{53, 53}},                           // 301
	{{283, 283}},                         // 302
	{{394, 397}},                         // 303
	{{343, 343}},                         // 304
	{{240, 240}},                         // 305
	{{342, 342}},                         // 306
	{{169, 169}},                         // 307
	{{356, 356}},                         // 308
	{{102, 102}},                         // 309
	{{71, 71}},                           // 310
	{{358, 358}},                         // 311
	{{357, 357}},                         // 312
	{{354, 355}},                         // 313
	{{152, 152}},                         // 314
	{{67, 67}},                           // 315
	{{138, 138}},                         // 316
	{{215, 215}},                         // 317
	{{46, 46}},                           // 318
	{{147, 147}},                         // 319
	{{70, 70}, {136, 136}},               // 320
	{{47, 47}},                           // 321
	{{403, 403}},                         // 322
	{{398, 398}},                         // 323
	{{404, 404}},                         // 324
	{{399, 399}},                         // 325
	{{290, 290}},                         // 326
	{{402, 402}},                         // 327
	{{400, 400}},                         // 328
	{{247, 247}},                         // 329
	{{103, 103}, {134, 134}},             // 330
	{{293, 293}},                         // 331
	{{405, 405}},                         // 332
	{{88, 88}},                           // 333
	{{120, 120}},                         // 334
	{{174, 174}},                         // 335
	{{57, 57}},                           // 336
	{{248, 248}},                         // 337
	{{19, 19}, {82, 83}, {107, 107}, {243, 243}}, // 338
	{{68, 68}},                           // 339
	{{150, 150}},                         // 340
	{{317, 317}},                         // 341
	{{320, 320}},                         // 342
	{{101, 101}},                         // 343
	{{294, 294}},                         // 344
	{{274, 274}},                         // 345
	{{450, 450}, {457, 457}},             // 346
	{{52, 52}},                           // 347
	{{242, 242}},                         // 348
	{{419, 419}},                         // 349
	{{255, 255}},                         // 350
	{{345, 345}},                         // 351
	{{84, 84}, {234, 234}, {344, 344}},   // 352
	{{44, 44}},                           // 353
	{{244, 244}},                         // 354
	{{196, 196}},                         // 355
	{{78, 78}},                           // 356
	{{375, 375}},                         // 357
	{{376, 376}},                         // 358
	{{373, 373}},                         // 359
	{{195, 195}},                         // 360
	{{192, 192}},                         // 361
	{{30, 30}},                           // 362
	{{129, 129}},                         // 363
	{{377, 377}},                         // 364
	{{406, 406}},                         // 365
	{{408, 408}},                         // 366
	{{409, 409}},                         // 367
	{{411, 411}},                         // 368
	{{227, 227}},                         // 369
	{{181, 181}},                         // 370
	{{194, 194}},                         // 371
	{{31, 31}},                           // 372
	{{165, 165}},                         // 373
	{{393, 393}},                         // 374
	{{314, 314}},                         // 375
	{{327, 327}},                         // 376
	{{295, 295}},                         // 377
	{{310, 310}},                         // 378
	{{305, 305}, {307, 307}},             // 379
	{{316, 316}},                         // 380
	{{132, 132}, {157, 157}, {193, 193}}, // 381
	{{197, 197}, {236, 236}},             // 382
	{{30, 30}, {377, 377}},               // 383
	{{244, 244}, {377, 377}},             // 384
	{{325, 325}},                         // 385
	{{75, 75}, {312, 312}},               // 386
	{{75, 75}, {296, 296}},               // 387
	{{302, 302}},                         // 388
	{{407, 407}},                         // 389
	{{392, 392}},                         // 390
	{{384, 384}},                         // 391
	{{410, 410}},                         // 392
	{{412, 412}},                         // 393
	{{344, 344}},                         // 394
	{{87, 87}},                           // 395
	{{16, 16}, {231, 231}},               // 396
	{{121, 121}},                         // 397
	{{42, 42}},                           // 398
	{{38, 38}},                           // 399
	{{109, 109}},                         // 400
	{{14, 14}, {98, 98}, {218, 218}},     // 401
	{{140, 140}},                         // 402
	{{28, 28}},                           // 403
	{{60, 60}},                           // 404
	{{163, 163}},                         // 405
	{{269, 269}},                         // 406
	{{374, 374}},                         // 407
	{{381, 381}},                         // 408
	{{14, 14}, {98, 98}, {218, 218}, {379, 379}}, // 409
	{{378, 378}},                         // 410
	{{380, 380}, {382, 382}, {385, 386}}, // 411
	{{303, 303}},                         // 412
	{{300, 300}},                         // 413
	{{434, 435}, {439, 464}},             // 414
	{{21, 21}, {151, 151}, {434, 435}, {439, 464}}, // 415
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {413, 417}, {434, 435}, {439, 464}}, // 416
	{{164, 164}, {434, 435}, {439, 464}}, // 417
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 850}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 853}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 884}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 886}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 917}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 929}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 931}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 954}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 959}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 968}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 978}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 980}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 985}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 990}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1000}}},            // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 1002}}},            // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 1006}}},            // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 1008}}},            // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 1014}}},            // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 1020}}},            // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1026}}},            // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1032}}},            // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 1037}}},            // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 1042}}},            // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1049}}},            // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1053}}},            // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1062}}},            // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1070}}},            // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 1073}}},            // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1077}}},            // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1091}}},            // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1104}}},            // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1123}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1125}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1127}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1129}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1164}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1166}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1205}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1208}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1220}}},            // 80 fieldPlace
	{Rule: 40, Stop: true},                                           // 81 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1222}}},            // 82 jsonType
	{Rule: 41, Stop: true},                                           // 83 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1224}}},            // 84 avroField
	{Rule: 42, Stop: true},                                           // 85 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1232}}},            // 86 named
	{Rule: 43, Stop: true},                                           // 87 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1235}}},            // 88 avroType
	{Rule: 44, Stop: true},                                           // 89 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1237}}},            // 90 alterWireSchema
	{Rule: 45, Stop: true},                                           // 91 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1293}}},            // 92 jsonWireOperation
	{Rule: 46, Stop: true},                                           // 93 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1306}}},            // 94 avroWireOperation
	{Rule: 47, Stop: true},                                           // 95 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1329}}},            // 96 wireOperation
	{Rule: 48, Stop: true},                                           // 97 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1331}}},            // 98 createCodec
	{Rule: 49, Stop: true},                                           // 99 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1343}}},            // 100 jsonCodec
	{Rule: 50, Stop: true},                                           // 101 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1353}}},            // 102 cborCodec
	{Rule: 51, Stop: true},                                           // 103 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1363}}},            // 104 avroCodec
	{Rule: 52, Stop: true},                                           // 105 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1373}}},            // 106 jaqCodec
	{Rule: 53, Stop: true},                                           // 107 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1381}}},            // 108 protobufCodec
	{Rule: 54, Stop: true},                                           // 109 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1394}}},            // 110 syslogCodec
	{Rule: 55, Stop: true},                                           // 111 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1399}}},            // 112 textCodec
	{Rule: 56, Stop: true},                                           // 113 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1418}}},            // 114 textFormat
	{Rule: 57, Stop: true},                                           // 115 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1420}}},            // 116 codecJaq
	{Rule: 58, Stop: true},                                           // 117 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1433}}},            // 118 onIngestion
	{Rule: 59, Stop: true},                                           // 119 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1437}}},            // 120 onEmitting
	{Rule: 60, Stop: true},                                           // 121 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1441}}},            // 122 jaqFuel
	{Rule: 61, Stop: true},                                           // 123 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1445}}},            // 124 codecEncode
	{Rule: 62, Stop: true},                                           // 125 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1457}}},            // 126 encodeRule
	{Rule: 63, Stop: true},                                           // 127 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1467}}},            // 128 fieldEncoding
	{Rule: 64, Stop: true},                                           // 129 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1469}}},            // 130 createResource
	{Rule: 65, Stop: true},                                           // 131 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1472}}},            // 132 dropResource
	{Rule: 66, Stop: true},                                           // 133 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1478}}},            // 134 uploadResource
	{Rule: 67, Stop: true},                                           // 135 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1484}}},            // 136 rebindResource
	{Rule: 68, Stop: true},                                           // 137 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1517}}},            // 138 rebindUser
	{Rule: 69, Stop: true},                                           // 139 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1519}}},            // 140 createVhost
	{Rule: 70, Stop: true},                                           // 141 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1532}}},            // 142 withTls
	{Rule: 71, Stop: true},                                           // 143 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1538}}},            // 144 createEndpoint
	{Rule: 72, Stop: true},                                           // 145 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1555}}},            // 146 requirement
	{Rule: 73, Stop: true},                                           // 147 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1573}}},            // 148 signature
	{Rule: 74, Stop: true},                                           // 149 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1579}}},            // 150 withSignaling
	{Rule: 75, Stop: true},                                           // 151 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1584}}},            // 152 path
	{Rule: 76, Stop: true},                                           // 153 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1586}}},            // 154 createSignaling
	{Rule: 77, Stop: true},                                           // 155 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1625}}},            // 156 signalingFormat
	{Rule: 78, Stop: true},                                           // 157 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1643}}},            // 158 signalingStep
	{Rule: 79, Stop: true},                                           // 159 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1645}}},            // 160 capture
	{Rule: 80, Stop: true},                                           // 161 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1648}}},            // 162 failJaq
	{Rule: 81, Stop: true},                                           // 163 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1652}}},            // 164 programs
	{Rule: 82, Stop: true},                                           // 165 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1660}}},            // 166 createBranch
	{Rule: 83, Stop: true},                                           // 167 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1675}}},            // 168 partitions
	{Rule: 84, Stop: true},                                           // 169 partitions
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1678}}},            // 170 branchLimit
	{Rule: 85, Stop: true},                                           // 171 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1684}}},            // 172 alterBranch
	{Rule: 86, Stop: true},                                           // 173 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1688}}},            // 174 branchOperation
	{Rule: 87, Stop: true},                                           // 175 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1691}}},            // 176 createRelay
	{Rule: 88, Stop: true},                                           // 177 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1708}}},            // 178 materializedState
	{Rule: 89, Stop: true},                                           // 179 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1715}}},            // 180 alterRelay
	{Rule: 90, Stop: true},                                           // 181 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1742}}},            // 182 relayOperation
	{Rule: 91, Stop: true},                                           // 183 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1744}}},            // 184 createClient
	{Rule: 92, Stop: true},                                           // 185 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1778}}},            // 186 clientType
	{Rule: 93, Stop: true},                                           // 187 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1780}}},            // 188 mount
	{Rule: 94, Stop: true},                                           // 189 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1785}}},            // 190 createPlacement
	{Rule: 95, Stop: true},                                           // 191 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1796}}},            // 192 nodeMembers
	{Rule: 96, Stop: true},                                           // 193 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1804}}},            // 194 nodeTargets
	{Rule: 97, Stop: true},                                           // 195 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1812}}},            // 196 alterPlacement
	{Rule: 98, Stop: true},                                           // 197 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1839}}},            // 198 placementOperation
	{Rule: 99, Stop: true},                                           // 199 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1841}}},           // 200 createHashMap
	{Rule: 100, Stop: true},                                          // 201 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1852}}},           // 202 lookup
	{Rule: 101, Stop: true},                                          // 203 lookup
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1907}}},           // 204 createUdf
	{Rule: 102, Stop: true},                                          // 205 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1909}}},           // 206 udfArgument
	{Rule: 103, Stop: true},                                          // 207 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1914}}},           // 208 createSubscription
	{Rule: 104, Stop: true},                                          // 209 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1927}}},           // 210 sampleRate
	{Rule: 105, Stop: true},                                          // 211 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1932}}},           // 212 deleteSubscription
	{Rule: 106, Stop: true},                                          // 213 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1936}}},           // 214 dropStatement
	{Rule: 107, Stop: true},                                          // 215 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2091}}},           // 216 droppedModel
	{Rule: 108, Stop: true},                                          // 217 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2093}}},           // 218 showStatement
	{Rule: 109, Stop: true},                                          // 219 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2128}}},           // 220 showCreateDomain
	{Rule: 110, Stop: true},                                          // 221 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2198}}},           // 222 modelRef
	{Rule: 111, Stop: true},                                          // 223 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2200}}},           // 224 describeStatement
	{Rule: 112, Stop: true},                                          // 225 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2262}}},           // 226 describedModel
	{Rule: 113, Stop: true},                                          // 227 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2264}}},           // 228 branchBindings
	{Rule: 114, Stop: true},                                          // 229 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2278}}},           // 230 branchBinding
	{Rule: 115, Stop: true},                                          // 231 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2282}}},           // 232 describeTransaction
	{Rule: 116, Stop: true},                                          // 233 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2293}}},           // 234 formatSelector
	{Rule: 117, Stop: true},                                          // 235 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2296}}},           // 236 cordonNode
	{Rule: 118, Stop: true},                                          // 237 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2300}}},           // 238 uncordonNode
	{Rule: 119, Stop: true},                                          // 239 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2304}}},           // 240 drainNode
	{Rule: 120, Stop: true},                                          // 241 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2308}}},           // 242 dropNode
	{Rule: 121, Stop: true},                                          // 243 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2314}}},           // 244 rebalance
	{Rule: 122, Stop: true},                                          // 245 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2319}}},           // 246 relocate
	{Rule: 123, Stop: true},                                          // 247 relocate
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2335}}},           // 248 relocation
	{Rule: 124, Stop: true},                                          // 249 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2353}}},           // 250 movedMember
	{Rule: 125, Stop: true},                                          // 251 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2358}}},           // 252 members
	{Rule: 126, Stop: true},                                          // 253 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2366}}},           // 254 preferences
	{Rule: 127, Stop: true},                                          // 255 preferences
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2400}}},           // 256 member
	{Rule: 128, Stop: true},                                          // 257 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2402}}},           // 258 useDomain
	{Rule: 129, Stop: true},                                          // 259 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2405}}},           // 260 listDomains
	{Rule: 130, Stop: true},                                          // 261 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2408}}},           // 262 begin
	{Rule: 131, Stop: true},                                          // 263 begin
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2410}}},           // 264 commit
	{Rule: 132, Stop: true},                                          // 265 commit
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2412}}},           // 266 revert
	{Rule: 133, Stop: true},                                          // 267 revert
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2414}}},           // 268 attachTransaction
	{Rule: 134, Stop: true},                                          // 269 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2418}}},           // 270 backup
	{Rule: 135, Stop: true},                                          // 271 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2468}}},           // 272 restore
	{Rule: 136, Stop: true},                                          // 273 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2472}}},           // 274 restoreOptions
	{Rule: 137, Stop: true},                                          // 275 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2481}}},           // 276 expr
	{Rule: 138, Stop: true},                                          // 277 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2501}}},           // 278 term
	{Rule: 139, Stop: true},                                          // 279 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2569}}},           // 280 comparison
	{Rule: 140, Stop: true},                                          // 281 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2582}}},           // 282 primary
	{Rule: 141, Stop: true},                                          // 283 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2584}}},           // 284 literal
	{Rule: 142, Stop: true},                                          // 285 literal
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2586}}},           // 286 udfCall
	{Rule: 143, Stop: true},                                          // 287 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2593}}},           // 288 call
	{Rule: 144, Stop: true},                                          // 289 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2624}}},           // 290 nestedType
	{Rule: 145, Stop: true},                                          // 291 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2626}}},           // 292 functionName
	{Rule: 146, Stop: true},                                          // 293 functionName
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2639}}},           // 294 arguments
	{Rule: 147, Stop: true},                                          // 295 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2641}}},           // 296 array
	{Rule: 148, Stop: true},                                          // 297 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2655}}},           // 298 ifExpr
	{Rule: 149, Stop: true},                                          // 299 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2663}}},           // 300 caseExpr
	{Rule: 150, Stop: true},                                          // 301 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2678}}},           // 302 caseOperand
	{Rule: 151, Stop: true},                                          // 303 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2680}}},           // 304 whenArm
	{Rule: 152, Stop: true},                                          // 305 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2691}}},           // 306 fieldRef
	{Rule: 153, Stop: true},                                          // 307 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2693}}},           // 308 stateRef
	{Rule: 154, Stop: true},                                          // 309 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2699}}},           // 310 fieldName
	{Rule: 155, Stop: true},                                          // 311 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2701}}},           // 312 scope
	{Rule: 156, Stop: true},                                          // 313 scope
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2703}}},           // 314 castType
	{Rule: 157, Stop: true},                                          // 315 castType
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2705}}},           // 316 ifNotExists
	{Rule: 158, Stop: true},                                          // 317 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2709}}},           // 318 ifExists
	{Rule: 159, Stop: true},                                          // 319 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2712}}},           // 320 orReplace
	{Rule: 160, Stop: true},                                          // 321 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2715}}},           // 322 attachment
	{Rule: 161, Stop: true},                                          // 323 attachment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2717}}},           // 324 count
	{Rule: 162, Stop: true},                                          // 325 count
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2719}}},           // 326 unsigned
	{Rule: 163, Stop: true},                                          // 327 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2721}}},           // 328 duration
	{Rule: 164, Stop: true},                                          // 329 duration
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2724}}},           // 330 durationUnit
	{Rule: 165, Stop: true},                                          // 331 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2726}}},           // 332 byteSize
	{Rule: 166, Stop: true},                                          // 333 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2729}}},           // 334 byteUnit
	{Rule: 167, Stop: true},                                          // 335 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2733}}},           // 336 externalName
	{Rule: 168, Stop: true},                                          // 337 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2735}}},           // 338 literalValue
	{Rule: 169, Stop: true},                                          // 339 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2737}}},           // 340 resourceBinding
	{Rule: 170, Stop: true},                                          // 341 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2742}}},           // 342 versionSelector
	{Rule: 171, Stop: true},                                          // 343 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2757}}},           // 344 hostName
	{Rule: 172, Stop: true},                                          // 345 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2759}}},           // 346 hostLabel
	{Rule: 173, Stop: true},                                          // 347 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2776}}},           // 348 hostAtom
	{Rule: 174, Stop: true},                                          // 349 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2778}}},           // 350 configBlock
	{Rule: 175, Stop: true},                                          // 351 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2795}}},           // 352 configEntry
	{Rule: 176, Stop: true},                                          // 353 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2802}}},           // 354 configValue
	{Rule: 177, Stop: true},                                          // 355 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2804}}},           // 356 inputs
	{Rule: 178, Stop: true},                                          // 357 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2815}}},           // 358 input
	{Rule: 179, Stop: true},                                          // 359 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2819}}},           // 360 collect
	{Rule: 180, Stop: true},                                          // 361 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2828}}},           // 362 filter
	{Rule: 181, Stop: true},                                          // 363 filter
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2831}}},           // 364 whereClause
	{Rule: 182, Stop: true},                                          // 365 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2838}}},           // 366 branching
	{Rule: 183, Stop: true},                                          // 367 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2840}}},           // 368 stateDependency
	{Rule: 184, Stop: true},                                          // 369 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2863}}},           // 370 statePolicy
	{Rule: 185, Stop: true},                                          // 371 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2867}}},           // 372 defaultSet
	{Rule: 186, Stop: true},                                          // 373 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2873}}},           // 374 construction
	{Rule: 187, Stop: true},                                          // 375 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2884}}},           // 376 inherit
	{Rule: 188, Stop: true},                                          // 377 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2907}}},           // 378 inheritItem
	{Rule: 189, Stop: true},                                          // 379 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2912}}},           // 380 setClause
	{Rule: 190, Stop: true},                                          // 381 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2921}}},           // 382 assignment
	{Rule: 191, Stop: true},                                          // 383 assignment
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2929}}},           // 384 setTarget
	{Rule: 192, Stop: true},                                          // 385 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2931}}},           // 386 invokeClause
	{Rule: 193, Stop: true},                                          // 387 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2940}}},           // 388 invocation
	{Rule: 194, Stop: true},                                          // 389 invocation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2945}}},           // 390 flush
	{Rule: 195, Stop: true},                                          // 391 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2956}}},           // 392 retry
	{Rule: 196, Stop: true},                                          // 393 retry
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2963}}},           // 394 ackTimeout
	{Rule: 197, Stop: true},                                          // 395 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2969}}},           // 396 ackWindow
	{Rule: 198, Stop: true},                                          // 397 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2971}}},           // 398 parallel
	{Rule: 199, Stop: true},                                          // 399 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2976}}},           // 400 messageError
	{Rule: 200, Stop: true},                                          // 401 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2995}}},           // 402 errorSet
	{Rule: 201, Stop: true},                                          // 403 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2999}}},           // 404 generalError
	{Rule: 202, Stop: true},                                          // 405 generalError
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 3007}}},           // 406 route
	{Rule: 203, Stop: true},                                          // 407 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3016}}},           // 408 into
	{Rule: 204, Stop: true},                                          // 409 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3024}}},           // 410 entryRoute
	{Rule: 205, Stop: true},                                          // 411 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3051}}},           // 412 entryBranch
	{Rule: 206, Stop: true},                                          // 413 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3057}}},           // 414 branchSet
	{Rule: 207, Stop: true},                                          // 415 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3065}}},           // 416 setRoute
	{Rule: 208, Stop: true},                                          // 417 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3080}}},           // 418 windowRoute
	{Rule: 209, Stop: true},                                          // 419 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3092}}},           // 420 wasmRoute
	{Rule: 210, Stop: true},                                          // 421 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3103}}},           // 422 addedRoute
	{Rule: 211, Stop: true},                                          // 423 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3112}}},           // 424 addedEntryRoute
	{Rule: 212, Stop: true},                                          // 425 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3124}}},           // 426 addedSetRoute
	{Rule: 213, Stop: true},                                          // 427 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3136}}},           // 428 createReingestor
	{Rule: 214, Stop: true},                                          // 429 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3154}}},           // 430 alterReingestor
	{Rule: 215, Stop: true},                                          // 431 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3168}}},           // 432 reingestorOperation
	{Rule: 216, Stop: true},                                          // 433 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3198}}},           // 434 nodeOperation
	{Rule: 217, Stop: true},                                          // 435 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3224}}},           // 436 inputOperation
	{Rule: 218, Stop: true},                                          // 437 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3226}}},           // 438 createJunction
	{Rule: 219, Stop: true},                                          // 439 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3250}}},           // 440 unnest
	{Rule: 220, Stop: true},                                          // 441 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3259}}},           // 442 unnestedList
	{Rule: 221, Stop: true},                                          // 443 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3264}}},           // 444 createDeduplicator
	{Rule: 222, Stop: true},                                          // 445 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3287}}},           // 446 deduplicateOn
	{Rule: 223, Stop: true},                                          // 447 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3297}}},           // 448 maxTime
	{Rule: 224, Stop: true},                                          // 449 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3301}}},           // 450 createReorderer
	{Rule: 225, Stop: true},                                          // 451 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3324}}},           // 452 orderBy
	{Rule: 226, Stop: true},                                          // 453 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3339}}},           // 454 processorOperation
	{Rule: 227, Stop: true},                                          // 455 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3341}}},           // 456 alterJunction
	{Rule: 228, Stop: true},                                          // 457 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3351}}},           // 458 alterDeduplicator
	{Rule: 229, Stop: true},                                          // 459 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3366}}},           // 460 deduplicatorOperation
	{Rule: 230, Stop: true},                                          // 461 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3368}}},           // 462 alterReorderer
	{Rule: 231, Stop: true},                                          // 463 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3383}}},           // 464 reordererOperation
	{Rule: 232, Stop: true},                                          // 465 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3385}}},           // 466 createWindow
	{Rule: 233, Stop: true},                                          // 467 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3421}}},           // 468 windowExtent
	{Rule: 234, Stop: true},                                          // 469 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3432}}},           // 470 windowCalendar
	{Rule: 235, Stop: true},                                          // 471 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3442}}},           // 472 windowStep
	{Rule: 236, Stop: true},                                          // 473 windowStep
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3445}}},           // 474 windowAlignment
	{Rule: 237, Stop: true},                                          // 475 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3454}}},           // 476 windowOffset
	{Rule: 238, Stop: true},                                          // 477 windowOffset
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3457}}},           // 478 windowLateness
	{Rule: 239, Stop: true},                                          // 479 windowLateness
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3460}}},           // 480 windowSession
	{Rule: 240, Stop: true},                                          // 481 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3468}}},           // 482 sessionWidth
	{Rule: 241, Stop: true},                                          // 483 sessionWidth
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3471}}},           // 484 latestBy
	{Rule: 242, Stop: true},                                          // 485 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3484}}},           // 486 deleteWhen
	{Rule: 243, Stop: true},                                          // 487 deleteWhen
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3488}}},           // 488 groupBy
	{Rule: 244, Stop: true},                                          // 489 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3498}}},           // 490 emitEach
	{Rule: 245, Stop: true},                                          // 491 emitEach
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3504}}},           // 492 groupTtl
	{Rule: 246, Stop: true},                                          // 493 groupTtl
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3507}}},           // 494 ranking
	{Rule: 247, Stop: true},                                          // 495 ranking
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3526}}},           // 496 rankingKey
	{Rule: 248, Stop: true},                                          // 497 rankingKey
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3538}}},           // 498 windowBounds
	{Rule: 249, Stop: true},                                          // 499 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3540}}},           // 500 messageBound
	{Rule: 250, Stop: true},                                          // 501 messageBound
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3543}}},           // 502 durationBound
	{Rule: 251, Stop: true},                                          // 503 durationBound
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3547}}},           // 504 createCorrelator
	{Rule: 252, Stop: true},                                          // 505 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3584}}},           // 506 timeoutAction
	{Rule: 253, Stop: true},                                          // 507 timeoutAction
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3586}}},           // 508 createJoin
	{Rule: 254, Stop: true},                                          // 509 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3617}}},           // 510 joinMatch
	{Rule: 255, Stop: true},                                          // 511 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3658}}},           // 512 maxLag
	{Rule: 256, Stop: true},                                          // 513 maxLag
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3662}}},           // 514 idle
	{Rule: 257, Stop: true},                                          // 515 idle
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3668}}},           // 516 lookupTarget
	{Rule: 258, Stop: true},                                          // 517 lookupTarget
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3670}}},           // 518 postgresLookup
	{Rule: 259, Stop: true},                                          // 519 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3689}}},           // 520 redisLookup
	{Rule: 260, Stop: true},                                          // 521 redisLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3694}}},           // 522 httpLookup
	{Rule: 261, Stop: true},                                          // 523 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3707}}},           // 524 requestBody
	{Rule: 262, Stop: true},                                          // 525 requestBody
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3710}}},           // 526 requestLimit
	{Rule: 263, Stop: true},                                          // 527 requestLimit
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3714}}},           // 528 cache
	{Rule: 264, Stop: true},                                          // 529 cache
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3717}}},           // 530 createInferencer
	{Rule: 265, Stop: true},                                          // 531 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3771}}},           // 532 tensorInput
	{Rule: 266, Stop: true},                                          // 533 tensorInput
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3775}}},           // 534 tensorDeclaration
	{Rule: 267, Stop: true},                                          // 535 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3797}}},           // 536 tensorDimension
	{Rule: 268, Stop: true},                                          // 537 tensorDimension
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3799}}},           // 538 createWasm
	{Rule: 269, Stop: true},                                          // 539 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3843}}},           // 540 resetWasm
	{Rule: 270, Stop: true},                                          // 541 resetWasm
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3872}}},           // 542 branchValue
	{Rule: 271, Stop: true},                                          // 543 branchValue
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3879}}},           // 544 signedLiteral
	{Rule: 272, Stop: true},                                          // 545 signedLiteral
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3881}}},           // 546 number
	{Rule: 273, Stop: true},                                          // 547 number
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3883}}},           // 548 createGenerator
	{Rule: 274, Stop: true},                                          // 549 createGenerator
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3899}}},           // 550 alterGenerator
	{Rule: 275, Stop: true},                                          // 551 alterGenerator
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3925}}},           // 552 generatorOperation
	{Rule: 276, Stop: true},                                          // 553 generatorOperation
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3928}}},           // 554 createIngestor
	{Rule: 277, Stop: true},                                          // 555 createIngestor
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3948}}},           // 556 ingestError
	{Rule: 278, Stop: true},                                          // 557 ingestError
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3956}}},           // 558 generalRoute
	{Rule: 279, Stop: true},                                          // 559 generalRoute
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3983}}},           // 560 ingestOrigin
	{Rule: 280, Stop: true},                                          // 561 ingestOrigin
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3985}}},           // 562 decoding
	{Rule: 281, Stop: true},                                          // 563 decoding
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4023}}},           // 564 placedField
	{Rule: 282, Stop: true},                                          // 565 placedField
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4040}}},           // 566 decodedField
	{Rule: 283, Stop: true},                                          // 567 decodedField
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4052}}},           // 568 fieldOption
	{Rule: 284, Stop: true},                                          // 569 fieldOption
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4054}}},           // 570 timestamp
	{Rule: 285, Stop: true},                                          // 571 timestamp
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4081}}},           // 572 ingestSource
	{Rule: 286, Stop: true},                                          // 573 ingestSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4083}}},           // 574 kafkaSource
	{Rule: 287, Stop: true},                                          // 575 kafkaSource
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4107}}},           // 576 tombstoneRule
	{Rule: 288, Stop: true},                                          // 577 tombstoneRule
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4115}}},           // 578 kafkaOffset
	{Rule: 289, Stop: true},                                          // 579 kafkaOffset
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4117}}},           // 580 natsSource
	{Rule: 290, Stop: true},                                          // 581 natsSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4131}}},           // 582 endpointSource
	{Rule: 291, Stop: true},                                          // 583 endpointSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4137}}},           // 584 pathSource
	{Rule: 292, Stop: true},                                          // 585 pathSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4158}}},           // 586 endpointMode
	{Rule: 293, Stop: true},                                          // 587 endpointMode
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4160}}},           // 588 httpSource
	{Rule: 294, Stop: true},                                          // 589 httpSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4170}}},           // 590 nextPage
	{Rule: 295, Stop: true},                                          // 591 nextPage
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4181}}},           // 592 pollCursor
	{Rule: 296, Stop: true},                                          // 593 pollCursor
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4187}}},           // 594 prometheusSource
	{Rule: 297, Stop: true},                                          // 595 prometheusSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4194}}},           // 596 pulsarSource
	{Rule: 298, Stop: true},                                          // 597 pulsarSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4207}}},           // 598 rabbitmqSource
	{Rule: 299, Stop: true},                                          // 599 rabbitmqSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4218}}},           // 600 sqsSource
	{Rule: 300, Stop: true},                                          // 601 sqsSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4229}}},           // 602 redisSource
	{Rule: 301, Stop: true},                                          // 603 redisSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4238}}},           // 604 jetStreamSource
	{Rule: 302, Stop: true},                                          // 605 jetStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4256}}},           // 606 redisStreamSource
	{Rule: 303, Stop: true},                                          // 607 redisStreamSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4273}}},           // 608 postgresSource
	{Rule: 304, Stop: true},                                          // 609 postgresSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4287}}},           // 610 filesSource
	{Rule: 305, Stop: true},                                          // 611 filesSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4302}}},           // 612 fileMatch
	{Rule: 306, Stop: true},                                          // 613 fileMatch
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4305}}},           // 614 listEvery
	{Rule: 307, Stop: true},                                          // 615 listEvery
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4308}}},           // 616 timeOrder
	{Rule: 308, Stop: true},                                          // 617 timeOrder
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4312}}},           // 618 payloadField
	{Rule: 309, Stop: true},                                          // 619 payloadField
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4315}}},           // 620 mqttSource
	{Rule: 310, Stop: true},                                          // 621 mqttSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4344}}},           // 622 zeromqSource
	{Rule: 311, Stop: true},                                          // 623 zeromqSource
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4350}}},           // 624 websocketsSource
	{Rule: 312, Stop: true},                                          // 625 websocketsSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4356}}},           // 626 syslogSource
	{Rule: 313, Stop: true},                                          // 627 syslogSource
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4362}}},           // 628 clientSource
	{Rule: 314, Stop: true},                                          // 629 clientSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4372}}},           // 630 requiredUsers
	{Rule: 315, Stop: true},                                          // 631 requiredUsers
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4382}}},           // 632 instances
	{Rule: 316, Stop: true},                                          // 633 instances
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4388}}},           // 634 logMode
	{Rule: 317, Stop: true},                                          // 635 logMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4392}}},           // 636 queueMode
	{Rule: 318, Stop: true},                                          // 637 queueMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4398}}},           // 638 mqttMode
	{Rule: 319, Stop: true},                                          // 639 mqttMode
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4400}}},           // 640 ackParallel
	{Rule: 320, Stop: true},                                          // 641 ackParallel
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4413}}},           // 642 batchTimeout
	{Rule: 321, Stop: true},                                          // 643 batchTimeout
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4417}}},           // 644 ackSequential
	{Rule: 322, Stop: true},                                          // 645 ackSequential
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4425}}},           // 646 noAckParallel
	{Rule: 323, Stop: true},                                          // 647 noAckParallel
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4429}}},           // 648 noAckSequential
	{Rule: 324, Stop: true},                                          // 649 noAckSequential
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4436}}},           // 650 noAck
	{Rule: 325, Stop: true},                                          // 651 noAck
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4438}}},           // 652 quiesce
	{Rule: 326, Stop: true},                                          // 653 quiesce
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4458}}},           // 654 quiesceMode
	{Rule: 327, Stop: true},                                          // 655 quiesceMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4482}}},           // 656 ingestorEntity
	{Rule: 328, Stop: true},                                          // 657 ingestorEntity
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4485}}},           // 658 alterIngestor
	{Rule: 329, Stop: true},                                          // 659 alterIngestor
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4535}}},           // 660 ingestorOperation
	{Rule: 330, Stop: true},                                          // 661 ingestorOperation
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4537}}},           // 662 rewindIngestor
	{Rule: 331, Stop: true},                                          // 663 rewindIngestor
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4544}}},           // 664 createEmitter
	{Rule: 332, Stop: true},                                          // 665 createEmitter
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4568}}},           // 666 perPartition
	{Rule: 333, Stop: true},                                          // 667 perPartition
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4598}}},           // 668 emitTarget
	{Rule: 334, Stop: true},                                          // 669 emitTarget
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4600}}},           // 670 emitEncoding
	{Rule: 335, Stop: true},                                          // 671 emitEncoding
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4622}}},           // 672 codecSink
	{Rule: 336, Stop: true},                                          // 673 codecSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4624}}},           // 674 kafkaSink
	{Rule: 337, Stop: true},                                          // 675 kafkaSink
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4635}}},           // 676 exactlyOnce
	{Rule: 338, Stop: true},                                          // 677 exactlyOnce
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4641}}},           // 678 natsSink
	{Rule: 339, Stop: true},                                          // 679 natsSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4648}}},           // 680 pulsarSink
	{Rule: 340, Stop: true},                                          // 681 pulsarSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4656}}},           // 682 rabbitmqSink
	{Rule: 341, Stop: true},                                          // 683 rabbitmqSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4664}}},           // 684 redisSink
	{Rule: 342, Stop: true},                                          // 685 redisSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4673}}},           // 686 redisStreamSink
	{Rule: 343, Stop: true},                                          // 687 redisStreamSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4690}}},           // 688 mqttSink
	{Rule: 344, Stop: true},                                          // 689 mqttSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4698}}},           // 690 zeromqSink
	{Rule: 345, Stop: true},                                          // 691 zeromqSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4704}}},           // 692 sqsSink
	{Rule: 346, Stop: true},                                          // 693 sqsSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4714}}},           // 694 fifoGroup
	{Rule: 347, Stop: true},                                          // 695 fifoGroup
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4721}}},           // 696 sqsSinkMode
	{Rule: 348, Stop: true},                                          // 697 sqsSinkMode
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4738}}},           // 698 sqsQueue
	{Rule: 349, Stop: true},                                          // 699 sqsQueue
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4740}}},           // 700 sentrySink
	{Rule: 350, Stop: true},                                          // 701 sentrySink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4746}}},           // 702 syslogSink
	{Rule: 351, Stop: true},                                          // 703 syslogSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4752}}},           // 704 noAckMode
	{Rule: 352, Stop: true},                                          // 705 noAckMode
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4756}}},           // 706 ackMode
	{Rule: 353, Stop: true},                                          // 707 ackMode
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4768}}},           // 708 brokerMode
	{Rule: 354, Stop: true},                                          // 709 brokerMode
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4770}}},           // 710 mqttSinkMode
	{Rule: 355, Stop: true},                                          // 711 mqttSinkMode
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4779}}},           // 712 natsSinkMode
	{Rule: 356, Stop: true},                                          // 713 natsSinkMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4787}}},           // 714 rowSink
	{Rule: 357, Stop: true},                                          // 715 rowSink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4789}}},           // 716 clickhouseSink
	{Rule: 358, Stop: true},                                          // 717 clickhouseSink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4801}}},           // 718 postgresSink
	{Rule: 359, Stop: true},                                          // 719 postgresSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4821}}},           // 720 mysqlSink
	{Rule: 360, Stop: true},                                          // 721 mysqlSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4838}}},           // 722 mongodbSink
	{Rule: 361, Stop: true},                                          // 723 mongodbSink
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4857}}},           // 724 icebergSink
	{Rule: 362, Stop: true},                                          // 725 icebergSink
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4872}}},           // 726 conflictAction
	{Rule: 363, Stop: true},                                          // 727 conflictAction
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4885}}},           // 728 conflictDelete
	{Rule: 364, Stop: true},                                          // 729 conflictDelete
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4890}}},           // 730 parquetSink
	{Rule: 365, Stop: true},                                          // 731 parquetSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4903}}},           // 732 linesSink
	{Rule: 366, Stop: true},                                          // 733 linesSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4916}}},           // 734 objectPlace
	{Rule: 367, Stop: true},                                          // 735 objectPlace
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4922}}},           // 736 partitionBy
	{Rule: 368, Stop: true},                                          // 737 partitionBy
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4938}}},           // 738 compression
	{Rule: 369, Stop: true},                                          // 739 compression
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4941}}},           // 740 valuesMap
	{Rule: 370, Stop: true},                                          // 741 valuesMap
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4956}}},           // 742 valueItem
	{Rule: 371, Stop: true},                                          // 743 valueItem
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4960}}},           // 744 conflictTarget
	{Rule: 372, Stop: true},                                          // 745 conflictTarget
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4974}}},           // 746 maxBatch
	{Rule: 373, Stop: true},                                          // 747 maxBatch
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4979}}},           // 748 commitPolicy
	{Rule: 374, Stop: true},                                          // 749 commitPolicy
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4986}}},           // 750 httpSink
	{Rule: 375, Stop: true},                                          // 751 httpSink
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 4997}}},           // 752 method
	{Rule: 376, Stop: true},                                          // 753 method
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5000}}},           // 754 requestMode
	{Rule: 377, Stop: true},                                          // 755 requestMode
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5004}}},           // 756 clientSink
	{Rule: 378, Stop: true},                                          // 757 clientSink
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5014}}},           // 758 clientBatch
	{Rule: 379, Stop: true},                                          // 759 clientBatch
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5022}}},           // 760 alterEmitter
	{Rule: 380, Stop: true},                                          // 761 alterEmitter
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5064}}},           // 762 emitterOperation
	{Rule: 381, Stop: true},                                          // 763 emitterOperation
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 5071}}},           // 764 anySinkMode
	{Rule: 382, Stop: true},                                          // 765 anySinkMode
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 5073}}},           // 766 word
	{Rule: 383, Stop: true},                                          // 767 word
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 5075}}},           // 768 name
	{Rule: 384, Stop: true},                                          // 769 name
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5077}}},           // 770 relayName
	{Rule: 385, Stop: true},                                          // 771 relayName
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5079}}},           // 772 ident
	{Rule: 386, Stop: true},                                          // 773 ident
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5081}}},           // 774 instantWord
	{Rule: 387, Stop: true},                                          // 775 instantWord
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5083}}},           // 776 freshName
	{Rule: 388, Stop: true},                                          // 777 freshName
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5085}}},           // 778 freshRelay
	{Rule: 389, Stop: true},                                          // 779 freshRelay
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5087}}},           // 780 freshField
	{Rule: 390, Stop: true},                                          // 781 freshField
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 5089}}},           // 782 field
	{Rule: 391, Stop: true},                                          // 783 field
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 5091}}},           // 784 schemaRef
	{Rule: 392, Stop: true},                                          // 785 schemaRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 5093}}},           // 786 jsonWireSchemaRef
	{Rule: 393, Stop: true},                                          // 787 jsonWireSchemaRef
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 5095}}},           // 788 cborWireSchemaRef
	{Rule: 394, Stop: true},                                          // 789 cborWireSchemaRef
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 5097}}},           // 790 avroWireSchemaRef
	{Rule: 395, Stop: true},                                          // 791 avroWireSchemaRef
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 5099}}},           // 792 codecRef
	{Rule: 396, Stop: true},                                          // 793 codecRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 5101}}},           // 794 resourceRef
	{Rule: 397, Stop: true},                                          // 795 resourceRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 5103}}},           // 796 clientRef
	{Rule: 398, Stop: true},                                          // 797 clientRef
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 5105}}},           // 798 vhostRef
	{Rule: 399, Stop: true},                                          // 799 vhostRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 5107}}},           // 800 endpointRef
	{Rule: 400, Stop: true},                                          // 801 endpointRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 5109}}},           // 802 signalingRef
	{Rule: 401, Stop: true},                                          // 803 signalingRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 5111}}},           // 804 branchRef
	{Rule: 402, Stop: true},                                          // 805 branchRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 5113}}},           // 806 relayRef
	{Rule: 403, Stop: true},                                          // 807 relayRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 5115}}},           // 808 ingestorRef
	{Rule: 404, Stop: true},                                          // 809 ingestorRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 5117}}},           // 810 reingestorRef
	{Rule: 405, Stop: true},                                          // 811 reingestorRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 5119}}},           // 812 junctionRef
	{Rule: 406, Stop: true},                                          // 813 junctionRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 5121}}},           // 814 deduplicatorRef
	{Rule: 407, Stop: true},                                          // 815 deduplicatorRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 5123}}},           // 816 reordererRef
	{Rule: 408, Stop: true},                                          // 817 reordererRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 5125}}},           // 818 windowRef
	{Rule: 409, Stop: true},                                          // 819 windowRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 5127}}},           // 820 correlatorRef
	{Rule: 410, Stop: true},                                          // 821 correlatorRef
	{Rule: 411, Edges: []Edge{{Kind: Step, Target: 5129}}},           // 822 joinRef
	{Rule: 411, Stop: true},                                          // 823 joinRef
	{Rule: 412, Edges: []Edge{{Kind: Step, Target: 5131}}},           // 824 inferencerRef
	{Rule: 412, Stop: true},                                          // 825 inferencerRef
	{Rule: 413, Edges: []Edge{{Kind: Step, Target: 5133}}},           // 826 wasmRef
	{Rule: 413, Stop: true},                                          // 827 wasmRef
	{Rule: 414, Edges: []Edge{{Kind: Step, Target: 5135}}},           // 828 generatorRef
	{Rule: 414, Stop: true},                                          // 829 generatorRef
	{Rule: 415, Edges: []Edge{{Kind: Step, Target: 5137}}},           // 830 emitterRef
	{Rule: 415, Stop: true},                                          // 831 emitterRef
	{Rule: 416, Edges: []Edge{{Kind: Step, Target: 5139}}},           // 832 placementRef
	{Rule: 416, Stop: true},                                          // 833 placementRef
	{Rule: 417, Edges: []Edge{{Kind: Step, Target: 5141}}},           // 834 hashMapRef
	{Rule: 417, Stop: true},                                          // 835 hashMapRef
	{Rule: 418, Edges: []Edge{{Kind: Step, Target: 5143}}},           // 836 udfRef
	{Rule: 418, Stop: true},                                          // 837 udfRef
	{Rule: 419, Edges: []Edge{{Kind: Step, Target: 5145}}},           // 838 nodeMember
	{Rule: 419, Stop: true},                                          // 839 nodeMember
	{Rule: 420, Edges: []Edge{{Kind: Step, Target: 5147}}},           // 840 domainRef
	{Rule: 420, Stop: true},                                          // 841 domainRef
	{Rule: 421, Edges: []Edge{{Kind: Step, Target: 5149}}},           // 842 userRef
	{Rule: 421, Stop: true},                                          // 843 userRef
	{Rule: 422, Edges: []Edge{{Kind: Step, Target: 5151}}},           // 844 tokenRef
	{Rule: 422, Stop: true},                                          // 845 tokenRef
	{Rule: 423, Edges: []Edge{{Kind: Step, Target: 5153}}},           // 846 subscriptionRef
	{Rule: 423, Stop: true},                                          // 847 subscriptionRef
	{Rule: 424, Edges: []Edge{{Kind: Step, Target: 5155}}},           // 848 nodeRef
	{Rule: 424, Stop: true},                                          // 849 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 851, Callee: 2}}},   // 850 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 852, Set: 0}}},    // 851 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 852 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 854, Callee: 138}}}, // 853 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 855, Set: 0}}},    // 854 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 855 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 3}}},   // 856 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 6}}},   // 857 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 107}}}, // 858 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 109}}}, // 859 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 112}}}, // 860 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 12}}},  // 861 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 16}}},  // 862 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 129}}}, // 863 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 130}}}, // 864 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 131}}}, // 865 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 132}}}, // 866 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 133}}}, // 867 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 106}}}, // 868 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 134}}}, // 869 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 67}}},  // 870 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 68}}},  // 871 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 270}}}, // 872 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 331}}}, // 873 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 101}}}, // 874 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 118}}}, // 875 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 119}}}, // 876 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 120}}}, // 877 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 123}}}, // 878 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 122}}}, // 879 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 135}}}, // 880 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 136}}}, // 881 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 21}}},  // 882 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 885, Callee: 22}}},  // 883 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 856}, {Kind: Step, Target: 857}, {Kind: Step, Target: 858}, {Kind: Step, Target: 859}, {Kind: Step, Target: 860}, {Kind: Step, Target: 861}, {Kind: Step, Target: 862}, {Kind: Step, Target: 863}, {Kind: Step, Target: 864}, {Kind: Step, Target: 865}, {Kind: Step, Target: 866}, {Kind: Step, Target: 867}, {Kind: Step, Target: 868}, {Kind: Step, Target: 869}, {Kind: Step, Target: 870}, {Kind: Step, Target: 871}, {Kind: Step, Target: 872}, {Kind: Step, Target: 873}, {Kind: Step, Target: 874}, {Kind: Step, Target: 875}, {Kind: Step, Target: 876}, {Kind: Step, Target: 877}, {Kind: Step, Target: 878}, {Kind: Step, Target: 879}, {Kind: Step, Target: 880}, {Kind: Step, Target: 881}, {Kind: Step, Target: 882}, {Kind: Step, Target: 883}}}, // 884 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 885 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 894, Set: 1}}},                                             // 886 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 890, Callee: 158}}},                                          // 887 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 890, Callee: 160}}},                                          // 888 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 887}, {Kind: Step, Target: 888}, {Kind: Step, Target: 890}}}, // 889 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 891}}},                                                       // 890 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 895, Callee: 4}}},                                            // 891 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 895, Callee: 104}}},                                          // 892 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 895, Callee: 25}}},                                           // 893 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 889}, {Kind: Step, Target: 892}, {Kind: Step, Target: 893}}}, // 894 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 895 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 7}}},                                            // 896 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 17}}},                                           // 897 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 28}}},                                           // 898 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 37}}},                                           // 899 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 49}}},                                           // 900 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 92}}},                                           // 901 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 70}}},                                           // 902 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 72}}},                                           // 903 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 77}}},                                           // 904 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 83}}},                                           // 905 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 88}}},                                           // 906 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 277}}},                                          // 907 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 910, Callee: 161}}},                                          // 908 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 908}, {Kind: Step, Target: 910}}},                            // 909 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 911}}},                                                       // 910 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 5}}},                                            // 911 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 274}}},                                          // 912 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 65}}},                                           // 913 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 95}}},                                           // 914 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 100}}},                                          // 915 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 918, Callee: 102}}},                                          // 916 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 896}, {Kind: Step, Target: 897}, {Kind: Step, Target: 898}, {Kind: Step, Target: 899}, {Kind: Step, Target: 900}, {Kind: Step, Target: 901}, {Kind: Step, Target: 902}, {Kind: Step, Target: 903}, {Kind: Step, Target: 904}, {Kind: Step, Target: 905}, {Kind: Step, Target: 906}, {Kind: Step, Target: 907}, {Kind: Step, Target: 909}, {Kind: Step, Target: 912}, {Kind: Step, Target: 913}, {Kind: Step, Target: 914}, {Kind: Step, Target: 915}, {Kind: Step, Target: 916}}}, // 917 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 918 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 930, Callee: 214}}}, // 919 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 930, Callee: 219}}}, // 920 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 930, Callee: 222}}}, // 921 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 930, Callee: 225}}}, // 922 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 930, Callee: 233}}}, // 923 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 930, Callee: 252}}}, // 924 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 930, Callee: 254}}}, // 925 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 930, Callee: 265}}}, // 926 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 930, Callee: 269}}}, // 927 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 930, Callee: 332}}}, // 928 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 919}, {Kind: Step, Target: 920}, {Kind: Step, Target: 921}, {Kind: Step, Target: 922}, {Kind: Step, Target: 923}, {Kind: Step, Target: 924}, {Kind: Step, Target: 925}, {Kind: Step, Target: 926}, {Kind: Step, Target: 927}, {Kind: Step, Target: 928}}}, // 929 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 930 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 946, Set: 2}}},    // 931 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 947, Callee: 11}}},  // 932 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 947, Callee: 35}}},  // 933 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 947, Callee: 45}}},  // 934 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 947, Callee: 86}}},  // 935 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 947, Callee: 90}}},  // 936 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 947, Callee: 329}}}, // 937 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 947, Callee: 215}}}, // 938 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 947, Callee: 228}}}, // 939 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 947, Callee: 229}}}, // 940 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 947, Callee: 231}}}, // 941 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 947, Callee: 275}}}, // 942 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 947, Callee: 380}}}, // 943 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 947, Callee: 98}}},  // 944 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 947, Callee: 18}}},  // 945 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 932}, {Kind: Step, Target: 933}, {Kind: Step, Target: 934}, {Kind: Step, Target: 935}, {Kind: Step, Target: 936}, {Kind: Step, Target: 937}, {Kind: Step, Target: 938}, {Kind: Step, Target: 939}, {Kind: Step, Target: 940}, {Kind: Step, Target: 941}, {Kind: Step, Target: 942}, {Kind: Step, Target: 943}, {Kind: Step, Target: 944}, {Kind: Step, Target: 945}}}, // 946 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 947 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 950, Set: 3}}},                                                                             // 948 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 948}, {Kind: Step, Target: 950}}},                                                            // 949 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 951}}},                                                                                       // 950 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 952, Set: 4}}},                                                                             // 951 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 955, Callee: 388}}},                                                                          // 952 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 955, Callee: 8}}},                                                                            // 953 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 949}, {Kind: Step, Target: 953}}},                                                            // 954 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 957}}},                                                                                       // 955 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 958, Callee: 9}}},                                                                            // 956 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 956}, {Kind: Step, Target: 958}}},                                                            // 957 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 958 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 960, Set: 5}}},                                                                             // 959 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 961, Set: 4}}},                                                                             // 960 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 962, Callee: 388}}},                                                                          // 961 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 963, Set: 6}}},                                                                             // 962 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 964, Set: 7}}},                                                                             // 963 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 965, Callee: 164}}},                                                                          // 964 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 966, Set: 8}}},                                                                             // 965 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 967, Callee: 164}}},                                                                          // 966 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 967 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 969, Set: 9}}},                                                                             // 968 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 970, Callee: 10}}},                                                                           // 969 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 970 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 972, Set: 10}}},                                                                           // 971 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 979, Set: 11}}},                                                                           // 972 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 974, Set: 12}}},                                                                           // 973 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 979, Set: 11}}},                                                                           // 974 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 979, Set: 13}}},                                                                           // 975 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 977, Set: 14}}},                                                                           // 976 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 979, Set: 15}}},                                                                           // 977 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 971}, {Kind: Step, Target: 973}, {Kind: Step, Target: 975}, {Kind: Step, Target: 976}}},     // 978 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 979 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 981, Set: 4}}},                                                                            // 980 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 982, Set: 16}}},                                                                           // 981 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 983, Set: 9}}},                                                                            // 982 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 984, Callee: 10}}},                                                                          // 983 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 984 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 988, Set: 17}}},                                                                           // 985 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 989, Set: 18}}},                                                                           // 986 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 989, Callee: 13}}},                                                                          // 987 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 986}, {Kind: Step, Target: 987}, {Kind: Step, Target: 989}}},                                // 988 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 989 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 993, Set: 19}}},                                                                           // 990 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 994, Set: 20}}},                                                                           // 991 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 994, Callee: 14}}},                                                                          // 992 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 991}, {Kind: Step, Target: 992}}},                                                           // 993 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 996}}},                                                                                      // 994 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 997, Callee: 15}}},                                                                          // 995 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 995}, {Kind: Step, Target: 997}}},                                                           // 996 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 997 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 1001, Set: 21}}},                                                                          // 998 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 1001, Callee: 387}}},                                                                        // 999 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 998}, {Kind: Step, Target: 999}}},                                                           // 1000 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 1001 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 1003, Set: 22}}},                                                                          // 1002 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 23}}},                                                                          // 1003 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 1005, Set: 24}}},                                                                          // 1004 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 1005 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1007, Set: 25}}},                                                                          // 1006 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 1007 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 1009, Set: 26}}},                                                                          // 1008 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 1010, Callee: 388}}},                                                                        // 1009 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 1011, Set: 6}}},                                                                           // 1010 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 1012, Set: 27}}},                                                                          // 1011 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 1013, Set: 21}}},                                                                          // 1012 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 1013 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1015, Set: 26}}},                                                                          // 1014 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 1016, Callee: 421}}},                                                                        // 1015 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1017, Set: 16}}},                                                                          // 1016 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1018, Set: 27}}},                                                                          // 1017 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1019, Set: 21}}},                                                                          // 1018 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 1019 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1022, Set: 4}}},                                                                           // 1020 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 1023, Callee: 159}}},                                                                        // 1021 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 1021}, {Kind: Step, Target: 1023}}},                                                         // 1022 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 1024}}},                                                                                     // 1023 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 1025, Callee: 420}}},                                                                        // 1024 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 1025 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 26}}},                                                                          // 1026 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1029, Callee: 159}}},                                                                        // 1027 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1027}, {Kind: Step, Target: 1029}}},                                                         // 1028 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1030}}},                                                                                     // 1029 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1031, Callee: 421}}},                                                                        // 1030 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 1031 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 1033, Set: 28}}},                                                                          // 1032 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1034, Callee: 23}}},                                                                         // 1033 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 1035, Set: 29}}},                                                                          // 1034 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1036, Callee: 421}}},                                                                        // 1035 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 1036 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 30}}},                                                                          // 1037 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1039, Callee: 23}}},                                                                         // 1038 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1040, Set: 31}}},                                                                          // 1039 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1041, Callee: 421}}},                                                                        // 1040 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 1041 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1043, Set: 32}}},                                                                          // 1042 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1047, Set: 33}}},                                                                          // 1043 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1048, Set: 34}}},                                                                          // 1044 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1046, Set: 4}}},                                                                           // 1045 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 1048, Callee: 420}}},                                                                        // 1046 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 1044}, {Kind: Step, Target: 1045}}},                                                         // 1047 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 1048 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 35}}},                                                                          // 1049 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 1052, Callee: 27}}},                                                                         // 1050 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1050}, {Kind: Step, Target: 1052}}},                                                         // 1051 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 1052 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1054, Set: 36}}},                                                                          // 1053 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1056, Callee: 388}}},                                                                        // 1054 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1057, Callee: 27}}},                                                                         // 1055 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1055}, {Kind: Step, Target: 1057}}},                                                         // 1056 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1058}}},                                                                                     // 1057 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1059, Set: 37}}},                                                                          // 1058 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1060, Set: 38}}},                                                                          // 1059 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1061, Callee: 164}}},                                                                        // 1060 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 1061 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1064, Set: 36}}},                                                                          // 1062 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1065, Callee: 159}}},                                                                        // 1063 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1063}, {Kind: Step, Target: 1065}}},                                                         // 1064 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1066}}},                                                                                     // 1065 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1068, Callee: 422}}},                                                                        // 1066 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1069, Callee: 27}}},                                                                         // 1067 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1067}, {Kind: Step, Target: 1069}}},                                                         // 1068 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 1069 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 1071, Set: 39}}},                                                                          // 1070 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1072, Callee: 421}}},                                                                        // 1071 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 1072 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 1074, Set: 40}}},                                                                          // 1073 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1075, Callee: 388}}},                                                                        // 1074 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1076, Callee: 29}}},                                                                         // 1075 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 1076 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 41}}},                                                                          // 1077 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1083, Callee: 30}}},                                                                         // 1078 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 42}}},                                                                          // 1079 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1082, Callee: 30}}},                                                                         // 1080 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1079}}},                                                                                     // 1081 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1085}}},                                                                                     // 1082 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1081}, {Kind: Step, Target: 1084}}},                                                         // 1083 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1087}}},                                                                                     // 1084 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1083}}},                                                                                     // 1085 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1088, Set: 42}}},                                                                          // 1086 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1086}, {Kind: Step, Target: 1088}}},                                                         // 1087 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1089}}},                                                                                     // 1088 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1090, Set: 43}}},                                                                          // 1089 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1090 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1092, Callee: 390}}},                                                                        // 1091 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1093, Callee: 32}}},                                                                         // 1092 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1094, Callee: 31}}},                                                                         // 1093 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1094 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1097, Set: 44}}},                                                                          // 1095 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1098, Set: 45}}},                                                                          // 1096 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1096}, {Kind: Step, Target: 1098}}},                                                         // 1097 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1105}}},                                                                                     // 1098 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1101, Set: 45}}},                                                                          // 1099 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 1102, Set: 44}}},                                                                          // 1100 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1100}, {Kind: Step, Target: 1102}}},                                                         // 1101 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1105}}},                                                                                     // 1102 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1105}}},                                                                                     // 1103 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1095}, {Kind: Step, Target: 1099}, {Kind: Step, Target: 1103}}},                             // 1104 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1105 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1124, Callee: 33}}},                                                                         // 1106 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1108, Set: 46}}},                                                                          // 1107 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1109, Set: 47}}},                                                                          // 1108 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1112, Callee: 32}}},                                                                         // 1109 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1111, Set: 42}}},                                                                          // 1110 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1113, Callee: 34}}},                                                                         // 1111 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1110}}},                                                                                     // 1112 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1114}}},                                                                                     // 1113 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1112}, {Kind: Step, Target: 1115}}},                                                         // 1114 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1116}}},                                                                                     // 1115 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1117, Set: 48}}},                                                                          // 1116 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1124}}},                                                                                     // 1117 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1119, Set: 49}}},                                                                          // 1118 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1120, Set: 47}}},                                                                          // 1119 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1121, Callee: 32}}},                                                                         // 1120 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1122, Set: 48}}},                                                                          // 1121 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1124}}},                                                                                     // 1122 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1106}, {Kind: Step, Target: 1107}, {Kind: Step, Target: 1118}}},                             // 1123 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1124 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1126, Set: 50}}},                                                                          // 1125 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1126 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1128, Set: 24}}},                                                                          // 1127 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1128 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1130, Set: 40}}},                                                                          // 1129 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1131, Callee: 392}}},                                                                        // 1130 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1136, Callee: 36}}},                                                                         // 1131 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1133, Set: 42}}},                                                                          // 1132 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1135, Callee: 36}}},                                                                         // 1133 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1132}}},                                                                                     // 1134 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1138}}},                                                                                     // 1135 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1134}, {Kind: Step, Target: 1137}}},                                                         // 1136 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1140}}},                                                                                     // 1137 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1136}}},                                                                                     // 1138 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1141, Set: 42}}},                                                                          // 1139 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1139}, {Kind: Step, Target: 1141}}},                                                         // 1140 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1141 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1143, Set: 51}}},                                                                          // 1142 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1144, Set: 52}}},                                                                          // 1143 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1165, Callee: 30}}},                                                                         // 1144 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1146, Set: 53}}},                                                                          // 1145 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1147, Set: 52}}},                                                                          // 1146 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1165, Callee: 391}}},                                                                        // 1147 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1149, Set: 54}}},                                                                          // 1148 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1150, Set: 52}}},                                                                          // 1149 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 391}}},                                                                        // 1150 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1152, Set: 29}}},                                                                          // 1151 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1153, Callee: 390}}},                                                                        // 1152 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1165}}},                                                                                     // 1153 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1155, Set: 2}}},                                                                           // 1154 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1156, Set: 52}}},                                                                          // 1155 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1162, Callee: 391}}},                                                                        // 1156 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1158, Set: 16}}},                                                                          // 1157 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1159, Set: 55}}},                                                                          // 1158 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1163, Callee: 32}}},                                                                         // 1159 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1161, Set: 56}}},                                                                          // 1160 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1163, Set: 57}}},                                                                          // 1161 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1157}, {Kind: Step, Target: 1160}}},                                                         // 1162 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1165}}},                                                                                     // 1163 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1142}, {Kind: Step, Target: 1145}, {Kind: Step, Target: 1148}, {Kind: Step, Target: 1154}}}, // 1164 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1165 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1203, Set: 58}}},                                                                          // 1166 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1168, Set: 59}}},                                                                          // 1167 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1169, Set: 40}}},                                                                          // 1168 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1170, Callee: 388}}},                                                                        // 1169 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1171, Callee: 38}}},                                                                         // 1170 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1172, Set: 41}}},                                                                          // 1171 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1177, Callee: 39}}},                                                                         // 1172 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 42}}},                                                                          // 1173 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1176, Callee: 39}}},                                                                         // 1174 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1173}}},                                                                                     // 1175 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1179}}},                                                                                     // 1176 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1175}, {Kind: Step, Target: 1178}}},                                                         // 1177 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1181}}},                                                                                     // 1178 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1177}}},                                                                                     // 1179 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1182, Set: 42}}},                                                                          // 1180 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1180}, {Kind: Step, Target: 1182}}},                                                         // 1181 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1183}}},                                                                                     // 1182 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1184, Set: 43}}},                                                                          // 1183 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1204}}},                                                                                     // 1184 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1186, Set: 60}}},                                                                          // 1185 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1187, Set: 40}}},                                                                          // 1186 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1188, Callee: 388}}},                                                                        // 1187 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1189, Callee: 38}}},                                                                         // 1188 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1190, Set: 41}}},                                                                          // 1189 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1195, Callee: 42}}},                                                                         // 1190 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 42}}},                                                                          // 1191 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1194, Callee: 42}}},                                                                         // 1192 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1191}}},                                                                                     // 1193 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1197}}},                                                                                     // 1194 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1193}, {Kind: Step, Target: 1196}}},                                                         // 1195 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1199}}},                                                                                     // 1196 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1195}}},                                                                                     // 1197 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1200, Set: 42}}},                                                                          // 1198 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1198}, {Kind: Step, Target: 1200}}},                                                         // 1199 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1201}}},                                                                                     // 1200 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1202, Set: 43}}},                                                                          // 1201 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1204}}},                                                                                     // 1202 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1167}, {Kind: Step, Target: 1185}}},                                                         // 1203 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1204 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1206, Set: 61}}},                                                                          // 1205 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 62}}},                                                                          // 1206 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1207 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1209, Callee: 390}}},                                                                        // 1208 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1211, Callee: 41}}},                                                                         // 1209 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1212, Set: 44}}},                                                                          // 1210 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1210}, {Kind: Step, Target: 1212}}},                                                         // 1211 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1214}}},                                                                                     // 1212 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1215, Callee: 40}}},                                                                         // 1213 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1213}, {Kind: Step, Target: 1215}}},                                                         // 1214 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1215 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1221, Callee: 43}}},                                                                         // 1216 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1218, Set: 63}}},                                                                          // 1217 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1221, Set: 21}}},                                                                          // 1218 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1221, Set: 64}}},                                                                          // 1219 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1216}, {Kind: Step, Target: 1217}, {Kind: Step, Target: 1219}}},                             // 1220 fieldPlace
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1221 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1223, Set: 65}}},                                                                          // 1222 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1223 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1225, Callee: 390}}},                                                                        // 1224 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1227, Callee: 44}}},                                                                         // 1225 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1228, Set: 44}}},                                                                          // 1226 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1226}, {Kind: Step, Target: 1228}}},                                                         // 1227 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1230}}},                                                                                     // 1228 avroField
	{Rule: 42, Edges: []Edge{{Kind: Call, Target: 1231, Callee: 43}}},                                                                         // 1229 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1229}, {Kind: Step, Target: 1231}}},                                                         // 1230 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1231 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1233, Set: 66}}},                                                                          // 1232 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 21}}},                                                                          // 1233 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1234 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1236, Set: 67}}},                                                                          // 1235 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1236 avroType
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1280, Set: 58}}},                                                                          // 1237 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1239, Set: 68}}},                                                                          // 1238 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1240, Set: 40}}},                                                                          // 1239 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1241, Callee: 393}}},                                                                        // 1240 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1246, Callee: 46}}},                                                                         // 1241 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1243, Set: 42}}},                                                                          // 1242 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1245, Callee: 46}}},                                                                         // 1243 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1242}}},                                                                                     // 1244 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1248}}},                                                                                     // 1245 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1244}, {Kind: Step, Target: 1247}}},                                                         // 1246 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1250}}},                                                                                     // 1247 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1246}}},                                                                                     // 1248 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1251, Set: 42}}},                                                                          // 1249 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1249}, {Kind: Step, Target: 1251}}},                                                         // 1250 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1281}}},                                                                                     // 1251 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1253, Set: 69}}},                                                                          // 1252 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1254, Set: 40}}},                                                                          // 1253 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1255, Callee: 394}}},                                                                        // 1254 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1260, Callee: 46}}},                                                                         // 1255 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1257, Set: 42}}},                                                                          // 1256 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1259, Callee: 46}}},                                                                         // 1257 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1256}}},                                                                                     // 1258 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1262}}},                                                                                     // 1259 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1258}, {Kind: Step, Target: 1261}}},                                                         // 1260 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1264}}},                                                                                     // 1261 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1260}}},                                                                                     // 1262 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1265, Set: 42}}},                                                                          // 1263 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1263}, {Kind: Step, Target: 1265}}},                                                         // 1264 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1281}}},                                                                                     // 1265 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1267, Set: 60}}},                                                                          // 1266 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1268, Set: 40}}},                                                                          // 1267 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1269, Callee: 395}}},                                                                        // 1268 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1274, Callee: 47}}},                                                                         // 1269 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1271, Set: 42}}},                                                                          // 1270 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1273, Callee: 47}}},                                                                         // 1271 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1270}}},                                                                                     // 1272 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1276}}},                                                                                     // 1273 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1272}, {Kind: Step, Target: 1275}}},                                                         // 1274 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1278}}},                                                                                     // 1275 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1274}}},                                                                                     // 1276 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1279, Set: 42}}},                                                                          // 1277 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1277}, {Kind: Step, Target: 1279}}},                                                         // 1278 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1281}}},                                                                                     // 1279 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1238}, {Kind: Step, Target: 1252}, {Kind: Step, Target: 1266}}},                             // 1280 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1281 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1294, Callee: 48}}},                                                                         // 1282 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1284, Set: 51}}},                                                                          // 1283 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1285, Set: 52}}},                                                                          // 1284 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1294, Callee: 39}}},                                                                         // 1285 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1287, Set: 2}}},                                                                           // 1286 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 52}}},                                                                          // 1287 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1289, Callee: 391}}},                                                                        // 1288 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 16}}},                                                                          // 1289 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 55}}},                                                                          // 1290 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 41}}},                                                                         // 1291 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1294}}},                                                                                     // 1292 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1282}, {Kind: Step, Target: 1283}, {Kind: Step, Target: 1286}}},                             // 1293 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1294 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1307, Callee: 48}}},                                                                         // 1295 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1297, Set: 51}}},                                                                          // 1296 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 52}}},                                                                          // 1297 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1307, Callee: 42}}},                                                                         // 1298 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1300, Set: 2}}},                                                                           // 1299 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1301, Set: 52}}},                                                                          // 1300 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1302, Callee: 391}}},                                                                        // 1301 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1303, Set: 16}}},                                                                          // 1302 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1304, Set: 55}}},                                                                          // 1303 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1305, Callee: 44}}},                                                                         // 1304 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1307}}},                                                                                     // 1305 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1295}, {Kind: Step, Target: 1296}, {Kind: Step, Target: 1299}}},                             // 1306 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1307 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 38}}},                                                                         // 1308 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1310, Set: 53}}},                                                                          // 1309 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1311, Set: 52}}},                                                                          // 1310 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 391}}},                                                                        // 1311 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1313, Set: 54}}},                                                                          // 1312 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 52}}},                                                                          // 1313 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1315, Callee: 391}}},                                                                        // 1314 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1316, Set: 29}}},                                                                          // 1315 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1317, Callee: 390}}},                                                                        // 1316 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1330}}},                                                                                     // 1317 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1319, Set: 2}}},                                                                           // 1318 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 52}}},                                                                          // 1319 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 391}}},                                                                        // 1320 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1322, Set: 56}}},                                                                          // 1321 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 44}}},                                                                          // 1322 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1324, Set: 16}}},                                                                          // 1323 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1328, Callee: 43}}},                                                                         // 1324 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1326, Set: 53}}},                                                                          // 1325 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 66}}},                                                                          // 1326 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1321}, {Kind: Step, Target: 1323}, {Kind: Step, Target: 1325}}},                             // 1327 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1330}}},                                                                                     // 1328 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1308}, {Kind: Step, Target: 1309}, {Kind: Step, Target: 1312}, {Kind: Step, Target: 1318}}}, // 1329 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1330 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1332, Set: 70}}},                                                                          // 1331 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1333, Callee: 388}}},                                                                        // 1332 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1341, Set: 31}}},                                                                          // 1333 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1342, Callee: 50}}},                                                                         // 1334 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1342, Callee: 51}}},                                                                         // 1335 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1342, Callee: 52}}},                                                                         // 1336 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1342, Callee: 53}}},                                                                         // 1337 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1342, Callee: 54}}},                                                                         // 1338 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1342, Callee: 55}}},                                                                         // 1339 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1342, Callee: 56}}},                                                                         // 1340 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1334}, {Kind: Step, Target: 1335}, {Kind: Step, Target: 1336}, {Kind: Step, Target: 1337}, {Kind: Step, Target: 1338}, {Kind: Step, Target: 1339}, {Kind: Step, Target: 1340}}}, // 1341 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                                                       // 1342 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1344, Set: 58}}},                                                                          // 1343 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 68}}},                                                                          // 1344 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1346, Set: 40}}},                                                                          // 1345 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1347, Callee: 393}}},                                                                        // 1346 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 29}}},                                                                          // 1347 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1349, Set: 40}}},                                                                          // 1348 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1351, Callee: 392}}},                                                                        // 1349 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1352, Callee: 62}}},                                                                         // 1350 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1350}, {Kind: Step, Target: 1352}}},                                                         // 1351 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                                                      // 1352 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1354, Set: 58}}},                                                                          // 1353 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 69}}},                                                                          // 1354 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1356, Set: 40}}},                                                                          // 1355 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1357, Callee: 394}}},                                                                        // 1356 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1358, Set: 29}}},                                                                          // 1357 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1359, Set: 40}}},                                                                          // 1358 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1361, Callee: 392}}},                                                                        // 1359 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1362, Callee: 62}}},                                                                         // 1360 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1360}, {Kind: Step, Target: 1362}}},                                                         // 1361 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                                                      // 1362 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1364, Set: 58}}},                                                                          // 1363 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1365, Set: 60}}},                                                                          // 1364 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1366, Set: 40}}},                                                                          // 1365 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1367, Callee: 395}}},                                                                        // 1366 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1368, Set: 29}}},                                                                          // 1367 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1369, Set: 40}}},                                                                          // 1368 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1371, Callee: 392}}},                                                                        // 1369 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1372, Callee: 62}}},                                                                         // 1370 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1370}, {Kind: Step, Target: 1372}}},                                                         // 1371 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                                                      // 1372 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1374, Set: 71}}},                                                                          // 1373 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 29}}},                                                                          // 1374 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1376, Set: 40}}},                                                                          // 1375 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1377, Callee: 392}}},                                                                        // 1376 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1379, Callee: 58}}},                                                                         // 1377 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1380, Callee: 62}}},                                                                         // 1378 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1378}, {Kind: Step, Target: 1380}}},                                                         // 1379 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                                                      // 1380 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1382, Set: 72}}},                                                                          // 1381 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 73}}},                                                                          // 1382 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1384, Callee: 170}}},                                                                        // 1383 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1385, Callee: 175}}},                                                                        // 1384 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1386, Set: 74}}},                                                                          // 1385 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 21}}},                                                                          // 1386 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1388, Set: 29}}},                                                                          // 1387 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 40}}},                                                                          // 1388 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1390, Callee: 392}}},                                                                        // 1389 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1392, Callee: 58}}},                                                                         // 1390 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1393, Callee: 62}}},                                                                         // 1391 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1391}, {Kind: Step, Target: 1393}}},                                                         // 1392 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                                                      // 1393 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1395, Set: 75}}},                                                                          // 1394 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1396, Set: 29}}},                                                                          // 1395 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 40}}},                                                                          // 1396 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1398, Callee: 392}}},                                                                        // 1397 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                                                      // 1398 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1400, Callee: 57}}},                                                                         // 1399 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1401, Set: 29}}},                                                                          // 1400 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1402, Set: 40}}},                                                                          // 1401 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1404, Callee: 392}}},                                                                        // 1402 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1405, Callee: 62}}},                                                                         // 1403 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1403}, {Kind: Step, Target: 1405}}},                                                         // 1404 textCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                                                      // 1405 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1409, Set: 76}}},                                                                          // 1406 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1408, Set: 77}}},                                                                          // 1407 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1410, Set: 21}}},                                                                          // 1408 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1407}, {Kind: Step, Target: 1410}}},                                                         // 1409 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1413}}},                                                                                     // 1410 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1412, Set: 78}}},                                                                          // 1411 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1414, Set: 79}}},                                                                          // 1412 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1411}, {Kind: Step, Target: 1414}}},                                                         // 1413 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1419}}},                                                                                     // 1414 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1419, Set: 80}}},                                                                          // 1415 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1419, Set: 81}}},                                                                          // 1416 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1419, Set: 82}}},                                                                          // 1417 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1406}, {Kind: Step, Target: 1415}, {Kind: Step, Target: 1416}, {Kind: Step, Target: 1417}}}, // 1418 textFormat
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                                                      // 1419 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 6}}},                                                                           // 1420 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1422, Set: 83}}},                                                                          // 1421 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 84}}},                                                                          // 1422 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1425, Callee: 59}}},                                                                         // 1423 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1426, Callee: 60}}},                                                                         // 1424 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1424}, {Kind: Step, Target: 1426}}},                                                         // 1425 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1429}}},                                                                                     // 1426 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1429, Callee: 60}}},                                                                         // 1427 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1423}, {Kind: Step, Target: 1427}}},                                                         // 1428 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1431}}},                                                                                     // 1429 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1432, Callee: 61}}},                                                                         // 1430 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1430}, {Kind: Step, Target: 1432}}},                                                         // 1431 codecJaq
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                                                      // 1432 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1434, Set: 33}}},                                                                          // 1433 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1435, Set: 85}}},                                                                          // 1434 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1436, Set: 21}}},                                                                          // 1435 onIngestion
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                                                      // 1436 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1438, Set: 33}}},                                                                          // 1437 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1439, Set: 86}}},                                                                          // 1438 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1440, Set: 21}}},                                                                          // 1439 onEmitting
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                                                      // 1440 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1442, Set: 87}}},                                                                          // 1441 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1443, Set: 88}}},                                                                          // 1442 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1444, Callee: 162}}},                                                                        // 1443 jaqFuel
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                                                      // 1444 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1446, Set: 89}}},                                                                          // 1445 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1451, Callee: 63}}},                                                                         // 1446 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1448, Set: 42}}},                                                                          // 1447 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1450, Callee: 63}}},                                                                         // 1448 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1447}}},                                                                                     // 1449 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1453}}},                                                                                     // 1450 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1449}, {Kind: Step, Target: 1452}}},                                                         // 1451 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1455}}},                                                                                     // 1452 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1451}}},                                                                                     // 1453 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1456, Set: 42}}},                                                                          // 1454 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1454}, {Kind: Step, Target: 1456}}},                                                         // 1455 codecEncode
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                                                      // 1456 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1458, Callee: 391}}},                                                                        // 1457 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 90}}},                                                                          // 1458 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1460, Callee: 64}}},                                                                         // 1459 encodeRule
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                                                      // 1460 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1468, Set: 91}}},                                                                          // 1461 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1468, Set: 92}}},                                                                          // 1462 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1468, Set: 93}}},                                                                          // 1463 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1468, Set: 94}}},                                                                          // 1464 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1466, Set: 95}}},                                                                          // 1465 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1468, Callee: 163}}},                                                                        // 1466 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1461}, {Kind: Step, Target: 1462}, {Kind: Step, Target: 1463}, {Kind: Step, Target: 1464}, {Kind: Step, Target: 1465}}}, // 1467 fieldEncoding
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1468 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1470, Set: 96}}},                  // 1469 createResource
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1471, Callee: 388}}},                // 1470 createResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1471 createResource
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1474, Set: 96}}},                  // 1472 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1475, Callee: 159}}},                // 1473 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1473}, {Kind: Step, Target: 1475}}}, // 1474 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1476}}},                             // 1475 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1477, Callee: 397}}},                // 1476 dropResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1477 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1479, Set: 97}}},                  // 1478 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1480, Set: 96}}},                  // 1479 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1481, Callee: 397}}},                // 1480 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1482, Set: 98}}},                  // 1481 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 21}}},                  // 1482 uploadResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1483 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1485, Set: 99}}},                  // 1484 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1486, Set: 96}}},                  // 1485 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1487, Callee: 397}}},                // 1486 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 29}}},                  // 1487 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1498, Callee: 171}}},                // 1488 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 39}}},                  // 1489 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1495, Callee: 69}}},                 // 1490 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 42}}},                  // 1491 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1494, Callee: 69}}},                 // 1492 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1491}}},                             // 1493 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1497}}},                             // 1494 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1493}, {Kind: Step, Target: 1496}}}, // 1495 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1499}}},                             // 1496 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1495}}},                             // 1497 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1489}, {Kind: Step, Target: 1499}}}, // 1498 rebindResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1499 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1501, Set: 100}}},                 // 1500 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1518, Callee: 399}}},                // 1501 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1503, Set: 70}}},                  // 1502 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1518, Callee: 396}}},                // 1503 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1505, Set: 101}}},                 // 1504 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1506, Set: 102}}},                 // 1505 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1518, Callee: 401}}},                // 1506 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1508, Set: 103}}},                 // 1507 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1518, Callee: 412}}},                // 1508 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1510, Set: 104}}},                 // 1509 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1511, Set: 105}}},                 // 1510 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1518, Callee: 413}}},                // 1511 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 106}}},                 // 1512 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1514, Set: 107}}},                 // 1513 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1518, Callee: 417}}},                // 1514 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1516, Set: 108}}},                 // 1515 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1518, Callee: 398}}},                // 1516 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1500}, {Kind: Step, Target: 1502}, {Kind: Step, Target: 1504}, {Kind: Step, Target: 1507}, {Kind: Step, Target: 1509}, {Kind: Step, Target: 1512}, {Kind: Step, Target: 1515}}}, // 1517 rebindUser
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                                                          // 1518 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1520, Set: 100}}},                                             // 1519 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1521, Callee: 388}}},                                            // 1520 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1526, Callee: 172}}},                                            // 1521 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1523, Set: 42}}},                                              // 1522 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1525, Callee: 172}}},                                            // 1523 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1522}}},                                                         // 1524 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1528}}},                                                         // 1525 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1524}, {Kind: Step, Target: 1527}}},                             // 1526 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1530}}},                                                         // 1527 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1526}}},                                                         // 1528 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1531, Callee: 71}}},                                             // 1529 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1529}, {Kind: Step, Target: 1531}}},                             // 1530 createVhost
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1531 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 6}}},                                               // 1532 withTls
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1534, Set: 109}}},                                             // 1533 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1536, Callee: 397}}},                                            // 1534 withTls
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1537, Callee: 171}}},                                            // 1535 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1535}, {Kind: Step, Target: 1537}}},                             // 1536 withTls
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1537 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 110}}},                                             // 1538 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1540, Callee: 388}}},                                            // 1539 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1541, Set: 33}}},                                              // 1540 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1542, Callee: 399}}},                                            // 1541 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1543, Set: 63}}},                                              // 1542 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1544, Callee: 76}}},                                             // 1543 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1550, Set: 55}}},                                              // 1544 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1551, Set: 111}}},                                             // 1545 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1548, Set: 112}}},                                             // 1546 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1549, Callee: 75}}},                                             // 1547 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1547}, {Kind: Step, Target: 1549}}},                             // 1548 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1551}}},                                                         // 1549 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1545}, {Kind: Step, Target: 1546}}},                             // 1550 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1553}}},                                                         // 1551 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1554, Callee: 73}}},                                             // 1552 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1552}, {Kind: Step, Target: 1554}}},                             // 1553 createEndpoint
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1554 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1571, Set: 10}}},                                              // 1555 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1566, Set: 36}}},                                              // 1556 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1558, Set: 31}}},                                              // 1557 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1563, Callee: 421}}},                                            // 1558 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1560, Set: 42}}},                                              // 1559 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1562, Callee: 421}}},                                            // 1560 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1559}}},                                                         // 1561 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1565}}},                                                         // 1562 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1561}, {Kind: Step, Target: 1564}}},                             // 1563 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1567}}},                                                         // 1564 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1563}}},                                                         // 1565 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1557}, {Kind: Step, Target: 1567}}},                             // 1566 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1572}}},                                                         // 1567 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 108}}},                                             // 1568 requirement
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1572, Set: 113}}},                                             // 1569 requirement
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1572, Callee: 74}}},                                             // 1570 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1556}, {Kind: Step, Target: 1568}, {Kind: Step, Target: 1570}}}, // 1571 requirement
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1572 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1574, Set: 114}}},                                             // 1573 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 79}}},                                              // 1574 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1576, Set: 21}}},                                              // 1575 signature
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1577, Set: 115}}},                                             // 1576 signature
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1578, Callee: 168}}},                                            // 1577 signature
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1578 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1580, Set: 6}}},                                               // 1579 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 101}}},                                             // 1580 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1582, Set: 102}}},                                             // 1581 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1583, Callee: 401}}},                                            // 1582 withSignaling
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1583 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1585, Set: 21}}},                                              // 1584 path
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1585 path
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1587, Set: 101}}},                                             // 1586 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1588, Set: 102}}},                                             // 1587 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1589, Callee: 388}}},                                            // 1588 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1590, Set: 116}}},                                             // 1589 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1592, Callee: 78}}},                                             // 1590 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1593, Callee: 81}}},                                             // 1591 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1591}, {Kind: Step, Target: 1593}}},                             // 1592 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1594}}},                                                         // 1593 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1595, Set: 33}}},                                              // 1594 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1598, Set: 117}}},                                             // 1595 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1597, Set: 118}}},                                             // 1596 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1599, Set: 119}}},                                             // 1597 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1596}, {Kind: Step, Target: 1599}}},                             // 1598 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1601}}},                                                         // 1599 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1602, Callee: 79}}},                                             // 1600 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1600}}},                                                         // 1601 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1603}}},                                                         // 1602 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1601}, {Kind: Step, Target: 1604}}},                             // 1603 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1605}}},                                                         // 1604 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 120}}},                                             // 1605 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Call, Target: 1607, Callee: 164}}},                                            // 1606 createSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1607 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 68}}},                                              // 1608 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 121}}},                                             // 1609 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 122}}},                                             // 1610 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 123}}},                                             // 1611 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 69}}},                                              // 1612 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 124}}},                                             // 1613 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 72}}},                                              // 1614 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1616, Set: 73}}},                                              // 1615 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1617, Callee: 170}}},                                            // 1616 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1618, Callee: 175}}},                                            // 1617 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1619, Set: 125}}},                                             // 1618 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1620, Set: 74}}},                                              // 1619 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1621, Set: 21}}},                                              // 1620 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1622, Set: 126}}},                                             // 1621 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 74}}},                                              // 1622 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1624, Set: 21}}},                                              // 1623 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1626}}},                                                         // 1624 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1608}, {Kind: Step, Target: 1609}, {Kind: Step, Target: 1610}, {Kind: Step, Target: 1611}, {Kind: Step, Target: 1612}, {Kind: Step, Target: 1613}, {Kind: Step, Target: 1614}}}, // 1625 signalingFormat
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1626 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1628, Set: 125}}},                 // 1627 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1629, Set: 83}}},                  // 1628 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1644, Callee: 82}}},                 // 1629 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1631, Set: 126}}},                 // 1630 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1632, Set: 83}}},                  // 1631 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 82}}},                 // 1632 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1635, Callee: 81}}},                 // 1633 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1633}, {Kind: Step, Target: 1635}}}, // 1634 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1637}}},                             // 1635 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 80}}},                 // 1636 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1636}, {Kind: Step, Target: 1638}}}, // 1637 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1641}}},                             // 1638 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1640, Set: 118}}},                 // 1639 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 119}}},                 // 1640 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1639}, {Kind: Step, Target: 1642}}}, // 1641 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1644}}},                             // 1642 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1627}, {Kind: Step, Target: 1630}}}, // 1643 signalingStep
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1644 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 127}}},                 // 1645 capture
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1647, Set: 21}}},                  // 1646 capture
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1647 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 128}}},                 // 1648 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 83}}},                  // 1649 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Call, Target: 1651, Callee: 82}}},                 // 1650 failJaq
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1651 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1657, Set: 21}}},                  // 1652 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1654, Set: 42}}},                  // 1653 programs
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1656, Set: 21}}},                  // 1654 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1653}}},                             // 1655 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1659}}},                             // 1656 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1655}, {Kind: Step, Target: 1658}}}, // 1657 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1658 programs
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1657}}},                             // 1659 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1661, Set: 129}}},                 // 1660 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1665, Callee: 388}}},                // 1661 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1663, Set: 40}}},                  // 1662 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1666, Callee: 392}}},                // 1663 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1666, Callee: 29}}},                 // 1664 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1662}, {Kind: Step, Target: 1664}}}, // 1665 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1667}}},                             // 1666 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1668, Set: 130}}},                 // 1667 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1670, Callee: 164}}},                // 1668 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1671, Callee: 84}}},                 // 1669 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1669}, {Kind: Step, Target: 1671}}}, // 1670 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1673}}},                             // 1671 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1674, Callee: 85}}},                 // 1672 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1672}, {Kind: Step, Target: 1674}}}, // 1673 createBranch
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1674 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1676, Set: 131}}},                 // 1675 partitions
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1677, Callee: 162}}},                // 1676 partitions
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1677 partitions
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1679, Set: 87}}},                  // 1678 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1680, Set: 132}}},                 // 1679 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1681, Callee: 162}}},                // 1680 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1682, Set: 133}}},                 // 1681 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 134}}},                 // 1682 branchLimit
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1683 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 129}}},                 // 1684 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1686, Callee: 402}}},                // 1685 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1687, Callee: 87}}},                 // 1686 alterBranch
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1687 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1689, Set: 16}}},                  // 1688 branchOperation
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1690, Callee: 84}}},                 // 1689 branchOperation
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1690 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1692, Set: 135}}},                 // 1691 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1696, Callee: 389}}},                // 1692 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1694, Set: 40}}},                  // 1693 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1697, Callee: 392}}},                // 1694 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1697, Callee: 29}}},                 // 1695 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1693}, {Kind: Step, Target: 1695}}}, // 1696 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1699}}},                             // 1697 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1700, Callee: 183}}},                // 1698 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1698}, {Kind: Step, Target: 1700}}}, // 1699 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1703}}},                             // 1700 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1702, Set: 136}}},                 // 1701 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1704, Callee: 162}}},                // 1702 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1701}, {Kind: Step, Target: 1704}}}, // 1703 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1706}}},                             // 1704 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 89}}},                 // 1705 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1705}, {Kind: Step, Target: 1707}}}, // 1706 createRelay
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1707 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1709, Set: 6}}},                   // 1708 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1710, Set: 137}}},                 // 1709 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1711, Set: 138}}},                 // 1710 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1712, Set: 139}}},                 // 1711 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1713, Set: 140}}},                 // 1712 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1714, Set: 141}}},                 // 1713 materializedState
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1714 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1716, Set: 135}}},                 // 1715 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1717, Callee: 403}}},                // 1716 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1722, Callee: 91}}},                 // 1717 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1719, Set: 42}}},                  // 1718 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1721, Callee: 91}}},                 // 1719 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1718}}},                             // 1720 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1724}}},                             // 1721 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1720}, {Kind: Step, Target: 1723}}}, // 1722 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1723 alterRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1722}}},                             // 1724 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 16}}},                  // 1725 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1727, Set: 136}}},                 // 1726 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1743, Callee: 162}}},                // 1727 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1729, Set: 16}}},                  // 1728 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1730, Set: 40}}},                  // 1729 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1743, Callee: 392}}},                // 1730 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1732, Set: 16}}},                  // 1731 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1743, Callee: 183}}},                // 1732 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 16}}},                  // 1733 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1735, Set: 137}}},                 // 1734 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1736, Set: 138}}},                 // 1735 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1737, Set: 139}}},                 // 1736 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1738, Set: 140}}},                 // 1737 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1743, Set: 141}}},                 // 1738 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1740, Set: 53}}},                  // 1739 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1741, Set: 137}}},                 // 1740 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1743, Set: 138}}},                 // 1741 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1725}, {Kind: Step, Target: 1728}, {Kind: Step, Target: 1731}, {Kind: Step, Target: 1733}, {Kind: Step, Target: 1739}}}, // 1742 relayOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1743 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1745, Set: 108}}},                 // 1744 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 388}}},                // 1745 createClient
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1747, Set: 55}}},                  // 1746 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1749, Callee: 93}}},                 // 1747 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1750, Callee: 94}}},                 // 1748 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1748}, {Kind: Step, Target: 1750}}}, // 1749 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1751}}},                             // 1750 createClient
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1752, Callee: 175}}},                // 1751 createClient
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1752 createClient
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 142}}},                 // 1753 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 143}}},                 // 1754 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 144}}},                 // 1755 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 111}}},                 // 1756 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 145}}},                 // 1757 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 146}}},                 // 1758 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 147}}},                 // 1759 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 148}}},                 // 1760 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 149}}},                 // 1761 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 150}}},                 // 1762 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 151}}},                 // 1763 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 152}}},                 // 1764 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 153}}},                 // 1765 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 154}}},                 // 1766 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 155}}},                 // 1767 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 156}}},                 // 1768 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 157}}},                 // 1769 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 158}}},                 // 1770 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 159}}},                 // 1771 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 75}}},                  // 1772 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1779, Set: 160}}},                 // 1773 clientType
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1776, Set: 112}}},                 // 1774 clientType
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1777, Callee: 75}}},                 // 1775 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1775}, {Kind: Step, Target: 1777}}}, // 1776 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1779}}},                             // 1777 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1753}, {Kind: Step, Target: 1754}, {Kind: Step, Target: 1755}, {Kind: Step, Target: 1756}, {Kind: Step, Target: 1757}, {Kind: Step, Target: 1758}, {Kind: Step, Target: 1759}, {Kind: Step, Target: 1760}, {Kind: Step, Target: 1761}, {Kind: Step, Target: 1762}, {Kind: Step, Target: 1763}, {Kind: Step, Target: 1764}, {Kind: Step, Target: 1765}, {Kind: Step, Target: 1766}, {Kind: Step, Target: 1767}, {Kind: Step, Target: 1768}, {Kind: Step, Target: 1769}, {Kind: Step, Target: 1770}, {Kind: Step, Target: 1771}, {Kind: Step, Target: 1772}, {Kind: Step, Target: 1773}, {Kind: Step, Target: 1774}}}, // 1778 clientType
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1779 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1781, Set: 161}}},                 // 1780 mount
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1783, Callee: 397}}},                // 1781 mount
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1784, Callee: 171}}},                // 1782 mount
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1782}, {Kind: Step, Target: 1784}}}, // 1783 mount
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1784 mount
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1786, Set: 9}}},                   // 1785 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1787, Callee: 388}}},                // 1786 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1788, Set: 31}}},                  // 1787 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1789, Callee: 96}}},                 // 1788 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1790, Set: 29}}},                  // 1789 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1791, Callee: 97}}},                 // 1790 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1794, Callee: 10}}},                 // 1791 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1793, Set: 162}}},                 // 1792 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1795, Callee: 162}}},                // 1793 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1792}, {Kind: Step, Target: 1795}}}, // 1794 createPlacement
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1795 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1801, Callee: 419}}},                // 1796 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1798, Set: 42}}},                  // 1797 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1800, Callee: 419}}},                // 1798 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1797}}},                             // 1799 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1803}}},                             // 1800 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1799}, {Kind: Step, Target: 1802}}}, // 1801 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1802 nodeMembers
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1801}}},                             // 1803 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1809, Callee: 419}}},                // 1804 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 42}}},                  // 1805 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1808, Callee: 419}}},                // 1806 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1805}}},                             // 1807 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1811}}},                             // 1808 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1807}, {Kind: Step, Target: 1810}}}, // 1809 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1810 nodeTargets
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1809}}},                             // 1811 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1813, Set: 9}}},                   // 1812 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1814, Callee: 416}}},                // 1813 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1819, Callee: 99}}},                 // 1814 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1816, Set: 42}}},                  // 1815 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1818, Callee: 99}}},                 // 1816 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1815}}},                             // 1817 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1821}}},                             // 1818 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1817}, {Kind: Step, Target: 1820}}}, // 1819 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1820 alterPlacement
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1819}}},                             // 1821 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1823, Set: 16}}},                  // 1822 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1824, Set: 163}}},                 // 1823 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1840, Callee: 10}}},                 // 1824 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 16}}},                  // 1825 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1827, Set: 162}}},                 // 1826 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1840, Callee: 162}}},                // 1827 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1829, Set: 53}}},                  // 1828 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1840, Set: 162}}},                 // 1829 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1831, Set: 16}}},                  // 1830 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1832, Set: 31}}},                  // 1831 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1833, Callee: 96}}},                 // 1832 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1834, Set: 29}}},                  // 1833 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1835, Callee: 97}}},                 // 1834 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1840}}},                             // 1835 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1837, Set: 54}}},                  // 1836 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1838, Set: 29}}},                  // 1837 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1840, Callee: 388}}},                // 1838 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1822}, {Kind: Step, Target: 1825}, {Kind: Step, Target: 1828}, {Kind: Step, Target: 1830}, {Kind: Step, Target: 1836}}}, // 1839 placementOperation
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1840 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1842, Set: 106}}},                 // 1841 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1843, Set: 107}}},                 // 1842 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1844, Callee: 388}}},                // 1843 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1845, Set: 164}}},                 // 1844 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 391}}},                // 1845 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 31}}},                  // 1846 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1848, Callee: 170}}},                // 1847 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 63}}},                  // 1848 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 21}}},                  // 1849 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1851, Callee: 281}}},                // 1850 createHashMap
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1851 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1853, Set: 165}}},                 // 1852 lookup
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1854, Callee: 417}}},                // 1853 lookup
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1855, Set: 164}}},                 // 1854 lookup
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 169}}},                // 1855 lookup
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1856 lookup
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1858, Set: 166}}},                 // 1857 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1859, Callee: 388}}},                // 1858 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1860, Set: 167}}},                 // 1859 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 41}}},                  // 1860 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1866, Callee: 103}}},                // 1861 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 42}}},                  // 1862 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1865, Callee: 103}}},                // 1863 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1862}}},                             // 1864 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1868}}},                             // 1865 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1864}, {Kind: Step, Target: 1867}}}, // 1866 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1869}}},                             // 1867 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1866}}},                             // 1868 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1870, Set: 43}}},                  // 1869 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1871, Set: 168}}},                 // 1870 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1873, Callee: 32}}},                 // 1871 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1874, Set: 44}}},                  // 1872 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1872}, {Kind: Step, Target: 1874}}}, // 1873 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1876}}},                             // 1874 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 169}}},                 // 1875 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1875}, {Kind: Step, Target: 1877}}}, // 1876 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1878}}},                             // 1877 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1879, Set: 90}}},                  // 1878 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1880, Callee: 138}}},                // 1879 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1908}}},                             // 1880 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1882, Set: 166}}},                 // 1881 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1883, Callee: 388}}},                // 1882 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1884, Set: 6}}},                   // 1883 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1885, Set: 170}}},                 // 1884 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1886, Set: 167}}},                 // 1885 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1887, Set: 41}}},                  // 1886 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1892, Callee: 103}}},                // 1887 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1889, Set: 42}}},                  // 1888 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1891, Callee: 103}}},                // 1889 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1888}}},                             // 1890 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1894}}},                             // 1891 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1890}, {Kind: Step, Target: 1893}}}, // 1892 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1895}}},                             // 1893 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1892}}},                             // 1894 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1896, Set: 43}}},                  // 1895 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1897, Set: 168}}},                 // 1896 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1899, Callee: 32}}},                 // 1897 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1900, Set: 44}}},                  // 1898 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1898}, {Kind: Step, Target: 1900}}}, // 1899 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1902}}},                             // 1900 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1903, Set: 169}}},                 // 1901 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1901}, {Kind: Step, Target: 1903}}}, // 1902 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1904}}},                             // 1903 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1905, Set: 171}}},                 // 1904 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 21}}},                  // 1905 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1908}}},                             // 1906 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1857}, {Kind: Step, Target: 1881}}}, // 1907 createUdf
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1908 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1910, Callee: 388}}},                // 1909 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 32}}},                 // 1910 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1913, Set: 44}}},                  // 1911 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1911}, {Kind: Step, Target: 1913}}}, // 1912 udfArgument
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1913 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1915, Set: 172}}},                 // 1914 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1916, Callee: 388}}},                // 1915 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1917, Set: 29}}},                  // 1916 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1919, Callee: 403}}},                // 1917 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1920, Set: 173}}},                 // 1918 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1918}, {Kind: Step, Target: 1920}}}, // 1919 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1922}}},                             // 1920 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 105}}},                // 1921 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1921}, {Kind: Step, Target: 1923}}}, // 1922 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1925}}},                             // 1923 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1926, Callee: 182}}},                // 1924 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1924}, {Kind: Step, Target: 1926}}}, // 1925 createSubscription
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1926 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 174}}},                 // 1927 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1929, Set: 175}}},                 // 1928 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1930, Set: 23}}},                  // 1929 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1931, Set: 24}}},                  // 1930 sampleRate
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1931 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1933, Set: 176}}},                 // 1932 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1934, Set: 172}}},                 // 1933 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 1935, Callee: 423}}},                // 1934 deleteSubscription
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1935 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1938, Set: 53}}},                  // 1936 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1939, Callee: 159}}},                // 1937 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1937}, {Kind: Step, Target: 1939}}}, // 1938 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1946}}},                             // 1939 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1947, Callee: 121}}},                // 1940 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1947, Callee: 108}}},                // 1941 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1947, Callee: 20}}},                 // 1942 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1947, Callee: 26}}},                 // 1943 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1947, Callee: 19}}},                 // 1944 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1947, Callee: 66}}},                 // 1945 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1940}, {Kind: Step, Target: 1941}, {Kind: Step, Target: 1942}, {Kind: Step, Target: 1943}, {Kind: Step, Target: 1944}, {Kind: Step, Target: 1945}}}, // 1946 dropStatement
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1947 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1950, Set: 40}}},                  // 1948 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1951, Callee: 159}}},                // 1949 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1949}, {Kind: Step, Target: 1951}}}, // 1950 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1952}}},                             // 1951 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 392}}},                // 1952 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1954, Set: 58}}},                  // 1953 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1955, Set: 68}}},                  // 1954 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1957, Set: 40}}},                  // 1955 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1958, Callee: 159}}},                // 1956 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1956}, {Kind: Step, Target: 1958}}}, // 1957 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1959}}},                             // 1958 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 393}}},                // 1959 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1961, Set: 58}}},                  // 1960 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1962, Set: 69}}},                  // 1961 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1964, Set: 40}}},                  // 1962 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1965, Callee: 159}}},                // 1963 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1963}, {Kind: Step, Target: 1965}}}, // 1964 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1966}}},                             // 1965 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 394}}},                // 1966 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1968, Set: 58}}},                  // 1967 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1969, Set: 60}}},                  // 1968 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1971, Set: 40}}},                  // 1969 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1972, Callee: 159}}},                // 1970 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1970}, {Kind: Step, Target: 1972}}}, // 1971 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1973}}},                             // 1972 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 395}}},                // 1973 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1976, Set: 70}}},                  // 1974 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1977, Callee: 159}}},                // 1975 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1975}, {Kind: Step, Target: 1977}}}, // 1976 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1978}}},                             // 1977 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 396}}},                // 1978 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1981, Set: 108}}},                 // 1979 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 159}}},                // 1980 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1980}, {Kind: Step, Target: 1982}}}, // 1981 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1983}}},                             // 1982 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 398}}},                // 1983 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1986, Set: 100}}},                 // 1984 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1987, Callee: 159}}},                // 1985 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1985}, {Kind: Step, Target: 1987}}}, // 1986 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1988}}},                             // 1987 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 399}}},                // 1988 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1991, Set: 110}}},                 // 1989 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1992, Callee: 159}}},                // 1990 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1990}, {Kind: Step, Target: 1992}}}, // 1991 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1993}}},                             // 1992 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 400}}},                // 1993 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1996, Set: 129}}},                 // 1994 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1997, Callee: 159}}},                // 1995 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1995}, {Kind: Step, Target: 1997}}}, // 1996 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1998}}},                             // 1997 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 402}}},                // 1998 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2001, Set: 135}}},                 // 1999 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 159}}},                // 2000 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2000}, {Kind: Step, Target: 2002}}}, // 2001 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2003}}},                             // 2002 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 403}}},                // 2003 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2006, Callee: 328}}},                // 2004 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2004}, {Kind: Step, Target: 2006}}}, // 2005 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2007}}},                             // 2006 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2009, Set: 177}}},                 // 2007 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2010, Callee: 159}}},                // 2008 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2008}, {Kind: Step, Target: 2010}}}, // 2009 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2011}}},                             // 2010 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 404}}},                // 2011 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2014, Set: 178}}},                 // 2012 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2015, Callee: 159}}},                // 2013 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2013}, {Kind: Step, Target: 2015}}}, // 2014 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2016}}},                             // 2015 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 406}}},                // 2016 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2019, Set: 179}}},                 // 2017 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2020, Callee: 159}}},                // 2018 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2018}, {Kind: Step, Target: 2020}}}, // 2019 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2021}}},                             // 2020 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 407}}},                // 2021 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2023, Set: 180}}},                 // 2022 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2025, Set: 105}}},                 // 2023 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2026, Callee: 159}}},                // 2024 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2024}, {Kind: Step, Target: 2026}}}, // 2025 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2027}}},                             // 2026 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 409}}},                // 2027 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2030, Set: 181}}},                 // 2028 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 159}}},                // 2029 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2029}, {Kind: Step, Target: 2031}}}, // 2030 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2032}}},                             // 2031 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 415}}},                // 2032 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2034, Set: 101}}},                 // 2033 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2036, Set: 102}}},                 // 2034 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2037, Callee: 159}}},                // 2035 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2035}, {Kind: Step, Target: 2037}}}, // 2036 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2038}}},                             // 2037 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 401}}},                // 2038 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2041, Set: 182}}},                 // 2039 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 159}}},                // 2040 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2040}, {Kind: Step, Target: 2042}}}, // 2041 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2043}}},                             // 2042 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 405}}},                // 2043 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 183}}},                 // 2044 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2047, Callee: 159}}},                // 2045 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2045}, {Kind: Step, Target: 2047}}}, // 2046 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2048}}},                             // 2047 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 408}}},                // 2048 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2051, Set: 184}}},                 // 2049 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2052, Callee: 159}}},                // 2050 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2050}, {Kind: Step, Target: 2052}}}, // 2051 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2053}}},                             // 2052 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 410}}},                // 2053 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2056, Set: 185}}},                 // 2054 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2057, Callee: 159}}},                // 2055 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2055}, {Kind: Step, Target: 2057}}}, // 2056 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2058}}},                             // 2057 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 411}}},                // 2058 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2061, Set: 103}}},                 // 2059 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 159}}},                // 2060 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2060}, {Kind: Step, Target: 2062}}}, // 2061 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2063}}},                             // 2062 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 412}}},                // 2063 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2065, Set: 104}}},                 // 2064 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2067, Set: 105}}},                 // 2065 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 159}}},                // 2066 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2066}, {Kind: Step, Target: 2068}}}, // 2067 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2069}}},                             // 2068 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 413}}},                // 2069 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2072, Set: 186}}},                 // 2070 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2073, Callee: 159}}},                // 2071 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2071}, {Kind: Step, Target: 2073}}}, // 2072 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2074}}},                             // 2073 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 414}}},                // 2074 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2077, Set: 9}}},                   // 2075 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2078, Callee: 159}}},                // 2076 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2076}, {Kind: Step, Target: 2078}}}, // 2077 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2079}}},                             // 2078 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 416}}},                // 2079 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2081, Set: 106}}},                 // 2080 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2083, Set: 107}}},                 // 2081 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2084, Callee: 159}}},                // 2082 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2082}, {Kind: Step, Target: 2084}}}, // 2083 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2085}}},                             // 2084 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 417}}},                // 2085 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2088, Set: 166}}},                 // 2086 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2089, Callee: 159}}},                // 2087 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2087}, {Kind: Step, Target: 2089}}}, // 2088 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2090}}},                             // 2089 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 418}}},                // 2090 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1948}, {Kind: Step, Target: 1953}, {Kind: Step, Target: 1960}, {Kind: Step, Target: 1967}, {Kind: Step, Target: 1974}, {Kind: Step, Target: 1979}, {Kind: Step, Target: 1984}, {Kind: Step, Target: 1989}, {Kind: Step, Target: 1994}, {Kind: Step, Target: 1999}, {Kind: Step, Target: 2005}, {Kind: Step, Target: 2012}, {Kind: Step, Target: 2017}, {Kind: Step, Target: 2022}, {Kind: Step, Target: 2028}, {Kind: Step, Target: 2033}, {Kind: Step, Target: 2039}, {Kind: Step, Target: 2044}, {Kind: Step, Target: 2049}, {Kind: Step, Target: 2054}, {Kind: Step, Target: 2059}, {Kind: Step, Target: 2064}, {Kind: Step, Target: 2070}, {Kind: Step, Target: 2075}, {Kind: Step, Target: 2080}, {Kind: Step, Target: 2086}}}, // 2091 droppedModel
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2092 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2126, Set: 187}}},                 // 2093 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2095, Set: 1}}},                   // 2094 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2127, Callee: 111}}},                // 2095 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2127, Callee: 110}}},                // 2096 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 188}}},                 // 2097 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2100, Set: 189}}},                 // 2098 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 117}}},                // 2099 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2099}, {Kind: Step, Target: 2101}}}, // 2100 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2127}}},                             // 2101 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2104, Set: 190}}},                 // 2102 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2105, Callee: 117}}},                // 2103 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2103}, {Kind: Step, Target: 2105}}}, // 2104 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2127}}},                             // 2105 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 191}}},                 // 2106 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2109, Callee: 117}}},                // 2107 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2107}, {Kind: Step, Target: 2109}}}, // 2108 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2127}}},                             // 2109 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2111, Set: 34}}},                  // 2110 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2113, Set: 192}}},                 // 2111 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2114, Callee: 117}}},                // 2112 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2112}, {Kind: Step, Target: 2114}}}, // 2113 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2127}}},                             // 2114 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 193}}},                 // 2115 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 194}}},                 // 2116 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 195}}},                 // 2117 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 196}}},                 // 2118 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 197}}},                 // 2119 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2127, Callee: 24}}},                 // 2120 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2122, Set: 135}}},                 // 2121 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2123, Callee: 403}}},                // 2122 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2124, Set: 137}}},                 // 2123 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2125, Set: 138}}},                 // 2124 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2127}}},                             // 2125 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2094}, {Kind: Step, Target: 2096}, {Kind: Step, Target: 2097}, {Kind: Step, Target: 2098}, {Kind: Step, Target: 2102}, {Kind: Step, Target: 2106}, {Kind: Step, Target: 2110}, {Kind: Step, Target: 2115}, {Kind: Step, Target: 2116}, {Kind: Step, Target: 2117}, {Kind: Step, Target: 2118}, {Kind: Step, Target: 2119}, {Kind: Step, Target: 2120}, {Kind: Step, Target: 2121}}}, // 2126 showStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2127 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2129, Set: 1}}},                   // 2128 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2131, Set: 4}}},                   // 2129 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 420}}},                // 2130 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2130}, {Kind: Step, Target: 2132}}}, // 2131 showCreateDomain
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2132 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2134, Set: 40}}},                  // 2133 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 392}}},                // 2134 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2136, Set: 58}}},                  // 2135 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2137, Set: 68}}},                  // 2136 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2138, Set: 40}}},                  // 2137 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 393}}},                // 2138 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2140, Set: 58}}},                  // 2139 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2141, Set: 69}}},                  // 2140 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2142, Set: 40}}},                  // 2141 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 394}}},                // 2142 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2144, Set: 58}}},                  // 2143 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2145, Set: 60}}},                  // 2144 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2146, Set: 40}}},                  // 2145 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 395}}},                // 2146 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2148, Set: 70}}},                  // 2147 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 396}}},                // 2148 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2150, Set: 108}}},                 // 2149 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 398}}},                // 2150 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2152, Set: 100}}},                 // 2151 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 399}}},                // 2152 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 110}}},                 // 2153 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 400}}},                // 2154 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 129}}},                 // 2155 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 402}}},                // 2156 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 135}}},                 // 2157 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 403}}},                // 2158 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2161, Callee: 328}}},                // 2159 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2159}, {Kind: Step, Target: 2161}}}, // 2160 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2162}}},                             // 2161 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2163, Set: 177}}},                 // 2162 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 404}}},                // 2163 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 178}}},                 // 2164 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 406}}},                // 2165 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 179}}},                 // 2166 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 407}}},                // 2167 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 180}}},                 // 2168 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2170, Set: 105}}},                 // 2169 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 409}}},                // 2170 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 181}}},                 // 2171 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 415}}},                // 2172 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2174, Set: 101}}},                 // 2173 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2175, Set: 102}}},                 // 2174 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 401}}},                // 2175 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 182}}},                 // 2176 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 405}}},                // 2177 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2179, Set: 183}}},                 // 2178 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 408}}},                // 2179 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2181, Set: 184}}},                 // 2180 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 410}}},                // 2181 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2183, Set: 185}}},                 // 2182 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 411}}},                // 2183 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2185, Set: 103}}},                 // 2184 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 412}}},                // 2185 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 104}}},                 // 2186 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2188, Set: 105}}},                 // 2187 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 413}}},                // 2188 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2190, Set: 186}}},                 // 2189 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 414}}},                // 2190 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2192, Set: 9}}},                   // 2191 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 416}}},                // 2192 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2194, Set: 106}}},                 // 2193 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2195, Set: 107}}},                 // 2194 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 417}}},                // 2195 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2197, Set: 166}}},                 // 2196 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2199, Callee: 418}}},                // 2197 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2133}, {Kind: Step, Target: 2135}, {Kind: Step, Target: 2139}, {Kind: Step, Target: 2143}, {Kind: Step, Target: 2147}, {Kind: Step, Target: 2149}, {Kind: Step, Target: 2151}, {Kind: Step, Target: 2153}, {Kind: Step, Target: 2155}, {Kind: Step, Target: 2157}, {Kind: Step, Target: 2160}, {Kind: Step, Target: 2164}, {Kind: Step, Target: 2166}, {Kind: Step, Target: 2168}, {Kind: Step, Target: 2171}, {Kind: Step, Target: 2173}, {Kind: Step, Target: 2176}, {Kind: Step, Target: 2178}, {Kind: Step, Target: 2180}, {Kind: Step, Target: 2182}, {Kind: Step, Target: 2184}, {Kind: Step, Target: 2186}, {Kind: Step, Target: 2189}, {Kind: Step, Target: 2191}, {Kind: Step, Target: 2193}, {Kind: Step, Target: 2196}}}, // 2198 modelRef
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2199 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2229, Set: 198}}},                 // 2200 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2230, Set: 4}}},                   // 2201 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 135}}},                 // 2202 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2205, Callee: 403}}},                // 2203 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2206, Callee: 114}}},                // 2204 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2204}, {Kind: Step, Target: 2206}}}, // 2205 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2230}}},                             // 2206 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 113}}},                // 2207 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2209, Set: 104}}},                 // 2208 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2210, Set: 105}}},                 // 2209 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2212, Callee: 413}}},                // 2210 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2213, Callee: 117}}},                // 2211 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2211}, {Kind: Step, Target: 2213}}}, // 2212 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2230}}},                             // 2213 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2215, Set: 96}}},                  // 2214 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2218, Callee: 397}}},                // 2215 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2217, Set: 98}}},                  // 2216 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 162}}},                // 2217 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2216}, {Kind: Step, Target: 2219}}}, // 2218 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2230}}},                             // 2219 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 116}}},                // 2220 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2222, Set: 199}}},                 // 2221 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 124}}},                // 2222 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 122}}},                // 2223 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2225, Set: 200}}},                 // 2224 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2227, Set: 21}}},                  // 2225 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2228, Callee: 117}}},                // 2226 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2226}, {Kind: Step, Target: 2228}}}, // 2227 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2230}}},                             // 2228 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2201}, {Kind: Step, Target: 2202}, {Kind: Step, Target: 2207}, {Kind: Step, Target: 2208}, {Kind: Step, Target: 2214}, {Kind: Step, Target: 2220}, {Kind: Step, Target: 2221}, {Kind: Step, Target: 2223}, {Kind: Step, Target: 2224}}}, // 2229 describeStatement
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2230 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 328}}},                // 2231 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2231}, {Kind: Step, Target: 2233}}}, // 2232 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2234}}},                             // 2233 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2235, Set: 177}}},                 // 2234 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 404}}},                // 2235 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2237, Set: 182}}},                 // 2236 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 405}}},                // 2237 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2239, Set: 110}}},                 // 2238 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 400}}},                // 2239 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 178}}},                 // 2240 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 406}}},                // 2241 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2243, Set: 179}}},                 // 2242 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 407}}},                // 2243 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2245, Set: 183}}},                 // 2244 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 408}}},                // 2245 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2247, Set: 184}}},                 // 2246 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 410}}},                // 2247 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2249, Set: 185}}},                 // 2248 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 411}}},                // 2249 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2251, Set: 181}}},                 // 2250 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 415}}},                // 2251 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2253, Set: 180}}},                 // 2252 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2254, Set: 105}}},                 // 2253 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 409}}},                // 2254 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2256, Set: 106}}},                 // 2255 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2257, Set: 107}}},                 // 2256 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 417}}},                // 2257 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2259, Set: 9}}},                   // 2258 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 416}}},                // 2259 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2261, Set: 166}}},                 // 2260 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2263, Callee: 418}}},                // 2261 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2232}, {Kind: Step, Target: 2236}, {Kind: Step, Target: 2238}, {Kind: Step, Target: 2240}, {Kind: Step, Target: 2242}, {Kind: Step, Target: 2244}, {Kind: Step, Target: 2246}, {Kind: Step, Target: 2248}, {Kind: Step, Target: 2250}, {Kind: Step, Target: 2252}, {Kind: Step, Target: 2255}, {Kind: Step, Target: 2258}, {Kind: Step, Target: 2260}}}, // 2262 describedModel
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2263 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2265, Set: 201}}},                 // 2264 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2274, Set: 41}}},                  // 2265 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2271, Callee: 115}}},                // 2266 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 42}}},                  // 2267 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2270, Callee: 115}}},                // 2268 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2267}}},                             // 2269 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2273}}},                             // 2270 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2269}, {Kind: Step, Target: 2272}}}, // 2271 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2275}}},                             // 2272 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2271}}},                             // 2273 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2266}, {Kind: Step, Target: 2275}}}, // 2274 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2276}}},                             // 2275 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 43}}},                  // 2276 branchBindings
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2277 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2279, Callee: 391}}},                // 2278 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 202}}},                 // 2279 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2281, Callee: 169}}},                // 2280 branchBinding
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2281 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 203}}},                 // 2282 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2285, Set: 21}}},                  // 2283 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2283}, {Kind: Step, Target: 2285}}}, // 2284 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2288}}},                             // 2285 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2287, Set: 204}}},                 // 2286 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2289, Callee: 162}}},                // 2287 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2286}, {Kind: Step, Target: 2289}}}, // 2288 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2291}}},                             // 2289 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2292, Callee: 117}}},                // 2290 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2290}, {Kind: Step, Target: 2292}}}, // 2291 describeTransaction
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2292 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2294, Set: 116}}},                 // 2293 formatSelector
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2295, Set: 205}}},                 // 2294 formatSelector
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2295 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2297, Set: 206}}},                 // 2296 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2298, Set: 207}}},                 // 2297 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Call, Target: 2299, Callee: 424}}},                // 2298 cordonNode
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2299 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2301, Set: 208}}},                 // 2300 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2302, Set: 207}}},                 // 2301 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2303, Callee: 424}}},                // 2302 uncordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2303 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 209}}},                 // 2304 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2306, Set: 207}}},                 // 2305 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2307, Callee: 424}}},                // 2306 drainNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2307 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2310, Set: 207}}},                 // 2308 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2311, Callee: 159}}},                // 2309 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2309}, {Kind: Step, Target: 2311}}}, // 2310 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2312}}},                             // 2311 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2313, Callee: 424}}},                // 2312 dropNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2313 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2317, Set: 210}}},                 // 2314 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2316, Set: 4}}},                   // 2315 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2318, Callee: 420}}},                // 2316 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2315}, {Kind: Step, Target: 2318}}}, // 2317 rebalance
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2318 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2320, Set: 211}}},                 // 2319 relocate
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2321, Callee: 124}}},                // 2320 relocate
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2321 relocate
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2327, Callee: 125}}},                // 2322 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2324, Set: 42}}},                  // 2323 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2326, Callee: 125}}},                // 2324 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2323}}},                             // 2325 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2329}}},                             // 2326 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2325}, {Kind: Step, Target: 2328}}}, // 2327 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2336}}},                             // 2328 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2327}}},                             // 2329 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2331, Set: 31}}},                  // 2330 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2332, Callee: 126}}},                // 2331 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2333, Set: 29}}},                  // 2332 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 126}}},                // 2333 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2336}}},                             // 2334 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2322}, {Kind: Step, Target: 2330}}}, // 2335 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2337}}},                             // 2336 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2338, Set: 212}}},                 // 2337 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2339, Set: 207}}},                 // 2338 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2340, Callee: 424}}},                // 2339 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2350, Callee: 127}}},                // 2340 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2343, Set: 42}}},                  // 2341 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2341}, {Kind: Step, Target: 2343}}}, // 2342 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2344}}},                             // 2343 relocation
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2345, Set: 39}}},                  // 2344 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2346, Callee: 128}}},                // 2345 relocation
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2347, Callee: 127}}},                // 2346 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2349}}},                             // 2347 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2342}}},                             // 2348 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2352}}},                             // 2349 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2348}, {Kind: Step, Target: 2351}}}, // 2350 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                              // 2351 relocation
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2350}}},                             // 2352 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2356, Callee: 128}}},                // 2353 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2355, Set: 213}}},                 // 2354 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2357, Callee: 163}}},                // 2355 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2354}, {Kind: Step, Target: 2357}}}, // 2356 movedMember
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                              // 2357 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2363, Callee: 128}}},                // 2358 members
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2360, Set: 42}}},                  // 2359 members
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2362, Callee: 128}}},                // 2360 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2359}}},                             // 2361 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2365}}},                             // 2362 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2361}, {Kind: Step, Target: 2364}}}, // 2363 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                              // 2364 members
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2363}}},                             // 2365 members
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2367, Set: 214}}},                 // 2366 preferences
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2368, Set: 215}}},                 // 2367 preferences
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                              // 2368 preferences
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2370, Set: 177}}},                 // 2369 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 404}}},                // 2370 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2372, Set: 182}}},                 // 2371 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 405}}},                // 2372 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2374, Set: 186}}},                 // 2373 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 414}}},                // 2374 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2376, Set: 178}}},                 // 2375 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 406}}},                // 2376 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2378, Set: 179}}},                 // 2377 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 407}}},                // 2378 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2380, Set: 184}}},                 // 2379 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 410}}},                // 2380 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2382, Set: 185}}},                 // 2381 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 411}}},                // 2382 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2384, Set: 183}}},                 // 2383 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 408}}},                // 2384 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2386, Set: 180}}},                 // 2385 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2387, Set: 105}}},                 // 2386 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 409}}},                // 2387 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2389, Set: 103}}},                 // 2388 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 412}}},                // 2389 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2391, Set: 104}}},                 // 2390 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2392, Set: 105}}},                 // 2391 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 413}}},                // 2392 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 181}}},                 // 2393 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 415}}},                // 2394 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2396, Set: 106}}},                 // 2395 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2397, Set: 107}}},                 // 2396 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 417}}},                // 2397 member
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2399, Set: 135}}},                 // 2398 member
	{Rule: 128, Edges: []Edge{{Kind: Call, Target: 2401, Callee: 403}}},                // 2399 member
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2369}, {Kind: Step, Target: 2371}, {Kind: Step, Target: 2373}, {Kind: Step, Target: 2375}, {Kind: Step, Target: 2377}, {Kind: Step, Target: 2379}, {Kind: Step, Target: 2381}, {Kind: Step, Target: 2383}, {Kind: Step, Target: 2385}, {Kind: Step, Target: 2388}, {Kind: Step, Target: 2390}, {Kind: Step, Target: 2393}, {Kind: Step, Target: 2395}, {Kind: Step, Target: 2398}}}, // 2400 member
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2401 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2403, Set: 216}}},                                                                         // 2402 useDomain
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2404, Callee: 420}}},                                                                        // 2403 useDomain
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2404 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2406, Set: 217}}},                                                                         // 2405 listDomains
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 218}}},                                                                         // 2406 listDomains
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2407 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2409, Set: 219}}},                                                                         // 2408 begin
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2409 begin
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2411, Set: 220}}},                                                                         // 2410 commit
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2411 commit
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2413, Set: 221}}},                                                                         // 2412 revert
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2413 revert
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2415, Set: 222}}},                                                                         // 2414 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 203}}},                                                                         // 2415 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2417, Set: 21}}},                                                                          // 2416 attachTransaction
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2417 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 200}}},                                                                         // 2418 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2425, Set: 34}}},                                                                          // 2419 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 4}}},                                                                           // 2420 backup
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2423, Callee: 420}}},                                                                        // 2421 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2421}, {Kind: Step, Target: 2423}}},                                                         // 2422 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2425}}},                                                                                     // 2423 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2419}, {Kind: Step, Target: 2420}}},                                                         // 2424 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2426}}},                                                                                     // 2425 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2427, Set: 29}}},                                                                          // 2426 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2430, Set: 21}}},                                                                          // 2427 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2429, Set: 78}}},                                                                          // 2428 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2431, Set: 223}}},                                                                         // 2429 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2428}, {Kind: Step, Target: 2431}}},                                                         // 2430 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2438}}},                                                                                     // 2431 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2433, Set: 78}}},                                                                          // 2432 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2439, Set: 138}}},                                                                         // 2433 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2435, Set: 78}}},                                                                          // 2434 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2439, Set: 224}}},                                                                         // 2435 backup
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2437, Set: 120}}},                                                                         // 2436 backup
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2439, Callee: 164}}},                                                                        // 2437 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2432}, {Kind: Step, Target: 2434}, {Kind: Step, Target: 2436}, {Kind: Step, Target: 2439}}}, // 2438 backup
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2439 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2441, Set: 225}}},                                                                         // 2440 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2442, Set: 34}}},                                                                          // 2441 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2443, Set: 31}}},                                                                          // 2442 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2445, Set: 21}}},                                                                          // 2443 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2446, Set: 18}}},                                                                          // 2444 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2444}, {Kind: Step, Target: 2446}}},                                                         // 2445 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2451}}},                                                                                     // 2446 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2448, Set: 33}}},                                                                          // 2447 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2449, Set: 226}}},                                                                         // 2448 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2450, Set: 26}}},                                                                          // 2449 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2452, Set: 227}}},                                                                         // 2450 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2447}, {Kind: Step, Target: 2452}}},                                                         // 2451 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2453}}},                                                                                     // 2452 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2469, Callee: 137}}},                                                                        // 2453 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2455, Set: 225}}},                                                                         // 2454 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2456, Set: 4}}},                                                                           // 2455 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2459, Callee: 388}}},                                                                        // 2456 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2458, Set: 90}}},                                                                          // 2457 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2460, Callee: 388}}},                                                                        // 2458 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2457}, {Kind: Step, Target: 2460}}},                                                         // 2459 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2461}}},                                                                                     // 2460 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2462, Set: 31}}},                                                                          // 2461 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 21}}},                                                                          // 2462 restore
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2465, Set: 18}}},                                                                          // 2463 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2463}, {Kind: Step, Target: 2465}}},                                                         // 2464 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2466}}},                                                                                     // 2465 restore
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2467, Callee: 137}}},                                                                        // 2466 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2469}}},                                                                                     // 2467 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2440}, {Kind: Step, Target: 2454}}},                                                         // 2468 restore
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                                                      // 2469 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2471, Set: 228}}},                                                                         // 2470 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2473, Set: 229}}},                                                                         // 2471 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2470}, {Kind: Step, Target: 2473}}},                                                         // 2472 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2479}}},                                                                                     // 2473 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 78}}},                                                                          // 2474 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2480, Set: 138}}},                                                                         // 2475 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2477, Set: 78}}},                                                                          // 2476 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 230}}},                                                                         // 2477 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2480, Set: 231}}},                                                                         // 2478 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2474}, {Kind: Step, Target: 2476}, {Kind: Step, Target: 2480}}},                             // 2479 restoreOptions
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                                                      // 2480 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2482}}},                                                                                     // 2481 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2483, Callee: 139}}},                                                                        // 2482 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2494}}},                                                                                     // 2483 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2485}}},                                                                                     // 2484 expr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2486, Set: 232}}},                                                                         // 2485 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2493, Callee: 138, Tight: true}}},                                                           // 2486 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2488}}},                                                                                     // 2487 expr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2489, Set: 233}}},                                                                         // 2488 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2493, Callee: 138, Tight: true}}},                                                           // 2489 expr
	{Rule: 138, Edges: []Edge{{Kind: Loop, Target: 2491}}},                                                                                     // 2490 expr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2493, Callee: 140}}},                                                                        // 2491 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2484}, {Kind: Step, Target: 2487}, {Kind: Step, Target: 2490}}},                             // 2492 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2496}}},                                                                                     // 2493 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2492}, {Kind: Step, Target: 2495}}},                                                         // 2494 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                                                      // 2495 expr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2494}}},                                                                                     // 2496 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2498}}},                                                                                     // 2497 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2502, Callee: 141}}},                                                                        // 2498 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2500, Set: 234}}},                                                                         // 2499 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2502, Callee: 139, Tight: true}}},                                                           // 2500 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2497}, {Kind: Step, Target: 2499}}},                                                         // 2501 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2514}}},                                                                                     // 2502 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2504}}},                                                                                     // 2503 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2505, Set: 235}}},                                                                         // 2504 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2513, Callee: 139, Tight: true}}},                                                           // 2505 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2507}}},                                                                                     // 2506 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2508, Set: 236}}},                                                                         // 2507 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2513, Callee: 139, Tight: true}}},                                                           // 2508 term
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2510}}},                                                                                     // 2509 term
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2511, Set: 90}}},                                                                          // 2510 term
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2513, Callee: 157}}},                                                                        // 2511 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2503}, {Kind: Step, Target: 2506}, {Kind: Step, Target: 2509}}},                             // 2512 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2516}}},                                                                                     // 2513 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2512}, {Kind: Step, Target: 2515}}},                                                         // 2514 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                                                      // 2515 term
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2514}}},                                                                                     // 2516 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2518, Set: 237}}},                                                                         // 2517 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2570, Callee: 139}}},                                                                        // 2518 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2521, Set: 238}}},                                                                         // 2519 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2522, Set: 239}}},                                                                         // 2520 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2520}, {Kind: Step, Target: 2522}}},                                                         // 2521 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2523}}},                                                                                     // 2522 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2524, Set: 240}}},                                                                         // 2523 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2525, Set: 31}}},                                                                          // 2524 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2570, Callee: 139}}},                                                                        // 2525 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2528, Set: 239}}},                                                                         // 2526 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2526}, {Kind: Step, Target: 2528}}},                                                         // 2527 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2529}}},                                                                                     // 2528 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2530, Set: 241}}},                                                                         // 2529 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2570, Callee: 139}}},                                                                        // 2530 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2533, Set: 239}}},                                                                         // 2531 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2531}, {Kind: Step, Target: 2533}}},                                                         // 2532 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2534}}},                                                                                     // 2533 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2535, Set: 242}}},                                                                         // 2534 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2536, Callee: 139}}},                                                                        // 2535 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2537, Set: 232}}},                                                                         // 2536 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2538, Callee: 139}}},                                                                        // 2537 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2570}}},                                                                                     // 2538 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2541, Set: 238}}},                                                                         // 2539 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2542, Set: 239}}},                                                                         // 2540 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2540}, {Kind: Step, Target: 2542}}},                                                         // 2541 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2543}}},                                                                                     // 2542 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2546, Set: 243}}},                                                                         // 2543 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2545, Set: 90}}},                                                                          // 2544 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2547, Callee: 157}}},                                                                        // 2545 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2544}, {Kind: Step, Target: 2547}}},                                                         // 2546 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2570}}},                                                                                     // 2547 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2550, Set: 239}}},                                                                         // 2548 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2548}, {Kind: Step, Target: 2550}}},                                                         // 2549 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2551}}},                                                                                     // 2550 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2552, Set: 38}}},                                                                          // 2551 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2553, Set: 41}}},                                                                          // 2552 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2558, Callee: 138}}},                                                                        // 2553 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2555, Set: 42}}},                                                                          // 2554 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2557, Callee: 138}}},                                                                        // 2555 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2554}}},                                                                                     // 2556 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2560}}},                                                                                     // 2557 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2556}, {Kind: Step, Target: 2559}}},                                                         // 2558 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2562}}},                                                                                     // 2559 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2558}}},                                                                                     // 2560 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2563, Set: 42}}},                                                                          // 2561 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2561}, {Kind: Step, Target: 2563}}},                                                         // 2562 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2564}}},                                                                                     // 2563 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2567, Set: 43}}},                                                                          // 2564 comparison
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2566, Set: 90}}},                                                                          // 2565 comparison
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2568, Callee: 157}}},                                                                        // 2566 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2565}, {Kind: Step, Target: 2568}}},                                                         // 2567 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2570}}},                                                                                     // 2568 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2517}, {Kind: Step, Target: 2519}, {Kind: Step, Target: 2527}, {Kind: Step, Target: 2532}, {Kind: Step, Target: 2539}, {Kind: Step, Target: 2549}}}, // 2569 comparison
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},               // 2570 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2583, Callee: 142}}}, // 2571 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2583, Callee: 143}}}, // 2572 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2583, Callee: 144}}}, // 2573 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2583, Callee: 148}}}, // 2574 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2583, Callee: 149}}}, // 2575 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2583, Callee: 150}}}, // 2576 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2583, Callee: 153}}}, // 2577 primary
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2579, Set: 41}}},   // 2578 primary
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2580, Callee: 138}}}, // 2579 primary
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2581, Set: 43}}},   // 2580 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2583}}},              // 2581 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2571}, {Kind: Step, Target: 2572}, {Kind: Step, Target: 2573}, {Kind: Step, Target: 2574}, {Kind: Step, Target: 2575}, {Kind: Step, Target: 2576}, {Kind: Step, Target: 2577}, {Kind: Step, Target: 2578}}}, // 2582 primary
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2583 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2585, Set: 244}}},                                             // 2584 literal
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2585 literal
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2587, Set: 166}}},                                             // 2586 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2588, Set: 245}}},                                             // 2587 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2589, Callee: 386}}},                                            // 2588 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2590, Set: 41}}},                                              // 2589 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2591, Callee: 147}}},                                            // 2590 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2592, Set: 43}}},                                              // 2591 udfCall
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2592 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2594, Callee: 146}}},                                            // 2593 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2603, Set: 41}}},                                              // 2594 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2604, Set: 246}}},                                             // 2595 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2599, Callee: 147}}},                                            // 2596 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2598, Set: 90}}},                                              // 2597 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2600, Callee: 145}}},                                            // 2598 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2597}, {Kind: Step, Target: 2600}}},                             // 2599 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2604}}},                                                         // 2600 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2602, Set: 240}}},                                             // 2601 call
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2604, Callee: 138}}},                                            // 2602 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2595}, {Kind: Step, Target: 2596}, {Kind: Step, Target: 2601}}}, // 2603 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2605}}},                                                         // 2604 call
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2606, Set: 43}}},                                              // 2605 call
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2606 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2625, Set: 68}}},                                              // 2607 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2609, Set: 46}}},                                              // 2608 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2610, Set: 47}}},                                              // 2609 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2613, Callee: 32}}},                                             // 2610 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2612, Set: 42}}},                                              // 2611 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 34}}},                                             // 2612 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2611}}},                                                         // 2613 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2615}}},                                                         // 2614 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2613}, {Kind: Step, Target: 2616}}},                             // 2615 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2617}}},                                                         // 2616 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2618, Set: 48}}},                                              // 2617 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2625}}},                                                         // 2618 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2620, Set: 49}}},                                              // 2619 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2621, Set: 47}}},                                              // 2620 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2622, Callee: 32}}},                                             // 2621 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2623, Set: 48}}},                                              // 2622 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2625}}},                                                         // 2623 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2607}, {Kind: Step, Target: 2608}, {Kind: Step, Target: 2619}}}, // 2624 nestedType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2625 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2627, Callee: 386}}},                                            // 2626 functionName
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2627 functionName
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2633, Callee: 138}}},                                            // 2628 arguments
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2630, Set: 42}}},                                              // 2629 arguments
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2632, Callee: 138}}},                                            // 2630 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2629}}},                                                         // 2631 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2635}}},                                                         // 2632 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2631}, {Kind: Step, Target: 2634}}},                             // 2633 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2637}}},                                                         // 2634 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2633}}},                                                         // 2635 arguments
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2638, Set: 42}}},                                              // 2636 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2636}, {Kind: Step, Target: 2638}}},                             // 2637 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2640}}},                                                         // 2638 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2628}, {Kind: Step, Target: 2640}}},                             // 2639 arguments
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2640 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2642, Set: 247}}},                                             // 2641 array
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2647, Callee: 138}}},                                            // 2642 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2644, Set: 42}}},                                              // 2643 array
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2646, Callee: 138}}},                                            // 2644 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2643}}},                                                         // 2645 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2649}}},                                                         // 2646 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2645}, {Kind: Step, Target: 2648}}},                             // 2647 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2651}}},                                                         // 2648 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2647}}},                                                         // 2649 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2652, Set: 42}}},                                              // 2650 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2650}, {Kind: Step, Target: 2652}}},                             // 2651 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2653}}},                                                         // 2652 array
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2654, Set: 248}}},                                             // 2653 array
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2654 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2656, Set: 249}}},                                             // 2655 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2657, Callee: 138}}},                                            // 2656 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 250}}},                                             // 2657 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2659, Callee: 138}}},                                            // 2658 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2660, Set: 251}}},                                             // 2659 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2661, Callee: 138}}},                                            // 2660 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2662, Set: 252}}},                                             // 2661 ifExpr
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2662 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2665, Set: 253}}},                                             // 2663 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2666, Callee: 151}}},                                            // 2664 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2664}, {Kind: Step, Target: 2666}}},                             // 2665 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2668}}},                                                         // 2666 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2669, Callee: 152}}},                                            // 2667 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2667}}},                                                         // 2668 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2670}}},                                                         // 2669 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2668}, {Kind: Step, Target: 2671}}},                             // 2670 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2674}}},                                                         // 2671 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2673, Set: 251}}},                                             // 2672 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2675, Callee: 138}}},                                            // 2673 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2672}, {Kind: Step, Target: 2675}}},                             // 2674 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2676}}},                                                         // 2675 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2677, Set: 252}}},                                             // 2676 caseExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2677 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2679, Callee: 138}}},                                            // 2678 caseOperand
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2679 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2681, Set: 254}}},                                             // 2680 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2682, Callee: 138}}},                                            // 2681 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2683, Set: 250}}},                                             // 2682 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2684, Callee: 138}}},                                            // 2683 whenArm
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2684 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2692, Callee: 155}}},                                            // 2685 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2687, Callee: 156}}},                                            // 2686 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2688, Set: 255}}},                                             // 2687 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2689, Callee: 155}}},                                            // 2688 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2692}}},                                                         // 2689 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2692, Callee: 154}}},                                            // 2690 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2685}, {Kind: Step, Target: 2686}, {Kind: Step, Target: 2690}}}, // 2691 fieldRef
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2692 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2694, Set: 256}}},                                             // 2693 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2695, Set: 255}}},                                             // 2694 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2696, Callee: 386}}},                                            // 2695 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2697, Set: 255}}},                                             // 2696 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2698, Callee: 155}}},                                            // 2697 stateRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2698 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2700, Callee: 386}}},                                            // 2699 fieldName
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2700 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2702, Set: 257}}},                                             // 2701 scope
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2702 scope
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2704, Set: 258}}},                                             // 2703 castType
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2704 castType
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2706, Set: 249}}},                                             // 2705 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2707, Set: 239}}},                                             // 2706 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2708, Set: 259}}},                                             // 2707 ifNotExists
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2708 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2710, Set: 249}}},                                             // 2709 ifExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2711, Set: 259}}},                                             // 2710 ifExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2711 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2713, Set: 233}}},                                             // 2712 orReplace
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2714, Set: 260}}},                                             // 2713 orReplace
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2714 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2716, Set: 261}}},                                             // 2715 attachment
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2716 attachment
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2718, Set: 24}}},                                              // 2717 count
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2718 count
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2720, Set: 24}}},                                              // 2719 unsigned
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2720 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2722, Set: 24}}},                                              // 2721 duration
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2723, Callee: 165}}},                                            // 2722 duration
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2723 duration
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2725, Set: 262}}},                                             // 2724 durationUnit
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2725 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2727, Set: 24}}},                                              // 2726 byteSize
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2728, Callee: 167}}},                                            // 2727 byteSize
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2728 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2730, Set: 263}}},                                             // 2729 byteUnit
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2730 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2734, Callee: 383}}},                                            // 2731 externalName
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2734, Set: 21}}},                                              // 2732 externalName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2731}, {Kind: Step, Target: 2732}}},                             // 2733 externalName
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2734 externalName
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2736, Set: 264}}},                                             // 2735 literalValue
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2736 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2738, Set: 96}}},                                              // 2737 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2740, Callee: 397}}},                                            // 2738 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2741, Callee: 171}}},                                            // 2739 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2739}, {Kind: Step, Target: 2741}}},                             // 2740 resourceBinding
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2741 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2745, Set: 98}}},                                              // 2742 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2746, Callee: 163}}},                                            // 2743 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2746, Set: 265}}},                                             // 2744 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2743}, {Kind: Step, Target: 2744}}},                             // 2745 versionSelector
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2746 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2752, Callee: 173}}},                                            // 2747 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2749, Set: 255}}},                                             // 2748 hostName
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2751, Callee: 173}}},                                            // 2749 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2748}}},                                                         // 2750 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2754}}},                                                         // 2751 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2750}, {Kind: Step, Target: 2753}}},                             // 2752 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2758}}},                                                         // 2753 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2752}}},                                                         // 2754 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2758, Set: 21}}},                                              // 2755 hostName
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2758, Set: 246}}},                                             // 2756 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2747}, {Kind: Step, Target: 2755}, {Kind: Step, Target: 2756}}}, // 2757 hostName
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2758 hostName
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2764, Callee: 174}}},                                            // 2759 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2761, Set: 266}}},                                             // 2760 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2763, Callee: 174}}},                                            // 2761 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2760}}},                                                         // 2762 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2766}}},                                                         // 2763 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2762}, {Kind: Step, Target: 2765}}},                             // 2764 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2765 hostLabel
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2764}}},                                                         // 2766 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2777, Callee: 383}}},                                            // 2767 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2770, Set: 24}}},                                              // 2768 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2768}}},                                                         // 2769 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2771}}},                                                         // 2770 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2769}, {Kind: Step, Target: 2772}}},                             // 2771 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2774}}},                                                         // 2772 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2775, Callee: 383}}},                                            // 2773 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2773}, {Kind: Step, Target: 2775}}},                             // 2774 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2777}}},                                                         // 2775 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2767}, {Kind: Step, Target: 2769}}},                             // 2776 hostAtom
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2777 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2779, Set: 267}}},                                             // 2778 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2791, Set: 268}}},                                             // 2779 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2785, Callee: 176}}},                                            // 2780 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2782, Set: 42}}},                                              // 2781 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2784, Callee: 176}}},                                            // 2782 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2781}}},                                                         // 2783 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2787}}},                                                         // 2784 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2783}, {Kind: Step, Target: 2786}}},                             // 2785 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2789}}},                                                         // 2786 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2785}}},                                                         // 2787 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2790, Set: 42}}},                                              // 2788 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2788}, {Kind: Step, Target: 2790}}},                             // 2789 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2792}}},                                                         // 2790 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2780}, {Kind: Step, Target: 2792}}},                             // 2791 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2793}}},                                                         // 2792 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2794, Set: 269}}},                                             // 2793 configBlock
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2794 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2796, Set: 21}}},                                              // 2795 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2797, Set: 202}}},                                             // 2796 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2798, Callee: 177}}},                                            // 2797 configEntry
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2798 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2803, Set: 21}}},                                              // 2799 configValue
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2803, Set: 24}}},                                              // 2800 configValue
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2803, Callee: 383}}},                                            // 2801 configValue
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2799}, {Kind: Step, Target: 2800}, {Kind: Step, Target: 2801}}}, // 2802 configValue
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2803 configValue
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2809, Callee: 179}}},                                            // 2804 inputs
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 42}}},                                              // 2805 inputs
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2808, Callee: 179}}},                                            // 2806 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2805}}},                                                         // 2807 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2811}}},                                                         // 2808 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2807}, {Kind: Step, Target: 2810}}},                             // 2809 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2813}}},                                                         // 2810 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2809}}},                                                         // 2811 inputs
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2814, Callee: 180}}},                                            // 2812 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2812}, {Kind: Step, Target: 2814}}},                             // 2813 inputs
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2814 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2817, Callee: 403}}},                                            // 2815 input
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2818, Callee: 182}}},                                            // 2816 input
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2816}, {Kind: Step, Target: 2818}}},                             // 2817 input
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2818 input
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2820, Set: 270}}},                                             // 2819 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2821, Set: 39}}},                                              // 2820 collect
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2826, Callee: 164}}},                                            // 2821 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2823, Set: 87}}},                                              // 2822 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2824, Set: 174}}},                                             // 2823 collect
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2825, Set: 271}}},                                             // 2824 collect
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2827, Callee: 166}}},                                            // 2825 collect
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2822}, {Kind: Step, Target: 2827}}},                             // 2826 collect
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2827 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2829, Set: 272}}},                                             // 2828 filter
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2830, Callee: 182}}},                                            // 2829 filter
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2830 filter
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2832, Set: 201}}},                                             // 2831 whereClause
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2833, Callee: 138}}},                                            // 2832 whereClause
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2833 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2835, Set: 273}}},                                             // 2834 branching
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2836, Set: 140}}},                                             // 2835 branching
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2839, Callee: 402}}},                                            // 2836 branching
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2839, Set: 274}}},                                             // 2837 branching
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2834}, {Kind: Step, Target: 2837}}},                             // 2838 branching
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2839 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2841, Set: 73}}},                                              // 2840 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2842, Set: 137}}},                                             // 2841 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2843, Set: 138}}},                                             // 2842 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2844, Callee: 403}}},                                            // 2843 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2845, Callee: 185}}},                                            // 2844 stateDependency
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2845 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2847, Set: 275}}},                                             // 2846 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2864, Set: 276}}},                                             // 2847 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2849, Set: 277}}},                                             // 2848 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2850, Set: 268}}},                                             // 2849 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2855, Callee: 186}}},                                            // 2850 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2852, Set: 42}}},                                              // 2851 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2854, Callee: 186}}},                                            // 2852 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2851}}},                                                         // 2853 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2857}}},                                                         // 2854 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2853}, {Kind: Step, Target: 2856}}},                             // 2855 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2859}}},                                                         // 2856 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2855}}},                                                         // 2857 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2860, Set: 42}}},                                              // 2858 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2858}, {Kind: Step, Target: 2860}}},                             // 2859 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2861}}},                                                         // 2860 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2862, Set: 269}}},                                             // 2861 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2864}}},                                                         // 2862 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2846}, {Kind: Step, Target: 2848}}},                             // 2863 statePolicy
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2864 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2868, Callee: 386}}},                                            // 2865 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2868, Set: 21}}},                                              // 2866 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2865}, {Kind: Step, Target: 2866}}},                             // 2867 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2869}}},                                                         // 2868 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2870, Set: 202}}},                                             // 2869 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2871, Callee: 138}}},                                            // 2870 defaultSet
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2871 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2874, Callee: 188}}},                                            // 2872 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2872}, {Kind: Step, Target: 2874}}},                             // 2873 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2876}}},                                                         // 2874 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2877, Callee: 190}}},                                            // 2875 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2875}, {Kind: Step, Target: 2877}}},                             // 2876 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2879}}},                                                         // 2877 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2880, Callee: 182}}},                                            // 2878 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2878}, {Kind: Step, Target: 2880}}},                             // 2879 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2882}}},                                                         // 2880 construction
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2883, Callee: 193}}},                                            // 2881 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2881}, {Kind: Step, Target: 2883}}},                             // 2882 construction
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2883 construction
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2905, Set: 278}}},                                             // 2884 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 279}}},                                             // 2885 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2887, Set: 280}}},                                             // 2886 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 386}}},                                            // 2887 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2889, Set: 42}}},                                              // 2888 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2891, Callee: 386}}},                                            // 2889 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2888}}},                                                         // 2890 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2894}}},                                                         // 2891 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2890}, {Kind: Step, Target: 2893}}},                             // 2892 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2896}}},                                                         // 2893 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2892}}},                                                         // 2894 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2886}, {Kind: Step, Target: 2896}}},                             // 2895 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2906}}},                                                         // 2896 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2902, Callee: 189}}},                                            // 2897 inherit
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2899, Set: 42}}},                                              // 2898 inherit
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2901, Callee: 189}}},                                            // 2899 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2898}}},                                                         // 2900 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2904}}},                                                         // 2901 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2900}, {Kind: Step, Target: 2903}}},                             // 2902 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2906}}},                                                         // 2903 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2902}}},                                                         // 2904 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2885}, {Kind: Step, Target: 2897}}},                             // 2905 inherit
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2906 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2910, Callee: 386}}},                                            // 2907 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2909, Set: 281}}},                                             // 2908 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2911, Set: 45}}},                                              // 2909 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2908}, {Kind: Step, Target: 2911}}},                             // 2910 inheritItem
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2911 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2913, Set: 16}}},                                              // 2912 setClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2918, Callee: 191}}},                                            // 2913 setClause
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2915, Set: 42}}},                                              // 2914 setClause
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2917, Callee: 191}}},                                            // 2915 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2914}}},                                                         // 2916 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2920}}},                                                         // 2917 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2916}, {Kind: Step, Target: 2919}}},                             // 2918 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2919 setClause
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2918}}},                                                         // 2920 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2922, Callee: 192}}},                                            // 2921 assignment
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2923, Set: 202}}},                                             // 2922 assignment
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2924, Callee: 138}}},                                            // 2923 assignment
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2924 assignment
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2930, Callee: 386}}},                                            // 2925 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2927, Set: 282}}},                                             // 2926 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2928, Set: 255}}},                                             // 2927 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2930, Callee: 386}}},                                            // 2928 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2925}, {Kind: Step, Target: 2926}}},                             // 2929 setTarget
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2930 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2932, Set: 283}}},                                             // 2931 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2937, Callee: 194}}},                                            // 2932 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2934, Set: 42}}},                                              // 2933 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2936, Callee: 194}}},                                            // 2934 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2933}}},                                                         // 2935 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2939}}},                                                         // 2936 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2935}, {Kind: Step, Target: 2938}}},                             // 2937 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2938 invokeClause
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2937}}},                                                         // 2939 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 146}}},                                            // 2940 invocation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2942, Set: 41}}},                                              // 2941 invocation
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2943, Callee: 147}}},                                            // 2942 invocation
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2944, Set: 43}}},                                              // 2943 invocation
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2944 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2954, Set: 284}}},                                             // 2945 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2947, Set: 285}}},                                             // 2946 flush
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2948, Callee: 164}}},                                            // 2947 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2949, Set: 87}}},                                              // 2948 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2950, Set: 174}}},                                             // 2949 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2951, Set: 271}}},                                             // 2950 flush
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 166}}},                                            // 2951 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2955}}},                                                         // 2952 flush
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2955, Set: 286}}},                                             // 2953 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2946}, {Kind: Step, Target: 2953}}},                             // 2954 flush
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2955 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2957, Set: 287}}},                                             // 2956 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2958, Set: 163}}},                                             // 2957 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2959, Set: 288}}},                                             // 2958 retry
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2960, Callee: 164}}},                                            // 2959 retry
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2961, Set: 87}}},                                              // 2960 retry
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2962, Callee: 164}}},                                            // 2961 retry
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2962 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2964, Set: 289}}},                                             // 2963 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2965, Set: 120}}},                                             // 2964 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2966, Callee: 164}}},                                            // 2965 ackTimeout
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2966 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2970, Set: 290}}},                                             // 2967 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2970, Callee: 199}}},                                            // 2968 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2967}, {Kind: Step, Target: 2968}}},                             // 2969 ackWindow
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2970 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2974, Set: 291}}},                                             // 2971 parallel
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2973, Set: 87}}},                                              // 2972 parallel
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2975, Callee: 162}}},                                            // 2973 parallel
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2972}, {Kind: Step, Target: 2975}}},                             // 2974 parallel
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2975 parallel
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2977, Set: 33}}},                                              // 2976 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2978, Set: 74}}},                                              // 2977 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2993, Set: 292}}},                                             // 2978 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2994, Set: 293}}},                                             // 2979 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2994, Set: 294}}},                                             // 2980 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2982, Set: 125}}},                                             // 2981 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2983, Set: 29}}},                                              // 2982 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2984, Callee: 403}}},                                            // 2983 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2985, Set: 16}}},                                              // 2984 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2990, Callee: 201}}},                                            // 2985 messageError
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2987, Set: 42}}},                                              // 2986 messageError
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2989, Callee: 201}}},                                            // 2987 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2986}}},                                                         // 2988 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2992}}},                                                         // 2989 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2988}, {Kind: Step, Target: 2991}}},                             // 2990 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2994}}},                                                         // 2991 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2990}}},                                                         // 2992 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2979}, {Kind: Step, Target: 2980}, {Kind: Step, Target: 2981}}}, // 2993 messageError
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2994 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2996, Callee: 386}}},                                            // 2995 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2997, Set: 202}}},                                             // 2996 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2998, Callee: 138}}},                                            // 2997 errorSet
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2998 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 3000, Set: 33}}},                                              // 2999 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 3001, Set: 295}}},                                             // 3000 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 3002, Set: 292}}},                                             // 3001 generalError
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 3003, Set: 296}}},                                             // 3002 generalError
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 3003 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3005, Set: 29}}},                                              // 3004 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 3008, Callee: 403}}},                                            // 3005 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 3008, Callee: 204}}},                                            // 3006 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 3004}, {Kind: Step, Target: 3006}}},                             // 3007 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 3009}}},                                                         // 3008 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 3011, Callee: 187}}},                                            // 3009 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 3012, Callee: 195}}},                                            // 3010 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 3010}, {Kind: Step, Target: 3012}}},                             // 3011 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 3014}}},                                                         // 3012 route
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 200}}},                                            // 3013 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 3013}, {Kind: Step, Target: 3015}}},                             // 3014 route
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 3015 route
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 3017, Set: 297}}},                                             // 3016 into
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3019, Callee: 389}}},                                            // 3017 into
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 3020, Set: 137}}},                                             // 3018 into
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3018}, {Kind: Step, Target: 3020}}},                             // 3019 into
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 3020 into
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 3022, Set: 29}}},                                              // 3021 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3025, Callee: 403}}},                                            // 3022 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3025, Callee: 204}}},                                            // 3023 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3021}, {Kind: Step, Target: 3023}}},                             // 3024 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3026}}},                                                         // 3025 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 187}}},                                            // 3026 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3029, Callee: 206}}},                                            // 3027 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3027}, {Kind: Step, Target: 3029}}},                             // 3028 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3031}}},                                                         // 3029 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3032, Callee: 195}}},                                            // 3030 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3030}, {Kind: Step, Target: 3032}}},                             // 3031 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3034}}},                                                         // 3032 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 200}}},                                            // 3033 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3033}, {Kind: Step, Target: 3035}}},                             // 3034 entryRoute
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 3035 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3037, Set: 273}}},                                             // 3036 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3038, Set: 140}}},                                             // 3037 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3048, Callee: 402}}},                                            // 3038 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3040, Set: 16}}},                                              // 3039 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3045, Callee: 207}}},                                            // 3040 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3042, Set: 42}}},                                              // 3041 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3044, Callee: 207}}},                                            // 3042 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3041}}},                                                         // 3043 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3047}}},                                                         // 3044 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3043}, {Kind: Step, Target: 3046}}},                             // 3045 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3049}}},                                                         // 3046 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3045}}},                                                         // 3047 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3039}, {Kind: Step, Target: 3049}}},                             // 3048 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3052}}},                                                         // 3049 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3052, Set: 274}}},                                             // 3050 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3036}, {Kind: Step, Target: 3050}}},                             // 3051 entryBranch
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 3052 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3058, Callee: 386}}},                                            // 3053 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3055, Set: 129}}},                                             // 3054 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3056, Set: 255}}},                                             // 3055 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3058, Callee: 386}}},                                            // 3056 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3053}, {Kind: Step, Target: 3054}}},                             // 3057 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3059}}},                                                         // 3058 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3060, Set: 202}}},                                             // 3059 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3061, Callee: 138}}},                                            // 3060 branchSet
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 3061 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3063, Set: 29}}},                                              // 3062 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3066, Callee: 403}}},                                            // 3063 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3066, Callee: 204}}},                                            // 3064 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3062}, {Kind: Step, Target: 3064}}},                             // 3065 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3067}}},                                                         // 3066 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3069, Callee: 190}}},                                            // 3067 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3070, Callee: 182}}},                                            // 3068 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3068}, {Kind: Step, Target: 3070}}},                             // 3069 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3072}}},                                                         // 3070 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3073, Callee: 195}}},                                            // 3071 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3071}, {Kind: Step, Target: 3073}}},                             // 3072 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3075}}},                                                         // 3073 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3076, Callee: 200}}},                                            // 3074 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3074}, {Kind: Step, Target: 3076}}},                             // 3075 setRoute
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3076 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3078, Set: 29}}},                                              // 3077 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3081, Callee: 403}}},                                            // 3078 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3081, Callee: 204}}},                                            // 3079 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3077}, {Kind: Step, Target: 3079}}},                             // 3080 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3082}}},                                                         // 3081 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3084, Callee: 190}}},                                            // 3082 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3085, Callee: 182}}},                                            // 3083 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3083}, {Kind: Step, Target: 3085}}},                             // 3084 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3087}}},                                                         // 3085 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3088, Callee: 247}}},                                            // 3086 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3086}, {Kind: Step, Target: 3088}}},                             // 3087 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3090}}},                                                         // 3088 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3091, Callee: 200}}},                                            // 3089 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3089}, {Kind: Step, Target: 3091}}},                             // 3090 windowRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3091 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3093, Set: 29}}},                                              // 3092 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3095, Callee: 403}}},                                            // 3093 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 190}}},                                            // 3094 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3094}, {Kind: Step, Target: 3096}}},                             // 3095 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3098}}},                                                         // 3096 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3099, Callee: 182}}},                                            // 3097 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3097}, {Kind: Step, Target: 3099}}},                             // 3098 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3101}}},                                                         // 3099 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3102, Callee: 200}}},                                            // 3100 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3100}, {Kind: Step, Target: 3102}}},                             // 3101 wasmRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3102 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3104, Set: 29}}},                                              // 3103 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3105, Callee: 403}}},                                            // 3104 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3107, Callee: 187}}},                                            // 3105 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 195}}},                                            // 3106 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3106}, {Kind: Step, Target: 3108}}},                             // 3107 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3110}}},                                                         // 3108 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3111, Callee: 200}}},                                            // 3109 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3109}, {Kind: Step, Target: 3111}}},                             // 3110 addedRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3111 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3113, Set: 29}}},                                              // 3112 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3114, Callee: 403}}},                                            // 3113 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3116, Callee: 187}}},                                            // 3114 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3117, Callee: 206}}},                                            // 3115 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3115}, {Kind: Step, Target: 3117}}},                             // 3116 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3119}}},                                                         // 3117 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3120, Callee: 195}}},                                            // 3118 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3118}, {Kind: Step, Target: 3120}}},                             // 3119 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3122}}},                                                         // 3120 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3123, Callee: 200}}},                                            // 3121 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3121}, {Kind: Step, Target: 3123}}},                             // 3122 addedEntryRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3123 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3125, Set: 29}}},                                              // 3124 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3126, Callee: 403}}},                                            // 3125 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3128, Callee: 190}}},                                            // 3126 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3129, Callee: 182}}},                                            // 3127 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3127}, {Kind: Step, Target: 3129}}},                             // 3128 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3131}}},                                                         // 3129 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3132, Callee: 195}}},                                            // 3130 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3130}, {Kind: Step, Target: 3132}}},                             // 3131 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3134}}},                                                         // 3132 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3135, Callee: 200}}},                                            // 3133 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3133}, {Kind: Step, Target: 3135}}},                             // 3134 addedSetRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 3135 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3137, Set: 182}}},                                             // 3136 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3138, Callee: 388}}},                                            // 3137 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3139, Set: 31}}},                                              // 3138 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3141, Callee: 178}}},                                            // 3139 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3142, Callee: 181}}},                                            // 3140 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3140}, {Kind: Step, Target: 3142}}},                             // 3141 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3146}}},                                                         // 3142 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3145, Callee: 184}}},                                            // 3143 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3143}}},                                                         // 3144 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3148}}},                                                         // 3145 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3144}, {Kind: Step, Target: 3147}}},                             // 3146 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3150}}},                                                         // 3147 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3146}}},                                                         // 3148 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3151, Callee: 205}}},                                            // 3149 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3149}}},                                                         // 3150 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3152}}},                                                         // 3151 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3150}, {Kind: Step, Target: 3153}}},                             // 3152 createReingestor
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3153 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3155, Set: 182}}},                                             // 3154 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3156, Callee: 405}}},                                            // 3155 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 216}}},                                            // 3156 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3158, Set: 42}}},                                              // 3157 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3160, Callee: 216}}},                                            // 3158 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3157}}},                                                         // 3159 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3163}}},                                                         // 3160 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3159}, {Kind: Step, Target: 3162}}},                             // 3161 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3162 alterReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3161}}},                                                         // 3163 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 217}}},                                            // 3164 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3166, Set: 298}}},                                             // 3165 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3167, Set: 299}}},                                             // 3166 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 212}}},                                            // 3167 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3164}, {Kind: Step, Target: 3165}}},                             // 3168 reingestorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3169 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3199, Callee: 218}}},                                            // 3170 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3172, Set: 16}}},                                              // 3171 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3173, Set: 272}}},                                             // 3172 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3199, Callee: 182}}},                                            // 3173 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3175, Set: 53}}},                                              // 3174 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3176, Set: 272}}},                                             // 3175 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3199, Set: 201}}},                                             // 3176 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3178, Set: 51}}},                                              // 3177 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3179, Set: 137}}},                                             // 3178 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3180, Set: 138}}},                                             // 3179 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3181, Callee: 403}}},                                            // 3180 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3182, Callee: 185}}},                                            // 3181 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3199}}},                                                         // 3182 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3184, Set: 53}}},                                              // 3183 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3185, Set: 137}}},                                             // 3184 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3186, Set: 138}}},                                             // 3185 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3199, Callee: 403}}},                                            // 3186 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3188, Set: 2}}},                                               // 3187 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3189, Set: 137}}},                                             // 3188 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3190, Set: 138}}},                                             // 3189 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3191, Callee: 403}}},                                            // 3190 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3192, Set: 16}}},                                              // 3191 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 185}}},                                            // 3192 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3199}}},                                                         // 3193 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3195, Set: 53}}},                                              // 3194 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3196, Set: 299}}},                                             // 3195 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3197, Set: 29}}},                                              // 3196 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3199, Callee: 403}}},                                            // 3197 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3170}, {Kind: Step, Target: 3171}, {Kind: Step, Target: 3174}, {Kind: Step, Target: 3177}, {Kind: Step, Target: 3183}, {Kind: Step, Target: 3187}, {Kind: Step, Target: 3194}}}, // 3198 nodeOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                              // 3199 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3201, Set: 51}}},                  // 3200 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3202, Set: 31}}},                  // 3201 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3204, Callee: 403}}},                // 3202 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3205, Callee: 182}}},                // 3203 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3203}, {Kind: Step, Target: 3205}}}, // 3204 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3225}}},                             // 3205 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3207, Set: 53}}},                  // 3206 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3208, Set: 31}}},                  // 3207 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3225, Callee: 403}}},                // 3208 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3210, Set: 2}}},                   // 3209 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 31}}},                  // 3210 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3216, Callee: 403}}},                // 3211 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3213, Set: 16}}},                  // 3212 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3217, Callee: 182}}},                // 3213 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3215, Set: 53}}},                  // 3214 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3217, Set: 201}}},                 // 3215 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3212}, {Kind: Step, Target: 3214}}}, // 3216 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3225}}},                             // 3217 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3219, Set: 16}}},                  // 3218 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3225, Callee: 180}}},                // 3219 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3221, Set: 53}}},                  // 3220 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3225, Set: 270}}},                 // 3221 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3223, Set: 16}}},                  // 3222 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3225, Callee: 161}}},                // 3223 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3200}, {Kind: Step, Target: 3206}, {Kind: Step, Target: 3209}, {Kind: Step, Target: 3218}, {Kind: Step, Target: 3220}, {Kind: Step, Target: 3222}}}, // 3224 inputOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3225 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3227, Set: 178}}},                                             // 3226 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3228, Callee: 388}}},                                            // 3227 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 31}}},                                              // 3228 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3231, Callee: 178}}},                                            // 3229 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3232, Callee: 181}}},                                            // 3230 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3230}, {Kind: Step, Target: 3232}}},                             // 3231 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3234}}},                                                         // 3232 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3235, Callee: 220}}},                                            // 3233 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3233}, {Kind: Step, Target: 3235}}},                             // 3234 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3237}}},                                                         // 3235 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3238, Callee: 183}}},                                            // 3236 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3236}, {Kind: Step, Target: 3238}}},                             // 3237 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3242}}},                                                         // 3238 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3241, Callee: 184}}},                                            // 3239 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3239}}},                                                         // 3240 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3244}}},                                                         // 3241 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3240}, {Kind: Step, Target: 3243}}},                             // 3242 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3246}}},                                                         // 3243 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3242}}},                                                         // 3244 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3247, Callee: 203}}},                                            // 3245 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3245}}},                                                         // 3246 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3248}}},                                                         // 3247 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3246}, {Kind: Step, Target: 3249}}},                             // 3248 createJunction
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3249 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3251, Set: 300}}},                                             // 3250 unnest
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3256, Callee: 221}}},                                            // 3251 unnest
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3253, Set: 42}}},                                              // 3252 unnest
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3255, Callee: 221}}},                                            // 3253 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3252}}},                                                         // 3254 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3258}}},                                                         // 3255 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3254}, {Kind: Step, Target: 3257}}},                             // 3256 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3257 unnest
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3256}}},                                                         // 3258 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3262, Callee: 391}}},                                            // 3259 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3261, Set: 90}}},                                              // 3260 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3263, Callee: 390}}},                                            // 3261 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3260}, {Kind: Step, Target: 3263}}},                             // 3262 unnestedList
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3263 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3265, Set: 179}}},                                             // 3264 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3266, Callee: 388}}},                                            // 3265 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3267, Set: 31}}},                                              // 3266 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3269, Callee: 178}}},                                            // 3267 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3270, Callee: 181}}},                                            // 3268 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3268}, {Kind: Step, Target: 3270}}},                             // 3269 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3271}}},                                                         // 3270 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3272, Callee: 223}}},                                            // 3271 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3274, Callee: 224}}},                                            // 3272 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3275, Callee: 183}}},                                            // 3273 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3273}, {Kind: Step, Target: 3275}}},                             // 3274 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3279}}},                                                         // 3275 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3278, Callee: 184}}},                                            // 3276 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3276}}},                                                         // 3277 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3281}}},                                                         // 3278 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3277}, {Kind: Step, Target: 3280}}},                             // 3279 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3283}}},                                                         // 3280 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3279}}},                                                         // 3281 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3284, Callee: 203}}},                                            // 3282 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3282}}},                                                         // 3283 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3285}}},                                                         // 3284 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3283}, {Kind: Step, Target: 3286}}},                             // 3285 createDeduplicator
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3286 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3288, Set: 301}}},                                             // 3287 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3289, Set: 33}}},                                              // 3288 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3294, Callee: 138}}},                                            // 3289 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3291, Set: 42}}},                                              // 3290 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3293, Callee: 138}}},                                            // 3291 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3290}}},                                                         // 3292 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3296}}},                                                         // 3293 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3292}, {Kind: Step, Target: 3295}}},                             // 3294 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3295 deduplicateOn
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3294}}},                                                         // 3296 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3298, Set: 87}}},                                              // 3297 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3299, Set: 22}}},                                              // 3298 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3300, Callee: 164}}},                                            // 3299 maxTime
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3300 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3302, Set: 183}}},                                             // 3301 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3303, Callee: 388}}},                                            // 3302 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3304, Set: 31}}},                                              // 3303 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3306, Callee: 178}}},                                            // 3304 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3307, Callee: 181}}},                                            // 3305 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3305}, {Kind: Step, Target: 3307}}},                             // 3306 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3308}}},                                                         // 3307 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3309, Callee: 226}}},                                            // 3308 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3311, Callee: 224}}},                                            // 3309 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3312, Callee: 183}}},                                            // 3310 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3310}, {Kind: Step, Target: 3312}}},                             // 3311 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3316}}},                                                         // 3312 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3315, Callee: 184}}},                                            // 3313 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3313}}},                                                         // 3314 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3318}}},                                                         // 3315 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3314}, {Kind: Step, Target: 3317}}},                             // 3316 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3320}}},                                                         // 3317 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3316}}},                                                         // 3318 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3321, Callee: 203}}},                                            // 3319 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3319}}},                                                         // 3320 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3322}}},                                                         // 3321 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3320}, {Kind: Step, Target: 3323}}},                             // 3322 createReorderer
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3323 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3325, Set: 140}}},                                             // 3324 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3330, Callee: 138}}},                                            // 3325 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3327, Set: 42}}},                                              // 3326 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3329, Callee: 138}}},                                            // 3327 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3326}}},                                                         // 3328 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3332}}},                                                         // 3329 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3328}, {Kind: Step, Target: 3331}}},                             // 3330 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3331 orderBy
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3330}}},                                                         // 3332 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3340, Callee: 217}}},                                            // 3333 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3335, Set: 16}}},                                              // 3334 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3340, Callee: 183}}},                                            // 3335 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3337, Set: 298}}},                                             // 3336 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3338, Set: 299}}},                                             // 3337 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3340, Callee: 211}}},                                            // 3338 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3333}, {Kind: Step, Target: 3334}, {Kind: Step, Target: 3336}}}, // 3339 processorOperation
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3340 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3342, Set: 178}}},                                             // 3341 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3343, Callee: 406}}},                                            // 3342 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3348, Callee: 227}}},                                            // 3343 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3345, Set: 42}}},                                              // 3344 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3347, Callee: 227}}},                                            // 3345 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3344}}},                                                         // 3346 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3350}}},                                                         // 3347 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3346}, {Kind: Step, Target: 3349}}},                             // 3348 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3349 alterJunction
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3348}}},                                                         // 3350 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3352, Set: 179}}},                                             // 3351 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3353, Callee: 407}}},                                            // 3352 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3358, Callee: 230}}},                                            // 3353 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3355, Set: 42}}},                                              // 3354 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3357, Callee: 230}}},                                            // 3355 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3354}}},                                                         // 3356 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3360}}},                                                         // 3357 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3356}, {Kind: Step, Target: 3359}}},                             // 3358 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3359 alterDeduplicator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3358}}},                                                         // 3360 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3367, Callee: 227}}},                                            // 3361 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3363, Set: 16}}},                                              // 3362 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3367, Callee: 223}}},                                            // 3363 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3365, Set: 16}}},                                              // 3364 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3367, Callee: 224}}},                                            // 3365 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3361}, {Kind: Step, Target: 3362}, {Kind: Step, Target: 3364}}}, // 3366 deduplicatorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3367 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3369, Set: 183}}},                                             // 3368 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3370, Callee: 408}}},                                            // 3369 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3375, Callee: 232}}},                                            // 3370 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3372, Set: 42}}},                                              // 3371 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3374, Callee: 232}}},                                            // 3372 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3371}}},                                                         // 3373 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3377}}},                                                         // 3374 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3373}, {Kind: Step, Target: 3376}}},                             // 3375 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3376 alterReorderer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3375}}},                                                         // 3377 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3384, Callee: 227}}},                                            // 3378 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3380, Set: 16}}},                                              // 3379 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3384, Callee: 226}}},                                            // 3380 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3382, Set: 16}}},                                              // 3381 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3384, Callee: 224}}},                                            // 3382 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3378}, {Kind: Step, Target: 3379}, {Kind: Step, Target: 3381}}}, // 3383 reordererOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3384 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3386, Set: 180}}},                                             // 3385 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3387, Set: 105}}},                                             // 3386 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3388, Callee: 388}}},                                            // 3387 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3389, Set: 31}}},                                              // 3388 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3391, Callee: 178}}},                                            // 3389 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3392, Callee: 181}}},                                            // 3390 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3390}, {Kind: Step, Target: 3392}}},                             // 3391 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3393}}},                                                         // 3392 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3395, Callee: 234}}},                                            // 3393 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3396, Callee: 183}}},                                            // 3394 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3394}, {Kind: Step, Target: 3396}}},                             // 3395 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3400}}},                                                         // 3396 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3399, Callee: 184}}},                                            // 3397 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3397}}},                                                         // 3398 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3402}}},                                                         // 3399 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3398}, {Kind: Step, Target: 3401}}},                             // 3400 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3404}}},                                                         // 3401 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3400}}},                                                         // 3402 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3405, Callee: 209}}},                                            // 3403 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3403}}},                                                         // 3404 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3406}}},                                                         // 3405 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3404}, {Kind: Step, Target: 3407}}},                             // 3406 createWindow
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3407 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3418, Set: 302}}},                                             // 3408 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3419, Set: 279}}},                                             // 3409 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3419, Callee: 235}}},                                            // 3410 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3413, Callee: 249}}},                                            // 3411 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3414, Callee: 236}}},                                            // 3412 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3412}, {Kind: Step, Target: 3414}}},                             // 3413 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3416}}},                                                         // 3414 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3417, Callee: 237}}},                                            // 3415 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3415}, {Kind: Step, Target: 3417}}},                             // 3416 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3419}}},                                                         // 3417 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3409}, {Kind: Step, Target: 3410}, {Kind: Step, Target: 3411}}}, // 3418 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3422}}},                                                         // 3419 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3422, Callee: 240}}},                                            // 3420 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3408}, {Kind: Step, Target: 3420}}},                             // 3421 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3424}}},                                                         // 3422 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3425, Callee: 242}}},                                            // 3423 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3423}, {Kind: Step, Target: 3425}}},                             // 3424 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3427}}},                                                         // 3425 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3428, Callee: 244}}},                                            // 3426 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3426}, {Kind: Step, Target: 3428}}},                             // 3427 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3430}}},                                                         // 3428 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3431, Callee: 245}}},                                            // 3429 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3429}, {Kind: Step, Target: 3431}}},                             // 3430 windowExtent
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3431 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3435, Set: 303}}},                                             // 3432 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3434, Set: 38}}},                                              // 3433 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3436, Set: 21}}},                                              // 3434 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3433}, {Kind: Step, Target: 3436}}},                             // 3435 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3440}}},                                                         // 3436 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 239}}},                                            // 3437 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3439, Set: 304}}},                                             // 3438 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3441, Set: 279}}},                                             // 3439 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3437}, {Kind: Step, Target: 3438}, {Kind: Step, Target: 3441}}}, // 3440 windowCalendar
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3441 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 305}}},                                             // 3442 windowStep
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3444, Callee: 249}}},                                            // 3443 windowStep
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3444 windowStep
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3447, Set: 306}}},                                             // 3445 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3448, Callee: 238}}},                                            // 3446 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3446}, {Kind: Step, Target: 3448}}},                             // 3447 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3452}}},                                                         // 3448 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3453, Callee: 239}}},                                            // 3449 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3451, Set: 304}}},                                             // 3450 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3453, Set: 279}}},                                             // 3451 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3449}, {Kind: Step, Target: 3450}, {Kind: Step, Target: 3453}}}, // 3452 windowAlignment
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3453 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3455, Set: 307}}},                                             // 3454 windowOffset
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3456, Callee: 164}}},                                            // 3455 windowOffset
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3456 windowOffset
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3458, Set: 304}}},                                             // 3457 windowLateness
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3459, Callee: 164}}},                                            // 3458 windowLateness
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3459 windowLateness
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3461, Set: 308}}},                                             // 3460 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3463, Callee: 164}}},                                            // 3461 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3464, Callee: 241}}},                                            // 3462 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3462}, {Kind: Step, Target: 3464}}},                             // 3463 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3466}}},                                                         // 3464 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3467, Callee: 239}}},                                            // 3465 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3465}, {Kind: Step, Target: 3467}}},                             // 3466 windowSession
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3467 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3469, Set: 302}}},                                             // 3468 sessionWidth
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3470, Callee: 251}}},                                            // 3469 sessionWidth
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3470 sessionWidth
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3472, Set: 265}}},                                             // 3471 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3473, Set: 140}}},                                             // 3472 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3478, Callee: 391}}},                                            // 3473 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3475, Set: 42}}},                                              // 3474 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3477, Callee: 391}}},                                            // 3475 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3474}}},                                                         // 3476 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3480}}},                                                         // 3477 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3476}, {Kind: Step, Target: 3479}}},                             // 3478 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3482}}},                                                         // 3479 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3478}}},                                                         // 3480 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3483, Callee: 243}}},                                            // 3481 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3481}, {Kind: Step, Target: 3483}}},                             // 3482 latestBy
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3483 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3485, Set: 176}}},                                             // 3484 deleteWhen
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3486, Set: 254}}},                                             // 3485 deleteWhen
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3487, Callee: 138}}},                                            // 3486 deleteWhen
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3487 deleteWhen
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 309}}},                                             // 3488 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3490, Set: 140}}},                                             // 3489 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3495, Callee: 391}}},                                            // 3490 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3492, Set: 42}}},                                              // 3491 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3494, Callee: 391}}},                                            // 3492 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3491}}},                                                         // 3493 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3497}}},                                                         // 3494 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3493}, {Kind: Step, Target: 3496}}},                             // 3495 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3496 groupBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3495}}},                                                         // 3497 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3499, Set: 310}}},                                             // 3498 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3500, Set: 285}}},                                             // 3499 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 164}}},                                            // 3500 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3503, Callee: 246}}},                                            // 3501 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3501}, {Kind: Step, Target: 3503}}},                             // 3502 emitEach
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3503 emitEach
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3505, Set: 130}}},                                             // 3504 groupTtl
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3506, Callee: 164}}},                                            // 3505 groupTtl
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3506 groupTtl
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3508, Set: 311}}},                                             // 3507 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3509, Set: 140}}},                                             // 3508 ranking
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3514, Callee: 248}}},                                            // 3509 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3511, Set: 42}}},                                              // 3510 ranking
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3513, Callee: 248}}},                                            // 3511 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3510}}},                                                         // 3512 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3516}}},                                                         // 3513 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3512}, {Kind: Step, Target: 3515}}},                             // 3514 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3519}}},                                                         // 3515 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3514}}},                                                         // 3516 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 312}}},                                             // 3517 ranking
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3520, Callee: 162}}},                                            // 3518 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3517}, {Kind: Step, Target: 3520}}},                             // 3519 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3524}}},                                                         // 3520 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3522, Set: 162}}},                                             // 3521 ranking
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3523, Set: 90}}},                                              // 3522 ranking
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3525, Callee: 390}}},                                            // 3523 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3521}, {Kind: Step, Target: 3525}}},                             // 3524 ranking
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3525 ranking
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3528, Callee: 138}}},                                            // 3526 rankingKey
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3529, Set: 313}}},                                             // 3527 rankingKey
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3527}, {Kind: Step, Target: 3529}}},                             // 3528 rankingKey
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3529 rankingKey
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3532, Callee: 250}}},                                            // 3530 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3533, Callee: 251}}},                                            // 3531 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3531}, {Kind: Step, Target: 3533}}},                             // 3532 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3539}}},                                                         // 3533 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3536, Callee: 251}}},                                            // 3534 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3537, Callee: 250}}},                                            // 3535 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3535}, {Kind: Step, Target: 3537}}},                             // 3536 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3539}}},                                                         // 3537 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3530}, {Kind: Step, Target: 3534}}},                             // 3538 windowBounds
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3539 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3541, Callee: 163}}},                                            // 3540 messageBound
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3542, Set: 314}}},                                             // 3541 messageBound
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3542 messageBound
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3545, Callee: 164}}},                                            // 3543 durationBound
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3546, Set: 315}}},                                             // 3544 durationBound
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3544}, {Kind: Step, Target: 3546}}},                             // 3545 durationBound
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3546 durationBound
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 184}}},                                             // 3547 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3549, Callee: 388}}},                                            // 3548 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3550, Set: 316}}},                                             // 3549 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3551, Set: 31}}},                                              // 3550 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3552, Callee: 178}}},                                            // 3551 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3553, Set: 317}}},                                             // 3552 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3554, Set: 31}}},                                              // 3553 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3555, Callee: 178}}},                                            // 3554 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3556, Set: 318}}},                                             // 3555 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3557, Callee: 182}}},                                            // 3556 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3558, Set: 319}}},                                             // 3557 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3559, Set: 320}}},                                             // 3558 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3560, Callee: 224}}},                                            // 3559 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3561, Set: 33}}},                                              // 3560 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 321}}},                                             // 3561 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3563, Set: 120}}},                                             // 3562 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3564, Callee: 253}}},                                            // 3563 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3565, Set: 42}}},                                              // 3564 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3567, Callee: 253}}},                                            // 3565 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3568, Callee: 183}}},                                            // 3566 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3566}, {Kind: Step, Target: 3568}}},                             // 3567 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3572}}},                                                         // 3568 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3571, Callee: 184}}},                                            // 3569 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3569}}},                                                         // 3570 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3574}}},                                                         // 3571 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3570}, {Kind: Step, Target: 3573}}},                             // 3572 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3576}}},                                                         // 3573 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3572}}},                                                         // 3574 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3577, Callee: 208}}},                                            // 3575 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3575}}},                                                         // 3576 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3578}}},                                                         // 3577 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3576}, {Kind: Step, Target: 3579}}},                             // 3578 createCorrelator
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3579 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3585, Set: 53}}},                                              // 3580 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3582, Set: 125}}},                                             // 3581 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3583, Set: 29}}},                                              // 3582 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3585, Callee: 403}}},                                            // 3583 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3580}, {Kind: Step, Target: 3581}}},                             // 3584 timeoutAction
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3585 timeoutAction
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3587, Set: 185}}},                                             // 3586 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3588, Callee: 388}}},                                            // 3587 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3589, Set: 31}}},                                              // 3588 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3590, Callee: 178}}},                                            // 3589 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3601, Set: 6}}},                                               // 3590 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3592, Callee: 178}}},                                            // 3591 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3593, Set: 33}}},                                              // 3592 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3594, Callee: 138}}},                                            // 3593 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3595, Callee: 255}}},                                            // 3594 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3602}}},                                                         // 3595 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3597, Callee: 258}}},                                            // 3596 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3599, Callee: 281}}},                                            // 3597 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3600, Callee: 264}}},                                            // 3598 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3598}, {Kind: Step, Target: 3600}}},                             // 3599 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3602}}},                                                         // 3600 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3591}, {Kind: Step, Target: 3596}}},                             // 3601 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3603}}},                                                         // 3602 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3604, Set: 33}}},                                              // 3603 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3607, Set: 322}}},                                             // 3604 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3608, Set: 243}}},                                             // 3605 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3608, Callee: 253}}},                                            // 3606 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3605}, {Kind: Step, Target: 3606}}},                             // 3607 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3610}}},                                                         // 3608 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 183}}},                                            // 3609 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3609}, {Kind: Step, Target: 3611}}},                             // 3610 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3613}}},                                                         // 3611 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3614, Callee: 203}}},                                            // 3612 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3612}}},                                                         // 3613 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3615}}},                                                         // 3614 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3613}, {Kind: Step, Target: 3616}}},                             // 3615 createJoin
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3616 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3656, Set: 319}}},                                             // 3617 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3620, Set: 265}}},                                             // 3618 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3621, Callee: 256}}},                                            // 3619 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3619}, {Kind: Step, Target: 3621}}},                             // 3620 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3630}}},                                                         // 3621 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3624, Set: 323}}},                                             // 3622 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3625, Callee: 239}}},                                            // 3623 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3623}, {Kind: Step, Target: 3625}}},                             // 3624 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3627}}},                                                         // 3625 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3628, Callee: 257}}},                                            // 3626 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3626}, {Kind: Step, Target: 3628}}},                             // 3627 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3630}}},                                                         // 3628 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3618}, {Kind: Step, Target: 3622}}},                             // 3629 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3632}}},                                                         // 3630 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3633, Callee: 243}}},                                            // 3631 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3631}, {Kind: Step, Target: 3633}}},                             // 3632 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3635}}},                                                         // 3633 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3636, Callee: 246}}},                                            // 3634 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3634}, {Kind: Step, Target: 3636}}},                             // 3635 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3657}}},                                                         // 3636 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3648, Set: 324}}},                                             // 3637 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3646, Callee: 164}}},                                            // 3638 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3643, Set: 325}}},                                             // 3639 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3641, Callee: 164}}},                                            // 3640 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3642, Set: 326}}},                                             // 3641 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3644}}},                                                         // 3642 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3640}, {Kind: Step, Target: 3644}}},                             // 3643 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3647}}},                                                         // 3644 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3647, Set: 326}}},                                             // 3645 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3639}, {Kind: Step, Target: 3645}}},                             // 3646 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3649}}},                                                         // 3647 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3638}, {Kind: Step, Target: 3649}}},                             // 3648 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3651}}},                                                         // 3649 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3652, Callee: 239}}},                                            // 3650 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3650}, {Kind: Step, Target: 3652}}},                             // 3651 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3654}}},                                                         // 3652 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3655, Callee: 257}}},                                            // 3653 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3653}, {Kind: Step, Target: 3655}}},                             // 3654 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3657}}},                                                         // 3655 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3629}, {Kind: Step, Target: 3637}}},                             // 3656 joinMatch
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3657 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3659, Set: 87}}},                                              // 3658 maxLag
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3660, Set: 327}}},                                             // 3659 maxLag
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3661, Callee: 164}}},                                            // 3660 maxLag
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3661 maxLag
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3663, Set: 328}}},                                             // 3662 idle
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3664, Callee: 164}}},                                            // 3663 idle
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3664 idle
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3669, Callee: 259}}},                                            // 3665 lookupTarget
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3669, Callee: 260}}},                                            // 3666 lookupTarget
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3669, Callee: 261}}},                                            // 3667 lookupTarget
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3665}, {Kind: Step, Target: 3666}, {Kind: Step, Target: 3667}}}, // 3668 lookupTarget
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3669 lookupTarget
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3671, Set: 157}}},                                             // 3670 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3672, Callee: 398}}},                                            // 3671 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3673, Set: 329}}},                                             // 3672 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3674, Callee: 168}}},                                            // 3673 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3675, Set: 164}}},                                             // 3674 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3676, Set: 268}}},                                             // 3675 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3681, Callee: 371}}},                                            // 3676 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3678, Set: 42}}},                                              // 3677 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3680, Callee: 371}}},                                            // 3678 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3677}}},                                                         // 3679 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3683}}},                                                         // 3680 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3679}, {Kind: Step, Target: 3682}}},                             // 3681 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3685}}},                                                         // 3682 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3681}}},                                                         // 3683 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3686, Set: 42}}},                                              // 3684 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3684}, {Kind: Step, Target: 3686}}},                             // 3685 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3687}}},                                                         // 3686 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3688, Set: 269}}},                                             // 3687 postgresLookup
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3688 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3690, Set: 148}}},                                             // 3689 redisLookup
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3691, Callee: 398}}},                                            // 3690 redisLookup
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3692, Set: 330}}},                                             // 3691 redisLookup
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3693, Callee: 138}}},                                            // 3692 redisLookup
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3693 redisLookup
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3695, Set: 111}}},                                             // 3694 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3697, Callee: 398}}},                                            // 3695 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3698, Callee: 376}}},                                            // 3696 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3696}, {Kind: Step, Target: 3698}}},                             // 3697 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3699}}},                                                         // 3698 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3700, Set: 63}}},                                              // 3699 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3702, Callee: 138}}},                                            // 3700 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3703, Callee: 262}}},                                            // 3701 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3701}, {Kind: Step, Target: 3703}}},                             // 3702 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3705}}},                                                         // 3703 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3706, Callee: 263}}},                                            // 3704 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3704}, {Kind: Step, Target: 3706}}},                             // 3705 httpLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3706 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3708, Set: 331}}},                                             // 3707 requestBody
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3709, Callee: 138}}},                                            // 3708 requestBody
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3709 requestBody
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3711, Set: 291}}},                                             // 3710 requestLimit
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3712, Set: 87}}},                                              // 3711 requestLimit
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3713, Callee: 162}}},                                            // 3712 requestLimit
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3713 requestLimit
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3715, Set: 332}}},                                             // 3714 cache
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3716, Callee: 164}}},                                            // 3715 cache
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3716 cache
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3718, Set: 103}}},                                             // 3717 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 388}}},                                            // 3718 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3720, Set: 31}}},                                              // 3719 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 178}}},                                            // 3720 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3723, Callee: 181}}},                                            // 3721 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3721}, {Kind: Step, Target: 3723}}},                             // 3722 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3724}}},                                                         // 3723 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3725, Set: 73}}},                                              // 3724 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3726, Callee: 170}}},                                            // 3725 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3727, Set: 333}}},                                             // 3726 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3728, Set: 21}}},                                              // 3727 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3729, Set: 334}}},                                             // 3728 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3730, Set: 268}}},                                             // 3729 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3735, Callee: 266}}},                                            // 3730 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3732, Set: 42}}},                                              // 3731 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3734, Callee: 266}}},                                            // 3732 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3731}}},                                                         // 3733 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3737}}},                                                         // 3734 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3733}, {Kind: Step, Target: 3736}}},                             // 3735 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3739}}},                                                         // 3736 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3735}}},                                                         // 3737 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3740, Set: 42}}},                                              // 3738 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3738}, {Kind: Step, Target: 3740}}},                             // 3739 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3741}}},                                                         // 3740 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3742, Set: 269}}},                                             // 3741 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3743, Set: 335}}},                                             // 3742 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3744, Set: 40}}},                                              // 3743 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3745, Set: 268}}},                                             // 3744 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3750, Callee: 267}}},                                            // 3745 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3747, Set: 42}}},                                              // 3746 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3749, Callee: 267}}},                                            // 3747 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3746}}},                                                         // 3748 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3752}}},                                                         // 3749 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3748}, {Kind: Step, Target: 3751}}},                             // 3750 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3754}}},                                                         // 3751 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3750}}},                                                         // 3752 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3755, Set: 42}}},                                              // 3753 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3753}, {Kind: Step, Target: 3755}}},                             // 3754 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3756}}},                                                         // 3755 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3758, Set: 269}}},                                             // 3756 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3759, Callee: 183}}},                                            // 3757 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3757}, {Kind: Step, Target: 3759}}},                             // 3758 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3763}}},                                                         // 3759 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3762, Callee: 184}}},                                            // 3760 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3760}}},                                                         // 3761 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3765}}},                                                         // 3762 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3761}, {Kind: Step, Target: 3764}}},                             // 3763 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3767}}},                                                         // 3764 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3763}}},                                                         // 3765 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3768, Callee: 203}}},                                            // 3766 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3766}}},                                                         // 3767 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3769}}},                                                         // 3768 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3767}, {Kind: Step, Target: 3770}}},                             // 3769 createInferencer
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3770 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 267}}},                                            // 3771 tensorInput
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3773, Set: 202}}},                                             // 3772 tensorInput
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3774, Callee: 138}}},                                            // 3773 tensorInput
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                          // 3774 tensorInput
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3776, Set: 21}}},                                              // 3775 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3777, Set: 336}}},                                             // 3776 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3778, Set: 337}}},                                             // 3777 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3779, Set: 47}}},                                              // 3778 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3780, Set: 338}}},                                             // 3779 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3781, Set: 48}}},                                              // 3780 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3790, Set: 247}}},                                             // 3781 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3787, Callee: 268}}},                                            // 3782 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3784, Set: 42}}},                                              // 3783 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3786, Callee: 268}}},                                            // 3784 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3783}}},                                                         // 3785 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3789}}},                                                         // 3786 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3785}, {Kind: Step, Target: 3788}}},                             // 3787 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3791}}},                                                         // 3788 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3787}}},                                                         // 3789 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3782}, {Kind: Step, Target: 3791}}},                             // 3790 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3792}}},                                                         // 3791 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3793, Set: 248}}},                                             // 3792 tensorDeclaration
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                          // 3793 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3798, Callee: 34}}},                                             // 3794 tensorDimension
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3798, Set: 339}}},                                             // 3795 tensorDimension
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3798, Set: 174}}},                                             // 3796 tensorDimension
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3794}, {Kind: Step, Target: 3795}, {Kind: Step, Target: 3796}}}, // 3797 tensorDimension
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3798 tensorDimension
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3800, Set: 104}}},                                             // 3799 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3801, Set: 105}}},                                             // 3800 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3802, Callee: 388}}},                                            // 3801 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3803, Set: 31}}},                                              // 3802 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3805, Callee: 178}}},                                            // 3803 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3806, Callee: 181}}},                                            // 3804 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3804}, {Kind: Step, Target: 3806}}},                             // 3805 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3807}}},                                                         // 3806 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3808, Set: 73}}},                                              // 3807 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3809, Callee: 170}}},                                            // 3808 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3810, Set: 333}}},                                             // 3809 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3811, Set: 21}}},                                              // 3810 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3812, Set: 87}}},                                              // 3811 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3813, Set: 88}}},                                              // 3812 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3814, Callee: 162}}},                                            // 3813 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3815, Set: 87}}},                                              // 3814 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3816, Set: 340}}},                                             // 3815 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3818, Callee: 166}}},                                            // 3816 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3819, Callee: 183}}},                                            // 3817 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3817}, {Kind: Step, Target: 3819}}},                             // 3818 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3823}}},                                                         // 3819 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3822, Callee: 184}}},                                            // 3820 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3820}}},                                                         // 3821 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3825}}},                                                         // 3822 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3821}, {Kind: Step, Target: 3824}}},                             // 3823 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3827}}},                                                         // 3824 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3823}}},                                                         // 3825 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3828, Callee: 210}}},                                            // 3826 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3826}}},                                                         // 3827 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3829}}},                                                         // 3828 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3827}, {Kind: Step, Target: 3830}}},                             // 3829 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3835}}},                                                         // 3830 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3832, Set: 33}}},                                              // 3831 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3833, Set: 341}}},                                             // 3832 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 138}}},                                             // 3833 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3836, Set: 342}}},                                             // 3834 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3831}, {Kind: Step, Target: 3836}}},                             // 3835 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3841}}},                                                         // 3836 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3838, Set: 33}}},                                              // 3837 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3839, Set: 343}}},                                             // 3838 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3840, Set: 292}}},                                             // 3839 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3842, Set: 296}}},                                             // 3840 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3837}, {Kind: Step, Target: 3842}}},                             // 3841 createWasm
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                          // 3842 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3844, Set: 342}}},                                             // 3843 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3845, Set: 104}}},                                             // 3844 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3846, Set: 105}}},                                             // 3845 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3847, Callee: 413}}},                                            // 3846 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3851, Set: 138}}},                                             // 3847 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3849, Set: 38}}},                                              // 3848 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3850, Set: 4}}},                                               // 3849 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3852, Callee: 420}}},                                            // 3850 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3848}, {Kind: Step, Target: 3852}}},                             // 3851 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3853}}},                                                         // 3852 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3870, Set: 39}}},                                              // 3853 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3871, Set: 274}}},                                             // 3854 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3856, Set: 279}}},                                             // 3855 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3871, Set: 344}}},                                             // 3856 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3858, Set: 129}}},                                             // 3857 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3859, Set: 345}}},                                             // 3858 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3860, Set: 268}}},                                             // 3859 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3865, Callee: 271}}},                                            // 3860 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3862, Set: 42}}},                                              // 3861 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3864, Callee: 271}}},                                            // 3862 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3861}}},                                                         // 3863 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3867}}},                                                         // 3864 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3863}, {Kind: Step, Target: 3866}}},                             // 3865 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3868}}},                                                         // 3866 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3865}}},                                                         // 3867 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3869, Set: 269}}},                                             // 3868 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3871}}},                                                         // 3869 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3854}, {Kind: Step, Target: 3855}, {Kind: Step, Target: 3857}}}, // 3870 resetWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                          // 3871 resetWasm
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3873, Callee: 391}}},                                            // 3872 branchValue
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3874, Set: 202}}},                                             // 3873 branchValue
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3875, Callee: 272}}},                                            // 3874 branchValue
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                          // 3875 branchValue
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3877, Set: 346}}},                                             // 3876 signedLiteral
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3880, Callee: 273}}},                                            // 3877 signedLiteral
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3880, Callee: 169}}},                                            // 3878 signedLiteral
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3876}, {Kind: Step, Target: 3878}}},                             // 3879 signedLiteral
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                          // 3880 signedLiteral
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3882, Set: 24}}},                                              // 3881 number
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                          // 3882 number
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3884, Set: 186}}},                                             // 3883 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3885, Callee: 388}}},                                            // 3884 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3886, Set: 73}}},                                              // 3885 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3887, Set: 137}}},                                             // 3886 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3888, Set: 138}}},                                             // 3887 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3889, Callee: 403}}},                                            // 3888 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3890, Set: 285}}},                                             // 3889 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3892, Callee: 164}}},                                            // 3890 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3893, Callee: 183}}},                                            // 3891 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3891}, {Kind: Step, Target: 3893}}},                             // 3892 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3895}}},                                                         // 3893 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3896, Callee: 208}}},                                            // 3894 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3894}}},                                                         // 3895 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3897}}},                                                         // 3896 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3895}, {Kind: Step, Target: 3898}}},                             // 3897 createGenerator
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                          // 3898 createGenerator
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3900, Set: 186}}},                                             // 3899 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3901, Callee: 414}}},                                            // 3900 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3906, Callee: 276}}},                                            // 3901 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3903, Set: 42}}},                                              // 3902 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3905, Callee: 276}}},                                            // 3903 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3902}}},                                                         // 3904 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3908}}},                                                         // 3905 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3904}, {Kind: Step, Target: 3907}}},                             // 3906 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                          // 3907 alterGenerator
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3906}}},                                                         // 3908 alterGenerator
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3910, Set: 16}}},                                              // 3909 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 137}}},                                             // 3910 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3912, Set: 138}}},                                             // 3911 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3926, Callee: 403}}},                                            // 3912 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3914, Set: 16}}},                                              // 3913 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3915, Set: 285}}},                                             // 3914 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3926, Callee: 164}}},                                            // 3915 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3917, Set: 16}}},                                              // 3916 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3926, Callee: 183}}},                                            // 3917 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3919, Set: 298}}},                                             // 3918 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 299}}},                                             // 3919 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3926, Callee: 213}}},                                            // 3920 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3922, Set: 53}}},                                              // 3921 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3923, Set: 299}}},                                             // 3922 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3924, Set: 29}}},                                              // 3923 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3926, Callee: 403}}},                                            // 3924 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3909}, {Kind: Step, Target: 3913}, {Kind: Step, Target: 3916}, {Kind: Step, Target: 3918}, {Kind: Step, Target: 3921}}}, // 3925 generatorOperation
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                          // 3926 generatorOperation
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3929, Callee: 328}}},                                            // 3927 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3927}, {Kind: Step, Target: 3929}}},                             // 3928 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3930}}},                                                         // 3929 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3931, Set: 177}}},                                             // 3930 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3932, Callee: 388}}},                                            // 3931 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3933, Set: 31}}},                                              // 3932 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3935, Callee: 280}}},                                            // 3933 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3936, Callee: 285}}},                                            // 3934 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3934}, {Kind: Step, Target: 3936}}},                             // 3935 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3938}}},                                                         // 3936 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3939, Callee: 181}}},                                            // 3937 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3937}, {Kind: Step, Target: 3939}}},                             // 3938 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3941}}},                                                         // 3939 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3942, Callee: 205}}},                                            // 3940 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3940}}},                                                         // 3941 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3943}}},                                                         // 3942 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3941}, {Kind: Step, Target: 3944}}},                             // 3943 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3946}}},                                                         // 3944 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 278}}},                                            // 3945 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3945}, {Kind: Step, Target: 3947}}},                             // 3946 createIngestor
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                          // 3947 createIngestor
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3949, Set: 33}}},                                              // 3948 ingestError
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3950, Set: 295}}},                                             // 3949 ingestError
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3954, Set: 292}}},                                             // 3950 ingestError
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3955, Set: 293}}},                                             // 3951 ingestError
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3955, Set: 294}}},                                             // 3952 ingestError
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3955, Callee: 279}}},                                            // 3953 ingestError
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3951}, {Kind: Step, Target: 3952}, {Kind: Step, Target: 3953}}}, // 3954 ingestError
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                          // 3955 ingestError
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3957, Set: 125}}},                                             // 3956 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3958, Set: 29}}},                                              // 3957 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3968, Callee: 403}}},                                            // 3958 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3960, Set: 16}}},                                              // 3959 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3965, Callee: 201}}},                                            // 3960 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3962, Set: 42}}},                                              // 3961 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 201}}},                                            // 3962 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3961}}},                                                         // 3963 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3967}}},                                                         // 3964 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3963}, {Kind: Step, Target: 3966}}},                             // 3965 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3969}}},                                                         // 3966 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3965}}},                                                         // 3967 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3959}, {Kind: Step, Target: 3969}}},                             // 3968 generalRoute
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                          // 3969 generalRoute
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3973, Callee: 286}}},                                            // 3970 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3973, Callee: 292}}},                                            // 3971 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3970}, {Kind: Step, Target: 3971}}},                             // 3972 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3975}}},                                                         // 3973 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3976, Callee: 326}}},                                            // 3974 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3974}, {Kind: Step, Target: 3976}}},                             // 3975 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3977}}},                                                         // 3976 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3978, Callee: 281}}},                                            // 3977 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3984}}},                                                         // 3978 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3981, Callee: 314}}},                                            // 3979 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3982, Callee: 326}}},                                            // 3980 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3980}, {Kind: Step, Target: 3982}}},                             // 3981 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3984}}},                                                         // 3982 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3972}, {Kind: Step, Target: 3979}}},                             // 3983 ingestOrigin
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                          // 3984 ingestOrigin
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 347}}},                                             // 3985 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3987, Set: 73}}},                                              // 3986 decoding
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 4022, Callee: 396}}},                                            // 3987 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3990, Set: 68}}},                                              // 3988 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3991, Set: 348}}},                                             // 3989 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3989}, {Kind: Step, Target: 3991}}},                             // 3990 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3992}}},                                                         // 3991 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3993, Set: 41}}},                                              // 3992 decoding
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3998, Callee: 282}}},                                            // 3993 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3995, Set: 42}}},                                              // 3994 decoding
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3997, Callee: 282}}},                                            // 3995 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3994}}},                                                         // 3996 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4000}}},                                                         // 3997 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3996}, {Kind: Step, Target: 3999}}},                             // 3998 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4002}}},                                                         // 3999 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3998}}},                                                         // 4000 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 4003, Set: 42}}},                                              // 4001 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4001}, {Kind: Step, Target: 4003}}},                             // 4002 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4004}}},                                                         // 4003 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 4005, Set: 43}}},                                              // 4004 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4022}}},                                                         // 4005 decoding
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 4007, Callee: 57}}},                                             // 4006 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 4008, Set: 41}}},                                              // 4007 decoding
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 4013, Callee: 283}}},                                            // 4008 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 4010, Set: 42}}},                                              // 4009 decoding
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 4012, Callee: 283}}},                                            // 4010 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4009}}},                                                         // 4011 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4015}}},                                                         // 4012 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4011}, {Kind: Step, Target: 4014}}},                             // 4013 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4017}}},                                                         // 4014 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4013}}},                                                         // 4015 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 4018, Set: 42}}},                                              // 4016 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4016}, {Kind: Step, Target: 4018}}},                             // 4017 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4019}}},                                                         // 4018 decoding
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 4020, Set: 43}}},                                              // 4019 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 4022}}},                                                         // 4020 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3986}, {Kind: Step, Target: 3988}, {Kind: Step, Target: 4006}}}, // 4021 decoding
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                          // 4022 decoding
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4024, Callee: 390}}},                                            // 4023 placedField
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4028, Callee: 32}}},                                             // 4024 placedField
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4027, Callee: 284}}},                                            // 4025 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4025}}},                                                         // 4026 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4030}}},                                                         // 4027 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4026}, {Kind: Step, Target: 4029}}},                             // 4028 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4038}}},                                                         // 4029 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4028}}},                                                         // 4030 placedField
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4035, Callee: 40}}},                                             // 4031 placedField
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4034, Callee: 284}}},                                            // 4032 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4032}}},                                                         // 4033 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4037}}},                                                         // 4034 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4033}, {Kind: Step, Target: 4036}}},                             // 4035 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4039}}},                                                         // 4036 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4035}}},                                                         // 4037 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4031}, {Kind: Step, Target: 4039}}},                             // 4038 placedField
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                          // 4039 placedField
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4041, Callee: 390}}},                                            // 4040 decodedField
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4045, Callee: 32}}},                                             // 4041 decodedField
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4044, Callee: 284}}},                                            // 4042 decodedField
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4042}}},                                                         // 4043 decodedField
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4047}}},                                                         // 4044 decodedField
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4043}, {Kind: Step, Target: 4046}}},                             // 4045 decodedField
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                          // 4046 decodedField
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4045}}},                                                         // 4047 decodedField
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4053, Set: 44}}},                                              // 4048 fieldOption
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4053, Set: 45}}},                                              // 4049 fieldOption
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 90}}},                                              // 4050 fieldOption
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4053, Callee: 64}}},                                             // 4051 fieldOption
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4048}, {Kind: Step, Target: 4049}, {Kind: Step, Target: 4050}}}, // 4052 fieldOption
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                          // 4053 fieldOption
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4062, Set: 141}}},                                             // 4054 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4063, Set: 20}}},                                              // 4055 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4059, Set: 19}}},                                              // 4056 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4058, Set: 349}}},                                             // 4057 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4060, Set: 255}}},                                             // 4058 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4057}, {Kind: Step, Target: 4060}}},                             // 4059 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4061}}},                                                         // 4060 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4063, Callee: 391}}},                                            // 4061 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4055}, {Kind: Step, Target: 4056}}},                             // 4062 timestamp
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                          // 4063 timestamp
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 287}}},                                            // 4064 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 290}}},                                            // 4065 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 291}}},                                            // 4066 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 294}}},                                            // 4067 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 297}}},                                            // 4068 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 298}}},                                            // 4069 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 299}}},                                            // 4070 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 300}}},                                            // 4071 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 301}}},                                            // 4072 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 310}}},                                            // 4073 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 311}}},                                            // 4074 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 312}}},                                            // 4075 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 313}}},                                            // 4076 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 302}}},                                            // 4077 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 303}}},                                            // 4078 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 304}}},                                            // 4079 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 305}}},                                            // 4080 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4064}, {Kind: Step, Target: 4065}, {Kind: Step, Target: 4066}, {Kind: Step, Target: 4067}, {Kind: Step, Target: 4068}, {Kind: Step, Target: 4069}, {Kind: Step, Target: 4070}, {Kind: Step, Target: 4071}, {Kind: Step, Target: 4072}, {Kind: Step, Target: 4073}, {Kind: Step, Target: 4074}, {Kind: Step, Target: 4075}, {Kind: Step, Target: 4076}, {Kind: Step, Target: 4077}, {Kind: Step, Target: 4078}, {Kind: Step, Target: 4079}, {Kind: Step, Target: 4080}}}, // 4081 ingestSource
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                                                      // 4082 ingestSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4084, Set: 142}}},                                                                         // 4083 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4085, Callee: 398}}},                                                                        // 4084 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4086, Set: 350}}},                                                                         // 4085 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4091, Callee: 168}}},                                                                        // 4086 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4088, Set: 42}}},                                                                          // 4087 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4090, Callee: 168}}},                                                                        // 4088 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4087}}},                                                                                     // 4089 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4093}}},                                                                                     // 4090 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4089}, {Kind: Step, Target: 4092}}},                                                         // 4091 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4094}}},                                                                                     // 4092 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4091}}},                                                                                     // 4093 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4095, Set: 307}}},                                                                         // 4094 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4096, Set: 140}}},                                                                         // 4095 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4098, Callee: 289}}},                                                                        // 4096 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4099, Callee: 316}}},                                                                        // 4097 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4097}, {Kind: Step, Target: 4099}}},                                                         // 4098 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4101}}},                                                                                     // 4099 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4102, Callee: 288}}},                                                                        // 4100 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4100}, {Kind: Step, Target: 4102}}},                                                         // 4101 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4105}}},                                                                                     // 4102 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4104, Set: 61}}},                                                                          // 4103 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4106, Callee: 317}}},                                                                        // 4104 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4103}, {Kind: Step, Target: 4106}}},                                                         // 4105 kafkaSource
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                                                      // 4106 kafkaSource
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4108, Set: 33}}},                                                                          // 4107 tombstoneRule
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4109, Set: 351}}},                                                                         // 4108 tombstoneRule
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4110, Set: 352}}},                                                                         // 4109 tombstoneRule
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                                                      // 4110 tombstoneRule
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4112, Set: 353}}},                                                                         // 4111 kafkaOffset
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4113, Set: 309}}},                                                                         // 4112 kafkaOffset
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4116, Callee: 168}}},                                                                        // 4113 kafkaOffset
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4116, Set: 4}}},                                                                           // 4114 kafkaOffset
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4111}, {Kind: Step, Target: 4114}}},                                                         // 4115 kafkaOffset
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 4116 kafkaOffset
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4118, Set: 143}}},                                                                         // 4117 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 398}}},                                                                        // 4118 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4120, Set: 354}}},                                                                         // 4119 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4121, Callee: 168}}},                                                                        // 4120 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4122, Set: 355}}},                                                                         // 4121 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4123, Set: 309}}},                                                                         // 4122 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4125, Callee: 168}}},                                                                        // 4123 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4126, Callee: 316}}},                                                                        // 4124 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4124}, {Kind: Step, Target: 4126}}},                                                         // 4125 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4129}}},                                                                                     // 4126 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4128, Set: 61}}},                                                                          // 4127 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4130, Callee: 324}}},                                                                        // 4128 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4127}, {Kind: Step, Target: 4130}}},                                                         // 4129 natsSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 4130 natsSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4132, Set: 110}}},                                                                         // 4131 endpointSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4135, Callee: 400}}},                                                                        // 4132 endpointSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4134, Set: 61}}},                                                                          // 4133 endpointSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4136, Callee: 293}}},                                                                        // 4134 endpointSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4133}, {Kind: Step, Target: 4136}}},                                                         // 4135 endpointSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 4136 endpointSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 110}}},                                                                         // 4137 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4141, Callee: 76}}},                                                                         // 4138 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4140, Set: 33}}},                                                                          // 4139 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4142, Callee: 399}}},                                                                        // 4140 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4139}, {Kind: Step, Target: 4142}}},                                                         // 4141 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4144}}},                                                                                     // 4142 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4145, Callee: 73}}},                                                                         // 4143 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4143}, {Kind: Step, Target: 4145}}},                                                         // 4144 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4148}}},                                                                                     // 4145 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4147, Set: 61}}},                                                                          // 4146 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 293}}},                                                                        // 4147 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4146}, {Kind: Step, Target: 4149}}},                                                         // 4148 pathSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4149 pathSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4159, Callee: 324}}},                                                                        // 4150 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4153, Set: 289}}},                                                                         // 4151 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4154, Callee: 199}}},                                                                        // 4152 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4152}, {Kind: Step, Target: 4154}}},                                                         // 4153 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4156}}},                                                                                     // 4154 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 197}}},                                                                        // 4155 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4155}, {Kind: Step, Target: 4157}}},                                                         // 4156 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4159}}},                                                                                     // 4157 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4150}, {Kind: Step, Target: 4151}}},                                                         // 4158 endpointMode
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4159 endpointMode
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4161, Set: 111}}},                                                                         // 4160 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4162, Callee: 398}}},                                                                        // 4161 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4163, Set: 356}}},                                                                         // 4162 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4165, Callee: 164}}},                                                                        // 4163 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4166, Callee: 295}}},                                                                        // 4164 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4164}, {Kind: Step, Target: 4166}}},                                                         // 4165 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4168}}},                                                                                     // 4166 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4169, Callee: 296}}},                                                                        // 4167 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4167}, {Kind: Step, Target: 4169}}},                                                         // 4168 httpSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4169 httpSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4171, Set: 357}}},                                                                         // 4170 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4179, Set: 358}}},                                                                         // 4171 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4180, Set: 79}}},                                                                          // 4172 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 83}}},                                                                          // 4173 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4177, Set: 21}}},                                                                          // 4174 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4176, Set: 90}}},                                                                          // 4175 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4178, Set: 21}}},                                                                          // 4176 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4175}, {Kind: Step, Target: 4178}}},                                                         // 4177 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4180}}},                                                                                     // 4178 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4172}, {Kind: Step, Target: 4173}}},                                                         // 4179 nextPage
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4180 nextPage
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4182, Set: 359}}},                                                                         // 4181 pollCursor
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4183, Set: 83}}},                                                                          // 4182 pollCursor
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4184, Set: 21}}},                                                                          // 4183 pollCursor
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4185, Set: 90}}},                                                                          // 4184 pollCursor
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 21}}},                                                                          // 4185 pollCursor
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4186 pollCursor
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4188, Set: 146}}},                                                                         // 4187 prometheusSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4189, Callee: 398}}},                                                                        // 4188 prometheusSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4190, Set: 360}}},                                                                         // 4189 prometheusSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4191, Set: 21}}},                                                                          // 4190 prometheusSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4192, Set: 356}}},                                                                         // 4191 prometheusSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4193, Callee: 164}}},                                                                        // 4192 prometheusSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4193 prometheusSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4195, Set: 144}}},                                                                         // 4194 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4196, Callee: 398}}},                                                                        // 4195 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4197, Set: 350}}},                                                                         // 4196 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4198, Callee: 168}}},                                                                        // 4197 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 172}}},                                                                         // 4198 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4201, Callee: 168}}},                                                                        // 4199 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4202, Callee: 316}}},                                                                        // 4200 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4200}, {Kind: Step, Target: 4202}}},                                                         // 4201 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4205}}},                                                                                     // 4202 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4204, Set: 61}}},                                                                          // 4203 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4206, Callee: 317}}},                                                                        // 4204 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4203}, {Kind: Step, Target: 4206}}},                                                         // 4205 pulsarSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4206 pulsarSource
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4208, Set: 147}}},                                                                         // 4207 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4209, Callee: 398}}},                                                                        // 4208 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4210, Set: 355}}},                                                                         // 4209 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4212, Callee: 168}}},                                                                        // 4210 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4213, Callee: 316}}},                                                                        // 4211 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4211}, {Kind: Step, Target: 4213}}},                                                         // 4212 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4216}}},                                                                                     // 4213 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4215, Set: 61}}},                                                                          // 4214 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4217, Callee: 318}}},                                                                        // 4215 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4214}, {Kind: Step, Target: 4217}}},                                                         // 4216 rabbitmqSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4217 rabbitmqSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4219, Set: 151}}},                                                                         // 4218 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4220, Callee: 398}}},                                                                        // 4219 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4221, Set: 355}}},                                                                         // 4220 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4223, Callee: 168}}},                                                                        // 4221 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4224, Callee: 316}}},                                                                        // 4222 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4222}, {Kind: Step, Target: 4224}}},                                                         // 4223 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4227}}},                                                                                     // 4224 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4226, Set: 61}}},                                                                          // 4225 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4228, Callee: 318}}},                                                                        // 4226 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4225}, {Kind: Step, Target: 4228}}},                                                         // 4227 sqsSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4228 sqsSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4230, Set: 148}}},                                                                         // 4229 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4231, Set: 361}}},                                                                         // 4230 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4232, Callee: 398}}},                                                                        // 4231 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4233, Set: 362}}},                                                                         // 4232 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4236, Callee: 168}}},                                                                        // 4233 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4235, Set: 61}}},                                                                          // 4234 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4237, Callee: 324}}},                                                                        // 4235 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4234}, {Kind: Step, Target: 4237}}},                                                         // 4236 redisSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4237 redisSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4239, Set: 143}}},                                                                         // 4238 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4240, Set: 363}}},                                                                         // 4239 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4241, Callee: 398}}},                                                                        // 4240 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4242, Set: 364}}},                                                                         // 4241 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4243, Callee: 168}}},                                                                        // 4242 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4244, Set: 353}}},                                                                         // 4243 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4247, Callee: 168}}},                                                                        // 4244 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4246, Set: 354}}},                                                                         // 4245 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4248, Callee: 168}}},                                                                        // 4246 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4245}, {Kind: Step, Target: 4248}}},                                                         // 4247 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4250}}},                                                                                     // 4248 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4251, Callee: 316}}},                                                                        // 4249 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4249}, {Kind: Step, Target: 4251}}},                                                         // 4250 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4254}}},                                                                                     // 4251 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4253, Set: 61}}},                                                                          // 4252 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4255, Callee: 317}}},                                                                        // 4253 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4252}, {Kind: Step, Target: 4255}}},                                                         // 4254 jetStreamSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 4255 jetStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4257, Set: 148}}},                                                                         // 4256 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4258, Set: 364}}},                                                                         // 4257 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4259, Callee: 398}}},                                                                        // 4258 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4260, Set: 164}}},                                                                         // 4259 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4261, Callee: 168}}},                                                                        // 4260 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4262, Set: 309}}},                                                                         // 4261 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 168}}},                                                                        // 4262 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4265, Callee: 309}}},                                                                        // 4263 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4263}, {Kind: Step, Target: 4265}}},                                                         // 4264 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4267}}},                                                                                     // 4265 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4268, Callee: 316}}},                                                                        // 4266 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4266}, {Kind: Step, Target: 4268}}},                                                         // 4267 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4271}}},                                                                                     // 4268 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4270, Set: 61}}},                                                                          // 4269 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4272, Callee: 317}}},                                                                        // 4270 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4269}, {Kind: Step, Target: 4272}}},                                                         // 4271 redisStreamSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 4272 redisStreamSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4274, Set: 157}}},                                                                         // 4273 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4275, Callee: 398}}},                                                                        // 4274 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4276, Set: 365}}},                                                                         // 4275 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4277, Callee: 168}}},                                                                        // 4276 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4278, Set: 366}}},                                                                         // 4277 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4281, Callee: 168}}},                                                                        // 4278 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4280, Set: 78}}},                                                                          // 4279 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4282, Set: 367}}},                                                                         // 4280 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4279}, {Kind: Step, Target: 4282}}},                                                         // 4281 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4285}}},                                                                                     // 4282 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4284, Set: 61}}},                                                                          // 4283 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4286, Callee: 318}}},                                                                        // 4284 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4283}, {Kind: Step, Target: 4286}}},                                                         // 4285 postgresSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 4286 postgresSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4288, Set: 368}}},                                                                         // 4287 filesSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4290, Callee: 367}}},                                                                        // 4288 filesSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4291, Callee: 306}}},                                                                        // 4289 filesSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4289}, {Kind: Step, Target: 4291}}},                                                         // 4290 filesSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4293}}},                                                                                     // 4291 filesSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4294, Callee: 307}}},                                                                        // 4292 filesSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4292}, {Kind: Step, Target: 4294}}},                                                         // 4293 filesSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4296}}},                                                                                     // 4294 filesSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4297, Callee: 308}}},                                                                        // 4295 filesSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4295}, {Kind: Step, Target: 4297}}},                                                         // 4296 filesSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4300}}},                                                                                     // 4297 filesSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4299, Set: 61}}},                                                                          // 4298 filesSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4301, Callee: 318}}},                                                                        // 4299 filesSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4298}, {Kind: Step, Target: 4301}}},                                                         // 4300 filesSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 4301 filesSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4303, Set: 319}}},                                                                         // 4302 fileMatch
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4304, Set: 21}}},                                                                          // 4303 fileMatch
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 4304 fileMatch
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4306, Set: 356}}},                                                                         // 4305 listEvery
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 164}}},                                                                        // 4306 listEvery
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 4307 listEvery
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4309, Set: 38}}},                                                                          // 4308 timeOrder
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4310, Set: 22}}},                                                                          // 4309 timeOrder
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4311, Set: 311}}},                                                                         // 4310 timeOrder
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 4311 timeOrder
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4313, Set: 52}}},                                                                          // 4312 payloadField
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4314, Callee: 168}}},                                                                        // 4313 payloadField
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                                                      // 4314 payloadField
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4316, Set: 149}}},                                                                         // 4315 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4317, Callee: 398}}},                                                                        // 4316 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4318, Set: 350}}},                                                                         // 4317 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4320, Callee: 168}}},                                                                        // 4318 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4321, Callee: 316}}},                                                                        // 4319 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4319}, {Kind: Step, Target: 4321}}},                                                         // 4320 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4342}}},                                                                                     // 4321 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4323, Set: 369}}},                                                                         // 4322 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4325, Set: 370}}},                                                                         // 4323 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4322}, {Kind: Step, Target: 4325}}},                                                         // 4324 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4328}}},                                                                                     // 4325 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4327, Set: 371}}},                                                                         // 4326 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4329, Callee: 163}}},                                                                        // 4327 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4326}, {Kind: Step, Target: 4329}}},                                                         // 4328 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4332}}},                                                                                     // 4329 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4331, Set: 61}}},                                                                          // 4330 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4333, Callee: 319}}},                                                                        // 4331 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4330}, {Kind: Step, Target: 4333}}},                                                         // 4332 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4343}}},                                                                                     // 4333 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4335, Set: 369}}},                                                                         // 4334 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4338, Set: 372}}},                                                                         // 4335 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4337, Set: 371}}},                                                                         // 4336 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4339, Callee: 163}}},                                                                        // 4337 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4336}, {Kind: Step, Target: 4339}}},                                                         // 4338 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4340}}},                                                                                     // 4339 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4341, Set: 61}}},                                                                          // 4340 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4343, Callee: 319}}},                                                                        // 4341 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4324}, {Kind: Step, Target: 4334}}},                                                         // 4342 mqttSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                                                      // 4343 mqttSource
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 150}}},                                                                         // 4344 zeromqSource
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4348, Callee: 398}}},                                                                        // 4345 zeromqSource
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4347, Set: 61}}},                                                                          // 4346 zeromqSource
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4349, Callee: 324}}},                                                                        // 4347 zeromqSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4346}, {Kind: Step, Target: 4349}}},                                                         // 4348 zeromqSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                                                      // 4349 zeromqSource
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4351, Set: 112}}},                                                                         // 4350 websocketsSource
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4354, Callee: 398}}},                                                                        // 4351 websocketsSource
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4353, Set: 61}}},                                                                          // 4352 websocketsSource
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4355, Callee: 324}}},                                                                        // 4353 websocketsSource
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4352}, {Kind: Step, Target: 4355}}},                                                         // 4354 websocketsSource
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                                                      // 4355 websocketsSource
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4357, Set: 75}}},                                                                          // 4356 syslogSource
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4360, Callee: 398}}},                                                                        // 4357 syslogSource
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4359, Set: 61}}},                                                                          // 4358 syslogSource
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 324}}},                                                                        // 4359 syslogSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4358}, {Kind: Step, Target: 4361}}},                                                         // 4360 syslogSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                                                      // 4361 syslogSource
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4363, Set: 108}}},                                                                         // 4362 clientSource
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4364, Set: 40}}},                                                                          // 4363 clientSource
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4366, Callee: 392}}},                                                                        // 4364 clientSource
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4367, Callee: 315}}},                                                                        // 4365 clientSource
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4365}, {Kind: Step, Target: 4367}}},                                                         // 4366 clientSource
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4370}}},                                                                                     // 4367 clientSource
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4369, Set: 61}}},                                                                          // 4368 clientSource
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4371, Callee: 353}}},                                                                        // 4369 clientSource
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4368}, {Kind: Step, Target: 4371}}},                                                         // 4370 clientSource
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                                                      // 4371 clientSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4373, Set: 10}}},                                                                          // 4372 requiredUsers
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4374, Set: 26}}},                                                                          // 4373 requiredUsers
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4379, Callee: 421}}},                                                                        // 4374 requiredUsers
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4376, Set: 42}}},                                                                          // 4375 requiredUsers
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4378, Callee: 421}}},                                                                        // 4376 requiredUsers
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4375}}},                                                                                     // 4377 requiredUsers
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4381}}},                                                                                     // 4378 requiredUsers
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4377}, {Kind: Step, Target: 4380}}},                                                         // 4379 requiredUsers
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                                                      // 4380 requiredUsers
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4379}}},                                                                                     // 4381 requiredUsers
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4383, Set: 132}}},                                                                         // 4382 instances
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4384, Callee: 162}}},                                                                        // 4383 instances
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                                                      // 4384 instances
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4389, Callee: 320}}},                                                                        // 4385 logMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4389, Callee: 322}}},                                                                        // 4386 logMode
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4389, Callee: 323}}},                                                                        // 4387 logMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4385}, {Kind: Step, Target: 4386}, {Kind: Step, Target: 4387}}},                             // 4388 logMode
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                                                      // 4389 logMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4393, Callee: 320}}},                                                                        // 4390 queueMode
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4393, Callee: 322}}},                                                                        // 4391 queueMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4390}, {Kind: Step, Target: 4391}}},                                                         // 4392 queueMode
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                                                      // 4393 queueMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4399, Callee: 317}}},                                                                        // 4394 mqttMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4396, Callee: 325}}},                                                                        // 4395 mqttMode
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4397, Set: 290}}},                                                                         // 4396 mqttMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4399}}},                                                                                     // 4397 mqttMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4394}, {Kind: Step, Target: 4395}}},                                                         // 4398 mqttMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                                                      // 4399 mqttMode
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4402, Set: 289}}},                                                                         // 4400 ackParallel
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4403, Callee: 199}}},                                                                        // 4401 ackParallel
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4401}, {Kind: Step, Target: 4403}}},                                                         // 4402 ackParallel
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4405}}},                                                                                     // 4403 ackParallel
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4406, Callee: 321}}},                                                                        // 4404 ackParallel
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4404}, {Kind: Step, Target: 4406}}},                                                         // 4405 ackParallel
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4408}}},                                                                                     // 4406 ackParallel
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4409, Callee: 197}}},                                                                        // 4407 ackParallel
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4407}, {Kind: Step, Target: 4409}}},                                                         // 4408 ackParallel
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4411}}},                                                                                     // 4409 ackParallel
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4412, Callee: 196}}},                                                                        // 4410 ackParallel
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4410}, {Kind: Step, Target: 4412}}},                                                         // 4411 ackParallel
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                                                      // 4412 ackParallel
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4414, Set: 174}}},                                                                         // 4413 batchTimeout
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4415, Set: 120}}},                                                                         // 4414 batchTimeout
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4416, Callee: 164}}},                                                                        // 4415 batchTimeout
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4416 batchTimeout
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4418, Set: 289}}},                                                                         // 4417 ackSequential
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4420, Set: 290}}},                                                                         // 4418 ackSequential
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4421, Callee: 197}}},                                                                        // 4419 ackSequential
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4419}, {Kind: Step, Target: 4421}}},                                                         // 4420 ackSequential
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4423}}},                                                                                     // 4421 ackSequential
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4424, Callee: 196}}},                                                                        // 4422 ackSequential
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4422}, {Kind: Step, Target: 4424}}},                                                         // 4423 ackSequential
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4424 ackSequential
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4427, Callee: 325}}},                                                                        // 4425 noAckParallel
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4428, Set: 291}}},                                                                         // 4426 noAckParallel
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4426}, {Kind: Step, Target: 4428}}},                                                         // 4427 noAckParallel
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4428 noAckParallel
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4431, Callee: 325}}},                                                                        // 4429 noAckSequential
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4432, Set: 290}}},                                                                         // 4430 noAckSequential
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4430}, {Kind: Step, Target: 4432}}},                                                         // 4431 noAckSequential
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                                                      // 4432 noAckSequential
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4437, Set: 373}}},                                                                         // 4433 noAck
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4435, Set: 374}}},                                                                         // 4434 noAck
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4437, Set: 289}}},                                                                         // 4435 noAck
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4433}, {Kind: Step, Target: 4434}}},                                                         // 4436 noAck
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                                                      // 4437 noAck
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4439, Set: 33}}},                                                                          // 4438 quiesce
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4440, Set: 375}}},                                                                         // 4439 quiesce
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4441, Callee: 327}}},                                                                        // 4440 quiesce
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4441 quiesce
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4459, Set: 376}}},                                                                         // 4442 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4444, Set: 377}}},                                                                         // 4443 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 87}}},                                                                          // 4444 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4446, Set: 271}}},                                                                         // 4445 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4451, Callee: 166}}},                                                                        // 4446 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4448, Set: 33}}},                                                                          // 4447 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4449, Set: 378}}},                                                                         // 4448 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4450, Set: 53}}},                                                                          // 4449 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4452, Set: 379}}},                                                                         // 4450 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4447}, {Kind: Step, Target: 4452}}},                                                         // 4451 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4459}}},                                                                                     // 4452 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4459, Set: 53}}},                                                                          // 4453 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4455, Set: 380}}},                                                                         // 4454 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4456, Set: 287}}},                                                                         // 4455 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4457, Set: 326}}},                                                                         // 4456 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4459, Callee: 164}}},                                                                        // 4457 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4442}, {Kind: Step, Target: 4443}, {Kind: Step, Target: 4453}, {Kind: Step, Target: 4454}}}, // 4458 quiesceMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4459 quiesceMode
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4461, Set: 381}}},                                                                         // 4460 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 350}}},                                                                         // 4461 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4463, Set: 382}}},                                                                         // 4462 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 355}}},                                                                         // 4463 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4465, Set: 148}}},                                                                         // 4464 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 383}}},                                                                         // 4465 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4467, Set: 143}}},                                                                         // 4466 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 384}}},                                                                         // 4467 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4469, Set: 146}}},                                                                         // 4468 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 360}}},                                                                         // 4469 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4471, Set: 157}}},                                                                         // 4470 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 365}}},                                                                         // 4471 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 368}}},                                                                         // 4472 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4474, Set: 150}}},                                                                         // 4473 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 385}}},                                                                         // 4474 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4476, Set: 111}}},                                                                         // 4475 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 386}}},                                                                         // 4476 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4478, Set: 112}}},                                                                         // 4477 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 387}}},                                                                         // 4478 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4480, Set: 75}}},                                                                          // 4479 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 388}}},                                                                         // 4480 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 108}}},                                                                         // 4481 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4460}, {Kind: Step, Target: 4462}, {Kind: Step, Target: 4464}, {Kind: Step, Target: 4466}, {Kind: Step, Target: 4468}, {Kind: Step, Target: 4470}, {Kind: Step, Target: 4472}, {Kind: Step, Target: 4473}, {Kind: Step, Target: 4475}, {Kind: Step, Target: 4477}, {Kind: Step, Target: 4479}, {Kind: Step, Target: 4481}}}, // 4482 ingestorEntity
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                          // 4483 ingestorEntity
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4486, Callee: 328}}},                                            // 4484 alterIngestor
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4484}, {Kind: Step, Target: 4486}}},                             // 4485 alterIngestor
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4487}}},                                                         // 4486 alterIngestor
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4488, Set: 177}}},                                             // 4487 alterIngestor
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4489, Callee: 404}}},                                            // 4488 alterIngestor
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4494, Callee: 330}}},                                            // 4489 alterIngestor
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4491, Set: 42}}},                                              // 4490 alterIngestor
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4493, Callee: 330}}},                                            // 4491 alterIngestor
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4490}}},                                                         // 4492 alterIngestor
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4496}}},                                                         // 4493 alterIngestor
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4492}, {Kind: Step, Target: 4495}}},                             // 4494 alterIngestor
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                          // 4495 alterIngestor
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4494}}},                                                         // 4496 alterIngestor
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4498, Set: 16}}},                                              // 4497 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4501, Set: 31}}},                                              // 4498 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4502, Callee: 286}}},                                            // 4499 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4502, Callee: 314}}},                                            // 4500 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4499}, {Kind: Step, Target: 4500}}},                             // 4501 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4536}}},                                                         // 4502 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4504, Set: 16}}},                                              // 4503 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4505, Set: 347}}},                                             // 4504 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4506, Set: 73}}},                                              // 4505 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4536, Callee: 396}}},                                            // 4506 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4508, Set: 16}}},                                              // 4507 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4536, Callee: 285}}},                                            // 4508 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4510, Set: 53}}},                                              // 4509 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4536, Set: 141}}},                                             // 4510 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4512, Set: 16}}},                                              // 4511 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4513, Set: 272}}},                                             // 4512 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4536, Callee: 182}}},                                            // 4513 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4515, Set: 53}}},                                              // 4514 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4516, Set: 272}}},                                             // 4515 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4536, Set: 201}}},                                             // 4516 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4518, Set: 298}}},                                             // 4517 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4519, Set: 299}}},                                             // 4518 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4536, Callee: 212}}},                                            // 4519 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4521, Set: 53}}},                                              // 4520 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4522, Set: 299}}},                                             // 4521 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4523, Set: 29}}},                                              // 4522 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4536, Callee: 403}}},                                            // 4523 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4525, Set: 16}}},                                              // 4524 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4526, Set: 295}}},                                             // 4525 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4530, Set: 292}}},                                             // 4526 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4531, Set: 293}}},                                             // 4527 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4531, Set: 294}}},                                             // 4528 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4531, Callee: 279}}},                                            // 4529 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4527}, {Kind: Step, Target: 4528}, {Kind: Step, Target: 4529}}}, // 4530 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4536}}},                                                         // 4531 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4533, Set: 16}}},                                              // 4532 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4534, Set: 375}}},                                             // 4533 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4536, Callee: 327}}},                                            // 4534 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4497}, {Kind: Step, Target: 4503}, {Kind: Step, Target: 4507}, {Kind: Step, Target: 4509}, {Kind: Step, Target: 4511}, {Kind: Step, Target: 4514}, {Kind: Step, Target: 4517}, {Kind: Step, Target: 4520}, {Kind: Step, Target: 4524}, {Kind: Step, Target: 4532}}}, // 4535 ingestorOperation
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4536 ingestorOperation
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4538, Set: 389}}},                                                                         // 4537 rewindIngestor
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4539, Set: 177}}},                                                                         // 4538 rewindIngestor
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4542, Callee: 404}}},                                                                        // 4539 rewindIngestor
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4541, Set: 29}}},                                                                          // 4540 rewindIngestor
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4543, Callee: 14}}},                                                                         // 4541 rewindIngestor
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4540}, {Kind: Step, Target: 4543}}},                                                         // 4542 rewindIngestor
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4543 rewindIngestor
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4545, Set: 181}}},                                                                         // 4544 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4546, Callee: 388}}},                                                                        // 4545 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4547, Set: 31}}},                                                                          // 4546 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4549, Callee: 178}}},                                                                        // 4547 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4550, Callee: 333}}},                                                                        // 4548 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4548}, {Kind: Step, Target: 4550}}},                                                         // 4549 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4554}}},                                                                                     // 4550 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4553, Callee: 184}}},                                                                        // 4551 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4551}}},                                                                                     // 4552 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4556}}},                                                                                     // 4553 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4552}, {Kind: Step, Target: 4555}}},                                                         // 4554 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4557}}},                                                                                     // 4555 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4554}}},                                                                                     // 4556 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4558, Set: 29}}},                                                                          // 4557 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4560, Callee: 334}}},                                                                        // 4558 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4561, Callee: 195}}},                                                                        // 4559 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4559}, {Kind: Step, Target: 4561}}},                                                         // 4560 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4563}}},                                                                                     // 4561 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4564, Callee: 200}}},                                                                        // 4562 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4562}, {Kind: Step, Target: 4564}}},                                                         // 4563 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4566}}},                                                                                     // 4564 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4567, Callee: 202}}},                                                                        // 4565 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4565}, {Kind: Step, Target: 4567}}},                                                         // 4566 createEmitter
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4567 createEmitter
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4569, Set: 132}}},                                                                         // 4568 perPartition
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4570, Set: 390}}},                                                                         // 4569 perPartition
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4571, Set: 391}}},                                                                         // 4570 perPartition
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4571 perPartition
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4573, Callee: 336}}},                                                                        // 4572 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4574, Callee: 335}}},                                                                        // 4573 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4575, Callee: 187}}},                                                                        // 4574 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4599}}},                                                                                     // 4575 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4579, Callee: 357}}},                                                                        // 4576 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4578, Set: 61}}},                                                                          // 4577 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4580, Callee: 377}}},                                                                        // 4578 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4577}, {Kind: Step, Target: 4580}}},                                                         // 4579 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4582}}},                                                                                     // 4580 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4583, Callee: 182}}},                                                                        // 4581 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4581}, {Kind: Step, Target: 4583}}},                                                         // 4582 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4599}}},                                                                                     // 4583 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4588, Callee: 375}}},                                                                        // 4584 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4589, Callee: 335}}},                                                                        // 4585 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4587, Set: 78}}},                                                                          // 4586 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4589, Set: 331}}},                                                                         // 4587 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4585}, {Kind: Step, Target: 4586}}},                                                         // 4588 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4590}}},                                                                                     // 4589 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4592, Callee: 187}}},                                                                        // 4590 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4593, Callee: 379}}},                                                                        // 4591 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4591}, {Kind: Step, Target: 4593}}},                                                         // 4592 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4599}}},                                                                                     // 4593 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4595, Callee: 378}}},                                                                        // 4594 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4596, Callee: 187}}},                                                                        // 4595 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4597, Callee: 379}}},                                                                        // 4596 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4599}}},                                                                                     // 4597 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4572}, {Kind: Step, Target: 4576}, {Kind: Step, Target: 4584}, {Kind: Step, Target: 4594}}}, // 4598 emitTarget
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4599 emitTarget
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4608, Set: 89}}},                                                                          // 4600 emitEncoding
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4602, Set: 73}}},                                                                          // 4601 emitEncoding
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4609, Callee: 396}}},                                                                        // 4602 emitEncoding
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4606, Set: 68}}},                                                                          // 4603 emitEncoding
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4605, Set: 64}}},                                                                          // 4604 emitEncoding
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4607, Callee: 391}}},                                                                        // 4605 emitEncoding
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4604}, {Kind: Step, Target: 4607}}},                                                         // 4606 emitEncoding
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4609}}},                                                                                     // 4607 emitEncoding
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4601}, {Kind: Step, Target: 4603}}},                                                         // 4608 emitEncoding
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4609 emitEncoding
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 337}}},                                                                        // 4610 codecSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 339}}},                                                                        // 4611 codecSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 340}}},                                                                        // 4612 codecSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 341}}},                                                                        // 4613 codecSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 342}}},                                                                        // 4614 codecSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 343}}},                                                                        // 4615 codecSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 344}}},                                                                        // 4616 codecSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 345}}},                                                                        // 4617 codecSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 346}}},                                                                        // 4618 codecSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 350}}},                                                                        // 4619 codecSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 351}}},                                                                        // 4620 codecSink
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 366}}},                                                                        // 4621 codecSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4610}, {Kind: Step, Target: 4611}, {Kind: Step, Target: 4612}, {Kind: Step, Target: 4613}, {Kind: Step, Target: 4614}, {Kind: Step, Target: 4615}, {Kind: Step, Target: 4616}, {Kind: Step, Target: 4617}, {Kind: Step, Target: 4618}, {Kind: Step, Target: 4619}, {Kind: Step, Target: 4620}, {Kind: Step, Target: 4621}}}, // 4622 codecSink
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                          // 4623 codecSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4625, Set: 142}}},                                             // 4624 kafkaSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4626, Callee: 398}}},                                            // 4625 kafkaSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4627, Set: 350}}},                                             // 4626 kafkaSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4629, Callee: 168}}},                                            // 4627 kafkaSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4630, Callee: 338}}},                                            // 4628 kafkaSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4628}, {Kind: Step, Target: 4630}}},                             // 4629 kafkaSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4633}}},                                                         // 4630 kafkaSink
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4632, Set: 61}}},                                              // 4631 kafkaSink
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4634, Callee: 354}}},                                            // 4632 kafkaSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4631}, {Kind: Step, Target: 4634}}},                             // 4633 kafkaSink
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                          // 4634 kafkaSink
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4636, Set: 392}}},                                             // 4635 exactlyOnce
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4637, Set: 393}}},                                             // 4636 exactlyOnce
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4638, Set: 73}}},                                              // 4637 exactlyOnce
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4639, Set: 350}}},                                             // 4638 exactlyOnce
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4640, Callee: 168}}},                                            // 4639 exactlyOnce
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                          // 4640 exactlyOnce
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4642, Set: 143}}},                                             // 4641 natsSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4643, Callee: 398}}},                                            // 4642 natsSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4644, Set: 354}}},                                             // 4643 natsSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4645, Callee: 168}}},                                            // 4644 natsSink
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4646, Set: 61}}},                                              // 4645 natsSink
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4647, Callee: 356}}},                                            // 4646 natsSink
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                          // 4647 natsSink
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4649, Set: 144}}},                                             // 4648 pulsarSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4650, Callee: 398}}},                                            // 4649 pulsarSink
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4651, Set: 350}}},                                             // 4650 pulsarSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4654, Callee: 168}}},                                            // 4651 pulsarSink
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4653, Set: 61}}},                                              // 4652 pulsarSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4655, Callee: 354}}},                                            // 4653 pulsarSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4652}, {Kind: Step, Target: 4655}}},                             // 4654 pulsarSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                          // 4655 pulsarSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4657, Set: 147}}},                                             // 4656 rabbitmqSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4658, Callee: 398}}},                                            // 4657 rabbitmqSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4659, Set: 355}}},                                             // 4658 rabbitmqSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4662, Callee: 168}}},                                            // 4659 rabbitmqSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4661, Set: 61}}},                                              // 4660 rabbitmqSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4663, Callee: 354}}},                                            // 4661 rabbitmqSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4660}, {Kind: Step, Target: 4663}}},                             // 4662 rabbitmqSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                          // 4663 rabbitmqSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4665, Set: 148}}},                                             // 4664 redisSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4666, Set: 361}}},                                             // 4665 redisSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4667, Callee: 398}}},                                            // 4666 redisSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4668, Set: 362}}},                                             // 4667 redisSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4671, Callee: 168}}},                                            // 4668 redisSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4670, Set: 61}}},                                              // 4669 redisSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4672, Callee: 352}}},                                            // 4670 redisSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4669}, {Kind: Step, Target: 4672}}},                             // 4671 redisSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                          // 4672 redisSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4674, Set: 148}}},                                             // 4673 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4675, Set: 364}}},                                             // 4674 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4676, Callee: 398}}},                                            // 4675 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4677, Set: 164}}},                                             // 4676 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4679, Callee: 168}}},                                            // 4677 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4680, Callee: 309}}},                                            // 4678 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4678}, {Kind: Step, Target: 4680}}},                             // 4679 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4684}}},                                                         // 4680 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4682, Set: 394}}},                                             // 4681 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4683, Set: 139}}},                                             // 4682 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4685, Callee: 162}}},                                            // 4683 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4681}, {Kind: Step, Target: 4685}}},                             // 4684 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4688}}},                                                         // 4685 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4687, Set: 61}}},                                              // 4686 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4689, Callee: 354}}},                                            // 4687 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4686}, {Kind: Step, Target: 4689}}},                             // 4688 redisStreamSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                          // 4689 redisStreamSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4691, Set: 149}}},                                             // 4690 mqttSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4692, Callee: 398}}},                                            // 4691 mqttSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4693, Set: 350}}},                                             // 4692 mqttSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4696, Callee: 168}}},                                            // 4693 mqttSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4695, Set: 61}}},                                              // 4694 mqttSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4697, Callee: 355}}},                                            // 4695 mqttSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4694}, {Kind: Step, Target: 4697}}},                             // 4696 mqttSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                          // 4697 mqttSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4699, Set: 150}}},                                             // 4698 zeromqSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 398}}},                                            // 4699 zeromqSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4701, Set: 61}}},                                              // 4700 zeromqSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4703, Callee: 352}}},                                            // 4701 zeromqSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4700}, {Kind: Step, Target: 4703}}},                             // 4702 zeromqSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                          // 4703 zeromqSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4705, Set: 151}}},                                             // 4704 sqsSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4706, Callee: 398}}},                                            // 4705 sqsSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4707, Set: 355}}},                                             // 4706 sqsSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 349}}},                                            // 4707 sqsSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4710, Callee: 347}}},                                            // 4708 sqsSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4708}, {Kind: Step, Target: 4710}}},                             // 4709 sqsSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4711}}},                                                         // 4710 sqsSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4712, Set: 61}}},                                              // 4711 sqsSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4713, Callee: 348}}},                                            // 4712 sqsSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                          // 4713 sqsSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4715, Set: 395}}},                                             // 4714 fifoGroup
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4719, Set: 309}}},                                             // 4715 fifoGroup
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4717, Set: 31}}},                                              // 4716 fifoGroup
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4720, Set: 129}}},                                             // 4717 fifoGroup
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 138}}},                                            // 4718 fifoGroup
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4716}, {Kind: Step, Target: 4718}}},                             // 4719 fifoGroup
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                          // 4720 fifoGroup
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4723, Set: 396}}},                                             // 4721 sqsSinkMode
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4724, Callee: 196}}},                                            // 4722 sqsSinkMode
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4722}, {Kind: Step, Target: 4724}}},                             // 4723 sqsSinkMode
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                          // 4724 sqsSinkMode
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4730, Callee: 174}}},                                            // 4725 sqsQueue
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4727, Set: 266}}},                                             // 4726 sqsQueue
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4729, Callee: 174}}},                                            // 4727 sqsQueue
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4726}}},                                                         // 4728 sqsQueue
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4732}}},                                                         // 4729 sqsQueue
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4728}, {Kind: Step, Target: 4731}}},                             // 4730 sqsQueue
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4735}}},                                                         // 4731 sqsQueue
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4730}}},                                                         // 4732 sqsQueue
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4734, Set: 255}}},                                             // 4733 sqsQueue
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4736, Set: 395}}},                                             // 4734 sqsQueue
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4733}, {Kind: Step, Target: 4736}}},                             // 4735 sqsQueue
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4739}}},                                                         // 4736 sqsQueue
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4739, Set: 21}}},                                              // 4737 sqsQueue
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4725}, {Kind: Step, Target: 4737}}},                             // 4738 sqsQueue
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                          // 4739 sqsQueue
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4741, Set: 145}}},                                             // 4740 sentrySink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4744, Callee: 398}}},                                            // 4741 sentrySink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4743, Set: 61}}},                                              // 4742 sentrySink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4745, Callee: 377}}},                                            // 4743 sentrySink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4742}, {Kind: Step, Target: 4745}}},                             // 4744 sentrySink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                          // 4745 sentrySink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4747, Set: 75}}},                                              // 4746 syslogSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4750, Callee: 398}}},                                            // 4747 syslogSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4749, Set: 61}}},                                              // 4748 syslogSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4751, Callee: 352}}},                                            // 4749 syslogSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4748}, {Kind: Step, Target: 4751}}},                             // 4750 syslogSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                          // 4751 syslogSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4754, Callee: 325}}},                                            // 4752 noAckMode
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4755, Callee: 196}}},                                            // 4753 noAckMode
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4753}, {Kind: Step, Target: 4755}}},                             // 4754 noAckMode
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                          // 4755 noAckMode
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4758, Set: 289}}},                                             // 4756 ackMode
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4759, Callee: 198}}},                                            // 4757 ackMode
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4757}, {Kind: Step, Target: 4759}}},                             // 4758 ackMode
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4761}}},                                                         // 4759 ackMode
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4762, Callee: 197}}},                                            // 4760 ackMode
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4760}, {Kind: Step, Target: 4762}}},                             // 4761 ackMode
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4764}}},                                                         // 4762 ackMode
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4765, Callee: 196}}},                                            // 4763 ackMode
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4763}, {Kind: Step, Target: 4765}}},                             // 4764 ackMode
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                          // 4765 ackMode
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4769, Callee: 352}}},                                            // 4766 brokerMode
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4769, Callee: 353}}},                                            // 4767 brokerMode
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4766}, {Kind: Step, Target: 4767}}},                             // 4768 brokerMode
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                          // 4769 brokerMode
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4771, Set: 371}}},                                             // 4770 mqttSinkMode
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4774, Callee: 163}}},                                            // 4771 mqttSinkMode
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4775, Callee: 196}}},                                            // 4772 mqttSinkMode
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4775, Callee: 353}}},                                            // 4773 mqttSinkMode
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4772}, {Kind: Step, Target: 4773}, {Kind: Step, Target: 4775}}}, // 4774 mqttSinkMode
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                          // 4775 mqttSinkMode
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4780, Callee: 352}}},                                            // 4776 natsSinkMode
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4778, Set: 363}}},                                             // 4777 natsSinkMode
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4780, Callee: 353}}},                                            // 4778 natsSinkMode
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4776}, {Kind: Step, Target: 4777}}},                             // 4779 natsSinkMode
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                          // 4780 natsSinkMode
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4788, Callee: 358}}},                                            // 4781 rowSink
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4788, Callee: 359}}},                                            // 4782 rowSink
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4788, Callee: 360}}},                                            // 4783 rowSink
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4788, Callee: 361}}},                                            // 4784 rowSink
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4788, Callee: 362}}},                                            // 4785 rowSink
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4788, Callee: 365}}},                                            // 4786 rowSink
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4781}, {Kind: Step, Target: 4782}, {Kind: Step, Target: 4783}, {Kind: Step, Target: 4784}, {Kind: Step, Target: 4785}, {Kind: Step, Target: 4786}}}, // 4787 rowSink
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4788 rowSink
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4790, Set: 156}}},                                                                         // 4789 clickhouseSink
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4791, Callee: 398}}},                                                                        // 4790 clickhouseSink
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4792, Set: 397}}},                                                                         // 4791 clickhouseSink
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4793, Set: 29}}},                                                                          // 4792 clickhouseSink
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4794, Set: 329}}},                                                                         // 4793 clickhouseSink
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4796, Callee: 168}}},                                                                        // 4794 clickhouseSink
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4797, Callee: 370}}},                                                                        // 4795 clickhouseSink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4795}, {Kind: Step, Target: 4797}}},                                                         // 4796 clickhouseSink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4799}}},                                                                                     // 4797 clickhouseSink
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4800, Callee: 373}}},                                                                        // 4798 clickhouseSink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4798}, {Kind: Step, Target: 4800}}},                                                         // 4799 clickhouseSink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4800 clickhouseSink
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4802, Set: 157}}},                                                                         // 4801 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4803, Callee: 398}}},                                                                        // 4802 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4804, Set: 397}}},                                                                         // 4803 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4805, Set: 29}}},                                                                          // 4804 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4806, Set: 329}}},                                                                         // 4805 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4808, Callee: 168}}},                                                                        // 4806 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4809, Callee: 370}}},                                                                        // 4807 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4807}, {Kind: Step, Target: 4809}}},                                                         // 4808 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4816}}},                                                                                     // 4809 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4811, Set: 33}}},                                                                          // 4810 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4813, Set: 398}}},                                                                         // 4811 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4814, Callee: 372}}},                                                                        // 4812 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4812}, {Kind: Step, Target: 4814}}},                                                         // 4813 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4815}}},                                                                                     // 4814 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4817, Callee: 363}}},                                                                        // 4815 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4810}, {Kind: Step, Target: 4817}}},                                                         // 4816 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4819}}},                                                                                     // 4817 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4820, Callee: 373}}},                                                                        // 4818 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4818}, {Kind: Step, Target: 4820}}},                                                         // 4819 postgresSink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4820 postgresSink
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4822, Set: 158}}},                                                                         // 4821 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4823, Callee: 398}}},                                                                        // 4822 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4824, Set: 397}}},                                                                         // 4823 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4825, Set: 29}}},                                                                          // 4824 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4826, Set: 329}}},                                                                         // 4825 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4828, Callee: 168}}},                                                                        // 4826 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4829, Callee: 370}}},                                                                        // 4827 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4827}, {Kind: Step, Target: 4829}}},                                                         // 4828 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4833}}},                                                                                     // 4829 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4831, Set: 33}}},                                                                          // 4830 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4832, Set: 398}}},                                                                         // 4831 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4834, Callee: 363}}},                                                                        // 4832 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4830}, {Kind: Step, Target: 4834}}},                                                         // 4833 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4836}}},                                                                                     // 4834 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4837, Callee: 373}}},                                                                        // 4835 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4835}, {Kind: Step, Target: 4837}}},                                                         // 4836 mysqlSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4837 mysqlSink
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4839, Set: 159}}},                                                                         // 4838 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4840, Callee: 398}}},                                                                        // 4839 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4841, Set: 397}}},                                                                         // 4840 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4842, Set: 29}}},                                                                          // 4841 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4843, Set: 399}}},                                                                         // 4842 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4845, Callee: 168}}},                                                                        // 4843 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4846, Callee: 370}}},                                                                        // 4844 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4844}, {Kind: Step, Target: 4846}}},                                                         // 4845 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4852}}},                                                                                     // 4846 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4848, Set: 33}}},                                                                          // 4847 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4849, Set: 398}}},                                                                         // 4848 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4850, Callee: 372}}},                                                                        // 4849 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4851, Callee: 363}}},                                                                        // 4850 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4853}}},                                                                                     // 4851 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4847}, {Kind: Step, Target: 4853}}},                                                         // 4852 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4855}}},                                                                                     // 4853 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4856, Callee: 373}}},                                                                        // 4854 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4854}, {Kind: Step, Target: 4856}}},                                                         // 4855 mongodbSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4856 mongodbSink
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4858, Set: 400}}},                                                                         // 4857 icebergSink
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4859, Set: 33}}},                                                                          // 4858 icebergSink
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4860, Set: 401}}},                                                                         // 4859 icebergSink
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4861, Callee: 398}}},                                                                        // 4860 icebergSink
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4862, Set: 329}}},                                                                         // 4861 icebergSink
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4864, Callee: 168}}},                                                                        // 4862 icebergSink
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4865, Callee: 370}}},                                                                        // 4863 icebergSink
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4863}, {Kind: Step, Target: 4865}}},                                                         // 4864 icebergSink
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4866}}},                                                                                     // 4865 icebergSink
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4867, Set: 402}}},                                                                         // 4866 icebergSink
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4868, Set: 21}}},                                                                          // 4867 icebergSink
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4869, Set: 403}}},                                                                         // 4868 icebergSink
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4870, Callee: 398}}},                                                                        // 4869 icebergSink
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4871, Callee: 374}}},                                                                        // 4870 icebergSink
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4871 icebergSink
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4883, Set: 404}}},                                                                         // 4872 conflictAction
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4884, Set: 405}}},                                                                         // 4873 conflictAction
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4878, Set: 406}}},                                                                         // 4874 conflictAction
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4876, Set: 249}}},                                                                         // 4875 conflictAction
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4877, Set: 407}}},                                                                         // 4876 conflictAction
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4879, Set: 21}}},                                                                          // 4877 conflictAction
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4875}, {Kind: Step, Target: 4879}}},                                                         // 4878 conflictAction
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4881}}},                                                                                     // 4879 conflictAction
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4882, Callee: 364}}},                                                                        // 4880 conflictAction
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4880}, {Kind: Step, Target: 4882}}},                                                         // 4881 conflictAction
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4884}}},                                                                                     // 4882 conflictAction
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4873}, {Kind: Step, Target: 4874}}},                                                         // 4883 conflictAction
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4884 conflictAction
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4886, Set: 233}}},                                                                         // 4885 conflictDelete
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4887, Set: 176}}},                                                                         // 4886 conflictDelete
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4888, Set: 254}}},                                                                         // 4887 conflictDelete
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4889, Callee: 138}}},                                                                        // 4888 conflictDelete
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4889 conflictDelete
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4891, Set: 82}}},                                                                          // 4890 parquetSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4893, Callee: 367}}},                                                                        // 4891 parquetSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4894, Callee: 370}}},                                                                        // 4892 parquetSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4892}, {Kind: Step, Target: 4894}}},                                                         // 4893 parquetSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4896}}},                                                                                     // 4894 parquetSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4897, Callee: 368}}},                                                                        // 4895 parquetSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4895}, {Kind: Step, Target: 4897}}},                                                         // 4896 parquetSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4899}}},                                                                                     // 4897 parquetSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4900, Callee: 369}}},                                                                        // 4898 parquetSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4898}, {Kind: Step, Target: 4900}}},                                                         // 4899 parquetSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4901}}},                                                                                     // 4900 parquetSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4902, Callee: 374}}},                                                                        // 4901 parquetSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4902 parquetSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4904, Set: 408}}},                                                                         // 4903 linesSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4906, Callee: 367}}},                                                                        // 4904 linesSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4907, Callee: 368}}},                                                                        // 4905 linesSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4905}, {Kind: Step, Target: 4907}}},                                                         // 4906 linesSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4909}}},                                                                                     // 4907 linesSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4910, Callee: 369}}},                                                                        // 4908 linesSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4908}, {Kind: Step, Target: 4910}}},                                                         // 4909 linesSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4911}}},                                                                                     // 4910 linesSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4914, Callee: 374}}},                                                                        // 4911 linesSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4913, Set: 61}}},                                                                          // 4912 linesSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4915, Callee: 377}}},                                                                        // 4913 linesSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4912}, {Kind: Step, Target: 4915}}},                                                         // 4914 linesSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4915 linesSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4917, Set: 33}}},                                                                          // 4916 objectPlace
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4918, Set: 409}}},                                                                         // 4917 objectPlace
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4919, Callee: 398}}},                                                                        // 4918 objectPlace
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4920, Set: 402}}},                                                                         // 4919 objectPlace
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4921, Set: 21}}},                                                                          // 4920 objectPlace
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4921 objectPlace
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4923, Set: 391}}},                                                                         // 4922 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4924, Set: 140}}},                                                                         // 4923 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4925, Set: 268}}},                                                                         // 4924 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4930, Callee: 371}}},                                                                        // 4925 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4927, Set: 42}}},                                                                          // 4926 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4929, Callee: 371}}},                                                                        // 4927 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4926}}},                                                                                     // 4928 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4932}}},                                                                                     // 4929 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4928}, {Kind: Step, Target: 4931}}},                                                         // 4930 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4934}}},                                                                                     // 4931 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4930}}},                                                                                     // 4932 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4935, Set: 42}}},                                                                          // 4933 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4933}, {Kind: Step, Target: 4935}}},                                                         // 4934 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4936}}},                                                                                     // 4935 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4937, Set: 269}}},                                                                         // 4936 partitionBy
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4937 partitionBy
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4939, Set: 410}}},                                                                         // 4938 compression
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4940, Set: 411}}},                                                                         // 4939 compression
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4940 compression
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4942, Set: 345}}},                                                                         // 4941 valuesMap
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4943, Set: 268}}},                                                                         // 4942 valuesMap
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4948, Callee: 371}}},                                                                        // 4943 valuesMap
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4945, Set: 42}}},                                                                          // 4944 valuesMap
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4947, Callee: 371}}},                                                                        // 4945 valuesMap
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4944}}},                                                                                     // 4946 valuesMap
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4950}}},                                                                                     // 4947 valuesMap
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4946}, {Kind: Step, Target: 4949}}},                                                         // 4948 valuesMap
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4952}}},                                                                                     // 4949 valuesMap
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4948}}},                                                                                     // 4950 valuesMap
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4953, Set: 42}}},                                                                          // 4951 valuesMap
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4951}, {Kind: Step, Target: 4953}}},                                                         // 4952 valuesMap
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4954}}},                                                                                     // 4953 valuesMap
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4955, Set: 269}}},                                                                         // 4954 valuesMap
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4955 valuesMap
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4957, Set: 21}}},                                                                          // 4956 valueItem
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4958, Set: 202}}},                                                                         // 4957 valueItem
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4959, Callee: 138}}},                                                                        // 4958 valueItem
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4959 valueItem
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4961, Set: 41}}},                                                                          // 4960 conflictTarget
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4966, Set: 21}}},                                                                          // 4961 conflictTarget
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4963, Set: 42}}},                                                                          // 4962 conflictTarget
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4965, Set: 21}}},                                                                          // 4963 conflictTarget
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4962}}},                                                                                     // 4964 conflictTarget
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4968}}},                                                                                     // 4965 conflictTarget
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4964}, {Kind: Step, Target: 4967}}},                                                         // 4966 conflictTarget
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4970}}},                                                                                     // 4967 conflictTarget
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4966}}},                                                                                     // 4968 conflictTarget
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4971, Set: 42}}},                                                                          // 4969 conflictTarget
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4969}, {Kind: Step, Target: 4971}}},                                                         // 4970 conflictTarget
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4972}}},                                                                                     // 4971 conflictTarget
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4973, Set: 43}}},                                                                          // 4972 conflictTarget
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4973 conflictTarget
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4975, Set: 6}}},                                                                           // 4974 maxBatch
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4976, Set: 87}}},                                                                          // 4975 maxBatch
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4977, Set: 174}}},                                                                         // 4976 maxBatch
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4978, Callee: 162}}},                                                                        // 4977 maxBatch
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4978 maxBatch
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 4980, Set: 220}}},                                                                         // 4979 commitPolicy
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 4981, Set: 285}}},                                                                         // 4980 commitPolicy
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4982, Callee: 164}}},                                                                        // 4981 commitPolicy
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 4983, Set: 87}}},                                                                          // 4982 commitPolicy
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 4984, Set: 271}}},                                                                         // 4983 commitPolicy
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4985, Callee: 166}}},                                                                        // 4984 commitPolicy
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 4985 commitPolicy
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 4987, Set: 111}}},                                                                         // 4986 httpSink
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4989, Callee: 398}}},                                                                        // 4987 httpSink
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4990, Callee: 376}}},                                                                        // 4988 httpSink
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4988}, {Kind: Step, Target: 4990}}},                                                         // 4989 httpSink
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4991}}},                                                                                     // 4990 httpSink
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 4992, Set: 63}}},                                                                          // 4991 httpSink
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4995, Callee: 138}}},                                                                        // 4992 httpSink
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 4994, Set: 61}}},                                                                          // 4993 httpSink
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 4996, Callee: 377}}},                                                                        // 4994 httpSink
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 4993}, {Kind: Step, Target: 4996}}},                                                         // 4995 httpSink
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 4996 httpSink
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 4998, Set: 412}}},                                                                         // 4997 method
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 4999, Callee: 138}}},                                                                        // 4998 method
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 4999 method
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5002, Set: 289}}},                                                                         // 5000 requestMode
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 5003, Callee: 196}}},                                                                        // 5001 requestMode
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5001}, {Kind: Step, Target: 5003}}},                                                         // 5002 requestMode
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 5003 requestMode
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5005, Set: 108}}},                                                                         // 5004 clientSink
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5006, Set: 40}}},                                                                          // 5005 clientSink
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 5008, Callee: 392}}},                                                                        // 5006 clientSink
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 5009, Callee: 315}}},                                                                        // 5007 clientSink
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5007}, {Kind: Step, Target: 5009}}},                                                         // 5008 clientSink
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5012}}},                                                                                     // 5009 clientSink
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5011, Set: 61}}},                                                                          // 5010 clientSink
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 5013, Callee: 353}}},                                                                        // 5011 clientSink
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5010}, {Kind: Step, Target: 5013}}},                                                         // 5012 clientSink
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 5013 clientSink
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5015, Set: 174}}},                                                                         // 5014 clientBatch
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5016, Set: 87}}},                                                                          // 5015 clientBatch
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5017, Set: 314}}},                                                                         // 5016 clientBatch
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 5018, Callee: 162}}},                                                                        // 5017 clientBatch
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5019, Set: 87}}},                                                                          // 5018 clientBatch
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5020, Set: 271}}},                                                                         // 5019 clientBatch
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 5021, Callee: 166}}},                                                                        // 5020 clientBatch
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 5021 clientBatch
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5023, Set: 181}}},                                                                         // 5022 alterEmitter
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 5024, Callee: 415}}},                                                                        // 5023 alterEmitter
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 5029, Callee: 381}}},                                                                        // 5024 alterEmitter
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5026, Set: 42}}},                                                                          // 5025 alterEmitter
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 5028, Callee: 381}}},                                                                        // 5026 alterEmitter
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5025}}},                                                                                     // 5027 alterEmitter
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5031}}},                                                                                     // 5028 alterEmitter
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5027}, {Kind: Step, Target: 5030}}},                                                         // 5029 alterEmitter
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5033}}},                                                                                     // 5030 alterEmitter
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5029}}},                                                                                     // 5031 alterEmitter
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5034, Set: 413}}},                                                                         // 5032 alterEmitter
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5032}, {Kind: Step, Target: 5034}}},                                                         // 5033 alterEmitter
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 5034 alterEmitter
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5065, Callee: 218}}},                                                                        // 5035 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5037, Set: 16}}},                                                                          // 5036 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5046, Set: 29}}},                                                                          // 5037 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5047, Callee: 336}}},                                                                        // 5038 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5042, Callee: 357}}},                                                                        // 5039 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5041, Set: 61}}},                                                                          // 5040 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5043, Callee: 377}}},                                                                        // 5041 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5040}, {Kind: Step, Target: 5043}}},                                                         // 5042 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5047}}},                                                                                     // 5043 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5047, Callee: 375}}},                                                                        // 5044 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5047, Callee: 378}}},                                                                        // 5045 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5038}, {Kind: Step, Target: 5039}, {Kind: Step, Target: 5044}, {Kind: Step, Target: 5045}}}, // 5046 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5065}}},                                                                                     // 5047 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5049, Set: 16}}},                                                                          // 5048 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5050, Set: 61}}},                                                                          // 5049 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5065, Callee: 382}}},                                                                        // 5050 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5052, Set: 16}}},                                                                          // 5051 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5053, Set: 108}}},                                                                         // 5052 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5065, Callee: 398}}},                                                                        // 5053 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5055, Set: 16}}},                                                                          // 5054 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5056, Set: 89}}},                                                                          // 5055 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5057, Set: 73}}},                                                                          // 5056 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5065, Callee: 396}}},                                                                        // 5057 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5059, Set: 53}}},                                                                          // 5058 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5065, Set: 89}}},                                                                          // 5059 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5061, Set: 16}}},                                                                          // 5060 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5065, Callee: 195}}},                                                                        // 5061 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5063, Set: 16}}},                                                                          // 5062 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5065, Callee: 374}}},                                                                        // 5063 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5035}, {Kind: Step, Target: 5036}, {Kind: Step, Target: 5048}, {Kind: Step, Target: 5051}, {Kind: Step, Target: 5054}, {Kind: Step, Target: 5058}, {Kind: Step, Target: 5060}, {Kind: Step, Target: 5062}}}, // 5064 emitterOperation
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 5065 emitterOperation
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5072, Callee: 354}}},                                                                        // 5066 anySinkMode
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5072, Callee: 355}}},                                                                        // 5067 anySinkMode
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5069, Set: 363}}},                                                                         // 5068 anySinkMode
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5072, Callee: 353}}},                                                                        // 5069 anySinkMode
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5072, Callee: 348}}},                                                                        // 5070 anySinkMode
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 5066}, {Kind: Step, Target: 5067}, {Kind: Step, Target: 5068}, {Kind: Step, Target: 5070}}}, // 5071 anySinkMode
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 5072 anySinkMode
	{Rule: 383, Edges: []Edge{{Kind: Refuse, Target: 5074, Set: 414}}},                                                                         // 5073 word
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 5074 word
	{Rule: 384, Edges: []Edge{{Kind: Refuse, Target: 5076, Set: 414}}},                                                                         // 5075 name
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 5076 name
	{Rule: 385, Edges: []Edge{{Kind: Refuse, Target: 5078, Set: 415}}},                                                                         // 5077 relayName
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 5078 relayName
	{Rule: 386, Edges: []Edge{{Kind: Refuse, Target: 5080, Set: 416}}},                                                                         // 5079 ident
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 5080 ident
	{Rule: 387, Edges: []Edge{{Kind: Refuse, Target: 5082, Set: 417}}},                                                                         // 5081 instantWord
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 775}}},                                                                                      // 5082 instantWord
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5084, Callee: 384}}},                                                                        // 5083 freshName
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 777}}},                                                                                      // 5084 freshName
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5086, Callee: 385}}},                                                                        // 5085 freshRelay
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 779}}},                                                                                      // 5086 freshRelay
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5088, Callee: 384}}},                                                                        // 5087 freshField
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 781}}},                                                                                      // 5088 freshField
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5090, Callee: 384}}},                                                                        // 5089 field
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 783}}},                                                                                      // 5090 field
	{Rule: 392, Edges: []Edge{{Kind: Call, Target: 5092, Callee: 384}}},                                                                        // 5091 schemaRef
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 785}}},                                                                                      // 5092 schemaRef
	{Rule: 393, Edges: []Edge{{Kind: Call, Target: 5094, Callee: 384}}},                                                                        // 5093 jsonWireSchemaRef
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 787}}},                                                                                      // 5094 jsonWireSchemaRef
	{Rule: 394, Edges: []Edge{{Kind: Call, Target: 5096, Callee: 384}}},                                                                        // 5095 cborWireSchemaRef
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 789}}},                                                                                      // 5096 cborWireSchemaRef
	{Rule: 395, Edges: []Edge{{Kind: Call, Target: 5098, Callee: 384}}},                                                                        // 5097 avroWireSchemaRef
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 791}}},                                                                                      // 5098 avroWireSchemaRef
	{Rule: 396, Edges: []Edge{{Kind: Call, Target: 5100, Callee: 384}}},                                                                        // 5099 codecRef
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 793}}},                                                                                      // 5100 codecRef
	{Rule: 397, Edges: []Edge{{Kind: Call, Target: 5102, Callee: 384}}},                                                                        // 5101 resourceRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 795}}},                                                                                      // 5102 resourceRef
	{Rule: 398, Edges: []Edge{{Kind: Call, Target: 5104, Callee: 384}}},                                                                        // 5103 clientRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 797}}},                                                                                      // 5104 clientRef
	{Rule: 399, Edges: []Edge{{Kind: Call, Target: 5106, Callee: 384}}},                                                                        // 5105 vhostRef
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 799}}},                                                                                      // 5106 vhostRef
	{Rule: 400, Edges: []Edge{{Kind: Call, Target: 5108, Callee: 384}}},                                                                        // 5107 endpointRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 801}}},                                                                                      // 5108 endpointRef
	{Rule: 401, Edges: []Edge{{Kind: Call, Target: 5110, Callee: 384}}},                                                                        // 5109 signalingRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 803}}},                                                                                      // 5110 signalingRef
	{Rule: 402, Edges: []Edge{{Kind: Call, Target: 5112, Callee: 384}}},                                                                        // 5111 branchRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 805}}},                                                                                      // 5112 branchRef
	{Rule: 403, Edges: []Edge{{Kind: Call, Target: 5114, Callee: 385}}},                                                                        // 5113 relayRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 807}}},                                                                                      // 5114 relayRef
	{Rule: 404, Edges: []Edge{{Kind: Call, Target: 5116, Callee: 384}}},                                                                        // 5115 ingestorRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 809}}},                                                                                      // 5116 ingestorRef
	{Rule: 405, Edges: []Edge{{Kind: Call, Target: 5118, Callee: 384}}},                                                                        // 5117 reingestorRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 811}}},                                                                                      // 5118 reingestorRef
	{Rule: 406, Edges: []Edge{{Kind: Call, Target: 5120, Callee: 384}}},                                                                        // 5119 junctionRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 813}}},                                                                                      // 5120 junctionRef
	{Rule: 407, Edges: []Edge{{Kind: Call, Target: 5122, Callee: 384}}},                                                                        // 5121 deduplicatorRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 815}}},                                                                                      // 5122 deduplicatorRef
	{Rule: 408, Edges: []Edge{{Kind: Call, Target: 5124, Callee: 384}}},                                                                        // 5123 reordererRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 817}}},                                                                                      // 5124 reordererRef
	{Rule: 409, Edges: []Edge{{Kind: Call, Target: 5126, Callee: 384}}},                                                                        // 5125 windowRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 819}}},                                                                                      // 5126 windowRef
	{Rule: 410, Edges: []Edge{{Kind: Call, Target: 5128, Callee: 384}}},                                                                        // 5127 correlatorRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 821}}},                                                                                      // 5128 correlatorRef
	{Rule: 411, Edges: []Edge{{Kind: Call, Target: 5130, Callee: 384}}},                                                                        // 5129 joinRef
	{Rule: 411, Edges: []Edge{{Kind: Step, Target: 823}}},                                                                                      // 5130 joinRef
	{Rule: 412, Edges: []Edge{{Kind: Call, Target: 5132, Callee: 384}}},                                                                        // 5131 inferencerRef
	{Rule: 412, Edges: []Edge{{Kind: Step, Target: 825}}},                                                                                      // 5132 inferencerRef
	{Rule: 413, Edges: []Edge{{Kind: Call, Target: 5134, Callee: 384}}},                                                                        // 5133 wasmRef
	{Rule: 413, Edges: []Edge{{Kind: Step, Target: 827}}},                                                                                      // 5134 wasmRef
	{Rule: 414, Edges: []Edge{{Kind: Call, Target: 5136, Callee: 384}}},                                                                        // 5135 generatorRef
	{Rule: 414, Edges: []Edge{{Kind: Step, Target: 829}}},                                                                                      // 5136 generatorRef
	{Rule: 415, Edges: []Edge{{Kind: Call, Target: 5138, Callee: 384}}},                                                                        // 5137 emitterRef
	{Rule: 415, Edges: []Edge{{Kind: Step, Target: 831}}},                                                                                      // 5138 emitterRef
	{Rule: 416, Edges: []Edge{{Kind: Call, Target: 5140, Callee: 384}}},                                                                        // 5139 placementRef
	{Rule: 416, Edges: []Edge{{Kind: Step, Target: 833}}},                                                                                      // 5140 placementRef
	{Rule: 417, Edges: []Edge{{Kind: Call, Target: 5142, Callee: 384}}},                                                                        // 5141 hashMapRef
	{Rule: 417, Edges: []Edge{{Kind: Step, Target: 835}}},                                                                                      // 5142 hashMapRef
	{Rule: 418, Edges: []Edge{{Kind: Call, Target: 5144, Callee: 384}}},                                                                        // 5143 udfRef
	{Rule: 418, Edges: []Edge{{Kind: Step, Target: 837}}},                                                                                      // 5144 udfRef
	{Rule: 419, Edges: []Edge{{Kind: Call, Target: 5146, Callee: 384}}},                                                                        // 5145 nodeMember
	{Rule: 419, Edges: []Edge{{Kind: Step, Target: 839}}},                                                                                      // 5146 nodeMember
	{Rule: 420, Edges: []Edge{{Kind: Call, Target: 5148, Callee: 384}}},                                                                        // 5147 domainRef
	{Rule: 420, Edges: []Edge{{Kind: Step, Target: 841}}},                                                                                      // 5148 domainRef
	{Rule: 421, Edges: []Edge{{Kind: Call, Target: 5150, Callee: 384}}},                                                                        // 5149 userRef
	{Rule: 421, Edges: []Edge{{Kind: Step, Target: 843}}},                                                                                      // 5150 userRef
	{Rule: 422, Edges: []Edge{{Kind: Call, Target: 5152, Callee: 384}}},                                                                        // 5151 tokenRef
	{Rule: 422, Edges: []Edge{{Kind: Step, Target: 845}}},                                                                                      // 5152 tokenRef
	{Rule: 423, Edges: []Edge{{Kind: Call, Target: 5154, Callee: 384}}},                                                                        // 5153 subscriptionRef
	{Rule: 423, Edges: []Edge{{Kind: Step, Target: 847}}},                                                                                      // 5154 subscriptionRef
	{Rule: 424, Edges: []Edge{{Kind: Call, Target: 5156, Callee: 172}}},                                                                        // 5155 nodeRef
	{Rule: 424, Edges: []Edge{{Kind: Step, Target: 849}}},                                                                                      // 5156 nodeRef
	{Rule: 424}, // 5157 nodeRef
}
