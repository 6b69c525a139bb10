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
	NsplParserRULE_setDomainText:         24,
	NsplParserRULE_startDomain:           26,
	NsplParserRULE_startAt:               28,
	NsplParserRULE_instant:               30,
	NsplParserRULE_timeRate:              32,
	NsplParserRULE_stopDomain:            34,
	NsplParserRULE_createUser:            36,
	NsplParserRULE_alterUser:             38,
	NsplParserRULE_dropDomain:            40,
	NsplParserRULE_dropUser:              42,
	NsplParserRULE_grant:                 44,
	NsplParserRULE_revoke:                46,
	NsplParserRULE_scopedRight:           48,
	NsplParserRULE_showGrants:            50,
	NsplParserRULE_createToken:           52,
	NsplParserRULE_dropToken:             54,
	NsplParserRULE_forUser:               56,
	NsplParserRULE_createSchema:          58,
	NsplParserRULE_fieldList:             60,
	NsplParserRULE_schemaField:           62,
	NsplParserRULE_fieldModifiers:        64,
	NsplParserRULE_nervixType:            66,
	NsplParserRULE_scalarType:            68,
	NsplParserRULE_dimension:             70,
	NsplParserRULE_alterSchema:           72,
	NsplParserRULE_schemaOperation:       74,
	NsplParserRULE_createWireSchema:      76,
	NsplParserRULE_wireMode:              78,
	NsplParserRULE_jsonField:             80,
	NsplParserRULE_fieldPlace:            82,
	NsplParserRULE_jsonType:              84,
	NsplParserRULE_avroField:             86,
	NsplParserRULE_named:                 88,
	NsplParserRULE_avroType:              90,
	NsplParserRULE_alterWireSchema:       92,
	NsplParserRULE_jsonWireOperation:     94,
	NsplParserRULE_avroWireOperation:     96,
	NsplParserRULE_wireOperation:         98,
	NsplParserRULE_createCodec:           100,
	NsplParserRULE_jsonCodec:             102,
	NsplParserRULE_cborCodec:             104,
	NsplParserRULE_avroCodec:             106,
	NsplParserRULE_jaqCodec:              108,
	NsplParserRULE_protobufCodec:         110,
	NsplParserRULE_syslogCodec:           112,
	NsplParserRULE_textCodec:             114,
	NsplParserRULE_textFormat:            116,
	NsplParserRULE_codecJaq:              118,
	NsplParserRULE_onIngestion:           120,
	NsplParserRULE_onEmitting:            122,
	NsplParserRULE_jaqFuel:               124,
	NsplParserRULE_codecEncode:           126,
	NsplParserRULE_encodeRule:            128,
	NsplParserRULE_fieldEncoding:         130,
	NsplParserRULE_createResource:        132,
	NsplParserRULE_dropResource:          134,
	NsplParserRULE_uploadResource:        136,
	NsplParserRULE_rebindResource:        138,
	NsplParserRULE_rebindUser:            140,
	NsplParserRULE_createVhost:           142,
	NsplParserRULE_withTls:               144,
	NsplParserRULE_createEndpoint:        146,
	NsplParserRULE_requirement:           148,
	NsplParserRULE_signature:             150,
	NsplParserRULE_withSignaling:         152,
	NsplParserRULE_path:                  154,
	NsplParserRULE_createSignaling:       156,
	NsplParserRULE_signalingFormat:       158,
	NsplParserRULE_signalingStep:         160,
	NsplParserRULE_capture:               162,
	NsplParserRULE_failJaq:               164,
	NsplParserRULE_programs:              166,
	NsplParserRULE_createBranch:          168,
	NsplParserRULE_partitions:            170,
	NsplParserRULE_branchLimit:           172,
	NsplParserRULE_alterBranch:           174,
	NsplParserRULE_branchOperation:       176,
	NsplParserRULE_createRelay:           178,
	NsplParserRULE_materializedState:     180,
	NsplParserRULE_alterRelay:            182,
	NsplParserRULE_relayOperation:        184,
	NsplParserRULE_createClient:          186,
	NsplParserRULE_clientType:            188,
	NsplParserRULE_mount:                 190,
	NsplParserRULE_createPlacement:       192,
	NsplParserRULE_nodeMembers:           194,
	NsplParserRULE_nodeTargets:           196,
	NsplParserRULE_alterPlacement:        198,
	NsplParserRULE_placementOperation:    200,
	NsplParserRULE_createHashMap:         202,
	NsplParserRULE_lookup:                204,
	NsplParserRULE_createUdf:             206,
	NsplParserRULE_udfArgument:           208,
	NsplParserRULE_createSubscription:    210,
	NsplParserRULE_sampleRate:            212,
	NsplParserRULE_deleteSubscription:    214,
	NsplParserRULE_dropStatement:         216,
	NsplParserRULE_droppedModel:          218,
	NsplParserRULE_showStatement:         220,
	NsplParserRULE_showCreateDomain:      222,
	NsplParserRULE_modelRef:              224,
	NsplParserRULE_describeStatement:     226,
	NsplParserRULE_describedModel:        228,
	NsplParserRULE_branchBindings:        230,
	NsplParserRULE_branchBinding:         232,
	NsplParserRULE_describeTransaction:   234,
	NsplParserRULE_formatSelector:        236,
	NsplParserRULE_cordonNode:            238,
	NsplParserRULE_uncordonNode:          240,
	NsplParserRULE_drainNode:             242,
	NsplParserRULE_dropNode:              244,
	NsplParserRULE_rebalance:             246,
	NsplParserRULE_relocate:              248,
	NsplParserRULE_relocation:            250,
	NsplParserRULE_movedMember:           252,
	NsplParserRULE_members:               254,
	NsplParserRULE_preferences:           256,
	NsplParserRULE_member:                258,
	NsplParserRULE_useDomain:             260,
	NsplParserRULE_listDomains:           262,
	NsplParserRULE_begin:                 264,
	NsplParserRULE_commit:                266,
	NsplParserRULE_revert:                268,
	NsplParserRULE_attachTransaction:     270,
	NsplParserRULE_backup:                272,
	NsplParserRULE_restore:               274,
	NsplParserRULE_restoreOptions:        276,
	NsplParserRULE_expr:                  278,
	NsplParserRULE_term:                  280,
	NsplParserRULE_comparison:            282,
	NsplParserRULE_primary:               284,
	NsplParserRULE_literal:               286,
	NsplParserRULE_udfCall:               288,
	NsplParserRULE_call:                  290,
	NsplParserRULE_nestedType:            292,
	NsplParserRULE_functionName:          294,
	NsplParserRULE_arguments:             296,
	NsplParserRULE_array:                 298,
	NsplParserRULE_ifExpr:                300,
	NsplParserRULE_caseExpr:              302,
	NsplParserRULE_caseOperand:           304,
	NsplParserRULE_whenArm:               306,
	NsplParserRULE_fieldRef:              308,
	NsplParserRULE_stateRef:              310,
	NsplParserRULE_fieldName:             312,
	NsplParserRULE_scope:                 314,
	NsplParserRULE_castType:              316,
	NsplParserRULE_ifNotExists:           318,
	NsplParserRULE_ifExists:              320,
	NsplParserRULE_orReplace:             322,
	NsplParserRULE_attachment:            324,
	NsplParserRULE_count:                 326,
	NsplParserRULE_unsigned:              328,
	NsplParserRULE_duration:              330,
	NsplParserRULE_durationUnit:          332,
	NsplParserRULE_byteSize:              334,
	NsplParserRULE_byteUnit:              336,
	NsplParserRULE_externalName:          338,
	NsplParserRULE_literalValue:          340,
	NsplParserRULE_resourceBinding:       342,
	NsplParserRULE_versionSelector:       344,
	NsplParserRULE_hostName:              346,
	NsplParserRULE_hostLabel:             348,
	NsplParserRULE_hostAtom:              350,
	NsplParserRULE_configBlock:           352,
	NsplParserRULE_configEntry:           354,
	NsplParserRULE_configValue:           356,
	NsplParserRULE_inputs:                358,
	NsplParserRULE_input:                 360,
	NsplParserRULE_collect:               362,
	NsplParserRULE_filter:                364,
	NsplParserRULE_whereClause:           366,
	NsplParserRULE_branching:             368,
	NsplParserRULE_stateDependency:       370,
	NsplParserRULE_statePolicy:           372,
	NsplParserRULE_defaultSet:            374,
	NsplParserRULE_construction:          376,
	NsplParserRULE_inherit:               378,
	NsplParserRULE_inheritItem:           380,
	NsplParserRULE_setClause:             382,
	NsplParserRULE_assignment:            384,
	NsplParserRULE_setTarget:             386,
	NsplParserRULE_invokeClause:          388,
	NsplParserRULE_invocation:            390,
	NsplParserRULE_flush:                 392,
	NsplParserRULE_retry:                 394,
	NsplParserRULE_ackTimeout:            396,
	NsplParserRULE_ackWindow:             398,
	NsplParserRULE_parallel:              400,
	NsplParserRULE_messageError:          402,
	NsplParserRULE_errorSet:              404,
	NsplParserRULE_generalError:          406,
	NsplParserRULE_route:                 408,
	NsplParserRULE_into:                  410,
	NsplParserRULE_entryRoute:            412,
	NsplParserRULE_entryBranch:           414,
	NsplParserRULE_branchSet:             416,
	NsplParserRULE_setRoute:              418,
	NsplParserRULE_windowRoute:           420,
	NsplParserRULE_wasmRoute:             422,
	NsplParserRULE_addedRoute:            424,
	NsplParserRULE_addedEntryRoute:       426,
	NsplParserRULE_addedSetRoute:         428,
	NsplParserRULE_createReingestor:      430,
	NsplParserRULE_alterReingestor:       432,
	NsplParserRULE_reingestorOperation:   434,
	NsplParserRULE_nodeOperation:         436,
	NsplParserRULE_inputOperation:        438,
	NsplParserRULE_createJunction:        440,
	NsplParserRULE_unnest:                442,
	NsplParserRULE_unnestedList:          444,
	NsplParserRULE_createDeduplicator:    446,
	NsplParserRULE_deduplicateOn:         448,
	NsplParserRULE_maxTime:               450,
	NsplParserRULE_createReorderer:       452,
	NsplParserRULE_orderBy:               454,
	NsplParserRULE_processorOperation:    456,
	NsplParserRULE_alterJunction:         458,
	NsplParserRULE_alterDeduplicator:     460,
	NsplParserRULE_deduplicatorOperation: 462,
	NsplParserRULE_alterReorderer:        464,
	NsplParserRULE_reordererOperation:    466,
	NsplParserRULE_createWindow:          468,
	NsplParserRULE_windowExtent:          470,
	NsplParserRULE_windowCalendar:        472,
	NsplParserRULE_windowStep:            474,
	NsplParserRULE_windowAlignment:       476,
	NsplParserRULE_windowOffset:          478,
	NsplParserRULE_windowLateness:        480,
	NsplParserRULE_windowSession:         482,
	NsplParserRULE_sessionWidth:          484,
	NsplParserRULE_latestBy:              486,
	NsplParserRULE_deleteWhen:            488,
	NsplParserRULE_groupBy:               490,
	NsplParserRULE_emitEach:              492,
	NsplParserRULE_groupTtl:              494,
	NsplParserRULE_ranking:               496,
	NsplParserRULE_rankingKey:            498,
	NsplParserRULE_windowBounds:          500,
	NsplParserRULE_messageBound:          502,
	NsplParserRULE_durationBound:         504,
	NsplParserRULE_createCorrelator:      506,
	NsplParserRULE_timeoutAction:         508,
	NsplParserRULE_createJoin:            510,
	NsplParserRULE_joinMatch:             512,
	NsplParserRULE_maxLag:                514,
	NsplParserRULE_idle:                  516,
	NsplParserRULE_lookupTarget:          518,
	NsplParserRULE_postgresLookup:        520,
	NsplParserRULE_redisLookup:           522,
	NsplParserRULE_httpLookup:            524,
	NsplParserRULE_requestBody:           526,
	NsplParserRULE_requestLimit:          528,
	NsplParserRULE_cache:                 530,
	NsplParserRULE_createInferencer:      532,
	NsplParserRULE_tensorInput:           534,
	NsplParserRULE_tensorDeclaration:     536,
	NsplParserRULE_tensorDimension:       538,
	NsplParserRULE_createWasm:            540,
	NsplParserRULE_guestFuel:             542,
	NsplParserRULE_guestMemory:           544,
	NsplParserRULE_resetWasm:             546,
	NsplParserRULE_branchValue:           548,
	NsplParserRULE_signedLiteral:         550,
	NsplParserRULE_number:                552,
	NsplParserRULE_createGenerator:       554,
	NsplParserRULE_alterGenerator:        556,
	NsplParserRULE_generatorOperation:    558,
	NsplParserRULE_createIngestor:        560,
	NsplParserRULE_ingestError:           562,
	NsplParserRULE_generalRoute:          564,
	NsplParserRULE_ingestOrigin:          566,
	NsplParserRULE_decoding:              568,
	NsplParserRULE_placedField:           570,
	NsplParserRULE_decodedField:          572,
	NsplParserRULE_fieldOption:           574,
	NsplParserRULE_timestamp:             576,
	NsplParserRULE_ingestSource:          578,
	NsplParserRULE_kafkaSource:           580,
	NsplParserRULE_tombstoneRule:         582,
	NsplParserRULE_kafkaOffset:           584,
	NsplParserRULE_natsSource:            586,
	NsplParserRULE_endpointSource:        588,
	NsplParserRULE_pathSource:            590,
	NsplParserRULE_endpointMode:          592,
	NsplParserRULE_httpSource:            594,
	NsplParserRULE_nextPage:              596,
	NsplParserRULE_pollCursor:            598,
	NsplParserRULE_prometheusSource:      600,
	NsplParserRULE_pulsarSource:          602,
	NsplParserRULE_rabbitmqSource:        604,
	NsplParserRULE_sqsSource:             606,
	NsplParserRULE_redisSource:           608,
	NsplParserRULE_jetStreamSource:       610,
	NsplParserRULE_redisStreamSource:     612,
	NsplParserRULE_postgresSource:        614,
	NsplParserRULE_filesSource:           616,
	NsplParserRULE_fileMatch:             618,
	NsplParserRULE_listEvery:             620,
	NsplParserRULE_timeOrder:             622,
	NsplParserRULE_payloadField:          624,
	NsplParserRULE_mqttSource:            626,
	NsplParserRULE_zeromqSource:          628,
	NsplParserRULE_websocketsSource:      630,
	NsplParserRULE_syslogSource:          632,
	NsplParserRULE_clientSource:          634,
	NsplParserRULE_fieldsSource:          636,
	NsplParserRULE_requiredUsers:         638,
	NsplParserRULE_instances:             640,
	NsplParserRULE_logMode:               642,
	NsplParserRULE_queueMode:             644,
	NsplParserRULE_mqttMode:              646,
	NsplParserRULE_ackParallel:           648,
	NsplParserRULE_batchTimeout:          650,
	NsplParserRULE_ackSequential:         652,
	NsplParserRULE_noAckParallel:         654,
	NsplParserRULE_noAckSequential:       656,
	NsplParserRULE_noAck:                 658,
	NsplParserRULE_quiesce:               660,
	NsplParserRULE_quiesceMode:           662,
	NsplParserRULE_ingestorEntity:        664,
	NsplParserRULE_alterIngestor:         666,
	NsplParserRULE_ingestorOperation:     668,
	NsplParserRULE_rewindIngestor:        670,
	NsplParserRULE_createEmitter:         672,
	NsplParserRULE_perPartition:          674,
	NsplParserRULE_emitTarget:            676,
	NsplParserRULE_emitEncoding:          678,
	NsplParserRULE_codecSink:             680,
	NsplParserRULE_kafkaSink:             682,
	NsplParserRULE_exactlyOnce:           684,
	NsplParserRULE_natsSink:              686,
	NsplParserRULE_pulsarSink:            688,
	NsplParserRULE_rabbitmqSink:          690,
	NsplParserRULE_redisSink:             692,
	NsplParserRULE_redisStreamSink:       694,
	NsplParserRULE_mqttSink:              696,
	NsplParserRULE_zeromqSink:            698,
	NsplParserRULE_sqsSink:               700,
	NsplParserRULE_fifoGroup:             702,
	NsplParserRULE_sqsSinkMode:           704,
	NsplParserRULE_sqsQueue:              706,
	NsplParserRULE_sentrySink:            708,
	NsplParserRULE_syslogSink:            710,
	NsplParserRULE_noAckMode:             712,
	NsplParserRULE_ackMode:               714,
	NsplParserRULE_brokerMode:            716,
	NsplParserRULE_mqttSinkMode:          718,
	NsplParserRULE_natsSinkMode:          720,
	NsplParserRULE_rowSink:               722,
	NsplParserRULE_clickhouseSink:        724,
	NsplParserRULE_postgresSink:          726,
	NsplParserRULE_mysqlSink:             728,
	NsplParserRULE_mongodbSink:           730,
	NsplParserRULE_icebergSink:           732,
	NsplParserRULE_conflictAction:        734,
	NsplParserRULE_conflictDelete:        736,
	NsplParserRULE_parquetSink:           738,
	NsplParserRULE_linesSink:             740,
	NsplParserRULE_objectPlace:           742,
	NsplParserRULE_partitionBy:           744,
	NsplParserRULE_compression:           746,
	NsplParserRULE_valuesMap:             748,
	NsplParserRULE_valueItem:             750,
	NsplParserRULE_conflictTarget:        752,
	NsplParserRULE_maxBatch:              754,
	NsplParserRULE_commitPolicy:          756,
	NsplParserRULE_httpSink:              758,
	NsplParserRULE_method:                760,
	NsplParserRULE_requestMode:           762,
	NsplParserRULE_clientSink:            764,
	NsplParserRULE_derivedSink:           766,
	NsplParserRULE_clientBatch:           768,
	NsplParserRULE_alterEmitter:          770,
	NsplParserRULE_emitterOperation:      772,
	NsplParserRULE_anySinkMode:           774,
	NsplParserRULE_word:                  776,
	NsplParserRULE_name:                  778,
	NsplParserRULE_relayName:             780,
	NsplParserRULE_ident:                 782,
	NsplParserRULE_instantWord:           784,
	NsplParserRULE_freshName:             786,
	NsplParserRULE_freshRelay:            788,
	NsplParserRULE_freshField:            790,
	NsplParserRULE_field:                 792,
	NsplParserRULE_schemaRef:             794,
	NsplParserRULE_jsonWireSchemaRef:     796,
	NsplParserRULE_cborWireSchemaRef:     798,
	NsplParserRULE_avroWireSchemaRef:     800,
	NsplParserRULE_codecRef:              802,
	NsplParserRULE_resourceRef:           804,
	NsplParserRULE_clientRef:             806,
	NsplParserRULE_vhostRef:              808,
	NsplParserRULE_endpointRef:           810,
	NsplParserRULE_signalingRef:          812,
	NsplParserRULE_branchRef:             814,
	NsplParserRULE_relayRef:              816,
	NsplParserRULE_ingestorRef:           818,
	NsplParserRULE_reingestorRef:         820,
	NsplParserRULE_junctionRef:           822,
	NsplParserRULE_deduplicatorRef:       824,
	NsplParserRULE_reordererRef:          826,
	NsplParserRULE_windowRef:             828,
	NsplParserRULE_correlatorRef:         830,
	NsplParserRULE_joinRef:               832,
	NsplParserRULE_inferencerRef:         834,
	NsplParserRULE_wasmRef:               836,
	NsplParserRULE_generatorRef:          838,
	NsplParserRULE_emitterRef:            840,
	NsplParserRULE_placementRef:          842,
	NsplParserRULE_hashMapRef:            844,
	NsplParserRULE_udfRef:                846,
	NsplParserRULE_nodeMember:            848,
	NsplParserRULE_domainRef:             850,
	NsplParserRULE_userRef:               852,
	NsplParserRULE_tokenRef:              854,
	NsplParserRULE_subscriptionRef:       856,
	NsplParserRULE_nodeRef:               858,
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
	{{329, 329}},                         // 17
	{{435, 435}},                         // 18
	{{237, 237}},                         // 19
	{{323, 323}},                         // 20
	{{11, 11}},                           // 21
	{{164, 164}},                         // 22
	{{249, 249}},                         // 23
	{{199, 199}},                         // 24
	{{434, 434}},                         // 25
	{{241, 241}},                         // 26
	{{272, 272}},                         // 27
	{{178, 178}},                         // 28
	{{363, 363}},                         // 29
	{{253, 253}},                         // 30
	{{366, 366}},                         // 31
	{{96, 96}},                           // 32
	{{359, 359}, {361, 361}, {365, 365}}, // 33
	{{170, 170}},                         // 34
	{{34, 34}},                           // 35
	{{364, 364}},                         // 36
	{{367, 367}},                         // 37
	{{362, 362}},                         // 38
	{{301, 301}},                         // 39
	{{94, 94}},                           // 40
	{{221, 221}},                         // 41
	{{443, 443}},                         // 42
	{{445, 445}},                         // 43
	{{444, 444}},                         // 44
	{{172, 172}},                         // 45
	{{223, 223}},                         // 46
	{{9, 9}},                             // 47
	{{454, 454}},                         // 48
	{{453, 453}},                         // 49
	{{275, 275}},                         // 50
	{{19, 19}, {51, 51}, {82, 83}, {105, 108}, {130, 130}, {243, 243}, {260, 263}}, // 51
	{{3, 3}},                 // 52
	{{86, 86}},               // 53
	{{65, 65}},               // 54
	{{205, 205}},             // 55
	{{259, 259}},             // 56
	{{65, 65}, {228, 228}},   // 57
	{{172, 172}, {223, 223}}, // 58
	{{285, 285}},             // 59
	{{29, 29}, {130, 130}},   // 60
	{{13, 13}},               // 61
	{{154, 154}},             // 62
	{{144, 144}, {242, 242}}, // 63
	{{179, 179}},             // 64
	{{337, 337}},             // 65
	{{9, 9}, {20, 20}, {124, 124}, {166, 168}, {243, 243}}, // 66
	{{304, 304}}, // 67
	{{9, 9}, {20, 20}, {25, 25}, {63, 63}, {76, 76}, {91, 92}, {123, 123}, {142, 142}, {146, 146}, {166, 166}, {201, 201}, {243, 243}}, // 68
	{{130, 130}}, // 69
	{{29, 29}},   // 70
	{{36, 36}},   // 71
	{{29, 29}, {130, 130}, {254, 254}, {287, 288}}, // 72
	{{190, 190}},                         // 73
	{{273, 273}},                         // 74
	{{151, 151}},                         // 75
	{{328, 328}},                         // 76
	{{332, 332}},                         // 77
	{{339, 339}},                         // 78
	{{341, 341}},                         // 79
	{{336, 336}},                         // 80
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
	{{317, 317}},                         // 340
	{{320, 320}},                         // 341
	{{101, 101}},                         // 342
	{{150, 150}},                         // 343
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
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 860}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 863}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 894}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 896}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 927}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 939}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 941}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 965}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 970}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 979}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 989}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 991}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 996}}},             // 24 setDomainText
	{Rule: 12, Stop: true},                                           // 25 setDomainText
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 1001}}},            // 26 startDomain
	{Rule: 13, Stop: true},                                           // 27 startDomain
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1006}}},            // 28 startAt
	{Rule: 14, Stop: true},                                           // 29 startAt
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 1016}}},            // 30 instant
	{Rule: 15, Stop: true},                                           // 31 instant
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 1018}}},            // 32 timeRate
	{Rule: 16, Stop: true},                                           // 33 timeRate
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 1022}}},            // 34 stopDomain
	{Rule: 17, Stop: true},                                           // 35 stopDomain
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 1024}}},            // 36 createUser
	{Rule: 18, Stop: true},                                           // 37 createUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 1030}}},            // 38 alterUser
	{Rule: 19, Stop: true},                                           // 39 alterUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1036}}},            // 40 dropDomain
	{Rule: 20, Stop: true},                                           // 41 dropDomain
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1042}}},            // 42 dropUser
	{Rule: 21, Stop: true},                                           // 43 dropUser
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 1048}}},            // 44 grant
	{Rule: 22, Stop: true},                                           // 45 grant
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 1053}}},            // 46 revoke
	{Rule: 23, Stop: true},                                           // 47 revoke
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1058}}},            // 48 scopedRight
	{Rule: 24, Stop: true},                                           // 49 scopedRight
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1065}}},            // 50 showGrants
	{Rule: 25, Stop: true},                                           // 51 showGrants
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1069}}},            // 52 createToken
	{Rule: 26, Stop: true},                                           // 53 createToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1078}}},            // 54 dropToken
	{Rule: 27, Stop: true},                                           // 55 dropToken
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 1086}}},            // 56 forUser
	{Rule: 28, Stop: true},                                           // 57 forUser
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1089}}},            // 58 createSchema
	{Rule: 29, Stop: true},                                           // 59 createSchema
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1093}}},            // 60 fieldList
	{Rule: 30, Stop: true},                                           // 61 fieldList
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1107}}},            // 62 schemaField
	{Rule: 31, Stop: true},                                           // 63 schemaField
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1120}}},            // 64 fieldModifiers
	{Rule: 32, Stop: true},                                           // 65 fieldModifiers
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1139}}},            // 66 nervixType
	{Rule: 33, Stop: true},                                           // 67 nervixType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1141}}},            // 68 scalarType
	{Rule: 34, Stop: true},                                           // 69 scalarType
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1143}}},            // 70 dimension
	{Rule: 35, Stop: true},                                           // 71 dimension
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1145}}},            // 72 alterSchema
	{Rule: 36, Stop: true},                                           // 73 alterSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1180}}},            // 74 schemaOperation
	{Rule: 37, Stop: true},                                           // 75 schemaOperation
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1182}}},            // 76 createWireSchema
	{Rule: 38, Stop: true},                                           // 77 createWireSchema
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1221}}},            // 78 wireMode
	{Rule: 39, Stop: true},                                           // 79 wireMode
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1224}}},            // 80 jsonField
	{Rule: 40, Stop: true},                                           // 81 jsonField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1236}}},            // 82 fieldPlace
	{Rule: 41, Stop: true},                                           // 83 fieldPlace
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1238}}},            // 84 jsonType
	{Rule: 42, Stop: true},                                           // 85 jsonType
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1240}}},            // 86 avroField
	{Rule: 43, Stop: true},                                           // 87 avroField
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1248}}},            // 88 named
	{Rule: 44, Stop: true},                                           // 89 named
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1251}}},            // 90 avroType
	{Rule: 45, Stop: true},                                           // 91 avroType
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1253}}},            // 92 alterWireSchema
	{Rule: 46, Stop: true},                                           // 93 alterWireSchema
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1309}}},            // 94 jsonWireOperation
	{Rule: 47, Stop: true},                                           // 95 jsonWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1322}}},            // 96 avroWireOperation
	{Rule: 48, Stop: true},                                           // 97 avroWireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1345}}},            // 98 wireOperation
	{Rule: 49, Stop: true},                                           // 99 wireOperation
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1347}}},            // 100 createCodec
	{Rule: 50, Stop: true},                                           // 101 createCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1359}}},            // 102 jsonCodec
	{Rule: 51, Stop: true},                                           // 103 jsonCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1369}}},            // 104 cborCodec
	{Rule: 52, Stop: true},                                           // 105 cborCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1379}}},            // 106 avroCodec
	{Rule: 53, Stop: true},                                           // 107 avroCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1389}}},            // 108 jaqCodec
	{Rule: 54, Stop: true},                                           // 109 jaqCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1397}}},            // 110 protobufCodec
	{Rule: 55, Stop: true},                                           // 111 protobufCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1410}}},            // 112 syslogCodec
	{Rule: 56, Stop: true},                                           // 113 syslogCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1415}}},            // 114 textCodec
	{Rule: 57, Stop: true},                                           // 115 textCodec
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1434}}},            // 116 textFormat
	{Rule: 58, Stop: true},                                           // 117 textFormat
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1436}}},            // 118 codecJaq
	{Rule: 59, Stop: true},                                           // 119 codecJaq
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1449}}},            // 120 onIngestion
	{Rule: 60, Stop: true},                                           // 121 onIngestion
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1453}}},            // 122 onEmitting
	{Rule: 61, Stop: true},                                           // 123 onEmitting
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1457}}},            // 124 jaqFuel
	{Rule: 62, Stop: true},                                           // 125 jaqFuel
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1461}}},            // 126 codecEncode
	{Rule: 63, Stop: true},                                           // 127 codecEncode
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1473}}},            // 128 encodeRule
	{Rule: 64, Stop: true},                                           // 129 encodeRule
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1483}}},            // 130 fieldEncoding
	{Rule: 65, Stop: true},                                           // 131 fieldEncoding
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1485}}},            // 132 createResource
	{Rule: 66, Stop: true},                                           // 133 createResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1488}}},            // 134 dropResource
	{Rule: 67, Stop: true},                                           // 135 dropResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1494}}},            // 136 uploadResource
	{Rule: 68, Stop: true},                                           // 137 uploadResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1500}}},            // 138 rebindResource
	{Rule: 69, Stop: true},                                           // 139 rebindResource
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1533}}},            // 140 rebindUser
	{Rule: 70, Stop: true},                                           // 141 rebindUser
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1535}}},            // 142 createVhost
	{Rule: 71, Stop: true},                                           // 143 createVhost
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1548}}},            // 144 withTls
	{Rule: 72, Stop: true},                                           // 145 withTls
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1554}}},            // 146 createEndpoint
	{Rule: 73, Stop: true},                                           // 147 createEndpoint
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1571}}},            // 148 requirement
	{Rule: 74, Stop: true},                                           // 149 requirement
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1589}}},            // 150 signature
	{Rule: 75, Stop: true},                                           // 151 signature
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1595}}},            // 152 withSignaling
	{Rule: 76, Stop: true},                                           // 153 withSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1600}}},            // 154 path
	{Rule: 77, Stop: true},                                           // 155 path
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1602}}},            // 156 createSignaling
	{Rule: 78, Stop: true},                                           // 157 createSignaling
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1641}}},            // 158 signalingFormat
	{Rule: 79, Stop: true},                                           // 159 signalingFormat
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1659}}},            // 160 signalingStep
	{Rule: 80, Stop: true},                                           // 161 signalingStep
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1661}}},            // 162 capture
	{Rule: 81, Stop: true},                                           // 163 capture
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1664}}},            // 164 failJaq
	{Rule: 82, Stop: true},                                           // 165 failJaq
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1668}}},            // 166 programs
	{Rule: 83, Stop: true},                                           // 167 programs
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1676}}},            // 168 createBranch
	{Rule: 84, Stop: true},                                           // 169 createBranch
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1691}}},            // 170 partitions
	{Rule: 85, Stop: true},                                           // 171 partitions
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1694}}},            // 172 branchLimit
	{Rule: 86, Stop: true},                                           // 173 branchLimit
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1700}}},            // 174 alterBranch
	{Rule: 87, Stop: true},                                           // 175 alterBranch
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1704}}},            // 176 branchOperation
	{Rule: 88, Stop: true},                                           // 177 branchOperation
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1707}}},            // 178 createRelay
	{Rule: 89, Stop: true},                                           // 179 createRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1724}}},            // 180 materializedState
	{Rule: 90, Stop: true},                                           // 181 materializedState
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1731}}},            // 182 alterRelay
	{Rule: 91, Stop: true},                                           // 183 alterRelay
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1758}}},            // 184 relayOperation
	{Rule: 92, Stop: true},                                           // 185 relayOperation
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1760}}},            // 186 createClient
	{Rule: 93, Stop: true},                                           // 187 createClient
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1794}}},            // 188 clientType
	{Rule: 94, Stop: true},                                           // 189 clientType
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1796}}},            // 190 mount
	{Rule: 95, Stop: true},                                           // 191 mount
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1801}}},            // 192 createPlacement
	{Rule: 96, Stop: true},                                           // 193 createPlacement
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1812}}},            // 194 nodeMembers
	{Rule: 97, Stop: true},                                           // 195 nodeMembers
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1820}}},            // 196 nodeTargets
	{Rule: 98, Stop: true},                                           // 197 nodeTargets
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1828}}},            // 198 alterPlacement
	{Rule: 99, Stop: true},                                           // 199 alterPlacement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1855}}},           // 200 placementOperation
	{Rule: 100, Stop: true},                                          // 201 placementOperation
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1857}}},           // 202 createHashMap
	{Rule: 101, Stop: true},                                          // 203 createHashMap
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1868}}},           // 204 lookup
	{Rule: 102, Stop: true},                                          // 205 lookup
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1923}}},           // 206 createUdf
	{Rule: 103, Stop: true},                                          // 207 createUdf
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1925}}},           // 208 udfArgument
	{Rule: 104, Stop: true},                                          // 209 udfArgument
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1930}}},           // 210 createSubscription
	{Rule: 105, Stop: true},                                          // 211 createSubscription
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1943}}},           // 212 sampleRate
	{Rule: 106, Stop: true},                                          // 213 sampleRate
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1948}}},           // 214 deleteSubscription
	{Rule: 107, Stop: true},                                          // 215 deleteSubscription
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1952}}},           // 216 dropStatement
	{Rule: 108, Stop: true},                                          // 217 dropStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2107}}},           // 218 droppedModel
	{Rule: 109, Stop: true},                                          // 219 droppedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2109}}},           // 220 showStatement
	{Rule: 110, Stop: true},                                          // 221 showStatement
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2148}}},           // 222 showCreateDomain
	{Rule: 111, Stop: true},                                          // 223 showCreateDomain
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2218}}},           // 224 modelRef
	{Rule: 112, Stop: true},                                          // 225 modelRef
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2220}}},           // 226 describeStatement
	{Rule: 113, Stop: true},                                          // 227 describeStatement
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2282}}},           // 228 describedModel
	{Rule: 114, Stop: true},                                          // 229 describedModel
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2284}}},           // 230 branchBindings
	{Rule: 115, Stop: true},                                          // 231 branchBindings
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2298}}},           // 232 branchBinding
	{Rule: 116, Stop: true},                                          // 233 branchBinding
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2302}}},           // 234 describeTransaction
	{Rule: 117, Stop: true},                                          // 235 describeTransaction
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2313}}},           // 236 formatSelector
	{Rule: 118, Stop: true},                                          // 237 formatSelector
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2316}}},           // 238 cordonNode
	{Rule: 119, Stop: true},                                          // 239 cordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2320}}},           // 240 uncordonNode
	{Rule: 120, Stop: true},                                          // 241 uncordonNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2324}}},           // 242 drainNode
	{Rule: 121, Stop: true},                                          // 243 drainNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2328}}},           // 244 dropNode
	{Rule: 122, Stop: true},                                          // 245 dropNode
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2334}}},           // 246 rebalance
	{Rule: 123, Stop: true},                                          // 247 rebalance
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2339}}},           // 248 relocate
	{Rule: 124, Stop: true},                                          // 249 relocate
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2355}}},           // 250 relocation
	{Rule: 125, Stop: true},                                          // 251 relocation
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2373}}},           // 252 movedMember
	{Rule: 126, Stop: true},                                          // 253 movedMember
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2378}}},           // 254 members
	{Rule: 127, Stop: true},                                          // 255 members
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2386}}},           // 256 preferences
	{Rule: 128, Stop: true},                                          // 257 preferences
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2420}}},           // 258 member
	{Rule: 129, Stop: true},                                          // 259 member
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2422}}},           // 260 useDomain
	{Rule: 130, Stop: true},                                          // 261 useDomain
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2425}}},           // 262 listDomains
	{Rule: 131, Stop: true},                                          // 263 listDomains
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2428}}},           // 264 begin
	{Rule: 132, Stop: true},                                          // 265 begin
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2430}}},           // 266 commit
	{Rule: 133, Stop: true},                                          // 267 commit
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2432}}},           // 268 revert
	{Rule: 134, Stop: true},                                          // 269 revert
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2434}}},           // 270 attachTransaction
	{Rule: 135, Stop: true},                                          // 271 attachTransaction
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2438}}},           // 272 backup
	{Rule: 136, Stop: true},                                          // 273 backup
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2488}}},           // 274 restore
	{Rule: 137, Stop: true},                                          // 275 restore
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2492}}},           // 276 restoreOptions
	{Rule: 138, Stop: true},                                          // 277 restoreOptions
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2501}}},           // 278 expr
	{Rule: 139, Stop: true},                                          // 279 expr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2521}}},           // 280 term
	{Rule: 140, Stop: true},                                          // 281 term
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2589}}},           // 282 comparison
	{Rule: 141, Stop: true},                                          // 283 comparison
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2602}}},           // 284 primary
	{Rule: 142, Stop: true},                                          // 285 primary
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2604}}},           // 286 literal
	{Rule: 143, Stop: true},                                          // 287 literal
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2606}}},           // 288 udfCall
	{Rule: 144, Stop: true},                                          // 289 udfCall
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2613}}},           // 290 call
	{Rule: 145, Stop: true},                                          // 291 call
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2644}}},           // 292 nestedType
	{Rule: 146, Stop: true},                                          // 293 nestedType
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2646}}},           // 294 functionName
	{Rule: 147, Stop: true},                                          // 295 functionName
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2659}}},           // 296 arguments
	{Rule: 148, Stop: true},                                          // 297 arguments
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2661}}},           // 298 array
	{Rule: 149, Stop: true},                                          // 299 array
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2675}}},           // 300 ifExpr
	{Rule: 150, Stop: true},                                          // 301 ifExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2683}}},           // 302 caseExpr
	{Rule: 151, Stop: true},                                          // 303 caseExpr
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2698}}},           // 304 caseOperand
	{Rule: 152, Stop: true},                                          // 305 caseOperand
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2700}}},           // 306 whenArm
	{Rule: 153, Stop: true},                                          // 307 whenArm
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2711}}},           // 308 fieldRef
	{Rule: 154, Stop: true},                                          // 309 fieldRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2713}}},           // 310 stateRef
	{Rule: 155, Stop: true},                                          // 311 stateRef
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2719}}},           // 312 fieldName
	{Rule: 156, Stop: true},                                          // 313 fieldName
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2721}}},           // 314 scope
	{Rule: 157, Stop: true},                                          // 315 scope
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2723}}},           // 316 castType
	{Rule: 158, Stop: true},                                          // 317 castType
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2725}}},           // 318 ifNotExists
	{Rule: 159, Stop: true},                                          // 319 ifNotExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2729}}},           // 320 ifExists
	{Rule: 160, Stop: true},                                          // 321 ifExists
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2732}}},           // 322 orReplace
	{Rule: 161, Stop: true},                                          // 323 orReplace
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2735}}},           // 324 attachment
	{Rule: 162, Stop: true},                                          // 325 attachment
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2737}}},           // 326 count
	{Rule: 163, Stop: true},                                          // 327 count
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2739}}},           // 328 unsigned
	{Rule: 164, Stop: true},                                          // 329 unsigned
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2741}}},           // 330 duration
	{Rule: 165, Stop: true},                                          // 331 duration
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2744}}},           // 332 durationUnit
	{Rule: 166, Stop: true},                                          // 333 durationUnit
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2746}}},           // 334 byteSize
	{Rule: 167, Stop: true},                                          // 335 byteSize
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2749}}},           // 336 byteUnit
	{Rule: 168, Stop: true},                                          // 337 byteUnit
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2753}}},           // 338 externalName
	{Rule: 169, Stop: true},                                          // 339 externalName
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2755}}},           // 340 literalValue
	{Rule: 170, Stop: true},                                          // 341 literalValue
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2757}}},           // 342 resourceBinding
	{Rule: 171, Stop: true},                                          // 343 resourceBinding
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2762}}},           // 344 versionSelector
	{Rule: 172, Stop: true},                                          // 345 versionSelector
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2777}}},           // 346 hostName
	{Rule: 173, Stop: true},                                          // 347 hostName
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2779}}},           // 348 hostLabel
	{Rule: 174, Stop: true},                                          // 349 hostLabel
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2796}}},           // 350 hostAtom
	{Rule: 175, Stop: true},                                          // 351 hostAtom
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2798}}},           // 352 configBlock
	{Rule: 176, Stop: true},                                          // 353 configBlock
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2815}}},           // 354 configEntry
	{Rule: 177, Stop: true},                                          // 355 configEntry
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2822}}},           // 356 configValue
	{Rule: 178, Stop: true},                                          // 357 configValue
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2824}}},           // 358 inputs
	{Rule: 179, Stop: true},                                          // 359 inputs
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2835}}},           // 360 input
	{Rule: 180, Stop: true},                                          // 361 input
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2839}}},           // 362 collect
	{Rule: 181, Stop: true},                                          // 363 collect
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2848}}},           // 364 filter
	{Rule: 182, Stop: true},                                          // 365 filter
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2851}}},           // 366 whereClause
	{Rule: 183, Stop: true},                                          // 367 whereClause
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2858}}},           // 368 branching
	{Rule: 184, Stop: true},                                          // 369 branching
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2860}}},           // 370 stateDependency
	{Rule: 185, Stop: true},                                          // 371 stateDependency
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2883}}},           // 372 statePolicy
	{Rule: 186, Stop: true},                                          // 373 statePolicy
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2887}}},           // 374 defaultSet
	{Rule: 187, Stop: true},                                          // 375 defaultSet
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2893}}},           // 376 construction
	{Rule: 188, Stop: true},                                          // 377 construction
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2904}}},           // 378 inherit
	{Rule: 189, Stop: true},                                          // 379 inherit
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2927}}},           // 380 inheritItem
	{Rule: 190, Stop: true},                                          // 381 inheritItem
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2932}}},           // 382 setClause
	{Rule: 191, Stop: true},                                          // 383 setClause
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2941}}},           // 384 assignment
	{Rule: 192, Stop: true},                                          // 385 assignment
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2949}}},           // 386 setTarget
	{Rule: 193, Stop: true},                                          // 387 setTarget
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2951}}},           // 388 invokeClause
	{Rule: 194, Stop: true},                                          // 389 invokeClause
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2960}}},           // 390 invocation
	{Rule: 195, Stop: true},                                          // 391 invocation
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2965}}},           // 392 flush
	{Rule: 196, Stop: true},                                          // 393 flush
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2976}}},           // 394 retry
	{Rule: 197, Stop: true},                                          // 395 retry
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2983}}},           // 396 ackTimeout
	{Rule: 198, Stop: true},                                          // 397 ackTimeout
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2989}}},           // 398 ackWindow
	{Rule: 199, Stop: true},                                          // 399 ackWindow
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2991}}},           // 400 parallel
	{Rule: 200, Stop: true},                                          // 401 parallel
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2996}}},           // 402 messageError
	{Rule: 201, Stop: true},                                          // 403 messageError
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 3015}}},           // 404 errorSet
	{Rule: 202, Stop: true},                                          // 405 errorSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 3019}}},           // 406 generalError
	{Rule: 203, Stop: true},                                          // 407 generalError
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3027}}},           // 408 route
	{Rule: 204, Stop: true},                                          // 409 route
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3036}}},           // 410 into
	{Rule: 205, Stop: true},                                          // 411 into
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3044}}},           // 412 entryRoute
	{Rule: 206, Stop: true},                                          // 413 entryRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3071}}},           // 414 entryBranch
	{Rule: 207, Stop: true},                                          // 415 entryBranch
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3077}}},           // 416 branchSet
	{Rule: 208, Stop: true},                                          // 417 branchSet
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3085}}},           // 418 setRoute
	{Rule: 209, Stop: true},                                          // 419 setRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3100}}},           // 420 windowRoute
	{Rule: 210, Stop: true},                                          // 421 windowRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3118}}},           // 422 wasmRoute
	{Rule: 211, Stop: true},                                          // 423 wasmRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3129}}},           // 424 addedRoute
	{Rule: 212, Stop: true},                                          // 425 addedRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3138}}},           // 426 addedEntryRoute
	{Rule: 213, Stop: true},                                          // 427 addedEntryRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3150}}},           // 428 addedSetRoute
	{Rule: 214, Stop: true},                                          // 429 addedSetRoute
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3162}}},           // 430 createReingestor
	{Rule: 215, Stop: true},                                          // 431 createReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3180}}},           // 432 alterReingestor
	{Rule: 216, Stop: true},                                          // 433 alterReingestor
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3194}}},           // 434 reingestorOperation
	{Rule: 217, Stop: true},                                          // 435 reingestorOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3224}}},           // 436 nodeOperation
	{Rule: 218, Stop: true},                                          // 437 nodeOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3250}}},           // 438 inputOperation
	{Rule: 219, Stop: true},                                          // 439 inputOperation
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3252}}},           // 440 createJunction
	{Rule: 220, Stop: true},                                          // 441 createJunction
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3276}}},           // 442 unnest
	{Rule: 221, Stop: true},                                          // 443 unnest
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3285}}},           // 444 unnestedList
	{Rule: 222, Stop: true},                                          // 445 unnestedList
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3290}}},           // 446 createDeduplicator
	{Rule: 223, Stop: true},                                          // 447 createDeduplicator
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3313}}},           // 448 deduplicateOn
	{Rule: 224, Stop: true},                                          // 449 deduplicateOn
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3323}}},           // 450 maxTime
	{Rule: 225, Stop: true},                                          // 451 maxTime
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3327}}},           // 452 createReorderer
	{Rule: 226, Stop: true},                                          // 453 createReorderer
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3350}}},           // 454 orderBy
	{Rule: 227, Stop: true},                                          // 455 orderBy
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3365}}},           // 456 processorOperation
	{Rule: 228, Stop: true},                                          // 457 processorOperation
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3367}}},           // 458 alterJunction
	{Rule: 229, Stop: true},                                          // 459 alterJunction
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3377}}},           // 460 alterDeduplicator
	{Rule: 230, Stop: true},                                          // 461 alterDeduplicator
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3392}}},           // 462 deduplicatorOperation
	{Rule: 231, Stop: true},                                          // 463 deduplicatorOperation
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3394}}},           // 464 alterReorderer
	{Rule: 232, Stop: true},                                          // 465 alterReorderer
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3409}}},           // 466 reordererOperation
	{Rule: 233, Stop: true},                                          // 467 reordererOperation
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3411}}},           // 468 createWindow
	{Rule: 234, Stop: true},                                          // 469 createWindow
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3447}}},           // 470 windowExtent
	{Rule: 235, Stop: true},                                          // 471 windowExtent
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3458}}},           // 472 windowCalendar
	{Rule: 236, Stop: true},                                          // 473 windowCalendar
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3468}}},           // 474 windowStep
	{Rule: 237, Stop: true},                                          // 475 windowStep
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3471}}},           // 476 windowAlignment
	{Rule: 238, Stop: true},                                          // 477 windowAlignment
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3480}}},           // 478 windowOffset
	{Rule: 239, Stop: true},                                          // 479 windowOffset
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3483}}},           // 480 windowLateness
	{Rule: 240, Stop: true},                                          // 481 windowLateness
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3486}}},           // 482 windowSession
	{Rule: 241, Stop: true},                                          // 483 windowSession
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3494}}},           // 484 sessionWidth
	{Rule: 242, Stop: true},                                          // 485 sessionWidth
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3497}}},           // 486 latestBy
	{Rule: 243, Stop: true},                                          // 487 latestBy
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3510}}},           // 488 deleteWhen
	{Rule: 244, Stop: true},                                          // 489 deleteWhen
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3514}}},           // 490 groupBy
	{Rule: 245, Stop: true},                                          // 491 groupBy
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3524}}},           // 492 emitEach
	{Rule: 246, Stop: true},                                          // 493 emitEach
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3530}}},           // 494 groupTtl
	{Rule: 247, Stop: true},                                          // 495 groupTtl
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3533}}},           // 496 ranking
	{Rule: 248, Stop: true},                                          // 497 ranking
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3552}}},           // 498 rankingKey
	{Rule: 249, Stop: true},                                          // 499 rankingKey
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3564}}},           // 500 windowBounds
	{Rule: 250, Stop: true},                                          // 501 windowBounds
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3566}}},           // 502 messageBound
	{Rule: 251, Stop: true},                                          // 503 messageBound
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3569}}},           // 504 durationBound
	{Rule: 252, Stop: true},                                          // 505 durationBound
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3573}}},           // 506 createCorrelator
	{Rule: 253, Stop: true},                                          // 507 createCorrelator
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3610}}},           // 508 timeoutAction
	{Rule: 254, Stop: true},                                          // 509 timeoutAction
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3612}}},           // 510 createJoin
	{Rule: 255, Stop: true},                                          // 511 createJoin
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3643}}},           // 512 joinMatch
	{Rule: 256, Stop: true},                                          // 513 joinMatch
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3684}}},           // 514 maxLag
	{Rule: 257, Stop: true},                                          // 515 maxLag
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3688}}},           // 516 idle
	{Rule: 258, Stop: true},                                          // 517 idle
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3694}}},           // 518 lookupTarget
	{Rule: 259, Stop: true},                                          // 519 lookupTarget
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3696}}},           // 520 postgresLookup
	{Rule: 260, Stop: true},                                          // 521 postgresLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3715}}},           // 522 redisLookup
	{Rule: 261, Stop: true},                                          // 523 redisLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3720}}},           // 524 httpLookup
	{Rule: 262, Stop: true},                                          // 525 httpLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3733}}},           // 526 requestBody
	{Rule: 263, Stop: true},                                          // 527 requestBody
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3736}}},           // 528 requestLimit
	{Rule: 264, Stop: true},                                          // 529 requestLimit
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3740}}},           // 530 cache
	{Rule: 265, Stop: true},                                          // 531 cache
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3743}}},           // 532 createInferencer
	{Rule: 266, Stop: true},                                          // 533 createInferencer
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3797}}},           // 534 tensorInput
	{Rule: 267, Stop: true},                                          // 535 tensorInput
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3801}}},           // 536 tensorDeclaration
	{Rule: 268, Stop: true},                                          // 537 tensorDeclaration
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3823}}},           // 538 tensorDimension
	{Rule: 269, Stop: true},                                          // 539 tensorDimension
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3825}}},           // 540 createWasm
	{Rule: 270, Stop: true},                                          // 541 createWasm
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3869}}},           // 542 guestFuel
	{Rule: 271, Stop: true},                                          // 543 guestFuel
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3873}}},           // 544 guestMemory
	{Rule: 272, Stop: true},                                          // 545 guestMemory
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3877}}},           // 546 resetWasm
	{Rule: 273, Stop: true},                                          // 547 resetWasm
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3906}}},           // 548 branchValue
	{Rule: 274, Stop: true},                                          // 549 branchValue
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3913}}},           // 550 signedLiteral
	{Rule: 275, Stop: true},                                          // 551 signedLiteral
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3915}}},           // 552 number
	{Rule: 276, Stop: true},                                          // 553 number
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3917}}},           // 554 createGenerator
	{Rule: 277, Stop: true},                                          // 555 createGenerator
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3933}}},           // 556 alterGenerator
	{Rule: 278, Stop: true},                                          // 557 alterGenerator
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3959}}},           // 558 generatorOperation
	{Rule: 279, Stop: true},                                          // 559 generatorOperation
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3962}}},           // 560 createIngestor
	{Rule: 280, Stop: true},                                          // 561 createIngestor
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3982}}},           // 562 ingestError
	{Rule: 281, Stop: true},                                          // 563 ingestError
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3990}}},           // 564 generalRoute
	{Rule: 282, Stop: true},                                          // 565 generalRoute
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4020}}},           // 566 ingestOrigin
	{Rule: 283, Stop: true},                                          // 567 ingestOrigin
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4022}}},           // 568 decoding
	{Rule: 284, Stop: true},                                          // 569 decoding
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4060}}},           // 570 placedField
	{Rule: 285, Stop: true},                                          // 571 placedField
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4077}}},           // 572 decodedField
	{Rule: 286, Stop: true},                                          // 573 decodedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4089}}},           // 574 fieldOption
	{Rule: 287, Stop: true},                                          // 575 fieldOption
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4091}}},           // 576 timestamp
	{Rule: 288, Stop: true},                                          // 577 timestamp
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4118}}},           // 578 ingestSource
	{Rule: 289, Stop: true},                                          // 579 ingestSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4120}}},           // 580 kafkaSource
	{Rule: 290, Stop: true},                                          // 581 kafkaSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4144}}},           // 582 tombstoneRule
	{Rule: 291, Stop: true},                                          // 583 tombstoneRule
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4152}}},           // 584 kafkaOffset
	{Rule: 292, Stop: true},                                          // 585 kafkaOffset
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4154}}},           // 586 natsSource
	{Rule: 293, Stop: true},                                          // 587 natsSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4168}}},           // 588 endpointSource
	{Rule: 294, Stop: true},                                          // 589 endpointSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4174}}},           // 590 pathSource
	{Rule: 295, Stop: true},                                          // 591 pathSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4195}}},           // 592 endpointMode
	{Rule: 296, Stop: true},                                          // 593 endpointMode
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4197}}},           // 594 httpSource
	{Rule: 297, Stop: true},                                          // 595 httpSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4207}}},           // 596 nextPage
	{Rule: 298, Stop: true},                                          // 597 nextPage
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4218}}},           // 598 pollCursor
	{Rule: 299, Stop: true},                                          // 599 pollCursor
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4224}}},           // 600 prometheusSource
	{Rule: 300, Stop: true},                                          // 601 prometheusSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4231}}},           // 602 pulsarSource
	{Rule: 301, Stop: true},                                          // 603 pulsarSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4244}}},           // 604 rabbitmqSource
	{Rule: 302, Stop: true},                                          // 605 rabbitmqSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4255}}},           // 606 sqsSource
	{Rule: 303, Stop: true},                                          // 607 sqsSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4266}}},           // 608 redisSource
	{Rule: 304, Stop: true},                                          // 609 redisSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4275}}},           // 610 jetStreamSource
	{Rule: 305, Stop: true},                                          // 611 jetStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4293}}},           // 612 redisStreamSource
	{Rule: 306, Stop: true},                                          // 613 redisStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4310}}},           // 614 postgresSource
	{Rule: 307, Stop: true},                                          // 615 postgresSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4324}}},           // 616 filesSource
	{Rule: 308, Stop: true},                                          // 617 filesSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4339}}},           // 618 fileMatch
	{Rule: 309, Stop: true},                                          // 619 fileMatch
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4342}}},           // 620 listEvery
	{Rule: 310, Stop: true},                                          // 621 listEvery
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4345}}},           // 622 timeOrder
	{Rule: 311, Stop: true},                                          // 623 timeOrder
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4349}}},           // 624 payloadField
	{Rule: 312, Stop: true},                                          // 625 payloadField
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4352}}},           // 626 mqttSource
	{Rule: 313, Stop: true},                                          // 627 mqttSource
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4381}}},           // 628 zeromqSource
	{Rule: 314, Stop: true},                                          // 629 zeromqSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4387}}},           // 630 websocketsSource
	{Rule: 315, Stop: true},                                          // 631 websocketsSource
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4393}}},           // 632 syslogSource
	{Rule: 316, Stop: true},                                          // 633 syslogSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4399}}},           // 634 clientSource
	{Rule: 317, Stop: true},                                          // 635 clientSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4409}}},           // 636 fieldsSource
	{Rule: 318, Stop: true},                                          // 637 fieldsSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4418}}},           // 638 requiredUsers
	{Rule: 319, Stop: true},                                          // 639 requiredUsers
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4428}}},           // 640 instances
	{Rule: 320, Stop: true},                                          // 641 instances
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4434}}},           // 642 logMode
	{Rule: 321, Stop: true},                                          // 643 logMode
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4438}}},           // 644 queueMode
	{Rule: 322, Stop: true},                                          // 645 queueMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4444}}},           // 646 mqttMode
	{Rule: 323, Stop: true},                                          // 647 mqttMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4446}}},           // 648 ackParallel
	{Rule: 324, Stop: true},                                          // 649 ackParallel
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4459}}},           // 650 batchTimeout
	{Rule: 325, Stop: true},                                          // 651 batchTimeout
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4463}}},           // 652 ackSequential
	{Rule: 326, Stop: true},                                          // 653 ackSequential
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4471}}},           // 654 noAckParallel
	{Rule: 327, Stop: true},                                          // 655 noAckParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4475}}},           // 656 noAckSequential
	{Rule: 328, Stop: true},                                          // 657 noAckSequential
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4482}}},           // 658 noAck
	{Rule: 329, Stop: true},                                          // 659 noAck
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4484}}},           // 660 quiesce
	{Rule: 330, Stop: true},                                          // 661 quiesce
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4504}}},           // 662 quiesceMode
	{Rule: 331, Stop: true},                                          // 663 quiesceMode
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4528}}},           // 664 ingestorEntity
	{Rule: 332, Stop: true},                                          // 665 ingestorEntity
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4531}}},           // 666 alterIngestor
	{Rule: 333, Stop: true},                                          // 667 alterIngestor
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4581}}},           // 668 ingestorOperation
	{Rule: 334, Stop: true},                                          // 669 ingestorOperation
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4583}}},           // 670 rewindIngestor
	{Rule: 335, Stop: true},                                          // 671 rewindIngestor
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4590}}},           // 672 createEmitter
	{Rule: 336, Stop: true},                                          // 673 createEmitter
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4614}}},           // 674 perPartition
	{Rule: 337, Stop: true},                                          // 675 perPartition
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4650}}},           // 676 emitTarget
	{Rule: 338, Stop: true},                                          // 677 emitTarget
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4652}}},           // 678 emitEncoding
	{Rule: 339, Stop: true},                                          // 679 emitEncoding
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4674}}},           // 680 codecSink
	{Rule: 340, Stop: true},                                          // 681 codecSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4676}}},           // 682 kafkaSink
	{Rule: 341, Stop: true},                                          // 683 kafkaSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4687}}},           // 684 exactlyOnce
	{Rule: 342, Stop: true},                                          // 685 exactlyOnce
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4693}}},           // 686 natsSink
	{Rule: 343, Stop: true},                                          // 687 natsSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4700}}},           // 688 pulsarSink
	{Rule: 344, Stop: true},                                          // 689 pulsarSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4708}}},           // 690 rabbitmqSink
	{Rule: 345, Stop: true},                                          // 691 rabbitmqSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4716}}},           // 692 redisSink
	{Rule: 346, Stop: true},                                          // 693 redisSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4725}}},           // 694 redisStreamSink
	{Rule: 347, Stop: true},                                          // 695 redisStreamSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4742}}},           // 696 mqttSink
	{Rule: 348, Stop: true},                                          // 697 mqttSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4750}}},           // 698 zeromqSink
	{Rule: 349, Stop: true},                                          // 699 zeromqSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4756}}},           // 700 sqsSink
	{Rule: 350, Stop: true},                                          // 701 sqsSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4766}}},           // 702 fifoGroup
	{Rule: 351, Stop: true},                                          // 703 fifoGroup
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4773}}},           // 704 sqsSinkMode
	{Rule: 352, Stop: true},                                          // 705 sqsSinkMode
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4790}}},           // 706 sqsQueue
	{Rule: 353, Stop: true},                                          // 707 sqsQueue
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4792}}},           // 708 sentrySink
	{Rule: 354, Stop: true},                                          // 709 sentrySink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4798}}},           // 710 syslogSink
	{Rule: 355, Stop: true},                                          // 711 syslogSink
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4804}}},           // 712 noAckMode
	{Rule: 356, Stop: true},                                          // 713 noAckMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4808}}},           // 714 ackMode
	{Rule: 357, Stop: true},                                          // 715 ackMode
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4820}}},           // 716 brokerMode
	{Rule: 358, Stop: true},                                          // 717 brokerMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4822}}},           // 718 mqttSinkMode
	{Rule: 359, Stop: true},                                          // 719 mqttSinkMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4831}}},           // 720 natsSinkMode
	{Rule: 360, Stop: true},                                          // 721 natsSinkMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4839}}},           // 722 rowSink
	{Rule: 361, Stop: true},                                          // 723 rowSink
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4841}}},           // 724 clickhouseSink
	{Rule: 362, Stop: true},                                          // 725 clickhouseSink
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4853}}},           // 726 postgresSink
	{Rule: 363, Stop: true},                                          // 727 postgresSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4873}}},           // 728 mysqlSink
	{Rule: 364, Stop: true},                                          // 729 mysqlSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4890}}},           // 730 mongodbSink
	{Rule: 365, Stop: true},                                          // 731 mongodbSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4909}}},           // 732 icebergSink
	{Rule: 366, Stop: true},                                          // 733 icebergSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4924}}},           // 734 conflictAction
	{Rule: 367, Stop: true},                                          // 735 conflictAction
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4937}}},           // 736 conflictDelete
	{Rule: 368, Stop: true},                                          // 737 conflictDelete
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4942}}},           // 738 parquetSink
	{Rule: 369, Stop: true},                                          // 739 parquetSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4955}}},           // 740 linesSink
	{Rule: 370, Stop: true},                                          // 741 linesSink
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4968}}},           // 742 objectPlace
	{Rule: 371, Stop: true},                                          // 743 objectPlace
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4974}}},           // 744 partitionBy
	{Rule: 372, Stop: true},                                          // 745 partitionBy
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4990}}},           // 746 compression
	{Rule: 373, Stop: true},                                          // 747 compression
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4993}}},           // 748 valuesMap
	{Rule: 374, Stop: true},                                          // 749 valuesMap
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5008}}},           // 750 valueItem
	{Rule: 375, Stop: true},                                          // 751 valueItem
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5012}}},           // 752 conflictTarget
	{Rule: 376, Stop: true},                                          // 753 conflictTarget
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5026}}},           // 754 maxBatch
	{Rule: 377, Stop: true},                                          // 755 maxBatch
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5031}}},           // 756 commitPolicy
	{Rule: 378, Stop: true},                                          // 757 commitPolicy
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5038}}},           // 758 httpSink
	{Rule: 379, Stop: true},                                          // 759 httpSink
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5049}}},           // 760 method
	{Rule: 380, Stop: true},                                          // 761 method
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5052}}},           // 762 requestMode
	{Rule: 381, Stop: true},                                          // 763 requestMode
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 5056}}},           // 764 clientSink
	{Rule: 382, Stop: true},                                          // 765 clientSink
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 5066}}},           // 766 derivedSink
	{Rule: 383, Stop: true},                                          // 767 derivedSink
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 5074}}},           // 768 clientBatch
	{Rule: 384, Stop: true},                                          // 769 clientBatch
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5082}}},           // 770 alterEmitter
	{Rule: 385, Stop: true},                                          // 771 alterEmitter
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5124}}},           // 772 emitterOperation
	{Rule: 386, Stop: true},                                          // 773 emitterOperation
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5131}}},           // 774 anySinkMode
	{Rule: 387, Stop: true},                                          // 775 anySinkMode
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5133}}},           // 776 word
	{Rule: 388, Stop: true},                                          // 777 word
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5135}}},           // 778 name
	{Rule: 389, Stop: true},                                          // 779 name
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5137}}},           // 780 relayName
	{Rule: 390, Stop: true},                                          // 781 relayName
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 5139}}},           // 782 ident
	{Rule: 391, Stop: true},                                          // 783 ident
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 5141}}},           // 784 instantWord
	{Rule: 392, Stop: true},                                          // 785 instantWord
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 5143}}},           // 786 freshName
	{Rule: 393, Stop: true},                                          // 787 freshName
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 5145}}},           // 788 freshRelay
	{Rule: 394, Stop: true},                                          // 789 freshRelay
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 5147}}},           // 790 freshField
	{Rule: 395, Stop: true},                                          // 791 freshField
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 5149}}},           // 792 field
	{Rule: 396, Stop: true},                                          // 793 field
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 5151}}},           // 794 schemaRef
	{Rule: 397, Stop: true},                                          // 795 schemaRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 5153}}},           // 796 jsonWireSchemaRef
	{Rule: 398, Stop: true},                                          // 797 jsonWireSchemaRef
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 5155}}},           // 798 cborWireSchemaRef
	{Rule: 399, Stop: true},                                          // 799 cborWireSchemaRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 5157}}},           // 800 avroWireSchemaRef
	{Rule: 400, Stop: true},                                          // 801 avroWireSchemaRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 5159}}},           // 802 codecRef
	{Rule: 401, Stop: true},                                          // 803 codecRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 5161}}},           // 804 resourceRef
	{Rule: 402, Stop: true},                                          // 805 resourceRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 5163}}},           // 806 clientRef
	{Rule: 403, Stop: true},                                          // 807 clientRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 5165}}},           // 808 vhostRef
	{Rule: 404, Stop: true},                                          // 809 vhostRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 5167}}},           // 810 endpointRef
	{Rule: 405, Stop: true},                                          // 811 endpointRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 5169}}},           // 812 signalingRef
	{Rule: 406, Stop: true},                                          // 813 signalingRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 5171}}},           // 814 branchRef
	{Rule: 407, Stop: true},                                          // 815 branchRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 5173}}},           // 816 relayRef
	{Rule: 408, Stop: true},                                          // 817 relayRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 5175}}},           // 818 ingestorRef
	{Rule: 409, Stop: true},                                          // 819 ingestorRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 5177}}},           // 820 reingestorRef
	{Rule: 410, Stop: true},                                          // 821 reingestorRef
	{Rule: 411, Edges: []Edge{{Kind: Step, Target: 5179}}},           // 822 junctionRef
	{Rule: 411, Stop: true},                                          // 823 junctionRef
	{Rule: 412, Edges: []Edge{{Kind: Step, Target: 5181}}},           // 824 deduplicatorRef
	{Rule: 412, Stop: true},                                          // 825 deduplicatorRef
	{Rule: 413, Edges: []Edge{{Kind: Step, Target: 5183}}},           // 826 reordererRef
	{Rule: 413, Stop: true},                                          // 827 reordererRef
	{Rule: 414, Edges: []Edge{{Kind: Step, Target: 5185}}},           // 828 windowRef
	{Rule: 414, Stop: true},                                          // 829 windowRef
	{Rule: 415, Edges: []Edge{{Kind: Step, Target: 5187}}},           // 830 correlatorRef
	{Rule: 415, Stop: true},                                          // 831 correlatorRef
	{Rule: 416, Edges: []Edge{{Kind: Step, Target: 5189}}},           // 832 joinRef
	{Rule: 416, Stop: true},                                          // 833 joinRef
	{Rule: 417, Edges: []Edge{{Kind: Step, Target: 5191}}},           // 834 inferencerRef
	{Rule: 417, Stop: true},                                          // 835 inferencerRef
	{Rule: 418, Edges: []Edge{{Kind: Step, Target: 5193}}},           // 836 wasmRef
	{Rule: 418, Stop: true},                                          // 837 wasmRef
	{Rule: 419, Edges: []Edge{{Kind: Step, Target: 5195}}},           // 838 generatorRef
	{Rule: 419, Stop: true},                                          // 839 generatorRef
	{Rule: 420, Edges: []Edge{{Kind: Step, Target: 5197}}},           // 840 emitterRef
	{Rule: 420, Stop: true},                                          // 841 emitterRef
	{Rule: 421, Edges: []Edge{{Kind: Step, Target: 5199}}},           // 842 placementRef
	{Rule: 421, Stop: true},                                          // 843 placementRef
	{Rule: 422, Edges: []Edge{{Kind: Step, Target: 5201}}},           // 844 hashMapRef
	{Rule: 422, Stop: true},                                          // 845 hashMapRef
	{Rule: 423, Edges: []Edge{{Kind: Step, Target: 5203}}},           // 846 udfRef
	{Rule: 423, Stop: true},                                          // 847 udfRef
	{Rule: 424, Edges: []Edge{{Kind: Step, Target: 5205}}},           // 848 nodeMember
	{Rule: 424, Stop: true},                                          // 849 nodeMember
	{Rule: 425, Edges: []Edge{{Kind: Step, Target: 5207}}},           // 850 domainRef
	{Rule: 425, Stop: true},                                          // 851 domainRef
	{Rule: 426, Edges: []Edge{{Kind: Step, Target: 5209}}},           // 852 userRef
	{Rule: 426, Stop: true},                                          // 853 userRef
	{Rule: 427, Edges: []Edge{{Kind: Step, Target: 5211}}},           // 854 tokenRef
	{Rule: 427, Stop: true},                                          // 855 tokenRef
	{Rule: 428, Edges: []Edge{{Kind: Step, Target: 5213}}},           // 856 subscriptionRef
	{Rule: 428, Stop: true},                                          // 857 subscriptionRef
	{Rule: 429, Edges: []Edge{{Kind: Step, Target: 5215}}},           // 858 nodeRef
	{Rule: 429, Stop: true},                                          // 859 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 861, Callee: 2}}},   // 860 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 862, Set: 0}}},    // 861 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 862 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 864, Callee: 139}}}, // 863 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 865, Set: 0}}},    // 864 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 865 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 3}}},   // 866 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 6}}},   // 867 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 108}}}, // 868 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 110}}}, // 869 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 113}}}, // 870 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 13}}},  // 871 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 17}}},  // 872 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 130}}}, // 873 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 131}}}, // 874 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 132}}}, // 875 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 133}}}, // 876 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 134}}}, // 877 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 107}}}, // 878 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 135}}}, // 879 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 68}}},  // 880 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 69}}},  // 881 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 273}}}, // 882 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 335}}}, // 883 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 102}}}, // 884 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 119}}}, // 885 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 120}}}, // 886 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 121}}}, // 887 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 124}}}, // 888 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 123}}}, // 889 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 136}}}, // 890 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 137}}}, // 891 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 22}}},  // 892 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 895, Callee: 23}}},  // 893 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 866}, {Kind: Step, Target: 867}, {Kind: Step, Target: 868}, {Kind: Step, Target: 869}, {Kind: Step, Target: 870}, {Kind: Step, Target: 871}, {Kind: Step, Target: 872}, {Kind: Step, Target: 873}, {Kind: Step, Target: 874}, {Kind: Step, Target: 875}, {Kind: Step, Target: 876}, {Kind: Step, Target: 877}, {Kind: Step, Target: 878}, {Kind: Step, Target: 879}, {Kind: Step, Target: 880}, {Kind: Step, Target: 881}, {Kind: Step, Target: 882}, {Kind: Step, Target: 883}, {Kind: Step, Target: 884}, {Kind: Step, Target: 885}, {Kind: Step, Target: 886}, {Kind: Step, Target: 887}, {Kind: Step, Target: 888}, {Kind: Step, Target: 889}, {Kind: Step, Target: 890}, {Kind: Step, Target: 891}, {Kind: Step, Target: 892}, {Kind: Step, Target: 893}}}, // 894 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 895 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 904, Set: 1}}},                                             // 896 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 900, Callee: 159}}},                                          // 897 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 900, Callee: 161}}},                                          // 898 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 897}, {Kind: Step, Target: 898}, {Kind: Step, Target: 900}}}, // 899 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 901}}},                                                       // 900 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 905, Callee: 4}}},                                            // 901 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 905, Callee: 105}}},                                          // 902 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 905, Callee: 26}}},                                           // 903 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 899}, {Kind: Step, Target: 902}, {Kind: Step, Target: 903}}}, // 904 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 905 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 7}}},                                            // 906 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 18}}},                                           // 907 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 29}}},                                           // 908 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 38}}},                                           // 909 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 50}}},                                           // 910 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 93}}},                                           // 911 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 71}}},                                           // 912 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 73}}},                                           // 913 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 78}}},                                           // 914 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 84}}},                                           // 915 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 89}}},                                           // 916 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 280}}},                                          // 917 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 920, Callee: 162}}},                                          // 918 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 918}, {Kind: Step, Target: 920}}},                            // 919 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 921}}},                                                       // 920 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 5}}},                                            // 921 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 277}}},                                          // 922 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 66}}},                                           // 923 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 96}}},                                           // 924 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 101}}},                                          // 925 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 103}}},                                          // 926 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 906}, {Kind: Step, Target: 907}, {Kind: Step, Target: 908}, {Kind: Step, Target: 909}, {Kind: Step, Target: 910}, {Kind: Step, Target: 911}, {Kind: Step, Target: 912}, {Kind: Step, Target: 913}, {Kind: Step, Target: 914}, {Kind: Step, Target: 915}, {Kind: Step, Target: 916}, {Kind: Step, Target: 917}, {Kind: Step, Target: 919}, {Kind: Step, Target: 922}, {Kind: Step, Target: 923}, {Kind: Step, Target: 924}, {Kind: Step, Target: 925}, {Kind: Step, Target: 926}}}, // 927 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 928 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 940, Callee: 215}}}, // 929 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 940, Callee: 220}}}, // 930 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 940, Callee: 223}}}, // 931 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 940, Callee: 226}}}, // 932 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 940, Callee: 234}}}, // 933 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 940, Callee: 253}}}, // 934 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 940, Callee: 255}}}, // 935 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 940, Callee: 266}}}, // 936 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 940, Callee: 270}}}, // 937 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 940, Callee: 336}}}, // 938 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 929}, {Kind: Step, Target: 930}, {Kind: Step, Target: 931}, {Kind: Step, Target: 932}, {Kind: Step, Target: 933}, {Kind: Step, Target: 934}, {Kind: Step, Target: 935}, {Kind: Step, Target: 936}, {Kind: Step, Target: 937}, {Kind: Step, Target: 938}}}, // 939 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 940 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 957, Set: 2}}},    // 941 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 11}}},  // 942 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 12}}},  // 943 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 36}}},  // 944 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 46}}},  // 945 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 87}}},  // 946 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 91}}},  // 947 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 333}}}, // 948 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 216}}}, // 949 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 229}}}, // 950 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 230}}}, // 951 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 232}}}, // 952 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 278}}}, // 953 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 385}}}, // 954 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 99}}},  // 955 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 958, Callee: 19}}},  // 956 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 942}, {Kind: Step, Target: 943}, {Kind: Step, Target: 944}, {Kind: Step, Target: 945}, {Kind: Step, Target: 946}, {Kind: Step, Target: 947}, {Kind: Step, Target: 948}, {Kind: Step, Target: 949}, {Kind: Step, Target: 950}, {Kind: Step, Target: 951}, {Kind: Step, Target: 952}, {Kind: Step, Target: 953}, {Kind: Step, Target: 954}, {Kind: Step, Target: 955}, {Kind: Step, Target: 956}}}, // 957 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 958 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 961, Set: 3}}},                                                                             // 959 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 959}, {Kind: Step, Target: 961}}},                                                            // 960 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 962}}},                                                                                       // 961 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 963, Set: 4}}},                                                                             // 962 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 966, Callee: 393}}},                                                                          // 963 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 966, Callee: 8}}},                                                                            // 964 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 960}, {Kind: Step, Target: 964}}},                                                            // 965 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 968}}},                                                                                       // 966 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 969, Callee: 9}}},                                                                            // 967 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 967}, {Kind: Step, Target: 969}}},                                                            // 968 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 969 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 971, Set: 5}}},                                                                             // 970 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 972, Set: 4}}},                                                                             // 971 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 973, Callee: 393}}},                                                                          // 972 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 974, Set: 6}}},                                                                             // 973 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 975, Set: 7}}},                                                                             // 974 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 976, Callee: 165}}},                                                                          // 975 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 977, Set: 8}}},                                                                             // 976 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 978, Callee: 165}}},                                                                          // 977 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 978 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 980, Set: 9}}},                                                                             // 979 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 981, Callee: 10}}},                                                                           // 980 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 981 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 983, Set: 10}}},                                                                           // 982 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 990, Set: 11}}},                                                                           // 983 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 985, Set: 12}}},                                                                           // 984 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 990, Set: 11}}},                                                                           // 985 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 990, Set: 13}}},                                                                           // 986 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 988, Set: 14}}},                                                                           // 987 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 990, Set: 15}}},                                                                           // 988 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 982}, {Kind: Step, Target: 984}, {Kind: Step, Target: 986}, {Kind: Step, Target: 987}}},     // 989 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 990 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 992, Set: 4}}},                                                                            // 991 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 993, Set: 16}}},                                                                           // 992 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 994, Set: 9}}},                                                                            // 993 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 995, Callee: 10}}},                                                                          // 994 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 995 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 997, Set: 4}}},                                                                            // 996 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 998, Set: 16}}},                                                                           // 997 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 999, Set: 17}}},                                                                           // 998 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1000, Set: 18}}},                                                                          // 999 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 1000 setDomainText
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 19}}},                                                                          // 1001 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 1005, Set: 20}}},                                                                          // 1002 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 1005, Callee: 14}}},                                                                         // 1003 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 1002}, {Kind: Step, Target: 1003}, {Kind: Step, Target: 1005}}},                             // 1004 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 1005 startDomain
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 1009, Set: 21}}},                                                                          // 1006 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 1010, Set: 22}}},                                                                          // 1007 startAt
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 1010, Callee: 15}}},                                                                         // 1008 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1007}, {Kind: Step, Target: 1008}}},                                                         // 1009 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1012}}},                                                                                     // 1010 startAt
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 1013, Callee: 16}}},                                                                         // 1011 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1011}, {Kind: Step, Target: 1013}}},                                                         // 1012 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 1013 startAt
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 1017, Set: 18}}},                                                                          // 1014 instant
	{Rule: 15, Edges: []Edge{{Kind: Call, Target: 1017, Callee: 392}}},                                                                        // 1015 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 1014}, {Kind: Step, Target: 1015}}},                                                         // 1016 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 1017 instant
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1019, Set: 23}}},                                                                          // 1018 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1020, Set: 24}}},                                                                          // 1019 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1021, Set: 25}}},                                                                          // 1020 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 1021 timeRate
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 1023, Set: 26}}},                                                                          // 1022 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 1023 stopDomain
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1025, Set: 27}}},                                                                          // 1024 createUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 1026, Callee: 393}}},                                                                        // 1025 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1027, Set: 6}}},                                                                           // 1026 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 28}}},                                                                          // 1027 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1029, Set: 18}}},                                                                          // 1028 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 1029 createUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1031, Set: 27}}},                                                                          // 1030 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 1032, Callee: 426}}},                                                                        // 1031 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1033, Set: 16}}},                                                                          // 1032 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1034, Set: 28}}},                                                                          // 1033 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1035, Set: 18}}},                                                                          // 1034 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 1035 alterUser
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 4}}},                                                                           // 1036 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1039, Callee: 160}}},                                                                        // 1037 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1037}, {Kind: Step, Target: 1039}}},                                                         // 1038 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1040}}},                                                                                     // 1039 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1041, Callee: 425}}},                                                                        // 1040 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 1041 dropDomain
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 1044, Set: 27}}},                                                                          // 1042 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1045, Callee: 160}}},                                                                        // 1043 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1043}, {Kind: Step, Target: 1045}}},                                                         // 1044 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1046}}},                                                                                     // 1045 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1047, Callee: 426}}},                                                                        // 1046 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 1047 dropUser
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1049, Set: 29}}},                                                                          // 1048 grant
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1050, Callee: 24}}},                                                                         // 1049 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 30}}},                                                                          // 1050 grant
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1052, Callee: 426}}},                                                                        // 1051 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 1052 grant
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1054, Set: 31}}},                                                                          // 1053 revoke
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 1055, Callee: 24}}},                                                                         // 1054 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1056, Set: 32}}},                                                                          // 1055 revoke
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 1057, Callee: 426}}},                                                                        // 1056 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 1057 revoke
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1059, Set: 33}}},                                                                          // 1058 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1063, Set: 34}}},                                                                          // 1059 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1064, Set: 35}}},                                                                          // 1060 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1062, Set: 4}}},                                                                           // 1061 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 1064, Callee: 425}}},                                                                        // 1062 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1060}, {Kind: Step, Target: 1061}}},                                                         // 1063 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 1064 scopedRight
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 36}}},                                                                          // 1065 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1068, Callee: 28}}},                                                                         // 1066 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1066}, {Kind: Step, Target: 1068}}},                                                         // 1067 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 1068 showGrants
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1070, Set: 37}}},                                                                          // 1069 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1072, Callee: 393}}},                                                                        // 1070 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1073, Callee: 28}}},                                                                         // 1071 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1071}, {Kind: Step, Target: 1073}}},                                                         // 1072 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1074}}},                                                                                     // 1073 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1075, Set: 38}}},                                                                          // 1074 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1076, Set: 39}}},                                                                          // 1075 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1077, Callee: 165}}},                                                                        // 1076 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 1077 createToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 37}}},                                                                          // 1078 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1081, Callee: 160}}},                                                                        // 1079 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1079}, {Kind: Step, Target: 1081}}},                                                         // 1080 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1082}}},                                                                                     // 1081 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1084, Callee: 427}}},                                                                        // 1082 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1085, Callee: 28}}},                                                                         // 1083 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1083}, {Kind: Step, Target: 1085}}},                                                         // 1084 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 1085 dropToken
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 1087, Set: 40}}},                                                                          // 1086 forUser
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1088, Callee: 426}}},                                                                        // 1087 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 1088 forUser
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1090, Set: 41}}},                                                                          // 1089 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1091, Callee: 393}}},                                                                        // 1090 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1092, Callee: 30}}},                                                                         // 1091 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1092 createSchema
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1094, Set: 42}}},                                                                          // 1093 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1099, Callee: 31}}},                                                                         // 1094 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1096, Set: 43}}},                                                                          // 1095 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1098, Callee: 31}}},                                                                         // 1096 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1095}}},                                                                                     // 1097 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1101}}},                                                                                     // 1098 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1097}, {Kind: Step, Target: 1100}}},                                                         // 1099 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1103}}},                                                                                     // 1100 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1099}}},                                                                                     // 1101 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1104, Set: 43}}},                                                                          // 1102 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1102}, {Kind: Step, Target: 1104}}},                                                         // 1103 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1105}}},                                                                                     // 1104 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1106, Set: 44}}},                                                                          // 1105 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1106 fieldList
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1108, Callee: 395}}},                                                                        // 1107 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1109, Callee: 33}}},                                                                         // 1108 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1110, Callee: 32}}},                                                                         // 1109 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1110 schemaField
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1113, Set: 45}}},                                                                          // 1111 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1114, Set: 46}}},                                                                          // 1112 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1112}, {Kind: Step, Target: 1114}}},                                                         // 1113 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1121}}},                                                                                     // 1114 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1117, Set: 46}}},                                                                          // 1115 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1118, Set: 45}}},                                                                          // 1116 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1116}, {Kind: Step, Target: 1118}}},                                                         // 1117 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1121}}},                                                                                     // 1118 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1121}}},                                                                                     // 1119 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1111}, {Kind: Step, Target: 1115}, {Kind: Step, Target: 1119}}},                             // 1120 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1121 fieldModifiers
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1140, Callee: 34}}},                                                                         // 1122 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1124, Set: 47}}},                                                                          // 1123 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1125, Set: 48}}},                                                                          // 1124 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1128, Callee: 33}}},                                                                         // 1125 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1127, Set: 43}}},                                                                          // 1126 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1129, Callee: 35}}},                                                                         // 1127 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1126}}},                                                                                     // 1128 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1130}}},                                                                                     // 1129 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1128}, {Kind: Step, Target: 1131}}},                                                         // 1130 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1132}}},                                                                                     // 1131 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1133, Set: 49}}},                                                                          // 1132 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1140}}},                                                                                     // 1133 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1135, Set: 50}}},                                                                          // 1134 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1136, Set: 48}}},                                                                          // 1135 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1137, Callee: 33}}},                                                                         // 1136 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1138, Set: 49}}},                                                                          // 1137 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1140}}},                                                                                     // 1138 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1122}, {Kind: Step, Target: 1123}, {Kind: Step, Target: 1134}}},                             // 1139 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1140 nervixType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1142, Set: 51}}},                                                                          // 1141 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1142 scalarType
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1144, Set: 25}}},                                                                          // 1143 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1144 dimension
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1146, Set: 41}}},                                                                          // 1145 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1147, Callee: 397}}},                                                                        // 1146 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1152, Callee: 37}}},                                                                         // 1147 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1149, Set: 43}}},                                                                          // 1148 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 37}}},                                                                         // 1149 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1148}}},                                                                                     // 1150 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1154}}},                                                                                     // 1151 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1150}, {Kind: Step, Target: 1153}}},                                                         // 1152 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1156}}},                                                                                     // 1153 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1152}}},                                                                                     // 1154 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1157, Set: 43}}},                                                                          // 1155 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1155}, {Kind: Step, Target: 1157}}},                                                         // 1156 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1157 alterSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1159, Set: 52}}},                                                                          // 1158 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1160, Set: 53}}},                                                                          // 1159 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1181, Callee: 31}}},                                                                         // 1160 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1162, Set: 54}}},                                                                          // 1161 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1163, Set: 53}}},                                                                          // 1162 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1181, Callee: 396}}},                                                                        // 1163 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1165, Set: 55}}},                                                                          // 1164 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1166, Set: 53}}},                                                                          // 1165 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1167, Callee: 396}}},                                                                        // 1166 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1168, Set: 30}}},                                                                          // 1167 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1169, Callee: 395}}},                                                                        // 1168 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1181}}},                                                                                     // 1169 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1171, Set: 2}}},                                                                           // 1170 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1172, Set: 53}}},                                                                          // 1171 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1178, Callee: 396}}},                                                                        // 1172 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 16}}},                                                                          // 1173 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1175, Set: 56}}},                                                                          // 1174 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1179, Callee: 33}}},                                                                         // 1175 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 57}}},                                                                          // 1176 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 58}}},                                                                          // 1177 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1173}, {Kind: Step, Target: 1176}}},                                                         // 1178 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1181}}},                                                                                     // 1179 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1158}, {Kind: Step, Target: 1161}, {Kind: Step, Target: 1164}, {Kind: Step, Target: 1170}}}, // 1180 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1181 schemaOperation
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1219, Set: 59}}},                                                                          // 1182 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1184, Set: 60}}},                                                                          // 1183 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1185, Set: 41}}},                                                                          // 1184 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1186, Callee: 393}}},                                                                        // 1185 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1187, Callee: 39}}},                                                                         // 1186 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1188, Set: 42}}},                                                                          // 1187 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1193, Callee: 40}}},                                                                         // 1188 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1190, Set: 43}}},                                                                          // 1189 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1192, Callee: 40}}},                                                                         // 1190 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1189}}},                                                                                     // 1191 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1195}}},                                                                                     // 1192 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1191}, {Kind: Step, Target: 1194}}},                                                         // 1193 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1197}}},                                                                                     // 1194 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1193}}},                                                                                     // 1195 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1198, Set: 43}}},                                                                          // 1196 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1196}, {Kind: Step, Target: 1198}}},                                                         // 1197 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1199}}},                                                                                     // 1198 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1200, Set: 44}}},                                                                          // 1199 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1220}}},                                                                                     // 1200 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1202, Set: 61}}},                                                                          // 1201 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1203, Set: 41}}},                                                                          // 1202 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1204, Callee: 393}}},                                                                        // 1203 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1205, Callee: 39}}},                                                                         // 1204 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1206, Set: 42}}},                                                                          // 1205 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1211, Callee: 43}}},                                                                         // 1206 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1208, Set: 43}}},                                                                          // 1207 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1210, Callee: 43}}},                                                                         // 1208 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1207}}},                                                                                     // 1209 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1213}}},                                                                                     // 1210 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1209}, {Kind: Step, Target: 1212}}},                                                         // 1211 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1215}}},                                                                                     // 1212 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1211}}},                                                                                     // 1213 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1216, Set: 43}}},                                                                          // 1214 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1214}, {Kind: Step, Target: 1216}}},                                                         // 1215 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1217}}},                                                                                     // 1216 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1218, Set: 44}}},                                                                          // 1217 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1220}}},                                                                                     // 1218 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1183}, {Kind: Step, Target: 1201}}},                                                         // 1219 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1220 createWireSchema
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1222, Set: 62}}},                                                                          // 1221 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1223, Set: 63}}},                                                                          // 1222 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1223 wireMode
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1225, Callee: 395}}},                                                                        // 1224 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1227, Callee: 42}}},                                                                         // 1225 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1228, Set: 45}}},                                                                          // 1226 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1226}, {Kind: Step, Target: 1228}}},                                                         // 1227 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1230}}},                                                                                     // 1228 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1231, Callee: 41}}},                                                                         // 1229 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1229}, {Kind: Step, Target: 1231}}},                                                         // 1230 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1231 jsonField
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1237, Callee: 44}}},                                                                         // 1232 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 64}}},                                                                          // 1233 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1237, Set: 18}}},                                                                          // 1234 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1237, Set: 65}}},                                                                          // 1235 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1232}, {Kind: Step, Target: 1233}, {Kind: Step, Target: 1235}}},                             // 1236 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1237 fieldPlace
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1239, Set: 66}}},                                                                          // 1238 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1239 jsonType
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1241, Callee: 395}}},                                                                        // 1240 avroField
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1243, Callee: 45}}},                                                                         // 1241 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1244, Set: 45}}},                                                                          // 1242 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1242}, {Kind: Step, Target: 1244}}},                                                         // 1243 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1246}}},                                                                                     // 1244 avroField
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1247, Callee: 44}}},                                                                         // 1245 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1245}, {Kind: Step, Target: 1247}}},                                                         // 1246 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1247 avroField
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1249, Set: 67}}},                                                                          // 1248 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1250, Set: 18}}},                                                                          // 1249 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1250 named
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1252, Set: 68}}},                                                                          // 1251 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1252 avroType
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1296, Set: 59}}},                                                                          // 1253 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1255, Set: 69}}},                                                                          // 1254 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1256, Set: 41}}},                                                                          // 1255 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1257, Callee: 398}}},                                                                        // 1256 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1262, Callee: 47}}},                                                                         // 1257 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 43}}},                                                                          // 1258 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1261, Callee: 47}}},                                                                         // 1259 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1258}}},                                                                                     // 1260 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1264}}},                                                                                     // 1261 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1260}, {Kind: Step, Target: 1263}}},                                                         // 1262 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1266}}},                                                                                     // 1263 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1262}}},                                                                                     // 1264 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1267, Set: 43}}},                                                                          // 1265 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1265}, {Kind: Step, Target: 1267}}},                                                         // 1266 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1297}}},                                                                                     // 1267 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1269, Set: 70}}},                                                                          // 1268 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1270, Set: 41}}},                                                                          // 1269 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1271, Callee: 399}}},                                                                        // 1270 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1276, Callee: 47}}},                                                                         // 1271 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1273, Set: 43}}},                                                                          // 1272 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1275, Callee: 47}}},                                                                         // 1273 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1272}}},                                                                                     // 1274 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1278}}},                                                                                     // 1275 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1274}, {Kind: Step, Target: 1277}}},                                                         // 1276 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1280}}},                                                                                     // 1277 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1276}}},                                                                                     // 1278 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1281, Set: 43}}},                                                                          // 1279 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1279}, {Kind: Step, Target: 1281}}},                                                         // 1280 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1297}}},                                                                                     // 1281 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1283, Set: 61}}},                                                                          // 1282 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1284, Set: 41}}},                                                                          // 1283 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1285, Callee: 400}}},                                                                        // 1284 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1290, Callee: 48}}},                                                                         // 1285 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1287, Set: 43}}},                                                                          // 1286 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1289, Callee: 48}}},                                                                         // 1287 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1286}}},                                                                                     // 1288 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1292}}},                                                                                     // 1289 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1288}, {Kind: Step, Target: 1291}}},                                                         // 1290 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1294}}},                                                                                     // 1291 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1290}}},                                                                                     // 1292 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1295, Set: 43}}},                                                                          // 1293 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1293}, {Kind: Step, Target: 1295}}},                                                         // 1294 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1297}}},                                                                                     // 1295 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1254}, {Kind: Step, Target: 1268}, {Kind: Step, Target: 1282}}},                             // 1296 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1297 alterWireSchema
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1310, Callee: 49}}},                                                                         // 1298 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1300, Set: 52}}},                                                                          // 1299 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1301, Set: 53}}},                                                                          // 1300 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1310, Callee: 40}}},                                                                         // 1301 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1303, Set: 2}}},                                                                           // 1302 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1304, Set: 53}}},                                                                          // 1303 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1305, Callee: 396}}},                                                                        // 1304 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1306, Set: 16}}},                                                                          // 1305 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1307, Set: 56}}},                                                                          // 1306 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1308, Callee: 42}}},                                                                         // 1307 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1310}}},                                                                                     // 1308 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1298}, {Kind: Step, Target: 1299}, {Kind: Step, Target: 1302}}},                             // 1309 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1310 jsonWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1323, Callee: 49}}},                                                                         // 1311 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1313, Set: 52}}},                                                                          // 1312 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 53}}},                                                                          // 1313 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1323, Callee: 43}}},                                                                         // 1314 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1316, Set: 2}}},                                                                           // 1315 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1317, Set: 53}}},                                                                          // 1316 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1318, Callee: 396}}},                                                                        // 1317 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1319, Set: 16}}},                                                                          // 1318 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 56}}},                                                                          // 1319 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1321, Callee: 45}}},                                                                         // 1320 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1323}}},                                                                                     // 1321 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1311}, {Kind: Step, Target: 1312}, {Kind: Step, Target: 1315}}},                             // 1322 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1323 avroWireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1346, Callee: 39}}},                                                                         // 1324 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1326, Set: 54}}},                                                                          // 1325 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1327, Set: 53}}},                                                                          // 1326 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1346, Callee: 396}}},                                                                        // 1327 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1329, Set: 55}}},                                                                          // 1328 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1330, Set: 53}}},                                                                          // 1329 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1331, Callee: 396}}},                                                                        // 1330 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1332, Set: 30}}},                                                                          // 1331 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1333, Callee: 395}}},                                                                        // 1332 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1346}}},                                                                                     // 1333 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1335, Set: 2}}},                                                                           // 1334 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1336, Set: 53}}},                                                                          // 1335 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1343, Callee: 396}}},                                                                        // 1336 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1338, Set: 57}}},                                                                          // 1337 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1344, Set: 45}}},                                                                          // 1338 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1340, Set: 16}}},                                                                          // 1339 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1344, Callee: 44}}},                                                                         // 1340 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1342, Set: 54}}},                                                                          // 1341 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1344, Set: 67}}},                                                                          // 1342 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1337}, {Kind: Step, Target: 1339}, {Kind: Step, Target: 1341}}},                             // 1343 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1346}}},                                                                                     // 1344 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1324}, {Kind: Step, Target: 1325}, {Kind: Step, Target: 1328}, {Kind: Step, Target: 1334}}}, // 1345 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                                                       // 1346 wireOperation
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 71}}},                                                                          // 1347 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1349, Callee: 393}}},                                                                        // 1348 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1357, Set: 32}}},                                                                          // 1349 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1358, Callee: 51}}},                                                                         // 1350 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1358, Callee: 52}}},                                                                         // 1351 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1358, Callee: 53}}},                                                                         // 1352 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1358, Callee: 54}}},                                                                         // 1353 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1358, Callee: 55}}},                                                                         // 1354 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1358, Callee: 56}}},                                                                         // 1355 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1358, Callee: 57}}},                                                                         // 1356 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1350}, {Kind: Step, Target: 1351}, {Kind: Step, Target: 1352}, {Kind: Step, Target: 1353}, {Kind: Step, Target: 1354}, {Kind: Step, Target: 1355}, {Kind: Step, Target: 1356}}}, // 1357 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                                                      // 1358 createCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1360, Set: 59}}},                                                                          // 1359 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1361, Set: 69}}},                                                                          // 1360 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1362, Set: 41}}},                                                                          // 1361 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1363, Callee: 398}}},                                                                        // 1362 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1364, Set: 30}}},                                                                          // 1363 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1365, Set: 41}}},                                                                          // 1364 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1367, Callee: 397}}},                                                                        // 1365 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1368, Callee: 63}}},                                                                         // 1366 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1366}, {Kind: Step, Target: 1368}}},                                                         // 1367 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                                                      // 1368 jsonCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1370, Set: 59}}},                                                                          // 1369 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1371, Set: 70}}},                                                                          // 1370 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1372, Set: 41}}},                                                                          // 1371 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1373, Callee: 399}}},                                                                        // 1372 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1374, Set: 30}}},                                                                          // 1373 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 41}}},                                                                          // 1374 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1377, Callee: 397}}},                                                                        // 1375 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1378, Callee: 63}}},                                                                         // 1376 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1376}, {Kind: Step, Target: 1378}}},                                                         // 1377 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                                                      // 1378 cborCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1380, Set: 59}}},                                                                          // 1379 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1381, Set: 61}}},                                                                          // 1380 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1382, Set: 41}}},                                                                          // 1381 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1383, Callee: 400}}},                                                                        // 1382 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1384, Set: 30}}},                                                                          // 1383 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1385, Set: 41}}},                                                                          // 1384 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1387, Callee: 397}}},                                                                        // 1385 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1388, Callee: 63}}},                                                                         // 1386 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1386}, {Kind: Step, Target: 1388}}},                                                         // 1387 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                                                      // 1388 avroCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1390, Set: 72}}},                                                                          // 1389 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 30}}},                                                                          // 1390 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 41}}},                                                                          // 1391 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1393, Callee: 397}}},                                                                        // 1392 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1395, Callee: 59}}},                                                                         // 1393 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1396, Callee: 63}}},                                                                         // 1394 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1394}, {Kind: Step, Target: 1396}}},                                                         // 1395 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                                                      // 1396 jaqCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1398, Set: 73}}},                                                                          // 1397 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1399, Set: 74}}},                                                                          // 1398 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1400, Callee: 171}}},                                                                        // 1399 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1401, Callee: 176}}},                                                                        // 1400 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1402, Set: 75}}},                                                                          // 1401 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1403, Set: 18}}},                                                                          // 1402 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1404, Set: 30}}},                                                                          // 1403 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1405, Set: 41}}},                                                                          // 1404 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1406, Callee: 397}}},                                                                        // 1405 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1408, Callee: 59}}},                                                                         // 1406 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1409, Callee: 63}}},                                                                         // 1407 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1407}, {Kind: Step, Target: 1409}}},                                                         // 1408 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                                                      // 1409 protobufCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1411, Set: 76}}},                                                                          // 1410 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1412, Set: 30}}},                                                                          // 1411 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1413, Set: 41}}},                                                                          // 1412 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1414, Callee: 397}}},                                                                        // 1413 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                                                      // 1414 syslogCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1416, Callee: 58}}},                                                                         // 1415 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 30}}},                                                                          // 1416 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1418, Set: 41}}},                                                                          // 1417 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1420, Callee: 397}}},                                                                        // 1418 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1421, Callee: 63}}},                                                                         // 1419 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1419}, {Kind: Step, Target: 1421}}},                                                         // 1420 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                                                      // 1421 textCodec
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1425, Set: 77}}},                                                                          // 1422 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1424, Set: 78}}},                                                                          // 1423 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1426, Set: 18}}},                                                                          // 1424 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1423}, {Kind: Step, Target: 1426}}},                                                         // 1425 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1429}}},                                                                                     // 1426 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 79}}},                                                                          // 1427 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1430, Set: 80}}},                                                                          // 1428 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1427}, {Kind: Step, Target: 1430}}},                                                         // 1429 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1435}}},                                                                                     // 1430 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1435, Set: 17}}},                                                                          // 1431 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1435, Set: 81}}},                                                                          // 1432 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1435, Set: 82}}},                                                                          // 1433 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1422}, {Kind: Step, Target: 1431}, {Kind: Step, Target: 1432}, {Kind: Step, Target: 1433}}}, // 1434 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                                                      // 1435 textFormat
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1437, Set: 6}}},                                                                           // 1436 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1438, Set: 83}}},                                                                          // 1437 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1444, Set: 84}}},                                                                          // 1438 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1441, Callee: 60}}},                                                                         // 1439 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1442, Callee: 61}}},                                                                         // 1440 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1440}, {Kind: Step, Target: 1442}}},                                                         // 1441 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1445}}},                                                                                     // 1442 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1445, Callee: 61}}},                                                                         // 1443 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1439}, {Kind: Step, Target: 1443}}},                                                         // 1444 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1447}}},                                                                                     // 1445 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1448, Callee: 62}}},                                                                         // 1446 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1446}, {Kind: Step, Target: 1448}}},                                                         // 1447 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                                                      // 1448 codecJaq
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1450, Set: 34}}},                                                                          // 1449 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1451, Set: 85}}},                                                                          // 1450 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1452, Set: 18}}},                                                                          // 1451 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                                                      // 1452 onIngestion
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1454, Set: 34}}},                                                                          // 1453 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 86}}},                                                                          // 1454 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1456, Set: 18}}},                                                                          // 1455 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                                                      // 1456 onEmitting
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 87}}},                                                                          // 1457 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 88}}},                                                                          // 1458 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1460, Callee: 163}}},                                                                        // 1459 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                                                      // 1460 jaqFuel
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 89}}},                                                                          // 1461 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1467, Callee: 64}}},                                                                         // 1462 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1464, Set: 43}}},                                                                          // 1463 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1466, Callee: 64}}},                                                                         // 1464 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1463}}},                                                                                     // 1465 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1469}}},                                                                                     // 1466 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1465}, {Kind: Step, Target: 1468}}},                                                         // 1467 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1471}}},                                                                                     // 1468 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1467}}},                                                                                     // 1469 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1472, Set: 43}}},                                                                          // 1470 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1470}, {Kind: Step, Target: 1472}}},                                                         // 1471 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                                                      // 1472 codecEncode
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1474, Callee: 396}}},                                                                        // 1473 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1475, Set: 90}}},                                                                          // 1474 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1476, Callee: 65}}},                                                                         // 1475 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                                                                                      // 1476 encodeRule
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1484, Set: 91}}},                                                                          // 1477 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1484, Set: 92}}},                                                                          // 1478 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1484, Set: 93}}},                                                                          // 1479 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1484, Set: 94}}},                                                                          // 1480 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1482, Set: 95}}},                                                                          // 1481 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1484, Callee: 164}}},                                                                        // 1482 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1477}, {Kind: Step, Target: 1478}, {Kind: Step, Target: 1479}, {Kind: Step, Target: 1480}, {Kind: Step, Target: 1481}}}, // 1483 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1484 fieldEncoding
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1486, Set: 96}}},                  // 1485 createResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1487, Callee: 393}}},                // 1486 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1487 createResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 96}}},                  // 1488 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1491, Callee: 160}}},                // 1489 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1489}, {Kind: Step, Target: 1491}}}, // 1490 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1492}}},                             // 1491 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1493, Callee: 402}}},                // 1492 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1493 dropResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 97}}},                  // 1494 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1496, Set: 96}}},                  // 1495 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1497, Callee: 402}}},                // 1496 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1498, Set: 98}}},                  // 1497 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1499, Set: 18}}},                  // 1498 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1499 uploadResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1501, Set: 99}}},                  // 1500 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1502, Set: 96}}},                  // 1501 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1503, Callee: 402}}},                // 1502 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1504, Set: 30}}},                  // 1503 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1514, Callee: 172}}},                // 1504 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1506, Set: 40}}},                  // 1505 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1511, Callee: 70}}},                 // 1506 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1508, Set: 43}}},                  // 1507 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1510, Callee: 70}}},                 // 1508 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1507}}},                             // 1509 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1513}}},                             // 1510 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1509}, {Kind: Step, Target: 1512}}}, // 1511 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1515}}},                             // 1512 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1511}}},                             // 1513 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1505}, {Kind: Step, Target: 1515}}}, // 1514 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                              // 1515 rebindResource
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1517, Set: 100}}},                 // 1516 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1534, Callee: 404}}},                // 1517 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1519, Set: 71}}},                  // 1518 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1534, Callee: 401}}},                // 1519 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 101}}},                 // 1520 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1522, Set: 102}}},                 // 1521 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1534, Callee: 406}}},                // 1522 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 103}}},                 // 1523 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1534, Callee: 417}}},                // 1524 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1526, Set: 104}}},                 // 1525 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1527, Set: 105}}},                 // 1526 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1534, Callee: 418}}},                // 1527 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1529, Set: 106}}},                 // 1528 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1530, Set: 107}}},                 // 1529 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1534, Callee: 422}}},                // 1530 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1532, Set: 108}}},                 // 1531 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1534, Callee: 403}}},                // 1532 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1516}, {Kind: Step, Target: 1518}, {Kind: Step, Target: 1520}, {Kind: Step, Target: 1523}, {Kind: Step, Target: 1525}, {Kind: Step, Target: 1528}, {Kind: Step, Target: 1531}}}, // 1533 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1534 rebindUser
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1536, Set: 100}}},                                             // 1535 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1537, Callee: 393}}},                                            // 1536 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1542, Callee: 173}}},                                            // 1537 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 43}}},                                              // 1538 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1541, Callee: 173}}},                                            // 1539 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1538}}},                                                         // 1540 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1544}}},                                                         // 1541 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1540}, {Kind: Step, Target: 1543}}},                             // 1542 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1546}}},                                                         // 1543 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1542}}},                                                         // 1544 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1547, Callee: 72}}},                                             // 1545 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1545}, {Kind: Step, Target: 1547}}},                             // 1546 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1547 createVhost
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1549, Set: 6}}},                                               // 1548 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1550, Set: 109}}},                                             // 1549 withTls
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1552, Callee: 402}}},                                            // 1550 withTls
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1553, Callee: 172}}},                                            // 1551 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1551}, {Kind: Step, Target: 1553}}},                             // 1552 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1553 withTls
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1555, Set: 110}}},                                             // 1554 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1556, Callee: 393}}},                                            // 1555 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1557, Set: 34}}},                                              // 1556 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1558, Callee: 404}}},                                            // 1557 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 64}}},                                              // 1558 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1560, Callee: 77}}},                                             // 1559 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1566, Set: 56}}},                                              // 1560 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1567, Set: 111}}},                                             // 1561 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1564, Set: 112}}},                                             // 1562 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1565, Callee: 76}}},                                             // 1563 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1563}, {Kind: Step, Target: 1565}}},                             // 1564 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1567}}},                                                         // 1565 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1561}, {Kind: Step, Target: 1562}}},                             // 1566 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1569}}},                                                         // 1567 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1570, Callee: 74}}},                                             // 1568 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1568}, {Kind: Step, Target: 1570}}},                             // 1569 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1570 createEndpoint
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1587, Set: 10}}},                                              // 1571 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1582, Set: 37}}},                                              // 1572 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1574, Set: 32}}},                                              // 1573 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1579, Callee: 426}}},                                            // 1574 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1576, Set: 43}}},                                              // 1575 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1578, Callee: 426}}},                                            // 1576 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1575}}},                                                         // 1577 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1581}}},                                                         // 1578 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1577}, {Kind: Step, Target: 1580}}},                             // 1579 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1583}}},                                                         // 1580 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1579}}},                                                         // 1581 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1573}, {Kind: Step, Target: 1583}}},                             // 1582 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1588}}},                                                         // 1583 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1585, Set: 108}}},                                             // 1584 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1588, Set: 113}}},                                             // 1585 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1588, Callee: 75}}},                                             // 1586 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1572}, {Kind: Step, Target: 1584}, {Kind: Step, Target: 1586}}}, // 1587 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1588 requirement
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1590, Set: 114}}},                                             // 1589 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1591, Set: 80}}},                                              // 1590 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1592, Set: 18}}},                                              // 1591 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1593, Set: 115}}},                                             // 1592 signature
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1594, Callee: 169}}},                                            // 1593 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1594 signature
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 6}}},                                               // 1595 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1597, Set: 101}}},                                             // 1596 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1598, Set: 102}}},                                             // 1597 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1599, Callee: 406}}},                                            // 1598 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1599 withSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1601, Set: 18}}},                                              // 1600 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1601 path
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1603, Set: 101}}},                                             // 1602 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 102}}},                                             // 1603 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1605, Callee: 393}}},                                            // 1604 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 116}}},                                             // 1605 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1608, Callee: 79}}},                                             // 1606 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1609, Callee: 82}}},                                             // 1607 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1607}, {Kind: Step, Target: 1609}}},                             // 1608 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1610}}},                                                         // 1609 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1611, Set: 34}}},                                              // 1610 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1614, Set: 117}}},                                             // 1611 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1613, Set: 118}}},                                             // 1612 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 119}}},                                             // 1613 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1612}, {Kind: Step, Target: 1615}}},                             // 1614 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1617}}},                                                         // 1615 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1618, Callee: 80}}},                                             // 1616 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1616}}},                                                         // 1617 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1619}}},                                                         // 1618 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1617}, {Kind: Step, Target: 1620}}},                             // 1619 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1621}}},                                                         // 1620 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1622, Set: 120}}},                                             // 1621 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1623, Callee: 165}}},                                            // 1622 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                                                          // 1623 createSignaling
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 69}}},                                              // 1624 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 121}}},                                             // 1625 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 122}}},                                             // 1626 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 123}}},                                             // 1627 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 70}}},                                              // 1628 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 124}}},                                             // 1629 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1631, Set: 73}}},                                              // 1630 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1632, Set: 74}}},                                              // 1631 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1633, Callee: 171}}},                                            // 1632 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 176}}},                                            // 1633 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1635, Set: 125}}},                                             // 1634 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1636, Set: 75}}},                                              // 1635 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1637, Set: 18}}},                                              // 1636 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1638, Set: 126}}},                                             // 1637 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1639, Set: 75}}},                                              // 1638 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1640, Set: 18}}},                                              // 1639 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1642}}},                                                         // 1640 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1624}, {Kind: Step, Target: 1625}, {Kind: Step, Target: 1626}, {Kind: Step, Target: 1627}, {Kind: Step, Target: 1628}, {Kind: Step, Target: 1629}, {Kind: Step, Target: 1630}}}, // 1641 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1642 signalingFormat
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1644, Set: 125}}},                 // 1643 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1645, Set: 83}}},                  // 1644 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1660, Callee: 83}}},                 // 1645 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1647, Set: 126}}},                 // 1646 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1648, Set: 83}}},                  // 1647 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1650, Callee: 83}}},                 // 1648 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1651, Callee: 82}}},                 // 1649 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1649}, {Kind: Step, Target: 1651}}}, // 1650 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1653}}},                             // 1651 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1654, Callee: 81}}},                 // 1652 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1652}, {Kind: Step, Target: 1654}}}, // 1653 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1657}}},                             // 1654 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1656, Set: 118}}},                 // 1655 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 119}}},                 // 1656 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1655}, {Kind: Step, Target: 1658}}}, // 1657 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1660}}},                             // 1658 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1643}, {Kind: Step, Target: 1646}}}, // 1659 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1660 signalingStep
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1662, Set: 127}}},                 // 1661 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1663, Set: 18}}},                  // 1662 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1663 capture
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1665, Set: 128}}},                 // 1664 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1666, Set: 83}}},                  // 1665 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1667, Callee: 83}}},                 // 1666 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1667 failJaq
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1673, Set: 18}}},                  // 1668 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 43}}},                  // 1669 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 18}}},                  // 1670 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1669}}},                             // 1671 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1675}}},                             // 1672 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1671}, {Kind: Step, Target: 1674}}}, // 1673 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1674 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1673}}},                             // 1675 programs
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1677, Set: 129}}},                 // 1676 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1681, Callee: 393}}},                // 1677 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1679, Set: 41}}},                  // 1678 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1682, Callee: 397}}},                // 1679 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1682, Callee: 30}}},                 // 1680 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1678}, {Kind: Step, Target: 1680}}}, // 1681 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1683}}},                             // 1682 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1684, Set: 130}}},                 // 1683 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1686, Callee: 165}}},                // 1684 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1687, Callee: 85}}},                 // 1685 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1685}, {Kind: Step, Target: 1687}}}, // 1686 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1689}}},                             // 1687 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1690, Callee: 86}}},                 // 1688 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1688}, {Kind: Step, Target: 1690}}}, // 1689 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1690 createBranch
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1692, Set: 131}}},                 // 1691 partitions
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1693, Callee: 163}}},                // 1692 partitions
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1693 partitions
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1695, Set: 87}}},                  // 1694 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1696, Set: 132}}},                 // 1695 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1697, Callee: 163}}},                // 1696 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1698, Set: 133}}},                 // 1697 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 134}}},                 // 1698 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1699 branchLimit
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1701, Set: 129}}},                 // 1700 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1702, Callee: 407}}},                // 1701 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1703, Callee: 88}}},                 // 1702 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1703 alterBranch
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1705, Set: 16}}},                  // 1704 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1706, Callee: 85}}},                 // 1705 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1706 branchOperation
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1708, Set: 135}}},                 // 1707 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1712, Callee: 394}}},                // 1708 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1710, Set: 41}}},                  // 1709 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1713, Callee: 397}}},                // 1710 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1713, Callee: 30}}},                 // 1711 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1709}, {Kind: Step, Target: 1711}}}, // 1712 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1715}}},                             // 1713 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1716, Callee: 184}}},                // 1714 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1714}, {Kind: Step, Target: 1716}}}, // 1715 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1719}}},                             // 1716 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1718, Set: 136}}},                 // 1717 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1720, Callee: 163}}},                // 1718 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1717}, {Kind: Step, Target: 1720}}}, // 1719 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1722}}},                             // 1720 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1723, Callee: 90}}},                 // 1721 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1721}, {Kind: Step, Target: 1723}}}, // 1722 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1723 createRelay
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1725, Set: 6}}},                   // 1724 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 137}}},                 // 1725 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1727, Set: 138}}},                 // 1726 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1728, Set: 139}}},                 // 1727 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1729, Set: 140}}},                 // 1728 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1730, Set: 141}}},                 // 1729 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1730 materializedState
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1732, Set: 135}}},                 // 1731 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1733, Callee: 408}}},                // 1732 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1738, Callee: 92}}},                 // 1733 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1735, Set: 43}}},                  // 1734 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1737, Callee: 92}}},                 // 1735 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1734}}},                             // 1736 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1740}}},                             // 1737 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1736}, {Kind: Step, Target: 1739}}}, // 1738 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1739 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1738}}},                             // 1740 alterRelay
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1742, Set: 16}}},                  // 1741 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1743, Set: 136}}},                 // 1742 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1759, Callee: 163}}},                // 1743 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1745, Set: 16}}},                  // 1744 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1746, Set: 41}}},                  // 1745 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1759, Callee: 397}}},                // 1746 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1748, Set: 16}}},                  // 1747 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1759, Callee: 184}}},                // 1748 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1750, Set: 16}}},                  // 1749 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1751, Set: 137}}},                 // 1750 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1752, Set: 138}}},                 // 1751 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1753, Set: 139}}},                 // 1752 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1754, Set: 140}}},                 // 1753 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1759, Set: 141}}},                 // 1754 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 54}}},                  // 1755 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1757, Set: 137}}},                 // 1756 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1759, Set: 138}}},                 // 1757 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1741}, {Kind: Step, Target: 1744}, {Kind: Step, Target: 1747}, {Kind: Step, Target: 1749}, {Kind: Step, Target: 1755}}}, // 1758 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1759 relayOperation
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1761, Set: 108}}},                 // 1760 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1762, Callee: 393}}},                // 1761 createClient
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1763, Set: 56}}},                  // 1762 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1765, Callee: 94}}},                 // 1763 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1766, Callee: 95}}},                 // 1764 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1764}, {Kind: Step, Target: 1766}}}, // 1765 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1767}}},                             // 1766 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1768, Callee: 176}}},                // 1767 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1768 createClient
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 142}}},                 // 1769 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 143}}},                 // 1770 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 144}}},                 // 1771 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 111}}},                 // 1772 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 145}}},                 // 1773 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 146}}},                 // 1774 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 147}}},                 // 1775 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 148}}},                 // 1776 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 149}}},                 // 1777 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 150}}},                 // 1778 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 151}}},                 // 1779 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 152}}},                 // 1780 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 153}}},                 // 1781 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 154}}},                 // 1782 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 155}}},                 // 1783 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 156}}},                 // 1784 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 157}}},                 // 1785 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 158}}},                 // 1786 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 159}}},                 // 1787 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 76}}},                  // 1788 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1795, Set: 160}}},                 // 1789 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1792, Set: 112}}},                 // 1790 clientType
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1793, Callee: 76}}},                 // 1791 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1791}, {Kind: Step, Target: 1793}}}, // 1792 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1795}}},                             // 1793 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1769}, {Kind: Step, Target: 1770}, {Kind: Step, Target: 1771}, {Kind: Step, Target: 1772}, {Kind: Step, Target: 1773}, {Kind: Step, Target: 1774}, {Kind: Step, Target: 1775}, {Kind: Step, Target: 1776}, {Kind: Step, Target: 1777}, {Kind: Step, Target: 1778}, {Kind: Step, Target: 1779}, {Kind: Step, Target: 1780}, {Kind: Step, Target: 1781}, {Kind: Step, Target: 1782}, {Kind: Step, Target: 1783}, {Kind: Step, Target: 1784}, {Kind: Step, Target: 1785}, {Kind: Step, Target: 1786}, {Kind: Step, Target: 1787}, {Kind: Step, Target: 1788}, {Kind: Step, Target: 1789}, {Kind: Step, Target: 1790}}}, // 1794 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1795 clientType
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1797, Set: 161}}},                 // 1796 mount
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1799, Callee: 402}}},                // 1797 mount
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1800, Callee: 172}}},                // 1798 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1798}, {Kind: Step, Target: 1800}}}, // 1799 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1800 mount
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 9}}},                   // 1801 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1803, Callee: 393}}},                // 1802 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1804, Set: 32}}},                  // 1803 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1805, Callee: 97}}},                 // 1804 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 30}}},                  // 1805 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 98}}},                 // 1806 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1810, Callee: 10}}},                 // 1807 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1809, Set: 162}}},                 // 1808 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 163}}},                // 1809 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1808}, {Kind: Step, Target: 1811}}}, // 1810 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1811 createPlacement
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1817, Callee: 424}}},                // 1812 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1814, Set: 43}}},                  // 1813 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1816, Callee: 424}}},                // 1814 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1813}}},                             // 1815 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1819}}},                             // 1816 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1815}, {Kind: Step, Target: 1818}}}, // 1817 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1818 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1817}}},                             // 1819 nodeMembers
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1825, Callee: 424}}},                // 1820 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1822, Set: 43}}},                  // 1821 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1824, Callee: 424}}},                // 1822 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1821}}},                             // 1823 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1827}}},                             // 1824 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1823}, {Kind: Step, Target: 1826}}}, // 1825 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1826 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1825}}},                             // 1827 nodeTargets
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1829, Set: 9}}},                   // 1828 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1830, Callee: 421}}},                // 1829 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1835, Callee: 100}}},                // 1830 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1832, Set: 43}}},                  // 1831 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1834, Callee: 100}}},                // 1832 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1831}}},                             // 1833 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1837}}},                             // 1834 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1833}, {Kind: Step, Target: 1836}}}, // 1835 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                              // 1836 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1835}}},                             // 1837 alterPlacement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1839, Set: 16}}},                 // 1838 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1840, Set: 163}}},                // 1839 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 10}}},                // 1840 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1842, Set: 16}}},                 // 1841 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1843, Set: 162}}},                // 1842 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 163}}},               // 1843 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1845, Set: 54}}},                 // 1844 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1856, Set: 162}}},                // 1845 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 16}}},                 // 1846 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1848, Set: 32}}},                 // 1847 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1849, Callee: 97}}},                // 1848 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 30}}},                 // 1849 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1851, Callee: 98}}},                // 1850 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1856}}},                            // 1851 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1853, Set: 55}}},                 // 1852 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1854, Set: 30}}},                 // 1853 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 393}}},               // 1854 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1838}, {Kind: Step, Target: 1841}, {Kind: Step, Target: 1844}, {Kind: Step, Target: 1846}, {Kind: Step, Target: 1852}}}, // 1855 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1856 placementOperation
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1858, Set: 106}}},                 // 1857 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1859, Set: 107}}},                 // 1858 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1860, Callee: 393}}},                // 1859 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 164}}},                 // 1860 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1862, Callee: 396}}},                // 1861 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 32}}},                  // 1862 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1864, Callee: 171}}},                // 1863 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1865, Set: 64}}},                  // 1864 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 18}}},                  // 1865 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 284}}},                // 1866 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1867 createHashMap
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1869, Set: 165}}},                 // 1868 lookup
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1870, Callee: 422}}},                // 1869 lookup
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1871, Set: 164}}},                 // 1870 lookup
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 170}}},                // 1871 lookup
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1872 lookup
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1874, Set: 166}}},                 // 1873 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1875, Callee: 393}}},                // 1874 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1876, Set: 167}}},                 // 1875 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 42}}},                  // 1876 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1882, Callee: 104}}},                // 1877 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1879, Set: 43}}},                  // 1878 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1881, Callee: 104}}},                // 1879 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1878}}},                             // 1880 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1884}}},                             // 1881 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1880}, {Kind: Step, Target: 1883}}}, // 1882 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1885}}},                             // 1883 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1882}}},                             // 1884 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1886, Set: 44}}},                  // 1885 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1887, Set: 168}}},                 // 1886 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1889, Callee: 33}}},                 // 1887 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1890, Set: 45}}},                  // 1888 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1888}, {Kind: Step, Target: 1890}}}, // 1889 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1892}}},                             // 1890 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1893, Set: 169}}},                 // 1891 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1891}, {Kind: Step, Target: 1893}}}, // 1892 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1894}}},                             // 1893 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1895, Set: 90}}},                  // 1894 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1896, Callee: 139}}},                // 1895 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1924}}},                             // 1896 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1898, Set: 166}}},                 // 1897 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1899, Callee: 393}}},                // 1898 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1900, Set: 6}}},                   // 1899 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1901, Set: 170}}},                 // 1900 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 167}}},                 // 1901 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1903, Set: 42}}},                  // 1902 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 104}}},                // 1903 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1905, Set: 43}}},                  // 1904 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1907, Callee: 104}}},                // 1905 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1904}}},                             // 1906 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1910}}},                             // 1907 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1906}, {Kind: Step, Target: 1909}}}, // 1908 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1911}}},                             // 1909 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1908}}},                             // 1910 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1912, Set: 44}}},                  // 1911 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1913, Set: 168}}},                 // 1912 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1915, Callee: 33}}},                 // 1913 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1916, Set: 45}}},                  // 1914 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1914}, {Kind: Step, Target: 1916}}}, // 1915 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1918}}},                             // 1916 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1919, Set: 169}}},                 // 1917 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1917}, {Kind: Step, Target: 1919}}}, // 1918 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1920}}},                             // 1919 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1921, Set: 171}}},                 // 1920 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1922, Set: 18}}},                  // 1921 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1924}}},                             // 1922 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1873}, {Kind: Step, Target: 1897}}}, // 1923 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1924 createUdf
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1926, Callee: 393}}},                // 1925 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1928, Callee: 33}}},                 // 1926 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1929, Set: 45}}},                  // 1927 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1927}, {Kind: Step, Target: 1929}}}, // 1928 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1929 udfArgument
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1931, Set: 172}}},                 // 1930 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 393}}},                // 1931 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1933, Set: 30}}},                  // 1932 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1935, Callee: 408}}},                // 1933 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1936, Set: 173}}},                 // 1934 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1934}, {Kind: Step, Target: 1936}}}, // 1935 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1938}}},                             // 1936 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1939, Callee: 106}}},                // 1937 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1937}, {Kind: Step, Target: 1939}}}, // 1938 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1941}}},                             // 1939 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1942, Callee: 183}}},                // 1940 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1940}, {Kind: Step, Target: 1942}}}, // 1941 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1942 createSubscription
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1944, Set: 174}}},                 // 1943 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1945, Set: 175}}},                 // 1944 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1946, Set: 24}}},                  // 1945 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1947, Set: 25}}},                  // 1946 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1947 sampleRate
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1949, Set: 176}}},                 // 1948 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1950, Set: 172}}},                 // 1949 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1951, Callee: 428}}},                // 1950 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1951 deleteSubscription
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1954, Set: 54}}},                  // 1952 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1955, Callee: 160}}},                // 1953 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1953}, {Kind: Step, Target: 1955}}}, // 1954 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1962}}},                             // 1955 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1963, Callee: 122}}},                // 1956 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1963, Callee: 109}}},                // 1957 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1963, Callee: 21}}},                 // 1958 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1963, Callee: 27}}},                 // 1959 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1963, Callee: 20}}},                 // 1960 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1963, Callee: 67}}},                 // 1961 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1956}, {Kind: Step, Target: 1957}, {Kind: Step, Target: 1958}, {Kind: Step, Target: 1959}, {Kind: Step, Target: 1960}, {Kind: Step, Target: 1961}}}, // 1962 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 1963 dropStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1966, Set: 41}}},                  // 1964 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 160}}},                // 1965 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1965}, {Kind: Step, Target: 1967}}}, // 1966 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1968}}},                             // 1967 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 397}}},                // 1968 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1970, Set: 59}}},                  // 1969 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1971, Set: 69}}},                  // 1970 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1973, Set: 41}}},                  // 1971 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1974, Callee: 160}}},                // 1972 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1972}, {Kind: Step, Target: 1974}}}, // 1973 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1975}}},                             // 1974 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 398}}},                // 1975 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1977, Set: 59}}},                  // 1976 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1978, Set: 70}}},                  // 1977 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1980, Set: 41}}},                  // 1978 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1981, Callee: 160}}},                // 1979 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1979}, {Kind: Step, Target: 1981}}}, // 1980 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1982}}},                             // 1981 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 399}}},                // 1982 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1984, Set: 59}}},                  // 1983 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 61}}},                  // 1984 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1987, Set: 41}}},                  // 1985 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1988, Callee: 160}}},                // 1986 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1986}, {Kind: Step, Target: 1988}}}, // 1987 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1989}}},                             // 1988 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 400}}},                // 1989 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1992, Set: 71}}},                  // 1990 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1993, Callee: 160}}},                // 1991 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1991}, {Kind: Step, Target: 1993}}}, // 1992 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1994}}},                             // 1993 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 401}}},                // 1994 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1997, Set: 108}}},                 // 1995 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 160}}},                // 1996 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1996}, {Kind: Step, Target: 1998}}}, // 1997 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1999}}},                             // 1998 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 403}}},                // 1999 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 100}}},                 // 2000 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2003, Callee: 160}}},                // 2001 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2001}, {Kind: Step, Target: 2003}}}, // 2002 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2004}}},                             // 2003 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 404}}},                // 2004 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2007, Set: 110}}},                 // 2005 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2008, Callee: 160}}},                // 2006 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2006}, {Kind: Step, Target: 2008}}}, // 2007 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2009}}},                             // 2008 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 405}}},                // 2009 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2012, Set: 129}}},                 // 2010 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2013, Callee: 160}}},                // 2011 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2011}, {Kind: Step, Target: 2013}}}, // 2012 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2014}}},                             // 2013 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 407}}},                // 2014 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2017, Set: 135}}},                 // 2015 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2018, Callee: 160}}},                // 2016 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2016}, {Kind: Step, Target: 2018}}}, // 2017 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2019}}},                             // 2018 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 408}}},                // 2019 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2022, Callee: 332}}},                // 2020 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2020}, {Kind: Step, Target: 2022}}}, // 2021 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2023}}},                             // 2022 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2025, Set: 177}}},                 // 2023 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2026, Callee: 160}}},                // 2024 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2024}, {Kind: Step, Target: 2026}}}, // 2025 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2027}}},                             // 2026 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 409}}},                // 2027 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2030, Set: 178}}},                 // 2028 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2031, Callee: 160}}},                // 2029 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2029}, {Kind: Step, Target: 2031}}}, // 2030 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2032}}},                             // 2031 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 411}}},                // 2032 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2035, Set: 179}}},                 // 2033 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2036, Callee: 160}}},                // 2034 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2034}, {Kind: Step, Target: 2036}}}, // 2035 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2037}}},                             // 2036 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 412}}},                // 2037 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2039, Set: 180}}},                 // 2038 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2041, Set: 105}}},                 // 2039 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 160}}},                // 2040 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2040}, {Kind: Step, Target: 2042}}}, // 2041 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2043}}},                             // 2042 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 414}}},                // 2043 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 181}}},                 // 2044 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2047, Callee: 160}}},                // 2045 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2045}, {Kind: Step, Target: 2047}}}, // 2046 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2048}}},                             // 2047 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 420}}},                // 2048 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 101}}},                 // 2049 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 102}}},                 // 2050 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2053, Callee: 160}}},                // 2051 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2051}, {Kind: Step, Target: 2053}}}, // 2052 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2054}}},                             // 2053 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 406}}},                // 2054 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2057, Set: 182}}},                 // 2055 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2058, Callee: 160}}},                // 2056 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2056}, {Kind: Step, Target: 2058}}}, // 2057 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2059}}},                             // 2058 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 410}}},                // 2059 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2062, Set: 183}}},                 // 2060 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2063, Callee: 160}}},                // 2061 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2061}, {Kind: Step, Target: 2063}}}, // 2062 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2064}}},                             // 2063 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 413}}},                // 2064 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2067, Set: 184}}},                 // 2065 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 160}}},                // 2066 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2066}, {Kind: Step, Target: 2068}}}, // 2067 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2069}}},                             // 2068 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 415}}},                // 2069 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2072, Set: 185}}},                 // 2070 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2073, Callee: 160}}},                // 2071 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2071}, {Kind: Step, Target: 2073}}}, // 2072 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2074}}},                             // 2073 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 416}}},                // 2074 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2077, Set: 103}}},                 // 2075 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2078, Callee: 160}}},                // 2076 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2076}, {Kind: Step, Target: 2078}}}, // 2077 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2079}}},                             // 2078 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 417}}},                // 2079 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2081, Set: 104}}},                 // 2080 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2083, Set: 105}}},                 // 2081 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2084, Callee: 160}}},                // 2082 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2082}, {Kind: Step, Target: 2084}}}, // 2083 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2085}}},                             // 2084 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 418}}},                // 2085 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2088, Set: 186}}},                 // 2086 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2089, Callee: 160}}},                // 2087 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2087}, {Kind: Step, Target: 2089}}}, // 2088 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2090}}},                             // 2089 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 419}}},                // 2090 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2093, Set: 9}}},                   // 2091 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2094, Callee: 160}}},                // 2092 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2092}, {Kind: Step, Target: 2094}}}, // 2093 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2095}}},                             // 2094 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 421}}},                // 2095 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 106}}},                 // 2096 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2099, Set: 107}}},                 // 2097 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2100, Callee: 160}}},                // 2098 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2098}, {Kind: Step, Target: 2100}}}, // 2099 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2101}}},                             // 2100 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 422}}},                // 2101 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2104, Set: 166}}},                 // 2102 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2105, Callee: 160}}},                // 2103 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2103}, {Kind: Step, Target: 2105}}}, // 2104 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2106}}},                             // 2105 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 423}}},                // 2106 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1964}, {Kind: Step, Target: 1969}, {Kind: Step, Target: 1976}, {Kind: Step, Target: 1983}, {Kind: Step, Target: 1990}, {Kind: Step, Target: 1995}, {Kind: Step, Target: 2000}, {Kind: Step, Target: 2005}, {Kind: Step, Target: 2010}, {Kind: Step, Target: 2015}, {Kind: Step, Target: 2021}, {Kind: Step, Target: 2028}, {Kind: Step, Target: 2033}, {Kind: Step, Target: 2038}, {Kind: Step, Target: 2044}, {Kind: Step, Target: 2049}, {Kind: Step, Target: 2055}, {Kind: Step, Target: 2060}, {Kind: Step, Target: 2065}, {Kind: Step, Target: 2070}, {Kind: Step, Target: 2075}, {Kind: Step, Target: 2080}, {Kind: Step, Target: 2086}, {Kind: Step, Target: 2091}, {Kind: Step, Target: 2096}, {Kind: Step, Target: 2102}}}, // 2107 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2108 droppedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2146, Set: 187}}},                 // 2109 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2111, Set: 1}}},                   // 2110 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 112}}},                // 2111 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 111}}},                // 2112 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 188}}},                 // 2113 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2116, Set: 189}}},                 // 2114 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2117, Callee: 118}}},                // 2115 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2115}, {Kind: Step, Target: 2117}}}, // 2116 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2147}}},                             // 2117 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2120, Set: 190}}},                 // 2118 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2121, Callee: 118}}},                // 2119 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2119}, {Kind: Step, Target: 2121}}}, // 2120 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2147}}},                             // 2121 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2124, Set: 191}}},                 // 2122 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2125, Callee: 118}}},                // 2123 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2123}, {Kind: Step, Target: 2125}}}, // 2124 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2147}}},                             // 2125 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2128, Set: 17}}},                  // 2126 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2129, Callee: 118}}},                // 2127 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2127}, {Kind: Step, Target: 2129}}}, // 2128 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2147}}},                             // 2129 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2131, Set: 35}}},                  // 2130 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2133, Set: 192}}},                 // 2131 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2134, Callee: 118}}},                // 2132 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2132}, {Kind: Step, Target: 2134}}}, // 2133 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2147}}},                             // 2134 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 193}}},                 // 2135 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 194}}},                 // 2136 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 195}}},                 // 2137 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 196}}},                 // 2138 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2147, Set: 197}}},                 // 2139 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 25}}},                 // 2140 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2142, Set: 135}}},                 // 2141 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2143, Callee: 408}}},                // 2142 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2144, Set: 137}}},                 // 2143 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2145, Set: 138}}},                 // 2144 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2147}}},                             // 2145 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2110}, {Kind: Step, Target: 2112}, {Kind: Step, Target: 2113}, {Kind: Step, Target: 2114}, {Kind: Step, Target: 2118}, {Kind: Step, Target: 2122}, {Kind: Step, Target: 2126}, {Kind: Step, Target: 2130}, {Kind: Step, Target: 2135}, {Kind: Step, Target: 2136}, {Kind: Step, Target: 2137}, {Kind: Step, Target: 2138}, {Kind: Step, Target: 2139}, {Kind: Step, Target: 2140}, {Kind: Step, Target: 2141}}}, // 2146 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2147 showStatement
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2149, Set: 1}}},                   // 2148 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 4}}},                   // 2149 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2152, Callee: 425}}},                // 2150 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2150}, {Kind: Step, Target: 2152}}}, // 2151 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2152 showCreateDomain
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 41}}},                  // 2153 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 397}}},                // 2154 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 59}}},                  // 2155 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 69}}},                  // 2156 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 41}}},                  // 2157 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 398}}},                // 2158 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2160, Set: 59}}},                  // 2159 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 70}}},                  // 2160 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2162, Set: 41}}},                  // 2161 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 399}}},                // 2162 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 59}}},                  // 2163 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 61}}},                  // 2164 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2166, Set: 41}}},                  // 2165 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 400}}},                // 2166 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2168, Set: 71}}},                  // 2167 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 401}}},                // 2168 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2170, Set: 108}}},                 // 2169 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 403}}},                // 2170 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 100}}},                 // 2171 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 404}}},                // 2172 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2174, Set: 110}}},                 // 2173 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 405}}},                // 2174 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 129}}},                 // 2175 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 407}}},                // 2176 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2178, Set: 135}}},                 // 2177 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 408}}},                // 2178 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2181, Callee: 332}}},                // 2179 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2179}, {Kind: Step, Target: 2181}}}, // 2180 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2182}}},                             // 2181 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2183, Set: 177}}},                 // 2182 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 409}}},                // 2183 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2185, Set: 178}}},                 // 2184 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 411}}},                // 2185 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 179}}},                 // 2186 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 412}}},                // 2187 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2189, Set: 180}}},                 // 2188 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2190, Set: 105}}},                 // 2189 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 414}}},                // 2190 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2192, Set: 181}}},                 // 2191 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 420}}},                // 2192 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2194, Set: 101}}},                 // 2193 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2195, Set: 102}}},                 // 2194 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 406}}},                // 2195 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2197, Set: 182}}},                 // 2196 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 410}}},                // 2197 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2199, Set: 183}}},                 // 2198 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 413}}},                // 2199 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2201, Set: 184}}},                 // 2200 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 415}}},                // 2201 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 185}}},                 // 2202 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 416}}},                // 2203 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 103}}},                 // 2204 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 417}}},                // 2205 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2207, Set: 104}}},                 // 2206 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2208, Set: 105}}},                 // 2207 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 418}}},                // 2208 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2210, Set: 186}}},                 // 2209 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 419}}},                // 2210 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2212, Set: 9}}},                   // 2211 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 421}}},                // 2212 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2214, Set: 106}}},                 // 2213 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2215, Set: 107}}},                 // 2214 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 422}}},                // 2215 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2217, Set: 166}}},                 // 2216 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2219, Callee: 423}}},                // 2217 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2153}, {Kind: Step, Target: 2155}, {Kind: Step, Target: 2159}, {Kind: Step, Target: 2163}, {Kind: Step, Target: 2167}, {Kind: Step, Target: 2169}, {Kind: Step, Target: 2171}, {Kind: Step, Target: 2173}, {Kind: Step, Target: 2175}, {Kind: Step, Target: 2177}, {Kind: Step, Target: 2180}, {Kind: Step, Target: 2184}, {Kind: Step, Target: 2186}, {Kind: Step, Target: 2188}, {Kind: Step, Target: 2191}, {Kind: Step, Target: 2193}, {Kind: Step, Target: 2196}, {Kind: Step, Target: 2198}, {Kind: Step, Target: 2200}, {Kind: Step, Target: 2202}, {Kind: Step, Target: 2204}, {Kind: Step, Target: 2206}, {Kind: Step, Target: 2209}, {Kind: Step, Target: 2211}, {Kind: Step, Target: 2213}, {Kind: Step, Target: 2216}}}, // 2218 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2219 modelRef
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2249, Set: 198}}},                 // 2220 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2250, Set: 4}}},                   // 2221 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2223, Set: 135}}},                 // 2222 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2225, Callee: 408}}},                // 2223 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 115}}},                // 2224 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2224}, {Kind: Step, Target: 2226}}}, // 2225 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2250}}},                             // 2226 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2250, Callee: 114}}},                // 2227 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2229, Set: 104}}},                 // 2228 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2230, Set: 105}}},                 // 2229 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2232, Callee: 418}}},                // 2230 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 118}}},                // 2231 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2231}, {Kind: Step, Target: 2233}}}, // 2232 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2250}}},                             // 2233 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2235, Set: 96}}},                  // 2234 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2238, Callee: 402}}},                // 2235 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2237, Set: 98}}},                  // 2236 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2239, Callee: 163}}},                // 2237 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2236}, {Kind: Step, Target: 2239}}}, // 2238 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2250}}},                             // 2239 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2250, Callee: 117}}},                // 2240 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2242, Set: 199}}},                 // 2241 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2250, Callee: 125}}},                // 2242 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2250, Callee: 123}}},                // 2243 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2245, Set: 200}}},                 // 2244 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2247, Set: 18}}},                  // 2245 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2248, Callee: 118}}},                // 2246 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2246}, {Kind: Step, Target: 2248}}}, // 2247 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2250}}},                             // 2248 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2221}, {Kind: Step, Target: 2222}, {Kind: Step, Target: 2227}, {Kind: Step, Target: 2228}, {Kind: Step, Target: 2234}, {Kind: Step, Target: 2240}, {Kind: Step, Target: 2241}, {Kind: Step, Target: 2243}, {Kind: Step, Target: 2244}}}, // 2249 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2250 describeStatement
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2253, Callee: 332}}},                // 2251 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2251}, {Kind: Step, Target: 2253}}}, // 2252 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2254}}},                             // 2253 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2255, Set: 177}}},                 // 2254 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 409}}},                // 2255 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2257, Set: 182}}},                 // 2256 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 410}}},                // 2257 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2259, Set: 110}}},                 // 2258 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 405}}},                // 2259 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2261, Set: 178}}},                 // 2260 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 411}}},                // 2261 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2263, Set: 179}}},                 // 2262 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 412}}},                // 2263 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2265, Set: 183}}},                 // 2264 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 413}}},                // 2265 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2267, Set: 184}}},                 // 2266 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 415}}},                // 2267 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2269, Set: 185}}},                 // 2268 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 416}}},                // 2269 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2271, Set: 181}}},                 // 2270 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 420}}},                // 2271 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 180}}},                 // 2272 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2274, Set: 105}}},                 // 2273 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 414}}},                // 2274 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2276, Set: 106}}},                 // 2275 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 107}}},                 // 2276 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 422}}},                // 2277 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2279, Set: 9}}},                   // 2278 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 421}}},                // 2279 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2281, Set: 166}}},                 // 2280 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2283, Callee: 423}}},                // 2281 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2252}, {Kind: Step, Target: 2256}, {Kind: Step, Target: 2258}, {Kind: Step, Target: 2260}, {Kind: Step, Target: 2262}, {Kind: Step, Target: 2264}, {Kind: Step, Target: 2266}, {Kind: Step, Target: 2268}, {Kind: Step, Target: 2270}, {Kind: Step, Target: 2272}, {Kind: Step, Target: 2275}, {Kind: Step, Target: 2278}, {Kind: Step, Target: 2280}}}, // 2282 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2283 describedModel
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2285, Set: 201}}},                 // 2284 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2294, Set: 42}}},                  // 2285 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 116}}},                // 2286 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2288, Set: 43}}},                  // 2287 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 116}}},                // 2288 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2287}}},                             // 2289 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2293}}},                             // 2290 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2289}, {Kind: Step, Target: 2292}}}, // 2291 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2295}}},                             // 2292 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2291}}},                             // 2293 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2286}, {Kind: Step, Target: 2295}}}, // 2294 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2296}}},                             // 2295 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2297, Set: 44}}},                  // 2296 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2297 branchBindings
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2299, Callee: 396}}},                // 2298 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2300, Set: 202}}},                 // 2299 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2301, Callee: 170}}},                // 2300 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2301 branchBinding
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2304, Set: 203}}},                 // 2302 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 18}}},                  // 2303 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2303}, {Kind: Step, Target: 2305}}}, // 2304 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2308}}},                             // 2305 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2307, Set: 204}}},                 // 2306 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2309, Callee: 163}}},                // 2307 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2306}, {Kind: Step, Target: 2309}}}, // 2308 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2311}}},                             // 2309 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2312, Callee: 118}}},                // 2310 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2310}, {Kind: Step, Target: 2312}}}, // 2311 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2312 describeTransaction
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2314, Set: 116}}},                 // 2313 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2315, Set: 205}}},                 // 2314 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2315 formatSelector
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2317, Set: 206}}},                 // 2316 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2318, Set: 207}}},                 // 2317 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2319, Callee: 429}}},                // 2318 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2319 cordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2321, Set: 208}}},                 // 2320 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 207}}},                 // 2321 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2323, Callee: 429}}},                // 2322 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2323 uncordonNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 209}}},                 // 2324 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2326, Set: 207}}},                 // 2325 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2327, Callee: 429}}},                // 2326 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2327 drainNode
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 207}}},                 // 2328 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2331, Callee: 160}}},                // 2329 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2329}, {Kind: Step, Target: 2331}}}, // 2330 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2332}}},                             // 2331 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2333, Callee: 429}}},                // 2332 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2333 dropNode
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2337, Set: 210}}},                 // 2334 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2336, Set: 4}}},                   // 2335 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2338, Callee: 425}}},                // 2336 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2335}, {Kind: Step, Target: 2338}}}, // 2337 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2338 rebalance
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2340, Set: 211}}},                 // 2339 relocate
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2341, Callee: 125}}},                // 2340 relocate
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                              // 2341 relocate
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2347, Callee: 126}}},                // 2342 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2344, Set: 43}}},                  // 2343 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2346, Callee: 126}}},                // 2344 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2343}}},                             // 2345 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2349}}},                             // 2346 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2345}, {Kind: Step, Target: 2348}}}, // 2347 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2356}}},                             // 2348 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2347}}},                             // 2349 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2351, Set: 32}}},                  // 2350 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2352, Callee: 127}}},                // 2351 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2353, Set: 30}}},                  // 2352 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2354, Callee: 127}}},                // 2353 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2356}}},                             // 2354 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2342}, {Kind: Step, Target: 2350}}}, // 2355 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2357}}},                             // 2356 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2358, Set: 212}}},                 // 2357 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2359, Set: 207}}},                 // 2358 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2360, Callee: 429}}},                // 2359 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2370, Callee: 128}}},                // 2360 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2363, Set: 43}}},                  // 2361 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2361}, {Kind: Step, Target: 2363}}}, // 2362 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2364}}},                             // 2363 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2365, Set: 40}}},                  // 2364 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2366, Callee: 129}}},                // 2365 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2367, Callee: 128}}},                // 2366 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2369}}},                             // 2367 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2362}}},                             // 2368 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2372}}},                             // 2369 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2368}, {Kind: Step, Target: 2371}}}, // 2370 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                              // 2371 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2370}}},                             // 2372 relocation
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2376, Callee: 129}}},                // 2373 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2375, Set: 213}}},                 // 2374 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2377, Callee: 164}}},                // 2375 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2374}, {Kind: Step, Target: 2377}}}, // 2376 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                              // 2377 movedMember
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2383, Callee: 129}}},                // 2378 members
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2380, Set: 43}}},                  // 2379 members
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2382, Callee: 129}}},                // 2380 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2379}}},                             // 2381 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2385}}},                             // 2382 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2381}, {Kind: Step, Target: 2384}}}, // 2383 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                              // 2384 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2383}}},                             // 2385 members
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2387, Set: 214}}},                 // 2386 preferences
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2388, Set: 215}}},                 // 2387 preferences
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                              // 2388 preferences
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2390, Set: 177}}},                 // 2389 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 409}}},                // 2390 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2392, Set: 182}}},                 // 2391 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 410}}},                // 2392 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 186}}},                 // 2393 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 419}}},                // 2394 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2396, Set: 178}}},                 // 2395 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 411}}},                // 2396 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2398, Set: 179}}},                 // 2397 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 412}}},                // 2398 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2400, Set: 184}}},                 // 2399 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 415}}},                // 2400 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2402, Set: 185}}},                 // 2401 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 416}}},                // 2402 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2404, Set: 183}}},                 // 2403 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 413}}},                // 2404 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2406, Set: 180}}},                 // 2405 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 105}}},                 // 2406 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 414}}},                // 2407 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2409, Set: 103}}},                 // 2408 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 417}}},                // 2409 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2411, Set: 104}}},                 // 2410 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2412, Set: 105}}},                 // 2411 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 418}}},                // 2412 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2414, Set: 181}}},                 // 2413 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 420}}},                // 2414 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 106}}},                 // 2415 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2417, Set: 107}}},                 // 2416 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 422}}},                // 2417 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2419, Set: 135}}},                 // 2418 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2421, Callee: 408}}},                // 2419 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2389}, {Kind: Step, Target: 2391}, {Kind: Step, Target: 2393}, {Kind: Step, Target: 2395}, {Kind: Step, Target: 2397}, {Kind: Step, Target: 2399}, {Kind: Step, Target: 2401}, {Kind: Step, Target: 2403}, {Kind: Step, Target: 2405}, {Kind: Step, Target: 2408}, {Kind: Step, Target: 2410}, {Kind: Step, Target: 2413}, {Kind: Step, Target: 2415}, {Kind: Step, Target: 2418}}}, // 2420 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2421 member
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2423, Set: 216}}},                                                                         // 2422 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2424, Callee: 425}}},                                                                        // 2423 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2424 useDomain
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2426, Set: 217}}},                                                                         // 2425 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2427, Set: 218}}},                                                                         // 2426 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2427 listDomains
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2429, Set: 219}}},                                                                         // 2428 begin
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2429 begin
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2431, Set: 220}}},                                                                         // 2430 commit
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2431 commit
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2433, Set: 221}}},                                                                         // 2432 revert
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2433 revert
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2435, Set: 222}}},                                                                         // 2434 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2436, Set: 203}}},                                                                         // 2435 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2437, Set: 18}}},                                                                          // 2436 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2437 attachTransaction
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2444, Set: 200}}},                                                                         // 2438 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2445, Set: 35}}},                                                                          // 2439 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2442, Set: 4}}},                                                                           // 2440 backup
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2443, Callee: 425}}},                                                                        // 2441 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2441}, {Kind: Step, Target: 2443}}},                                                         // 2442 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2445}}},                                                                                     // 2443 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2439}, {Kind: Step, Target: 2440}}},                                                         // 2444 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2446}}},                                                                                     // 2445 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2447, Set: 30}}},                                                                          // 2446 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2450, Set: 18}}},                                                                          // 2447 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2449, Set: 79}}},                                                                          // 2448 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2451, Set: 223}}},                                                                         // 2449 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2448}, {Kind: Step, Target: 2451}}},                                                         // 2450 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2458}}},                                                                                     // 2451 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2453, Set: 79}}},                                                                          // 2452 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 138}}},                                                                         // 2453 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2455, Set: 79}}},                                                                          // 2454 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 224}}},                                                                         // 2455 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 120}}},                                                                         // 2456 backup
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2459, Callee: 165}}},                                                                        // 2457 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2452}, {Kind: Step, Target: 2454}, {Kind: Step, Target: 2456}, {Kind: Step, Target: 2459}}}, // 2458 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                                                      // 2459 backup
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2461, Set: 225}}},                                                                         // 2460 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2462, Set: 35}}},                                                                          // 2461 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2463, Set: 32}}},                                                                          // 2462 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2465, Set: 18}}},                                                                          // 2463 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 20}}},                                                                          // 2464 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2464}, {Kind: Step, Target: 2466}}},                                                         // 2465 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2471}}},                                                                                     // 2466 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2468, Set: 34}}},                                                                          // 2467 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2469, Set: 226}}},                                                                         // 2468 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 27}}},                                                                          // 2469 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2472, Set: 227}}},                                                                         // 2470 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2467}, {Kind: Step, Target: 2472}}},                                                         // 2471 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2473}}},                                                                                     // 2472 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2489, Callee: 138}}},                                                                        // 2473 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 225}}},                                                                         // 2474 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 4}}},                                                                           // 2475 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2479, Callee: 393}}},                                                                        // 2476 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 90}}},                                                                          // 2477 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 393}}},                                                                        // 2478 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2477}, {Kind: Step, Target: 2480}}},                                                         // 2479 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2481}}},                                                                                     // 2480 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2482, Set: 32}}},                                                                          // 2481 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2484, Set: 18}}},                                                                          // 2482 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2485, Set: 20}}},                                                                          // 2483 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2483}, {Kind: Step, Target: 2485}}},                                                         // 2484 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2486}}},                                                                                     // 2485 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2487, Callee: 138}}},                                                                        // 2486 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2489}}},                                                                                     // 2487 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2460}, {Kind: Step, Target: 2474}}},                                                         // 2488 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                                                      // 2489 restore
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2491, Set: 228}}},                                                                         // 2490 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2493, Set: 229}}},                                                                         // 2491 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2490}, {Kind: Step, Target: 2493}}},                                                         // 2492 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2499}}},                                                                                     // 2493 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2495, Set: 79}}},                                                                          // 2494 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2500, Set: 138}}},                                                                         // 2495 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2497, Set: 79}}},                                                                          // 2496 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2498, Set: 230}}},                                                                         // 2497 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2500, Set: 231}}},                                                                         // 2498 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2494}, {Kind: Step, Target: 2496}, {Kind: Step, Target: 2500}}},                             // 2499 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                                                      // 2500 restoreOptions
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2502}}},                                                                                     // 2501 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2503, Callee: 140}}},                                                                        // 2502 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2514}}},                                                                                     // 2503 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2505}}},                                                                                     // 2504 expr
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2506, Set: 232}}},                                                                         // 2505 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2513, Callee: 139, Tight: true}}},                                                           // 2506 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2508}}},                                                                                     // 2507 expr
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2509, Set: 233}}},                                                                         // 2508 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2513, Callee: 139, Tight: true}}},                                                           // 2509 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2511}}},                                                                                     // 2510 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2513, Callee: 141}}},                                                                        // 2511 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2504}, {Kind: Step, Target: 2507}, {Kind: Step, Target: 2510}}},                             // 2512 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2516}}},                                                                                     // 2513 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2512}, {Kind: Step, Target: 2515}}},                                                         // 2514 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                                                      // 2515 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2514}}},                                                                                     // 2516 expr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2518}}},                                                                                     // 2517 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2522, Callee: 142}}},                                                                        // 2518 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2520, Set: 234}}},                                                                         // 2519 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2522, Callee: 140, Tight: true}}},                                                           // 2520 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2517}, {Kind: Step, Target: 2519}}},                                                         // 2521 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2534}}},                                                                                     // 2522 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2524}}},                                                                                     // 2523 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2525, Set: 235}}},                                                                         // 2524 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2533, Callee: 140, Tight: true}}},                                                           // 2525 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2527}}},                                                                                     // 2526 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2528, Set: 236}}},                                                                         // 2527 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2533, Callee: 140, Tight: true}}},                                                           // 2528 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2530}}},                                                                                     // 2529 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2531, Set: 90}}},                                                                          // 2530 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2533, Callee: 158}}},                                                                        // 2531 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2523}, {Kind: Step, Target: 2526}, {Kind: Step, Target: 2529}}},                             // 2532 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2536}}},                                                                                     // 2533 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2532}, {Kind: Step, Target: 2535}}},                                                         // 2534 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                                                      // 2535 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2534}}},                                                                                     // 2536 term
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2538, Set: 237}}},                                                                         // 2537 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2590, Callee: 140}}},                                                                        // 2538 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2541, Set: 238}}},                                                                         // 2539 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2542, Set: 239}}},                                                                         // 2540 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2540}, {Kind: Step, Target: 2542}}},                                                         // 2541 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2543}}},                                                                                     // 2542 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2544, Set: 240}}},                                                                         // 2543 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2545, Set: 32}}},                                                                          // 2544 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2590, Callee: 140}}},                                                                        // 2545 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2548, Set: 239}}},                                                                         // 2546 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2546}, {Kind: Step, Target: 2548}}},                                                         // 2547 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2549}}},                                                                                     // 2548 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2550, Set: 241}}},                                                                         // 2549 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2590, Callee: 140}}},                                                                        // 2550 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2553, Set: 239}}},                                                                         // 2551 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2551}, {Kind: Step, Target: 2553}}},                                                         // 2552 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2554}}},                                                                                     // 2553 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2555, Set: 242}}},                                                                         // 2554 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2556, Callee: 140}}},                                                                        // 2555 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2557, Set: 232}}},                                                                         // 2556 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2558, Callee: 140}}},                                                                        // 2557 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2590}}},                                                                                     // 2558 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2561, Set: 238}}},                                                                         // 2559 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2562, Set: 239}}},                                                                         // 2560 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2560}, {Kind: Step, Target: 2562}}},                                                         // 2561 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2563}}},                                                                                     // 2562 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2566, Set: 243}}},                                                                         // 2563 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2565, Set: 90}}},                                                                          // 2564 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2567, Callee: 158}}},                                                                        // 2565 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2564}, {Kind: Step, Target: 2567}}},                                                         // 2566 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2590}}},                                                                                     // 2567 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2570, Set: 239}}},                                                                         // 2568 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2568}, {Kind: Step, Target: 2570}}},                                                         // 2569 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2571}}},                                                                                     // 2570 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2572, Set: 39}}},                                                                          // 2571 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2573, Set: 42}}},                                                                          // 2572 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2578, Callee: 139}}},                                                                        // 2573 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2575, Set: 43}}},                                                                          // 2574 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2577, Callee: 139}}},                                                                        // 2575 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2574}}},                                                                                     // 2576 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2580}}},                                                                                     // 2577 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2576}, {Kind: Step, Target: 2579}}},                                                         // 2578 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2582}}},                                                                                     // 2579 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2578}}},                                                                                     // 2580 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2583, Set: 43}}},                                                                          // 2581 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2581}, {Kind: Step, Target: 2583}}},                                                         // 2582 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2584}}},                                                                                     // 2583 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2587, Set: 44}}},                                                                          // 2584 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2586, Set: 90}}},                                                                          // 2585 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2588, Callee: 158}}},                                                                        // 2586 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2585}, {Kind: Step, Target: 2588}}},                                                         // 2587 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2590}}},                                                                                     // 2588 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2537}, {Kind: Step, Target: 2539}, {Kind: Step, Target: 2547}, {Kind: Step, Target: 2552}, {Kind: Step, Target: 2559}, {Kind: Step, Target: 2569}}}, // 2589 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},               // 2590 comparison
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2603, Callee: 143}}}, // 2591 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2603, Callee: 144}}}, // 2592 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2603, Callee: 145}}}, // 2593 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2603, Callee: 149}}}, // 2594 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2603, Callee: 150}}}, // 2595 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2603, Callee: 151}}}, // 2596 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2603, Callee: 154}}}, // 2597 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2599, Set: 42}}},   // 2598 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2600, Callee: 139}}}, // 2599 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2601, Set: 44}}},   // 2600 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2603}}},              // 2601 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2591}, {Kind: Step, Target: 2592}, {Kind: Step, Target: 2593}, {Kind: Step, Target: 2594}, {Kind: Step, Target: 2595}, {Kind: Step, Target: 2596}, {Kind: Step, Target: 2597}, {Kind: Step, Target: 2598}}}, // 2602 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2603 primary
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2605, Set: 244}}},                                             // 2604 literal
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2605 literal
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2607, Set: 166}}},                                             // 2606 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2608, Set: 245}}},                                             // 2607 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2609, Callee: 391}}},                                            // 2608 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2610, Set: 42}}},                                              // 2609 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2611, Callee: 148}}},                                            // 2610 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2612, Set: 44}}},                                              // 2611 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2612 udfCall
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 147}}},                                            // 2613 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2623, Set: 42}}},                                              // 2614 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2624, Set: 246}}},                                             // 2615 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2619, Callee: 148}}},                                            // 2616 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2618, Set: 90}}},                                              // 2617 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 146}}},                                            // 2618 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2617}, {Kind: Step, Target: 2620}}},                             // 2619 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2624}}},                                                         // 2620 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2622, Set: 240}}},                                             // 2621 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2624, Callee: 139}}},                                            // 2622 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2615}, {Kind: Step, Target: 2616}, {Kind: Step, Target: 2621}}}, // 2623 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2625}}},                                                         // 2624 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2626, Set: 44}}},                                              // 2625 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2626 call
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2645, Set: 69}}},                                              // 2627 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2629, Set: 47}}},                                              // 2628 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2630, Set: 48}}},                                              // 2629 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2633, Callee: 33}}},                                             // 2630 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2632, Set: 43}}},                                              // 2631 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2634, Callee: 35}}},                                             // 2632 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2631}}},                                                         // 2633 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2635}}},                                                         // 2634 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2633}, {Kind: Step, Target: 2636}}},                             // 2635 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2637}}},                                                         // 2636 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2638, Set: 49}}},                                              // 2637 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2645}}},                                                         // 2638 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2640, Set: 50}}},                                              // 2639 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2641, Set: 48}}},                                              // 2640 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2642, Callee: 33}}},                                             // 2641 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2643, Set: 49}}},                                              // 2642 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2645}}},                                                         // 2643 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2627}, {Kind: Step, Target: 2628}, {Kind: Step, Target: 2639}}}, // 2644 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2645 nestedType
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2647, Callee: 391}}},                                            // 2646 functionName
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2647 functionName
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2653, Callee: 139}}},                                            // 2648 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2650, Set: 43}}},                                              // 2649 arguments
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2652, Callee: 139}}},                                            // 2650 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2649}}},                                                         // 2651 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2655}}},                                                         // 2652 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2651}, {Kind: Step, Target: 2654}}},                             // 2653 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2657}}},                                                         // 2654 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2653}}},                                                         // 2655 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 43}}},                                              // 2656 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2656}, {Kind: Step, Target: 2658}}},                             // 2657 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2660}}},                                                         // 2658 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2648}, {Kind: Step, Target: 2660}}},                             // 2659 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2660 arguments
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2662, Set: 247}}},                                             // 2661 array
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2667, Callee: 139}}},                                            // 2662 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2664, Set: 43}}},                                              // 2663 array
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2666, Callee: 139}}},                                            // 2664 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2663}}},                                                         // 2665 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2669}}},                                                         // 2666 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2665}, {Kind: Step, Target: 2668}}},                             // 2667 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2671}}},                                                         // 2668 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2667}}},                                                         // 2669 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2672, Set: 43}}},                                              // 2670 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2670}, {Kind: Step, Target: 2672}}},                             // 2671 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2673}}},                                                         // 2672 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2674, Set: 248}}},                                             // 2673 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2674 array
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2676, Set: 249}}},                                             // 2675 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2677, Callee: 139}}},                                            // 2676 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2678, Set: 250}}},                                             // 2677 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2679, Callee: 139}}},                                            // 2678 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2680, Set: 251}}},                                             // 2679 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2681, Callee: 139}}},                                            // 2680 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2682, Set: 252}}},                                             // 2681 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2682 ifExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2685, Set: 253}}},                                             // 2683 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2686, Callee: 152}}},                                            // 2684 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2684}, {Kind: Step, Target: 2686}}},                             // 2685 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2688}}},                                                         // 2686 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2689, Callee: 153}}},                                            // 2687 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2687}}},                                                         // 2688 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2690}}},                                                         // 2689 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2688}, {Kind: Step, Target: 2691}}},                             // 2690 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2694}}},                                                         // 2691 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2693, Set: 251}}},                                             // 2692 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2695, Callee: 139}}},                                            // 2693 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2692}, {Kind: Step, Target: 2695}}},                             // 2694 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2696}}},                                                         // 2695 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2697, Set: 252}}},                                             // 2696 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2697 caseExpr
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2699, Callee: 139}}},                                            // 2698 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2699 caseOperand
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2701, Set: 254}}},                                             // 2700 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2702, Callee: 139}}},                                            // 2701 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2703, Set: 250}}},                                             // 2702 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2704, Callee: 139}}},                                            // 2703 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2704 whenArm
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2712, Callee: 156}}},                                            // 2705 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2707, Callee: 157}}},                                            // 2706 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2708, Set: 255}}},                                             // 2707 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2709, Callee: 156}}},                                            // 2708 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2712}}},                                                         // 2709 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2712, Callee: 155}}},                                            // 2710 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2705}, {Kind: Step, Target: 2706}, {Kind: Step, Target: 2710}}}, // 2711 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2712 fieldRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2714, Set: 256}}},                                             // 2713 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2715, Set: 255}}},                                             // 2714 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2716, Callee: 391}}},                                            // 2715 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2717, Set: 255}}},                                             // 2716 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2718, Callee: 156}}},                                            // 2717 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2718 stateRef
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2720, Callee: 391}}},                                            // 2719 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2720 fieldName
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2722, Set: 257}}},                                             // 2721 scope
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2722 scope
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2724, Set: 258}}},                                             // 2723 castType
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2724 castType
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2726, Set: 249}}},                                             // 2725 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2727, Set: 239}}},                                             // 2726 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2728, Set: 259}}},                                             // 2727 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2728 ifNotExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2730, Set: 249}}},                                             // 2729 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2731, Set: 259}}},                                             // 2730 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2731 ifExists
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2733, Set: 233}}},                                             // 2732 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2734, Set: 260}}},                                             // 2733 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2734 orReplace
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2736, Set: 261}}},                                             // 2735 attachment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2736 attachment
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2738, Set: 25}}},                                              // 2737 count
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2738 count
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2740, Set: 25}}},                                              // 2739 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2740 unsigned
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2742, Set: 25}}},                                              // 2741 duration
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2743, Callee: 166}}},                                            // 2742 duration
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2743 duration
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2745, Set: 262}}},                                             // 2744 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2745 durationUnit
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2747, Set: 25}}},                                              // 2746 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2748, Callee: 168}}},                                            // 2747 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2748 byteSize
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2750, Set: 263}}},                                             // 2749 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2750 byteUnit
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2754, Callee: 388}}},                                            // 2751 externalName
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2754, Set: 18}}},                                              // 2752 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2751}, {Kind: Step, Target: 2752}}},                             // 2753 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2754 externalName
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2756, Set: 264}}},                                             // 2755 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2756 literalValue
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2758, Set: 96}}},                                              // 2757 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2760, Callee: 402}}},                                            // 2758 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2761, Callee: 172}}},                                            // 2759 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2759}, {Kind: Step, Target: 2761}}},                             // 2760 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2761 resourceBinding
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2765, Set: 98}}},                                              // 2762 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2766, Callee: 164}}},                                            // 2763 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2766, Set: 265}}},                                             // 2764 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2763}, {Kind: Step, Target: 2764}}},                             // 2765 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2766 versionSelector
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2772, Callee: 174}}},                                            // 2767 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2769, Set: 255}}},                                             // 2768 hostName
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2771, Callee: 174}}},                                            // 2769 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2768}}},                                                         // 2770 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2774}}},                                                         // 2771 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2770}, {Kind: Step, Target: 2773}}},                             // 2772 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2778}}},                                                         // 2773 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2772}}},                                                         // 2774 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2778, Set: 18}}},                                              // 2775 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2778, Set: 246}}},                                             // 2776 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2767}, {Kind: Step, Target: 2775}, {Kind: Step, Target: 2776}}}, // 2777 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2778 hostName
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2784, Callee: 175}}},                                            // 2779 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2781, Set: 266}}},                                             // 2780 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2783, Callee: 175}}},                                            // 2781 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2780}}},                                                         // 2782 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2786}}},                                                         // 2783 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2782}, {Kind: Step, Target: 2785}}},                             // 2784 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2785 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2784}}},                                                         // 2786 hostLabel
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2797, Callee: 388}}},                                            // 2787 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2790, Set: 25}}},                                              // 2788 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2788}}},                                                         // 2789 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2791}}},                                                         // 2790 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2789}, {Kind: Step, Target: 2792}}},                             // 2791 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2794}}},                                                         // 2792 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2795, Callee: 388}}},                                            // 2793 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2793}, {Kind: Step, Target: 2795}}},                             // 2794 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2797}}},                                                         // 2795 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2787}, {Kind: Step, Target: 2789}}},                             // 2796 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2797 hostAtom
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2799, Set: 267}}},                                             // 2798 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2811, Set: 268}}},                                             // 2799 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2805, Callee: 177}}},                                            // 2800 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2802, Set: 43}}},                                              // 2801 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2804, Callee: 177}}},                                            // 2802 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2801}}},                                                         // 2803 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2807}}},                                                         // 2804 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2803}, {Kind: Step, Target: 2806}}},                             // 2805 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2809}}},                                                         // 2806 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2805}}},                                                         // 2807 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2810, Set: 43}}},                                              // 2808 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2808}, {Kind: Step, Target: 2810}}},                             // 2809 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2812}}},                                                         // 2810 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2800}, {Kind: Step, Target: 2812}}},                             // 2811 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2813}}},                                                         // 2812 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 269}}},                                             // 2813 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2814 configBlock
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2816, Set: 18}}},                                              // 2815 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2817, Set: 202}}},                                             // 2816 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2818, Callee: 178}}},                                            // 2817 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2818 configEntry
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2823, Set: 18}}},                                              // 2819 configValue
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2823, Set: 25}}},                                              // 2820 configValue
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2823, Callee: 388}}},                                            // 2821 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2819}, {Kind: Step, Target: 2820}, {Kind: Step, Target: 2821}}}, // 2822 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2823 configValue
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2829, Callee: 180}}},                                            // 2824 inputs
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2826, Set: 43}}},                                              // 2825 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2828, Callee: 180}}},                                            // 2826 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2825}}},                                                         // 2827 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2831}}},                                                         // 2828 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2827}, {Kind: Step, Target: 2830}}},                             // 2829 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2833}}},                                                         // 2830 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2829}}},                                                         // 2831 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2834, Callee: 181}}},                                            // 2832 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2832}, {Kind: Step, Target: 2834}}},                             // 2833 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2834 inputs
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2837, Callee: 408}}},                                            // 2835 input
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2838, Callee: 183}}},                                            // 2836 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2836}, {Kind: Step, Target: 2838}}},                             // 2837 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2838 input
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2840, Set: 270}}},                                             // 2839 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2841, Set: 40}}},                                              // 2840 collect
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2846, Callee: 165}}},                                            // 2841 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2843, Set: 87}}},                                              // 2842 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2844, Set: 174}}},                                             // 2843 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2845, Set: 271}}},                                             // 2844 collect
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2847, Callee: 167}}},                                            // 2845 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2842}, {Kind: Step, Target: 2847}}},                             // 2846 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2847 collect
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2849, Set: 272}}},                                             // 2848 filter
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2850, Callee: 183}}},                                            // 2849 filter
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2850 filter
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2852, Set: 201}}},                                             // 2851 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2853, Callee: 139}}},                                            // 2852 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2853 whereClause
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2855, Set: 273}}},                                             // 2854 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2856, Set: 140}}},                                             // 2855 branching
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2859, Callee: 407}}},                                            // 2856 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2859, Set: 274}}},                                             // 2857 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2854}, {Kind: Step, Target: 2857}}},                             // 2858 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2859 branching
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2861, Set: 74}}},                                              // 2860 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2862, Set: 137}}},                                             // 2861 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2863, Set: 138}}},                                             // 2862 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2864, Callee: 408}}},                                            // 2863 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2865, Callee: 186}}},                                            // 2864 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2865 stateDependency
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2867, Set: 275}}},                                             // 2866 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2884, Set: 276}}},                                             // 2867 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2869, Set: 277}}},                                             // 2868 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2870, Set: 268}}},                                             // 2869 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2875, Callee: 187}}},                                            // 2870 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2872, Set: 43}}},                                              // 2871 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2874, Callee: 187}}},                                            // 2872 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2871}}},                                                         // 2873 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2877}}},                                                         // 2874 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2873}, {Kind: Step, Target: 2876}}},                             // 2875 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2879}}},                                                         // 2876 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2875}}},                                                         // 2877 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2880, Set: 43}}},                                              // 2878 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2878}, {Kind: Step, Target: 2880}}},                             // 2879 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2881}}},                                                         // 2880 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2882, Set: 269}}},                                             // 2881 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2884}}},                                                         // 2882 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2866}, {Kind: Step, Target: 2868}}},                             // 2883 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2884 statePolicy
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2888, Callee: 391}}},                                            // 2885 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2888, Set: 18}}},                                              // 2886 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2885}, {Kind: Step, Target: 2886}}},                             // 2887 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2889}}},                                                         // 2888 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2890, Set: 202}}},                                             // 2889 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2891, Callee: 139}}},                                            // 2890 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2891 defaultSet
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2894, Callee: 189}}},                                            // 2892 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2892}, {Kind: Step, Target: 2894}}},                             // 2893 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2896}}},                                                         // 2894 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2897, Callee: 191}}},                                            // 2895 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2895}, {Kind: Step, Target: 2897}}},                             // 2896 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2899}}},                                                         // 2897 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2900, Callee: 183}}},                                            // 2898 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2898}, {Kind: Step, Target: 2900}}},                             // 2899 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2902}}},                                                         // 2900 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2903, Callee: 194}}},                                            // 2901 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2901}, {Kind: Step, Target: 2903}}},                             // 2902 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2903 construction
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2925, Set: 278}}},                                             // 2904 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2915, Set: 279}}},                                             // 2905 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2907, Set: 280}}},                                             // 2906 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2912, Callee: 391}}},                                            // 2907 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2909, Set: 43}}},                                              // 2908 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2911, Callee: 391}}},                                            // 2909 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2908}}},                                                         // 2910 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2914}}},                                                         // 2911 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2910}, {Kind: Step, Target: 2913}}},                             // 2912 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2916}}},                                                         // 2913 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2912}}},                                                         // 2914 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2906}, {Kind: Step, Target: 2916}}},                             // 2915 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2926}}},                                                         // 2916 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2922, Callee: 190}}},                                            // 2917 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2919, Set: 43}}},                                              // 2918 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2921, Callee: 190}}},                                            // 2919 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2918}}},                                                         // 2920 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2924}}},                                                         // 2921 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2920}, {Kind: Step, Target: 2923}}},                             // 2922 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2926}}},                                                         // 2923 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2922}}},                                                         // 2924 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2905}, {Kind: Step, Target: 2917}}},                             // 2925 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2926 inherit
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2930, Callee: 391}}},                                            // 2927 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2929, Set: 281}}},                                             // 2928 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2931, Set: 46}}},                                              // 2929 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2928}, {Kind: Step, Target: 2931}}},                             // 2930 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2931 inheritItem
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2933, Set: 16}}},                                              // 2932 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2938, Callee: 192}}},                                            // 2933 setClause
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2935, Set: 43}}},                                              // 2934 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2937, Callee: 192}}},                                            // 2935 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2934}}},                                                         // 2936 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2940}}},                                                         // 2937 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2936}, {Kind: Step, Target: 2939}}},                             // 2938 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2939 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2938}}},                                                         // 2940 setClause
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2942, Callee: 193}}},                                            // 2941 assignment
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2943, Set: 202}}},                                             // 2942 assignment
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2944, Callee: 139}}},                                            // 2943 assignment
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2944 assignment
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2950, Callee: 391}}},                                            // 2945 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2947, Set: 282}}},                                             // 2946 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2948, Set: 255}}},                                             // 2947 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2950, Callee: 391}}},                                            // 2948 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2945}, {Kind: Step, Target: 2946}}},                             // 2949 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2950 setTarget
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2952, Set: 283}}},                                             // 2951 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2957, Callee: 195}}},                                            // 2952 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2954, Set: 43}}},                                              // 2953 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2956, Callee: 195}}},                                            // 2954 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2953}}},                                                         // 2955 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2959}}},                                                         // 2956 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2955}, {Kind: Step, Target: 2958}}},                             // 2957 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2958 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2957}}},                                                         // 2959 invokeClause
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2961, Callee: 147}}},                                            // 2960 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2962, Set: 42}}},                                              // 2961 invocation
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2963, Callee: 148}}},                                            // 2962 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2964, Set: 44}}},                                              // 2963 invocation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2964 invocation
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2974, Set: 284}}},                                             // 2965 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2967, Set: 285}}},                                             // 2966 flush
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2968, Callee: 165}}},                                            // 2967 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2969, Set: 87}}},                                              // 2968 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2970, Set: 174}}},                                             // 2969 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2971, Set: 271}}},                                             // 2970 flush
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2972, Callee: 167}}},                                            // 2971 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2975}}},                                                         // 2972 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2975, Set: 286}}},                                             // 2973 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2966}, {Kind: Step, Target: 2973}}},                             // 2974 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2975 flush
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2977, Set: 287}}},                                             // 2976 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2978, Set: 163}}},                                             // 2977 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2979, Set: 288}}},                                             // 2978 retry
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2980, Callee: 165}}},                                            // 2979 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2981, Set: 87}}},                                              // 2980 retry
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2982, Callee: 165}}},                                            // 2981 retry
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2982 retry
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2984, Set: 289}}},                                             // 2983 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2985, Set: 120}}},                                             // 2984 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2986, Callee: 165}}},                                            // 2985 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2986 ackTimeout
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2990, Set: 290}}},                                             // 2987 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2990, Callee: 200}}},                                            // 2988 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2987}, {Kind: Step, Target: 2988}}},                             // 2989 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2990 ackWindow
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2994, Set: 291}}},                                             // 2991 parallel
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2993, Set: 87}}},                                              // 2992 parallel
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2995, Callee: 163}}},                                            // 2993 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2992}, {Kind: Step, Target: 2995}}},                             // 2994 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2995 parallel
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2997, Set: 34}}},                                              // 2996 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2998, Set: 75}}},                                              // 2997 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3013, Set: 292}}},                                             // 2998 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3014, Set: 293}}},                                             // 2999 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3014, Set: 294}}},                                             // 3000 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3002, Set: 125}}},                                             // 3001 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3003, Set: 30}}},                                              // 3002 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3004, Callee: 408}}},                                            // 3003 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3005, Set: 16}}},                                              // 3004 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3010, Callee: 202}}},                                            // 3005 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3007, Set: 43}}},                                              // 3006 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3009, Callee: 202}}},                                            // 3007 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3006}}},                                                         // 3008 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3012}}},                                                         // 3009 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3008}, {Kind: Step, Target: 3011}}},                             // 3010 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3014}}},                                                         // 3011 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3010}}},                                                         // 3012 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2999}, {Kind: Step, Target: 3000}, {Kind: Step, Target: 3001}}}, // 3013 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 3014 messageError
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 3016, Callee: 391}}},                                            // 3015 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 3017, Set: 202}}},                                             // 3016 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 3018, Callee: 139}}},                                            // 3017 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 3018 errorSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3020, Set: 34}}},                                              // 3019 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3021, Set: 295}}},                                             // 3020 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3022, Set: 292}}},                                             // 3021 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3023, Set: 296}}},                                             // 3022 generalError
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 3023 generalError
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 3025, Set: 30}}},                                              // 3024 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 408}}},                                            // 3025 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3028, Callee: 205}}},                                            // 3026 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3024}, {Kind: Step, Target: 3026}}},                             // 3027 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3029}}},                                                         // 3028 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3031, Callee: 188}}},                                            // 3029 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3032, Callee: 196}}},                                            // 3030 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3030}, {Kind: Step, Target: 3032}}},                             // 3031 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3034}}},                                                         // 3032 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 201}}},                                            // 3033 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3033}, {Kind: Step, Target: 3035}}},                             // 3034 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 3035 route
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 3037, Set: 297}}},                                             // 3036 into
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3039, Callee: 394}}},                                            // 3037 into
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 3040, Set: 137}}},                                             // 3038 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3038}, {Kind: Step, Target: 3040}}},                             // 3039 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 3040 into
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3042, Set: 30}}},                                              // 3041 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3045, Callee: 408}}},                                            // 3042 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3045, Callee: 205}}},                                            // 3043 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3041}, {Kind: Step, Target: 3043}}},                             // 3044 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3046}}},                                                         // 3045 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3048, Callee: 188}}},                                            // 3046 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3049, Callee: 207}}},                                            // 3047 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3047}, {Kind: Step, Target: 3049}}},                             // 3048 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3051}}},                                                         // 3049 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 196}}},                                            // 3050 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3050}, {Kind: Step, Target: 3052}}},                             // 3051 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3054}}},                                                         // 3052 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3055, Callee: 201}}},                                            // 3053 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3053}, {Kind: Step, Target: 3055}}},                             // 3054 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 3055 entryRoute
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3057, Set: 273}}},                                             // 3056 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3058, Set: 140}}},                                             // 3057 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3068, Callee: 407}}},                                            // 3058 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3060, Set: 16}}},                                              // 3059 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3065, Callee: 208}}},                                            // 3060 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3062, Set: 43}}},                                              // 3061 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3064, Callee: 208}}},                                            // 3062 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3061}}},                                                         // 3063 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3067}}},                                                         // 3064 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3063}, {Kind: Step, Target: 3066}}},                             // 3065 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3069}}},                                                         // 3066 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3065}}},                                                         // 3067 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3059}, {Kind: Step, Target: 3069}}},                             // 3068 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3072}}},                                                         // 3069 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3072, Set: 274}}},                                             // 3070 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3056}, {Kind: Step, Target: 3070}}},                             // 3071 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 3072 entryBranch
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3078, Callee: 391}}},                                            // 3073 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3075, Set: 129}}},                                             // 3074 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3076, Set: 255}}},                                             // 3075 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3078, Callee: 391}}},                                            // 3076 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3073}, {Kind: Step, Target: 3074}}},                             // 3077 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3079}}},                                                         // 3078 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3080, Set: 202}}},                                             // 3079 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3081, Callee: 139}}},                                            // 3080 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3081 branchSet
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3083, Set: 30}}},                                              // 3082 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3086, Callee: 408}}},                                            // 3083 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3086, Callee: 205}}},                                            // 3084 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3082}, {Kind: Step, Target: 3084}}},                             // 3085 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3087}}},                                                         // 3086 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 191}}},                                            // 3087 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3090, Callee: 183}}},                                            // 3088 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3088}, {Kind: Step, Target: 3090}}},                             // 3089 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3092}}},                                                         // 3090 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3093, Callee: 196}}},                                            // 3091 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3091}, {Kind: Step, Target: 3093}}},                             // 3092 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3095}}},                                                         // 3093 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 201}}},                                            // 3094 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3094}, {Kind: Step, Target: 3096}}},                             // 3095 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3096 setRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3098, Set: 30}}},                                              // 3097 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3101, Callee: 408}}},                                            // 3098 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3101, Callee: 205}}},                                            // 3099 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3097}, {Kind: Step, Target: 3099}}},                             // 3100 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3102}}},                                                         // 3101 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3104, Callee: 191}}},                                            // 3102 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3105, Callee: 183}}},                                            // 3103 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3103}, {Kind: Step, Target: 3105}}},                             // 3104 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3107}}},                                                         // 3105 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 248}}},                                            // 3106 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3106}, {Kind: Step, Target: 3108}}},                             // 3107 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3110}}},                                                         // 3108 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3111, Callee: 201}}},                                            // 3109 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3109}, {Kind: Step, Target: 3111}}},                             // 3110 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3111 windowRoute
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3113, Set: 30}}},                                              // 3112 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3119, Callee: 408}}},                                            // 3113 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3116, Callee: 205}}},                                            // 3114 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3117, Callee: 30}}},                                             // 3115 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3115}, {Kind: Step, Target: 3117}}},                             // 3116 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3119}}},                                                         // 3117 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3112}, {Kind: Step, Target: 3114}}},                             // 3118 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3121}}},                                                         // 3119 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3122, Callee: 191}}},                                            // 3120 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3120}, {Kind: Step, Target: 3122}}},                             // 3121 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3124}}},                                                         // 3122 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3125, Callee: 183}}},                                            // 3123 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3123}, {Kind: Step, Target: 3125}}},                             // 3124 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3127}}},                                                         // 3125 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3128, Callee: 201}}},                                            // 3126 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3126}, {Kind: Step, Target: 3128}}},                             // 3127 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3128 wasmRoute
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3130, Set: 30}}},                                              // 3129 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3131, Callee: 408}}},                                            // 3130 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3133, Callee: 188}}},                                            // 3131 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3134, Callee: 196}}},                                            // 3132 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3132}, {Kind: Step, Target: 3134}}},                             // 3133 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3136}}},                                                         // 3134 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3137, Callee: 201}}},                                            // 3135 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3135}, {Kind: Step, Target: 3137}}},                             // 3136 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3137 addedRoute
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3139, Set: 30}}},                                              // 3138 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3140, Callee: 408}}},                                            // 3139 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3142, Callee: 188}}},                                            // 3140 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3143, Callee: 207}}},                                            // 3141 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3141}, {Kind: Step, Target: 3143}}},                             // 3142 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3145}}},                                                         // 3143 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3146, Callee: 196}}},                                            // 3144 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3144}, {Kind: Step, Target: 3146}}},                             // 3145 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3148}}},                                                         // 3146 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3149, Callee: 201}}},                                            // 3147 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3147}, {Kind: Step, Target: 3149}}},                             // 3148 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 3149 addedEntryRoute
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3151, Set: 30}}},                                              // 3150 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3152, Callee: 408}}},                                            // 3151 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3154, Callee: 191}}},                                            // 3152 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3155, Callee: 183}}},                                            // 3153 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3153}, {Kind: Step, Target: 3155}}},                             // 3154 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3157}}},                                                         // 3155 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3158, Callee: 196}}},                                            // 3156 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3156}, {Kind: Step, Target: 3158}}},                             // 3157 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3160}}},                                                         // 3158 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 201}}},                                            // 3159 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3159}, {Kind: Step, Target: 3161}}},                             // 3160 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3161 addedSetRoute
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3163, Set: 182}}},                                             // 3162 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3164, Callee: 393}}},                                            // 3163 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3165, Set: 32}}},                                              // 3164 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3167, Callee: 179}}},                                            // 3165 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3168, Callee: 182}}},                                            // 3166 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3166}, {Kind: Step, Target: 3168}}},                             // 3167 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3172}}},                                                         // 3168 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3171, Callee: 185}}},                                            // 3169 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3169}}},                                                         // 3170 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3174}}},                                                         // 3171 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3170}, {Kind: Step, Target: 3173}}},                             // 3172 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3176}}},                                                         // 3173 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3172}}},                                                         // 3174 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3177, Callee: 206}}},                                            // 3175 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3175}}},                                                         // 3176 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3178}}},                                                         // 3177 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3176}, {Kind: Step, Target: 3179}}},                             // 3178 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3179 createReingestor
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3181, Set: 182}}},                                             // 3180 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3182, Callee: 410}}},                                            // 3181 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3187, Callee: 217}}},                                            // 3182 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3184, Set: 43}}},                                              // 3183 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3186, Callee: 217}}},                                            // 3184 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3183}}},                                                         // 3185 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3189}}},                                                         // 3186 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3185}, {Kind: Step, Target: 3188}}},                             // 3187 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3188 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3187}}},                                                         // 3189 alterReingestor
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3195, Callee: 218}}},                                            // 3190 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3192, Set: 298}}},                                             // 3191 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3193, Set: 299}}},                                             // 3192 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3195, Callee: 213}}},                                            // 3193 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3190}, {Kind: Step, Target: 3191}}},                             // 3194 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3195 reingestorOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3225, Callee: 219}}},                                            // 3196 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3198, Set: 16}}},                                              // 3197 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3199, Set: 272}}},                                             // 3198 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3225, Callee: 183}}},                                            // 3199 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3201, Set: 54}}},                                              // 3200 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3202, Set: 272}}},                                             // 3201 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3225, Set: 201}}},                                             // 3202 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3204, Set: 52}}},                                              // 3203 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3205, Set: 137}}},                                             // 3204 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3206, Set: 138}}},                                             // 3205 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3207, Callee: 408}}},                                            // 3206 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3208, Callee: 186}}},                                            // 3207 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3225}}},                                                         // 3208 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3210, Set: 54}}},                                              // 3209 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 137}}},                                             // 3210 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3212, Set: 138}}},                                             // 3211 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3225, Callee: 408}}},                                            // 3212 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3214, Set: 2}}},                                               // 3213 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3215, Set: 137}}},                                             // 3214 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3216, Set: 138}}},                                             // 3215 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3217, Callee: 408}}},                                            // 3216 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3218, Set: 16}}},                                              // 3217 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3219, Callee: 186}}},                                            // 3218 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3225}}},                                                         // 3219 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3221, Set: 54}}},                                              // 3220 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3222, Set: 299}}},                                             // 3221 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3223, Set: 30}}},                                              // 3222 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3225, Callee: 408}}},                                            // 3223 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3196}, {Kind: Step, Target: 3197}, {Kind: Step, Target: 3200}, {Kind: Step, Target: 3203}, {Kind: Step, Target: 3209}, {Kind: Step, Target: 3213}, {Kind: Step, Target: 3220}}}, // 3224 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                              // 3225 nodeOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3227, Set: 52}}},                  // 3226 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3228, Set: 32}}},                  // 3227 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3230, Callee: 408}}},                // 3228 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3231, Callee: 183}}},                // 3229 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3229}, {Kind: Step, Target: 3231}}}, // 3230 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3251}}},                             // 3231 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3233, Set: 54}}},                  // 3232 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3234, Set: 32}}},                  // 3233 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3251, Callee: 408}}},                // 3234 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3236, Set: 2}}},                   // 3235 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3237, Set: 32}}},                  // 3236 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3242, Callee: 408}}},                // 3237 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3239, Set: 16}}},                  // 3238 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3243, Callee: 183}}},                // 3239 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3241, Set: 54}}},                  // 3240 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3243, Set: 201}}},                 // 3241 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3238}, {Kind: Step, Target: 3240}}}, // 3242 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3251}}},                             // 3243 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3245, Set: 16}}},                  // 3244 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3251, Callee: 181}}},                // 3245 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3247, Set: 54}}},                  // 3246 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3251, Set: 270}}},                 // 3247 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3249, Set: 16}}},                  // 3248 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3251, Callee: 162}}},                // 3249 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3226}, {Kind: Step, Target: 3232}, {Kind: Step, Target: 3235}, {Kind: Step, Target: 3244}, {Kind: Step, Target: 3246}, {Kind: Step, Target: 3248}}}, // 3250 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3251 inputOperation
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3253, Set: 178}}},                                             // 3252 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3254, Callee: 393}}},                                            // 3253 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3255, Set: 32}}},                                              // 3254 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3257, Callee: 179}}},                                            // 3255 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3258, Callee: 182}}},                                            // 3256 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3256}, {Kind: Step, Target: 3258}}},                             // 3257 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3260}}},                                                         // 3258 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3261, Callee: 221}}},                                            // 3259 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3259}, {Kind: Step, Target: 3261}}},                             // 3260 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3263}}},                                                         // 3261 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 184}}},                                            // 3262 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3262}, {Kind: Step, Target: 3264}}},                             // 3263 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3268}}},                                                         // 3264 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3267, Callee: 185}}},                                            // 3265 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3265}}},                                                         // 3266 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3270}}},                                                         // 3267 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3266}, {Kind: Step, Target: 3269}}},                             // 3268 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3272}}},                                                         // 3269 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3268}}},                                                         // 3270 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3273, Callee: 204}}},                                            // 3271 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3271}}},                                                         // 3272 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3274}}},                                                         // 3273 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3272}, {Kind: Step, Target: 3275}}},                             // 3274 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3275 createJunction
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3277, Set: 300}}},                                             // 3276 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3282, Callee: 222}}},                                            // 3277 unnest
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3279, Set: 43}}},                                              // 3278 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3281, Callee: 222}}},                                            // 3279 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3278}}},                                                         // 3280 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3284}}},                                                         // 3281 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3280}, {Kind: Step, Target: 3283}}},                             // 3282 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3283 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3282}}},                                                         // 3284 unnest
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3288, Callee: 396}}},                                            // 3285 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3287, Set: 90}}},                                              // 3286 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3289, Callee: 395}}},                                            // 3287 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3286}, {Kind: Step, Target: 3289}}},                             // 3288 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3289 unnestedList
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3291, Set: 179}}},                                             // 3290 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3292, Callee: 393}}},                                            // 3291 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3293, Set: 32}}},                                              // 3292 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3295, Callee: 179}}},                                            // 3293 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3296, Callee: 182}}},                                            // 3294 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3294}, {Kind: Step, Target: 3296}}},                             // 3295 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3297}}},                                                         // 3296 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3298, Callee: 224}}},                                            // 3297 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3300, Callee: 225}}},                                            // 3298 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3301, Callee: 184}}},                                            // 3299 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3299}, {Kind: Step, Target: 3301}}},                             // 3300 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3305}}},                                                         // 3301 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3304, Callee: 185}}},                                            // 3302 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3302}}},                                                         // 3303 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3307}}},                                                         // 3304 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3303}, {Kind: Step, Target: 3306}}},                             // 3305 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3309}}},                                                         // 3306 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3305}}},                                                         // 3307 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3310, Callee: 204}}},                                            // 3308 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3308}}},                                                         // 3309 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3311}}},                                                         // 3310 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3309}, {Kind: Step, Target: 3312}}},                             // 3311 createDeduplicator
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3312 createDeduplicator
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3314, Set: 301}}},                                             // 3313 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3315, Set: 34}}},                                              // 3314 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3320, Callee: 139}}},                                            // 3315 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3317, Set: 43}}},                                              // 3316 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3319, Callee: 139}}},                                            // 3317 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3316}}},                                                         // 3318 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3322}}},                                                         // 3319 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3318}, {Kind: Step, Target: 3321}}},                             // 3320 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3321 deduplicateOn
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3320}}},                                                         // 3322 deduplicateOn
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3324, Set: 87}}},                                              // 3323 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3325, Set: 23}}},                                              // 3324 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3326, Callee: 165}}},                                            // 3325 maxTime
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3326 maxTime
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3328, Set: 183}}},                                             // 3327 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3329, Callee: 393}}},                                            // 3328 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3330, Set: 32}}},                                              // 3329 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3332, Callee: 179}}},                                            // 3330 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3333, Callee: 182}}},                                            // 3331 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3331}, {Kind: Step, Target: 3333}}},                             // 3332 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3334}}},                                                         // 3333 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3335, Callee: 227}}},                                            // 3334 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3337, Callee: 225}}},                                            // 3335 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3338, Callee: 184}}},                                            // 3336 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3336}, {Kind: Step, Target: 3338}}},                             // 3337 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3342}}},                                                         // 3338 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3341, Callee: 185}}},                                            // 3339 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3339}}},                                                         // 3340 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3344}}},                                                         // 3341 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3340}, {Kind: Step, Target: 3343}}},                             // 3342 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3346}}},                                                         // 3343 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3342}}},                                                         // 3344 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3347, Callee: 204}}},                                            // 3345 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3345}}},                                                         // 3346 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3348}}},                                                         // 3347 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3346}, {Kind: Step, Target: 3349}}},                             // 3348 createReorderer
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3349 createReorderer
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3351, Set: 140}}},                                             // 3350 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3356, Callee: 139}}},                                            // 3351 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3353, Set: 43}}},                                              // 3352 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3355, Callee: 139}}},                                            // 3353 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3352}}},                                                         // 3354 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3358}}},                                                         // 3355 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3354}, {Kind: Step, Target: 3357}}},                             // 3356 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3357 orderBy
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3356}}},                                                         // 3358 orderBy
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3366, Callee: 218}}},                                            // 3359 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3361, Set: 16}}},                                              // 3360 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3366, Callee: 184}}},                                            // 3361 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3363, Set: 298}}},                                             // 3362 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3364, Set: 299}}},                                             // 3363 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3366, Callee: 212}}},                                            // 3364 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3359}, {Kind: Step, Target: 3360}, {Kind: Step, Target: 3362}}}, // 3365 processorOperation
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3366 processorOperation
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3368, Set: 178}}},                                             // 3367 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3369, Callee: 411}}},                                            // 3368 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3374, Callee: 228}}},                                            // 3369 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3371, Set: 43}}},                                              // 3370 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3373, Callee: 228}}},                                            // 3371 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3370}}},                                                         // 3372 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3376}}},                                                         // 3373 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3372}, {Kind: Step, Target: 3375}}},                             // 3374 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3375 alterJunction
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3374}}},                                                         // 3376 alterJunction
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3378, Set: 179}}},                                             // 3377 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3379, Callee: 412}}},                                            // 3378 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3384, Callee: 231}}},                                            // 3379 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3381, Set: 43}}},                                              // 3380 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3383, Callee: 231}}},                                            // 3381 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3380}}},                                                         // 3382 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3386}}},                                                         // 3383 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3382}, {Kind: Step, Target: 3385}}},                             // 3384 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3385 alterDeduplicator
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3384}}},                                                         // 3386 alterDeduplicator
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3393, Callee: 228}}},                                            // 3387 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3389, Set: 16}}},                                              // 3388 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3393, Callee: 224}}},                                            // 3389 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3391, Set: 16}}},                                              // 3390 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3393, Callee: 225}}},                                            // 3391 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3387}, {Kind: Step, Target: 3388}, {Kind: Step, Target: 3390}}}, // 3392 deduplicatorOperation
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3393 deduplicatorOperation
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3395, Set: 183}}},                                             // 3394 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3396, Callee: 413}}},                                            // 3395 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3401, Callee: 233}}},                                            // 3396 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3398, Set: 43}}},                                              // 3397 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 233}}},                                            // 3398 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3397}}},                                                         // 3399 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3403}}},                                                         // 3400 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3399}, {Kind: Step, Target: 3402}}},                             // 3401 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3402 alterReorderer
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3401}}},                                                         // 3403 alterReorderer
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3410, Callee: 228}}},                                            // 3404 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3406, Set: 16}}},                                              // 3405 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3410, Callee: 227}}},                                            // 3406 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3408, Set: 16}}},                                              // 3407 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3410, Callee: 225}}},                                            // 3408 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3404}, {Kind: Step, Target: 3405}, {Kind: Step, Target: 3407}}}, // 3409 reordererOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3410 reordererOperation
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3412, Set: 180}}},                                             // 3411 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3413, Set: 105}}},                                             // 3412 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3414, Callee: 393}}},                                            // 3413 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3415, Set: 32}}},                                              // 3414 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3417, Callee: 179}}},                                            // 3415 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3418, Callee: 182}}},                                            // 3416 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3416}, {Kind: Step, Target: 3418}}},                             // 3417 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3419}}},                                                         // 3418 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3421, Callee: 235}}},                                            // 3419 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3422, Callee: 184}}},                                            // 3420 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3420}, {Kind: Step, Target: 3422}}},                             // 3421 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3426}}},                                                         // 3422 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3425, Callee: 185}}},                                            // 3423 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3423}}},                                                         // 3424 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3428}}},                                                         // 3425 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3424}, {Kind: Step, Target: 3427}}},                             // 3426 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3430}}},                                                         // 3427 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3426}}},                                                         // 3428 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3431, Callee: 210}}},                                            // 3429 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3429}}},                                                         // 3430 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3432}}},                                                         // 3431 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3430}, {Kind: Step, Target: 3433}}},                             // 3432 createWindow
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3433 createWindow
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3444, Set: 302}}},                                             // 3434 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3445, Set: 279}}},                                             // 3435 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3445, Callee: 236}}},                                            // 3436 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3439, Callee: 250}}},                                            // 3437 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3440, Callee: 237}}},                                            // 3438 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3438}, {Kind: Step, Target: 3440}}},                             // 3439 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3442}}},                                                         // 3440 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3443, Callee: 238}}},                                            // 3441 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3441}, {Kind: Step, Target: 3443}}},                             // 3442 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3445}}},                                                         // 3443 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3435}, {Kind: Step, Target: 3436}, {Kind: Step, Target: 3437}}}, // 3444 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3448}}},                                                         // 3445 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3448, Callee: 241}}},                                            // 3446 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3434}, {Kind: Step, Target: 3446}}},                             // 3447 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3450}}},                                                         // 3448 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 243}}},                                            // 3449 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3449}, {Kind: Step, Target: 3451}}},                             // 3450 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3453}}},                                                         // 3451 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3454, Callee: 245}}},                                            // 3452 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3452}, {Kind: Step, Target: 3454}}},                             // 3453 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3456}}},                                                         // 3454 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3457, Callee: 246}}},                                            // 3455 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3455}, {Kind: Step, Target: 3457}}},                             // 3456 windowExtent
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3457 windowExtent
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3461, Set: 303}}},                                             // 3458 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3460, Set: 39}}},                                              // 3459 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3462, Set: 18}}},                                              // 3460 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3459}, {Kind: Step, Target: 3462}}},                             // 3461 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3466}}},                                                         // 3462 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3467, Callee: 240}}},                                            // 3463 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3465, Set: 304}}},                                             // 3464 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3467, Set: 279}}},                                             // 3465 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3463}, {Kind: Step, Target: 3464}, {Kind: Step, Target: 3467}}}, // 3466 windowCalendar
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3467 windowCalendar
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3469, Set: 305}}},                                             // 3468 windowStep
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3470, Callee: 250}}},                                            // 3469 windowStep
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3470 windowStep
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3473, Set: 306}}},                                             // 3471 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3474, Callee: 239}}},                                            // 3472 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3472}, {Kind: Step, Target: 3474}}},                             // 3473 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3478}}},                                                         // 3474 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3479, Callee: 240}}},                                            // 3475 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3477, Set: 304}}},                                             // 3476 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 279}}},                                             // 3477 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3475}, {Kind: Step, Target: 3476}, {Kind: Step, Target: 3479}}}, // 3478 windowAlignment
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3479 windowAlignment
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3481, Set: 307}}},                                             // 3480 windowOffset
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3482, Callee: 165}}},                                            // 3481 windowOffset
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3482 windowOffset
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3484, Set: 304}}},                                             // 3483 windowLateness
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3485, Callee: 165}}},                                            // 3484 windowLateness
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3485 windowLateness
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3487, Set: 308}}},                                             // 3486 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3489, Callee: 165}}},                                            // 3487 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3490, Callee: 242}}},                                            // 3488 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3488}, {Kind: Step, Target: 3490}}},                             // 3489 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3492}}},                                                         // 3490 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3493, Callee: 240}}},                                            // 3491 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3491}, {Kind: Step, Target: 3493}}},                             // 3492 windowSession
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3493 windowSession
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3495, Set: 302}}},                                             // 3494 sessionWidth
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3496, Callee: 252}}},                                            // 3495 sessionWidth
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3496 sessionWidth
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3498, Set: 265}}},                                             // 3497 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3499, Set: 140}}},                                             // 3498 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3504, Callee: 396}}},                                            // 3499 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3501, Set: 43}}},                                              // 3500 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3503, Callee: 396}}},                                            // 3501 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3500}}},                                                         // 3502 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3506}}},                                                         // 3503 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3502}, {Kind: Step, Target: 3505}}},                             // 3504 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3508}}},                                                         // 3505 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3504}}},                                                         // 3506 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3509, Callee: 244}}},                                            // 3507 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3507}, {Kind: Step, Target: 3509}}},                             // 3508 latestBy
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3509 latestBy
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3511, Set: 176}}},                                             // 3510 deleteWhen
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3512, Set: 254}}},                                             // 3511 deleteWhen
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3513, Callee: 139}}},                                            // 3512 deleteWhen
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3513 deleteWhen
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3515, Set: 309}}},                                             // 3514 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3516, Set: 140}}},                                             // 3515 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3521, Callee: 396}}},                                            // 3516 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 43}}},                                              // 3517 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3520, Callee: 396}}},                                            // 3518 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3517}}},                                                         // 3519 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3523}}},                                                         // 3520 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3519}, {Kind: Step, Target: 3522}}},                             // 3521 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3522 groupBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3521}}},                                                         // 3523 groupBy
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3525, Set: 310}}},                                             // 3524 emitEach
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3526, Set: 285}}},                                             // 3525 emitEach
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3528, Callee: 165}}},                                            // 3526 emitEach
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3529, Callee: 247}}},                                            // 3527 emitEach
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3527}, {Kind: Step, Target: 3529}}},                             // 3528 emitEach
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3529 emitEach
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3531, Set: 130}}},                                             // 3530 groupTtl
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3532, Callee: 165}}},                                            // 3531 groupTtl
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3532 groupTtl
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3534, Set: 311}}},                                             // 3533 ranking
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3535, Set: 140}}},                                             // 3534 ranking
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3540, Callee: 249}}},                                            // 3535 ranking
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3537, Set: 43}}},                                              // 3536 ranking
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3539, Callee: 249}}},                                            // 3537 ranking
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3536}}},                                                         // 3538 ranking
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3542}}},                                                         // 3539 ranking
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3538}, {Kind: Step, Target: 3541}}},                             // 3540 ranking
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3545}}},                                                         // 3541 ranking
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3540}}},                                                         // 3542 ranking
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3544, Set: 312}}},                                             // 3543 ranking
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3546, Callee: 163}}},                                            // 3544 ranking
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3543}, {Kind: Step, Target: 3546}}},                             // 3545 ranking
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3550}}},                                                         // 3546 ranking
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 162}}},                                             // 3547 ranking
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3549, Set: 90}}},                                              // 3548 ranking
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3551, Callee: 395}}},                                            // 3549 ranking
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3547}, {Kind: Step, Target: 3551}}},                             // 3550 ranking
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3551 ranking
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3554, Callee: 139}}},                                            // 3552 rankingKey
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3555, Set: 313}}},                                             // 3553 rankingKey
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3553}, {Kind: Step, Target: 3555}}},                             // 3554 rankingKey
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3555 rankingKey
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3558, Callee: 251}}},                                            // 3556 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3559, Callee: 252}}},                                            // 3557 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3557}, {Kind: Step, Target: 3559}}},                             // 3558 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3565}}},                                                         // 3559 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3562, Callee: 252}}},                                            // 3560 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3563, Callee: 251}}},                                            // 3561 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3561}, {Kind: Step, Target: 3563}}},                             // 3562 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3565}}},                                                         // 3563 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3556}, {Kind: Step, Target: 3560}}},                             // 3564 windowBounds
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3565 windowBounds
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3567, Callee: 164}}},                                            // 3566 messageBound
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3568, Set: 314}}},                                             // 3567 messageBound
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3568 messageBound
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3571, Callee: 165}}},                                            // 3569 durationBound
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3572, Set: 315}}},                                             // 3570 durationBound
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3570}, {Kind: Step, Target: 3572}}},                             // 3571 durationBound
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3572 durationBound
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 184}}},                                             // 3573 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3575, Callee: 393}}},                                            // 3574 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3576, Set: 316}}},                                             // 3575 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3577, Set: 32}}},                                              // 3576 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3578, Callee: 179}}},                                            // 3577 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3579, Set: 317}}},                                             // 3578 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3580, Set: 32}}},                                              // 3579 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3581, Callee: 179}}},                                            // 3580 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3582, Set: 318}}},                                             // 3581 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3583, Callee: 183}}},                                            // 3582 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3584, Set: 319}}},                                             // 3583 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3585, Set: 320}}},                                             // 3584 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3586, Callee: 225}}},                                            // 3585 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3587, Set: 34}}},                                              // 3586 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3588, Set: 321}}},                                             // 3587 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3589, Set: 120}}},                                             // 3588 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3590, Callee: 254}}},                                            // 3589 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3591, Set: 43}}},                                              // 3590 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3593, Callee: 254}}},                                            // 3591 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3594, Callee: 184}}},                                            // 3592 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3592}, {Kind: Step, Target: 3594}}},                             // 3593 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3598}}},                                                         // 3594 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3597, Callee: 185}}},                                            // 3595 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3595}}},                                                         // 3596 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3600}}},                                                         // 3597 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3596}, {Kind: Step, Target: 3599}}},                             // 3598 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3602}}},                                                         // 3599 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3598}}},                                                         // 3600 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3603, Callee: 209}}},                                            // 3601 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3601}}},                                                         // 3602 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3604}}},                                                         // 3603 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3602}, {Kind: Step, Target: 3605}}},                             // 3604 createCorrelator
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3605 createCorrelator
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3611, Set: 54}}},                                              // 3606 timeoutAction
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3608, Set: 125}}},                                             // 3607 timeoutAction
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 30}}},                                              // 3608 timeoutAction
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 408}}},                                            // 3609 timeoutAction
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3606}, {Kind: Step, Target: 3607}}},                             // 3610 timeoutAction
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3611 timeoutAction
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3613, Set: 185}}},                                             // 3612 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3614, Callee: 393}}},                                            // 3613 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3615, Set: 32}}},                                              // 3614 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3616, Callee: 179}}},                                            // 3615 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3627, Set: 6}}},                                               // 3616 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3618, Callee: 179}}},                                            // 3617 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3619, Set: 34}}},                                              // 3618 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3620, Callee: 139}}},                                            // 3619 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3621, Callee: 256}}},                                            // 3620 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3628}}},                                                         // 3621 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3623, Callee: 259}}},                                            // 3622 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3625, Callee: 284}}},                                            // 3623 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3626, Callee: 265}}},                                            // 3624 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3624}, {Kind: Step, Target: 3626}}},                             // 3625 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3628}}},                                                         // 3626 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3617}, {Kind: Step, Target: 3622}}},                             // 3627 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3629}}},                                                         // 3628 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3630, Set: 34}}},                                              // 3629 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3633, Set: 322}}},                                             // 3630 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3634, Set: 243}}},                                             // 3631 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3634, Callee: 254}}},                                            // 3632 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3631}, {Kind: Step, Target: 3632}}},                             // 3633 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3636}}},                                                         // 3634 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3637, Callee: 184}}},                                            // 3635 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3635}, {Kind: Step, Target: 3637}}},                             // 3636 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3639}}},                                                         // 3637 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3640, Callee: 204}}},                                            // 3638 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3638}}},                                                         // 3639 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3641}}},                                                         // 3640 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3639}, {Kind: Step, Target: 3642}}},                             // 3641 createJoin
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3642 createJoin
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3682, Set: 319}}},                                             // 3643 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3646, Set: 265}}},                                             // 3644 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 257}}},                                            // 3645 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3645}, {Kind: Step, Target: 3647}}},                             // 3646 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3656}}},                                                         // 3647 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3650, Set: 323}}},                                             // 3648 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3651, Callee: 240}}},                                            // 3649 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3649}, {Kind: Step, Target: 3651}}},                             // 3650 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3653}}},                                                         // 3651 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3654, Callee: 258}}},                                            // 3652 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3652}, {Kind: Step, Target: 3654}}},                             // 3653 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3656}}},                                                         // 3654 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3644}, {Kind: Step, Target: 3648}}},                             // 3655 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3658}}},                                                         // 3656 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3659, Callee: 244}}},                                            // 3657 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3657}, {Kind: Step, Target: 3659}}},                             // 3658 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3661}}},                                                         // 3659 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3662, Callee: 247}}},                                            // 3660 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3660}, {Kind: Step, Target: 3662}}},                             // 3661 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3683}}},                                                         // 3662 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3674, Set: 324}}},                                             // 3663 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3672, Callee: 165}}},                                            // 3664 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3669, Set: 325}}},                                             // 3665 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3667, Callee: 165}}},                                            // 3666 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3668, Set: 326}}},                                             // 3667 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3670}}},                                                         // 3668 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3666}, {Kind: Step, Target: 3670}}},                             // 3669 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3673}}},                                                         // 3670 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3673, Set: 326}}},                                             // 3671 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3665}, {Kind: Step, Target: 3671}}},                             // 3672 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3675}}},                                                         // 3673 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3664}, {Kind: Step, Target: 3675}}},                             // 3674 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3677}}},                                                         // 3675 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3678, Callee: 240}}},                                            // 3676 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3676}, {Kind: Step, Target: 3678}}},                             // 3677 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3680}}},                                                         // 3678 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3681, Callee: 258}}},                                            // 3679 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3679}, {Kind: Step, Target: 3681}}},                             // 3680 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3683}}},                                                         // 3681 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3655}, {Kind: Step, Target: 3663}}},                             // 3682 joinMatch
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3683 joinMatch
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3685, Set: 87}}},                                              // 3684 maxLag
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3686, Set: 327}}},                                             // 3685 maxLag
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3687, Callee: 165}}},                                            // 3686 maxLag
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3687 maxLag
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3689, Set: 328}}},                                             // 3688 idle
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 165}}},                                            // 3689 idle
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3690 idle
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3695, Callee: 260}}},                                            // 3691 lookupTarget
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3695, Callee: 261}}},                                            // 3692 lookupTarget
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3695, Callee: 262}}},                                            // 3693 lookupTarget
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3691}, {Kind: Step, Target: 3692}, {Kind: Step, Target: 3693}}}, // 3694 lookupTarget
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3695 lookupTarget
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3697, Set: 157}}},                                             // 3696 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3698, Callee: 403}}},                                            // 3697 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3699, Set: 329}}},                                             // 3698 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3700, Callee: 169}}},                                            // 3699 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3701, Set: 164}}},                                             // 3700 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3702, Set: 268}}},                                             // 3701 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3707, Callee: 375}}},                                            // 3702 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3704, Set: 43}}},                                              // 3703 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3706, Callee: 375}}},                                            // 3704 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3703}}},                                                         // 3705 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3709}}},                                                         // 3706 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3705}, {Kind: Step, Target: 3708}}},                             // 3707 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3711}}},                                                         // 3708 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3707}}},                                                         // 3709 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3712, Set: 43}}},                                              // 3710 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3710}, {Kind: Step, Target: 3712}}},                             // 3711 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3713}}},                                                         // 3712 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3714, Set: 269}}},                                             // 3713 postgresLookup
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3714 postgresLookup
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3716, Set: 148}}},                                             // 3715 redisLookup
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3717, Callee: 403}}},                                            // 3716 redisLookup
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3718, Set: 330}}},                                             // 3717 redisLookup
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 139}}},                                            // 3718 redisLookup
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3719 redisLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3721, Set: 111}}},                                             // 3720 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3723, Callee: 403}}},                                            // 3721 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3724, Callee: 380}}},                                            // 3722 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3722}, {Kind: Step, Target: 3724}}},                             // 3723 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3725}}},                                                         // 3724 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3726, Set: 64}}},                                              // 3725 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3728, Callee: 139}}},                                            // 3726 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3729, Callee: 263}}},                                            // 3727 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3727}, {Kind: Step, Target: 3729}}},                             // 3728 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3731}}},                                                         // 3729 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3732, Callee: 264}}},                                            // 3730 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3730}, {Kind: Step, Target: 3732}}},                             // 3731 httpLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3732 httpLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3734, Set: 331}}},                                             // 3733 requestBody
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3735, Callee: 139}}},                                            // 3734 requestBody
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3735 requestBody
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3737, Set: 291}}},                                             // 3736 requestLimit
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3738, Set: 87}}},                                              // 3737 requestLimit
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3739, Callee: 163}}},                                            // 3738 requestLimit
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3739 requestLimit
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3741, Set: 332}}},                                             // 3740 cache
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3742, Callee: 165}}},                                            // 3741 cache
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3742 cache
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3744, Set: 103}}},                                             // 3743 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3745, Callee: 393}}},                                            // 3744 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3746, Set: 32}}},                                              // 3745 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3748, Callee: 179}}},                                            // 3746 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3749, Callee: 182}}},                                            // 3747 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3747}, {Kind: Step, Target: 3749}}},                             // 3748 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3750}}},                                                         // 3749 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3751, Set: 74}}},                                              // 3750 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3752, Callee: 171}}},                                            // 3751 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3753, Set: 333}}},                                             // 3752 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3754, Set: 18}}},                                              // 3753 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3755, Set: 334}}},                                             // 3754 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3756, Set: 268}}},                                             // 3755 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3761, Callee: 267}}},                                            // 3756 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3758, Set: 43}}},                                              // 3757 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3760, Callee: 267}}},                                            // 3758 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3757}}},                                                         // 3759 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3763}}},                                                         // 3760 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3759}, {Kind: Step, Target: 3762}}},                             // 3761 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3765}}},                                                         // 3762 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3761}}},                                                         // 3763 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3766, Set: 43}}},                                              // 3764 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3764}, {Kind: Step, Target: 3766}}},                             // 3765 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3767}}},                                                         // 3766 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 269}}},                                             // 3767 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3769, Set: 335}}},                                             // 3768 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3770, Set: 41}}},                                              // 3769 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3771, Set: 268}}},                                             // 3770 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3776, Callee: 268}}},                                            // 3771 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3773, Set: 43}}},                                              // 3772 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3775, Callee: 268}}},                                            // 3773 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3772}}},                                                         // 3774 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3778}}},                                                         // 3775 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3774}, {Kind: Step, Target: 3777}}},                             // 3776 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3780}}},                                                         // 3777 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3776}}},                                                         // 3778 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3781, Set: 43}}},                                              // 3779 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3779}, {Kind: Step, Target: 3781}}},                             // 3780 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3782}}},                                                         // 3781 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3784, Set: 269}}},                                             // 3782 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3785, Callee: 184}}},                                            // 3783 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3783}, {Kind: Step, Target: 3785}}},                             // 3784 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3789}}},                                                         // 3785 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 185}}},                                            // 3786 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3786}}},                                                         // 3787 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3791}}},                                                         // 3788 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3787}, {Kind: Step, Target: 3790}}},                             // 3789 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3793}}},                                                         // 3790 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3789}}},                                                         // 3791 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3794, Callee: 204}}},                                            // 3792 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3792}}},                                                         // 3793 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3795}}},                                                         // 3794 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3793}, {Kind: Step, Target: 3796}}},                             // 3795 createInferencer
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                          // 3796 createInferencer
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3798, Callee: 268}}},                                            // 3797 tensorInput
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3799, Set: 202}}},                                             // 3798 tensorInput
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3800, Callee: 139}}},                                            // 3799 tensorInput
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                          // 3800 tensorInput
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3802, Set: 18}}},                                              // 3801 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3803, Set: 336}}},                                             // 3802 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3804, Set: 337}}},                                             // 3803 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3805, Set: 48}}},                                              // 3804 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3806, Set: 338}}},                                             // 3805 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3807, Set: 49}}},                                              // 3806 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3816, Set: 247}}},                                             // 3807 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3813, Callee: 269}}},                                            // 3808 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3810, Set: 43}}},                                              // 3809 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3812, Callee: 269}}},                                            // 3810 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3809}}},                                                         // 3811 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3815}}},                                                         // 3812 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3811}, {Kind: Step, Target: 3814}}},                             // 3813 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3817}}},                                                         // 3814 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3813}}},                                                         // 3815 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3808}, {Kind: Step, Target: 3817}}},                             // 3816 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3818}}},                                                         // 3817 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3819, Set: 248}}},                                             // 3818 tensorDeclaration
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3819 tensorDeclaration
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3824, Callee: 35}}},                                             // 3820 tensorDimension
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3824, Set: 339}}},                                             // 3821 tensorDimension
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3824, Set: 174}}},                                             // 3822 tensorDimension
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3820}, {Kind: Step, Target: 3821}, {Kind: Step, Target: 3822}}}, // 3823 tensorDimension
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                          // 3824 tensorDimension
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3826, Set: 104}}},                                             // 3825 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3827, Set: 105}}},                                             // 3826 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3828, Callee: 393}}},                                            // 3827 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3829, Set: 32}}},                                              // 3828 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3831, Callee: 179}}},                                            // 3829 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3832, Callee: 182}}},                                            // 3830 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3830}, {Kind: Step, Target: 3832}}},                             // 3831 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3833}}},                                                         // 3832 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 74}}},                                              // 3833 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 171}}},                                            // 3834 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3836, Set: 333}}},                                             // 3835 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3838, Set: 18}}},                                              // 3836 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3839, Callee: 271}}},                                            // 3837 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3837}, {Kind: Step, Target: 3839}}},                             // 3838 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3841}}},                                                         // 3839 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3842, Callee: 272}}},                                            // 3840 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3840}, {Kind: Step, Target: 3842}}},                             // 3841 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3844}}},                                                         // 3842 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3845, Callee: 184}}},                                            // 3843 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3843}, {Kind: Step, Target: 3845}}},                             // 3844 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3849}}},                                                         // 3845 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3848, Callee: 185}}},                                            // 3846 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3846}}},                                                         // 3847 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3851}}},                                                         // 3848 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3847}, {Kind: Step, Target: 3850}}},                             // 3849 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3853}}},                                                         // 3850 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3849}}},                                                         // 3851 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3854, Callee: 211}}},                                            // 3852 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3852}}},                                                         // 3853 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3855}}},                                                         // 3854 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3853}, {Kind: Step, Target: 3856}}},                             // 3855 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3861}}},                                                         // 3856 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3858, Set: 34}}},                                              // 3857 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3859, Set: 340}}},                                             // 3858 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3860, Set: 138}}},                                             // 3859 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3862, Set: 341}}},                                             // 3860 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3857}, {Kind: Step, Target: 3862}}},                             // 3861 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3867}}},                                                         // 3862 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3864, Set: 34}}},                                              // 3863 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3865, Set: 342}}},                                             // 3864 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3866, Set: 292}}},                                             // 3865 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3868, Set: 296}}},                                             // 3866 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3863}, {Kind: Step, Target: 3868}}},                             // 3867 createWasm
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                          // 3868 createWasm
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3870, Set: 87}}},                                              // 3869 guestFuel
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3871, Set: 88}}},                                              // 3870 guestFuel
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3872, Callee: 163}}},                                            // 3871 guestFuel
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                          // 3872 guestFuel
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3874, Set: 87}}},                                              // 3873 guestMemory
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3875, Set: 343}}},                                             // 3874 guestMemory
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3876, Callee: 167}}},                                            // 3875 guestMemory
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                          // 3876 guestMemory
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3878, Set: 341}}},                                             // 3877 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3879, Set: 104}}},                                             // 3878 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3880, Set: 105}}},                                             // 3879 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3881, Callee: 418}}},                                            // 3880 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3885, Set: 138}}},                                             // 3881 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3883, Set: 39}}},                                              // 3882 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3884, Set: 4}}},                                               // 3883 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3886, Callee: 425}}},                                            // 3884 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3882}, {Kind: Step, Target: 3886}}},                             // 3885 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3887}}},                                                         // 3886 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3904, Set: 40}}},                                              // 3887 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3905, Set: 274}}},                                             // 3888 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3890, Set: 279}}},                                             // 3889 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3905, Set: 344}}},                                             // 3890 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3892, Set: 129}}},                                             // 3891 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3893, Set: 345}}},                                             // 3892 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3894, Set: 268}}},                                             // 3893 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3899, Callee: 274}}},                                            // 3894 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3896, Set: 43}}},                                              // 3895 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3898, Callee: 274}}},                                            // 3896 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3895}}},                                                         // 3897 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3901}}},                                                         // 3898 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3897}, {Kind: Step, Target: 3900}}},                             // 3899 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3902}}},                                                         // 3900 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3899}}},                                                         // 3901 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3903, Set: 269}}},                                             // 3902 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3905}}},                                                         // 3903 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3888}, {Kind: Step, Target: 3889}, {Kind: Step, Target: 3891}}}, // 3904 resetWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                          // 3905 resetWasm
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3907, Callee: 396}}},                                            // 3906 branchValue
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3908, Set: 202}}},                                             // 3907 branchValue
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3909, Callee: 275}}},                                            // 3908 branchValue
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                          // 3909 branchValue
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 346}}},                                             // 3910 signedLiteral
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3914, Callee: 276}}},                                            // 3911 signedLiteral
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3914, Callee: 170}}},                                            // 3912 signedLiteral
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3910}, {Kind: Step, Target: 3912}}},                             // 3913 signedLiteral
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                          // 3914 signedLiteral
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3916, Set: 25}}},                                              // 3915 number
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                          // 3916 number
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3918, Set: 186}}},                                             // 3917 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3919, Callee: 393}}},                                            // 3918 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 74}}},                                              // 3919 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3921, Set: 137}}},                                             // 3920 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3922, Set: 138}}},                                             // 3921 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3923, Callee: 408}}},                                            // 3922 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3924, Set: 285}}},                                             // 3923 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3926, Callee: 165}}},                                            // 3924 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3927, Callee: 184}}},                                            // 3925 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3925}, {Kind: Step, Target: 3927}}},                             // 3926 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3929}}},                                                         // 3927 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3930, Callee: 209}}},                                            // 3928 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3928}}},                                                         // 3929 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3931}}},                                                         // 3930 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3929}, {Kind: Step, Target: 3932}}},                             // 3931 createGenerator
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                          // 3932 createGenerator
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3934, Set: 186}}},                                             // 3933 alterGenerator
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3935, Callee: 419}}},                                            // 3934 alterGenerator
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3940, Callee: 279}}},                                            // 3935 alterGenerator
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3937, Set: 43}}},                                              // 3936 alterGenerator
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3939, Callee: 279}}},                                            // 3937 alterGenerator
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3936}}},                                                         // 3938 alterGenerator
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3942}}},                                                         // 3939 alterGenerator
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3938}, {Kind: Step, Target: 3941}}},                             // 3940 alterGenerator
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                          // 3941 alterGenerator
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3940}}},                                                         // 3942 alterGenerator
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3944, Set: 16}}},                                              // 3943 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3945, Set: 137}}},                                             // 3944 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3946, Set: 138}}},                                             // 3945 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3960, Callee: 408}}},                                            // 3946 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3948, Set: 16}}},                                              // 3947 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3949, Set: 285}}},                                             // 3948 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3960, Callee: 165}}},                                            // 3949 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3951, Set: 16}}},                                              // 3950 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3960, Callee: 184}}},                                            // 3951 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3953, Set: 298}}},                                             // 3952 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3954, Set: 299}}},                                             // 3953 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3960, Callee: 214}}},                                            // 3954 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3956, Set: 54}}},                                              // 3955 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3957, Set: 299}}},                                             // 3956 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3958, Set: 30}}},                                              // 3957 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3960, Callee: 408}}},                                            // 3958 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3943}, {Kind: Step, Target: 3947}, {Kind: Step, Target: 3950}, {Kind: Step, Target: 3952}, {Kind: Step, Target: 3955}}}, // 3959 generatorOperation
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                          // 3960 generatorOperation
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3963, Callee: 332}}},                                            // 3961 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3961}, {Kind: Step, Target: 3963}}},                             // 3962 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3964}}},                                                         // 3963 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3965, Set: 177}}},                                             // 3964 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3966, Callee: 393}}},                                            // 3965 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3967, Set: 32}}},                                              // 3966 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3969, Callee: 283}}},                                            // 3967 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3970, Callee: 288}}},                                            // 3968 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3968}, {Kind: Step, Target: 3970}}},                             // 3969 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3972}}},                                                         // 3970 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3973, Callee: 182}}},                                            // 3971 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3971}, {Kind: Step, Target: 3973}}},                             // 3972 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3975}}},                                                         // 3973 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3976, Callee: 206}}},                                            // 3974 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3974}}},                                                         // 3975 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3977}}},                                                         // 3976 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3975}, {Kind: Step, Target: 3978}}},                             // 3977 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3980}}},                                                         // 3978 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3981, Callee: 281}}},                                            // 3979 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3979}, {Kind: Step, Target: 3981}}},                             // 3980 createIngestor
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                          // 3981 createIngestor
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3983, Set: 34}}},                                              // 3982 ingestError
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3984, Set: 295}}},                                             // 3983 ingestError
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 292}}},                                             // 3984 ingestError
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3989, Set: 293}}},                                             // 3985 ingestError
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3989, Set: 294}}},                                             // 3986 ingestError
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3989, Callee: 282}}},                                            // 3987 ingestError
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3985}, {Kind: Step, Target: 3986}, {Kind: Step, Target: 3987}}}, // 3988 ingestError
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                          // 3989 ingestError
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3991, Set: 125}}},                                             // 3990 generalRoute
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3992, Set: 30}}},                                              // 3991 generalRoute
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4002, Callee: 408}}},                                            // 3992 generalRoute
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3994, Set: 16}}},                                              // 3993 generalRoute
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3999, Callee: 202}}},                                            // 3994 generalRoute
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3996, Set: 43}}},                                              // 3995 generalRoute
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3998, Callee: 202}}},                                            // 3996 generalRoute
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3995}}},                                                         // 3997 generalRoute
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4001}}},                                                         // 3998 generalRoute
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3997}, {Kind: Step, Target: 4000}}},                             // 3999 generalRoute
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4003}}},                                                         // 4000 generalRoute
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3999}}},                                                         // 4001 generalRoute
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3993}, {Kind: Step, Target: 4003}}},                             // 4002 generalRoute
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                          // 4003 generalRoute
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4007, Callee: 289}}},                                            // 4004 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4007, Callee: 295}}},                                            // 4005 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4004}, {Kind: Step, Target: 4005}}},                             // 4006 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4009}}},                                                         // 4007 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4010, Callee: 330}}},                                            // 4008 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4008}, {Kind: Step, Target: 4010}}},                             // 4009 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4011}}},                                                         // 4010 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4012, Callee: 284}}},                                            // 4011 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4021}}},                                                         // 4012 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4016, Callee: 317}}},                                            // 4013 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4016, Callee: 318}}},                                            // 4014 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4013}, {Kind: Step, Target: 4014}}},                             // 4015 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4018}}},                                                         // 4016 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4019, Callee: 330}}},                                            // 4017 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4017}, {Kind: Step, Target: 4019}}},                             // 4018 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4021}}},                                                         // 4019 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4006}, {Kind: Step, Target: 4015}}},                             // 4020 ingestOrigin
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                          // 4021 ingestOrigin
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4058, Set: 347}}},                                             // 4022 decoding
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4024, Set: 74}}},                                              // 4023 decoding
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4059, Callee: 401}}},                                            // 4024 decoding
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4027, Set: 69}}},                                              // 4025 decoding
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4028, Set: 348}}},                                             // 4026 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4026}, {Kind: Step, Target: 4028}}},                             // 4027 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4029}}},                                                         // 4028 decoding
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4030, Set: 42}}},                                              // 4029 decoding
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4035, Callee: 285}}},                                            // 4030 decoding
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4032, Set: 43}}},                                              // 4031 decoding
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4034, Callee: 285}}},                                            // 4032 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4031}}},                                                         // 4033 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4037}}},                                                         // 4034 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4033}, {Kind: Step, Target: 4036}}},                             // 4035 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4039}}},                                                         // 4036 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4035}}},                                                         // 4037 decoding
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4040, Set: 43}}},                                              // 4038 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4038}, {Kind: Step, Target: 4040}}},                             // 4039 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4041}}},                                                         // 4040 decoding
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4042, Set: 44}}},                                              // 4041 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4059}}},                                                         // 4042 decoding
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4044, Callee: 58}}},                                             // 4043 decoding
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4045, Set: 42}}},                                              // 4044 decoding
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4050, Callee: 286}}},                                            // 4045 decoding
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4047, Set: 43}}},                                              // 4046 decoding
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4049, Callee: 286}}},                                            // 4047 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4046}}},                                                         // 4048 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4052}}},                                                         // 4049 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4048}, {Kind: Step, Target: 4051}}},                             // 4050 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4054}}},                                                         // 4051 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4050}}},                                                         // 4052 decoding
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4055, Set: 43}}},                                              // 4053 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4053}, {Kind: Step, Target: 4055}}},                             // 4054 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4056}}},                                                         // 4055 decoding
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4057, Set: 44}}},                                              // 4056 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4059}}},                                                         // 4057 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4023}, {Kind: Step, Target: 4025}, {Kind: Step, Target: 4043}}}, // 4058 decoding
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                          // 4059 decoding
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4061, Callee: 395}}},                                            // 4060 placedField
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4065, Callee: 33}}},                                             // 4061 placedField
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4064, Callee: 287}}},                                            // 4062 placedField
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4062}}},                                                         // 4063 placedField
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4067}}},                                                         // 4064 placedField
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4063}, {Kind: Step, Target: 4066}}},                             // 4065 placedField
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4075}}},                                                         // 4066 placedField
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4065}}},                                                         // 4067 placedField
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4072, Callee: 41}}},                                             // 4068 placedField
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4071, Callee: 287}}},                                            // 4069 placedField
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4069}}},                                                         // 4070 placedField
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4074}}},                                                         // 4071 placedField
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4070}, {Kind: Step, Target: 4073}}},                             // 4072 placedField
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4076}}},                                                         // 4073 placedField
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4072}}},                                                         // 4074 placedField
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4068}, {Kind: Step, Target: 4076}}},                             // 4075 placedField
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                          // 4076 placedField
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4078, Callee: 395}}},                                            // 4077 decodedField
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 33}}},                                             // 4078 decodedField
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4081, Callee: 287}}},                                            // 4079 decodedField
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4079}}},                                                         // 4080 decodedField
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4084}}},                                                         // 4081 decodedField
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4080}, {Kind: Step, Target: 4083}}},                             // 4082 decodedField
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                          // 4083 decodedField
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4082}}},                                                         // 4084 decodedField
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4090, Set: 45}}},                                              // 4085 fieldOption
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4090, Set: 46}}},                                              // 4086 fieldOption
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4088, Set: 90}}},                                              // 4087 fieldOption
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4090, Callee: 65}}},                                             // 4088 fieldOption
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4085}, {Kind: Step, Target: 4086}, {Kind: Step, Target: 4087}}}, // 4089 fieldOption
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                          // 4090 fieldOption
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4099, Set: 141}}},                                             // 4091 timestamp
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4100, Set: 22}}},                                              // 4092 timestamp
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4096, Set: 21}}},                                              // 4093 timestamp
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4095, Set: 349}}},                                             // 4094 timestamp
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 4097, Set: 255}}},                                             // 4095 timestamp
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4094}, {Kind: Step, Target: 4097}}},                             // 4096 timestamp
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4098}}},                                                         // 4097 timestamp
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4100, Callee: 396}}},                                            // 4098 timestamp
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4092}, {Kind: Step, Target: 4093}}},                             // 4099 timestamp
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                          // 4100 timestamp
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 290}}},                                            // 4101 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 293}}},                                            // 4102 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 294}}},                                            // 4103 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 297}}},                                            // 4104 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 300}}},                                            // 4105 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 301}}},                                            // 4106 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 302}}},                                            // 4107 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 303}}},                                            // 4108 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 304}}},                                            // 4109 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 313}}},                                            // 4110 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 314}}},                                            // 4111 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 315}}},                                            // 4112 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 316}}},                                            // 4113 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 305}}},                                            // 4114 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 306}}},                                            // 4115 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 307}}},                                            // 4116 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 308}}},                                            // 4117 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4101}, {Kind: Step, Target: 4102}, {Kind: Step, Target: 4103}, {Kind: Step, Target: 4104}, {Kind: Step, Target: 4105}, {Kind: Step, Target: 4106}, {Kind: Step, Target: 4107}, {Kind: Step, Target: 4108}, {Kind: Step, Target: 4109}, {Kind: Step, Target: 4110}, {Kind: Step, Target: 4111}, {Kind: Step, Target: 4112}, {Kind: Step, Target: 4113}, {Kind: Step, Target: 4114}, {Kind: Step, Target: 4115}, {Kind: Step, Target: 4116}, {Kind: Step, Target: 4117}}}, // 4118 ingestSource
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                                                      // 4119 ingestSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4121, Set: 142}}},                                                                         // 4120 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4122, Callee: 403}}},                                                                        // 4121 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4123, Set: 350}}},                                                                         // 4122 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4128, Callee: 169}}},                                                                        // 4123 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4125, Set: 43}}},                                                                          // 4124 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4127, Callee: 169}}},                                                                        // 4125 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4124}}},                                                                                     // 4126 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4130}}},                                                                                     // 4127 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4126}, {Kind: Step, Target: 4129}}},                                                         // 4128 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4131}}},                                                                                     // 4129 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4128}}},                                                                                     // 4130 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4132, Set: 307}}},                                                                         // 4131 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4133, Set: 140}}},                                                                         // 4132 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4135, Callee: 292}}},                                                                        // 4133 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4136, Callee: 320}}},                                                                        // 4134 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4134}, {Kind: Step, Target: 4136}}},                                                         // 4135 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4138}}},                                                                                     // 4136 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4139, Callee: 291}}},                                                                        // 4137 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4137}, {Kind: Step, Target: 4139}}},                                                         // 4138 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4142}}},                                                                                     // 4139 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4141, Set: 62}}},                                                                          // 4140 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4143, Callee: 321}}},                                                                        // 4141 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4140}, {Kind: Step, Target: 4143}}},                                                         // 4142 kafkaSource
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                                                      // 4143 kafkaSource
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4145, Set: 34}}},                                                                          // 4144 tombstoneRule
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4146, Set: 351}}},                                                                         // 4145 tombstoneRule
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4147, Set: 352}}},                                                                         // 4146 tombstoneRule
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 4147 tombstoneRule
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4149, Set: 353}}},                                                                         // 4148 kafkaOffset
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4150, Set: 309}}},                                                                         // 4149 kafkaOffset
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4153, Callee: 169}}},                                                                        // 4150 kafkaOffset
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4153, Set: 4}}},                                                                           // 4151 kafkaOffset
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4148}, {Kind: Step, Target: 4151}}},                                                         // 4152 kafkaOffset
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4153 kafkaOffset
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4155, Set: 143}}},                                                                         // 4154 natsSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4156, Callee: 403}}},                                                                        // 4155 natsSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4157, Set: 354}}},                                                                         // 4156 natsSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4158, Callee: 169}}},                                                                        // 4157 natsSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4159, Set: 355}}},                                                                         // 4158 natsSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4160, Set: 309}}},                                                                         // 4159 natsSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4162, Callee: 169}}},                                                                        // 4160 natsSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4163, Callee: 320}}},                                                                        // 4161 natsSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4161}, {Kind: Step, Target: 4163}}},                                                         // 4162 natsSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4166}}},                                                                                     // 4163 natsSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4165, Set: 62}}},                                                                          // 4164 natsSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4167, Callee: 328}}},                                                                        // 4165 natsSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4164}, {Kind: Step, Target: 4167}}},                                                         // 4166 natsSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4167 natsSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4169, Set: 110}}},                                                                         // 4168 endpointSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4172, Callee: 405}}},                                                                        // 4169 endpointSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4171, Set: 62}}},                                                                          // 4170 endpointSource
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4173, Callee: 296}}},                                                                        // 4171 endpointSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4170}, {Kind: Step, Target: 4173}}},                                                         // 4172 endpointSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4173 endpointSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4175, Set: 110}}},                                                                         // 4174 pathSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4178, Callee: 77}}},                                                                         // 4175 pathSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4177, Set: 34}}},                                                                          // 4176 pathSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4179, Callee: 404}}},                                                                        // 4177 pathSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4176}, {Kind: Step, Target: 4179}}},                                                         // 4178 pathSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4181}}},                                                                                     // 4179 pathSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4182, Callee: 74}}},                                                                         // 4180 pathSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4180}, {Kind: Step, Target: 4182}}},                                                         // 4181 pathSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4185}}},                                                                                     // 4182 pathSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4184, Set: 62}}},                                                                          // 4183 pathSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4186, Callee: 296}}},                                                                        // 4184 pathSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4183}, {Kind: Step, Target: 4186}}},                                                         // 4185 pathSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4186 pathSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4196, Callee: 328}}},                                                                        // 4187 endpointMode
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4190, Set: 289}}},                                                                         // 4188 endpointMode
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4191, Callee: 200}}},                                                                        // 4189 endpointMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4189}, {Kind: Step, Target: 4191}}},                                                         // 4190 endpointMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4193}}},                                                                                     // 4191 endpointMode
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4194, Callee: 198}}},                                                                        // 4192 endpointMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4192}, {Kind: Step, Target: 4194}}},                                                         // 4193 endpointMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4196}}},                                                                                     // 4194 endpointMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4187}, {Kind: Step, Target: 4188}}},                                                         // 4195 endpointMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4196 endpointMode
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4198, Set: 111}}},                                                                         // 4197 httpSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4199, Callee: 403}}},                                                                        // 4198 httpSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4200, Set: 356}}},                                                                         // 4199 httpSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4202, Callee: 165}}},                                                                        // 4200 httpSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4203, Callee: 298}}},                                                                        // 4201 httpSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4201}, {Kind: Step, Target: 4203}}},                                                         // 4202 httpSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4205}}},                                                                                     // 4203 httpSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4206, Callee: 299}}},                                                                        // 4204 httpSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4204}, {Kind: Step, Target: 4206}}},                                                         // 4205 httpSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4206 httpSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4208, Set: 357}}},                                                                         // 4207 nextPage
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4216, Set: 358}}},                                                                         // 4208 nextPage
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4217, Set: 80}}},                                                                          // 4209 nextPage
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4211, Set: 83}}},                                                                          // 4210 nextPage
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4214, Set: 18}}},                                                                          // 4211 nextPage
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4213, Set: 90}}},                                                                          // 4212 nextPage
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4215, Set: 18}}},                                                                          // 4213 nextPage
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4212}, {Kind: Step, Target: 4215}}},                                                         // 4214 nextPage
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4217}}},                                                                                     // 4215 nextPage
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4209}, {Kind: Step, Target: 4210}}},                                                         // 4216 nextPage
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4217 nextPage
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4219, Set: 359}}},                                                                         // 4218 pollCursor
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4220, Set: 83}}},                                                                          // 4219 pollCursor
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4221, Set: 18}}},                                                                          // 4220 pollCursor
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4222, Set: 90}}},                                                                          // 4221 pollCursor
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4223, Set: 18}}},                                                                          // 4222 pollCursor
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4223 pollCursor
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4225, Set: 146}}},                                                                         // 4224 prometheusSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4226, Callee: 403}}},                                                                        // 4225 prometheusSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4227, Set: 360}}},                                                                         // 4226 prometheusSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 18}}},                                                                          // 4227 prometheusSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4229, Set: 356}}},                                                                         // 4228 prometheusSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4230, Callee: 165}}},                                                                        // 4229 prometheusSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4230 prometheusSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4232, Set: 144}}},                                                                         // 4231 pulsarSource
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4233, Callee: 403}}},                                                                        // 4232 pulsarSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4234, Set: 350}}},                                                                         // 4233 pulsarSource
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4235, Callee: 169}}},                                                                        // 4234 pulsarSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4236, Set: 172}}},                                                                         // 4235 pulsarSource
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4238, Callee: 169}}},                                                                        // 4236 pulsarSource
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4239, Callee: 320}}},                                                                        // 4237 pulsarSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4237}, {Kind: Step, Target: 4239}}},                                                         // 4238 pulsarSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4242}}},                                                                                     // 4239 pulsarSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4241, Set: 62}}},                                                                          // 4240 pulsarSource
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4243, Callee: 321}}},                                                                        // 4241 pulsarSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4240}, {Kind: Step, Target: 4243}}},                                                         // 4242 pulsarSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4243 pulsarSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4245, Set: 147}}},                                                                         // 4244 rabbitmqSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4246, Callee: 403}}},                                                                        // 4245 rabbitmqSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4247, Set: 355}}},                                                                         // 4246 rabbitmqSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4249, Callee: 169}}},                                                                        // 4247 rabbitmqSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4250, Callee: 320}}},                                                                        // 4248 rabbitmqSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4248}, {Kind: Step, Target: 4250}}},                                                         // 4249 rabbitmqSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4253}}},                                                                                     // 4250 rabbitmqSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4252, Set: 62}}},                                                                          // 4251 rabbitmqSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4254, Callee: 322}}},                                                                        // 4252 rabbitmqSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4251}, {Kind: Step, Target: 4254}}},                                                         // 4253 rabbitmqSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 4254 rabbitmqSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4256, Set: 151}}},                                                                         // 4255 sqsSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4257, Callee: 403}}},                                                                        // 4256 sqsSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4258, Set: 355}}},                                                                         // 4257 sqsSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4260, Callee: 169}}},                                                                        // 4258 sqsSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4261, Callee: 320}}},                                                                        // 4259 sqsSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4259}, {Kind: Step, Target: 4261}}},                                                         // 4260 sqsSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4264}}},                                                                                     // 4261 sqsSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4263, Set: 62}}},                                                                          // 4262 sqsSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4265, Callee: 322}}},                                                                        // 4263 sqsSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4262}, {Kind: Step, Target: 4265}}},                                                         // 4264 sqsSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 4265 sqsSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4267, Set: 148}}},                                                                         // 4266 redisSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4268, Set: 361}}},                                                                         // 4267 redisSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4269, Callee: 403}}},                                                                        // 4268 redisSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4270, Set: 362}}},                                                                         // 4269 redisSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4273, Callee: 169}}},                                                                        // 4270 redisSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4272, Set: 62}}},                                                                          // 4271 redisSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4274, Callee: 328}}},                                                                        // 4272 redisSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4271}, {Kind: Step, Target: 4274}}},                                                         // 4273 redisSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 4274 redisSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4276, Set: 143}}},                                                                         // 4275 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4277, Set: 363}}},                                                                         // 4276 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4278, Callee: 403}}},                                                                        // 4277 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4279, Set: 364}}},                                                                         // 4278 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4280, Callee: 169}}},                                                                        // 4279 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4281, Set: 353}}},                                                                         // 4280 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4284, Callee: 169}}},                                                                        // 4281 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4283, Set: 354}}},                                                                         // 4282 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4285, Callee: 169}}},                                                                        // 4283 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4282}, {Kind: Step, Target: 4285}}},                                                         // 4284 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4287}}},                                                                                     // 4285 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4288, Callee: 320}}},                                                                        // 4286 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4286}, {Kind: Step, Target: 4288}}},                                                         // 4287 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4291}}},                                                                                     // 4288 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4290, Set: 62}}},                                                                          // 4289 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4292, Callee: 321}}},                                                                        // 4290 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4289}, {Kind: Step, Target: 4292}}},                                                         // 4291 jetStreamSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 4292 jetStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4294, Set: 148}}},                                                                         // 4293 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4295, Set: 364}}},                                                                         // 4294 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4296, Callee: 403}}},                                                                        // 4295 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4297, Set: 164}}},                                                                         // 4296 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4298, Callee: 169}}},                                                                        // 4297 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4299, Set: 309}}},                                                                         // 4298 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4301, Callee: 169}}},                                                                        // 4299 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4302, Callee: 312}}},                                                                        // 4300 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4300}, {Kind: Step, Target: 4302}}},                                                         // 4301 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4304}}},                                                                                     // 4302 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4305, Callee: 320}}},                                                                        // 4303 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4303}, {Kind: Step, Target: 4305}}},                                                         // 4304 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4308}}},                                                                                     // 4305 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4307, Set: 62}}},                                                                          // 4306 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4309, Callee: 321}}},                                                                        // 4307 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4306}, {Kind: Step, Target: 4309}}},                                                         // 4308 redisStreamSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 4309 redisStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4311, Set: 157}}},                                                                         // 4310 postgresSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4312, Callee: 403}}},                                                                        // 4311 postgresSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4313, Set: 365}}},                                                                         // 4312 postgresSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4314, Callee: 169}}},                                                                        // 4313 postgresSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4315, Set: 366}}},                                                                         // 4314 postgresSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4318, Callee: 169}}},                                                                        // 4315 postgresSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4317, Set: 79}}},                                                                          // 4316 postgresSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4319, Set: 367}}},                                                                         // 4317 postgresSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4316}, {Kind: Step, Target: 4319}}},                                                         // 4318 postgresSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4322}}},                                                                                     // 4319 postgresSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4321, Set: 62}}},                                                                          // 4320 postgresSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4323, Callee: 322}}},                                                                        // 4321 postgresSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4320}, {Kind: Step, Target: 4323}}},                                                         // 4322 postgresSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 4323 postgresSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4325, Set: 368}}},                                                                         // 4324 filesSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4327, Callee: 371}}},                                                                        // 4325 filesSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4328, Callee: 309}}},                                                                        // 4326 filesSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4326}, {Kind: Step, Target: 4328}}},                                                         // 4327 filesSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4330}}},                                                                                     // 4328 filesSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4331, Callee: 310}}},                                                                        // 4329 filesSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4329}, {Kind: Step, Target: 4331}}},                                                         // 4330 filesSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4333}}},                                                                                     // 4331 filesSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4334, Callee: 311}}},                                                                        // 4332 filesSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4332}, {Kind: Step, Target: 4334}}},                                                         // 4333 filesSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4337}}},                                                                                     // 4334 filesSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4336, Set: 62}}},                                                                          // 4335 filesSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4338, Callee: 322}}},                                                                        // 4336 filesSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4335}, {Kind: Step, Target: 4338}}},                                                         // 4337 filesSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 4338 filesSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4340, Set: 319}}},                                                                         // 4339 fileMatch
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4341, Set: 18}}},                                                                          // 4340 fileMatch
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                                                      // 4341 fileMatch
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4343, Set: 356}}},                                                                         // 4342 listEvery
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4344, Callee: 165}}},                                                                        // 4343 listEvery
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                                                      // 4344 listEvery
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4346, Set: 39}}},                                                                          // 4345 timeOrder
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4347, Set: 23}}},                                                                          // 4346 timeOrder
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4348, Set: 311}}},                                                                         // 4347 timeOrder
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                                                      // 4348 timeOrder
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4350, Set: 53}}},                                                                          // 4349 payloadField
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4351, Callee: 169}}},                                                                        // 4350 payloadField
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                                                      // 4351 payloadField
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4353, Set: 149}}},                                                                         // 4352 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4354, Callee: 403}}},                                                                        // 4353 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4355, Set: 350}}},                                                                         // 4354 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4357, Callee: 169}}},                                                                        // 4355 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4358, Callee: 320}}},                                                                        // 4356 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4356}, {Kind: Step, Target: 4358}}},                                                         // 4357 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4379}}},                                                                                     // 4358 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4360, Set: 369}}},                                                                         // 4359 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4362, Set: 370}}},                                                                         // 4360 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4359}, {Kind: Step, Target: 4362}}},                                                         // 4361 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4365}}},                                                                                     // 4362 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4364, Set: 371}}},                                                                         // 4363 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4366, Callee: 164}}},                                                                        // 4364 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4363}, {Kind: Step, Target: 4366}}},                                                         // 4365 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4369}}},                                                                                     // 4366 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4368, Set: 62}}},                                                                          // 4367 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4370, Callee: 323}}},                                                                        // 4368 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4367}, {Kind: Step, Target: 4370}}},                                                         // 4369 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4380}}},                                                                                     // 4370 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4372, Set: 369}}},                                                                         // 4371 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4375, Set: 372}}},                                                                         // 4372 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4374, Set: 371}}},                                                                         // 4373 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4376, Callee: 164}}},                                                                        // 4374 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4373}, {Kind: Step, Target: 4376}}},                                                         // 4375 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4377}}},                                                                                     // 4376 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4378, Set: 62}}},                                                                          // 4377 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4380, Callee: 323}}},                                                                        // 4378 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4361}, {Kind: Step, Target: 4371}}},                                                         // 4379 mqttSource
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                                                      // 4380 mqttSource
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4382, Set: 150}}},                                                                         // 4381 zeromqSource
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4385, Callee: 403}}},                                                                        // 4382 zeromqSource
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4384, Set: 62}}},                                                                          // 4383 zeromqSource
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4386, Callee: 328}}},                                                                        // 4384 zeromqSource
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4383}, {Kind: Step, Target: 4386}}},                                                         // 4385 zeromqSource
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                                                      // 4386 zeromqSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4388, Set: 112}}},                                                                         // 4387 websocketsSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4391, Callee: 403}}},                                                                        // 4388 websocketsSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4390, Set: 62}}},                                                                          // 4389 websocketsSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4392, Callee: 328}}},                                                                        // 4390 websocketsSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4389}, {Kind: Step, Target: 4392}}},                                                         // 4391 websocketsSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                                                      // 4392 websocketsSource
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4394, Set: 76}}},                                                                          // 4393 syslogSource
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4397, Callee: 403}}},                                                                        // 4394 syslogSource
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4396, Set: 62}}},                                                                          // 4395 syslogSource
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4398, Callee: 328}}},                                                                        // 4396 syslogSource
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4395}, {Kind: Step, Target: 4398}}},                                                         // 4397 syslogSource
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                                                      // 4398 syslogSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4400, Set: 108}}},                                                                         // 4399 clientSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4401, Set: 41}}},                                                                          // 4400 clientSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4403, Callee: 397}}},                                                                        // 4401 clientSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4404, Callee: 319}}},                                                                        // 4402 clientSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4402}, {Kind: Step, Target: 4404}}},                                                         // 4403 clientSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4407}}},                                                                                     // 4404 clientSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4406, Set: 62}}},                                                                          // 4405 clientSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4408, Callee: 357}}},                                                                        // 4406 clientSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4405}, {Kind: Step, Target: 4408}}},                                                         // 4407 clientSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                                                      // 4408 clientSource
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4410, Set: 108}}},                                                                         // 4409 fieldsSource
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4412, Callee: 30}}},                                                                         // 4410 fieldsSource
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4413, Callee: 319}}},                                                                        // 4411 fieldsSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4411}, {Kind: Step, Target: 4413}}},                                                         // 4412 fieldsSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4416}}},                                                                                     // 4413 fieldsSource
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4415, Set: 62}}},                                                                          // 4414 fieldsSource
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4417, Callee: 357}}},                                                                        // 4415 fieldsSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4414}, {Kind: Step, Target: 4417}}},                                                         // 4416 fieldsSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                                                      // 4417 fieldsSource
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4419, Set: 10}}},                                                                          // 4418 requiredUsers
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4420, Set: 27}}},                                                                          // 4419 requiredUsers
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4425, Callee: 426}}},                                                                        // 4420 requiredUsers
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4422, Set: 43}}},                                                                          // 4421 requiredUsers
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4424, Callee: 426}}},                                                                        // 4422 requiredUsers
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4421}}},                                                                                     // 4423 requiredUsers
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4427}}},                                                                                     // 4424 requiredUsers
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4423}, {Kind: Step, Target: 4426}}},                                                         // 4425 requiredUsers
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                                                      // 4426 requiredUsers
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4425}}},                                                                                     // 4427 requiredUsers
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4429, Set: 132}}},                                                                         // 4428 instances
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4430, Callee: 163}}},                                                                        // 4429 instances
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                                                      // 4430 instances
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4435, Callee: 324}}},                                                                        // 4431 logMode
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4435, Callee: 326}}},                                                                        // 4432 logMode
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4435, Callee: 327}}},                                                                        // 4433 logMode
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4431}, {Kind: Step, Target: 4432}, {Kind: Step, Target: 4433}}},                             // 4434 logMode
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4435 logMode
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4439, Callee: 324}}},                                                                        // 4436 queueMode
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4439, Callee: 326}}},                                                                        // 4437 queueMode
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4436}, {Kind: Step, Target: 4437}}},                                                         // 4438 queueMode
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4439 queueMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4445, Callee: 321}}},                                                                        // 4440 mqttMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4442, Callee: 329}}},                                                                        // 4441 mqttMode
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4443, Set: 290}}},                                                                         // 4442 mqttMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4445}}},                                                                                     // 4443 mqttMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4440}, {Kind: Step, Target: 4441}}},                                                         // 4444 mqttMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4445 mqttMode
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4448, Set: 289}}},                                                                         // 4446 ackParallel
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4449, Callee: 200}}},                                                                        // 4447 ackParallel
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4447}, {Kind: Step, Target: 4449}}},                                                         // 4448 ackParallel
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4451}}},                                                                                     // 4449 ackParallel
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4452, Callee: 325}}},                                                                        // 4450 ackParallel
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4450}, {Kind: Step, Target: 4452}}},                                                         // 4451 ackParallel
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4454}}},                                                                                     // 4452 ackParallel
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4455, Callee: 198}}},                                                                        // 4453 ackParallel
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4453}, {Kind: Step, Target: 4455}}},                                                         // 4454 ackParallel
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4457}}},                                                                                     // 4455 ackParallel
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4458, Callee: 197}}},                                                                        // 4456 ackParallel
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4456}, {Kind: Step, Target: 4458}}},                                                         // 4457 ackParallel
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                                                      // 4458 ackParallel
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4460, Set: 174}}},                                                                         // 4459 batchTimeout
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4461, Set: 120}}},                                                                         // 4460 batchTimeout
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4462, Callee: 165}}},                                                                        // 4461 batchTimeout
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                                                      // 4462 batchTimeout
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4464, Set: 289}}},                                                                         // 4463 ackSequential
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4466, Set: 290}}},                                                                         // 4464 ackSequential
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4467, Callee: 198}}},                                                                        // 4465 ackSequential
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4465}, {Kind: Step, Target: 4467}}},                                                         // 4466 ackSequential
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4469}}},                                                                                     // 4467 ackSequential
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4470, Callee: 197}}},                                                                        // 4468 ackSequential
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4468}, {Kind: Step, Target: 4470}}},                                                         // 4469 ackSequential
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4470 ackSequential
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4473, Callee: 329}}},                                                                        // 4471 noAckParallel
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4474, Set: 291}}},                                                                         // 4472 noAckParallel
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4472}, {Kind: Step, Target: 4474}}},                                                         // 4473 noAckParallel
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4474 noAckParallel
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4477, Callee: 329}}},                                                                        // 4475 noAckSequential
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4478, Set: 290}}},                                                                         // 4476 noAckSequential
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4476}, {Kind: Step, Target: 4478}}},                                                         // 4477 noAckSequential
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4478 noAckSequential
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 373}}},                                                                         // 4479 noAck
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4481, Set: 374}}},                                                                         // 4480 noAck
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4483, Set: 289}}},                                                                         // 4481 noAck
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4479}, {Kind: Step, Target: 4480}}},                                                         // 4482 noAck
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4483 noAck
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4485, Set: 34}}},                                                                          // 4484 quiesce
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4486, Set: 375}}},                                                                         // 4485 quiesce
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4487, Callee: 331}}},                                                                        // 4486 quiesce
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4487 quiesce
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4505, Set: 376}}},                                                                         // 4488 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4490, Set: 377}}},                                                                         // 4489 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4491, Set: 87}}},                                                                          // 4490 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4492, Set: 271}}},                                                                         // 4491 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4497, Callee: 167}}},                                                                        // 4492 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4494, Set: 34}}},                                                                          // 4493 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4495, Set: 378}}},                                                                         // 4494 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4496, Set: 54}}},                                                                          // 4495 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4498, Set: 379}}},                                                                         // 4496 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4493}, {Kind: Step, Target: 4498}}},                                                         // 4497 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4505}}},                                                                                     // 4498 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4505, Set: 54}}},                                                                          // 4499 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4501, Set: 380}}},                                                                         // 4500 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4502, Set: 287}}},                                                                         // 4501 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4503, Set: 326}}},                                                                         // 4502 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4505, Callee: 165}}},                                                                        // 4503 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4488}, {Kind: Step, Target: 4489}, {Kind: Step, Target: 4499}, {Kind: Step, Target: 4500}}}, // 4504 quiesceMode
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4505 quiesceMode
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4507, Set: 381}}},                                                                         // 4506 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 350}}},                                                                         // 4507 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4509, Set: 382}}},                                                                         // 4508 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 355}}},                                                                         // 4509 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4511, Set: 148}}},                                                                         // 4510 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 383}}},                                                                         // 4511 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4513, Set: 143}}},                                                                         // 4512 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 384}}},                                                                         // 4513 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4515, Set: 146}}},                                                                         // 4514 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 360}}},                                                                         // 4515 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4517, Set: 157}}},                                                                         // 4516 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 365}}},                                                                         // 4517 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 368}}},                                                                         // 4518 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4520, Set: 150}}},                                                                         // 4519 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 385}}},                                                                         // 4520 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4522, Set: 111}}},                                                                         // 4521 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 386}}},                                                                         // 4522 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4524, Set: 112}}},                                                                         // 4523 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 387}}},                                                                         // 4524 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4526, Set: 76}}},                                                                          // 4525 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 388}}},                                                                         // 4526 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 108}}},                                                                         // 4527 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4506}, {Kind: Step, Target: 4508}, {Kind: Step, Target: 4510}, {Kind: Step, Target: 4512}, {Kind: Step, Target: 4514}, {Kind: Step, Target: 4516}, {Kind: Step, Target: 4518}, {Kind: Step, Target: 4519}, {Kind: Step, Target: 4521}, {Kind: Step, Target: 4523}, {Kind: Step, Target: 4525}, {Kind: Step, Target: 4527}}}, // 4528 ingestorEntity
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                          // 4529 ingestorEntity
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4532, Callee: 332}}},                                            // 4530 alterIngestor
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4530}, {Kind: Step, Target: 4532}}},                             // 4531 alterIngestor
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4533}}},                                                         // 4532 alterIngestor
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4534, Set: 177}}},                                             // 4533 alterIngestor
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4535, Callee: 409}}},                                            // 4534 alterIngestor
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4540, Callee: 334}}},                                            // 4535 alterIngestor
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4537, Set: 43}}},                                              // 4536 alterIngestor
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4539, Callee: 334}}},                                            // 4537 alterIngestor
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4536}}},                                                         // 4538 alterIngestor
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4542}}},                                                         // 4539 alterIngestor
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4538}, {Kind: Step, Target: 4541}}},                             // 4540 alterIngestor
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                          // 4541 alterIngestor
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4540}}},                                                         // 4542 alterIngestor
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4544, Set: 16}}},                                              // 4543 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4547, Set: 32}}},                                              // 4544 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4548, Callee: 289}}},                                            // 4545 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4548, Callee: 317}}},                                            // 4546 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4545}, {Kind: Step, Target: 4546}}},                             // 4547 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4582}}},                                                         // 4548 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4550, Set: 16}}},                                              // 4549 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4551, Set: 347}}},                                             // 4550 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4552, Set: 74}}},                                              // 4551 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4582, Callee: 401}}},                                            // 4552 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4554, Set: 16}}},                                              // 4553 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4582, Callee: 288}}},                                            // 4554 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 54}}},                                              // 4555 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4582, Set: 141}}},                                             // 4556 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4558, Set: 16}}},                                              // 4557 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 272}}},                                             // 4558 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4582, Callee: 183}}},                                            // 4559 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4561, Set: 54}}},                                              // 4560 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4562, Set: 272}}},                                             // 4561 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4582, Set: 201}}},                                             // 4562 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4564, Set: 298}}},                                             // 4563 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4565, Set: 299}}},                                             // 4564 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4582, Callee: 213}}},                                            // 4565 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4567, Set: 54}}},                                              // 4566 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4568, Set: 299}}},                                             // 4567 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4569, Set: 30}}},                                              // 4568 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4582, Callee: 408}}},                                            // 4569 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4571, Set: 16}}},                                              // 4570 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4572, Set: 295}}},                                             // 4571 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4576, Set: 292}}},                                             // 4572 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 293}}},                                             // 4573 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 294}}},                                             // 4574 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4577, Callee: 282}}},                                            // 4575 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4573}, {Kind: Step, Target: 4574}, {Kind: Step, Target: 4575}}}, // 4576 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4582}}},                                                         // 4577 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4579, Set: 16}}},                                              // 4578 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4580, Set: 375}}},                                             // 4579 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4582, Callee: 331}}},                                            // 4580 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4543}, {Kind: Step, Target: 4549}, {Kind: Step, Target: 4553}, {Kind: Step, Target: 4555}, {Kind: Step, Target: 4557}, {Kind: Step, Target: 4560}, {Kind: Step, Target: 4563}, {Kind: Step, Target: 4566}, {Kind: Step, Target: 4570}, {Kind: Step, Target: 4578}}}, // 4581 ingestorOperation
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                              // 4582 ingestorOperation
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4584, Set: 389}}},                 // 4583 rewindIngestor
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4585, Set: 177}}},                 // 4584 rewindIngestor
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4588, Callee: 409}}},                // 4585 rewindIngestor
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4587, Set: 30}}},                  // 4586 rewindIngestor
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4589, Callee: 15}}},                 // 4587 rewindIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4586}, {Kind: Step, Target: 4589}}}, // 4588 rewindIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                              // 4589 rewindIngestor
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4591, Set: 181}}},                 // 4590 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4592, Callee: 393}}},                // 4591 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4593, Set: 32}}},                  // 4592 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4595, Callee: 179}}},                // 4593 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4596, Callee: 337}}},                // 4594 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4594}, {Kind: Step, Target: 4596}}}, // 4595 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4600}}},                             // 4596 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4599, Callee: 185}}},                // 4597 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4597}}},                             // 4598 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4602}}},                             // 4599 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4598}, {Kind: Step, Target: 4601}}}, // 4600 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4603}}},                             // 4601 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4600}}},                             // 4602 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4604, Set: 30}}},                  // 4603 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4606, Callee: 338}}},                // 4604 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4607, Callee: 196}}},                // 4605 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4605}, {Kind: Step, Target: 4607}}}, // 4606 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4609}}},                             // 4607 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4610, Callee: 201}}},                // 4608 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4608}, {Kind: Step, Target: 4610}}}, // 4609 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4612}}},                             // 4610 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4613, Callee: 203}}},                // 4611 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4611}, {Kind: Step, Target: 4613}}}, // 4612 createEmitter
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                              // 4613 createEmitter
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4615, Set: 132}}},                 // 4614 perPartition
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4616, Set: 390}}},                 // 4615 perPartition
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4617, Set: 391}}},                 // 4616 perPartition
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                              // 4617 perPartition
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4619, Callee: 340}}},                // 4618 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4620, Callee: 339}}},                // 4619 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4621, Callee: 188}}},                // 4620 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4651}}},                             // 4621 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4625, Callee: 361}}},                // 4622 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4624, Set: 62}}},                  // 4623 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4626, Callee: 381}}},                // 4624 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4623}, {Kind: Step, Target: 4626}}}, // 4625 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4628}}},                             // 4626 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4629, Callee: 183}}},                // 4627 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4627}, {Kind: Step, Target: 4629}}}, // 4628 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4651}}},                             // 4629 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4634, Callee: 379}}},                // 4630 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4635, Callee: 339}}},                // 4631 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4633, Set: 79}}},                  // 4632 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4635, Set: 331}}},                 // 4633 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4631}, {Kind: Step, Target: 4632}}}, // 4634 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4636}}},                             // 4635 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4638, Callee: 188}}},                // 4636 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4639, Callee: 384}}},                // 4637 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4637}, {Kind: Step, Target: 4639}}}, // 4638 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4651}}},                             // 4639 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4641, Callee: 382}}},                // 4640 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4643, Callee: 188}}},                // 4641 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4644, Callee: 384}}},                // 4642 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4642}, {Kind: Step, Target: 4644}}}, // 4643 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4651}}},                             // 4644 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4646, Callee: 383}}},                // 4645 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4648, Callee: 188}}},                // 4646 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4649, Callee: 384}}},                // 4647 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4647}, {Kind: Step, Target: 4649}}}, // 4648 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4651}}},                             // 4649 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4618}, {Kind: Step, Target: 4622}, {Kind: Step, Target: 4630}, {Kind: Step, Target: 4640}, {Kind: Step, Target: 4645}}}, // 4650 emitTarget
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                              // 4651 emitTarget
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4660, Set: 89}}},                  // 4652 emitEncoding
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4654, Set: 74}}},                  // 4653 emitEncoding
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4661, Callee: 401}}},                // 4654 emitEncoding
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4658, Set: 69}}},                  // 4655 emitEncoding
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4657, Set: 65}}},                  // 4656 emitEncoding
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4659, Callee: 396}}},                // 4657 emitEncoding
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4656}, {Kind: Step, Target: 4659}}}, // 4658 emitEncoding
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4661}}},                             // 4659 emitEncoding
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4653}, {Kind: Step, Target: 4655}}}, // 4660 emitEncoding
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                              // 4661 emitEncoding
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 341}}},                // 4662 codecSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 343}}},                // 4663 codecSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 344}}},                // 4664 codecSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 345}}},                // 4665 codecSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 346}}},                // 4666 codecSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 347}}},                // 4667 codecSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 348}}},                // 4668 codecSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 349}}},                // 4669 codecSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 350}}},                // 4670 codecSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 354}}},                // 4671 codecSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 355}}},                // 4672 codecSink
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 370}}},                // 4673 codecSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4662}, {Kind: Step, Target: 4663}, {Kind: Step, Target: 4664}, {Kind: Step, Target: 4665}, {Kind: Step, Target: 4666}, {Kind: Step, Target: 4667}, {Kind: Step, Target: 4668}, {Kind: Step, Target: 4669}, {Kind: Step, Target: 4670}, {Kind: Step, Target: 4671}, {Kind: Step, Target: 4672}, {Kind: Step, Target: 4673}}}, // 4674 codecSink
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                          // 4675 codecSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4677, Set: 142}}},                                             // 4676 kafkaSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4678, Callee: 403}}},                                            // 4677 kafkaSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4679, Set: 350}}},                                             // 4678 kafkaSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4681, Callee: 169}}},                                            // 4679 kafkaSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4682, Callee: 342}}},                                            // 4680 kafkaSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4680}, {Kind: Step, Target: 4682}}},                             // 4681 kafkaSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4685}}},                                                         // 4682 kafkaSink
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4684, Set: 62}}},                                              // 4683 kafkaSink
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4686, Callee: 358}}},                                            // 4684 kafkaSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4683}, {Kind: Step, Target: 4686}}},                             // 4685 kafkaSink
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                          // 4686 kafkaSink
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4688, Set: 392}}},                                             // 4687 exactlyOnce
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4689, Set: 393}}},                                             // 4688 exactlyOnce
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4690, Set: 74}}},                                              // 4689 exactlyOnce
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4691, Set: 350}}},                                             // 4690 exactlyOnce
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4692, Callee: 169}}},                                            // 4691 exactlyOnce
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                          // 4692 exactlyOnce
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4694, Set: 143}}},                                             // 4693 natsSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4695, Callee: 403}}},                                            // 4694 natsSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4696, Set: 354}}},                                             // 4695 natsSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4697, Callee: 169}}},                                            // 4696 natsSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4698, Set: 62}}},                                              // 4697 natsSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4699, Callee: 360}}},                                            // 4698 natsSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                          // 4699 natsSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4701, Set: 144}}},                                             // 4700 pulsarSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 403}}},                                            // 4701 pulsarSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4703, Set: 350}}},                                             // 4702 pulsarSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4706, Callee: 169}}},                                            // 4703 pulsarSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4705, Set: 62}}},                                              // 4704 pulsarSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4707, Callee: 358}}},                                            // 4705 pulsarSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4704}, {Kind: Step, Target: 4707}}},                             // 4706 pulsarSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                          // 4707 pulsarSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4709, Set: 147}}},                                             // 4708 rabbitmqSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4710, Callee: 403}}},                                            // 4709 rabbitmqSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4711, Set: 355}}},                                             // 4710 rabbitmqSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4714, Callee: 169}}},                                            // 4711 rabbitmqSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4713, Set: 62}}},                                              // 4712 rabbitmqSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4715, Callee: 358}}},                                            // 4713 rabbitmqSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4712}, {Kind: Step, Target: 4715}}},                             // 4714 rabbitmqSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                          // 4715 rabbitmqSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4717, Set: 148}}},                                             // 4716 redisSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4718, Set: 361}}},                                             // 4717 redisSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4719, Callee: 403}}},                                            // 4718 redisSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4720, Set: 362}}},                                             // 4719 redisSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4723, Callee: 169}}},                                            // 4720 redisSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4722, Set: 62}}},                                              // 4721 redisSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4724, Callee: 356}}},                                            // 4722 redisSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4721}, {Kind: Step, Target: 4724}}},                             // 4723 redisSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                          // 4724 redisSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4726, Set: 148}}},                                             // 4725 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4727, Set: 364}}},                                             // 4726 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4728, Callee: 403}}},                                            // 4727 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4729, Set: 164}}},                                             // 4728 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4731, Callee: 169}}},                                            // 4729 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4732, Callee: 312}}},                                            // 4730 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4730}, {Kind: Step, Target: 4732}}},                             // 4731 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4736}}},                                                         // 4732 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4734, Set: 394}}},                                             // 4733 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4735, Set: 139}}},                                             // 4734 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4737, Callee: 163}}},                                            // 4735 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4733}, {Kind: Step, Target: 4737}}},                             // 4736 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4740}}},                                                         // 4737 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4739, Set: 62}}},                                              // 4738 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4741, Callee: 358}}},                                            // 4739 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4738}, {Kind: Step, Target: 4741}}},                             // 4740 redisStreamSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                          // 4741 redisStreamSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4743, Set: 149}}},                                             // 4742 mqttSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4744, Callee: 403}}},                                            // 4743 mqttSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4745, Set: 350}}},                                             // 4744 mqttSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4748, Callee: 169}}},                                            // 4745 mqttSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4747, Set: 62}}},                                              // 4746 mqttSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4749, Callee: 359}}},                                            // 4747 mqttSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4746}, {Kind: Step, Target: 4749}}},                             // 4748 mqttSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                          // 4749 mqttSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4751, Set: 150}}},                                             // 4750 zeromqSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4754, Callee: 403}}},                                            // 4751 zeromqSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4753, Set: 62}}},                                              // 4752 zeromqSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4755, Callee: 356}}},                                            // 4753 zeromqSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4752}, {Kind: Step, Target: 4755}}},                             // 4754 zeromqSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                          // 4755 zeromqSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4757, Set: 151}}},                                             // 4756 sqsSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4758, Callee: 403}}},                                            // 4757 sqsSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4759, Set: 355}}},                                             // 4758 sqsSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4761, Callee: 353}}},                                            // 4759 sqsSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4762, Callee: 351}}},                                            // 4760 sqsSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4760}, {Kind: Step, Target: 4762}}},                             // 4761 sqsSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4763}}},                                                         // 4762 sqsSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4764, Set: 62}}},                                              // 4763 sqsSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4765, Callee: 352}}},                                            // 4764 sqsSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                          // 4765 sqsSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4767, Set: 395}}},                                             // 4766 fifoGroup
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4771, Set: 309}}},                                             // 4767 fifoGroup
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4769, Set: 32}}},                                              // 4768 fifoGroup
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4772, Set: 129}}},                                             // 4769 fifoGroup
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4772, Callee: 139}}},                                            // 4770 fifoGroup
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4768}, {Kind: Step, Target: 4770}}},                             // 4771 fifoGroup
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                          // 4772 fifoGroup
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4775, Set: 396}}},                                             // 4773 sqsSinkMode
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4776, Callee: 197}}},                                            // 4774 sqsSinkMode
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4774}, {Kind: Step, Target: 4776}}},                             // 4775 sqsSinkMode
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                          // 4776 sqsSinkMode
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4782, Callee: 175}}},                                            // 4777 sqsQueue
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4779, Set: 266}}},                                             // 4778 sqsQueue
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4781, Callee: 175}}},                                            // 4779 sqsQueue
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4778}}},                                                         // 4780 sqsQueue
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4784}}},                                                         // 4781 sqsQueue
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4780}, {Kind: Step, Target: 4783}}},                             // 4782 sqsQueue
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4787}}},                                                         // 4783 sqsQueue
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4782}}},                                                         // 4784 sqsQueue
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4786, Set: 255}}},                                             // 4785 sqsQueue
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4788, Set: 395}}},                                             // 4786 sqsQueue
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4785}, {Kind: Step, Target: 4788}}},                             // 4787 sqsQueue
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4791}}},                                                         // 4788 sqsQueue
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4791, Set: 18}}},                                              // 4789 sqsQueue
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4777}, {Kind: Step, Target: 4789}}},                             // 4790 sqsQueue
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                          // 4791 sqsQueue
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4793, Set: 145}}},                                             // 4792 sentrySink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4796, Callee: 403}}},                                            // 4793 sentrySink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4795, Set: 62}}},                                              // 4794 sentrySink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4797, Callee: 381}}},                                            // 4795 sentrySink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4794}, {Kind: Step, Target: 4797}}},                             // 4796 sentrySink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                          // 4797 sentrySink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4799, Set: 76}}},                                              // 4798 syslogSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4802, Callee: 403}}},                                            // 4799 syslogSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4801, Set: 62}}},                                              // 4800 syslogSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4803, Callee: 356}}},                                            // 4801 syslogSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4800}, {Kind: Step, Target: 4803}}},                             // 4802 syslogSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                          // 4803 syslogSink
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4806, Callee: 329}}},                                            // 4804 noAckMode
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4807, Callee: 197}}},                                            // 4805 noAckMode
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4805}, {Kind: Step, Target: 4807}}},                             // 4806 noAckMode
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                          // 4807 noAckMode
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4810, Set: 289}}},                                             // 4808 ackMode
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4811, Callee: 199}}},                                            // 4809 ackMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4809}, {Kind: Step, Target: 4811}}},                             // 4810 ackMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4813}}},                                                         // 4811 ackMode
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4814, Callee: 198}}},                                            // 4812 ackMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4812}, {Kind: Step, Target: 4814}}},                             // 4813 ackMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4816}}},                                                         // 4814 ackMode
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4817, Callee: 197}}},                                            // 4815 ackMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4815}, {Kind: Step, Target: 4817}}},                             // 4816 ackMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                          // 4817 ackMode
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4821, Callee: 356}}},                                            // 4818 brokerMode
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4821, Callee: 357}}},                                            // 4819 brokerMode
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4818}, {Kind: Step, Target: 4819}}},                             // 4820 brokerMode
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                          // 4821 brokerMode
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4823, Set: 371}}},                                             // 4822 mqttSinkMode
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4826, Callee: 164}}},                                            // 4823 mqttSinkMode
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4827, Callee: 197}}},                                            // 4824 mqttSinkMode
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4827, Callee: 357}}},                                            // 4825 mqttSinkMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4824}, {Kind: Step, Target: 4825}, {Kind: Step, Target: 4827}}}, // 4826 mqttSinkMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                          // 4827 mqttSinkMode
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4832, Callee: 356}}},                                            // 4828 natsSinkMode
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4830, Set: 363}}},                                             // 4829 natsSinkMode
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4832, Callee: 357}}},                                            // 4830 natsSinkMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4828}, {Kind: Step, Target: 4829}}},                             // 4831 natsSinkMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                          // 4832 natsSinkMode
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4840, Callee: 362}}},                                            // 4833 rowSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4840, Callee: 363}}},                                            // 4834 rowSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4840, Callee: 364}}},                                            // 4835 rowSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4840, Callee: 365}}},                                            // 4836 rowSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4840, Callee: 366}}},                                            // 4837 rowSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4840, Callee: 369}}},                                            // 4838 rowSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4833}, {Kind: Step, Target: 4834}, {Kind: Step, Target: 4835}, {Kind: Step, Target: 4836}, {Kind: Step, Target: 4837}, {Kind: Step, Target: 4838}}}, // 4839 rowSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4840 rowSink
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4842, Set: 156}}},                                                                         // 4841 clickhouseSink
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4843, Callee: 403}}},                                                                        // 4842 clickhouseSink
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4844, Set: 397}}},                                                                         // 4843 clickhouseSink
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4845, Set: 30}}},                                                                          // 4844 clickhouseSink
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4846, Set: 329}}},                                                                         // 4845 clickhouseSink
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4848, Callee: 169}}},                                                                        // 4846 clickhouseSink
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4849, Callee: 374}}},                                                                        // 4847 clickhouseSink
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4847}, {Kind: Step, Target: 4849}}},                                                         // 4848 clickhouseSink
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4851}}},                                                                                     // 4849 clickhouseSink
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4852, Callee: 377}}},                                                                        // 4850 clickhouseSink
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4850}, {Kind: Step, Target: 4852}}},                                                         // 4851 clickhouseSink
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4852 clickhouseSink
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4854, Set: 157}}},                                                                         // 4853 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4855, Callee: 403}}},                                                                        // 4854 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4856, Set: 397}}},                                                                         // 4855 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4857, Set: 30}}},                                                                          // 4856 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4858, Set: 329}}},                                                                         // 4857 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4860, Callee: 169}}},                                                                        // 4858 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4861, Callee: 374}}},                                                                        // 4859 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4859}, {Kind: Step, Target: 4861}}},                                                         // 4860 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4868}}},                                                                                     // 4861 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4863, Set: 34}}},                                                                          // 4862 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4865, Set: 398}}},                                                                         // 4863 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4866, Callee: 376}}},                                                                        // 4864 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4864}, {Kind: Step, Target: 4866}}},                                                         // 4865 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4867}}},                                                                                     // 4866 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4869, Callee: 367}}},                                                                        // 4867 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4862}, {Kind: Step, Target: 4869}}},                                                         // 4868 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4871}}},                                                                                     // 4869 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4872, Callee: 377}}},                                                                        // 4870 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4870}, {Kind: Step, Target: 4872}}},                                                         // 4871 postgresSink
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4872 postgresSink
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4874, Set: 158}}},                                                                         // 4873 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4875, Callee: 403}}},                                                                        // 4874 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4876, Set: 397}}},                                                                         // 4875 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4877, Set: 30}}},                                                                          // 4876 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4878, Set: 329}}},                                                                         // 4877 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4880, Callee: 169}}},                                                                        // 4878 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4881, Callee: 374}}},                                                                        // 4879 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4879}, {Kind: Step, Target: 4881}}},                                                         // 4880 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4885}}},                                                                                     // 4881 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4883, Set: 34}}},                                                                          // 4882 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4884, Set: 398}}},                                                                         // 4883 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4886, Callee: 367}}},                                                                        // 4884 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4882}, {Kind: Step, Target: 4886}}},                                                         // 4885 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4888}}},                                                                                     // 4886 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4889, Callee: 377}}},                                                                        // 4887 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4887}, {Kind: Step, Target: 4889}}},                                                         // 4888 mysqlSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4889 mysqlSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4891, Set: 159}}},                                                                         // 4890 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4892, Callee: 403}}},                                                                        // 4891 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4893, Set: 397}}},                                                                         // 4892 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4894, Set: 30}}},                                                                          // 4893 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4895, Set: 399}}},                                                                         // 4894 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4897, Callee: 169}}},                                                                        // 4895 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4898, Callee: 374}}},                                                                        // 4896 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4896}, {Kind: Step, Target: 4898}}},                                                         // 4897 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4904}}},                                                                                     // 4898 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4900, Set: 34}}},                                                                          // 4899 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4901, Set: 398}}},                                                                         // 4900 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4902, Callee: 376}}},                                                                        // 4901 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4903, Callee: 367}}},                                                                        // 4902 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4905}}},                                                                                     // 4903 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4899}, {Kind: Step, Target: 4905}}},                                                         // 4904 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4907}}},                                                                                     // 4905 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4908, Callee: 377}}},                                                                        // 4906 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4906}, {Kind: Step, Target: 4908}}},                                                         // 4907 mongodbSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4908 mongodbSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4910, Set: 400}}},                                                                         // 4909 icebergSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4911, Set: 34}}},                                                                          // 4910 icebergSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4912, Set: 401}}},                                                                         // 4911 icebergSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4913, Callee: 403}}},                                                                        // 4912 icebergSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4914, Set: 329}}},                                                                         // 4913 icebergSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4916, Callee: 169}}},                                                                        // 4914 icebergSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4917, Callee: 374}}},                                                                        // 4915 icebergSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4915}, {Kind: Step, Target: 4917}}},                                                         // 4916 icebergSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4918}}},                                                                                     // 4917 icebergSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4919, Set: 402}}},                                                                         // 4918 icebergSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4920, Set: 18}}},                                                                          // 4919 icebergSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4921, Set: 403}}},                                                                         // 4920 icebergSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4922, Callee: 403}}},                                                                        // 4921 icebergSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4923, Callee: 378}}},                                                                        // 4922 icebergSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4923 icebergSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4935, Set: 404}}},                                                                         // 4924 conflictAction
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4936, Set: 405}}},                                                                         // 4925 conflictAction
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4930, Set: 406}}},                                                                         // 4926 conflictAction
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4928, Set: 249}}},                                                                         // 4927 conflictAction
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4929, Set: 407}}},                                                                         // 4928 conflictAction
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4931, Set: 18}}},                                                                          // 4929 conflictAction
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4927}, {Kind: Step, Target: 4931}}},                                                         // 4930 conflictAction
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4933}}},                                                                                     // 4931 conflictAction
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4934, Callee: 368}}},                                                                        // 4932 conflictAction
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4932}, {Kind: Step, Target: 4934}}},                                                         // 4933 conflictAction
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4936}}},                                                                                     // 4934 conflictAction
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4925}, {Kind: Step, Target: 4926}}},                                                         // 4935 conflictAction
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4936 conflictAction
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4938, Set: 233}}},                                                                         // 4937 conflictDelete
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4939, Set: 176}}},                                                                         // 4938 conflictDelete
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4940, Set: 254}}},                                                                         // 4939 conflictDelete
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4941, Callee: 139}}},                                                                        // 4940 conflictDelete
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4941 conflictDelete
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4943, Set: 82}}},                                                                          // 4942 parquetSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4945, Callee: 371}}},                                                                        // 4943 parquetSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4946, Callee: 374}}},                                                                        // 4944 parquetSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4944}, {Kind: Step, Target: 4946}}},                                                         // 4945 parquetSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4948}}},                                                                                     // 4946 parquetSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4949, Callee: 372}}},                                                                        // 4947 parquetSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4947}, {Kind: Step, Target: 4949}}},                                                         // 4948 parquetSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4951}}},                                                                                     // 4949 parquetSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4952, Callee: 373}}},                                                                        // 4950 parquetSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4950}, {Kind: Step, Target: 4952}}},                                                         // 4951 parquetSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4953}}},                                                                                     // 4952 parquetSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4954, Callee: 378}}},                                                                        // 4953 parquetSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4954 parquetSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4956, Set: 408}}},                                                                         // 4955 linesSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4958, Callee: 371}}},                                                                        // 4956 linesSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4959, Callee: 372}}},                                                                        // 4957 linesSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4957}, {Kind: Step, Target: 4959}}},                                                         // 4958 linesSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4961}}},                                                                                     // 4959 linesSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4962, Callee: 373}}},                                                                        // 4960 linesSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4960}, {Kind: Step, Target: 4962}}},                                                         // 4961 linesSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4963}}},                                                                                     // 4962 linesSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4966, Callee: 378}}},                                                                        // 4963 linesSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4965, Set: 62}}},                                                                          // 4964 linesSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4967, Callee: 381}}},                                                                        // 4965 linesSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4964}, {Kind: Step, Target: 4967}}},                                                         // 4966 linesSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4967 linesSink
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4969, Set: 34}}},                                                                          // 4968 objectPlace
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4970, Set: 409}}},                                                                         // 4969 objectPlace
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4971, Callee: 403}}},                                                                        // 4970 objectPlace
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4972, Set: 402}}},                                                                         // 4971 objectPlace
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4973, Set: 18}}},                                                                          // 4972 objectPlace
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4973 objectPlace
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4975, Set: 391}}},                                                                         // 4974 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4976, Set: 140}}},                                                                         // 4975 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4977, Set: 268}}},                                                                         // 4976 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4982, Callee: 375}}},                                                                        // 4977 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4979, Set: 43}}},                                                                          // 4978 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4981, Callee: 375}}},                                                                        // 4979 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4978}}},                                                                                     // 4980 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4984}}},                                                                                     // 4981 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4980}, {Kind: Step, Target: 4983}}},                                                         // 4982 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4986}}},                                                                                     // 4983 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4982}}},                                                                                     // 4984 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4987, Set: 43}}},                                                                          // 4985 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4985}, {Kind: Step, Target: 4987}}},                                                         // 4986 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4988}}},                                                                                     // 4987 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4989, Set: 269}}},                                                                         // 4988 partitionBy
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4989 partitionBy
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4991, Set: 410}}},                                                                         // 4990 compression
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4992, Set: 411}}},                                                                         // 4991 compression
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4992 compression
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 4994, Set: 345}}},                                                                         // 4993 valuesMap
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 4995, Set: 268}}},                                                                         // 4994 valuesMap
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 5000, Callee: 375}}},                                                                        // 4995 valuesMap
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 4997, Set: 43}}},                                                                          // 4996 valuesMap
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4999, Callee: 375}}},                                                                        // 4997 valuesMap
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4996}}},                                                                                     // 4998 valuesMap
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5002}}},                                                                                     // 4999 valuesMap
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4998}, {Kind: Step, Target: 5001}}},                                                         // 5000 valuesMap
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5004}}},                                                                                     // 5001 valuesMap
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5000}}},                                                                                     // 5002 valuesMap
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 5005, Set: 43}}},                                                                          // 5003 valuesMap
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5003}, {Kind: Step, Target: 5005}}},                                                         // 5004 valuesMap
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5006}}},                                                                                     // 5005 valuesMap
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 5007, Set: 269}}},                                                                         // 5006 valuesMap
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 5007 valuesMap
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5009, Set: 18}}},                                                                          // 5008 valueItem
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5010, Set: 202}}},                                                                         // 5009 valueItem
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 5011, Callee: 139}}},                                                                        // 5010 valueItem
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 5011 valueItem
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5013, Set: 42}}},                                                                          // 5012 conflictTarget
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5018, Set: 18}}},                                                                          // 5013 conflictTarget
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5015, Set: 43}}},                                                                          // 5014 conflictTarget
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5017, Set: 18}}},                                                                          // 5015 conflictTarget
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5014}}},                                                                                     // 5016 conflictTarget
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5020}}},                                                                                     // 5017 conflictTarget
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5016}, {Kind: Step, Target: 5019}}},                                                         // 5018 conflictTarget
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5022}}},                                                                                     // 5019 conflictTarget
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5018}}},                                                                                     // 5020 conflictTarget
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5023, Set: 43}}},                                                                          // 5021 conflictTarget
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5021}, {Kind: Step, Target: 5023}}},                                                         // 5022 conflictTarget
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5024}}},                                                                                     // 5023 conflictTarget
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5025, Set: 44}}},                                                                          // 5024 conflictTarget
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 5025 conflictTarget
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5027, Set: 6}}},                                                                           // 5026 maxBatch
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5028, Set: 87}}},                                                                          // 5027 maxBatch
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5029, Set: 174}}},                                                                         // 5028 maxBatch
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 5030, Callee: 163}}},                                                                        // 5029 maxBatch
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 5030 maxBatch
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5032, Set: 220}}},                                                                         // 5031 commitPolicy
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5033, Set: 285}}},                                                                         // 5032 commitPolicy
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 5034, Callee: 165}}},                                                                        // 5033 commitPolicy
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5035, Set: 87}}},                                                                          // 5034 commitPolicy
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5036, Set: 271}}},                                                                         // 5035 commitPolicy
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 5037, Callee: 167}}},                                                                        // 5036 commitPolicy
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 5037 commitPolicy
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5039, Set: 111}}},                                                                         // 5038 httpSink
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 5041, Callee: 403}}},                                                                        // 5039 httpSink
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 5042, Callee: 380}}},                                                                        // 5040 httpSink
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5040}, {Kind: Step, Target: 5042}}},                                                         // 5041 httpSink
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5043}}},                                                                                     // 5042 httpSink
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5044, Set: 64}}},                                                                          // 5043 httpSink
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 5047, Callee: 139}}},                                                                        // 5044 httpSink
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5046, Set: 62}}},                                                                          // 5045 httpSink
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 5048, Callee: 381}}},                                                                        // 5046 httpSink
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5045}, {Kind: Step, Target: 5048}}},                                                         // 5047 httpSink
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 5048 httpSink
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5050, Set: 412}}},                                                                         // 5049 method
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 5051, Callee: 139}}},                                                                        // 5050 method
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 5051 method
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5054, Set: 289}}},                                                                         // 5052 requestMode
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5055, Callee: 197}}},                                                                        // 5053 requestMode
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5053}, {Kind: Step, Target: 5055}}},                                                         // 5054 requestMode
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 5055 requestMode
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5057, Set: 108}}},                                                                         // 5056 clientSink
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5058, Set: 41}}},                                                                          // 5057 clientSink
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5060, Callee: 397}}},                                                                        // 5058 clientSink
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5061, Callee: 319}}},                                                                        // 5059 clientSink
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 5059}, {Kind: Step, Target: 5061}}},                                                         // 5060 clientSink
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 5064}}},                                                                                     // 5061 clientSink
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5063, Set: 62}}},                                                                          // 5062 clientSink
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5065, Callee: 357}}},                                                                        // 5063 clientSink
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 5062}, {Kind: Step, Target: 5065}}},                                                         // 5064 clientSink
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 5065 clientSink
	{Rule: 383, Edges: []Edge{{Kind: Accept, Target: 5068, Set: 108}}},                                                                         // 5066 derivedSink
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 5069, Callee: 319}}},                                                                        // 5067 derivedSink
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 5067}, {Kind: Step, Target: 5069}}},                                                         // 5068 derivedSink
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 5072}}},                                                                                     // 5069 derivedSink
	{Rule: 383, Edges: []Edge{{Kind: Accept, Target: 5071, Set: 62}}},                                                                          // 5070 derivedSink
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 5073, Callee: 357}}},                                                                        // 5071 derivedSink
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 5070}, {Kind: Step, Target: 5073}}},                                                         // 5072 derivedSink
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 5073 derivedSink
	{Rule: 384, Edges: []Edge{{Kind: Accept, Target: 5075, Set: 174}}},                                                                         // 5074 clientBatch
	{Rule: 384, Edges: []Edge{{Kind: Accept, Target: 5076, Set: 87}}},                                                                          // 5075 clientBatch
	{Rule: 384, Edges: []Edge{{Kind: Accept, Target: 5077, Set: 314}}},                                                                         // 5076 clientBatch
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 5078, Callee: 163}}},                                                                        // 5077 clientBatch
	{Rule: 384, Edges: []Edge{{Kind: Accept, Target: 5079, Set: 87}}},                                                                          // 5078 clientBatch
	{Rule: 384, Edges: []Edge{{Kind: Accept, Target: 5080, Set: 271}}},                                                                         // 5079 clientBatch
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 5081, Callee: 167}}},                                                                        // 5080 clientBatch
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 5081 clientBatch
	{Rule: 385, Edges: []Edge{{Kind: Accept, Target: 5083, Set: 181}}},                                                                         // 5082 alterEmitter
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 5084, Callee: 420}}},                                                                        // 5083 alterEmitter
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 5089, Callee: 386}}},                                                                        // 5084 alterEmitter
	{Rule: 385, Edges: []Edge{{Kind: Accept, Target: 5086, Set: 43}}},                                                                          // 5085 alterEmitter
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 5088, Callee: 386}}},                                                                        // 5086 alterEmitter
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5085}}},                                                                                     // 5087 alterEmitter
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5091}}},                                                                                     // 5088 alterEmitter
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5087}, {Kind: Step, Target: 5090}}},                                                         // 5089 alterEmitter
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5093}}},                                                                                     // 5090 alterEmitter
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5089}}},                                                                                     // 5091 alterEmitter
	{Rule: 385, Edges: []Edge{{Kind: Accept, Target: 5094, Set: 413}}},                                                                         // 5092 alterEmitter
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5092}, {Kind: Step, Target: 5094}}},                                                         // 5093 alterEmitter
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 5094 alterEmitter
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5125, Callee: 219}}},                                                                        // 5095 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5097, Set: 16}}},                                                                          // 5096 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5106, Set: 30}}},                                                                          // 5097 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5107, Callee: 340}}},                                                                        // 5098 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5102, Callee: 361}}},                                                                        // 5099 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5101, Set: 62}}},                                                                          // 5100 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5103, Callee: 381}}},                                                                        // 5101 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5100}, {Kind: Step, Target: 5103}}},                                                         // 5102 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5107}}},                                                                                     // 5103 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5107, Callee: 379}}},                                                                        // 5104 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5107, Callee: 382}}},                                                                        // 5105 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5098}, {Kind: Step, Target: 5099}, {Kind: Step, Target: 5104}, {Kind: Step, Target: 5105}}}, // 5106 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5125}}},                                                                                     // 5107 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5109, Set: 16}}},                                                                          // 5108 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5110, Set: 62}}},                                                                          // 5109 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5125, Callee: 387}}},                                                                        // 5110 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5112, Set: 16}}},                                                                          // 5111 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5113, Set: 108}}},                                                                         // 5112 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5125, Callee: 403}}},                                                                        // 5113 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5115, Set: 16}}},                                                                          // 5114 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5116, Set: 89}}},                                                                          // 5115 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5117, Set: 74}}},                                                                          // 5116 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5125, Callee: 401}}},                                                                        // 5117 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5119, Set: 54}}},                                                                          // 5118 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5125, Set: 89}}},                                                                          // 5119 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5121, Set: 16}}},                                                                          // 5120 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5125, Callee: 196}}},                                                                        // 5121 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5123, Set: 16}}},                                                                          // 5122 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5125, Callee: 378}}},                                                                        // 5123 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5095}, {Kind: Step, Target: 5096}, {Kind: Step, Target: 5108}, {Kind: Step, Target: 5111}, {Kind: Step, Target: 5114}, {Kind: Step, Target: 5118}, {Kind: Step, Target: 5120}, {Kind: Step, Target: 5122}}}, // 5124 emitterOperation
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 5125 emitterOperation
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5132, Callee: 358}}},                                                                        // 5126 anySinkMode
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5132, Callee: 359}}},                                                                        // 5127 anySinkMode
	{Rule: 387, Edges: []Edge{{Kind: Accept, Target: 5129, Set: 363}}},                                                                         // 5128 anySinkMode
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5132, Callee: 357}}},                                                                        // 5129 anySinkMode
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5132, Callee: 352}}},                                                                        // 5130 anySinkMode
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5126}, {Kind: Step, Target: 5127}, {Kind: Step, Target: 5128}, {Kind: Step, Target: 5130}}}, // 5131 anySinkMode
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 775}}},                                                                                      // 5132 anySinkMode
	{Rule: 388, Edges: []Edge{{Kind: Refuse, Target: 5134, Set: 414}}},                                                                         // 5133 word
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 777}}},                                                                                      // 5134 word
	{Rule: 389, Edges: []Edge{{Kind: Refuse, Target: 5136, Set: 414}}},                                                                         // 5135 name
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 779}}},                                                                                      // 5136 name
	{Rule: 390, Edges: []Edge{{Kind: Refuse, Target: 5138, Set: 415}}},                                                                         // 5137 relayName
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 781}}},                                                                                      // 5138 relayName
	{Rule: 391, Edges: []Edge{{Kind: Refuse, Target: 5140, Set: 416}}},                                                                         // 5139 ident
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 783}}},                                                                                      // 5140 ident
	{Rule: 392, Edges: []Edge{{Kind: Refuse, Target: 5142, Set: 417}}},                                                                         // 5141 instantWord
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 785}}},                                                                                      // 5142 instantWord
	{Rule: 393, Edges: []Edge{{Kind: Call, Target: 5144, Callee: 389}}},                                                                        // 5143 freshName
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 787}}},                                                                                      // 5144 freshName
	{Rule: 394, Edges: []Edge{{Kind: Call, Target: 5146, Callee: 390}}},                                                                        // 5145 freshRelay
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 789}}},                                                                                      // 5146 freshRelay
	{Rule: 395, Edges: []Edge{{Kind: Call, Target: 5148, Callee: 389}}},                                                                        // 5147 freshField
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 791}}},                                                                                      // 5148 freshField
	{Rule: 396, Edges: []Edge{{Kind: Call, Target: 5150, Callee: 389}}},                                                                        // 5149 field
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 793}}},                                                                                      // 5150 field
	{Rule: 397, Edges: []Edge{{Kind: Call, Target: 5152, Callee: 389}}},                                                                        // 5151 schemaRef
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 795}}},                                                                                      // 5152 schemaRef
	{Rule: 398, Edges: []Edge{{Kind: Call, Target: 5154, Callee: 389}}},                                                                        // 5153 jsonWireSchemaRef
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 797}}},                                                                                      // 5154 jsonWireSchemaRef
	{Rule: 399, Edges: []Edge{{Kind: Call, Target: 5156, Callee: 389}}},                                                                        // 5155 cborWireSchemaRef
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 799}}},                                                                                      // 5156 cborWireSchemaRef
	{Rule: 400, Edges: []Edge{{Kind: Call, Target: 5158, Callee: 389}}},                                                                        // 5157 avroWireSchemaRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 801}}},                                                                                      // 5158 avroWireSchemaRef
	{Rule: 401, Edges: []Edge{{Kind: Call, Target: 5160, Callee: 389}}},                                                                        // 5159 codecRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 803}}},                                                                                      // 5160 codecRef
	{Rule: 402, Edges: []Edge{{Kind: Call, Target: 5162, Callee: 389}}},                                                                        // 5161 resourceRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 805}}},                                                                                      // 5162 resourceRef
	{Rule: 403, Edges: []Edge{{Kind: Call, Target: 5164, Callee: 389}}},                                                                        // 5163 clientRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 807}}},                                                                                      // 5164 clientRef
	{Rule: 404, Edges: []Edge{{Kind: Call, Target: 5166, Callee: 389}}},                                                                        // 5165 vhostRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 809}}},                                                                                      // 5166 vhostRef
	{Rule: 405, Edges: []Edge{{Kind: Call, Target: 5168, Callee: 389}}},                                                                        // 5167 endpointRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 811}}},                                                                                      // 5168 endpointRef
	{Rule: 406, Edges: []Edge{{Kind: Call, Target: 5170, Callee: 389}}},                                                                        // 5169 signalingRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 813}}},                                                                                      // 5170 signalingRef
	{Rule: 407, Edges: []Edge{{Kind: Call, Target: 5172, Callee: 389}}},                                                                        // 5171 branchRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 815}}},                                                                                      // 5172 branchRef
	{Rule: 408, Edges: []Edge{{Kind: Call, Target: 5174, Callee: 390}}},                                                                        // 5173 relayRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 817}}},                                                                                      // 5174 relayRef
	{Rule: 409, Edges: []Edge{{Kind: Call, Target: 5176, Callee: 389}}},                                                                        // 5175 ingestorRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 819}}},                                                                                      // 5176 ingestorRef
	{Rule: 410, Edges: []Edge{{Kind: Call, Target: 5178, Callee: 389}}},                                                                        // 5177 reingestorRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 821}}},                                                                                      // 5178 reingestorRef
	{Rule: 411, Edges: []Edge{{Kind: Call, Target: 5180, Callee: 389}}},                                                                        // 5179 junctionRef
	{Rule: 411, Edges: []Edge{{Kind: Step, Target: 823}}},                                                                                      // 5180 junctionRef
	{Rule: 412, Edges: []Edge{{Kind: Call, Target: 5182, Callee: 389}}},                                                                        // 5181 deduplicatorRef
	{Rule: 412, Edges: []Edge{{Kind: Step, Target: 825}}},                                                                                      // 5182 deduplicatorRef
	{Rule: 413, Edges: []Edge{{Kind: Call, Target: 5184, Callee: 389}}},                                                                        // 5183 reordererRef
	{Rule: 413, Edges: []Edge{{Kind: Step, Target: 827}}},                                                                                      // 5184 reordererRef
	{Rule: 414, Edges: []Edge{{Kind: Call, Target: 5186, Callee: 389}}},                                                                        // 5185 windowRef
	{Rule: 414, Edges: []Edge{{Kind: Step, Target: 829}}},                                                                                      // 5186 windowRef
	{Rule: 415, Edges: []Edge{{Kind: Call, Target: 5188, Callee: 389}}},                                                                        // 5187 correlatorRef
	{Rule: 415, Edges: []Edge{{Kind: Step, Target: 831}}},                                                                                      // 5188 correlatorRef
	{Rule: 416, Edges: []Edge{{Kind: Call, Target: 5190, Callee: 389}}},                                                                        // 5189 joinRef
	{Rule: 416, Edges: []Edge{{Kind: Step, Target: 833}}},                                                                                      // 5190 joinRef
	{Rule: 417, Edges: []Edge{{Kind: Call, Target: 5192, Callee: 389}}},                                                                        // 5191 inferencerRef
	{Rule: 417, Edges: []Edge{{Kind: Step, Target: 835}}},                                                                                      // 5192 inferencerRef
	{Rule: 418, Edges: []Edge{{Kind: Call, Target: 5194, Callee: 389}}},                                                                        // 5193 wasmRef
	{Rule: 418, Edges: []Edge{{Kind: Step, Target: 837}}},                                                                                      // 5194 wasmRef
	{Rule: 419, Edges: []Edge{{Kind: Call, Target: 5196, Callee: 389}}},                                                                        // 5195 generatorRef
	{Rule: 419, Edges: []Edge{{Kind: Step, Target: 839}}},                                                                                      // 5196 generatorRef
	{Rule: 420, Edges: []Edge{{Kind: Call, Target: 5198, Callee: 389}}},                                                                        // 5197 emitterRef
	{Rule: 420, Edges: []Edge{{Kind: Step, Target: 841}}},                                                                                      // 5198 emitterRef
	{Rule: 421, Edges: []Edge{{Kind: Call, Target: 5200, Callee: 389}}},                                                                        // 5199 placementRef
	{Rule: 421, Edges: []Edge{{Kind: Step, Target: 843}}},                                                                                      // 5200 placementRef
	{Rule: 422, Edges: []Edge{{Kind: Call, Target: 5202, Callee: 389}}},                                                                        // 5201 hashMapRef
	{Rule: 422, Edges: []Edge{{Kind: Step, Target: 845}}},                                                                                      // 5202 hashMapRef
	{Rule: 423, Edges: []Edge{{Kind: Call, Target: 5204, Callee: 389}}},                                                                        // 5203 udfRef
	{Rule: 423, Edges: []Edge{{Kind: Step, Target: 847}}},                                                                                      // 5204 udfRef
	{Rule: 424, Edges: []Edge{{Kind: Call, Target: 5206, Callee: 389}}},                                                                        // 5205 nodeMember
	{Rule: 424, Edges: []Edge{{Kind: Step, Target: 849}}},                                                                                      // 5206 nodeMember
	{Rule: 425, Edges: []Edge{{Kind: Call, Target: 5208, Callee: 389}}},                                                                        // 5207 domainRef
	{Rule: 425, Edges: []Edge{{Kind: Step, Target: 851}}},                                                                                      // 5208 domainRef
	{Rule: 426, Edges: []Edge{{Kind: Call, Target: 5210, Callee: 389}}},                                                                        // 5209 userRef
	{Rule: 426, Edges: []Edge{{Kind: Step, Target: 853}}},                                                                                      // 5210 userRef
	{Rule: 427, Edges: []Edge{{Kind: Call, Target: 5212, Callee: 389}}},                                                                        // 5211 tokenRef
	{Rule: 427, Edges: []Edge{{Kind: Step, Target: 855}}},                                                                                      // 5212 tokenRef
	{Rule: 428, Edges: []Edge{{Kind: Call, Target: 5214, Callee: 389}}},                                                                        // 5213 subscriptionRef
	{Rule: 428, Edges: []Edge{{Kind: Step, Target: 857}}},                                                                                      // 5214 subscriptionRef
	{Rule: 429, Edges: []Edge{{Kind: Call, Target: 5216, Callee: 173}}},                                                                        // 5215 nodeRef
	{Rule: 429, Edges: []Edge{{Kind: Step, Target: 859}}},                                                                                      // 5216 nodeRef
	{Rule: 429}, // 5217 nodeRef
}
