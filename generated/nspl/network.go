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
	NsplParserRULE_selection:             446,
	NsplParserRULE_sortKey:               448,
	NsplParserRULE_createDeduplicator:    450,
	NsplParserRULE_deduplicateOn:         452,
	NsplParserRULE_maxTime:               454,
	NsplParserRULE_createReorderer:       456,
	NsplParserRULE_orderBy:               458,
	NsplParserRULE_processorOperation:    460,
	NsplParserRULE_alterJunction:         462,
	NsplParserRULE_alterDeduplicator:     464,
	NsplParserRULE_deduplicatorOperation: 466,
	NsplParserRULE_alterReorderer:        468,
	NsplParserRULE_reordererOperation:    470,
	NsplParserRULE_createWindow:          472,
	NsplParserRULE_windowExtent:          474,
	NsplParserRULE_windowCalendar:        476,
	NsplParserRULE_windowStep:            478,
	NsplParserRULE_windowAlignment:       480,
	NsplParserRULE_windowOffset:          482,
	NsplParserRULE_windowLateness:        484,
	NsplParserRULE_windowSession:         486,
	NsplParserRULE_sessionWidth:          488,
	NsplParserRULE_latestBy:              490,
	NsplParserRULE_deleteWhen:            492,
	NsplParserRULE_groupBy:               494,
	NsplParserRULE_emitEach:              496,
	NsplParserRULE_groupTtl:              498,
	NsplParserRULE_timestampAtEnd:        500,
	NsplParserRULE_ranking:               502,
	NsplParserRULE_rankingKey:            504,
	NsplParserRULE_windowBounds:          506,
	NsplParserRULE_messageBound:          508,
	NsplParserRULE_durationBound:         510,
	NsplParserRULE_createCorrelator:      512,
	NsplParserRULE_timeoutAction:         514,
	NsplParserRULE_createJoin:            516,
	NsplParserRULE_joinMatch:             518,
	NsplParserRULE_maxLag:                520,
	NsplParserRULE_idle:                  522,
	NsplParserRULE_lookupTarget:          524,
	NsplParserRULE_postgresLookup:        526,
	NsplParserRULE_redisLookup:           528,
	NsplParserRULE_httpLookup:            530,
	NsplParserRULE_requestBody:           532,
	NsplParserRULE_requestLimit:          534,
	NsplParserRULE_cache:                 536,
	NsplParserRULE_createInferencer:      538,
	NsplParserRULE_tensorInput:           540,
	NsplParserRULE_tensorDeclaration:     542,
	NsplParserRULE_tensorDimension:       544,
	NsplParserRULE_createWasm:            546,
	NsplParserRULE_guestFuel:             548,
	NsplParserRULE_guestMemory:           550,
	NsplParserRULE_resetWasm:             552,
	NsplParserRULE_branchValue:           554,
	NsplParserRULE_signedLiteral:         556,
	NsplParserRULE_number:                558,
	NsplParserRULE_createGenerator:       560,
	NsplParserRULE_alterGenerator:        562,
	NsplParserRULE_generatorOperation:    564,
	NsplParserRULE_createIngestor:        566,
	NsplParserRULE_ingestError:           568,
	NsplParserRULE_generalRoute:          570,
	NsplParserRULE_ingestOrigin:          572,
	NsplParserRULE_decoding:              574,
	NsplParserRULE_placedField:           576,
	NsplParserRULE_decodedField:          578,
	NsplParserRULE_fieldOption:           580,
	NsplParserRULE_timestamp:             582,
	NsplParserRULE_ingestSource:          584,
	NsplParserRULE_kafkaSource:           586,
	NsplParserRULE_tombstoneRule:         588,
	NsplParserRULE_kafkaOffset:           590,
	NsplParserRULE_natsSource:            592,
	NsplParserRULE_endpointSource:        594,
	NsplParserRULE_pathSource:            596,
	NsplParserRULE_endpointMode:          598,
	NsplParserRULE_httpSource:            600,
	NsplParserRULE_nextPage:              602,
	NsplParserRULE_pollCursor:            604,
	NsplParserRULE_prometheusSource:      606,
	NsplParserRULE_pulsarSource:          608,
	NsplParserRULE_rabbitmqSource:        610,
	NsplParserRULE_sqsSource:             612,
	NsplParserRULE_redisSource:           614,
	NsplParserRULE_jetStreamSource:       616,
	NsplParserRULE_redisStreamSource:     618,
	NsplParserRULE_postgresSource:        620,
	NsplParserRULE_filesSource:           622,
	NsplParserRULE_fileMatch:             624,
	NsplParserRULE_listEvery:             626,
	NsplParserRULE_timeOrder:             628,
	NsplParserRULE_skipChanged:           630,
	NsplParserRULE_payloadField:          632,
	NsplParserRULE_mqttSource:            634,
	NsplParserRULE_zeromqSource:          636,
	NsplParserRULE_websocketsSource:      638,
	NsplParserRULE_syslogSource:          640,
	NsplParserRULE_clientSource:          642,
	NsplParserRULE_fieldsSource:          644,
	NsplParserRULE_requiredUsers:         646,
	NsplParserRULE_instances:             648,
	NsplParserRULE_logMode:               650,
	NsplParserRULE_queueMode:             652,
	NsplParserRULE_mqttMode:              654,
	NsplParserRULE_ackParallel:           656,
	NsplParserRULE_batchTimeout:          658,
	NsplParserRULE_ackSequential:         660,
	NsplParserRULE_noAckParallel:         662,
	NsplParserRULE_noAckSequential:       664,
	NsplParserRULE_noAck:                 666,
	NsplParserRULE_quiesce:               668,
	NsplParserRULE_quiesceMode:           670,
	NsplParserRULE_ingestorEntity:        672,
	NsplParserRULE_alterIngestor:         674,
	NsplParserRULE_ingestorOperation:     676,
	NsplParserRULE_rewindIngestor:        678,
	NsplParserRULE_resetDropped:          680,
	NsplParserRULE_createEmitter:         682,
	NsplParserRULE_perPartition:          684,
	NsplParserRULE_emitTarget:            686,
	NsplParserRULE_emitEncoding:          688,
	NsplParserRULE_codecSink:             690,
	NsplParserRULE_kafkaSink:             692,
	NsplParserRULE_exactlyOnce:           694,
	NsplParserRULE_natsSink:              696,
	NsplParserRULE_pulsarSink:            698,
	NsplParserRULE_rabbitmqSink:          700,
	NsplParserRULE_redisSink:             702,
	NsplParserRULE_redisStreamSink:       704,
	NsplParserRULE_mqttSink:              706,
	NsplParserRULE_zeromqSink:            708,
	NsplParserRULE_sqsSink:               710,
	NsplParserRULE_fifoGroup:             712,
	NsplParserRULE_sqsSinkMode:           714,
	NsplParserRULE_sqsQueue:              716,
	NsplParserRULE_sentrySink:            718,
	NsplParserRULE_syslogSink:            720,
	NsplParserRULE_noAckMode:             722,
	NsplParserRULE_ackMode:               724,
	NsplParserRULE_brokerMode:            726,
	NsplParserRULE_mqttSinkMode:          728,
	NsplParserRULE_natsSinkMode:          730,
	NsplParserRULE_rowSink:               732,
	NsplParserRULE_clickhouseSink:        734,
	NsplParserRULE_postgresSink:          736,
	NsplParserRULE_mysqlSink:             738,
	NsplParserRULE_mongodbSink:           740,
	NsplParserRULE_icebergSink:           742,
	NsplParserRULE_conflictAction:        744,
	NsplParserRULE_conflictDelete:        746,
	NsplParserRULE_parquetSink:           748,
	NsplParserRULE_linesSink:             750,
	NsplParserRULE_objectPlace:           752,
	NsplParserRULE_partitionBy:           754,
	NsplParserRULE_compression:           756,
	NsplParserRULE_valuesMap:             758,
	NsplParserRULE_valueItem:             760,
	NsplParserRULE_conflictTarget:        762,
	NsplParserRULE_maxBatch:              764,
	NsplParserRULE_commitPolicy:          766,
	NsplParserRULE_httpSink:              768,
	NsplParserRULE_method:                770,
	NsplParserRULE_requestMode:           772,
	NsplParserRULE_clientSink:            774,
	NsplParserRULE_derivedSink:           776,
	NsplParserRULE_clientBatch:           778,
	NsplParserRULE_alterEmitter:          780,
	NsplParserRULE_emitterOperation:      782,
	NsplParserRULE_anySinkMode:           784,
	NsplParserRULE_word:                  786,
	NsplParserRULE_name:                  788,
	NsplParserRULE_relayName:             790,
	NsplParserRULE_ident:                 792,
	NsplParserRULE_instantWord:           794,
	NsplParserRULE_freshName:             796,
	NsplParserRULE_freshRelay:            798,
	NsplParserRULE_freshField:            800,
	NsplParserRULE_field:                 802,
	NsplParserRULE_schemaRef:             804,
	NsplParserRULE_jsonWireSchemaRef:     806,
	NsplParserRULE_cborWireSchemaRef:     808,
	NsplParserRULE_avroWireSchemaRef:     810,
	NsplParserRULE_codecRef:              812,
	NsplParserRULE_resourceRef:           814,
	NsplParserRULE_clientRef:             816,
	NsplParserRULE_vhostRef:              818,
	NsplParserRULE_endpointRef:           820,
	NsplParserRULE_signalingRef:          822,
	NsplParserRULE_branchRef:             824,
	NsplParserRULE_relayRef:              826,
	NsplParserRULE_ingestorRef:           828,
	NsplParserRULE_reingestorRef:         830,
	NsplParserRULE_junctionRef:           832,
	NsplParserRULE_deduplicatorRef:       834,
	NsplParserRULE_reordererRef:          836,
	NsplParserRULE_windowRef:             838,
	NsplParserRULE_correlatorRef:         840,
	NsplParserRULE_joinRef:               842,
	NsplParserRULE_inferencerRef:         844,
	NsplParserRULE_wasmRef:               846,
	NsplParserRULE_generatorRef:          848,
	NsplParserRULE_emitterRef:            850,
	NsplParserRULE_placementRef:          852,
	NsplParserRULE_hashMapRef:            854,
	NsplParserRULE_udfRef:                856,
	NsplParserRULE_nodeMember:            858,
	NsplParserRULE_domainRef:             860,
	NsplParserRULE_userRef:               862,
	NsplParserRULE_tokenRef:              864,
	NsplParserRULE_subscriptionRef:       866,
	NsplParserRULE_nodeRef:               868,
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
	{{437, 437}},                         // 18
	{{237, 237}},                         // 19
	{{323, 323}},                         // 20
	{{11, 11}},                           // 21
	{{164, 164}},                         // 22
	{{249, 249}},                         // 23
	{{199, 199}},                         // 24
	{{436, 436}},                         // 25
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
	{{445, 445}},                         // 42
	{{447, 447}},                         // 43
	{{446, 446}},                         // 44
	{{172, 172}},                         // 45
	{{223, 223}},                         // 46
	{{9, 9}},                             // 47
	{{456, 456}},                         // 48
	{{455, 455}},                         // 49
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
	{{403, 403}},                         // 185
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
	{{453, 453}},                         // 202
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
	{{162, 162}, {452, 452}},             // 234
	{{460, 462}},                         // 235
	{{452, 452}, {459, 459}, {465, 465}}, // 236
	{{453, 458}, {463, 464}},             // 237
	{{352, 352}},                         // 238
	{{162, 162}},                         // 239
	{{350, 350}},                         // 240
	{{351, 351}, {353, 353}},             // 241
	{{349, 349}},                         // 242
	{{166, 166}},                         // 243
	{{85, 85}, {166, 166}, {257, 257}, {436, 437}}, // 244
	{{449, 449}}, // 245
	{{460, 460}}, // 246
	{{443, 443}}, // 247
	{{444, 444}}, // 248
	{{111, 111}}, // 249
	{{417, 417}}, // 250
	{{418, 418}}, // 251
	{{419, 419}}, // 252
	{{415, 415}}, // 253
	{{416, 416}}, // 254
	{{451, 451}}, // 255
	{{423, 423}}, // 256
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {420, 422}}, // 257
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {424, 434}},   // 258
	{{81, 81}},                           // 259
	{{207, 207}},                         // 260
	{{12, 12}, {59, 59}},                 // 261
	{{153, 153}, {394, 397}, {435, 435}}, // 262
	{{435, 435}},                         // 263
	{{85, 85}, {257, 257}, {436, 437}},   // 264
	{{136, 136}},                         // 265
	{{452, 452}},                         // 266
	{{41, 41}},                           // 267
	{{441, 441}},                         // 268
	{{442, 442}},                         // 269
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
	{{358, 358}},                         // 301
	{{357, 357}},                         // 302
	{{354, 355}},                         // 303
	{{53, 53}},                           // 304
	{{283, 283}},                         // 305
	{{394, 397}},                         // 306
	{{343, 343}},                         // 307
	{{240, 240}},                         // 308
	{{342, 342}},                         // 309
	{{169, 169}},                         // 310
	{{356, 356}},                         // 311
	{{102, 102}},                         // 312
	{{71, 71}},                           // 313
	{{152, 152}},                         // 314
	{{67, 67}},                           // 315
	{{138, 138}},                         // 316
	{{215, 215}},                         // 317
	{{46, 46}},                           // 318
	{{147, 147}},                         // 319
	{{70, 70}, {136, 136}},               // 320
	{{47, 47}},                           // 321
	{{405, 405}},                         // 322
	{{400, 400}},                         // 323
	{{406, 406}},                         // 324
	{{401, 401}},                         // 325
	{{290, 290}},                         // 326
	{{404, 404}},                         // 327
	{{402, 402}},                         // 328
	{{247, 247}},                         // 329
	{{103, 103}, {134, 134}},             // 330
	{{293, 293}},                         // 331
	{{407, 407}},                         // 332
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
	{{452, 452}, {459, 459}},             // 346
	{{52, 52}},                           // 347
	{{242, 242}},                         // 348
	{{421, 421}},                         // 349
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
	{{408, 408}},                         // 365
	{{410, 410}},                         // 366
	{{411, 411}},                         // 367
	{{413, 413}},                         // 368
	{{361, 361}},                         // 369
	{{234, 234}},                         // 370
	{{227, 227}},                         // 371
	{{181, 181}},                         // 372
	{{194, 194}},                         // 373
	{{31, 31}},                           // 374
	{{165, 165}},                         // 375
	{{393, 393}},                         // 376
	{{314, 314}},                         // 377
	{{327, 327}},                         // 378
	{{295, 295}},                         // 379
	{{310, 310}},                         // 380
	{{305, 305}, {307, 307}},             // 381
	{{316, 316}},                         // 382
	{{132, 132}, {157, 157}, {193, 193}}, // 383
	{{197, 197}, {236, 236}},             // 384
	{{30, 30}, {377, 377}},               // 385
	{{244, 244}, {377, 377}},             // 386
	{{325, 325}},                         // 387
	{{75, 75}, {312, 312}},               // 388
	{{75, 75}, {296, 296}},               // 389
	{{302, 302}},                         // 390
	{{409, 409}},                         // 391
	{{398, 398}},                         // 392
	{{399, 399}},                         // 393
	{{392, 392}},                         // 394
	{{384, 384}},                         // 395
	{{412, 412}},                         // 396
	{{414, 414}},                         // 397
	{{344, 344}},                         // 398
	{{87, 87}},                           // 399
	{{16, 16}, {231, 231}},               // 400
	{{121, 121}},                         // 401
	{{42, 42}},                           // 402
	{{38, 38}},                           // 403
	{{109, 109}},                         // 404
	{{14, 14}, {98, 98}, {218, 218}},     // 405
	{{140, 140}},                         // 406
	{{28, 28}},                           // 407
	{{60, 60}},                           // 408
	{{163, 163}},                         // 409
	{{269, 269}},                         // 410
	{{374, 374}},                         // 411
	{{381, 381}},                         // 412
	{{14, 14}, {98, 98}, {218, 218}, {379, 379}}, // 413
	{{378, 378}},                         // 414
	{{380, 380}, {382, 382}, {385, 386}}, // 415
	{{303, 303}},                         // 416
	{{300, 300}},                         // 417
	{{436, 437}, {441, 466}},             // 418
	{{21, 21}, {151, 151}, {436, 437}, {441, 466}}, // 419
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {415, 419}, {436, 437}, {441, 466}}, // 420
	{{164, 164}, {436, 437}, {441, 466}}, // 421
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 870}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 873}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 905}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 907}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 938}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 950}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 952}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 976}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 981}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 990}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 1000}}},            // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 1002}}},            // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 1007}}},            // 24 setDomainText
	{Rule: 12, Stop: true},                                           // 25 setDomainText
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 1012}}},            // 26 startDomain
	{Rule: 13, Stop: true},                                           // 27 startDomain
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1017}}},            // 28 startAt
	{Rule: 14, Stop: true},                                           // 29 startAt
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 1027}}},            // 30 instant
	{Rule: 15, Stop: true},                                           // 31 instant
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 1029}}},            // 32 timeRate
	{Rule: 16, Stop: true},                                           // 33 timeRate
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 1033}}},            // 34 stopDomain
	{Rule: 17, Stop: true},                                           // 35 stopDomain
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 1035}}},            // 36 createUser
	{Rule: 18, Stop: true},                                           // 37 createUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 1041}}},            // 38 alterUser
	{Rule: 19, Stop: true},                                           // 39 alterUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1047}}},            // 40 dropDomain
	{Rule: 20, Stop: true},                                           // 41 dropDomain
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1053}}},            // 42 dropUser
	{Rule: 21, Stop: true},                                           // 43 dropUser
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 1059}}},            // 44 grant
	{Rule: 22, Stop: true},                                           // 45 grant
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 1064}}},            // 46 revoke
	{Rule: 23, Stop: true},                                           // 47 revoke
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1069}}},            // 48 scopedRight
	{Rule: 24, Stop: true},                                           // 49 scopedRight
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1076}}},            // 50 showGrants
	{Rule: 25, Stop: true},                                           // 51 showGrants
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1080}}},            // 52 createToken
	{Rule: 26, Stop: true},                                           // 53 createToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1089}}},            // 54 dropToken
	{Rule: 27, Stop: true},                                           // 55 dropToken
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 1097}}},            // 56 forUser
	{Rule: 28, Stop: true},                                           // 57 forUser
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1100}}},            // 58 createSchema
	{Rule: 29, Stop: true},                                           // 59 createSchema
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1104}}},            // 60 fieldList
	{Rule: 30, Stop: true},                                           // 61 fieldList
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1118}}},            // 62 schemaField
	{Rule: 31, Stop: true},                                           // 63 schemaField
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1131}}},            // 64 fieldModifiers
	{Rule: 32, Stop: true},                                           // 65 fieldModifiers
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1150}}},            // 66 nervixType
	{Rule: 33, Stop: true},                                           // 67 nervixType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1152}}},            // 68 scalarType
	{Rule: 34, Stop: true},                                           // 69 scalarType
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1154}}},            // 70 dimension
	{Rule: 35, Stop: true},                                           // 71 dimension
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1156}}},            // 72 alterSchema
	{Rule: 36, Stop: true},                                           // 73 alterSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1191}}},            // 74 schemaOperation
	{Rule: 37, Stop: true},                                           // 75 schemaOperation
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1193}}},            // 76 createWireSchema
	{Rule: 38, Stop: true},                                           // 77 createWireSchema
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1232}}},            // 78 wireMode
	{Rule: 39, Stop: true},                                           // 79 wireMode
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1235}}},            // 80 jsonField
	{Rule: 40, Stop: true},                                           // 81 jsonField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1247}}},            // 82 fieldPlace
	{Rule: 41, Stop: true},                                           // 83 fieldPlace
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1249}}},            // 84 jsonType
	{Rule: 42, Stop: true},                                           // 85 jsonType
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1251}}},            // 86 avroField
	{Rule: 43, Stop: true},                                           // 87 avroField
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1259}}},            // 88 named
	{Rule: 44, Stop: true},                                           // 89 named
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1262}}},            // 90 avroType
	{Rule: 45, Stop: true},                                           // 91 avroType
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1264}}},            // 92 alterWireSchema
	{Rule: 46, Stop: true},                                           // 93 alterWireSchema
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1320}}},            // 94 jsonWireOperation
	{Rule: 47, Stop: true},                                           // 95 jsonWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1333}}},            // 96 avroWireOperation
	{Rule: 48, Stop: true},                                           // 97 avroWireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1356}}},            // 98 wireOperation
	{Rule: 49, Stop: true},                                           // 99 wireOperation
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1358}}},            // 100 createCodec
	{Rule: 50, Stop: true},                                           // 101 createCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1370}}},            // 102 jsonCodec
	{Rule: 51, Stop: true},                                           // 103 jsonCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1380}}},            // 104 cborCodec
	{Rule: 52, Stop: true},                                           // 105 cborCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1390}}},            // 106 avroCodec
	{Rule: 53, Stop: true},                                           // 107 avroCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1400}}},            // 108 jaqCodec
	{Rule: 54, Stop: true},                                           // 109 jaqCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1408}}},            // 110 protobufCodec
	{Rule: 55, Stop: true},                                           // 111 protobufCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1421}}},            // 112 syslogCodec
	{Rule: 56, Stop: true},                                           // 113 syslogCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1426}}},            // 114 textCodec
	{Rule: 57, Stop: true},                                           // 115 textCodec
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1445}}},            // 116 textFormat
	{Rule: 58, Stop: true},                                           // 117 textFormat
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1447}}},            // 118 codecJaq
	{Rule: 59, Stop: true},                                           // 119 codecJaq
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1460}}},            // 120 onIngestion
	{Rule: 60, Stop: true},                                           // 121 onIngestion
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1464}}},            // 122 onEmitting
	{Rule: 61, Stop: true},                                           // 123 onEmitting
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1468}}},            // 124 jaqFuel
	{Rule: 62, Stop: true},                                           // 125 jaqFuel
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1472}}},            // 126 codecEncode
	{Rule: 63, Stop: true},                                           // 127 codecEncode
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1484}}},            // 128 encodeRule
	{Rule: 64, Stop: true},                                           // 129 encodeRule
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1494}}},            // 130 fieldEncoding
	{Rule: 65, Stop: true},                                           // 131 fieldEncoding
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1496}}},            // 132 createResource
	{Rule: 66, Stop: true},                                           // 133 createResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1499}}},            // 134 dropResource
	{Rule: 67, Stop: true},                                           // 135 dropResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1505}}},            // 136 uploadResource
	{Rule: 68, Stop: true},                                           // 137 uploadResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1511}}},            // 138 rebindResource
	{Rule: 69, Stop: true},                                           // 139 rebindResource
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1544}}},            // 140 rebindUser
	{Rule: 70, Stop: true},                                           // 141 rebindUser
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1546}}},            // 142 createVhost
	{Rule: 71, Stop: true},                                           // 143 createVhost
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1559}}},            // 144 withTls
	{Rule: 72, Stop: true},                                           // 145 withTls
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1565}}},            // 146 createEndpoint
	{Rule: 73, Stop: true},                                           // 147 createEndpoint
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1582}}},            // 148 requirement
	{Rule: 74, Stop: true},                                           // 149 requirement
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1600}}},            // 150 signature
	{Rule: 75, Stop: true},                                           // 151 signature
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1606}}},            // 152 withSignaling
	{Rule: 76, Stop: true},                                           // 153 withSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1611}}},            // 154 path
	{Rule: 77, Stop: true},                                           // 155 path
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1613}}},            // 156 createSignaling
	{Rule: 78, Stop: true},                                           // 157 createSignaling
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1652}}},            // 158 signalingFormat
	{Rule: 79, Stop: true},                                           // 159 signalingFormat
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1670}}},            // 160 signalingStep
	{Rule: 80, Stop: true},                                           // 161 signalingStep
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1672}}},            // 162 capture
	{Rule: 81, Stop: true},                                           // 163 capture
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1675}}},            // 164 failJaq
	{Rule: 82, Stop: true},                                           // 165 failJaq
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1679}}},            // 166 programs
	{Rule: 83, Stop: true},                                           // 167 programs
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1687}}},            // 168 createBranch
	{Rule: 84, Stop: true},                                           // 169 createBranch
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1702}}},            // 170 partitions
	{Rule: 85, Stop: true},                                           // 171 partitions
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1705}}},            // 172 branchLimit
	{Rule: 86, Stop: true},                                           // 173 branchLimit
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1711}}},            // 174 alterBranch
	{Rule: 87, Stop: true},                                           // 175 alterBranch
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1715}}},            // 176 branchOperation
	{Rule: 88, Stop: true},                                           // 177 branchOperation
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1718}}},            // 178 createRelay
	{Rule: 89, Stop: true},                                           // 179 createRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1735}}},            // 180 materializedState
	{Rule: 90, Stop: true},                                           // 181 materializedState
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1742}}},            // 182 alterRelay
	{Rule: 91, Stop: true},                                           // 183 alterRelay
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1769}}},            // 184 relayOperation
	{Rule: 92, Stop: true},                                           // 185 relayOperation
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1771}}},            // 186 createClient
	{Rule: 93, Stop: true},                                           // 187 createClient
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1805}}},            // 188 clientType
	{Rule: 94, Stop: true},                                           // 189 clientType
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1807}}},            // 190 mount
	{Rule: 95, Stop: true},                                           // 191 mount
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1812}}},            // 192 createPlacement
	{Rule: 96, Stop: true},                                           // 193 createPlacement
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1823}}},            // 194 nodeMembers
	{Rule: 97, Stop: true},                                           // 195 nodeMembers
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1831}}},            // 196 nodeTargets
	{Rule: 98, Stop: true},                                           // 197 nodeTargets
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1839}}},            // 198 alterPlacement
	{Rule: 99, Stop: true},                                           // 199 alterPlacement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1866}}},           // 200 placementOperation
	{Rule: 100, Stop: true},                                          // 201 placementOperation
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1868}}},           // 202 createHashMap
	{Rule: 101, Stop: true},                                          // 203 createHashMap
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1879}}},           // 204 lookup
	{Rule: 102, Stop: true},                                          // 205 lookup
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1934}}},           // 206 createUdf
	{Rule: 103, Stop: true},                                          // 207 createUdf
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1936}}},           // 208 udfArgument
	{Rule: 104, Stop: true},                                          // 209 udfArgument
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1941}}},           // 210 createSubscription
	{Rule: 105, Stop: true},                                          // 211 createSubscription
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1954}}},           // 212 sampleRate
	{Rule: 106, Stop: true},                                          // 213 sampleRate
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1959}}},           // 214 deleteSubscription
	{Rule: 107, Stop: true},                                          // 215 deleteSubscription
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1963}}},           // 216 dropStatement
	{Rule: 108, Stop: true},                                          // 217 dropStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2118}}},           // 218 droppedModel
	{Rule: 109, Stop: true},                                          // 219 droppedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2120}}},           // 220 showStatement
	{Rule: 110, Stop: true},                                          // 221 showStatement
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2159}}},           // 222 showCreateDomain
	{Rule: 111, Stop: true},                                          // 223 showCreateDomain
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2229}}},           // 224 modelRef
	{Rule: 112, Stop: true},                                          // 225 modelRef
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2231}}},           // 226 describeStatement
	{Rule: 113, Stop: true},                                          // 227 describeStatement
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2293}}},           // 228 describedModel
	{Rule: 114, Stop: true},                                          // 229 describedModel
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2295}}},           // 230 branchBindings
	{Rule: 115, Stop: true},                                          // 231 branchBindings
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2309}}},           // 232 branchBinding
	{Rule: 116, Stop: true},                                          // 233 branchBinding
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2313}}},           // 234 describeTransaction
	{Rule: 117, Stop: true},                                          // 235 describeTransaction
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2324}}},           // 236 formatSelector
	{Rule: 118, Stop: true},                                          // 237 formatSelector
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2327}}},           // 238 cordonNode
	{Rule: 119, Stop: true},                                          // 239 cordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2331}}},           // 240 uncordonNode
	{Rule: 120, Stop: true},                                          // 241 uncordonNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2335}}},           // 242 drainNode
	{Rule: 121, Stop: true},                                          // 243 drainNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2339}}},           // 244 dropNode
	{Rule: 122, Stop: true},                                          // 245 dropNode
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2345}}},           // 246 rebalance
	{Rule: 123, Stop: true},                                          // 247 rebalance
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2350}}},           // 248 relocate
	{Rule: 124, Stop: true},                                          // 249 relocate
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2366}}},           // 250 relocation
	{Rule: 125, Stop: true},                                          // 251 relocation
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2384}}},           // 252 movedMember
	{Rule: 126, Stop: true},                                          // 253 movedMember
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2389}}},           // 254 members
	{Rule: 127, Stop: true},                                          // 255 members
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2397}}},           // 256 preferences
	{Rule: 128, Stop: true},                                          // 257 preferences
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2431}}},           // 258 member
	{Rule: 129, Stop: true},                                          // 259 member
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2433}}},           // 260 useDomain
	{Rule: 130, Stop: true},                                          // 261 useDomain
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2436}}},           // 262 listDomains
	{Rule: 131, Stop: true},                                          // 263 listDomains
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2439}}},           // 264 begin
	{Rule: 132, Stop: true},                                          // 265 begin
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2441}}},           // 266 commit
	{Rule: 133, Stop: true},                                          // 267 commit
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2443}}},           // 268 revert
	{Rule: 134, Stop: true},                                          // 269 revert
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2445}}},           // 270 attachTransaction
	{Rule: 135, Stop: true},                                          // 271 attachTransaction
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2449}}},           // 272 backup
	{Rule: 136, Stop: true},                                          // 273 backup
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2499}}},           // 274 restore
	{Rule: 137, Stop: true},                                          // 275 restore
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2503}}},           // 276 restoreOptions
	{Rule: 138, Stop: true},                                          // 277 restoreOptions
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2512}}},           // 278 expr
	{Rule: 139, Stop: true},                                          // 279 expr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2532}}},           // 280 term
	{Rule: 140, Stop: true},                                          // 281 term
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2600}}},           // 282 comparison
	{Rule: 141, Stop: true},                                          // 283 comparison
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2613}}},           // 284 primary
	{Rule: 142, Stop: true},                                          // 285 primary
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2615}}},           // 286 literal
	{Rule: 143, Stop: true},                                          // 287 literal
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2617}}},           // 288 udfCall
	{Rule: 144, Stop: true},                                          // 289 udfCall
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2624}}},           // 290 call
	{Rule: 145, Stop: true},                                          // 291 call
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2655}}},           // 292 nestedType
	{Rule: 146, Stop: true},                                          // 293 nestedType
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2657}}},           // 294 functionName
	{Rule: 147, Stop: true},                                          // 295 functionName
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2670}}},           // 296 arguments
	{Rule: 148, Stop: true},                                          // 297 arguments
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2672}}},           // 298 array
	{Rule: 149, Stop: true},                                          // 299 array
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2686}}},           // 300 ifExpr
	{Rule: 150, Stop: true},                                          // 301 ifExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2694}}},           // 302 caseExpr
	{Rule: 151, Stop: true},                                          // 303 caseExpr
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2709}}},           // 304 caseOperand
	{Rule: 152, Stop: true},                                          // 305 caseOperand
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2711}}},           // 306 whenArm
	{Rule: 153, Stop: true},                                          // 307 whenArm
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2722}}},           // 308 fieldRef
	{Rule: 154, Stop: true},                                          // 309 fieldRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2724}}},           // 310 stateRef
	{Rule: 155, Stop: true},                                          // 311 stateRef
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2730}}},           // 312 fieldName
	{Rule: 156, Stop: true},                                          // 313 fieldName
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2732}}},           // 314 scope
	{Rule: 157, Stop: true},                                          // 315 scope
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2734}}},           // 316 castType
	{Rule: 158, Stop: true},                                          // 317 castType
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2736}}},           // 318 ifNotExists
	{Rule: 159, Stop: true},                                          // 319 ifNotExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2740}}},           // 320 ifExists
	{Rule: 160, Stop: true},                                          // 321 ifExists
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2743}}},           // 322 orReplace
	{Rule: 161, Stop: true},                                          // 323 orReplace
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2746}}},           // 324 attachment
	{Rule: 162, Stop: true},                                          // 325 attachment
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2748}}},           // 326 count
	{Rule: 163, Stop: true},                                          // 327 count
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2750}}},           // 328 unsigned
	{Rule: 164, Stop: true},                                          // 329 unsigned
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2752}}},           // 330 duration
	{Rule: 165, Stop: true},                                          // 331 duration
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2755}}},           // 332 durationUnit
	{Rule: 166, Stop: true},                                          // 333 durationUnit
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2757}}},           // 334 byteSize
	{Rule: 167, Stop: true},                                          // 335 byteSize
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2760}}},           // 336 byteUnit
	{Rule: 168, Stop: true},                                          // 337 byteUnit
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2764}}},           // 338 externalName
	{Rule: 169, Stop: true},                                          // 339 externalName
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2766}}},           // 340 literalValue
	{Rule: 170, Stop: true},                                          // 341 literalValue
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2768}}},           // 342 resourceBinding
	{Rule: 171, Stop: true},                                          // 343 resourceBinding
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2773}}},           // 344 versionSelector
	{Rule: 172, Stop: true},                                          // 345 versionSelector
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2788}}},           // 346 hostName
	{Rule: 173, Stop: true},                                          // 347 hostName
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2790}}},           // 348 hostLabel
	{Rule: 174, Stop: true},                                          // 349 hostLabel
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2807}}},           // 350 hostAtom
	{Rule: 175, Stop: true},                                          // 351 hostAtom
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2809}}},           // 352 configBlock
	{Rule: 176, Stop: true},                                          // 353 configBlock
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2826}}},           // 354 configEntry
	{Rule: 177, Stop: true},                                          // 355 configEntry
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2833}}},           // 356 configValue
	{Rule: 178, Stop: true},                                          // 357 configValue
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2835}}},           // 358 inputs
	{Rule: 179, Stop: true},                                          // 359 inputs
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2846}}},           // 360 input
	{Rule: 180, Stop: true},                                          // 361 input
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2850}}},           // 362 collect
	{Rule: 181, Stop: true},                                          // 363 collect
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2859}}},           // 364 filter
	{Rule: 182, Stop: true},                                          // 365 filter
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2862}}},           // 366 whereClause
	{Rule: 183, Stop: true},                                          // 367 whereClause
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2869}}},           // 368 branching
	{Rule: 184, Stop: true},                                          // 369 branching
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2871}}},           // 370 stateDependency
	{Rule: 185, Stop: true},                                          // 371 stateDependency
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2894}}},           // 372 statePolicy
	{Rule: 186, Stop: true},                                          // 373 statePolicy
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2898}}},           // 374 defaultSet
	{Rule: 187, Stop: true},                                          // 375 defaultSet
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2904}}},           // 376 construction
	{Rule: 188, Stop: true},                                          // 377 construction
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2915}}},           // 378 inherit
	{Rule: 189, Stop: true},                                          // 379 inherit
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2938}}},           // 380 inheritItem
	{Rule: 190, Stop: true},                                          // 381 inheritItem
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2943}}},           // 382 setClause
	{Rule: 191, Stop: true},                                          // 383 setClause
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2952}}},           // 384 assignment
	{Rule: 192, Stop: true},                                          // 385 assignment
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2960}}},           // 386 setTarget
	{Rule: 193, Stop: true},                                          // 387 setTarget
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2962}}},           // 388 invokeClause
	{Rule: 194, Stop: true},                                          // 389 invokeClause
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2971}}},           // 390 invocation
	{Rule: 195, Stop: true},                                          // 391 invocation
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2976}}},           // 392 flush
	{Rule: 196, Stop: true},                                          // 393 flush
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2987}}},           // 394 retry
	{Rule: 197, Stop: true},                                          // 395 retry
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2994}}},           // 396 ackTimeout
	{Rule: 198, Stop: true},                                          // 397 ackTimeout
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 3000}}},           // 398 ackWindow
	{Rule: 199, Stop: true},                                          // 399 ackWindow
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 3002}}},           // 400 parallel
	{Rule: 200, Stop: true},                                          // 401 parallel
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3007}}},           // 402 messageError
	{Rule: 201, Stop: true},                                          // 403 messageError
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 3026}}},           // 404 errorSet
	{Rule: 202, Stop: true},                                          // 405 errorSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 3030}}},           // 406 generalError
	{Rule: 203, Stop: true},                                          // 407 generalError
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3038}}},           // 408 route
	{Rule: 204, Stop: true},                                          // 409 route
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3047}}},           // 410 into
	{Rule: 205, Stop: true},                                          // 411 into
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3055}}},           // 412 entryRoute
	{Rule: 206, Stop: true},                                          // 413 entryRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3082}}},           // 414 entryBranch
	{Rule: 207, Stop: true},                                          // 415 entryBranch
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3088}}},           // 416 branchSet
	{Rule: 208, Stop: true},                                          // 417 branchSet
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3096}}},           // 418 setRoute
	{Rule: 209, Stop: true},                                          // 419 setRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3111}}},           // 420 windowRoute
	{Rule: 210, Stop: true},                                          // 421 windowRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3129}}},           // 422 wasmRoute
	{Rule: 211, Stop: true},                                          // 423 wasmRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3140}}},           // 424 addedRoute
	{Rule: 212, Stop: true},                                          // 425 addedRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3149}}},           // 426 addedEntryRoute
	{Rule: 213, Stop: true},                                          // 427 addedEntryRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3161}}},           // 428 addedSetRoute
	{Rule: 214, Stop: true},                                          // 429 addedSetRoute
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3173}}},           // 430 createReingestor
	{Rule: 215, Stop: true},                                          // 431 createReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3191}}},           // 432 alterReingestor
	{Rule: 216, Stop: true},                                          // 433 alterReingestor
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3205}}},           // 434 reingestorOperation
	{Rule: 217, Stop: true},                                          // 435 reingestorOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3235}}},           // 436 nodeOperation
	{Rule: 218, Stop: true},                                          // 437 nodeOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3261}}},           // 438 inputOperation
	{Rule: 219, Stop: true},                                          // 439 inputOperation
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3263}}},           // 440 createJunction
	{Rule: 220, Stop: true},                                          // 441 createJunction
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3288}}},           // 442 unnest
	{Rule: 221, Stop: true},                                          // 443 unnest
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3297}}},           // 444 unnestedList
	{Rule: 222, Stop: true},                                          // 445 unnestedList
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3318}}},           // 446 selection
	{Rule: 223, Stop: true},                                          // 447 selection
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3320}}},           // 448 sortKey
	{Rule: 224, Stop: true},                                          // 449 sortKey
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3324}}},           // 450 createDeduplicator
	{Rule: 225, Stop: true},                                          // 451 createDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3347}}},           // 452 deduplicateOn
	{Rule: 226, Stop: true},                                          // 453 deduplicateOn
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3357}}},           // 454 maxTime
	{Rule: 227, Stop: true},                                          // 455 maxTime
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3361}}},           // 456 createReorderer
	{Rule: 228, Stop: true},                                          // 457 createReorderer
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3384}}},           // 458 orderBy
	{Rule: 229, Stop: true},                                          // 459 orderBy
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3399}}},           // 460 processorOperation
	{Rule: 230, Stop: true},                                          // 461 processorOperation
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3401}}},           // 462 alterJunction
	{Rule: 231, Stop: true},                                          // 463 alterJunction
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3411}}},           // 464 alterDeduplicator
	{Rule: 232, Stop: true},                                          // 465 alterDeduplicator
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3426}}},           // 466 deduplicatorOperation
	{Rule: 233, Stop: true},                                          // 467 deduplicatorOperation
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3428}}},           // 468 alterReorderer
	{Rule: 234, Stop: true},                                          // 469 alterReorderer
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3443}}},           // 470 reordererOperation
	{Rule: 235, Stop: true},                                          // 471 reordererOperation
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3445}}},           // 472 createWindow
	{Rule: 236, Stop: true},                                          // 473 createWindow
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3481}}},           // 474 windowExtent
	{Rule: 237, Stop: true},                                          // 475 windowExtent
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3495}}},           // 476 windowCalendar
	{Rule: 238, Stop: true},                                          // 477 windowCalendar
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3505}}},           // 478 windowStep
	{Rule: 239, Stop: true},                                          // 479 windowStep
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3508}}},           // 480 windowAlignment
	{Rule: 240, Stop: true},                                          // 481 windowAlignment
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3517}}},           // 482 windowOffset
	{Rule: 241, Stop: true},                                          // 483 windowOffset
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3520}}},           // 484 windowLateness
	{Rule: 242, Stop: true},                                          // 485 windowLateness
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3523}}},           // 486 windowSession
	{Rule: 243, Stop: true},                                          // 487 windowSession
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3531}}},           // 488 sessionWidth
	{Rule: 244, Stop: true},                                          // 489 sessionWidth
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3534}}},           // 490 latestBy
	{Rule: 245, Stop: true},                                          // 491 latestBy
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3547}}},           // 492 deleteWhen
	{Rule: 246, Stop: true},                                          // 493 deleteWhen
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3551}}},           // 494 groupBy
	{Rule: 247, Stop: true},                                          // 495 groupBy
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3561}}},           // 496 emitEach
	{Rule: 248, Stop: true},                                          // 497 emitEach
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3567}}},           // 498 groupTtl
	{Rule: 249, Stop: true},                                          // 499 groupTtl
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3570}}},           // 500 timestampAtEnd
	{Rule: 250, Stop: true},                                          // 501 timestampAtEnd
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3574}}},           // 502 ranking
	{Rule: 251, Stop: true},                                          // 503 ranking
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3593}}},           // 504 rankingKey
	{Rule: 252, Stop: true},                                          // 505 rankingKey
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3605}}},           // 506 windowBounds
	{Rule: 253, Stop: true},                                          // 507 windowBounds
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3607}}},           // 508 messageBound
	{Rule: 254, Stop: true},                                          // 509 messageBound
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3610}}},           // 510 durationBound
	{Rule: 255, Stop: true},                                          // 511 durationBound
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3614}}},           // 512 createCorrelator
	{Rule: 256, Stop: true},                                          // 513 createCorrelator
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3651}}},           // 514 timeoutAction
	{Rule: 257, Stop: true},                                          // 515 timeoutAction
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3653}}},           // 516 createJoin
	{Rule: 258, Stop: true},                                          // 517 createJoin
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3684}}},           // 518 joinMatch
	{Rule: 259, Stop: true},                                          // 519 joinMatch
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3725}}},           // 520 maxLag
	{Rule: 260, Stop: true},                                          // 521 maxLag
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3729}}},           // 522 idle
	{Rule: 261, Stop: true},                                          // 523 idle
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3735}}},           // 524 lookupTarget
	{Rule: 262, Stop: true},                                          // 525 lookupTarget
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3737}}},           // 526 postgresLookup
	{Rule: 263, Stop: true},                                          // 527 postgresLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3756}}},           // 528 redisLookup
	{Rule: 264, Stop: true},                                          // 529 redisLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3761}}},           // 530 httpLookup
	{Rule: 265, Stop: true},                                          // 531 httpLookup
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3774}}},           // 532 requestBody
	{Rule: 266, Stop: true},                                          // 533 requestBody
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3777}}},           // 534 requestLimit
	{Rule: 267, Stop: true},                                          // 535 requestLimit
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3781}}},           // 536 cache
	{Rule: 268, Stop: true},                                          // 537 cache
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3784}}},           // 538 createInferencer
	{Rule: 269, Stop: true},                                          // 539 createInferencer
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3838}}},           // 540 tensorInput
	{Rule: 270, Stop: true},                                          // 541 tensorInput
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3842}}},           // 542 tensorDeclaration
	{Rule: 271, Stop: true},                                          // 543 tensorDeclaration
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3864}}},           // 544 tensorDimension
	{Rule: 272, Stop: true},                                          // 545 tensorDimension
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3866}}},           // 546 createWasm
	{Rule: 273, Stop: true},                                          // 547 createWasm
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3910}}},           // 548 guestFuel
	{Rule: 274, Stop: true},                                          // 549 guestFuel
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3914}}},           // 550 guestMemory
	{Rule: 275, Stop: true},                                          // 551 guestMemory
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3918}}},           // 552 resetWasm
	{Rule: 276, Stop: true},                                          // 553 resetWasm
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3947}}},           // 554 branchValue
	{Rule: 277, Stop: true},                                          // 555 branchValue
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3954}}},           // 556 signedLiteral
	{Rule: 278, Stop: true},                                          // 557 signedLiteral
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3956}}},           // 558 number
	{Rule: 279, Stop: true},                                          // 559 number
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3958}}},           // 560 createGenerator
	{Rule: 280, Stop: true},                                          // 561 createGenerator
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3974}}},           // 562 alterGenerator
	{Rule: 281, Stop: true},                                          // 563 alterGenerator
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4000}}},           // 564 generatorOperation
	{Rule: 282, Stop: true},                                          // 565 generatorOperation
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4003}}},           // 566 createIngestor
	{Rule: 283, Stop: true},                                          // 567 createIngestor
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4023}}},           // 568 ingestError
	{Rule: 284, Stop: true},                                          // 569 ingestError
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4031}}},           // 570 generalRoute
	{Rule: 285, Stop: true},                                          // 571 generalRoute
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4061}}},           // 572 ingestOrigin
	{Rule: 286, Stop: true},                                          // 573 ingestOrigin
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4063}}},           // 574 decoding
	{Rule: 287, Stop: true},                                          // 575 decoding
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4101}}},           // 576 placedField
	{Rule: 288, Stop: true},                                          // 577 placedField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4118}}},           // 578 decodedField
	{Rule: 289, Stop: true},                                          // 579 decodedField
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4130}}},           // 580 fieldOption
	{Rule: 290, Stop: true},                                          // 581 fieldOption
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4132}}},           // 582 timestamp
	{Rule: 291, Stop: true},                                          // 583 timestamp
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4159}}},           // 584 ingestSource
	{Rule: 292, Stop: true},                                          // 585 ingestSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4161}}},           // 586 kafkaSource
	{Rule: 293, Stop: true},                                          // 587 kafkaSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4185}}},           // 588 tombstoneRule
	{Rule: 294, Stop: true},                                          // 589 tombstoneRule
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4193}}},           // 590 kafkaOffset
	{Rule: 295, Stop: true},                                          // 591 kafkaOffset
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4195}}},           // 592 natsSource
	{Rule: 296, Stop: true},                                          // 593 natsSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4209}}},           // 594 endpointSource
	{Rule: 297, Stop: true},                                          // 595 endpointSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4215}}},           // 596 pathSource
	{Rule: 298, Stop: true},                                          // 597 pathSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4236}}},           // 598 endpointMode
	{Rule: 299, Stop: true},                                          // 599 endpointMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4238}}},           // 600 httpSource
	{Rule: 300, Stop: true},                                          // 601 httpSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4248}}},           // 602 nextPage
	{Rule: 301, Stop: true},                                          // 603 nextPage
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4259}}},           // 604 pollCursor
	{Rule: 302, Stop: true},                                          // 605 pollCursor
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4265}}},           // 606 prometheusSource
	{Rule: 303, Stop: true},                                          // 607 prometheusSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4272}}},           // 608 pulsarSource
	{Rule: 304, Stop: true},                                          // 609 pulsarSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4285}}},           // 610 rabbitmqSource
	{Rule: 305, Stop: true},                                          // 611 rabbitmqSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4296}}},           // 612 sqsSource
	{Rule: 306, Stop: true},                                          // 613 sqsSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4307}}},           // 614 redisSource
	{Rule: 307, Stop: true},                                          // 615 redisSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4316}}},           // 616 jetStreamSource
	{Rule: 308, Stop: true},                                          // 617 jetStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4334}}},           // 618 redisStreamSource
	{Rule: 309, Stop: true},                                          // 619 redisStreamSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4351}}},           // 620 postgresSource
	{Rule: 310, Stop: true},                                          // 621 postgresSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4365}}},           // 622 filesSource
	{Rule: 311, Stop: true},                                          // 623 filesSource
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4383}}},           // 624 fileMatch
	{Rule: 312, Stop: true},                                          // 625 fileMatch
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4386}}},           // 626 listEvery
	{Rule: 313, Stop: true},                                          // 627 listEvery
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4389}}},           // 628 timeOrder
	{Rule: 314, Stop: true},                                          // 629 timeOrder
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4393}}},           // 630 skipChanged
	{Rule: 315, Stop: true},                                          // 631 skipChanged
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4397}}},           // 632 payloadField
	{Rule: 316, Stop: true},                                          // 633 payloadField
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4400}}},           // 634 mqttSource
	{Rule: 317, Stop: true},                                          // 635 mqttSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4429}}},           // 636 zeromqSource
	{Rule: 318, Stop: true},                                          // 637 zeromqSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4435}}},           // 638 websocketsSource
	{Rule: 319, Stop: true},                                          // 639 websocketsSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4441}}},           // 640 syslogSource
	{Rule: 320, Stop: true},                                          // 641 syslogSource
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4447}}},           // 642 clientSource
	{Rule: 321, Stop: true},                                          // 643 clientSource
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4457}}},           // 644 fieldsSource
	{Rule: 322, Stop: true},                                          // 645 fieldsSource
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4466}}},           // 646 requiredUsers
	{Rule: 323, Stop: true},                                          // 647 requiredUsers
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4476}}},           // 648 instances
	{Rule: 324, Stop: true},                                          // 649 instances
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4482}}},           // 650 logMode
	{Rule: 325, Stop: true},                                          // 651 logMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4486}}},           // 652 queueMode
	{Rule: 326, Stop: true},                                          // 653 queueMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4492}}},           // 654 mqttMode
	{Rule: 327, Stop: true},                                          // 655 mqttMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4494}}},           // 656 ackParallel
	{Rule: 328, Stop: true},                                          // 657 ackParallel
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4507}}},           // 658 batchTimeout
	{Rule: 329, Stop: true},                                          // 659 batchTimeout
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4511}}},           // 660 ackSequential
	{Rule: 330, Stop: true},                                          // 661 ackSequential
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4519}}},           // 662 noAckParallel
	{Rule: 331, Stop: true},                                          // 663 noAckParallel
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4523}}},           // 664 noAckSequential
	{Rule: 332, Stop: true},                                          // 665 noAckSequential
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4530}}},           // 666 noAck
	{Rule: 333, Stop: true},                                          // 667 noAck
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4532}}},           // 668 quiesce
	{Rule: 334, Stop: true},                                          // 669 quiesce
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4552}}},           // 670 quiesceMode
	{Rule: 335, Stop: true},                                          // 671 quiesceMode
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4576}}},           // 672 ingestorEntity
	{Rule: 336, Stop: true},                                          // 673 ingestorEntity
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4579}}},           // 674 alterIngestor
	{Rule: 337, Stop: true},                                          // 675 alterIngestor
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4629}}},           // 676 ingestorOperation
	{Rule: 338, Stop: true},                                          // 677 ingestorOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4631}}},           // 678 rewindIngestor
	{Rule: 339, Stop: true},                                          // 679 rewindIngestor
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4638}}},           // 680 resetDropped
	{Rule: 340, Stop: true},                                          // 681 resetDropped
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4642}}},           // 682 createEmitter
	{Rule: 341, Stop: true},                                          // 683 createEmitter
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4666}}},           // 684 perPartition
	{Rule: 342, Stop: true},                                          // 685 perPartition
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4702}}},           // 686 emitTarget
	{Rule: 343, Stop: true},                                          // 687 emitTarget
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4704}}},           // 688 emitEncoding
	{Rule: 344, Stop: true},                                          // 689 emitEncoding
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4726}}},           // 690 codecSink
	{Rule: 345, Stop: true},                                          // 691 codecSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4728}}},           // 692 kafkaSink
	{Rule: 346, Stop: true},                                          // 693 kafkaSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4739}}},           // 694 exactlyOnce
	{Rule: 347, Stop: true},                                          // 695 exactlyOnce
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4745}}},           // 696 natsSink
	{Rule: 348, Stop: true},                                          // 697 natsSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4752}}},           // 698 pulsarSink
	{Rule: 349, Stop: true},                                          // 699 pulsarSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4760}}},           // 700 rabbitmqSink
	{Rule: 350, Stop: true},                                          // 701 rabbitmqSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4768}}},           // 702 redisSink
	{Rule: 351, Stop: true},                                          // 703 redisSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4777}}},           // 704 redisStreamSink
	{Rule: 352, Stop: true},                                          // 705 redisStreamSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4794}}},           // 706 mqttSink
	{Rule: 353, Stop: true},                                          // 707 mqttSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4802}}},           // 708 zeromqSink
	{Rule: 354, Stop: true},                                          // 709 zeromqSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4808}}},           // 710 sqsSink
	{Rule: 355, Stop: true},                                          // 711 sqsSink
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4818}}},           // 712 fifoGroup
	{Rule: 356, Stop: true},                                          // 713 fifoGroup
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4825}}},           // 714 sqsSinkMode
	{Rule: 357, Stop: true},                                          // 715 sqsSinkMode
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4842}}},           // 716 sqsQueue
	{Rule: 358, Stop: true},                                          // 717 sqsQueue
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4844}}},           // 718 sentrySink
	{Rule: 359, Stop: true},                                          // 719 sentrySink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4850}}},           // 720 syslogSink
	{Rule: 360, Stop: true},                                          // 721 syslogSink
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4856}}},           // 722 noAckMode
	{Rule: 361, Stop: true},                                          // 723 noAckMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4860}}},           // 724 ackMode
	{Rule: 362, Stop: true},                                          // 725 ackMode
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4872}}},           // 726 brokerMode
	{Rule: 363, Stop: true},                                          // 727 brokerMode
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4874}}},           // 728 mqttSinkMode
	{Rule: 364, Stop: true},                                          // 729 mqttSinkMode
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4883}}},           // 730 natsSinkMode
	{Rule: 365, Stop: true},                                          // 731 natsSinkMode
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4891}}},           // 732 rowSink
	{Rule: 366, Stop: true},                                          // 733 rowSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4893}}},           // 734 clickhouseSink
	{Rule: 367, Stop: true},                                          // 735 clickhouseSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4905}}},           // 736 postgresSink
	{Rule: 368, Stop: true},                                          // 737 postgresSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4925}}},           // 738 mysqlSink
	{Rule: 369, Stop: true},                                          // 739 mysqlSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4942}}},           // 740 mongodbSink
	{Rule: 370, Stop: true},                                          // 741 mongodbSink
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4961}}},           // 742 icebergSink
	{Rule: 371, Stop: true},                                          // 743 icebergSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4976}}},           // 744 conflictAction
	{Rule: 372, Stop: true},                                          // 745 conflictAction
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4989}}},           // 746 conflictDelete
	{Rule: 373, Stop: true},                                          // 747 conflictDelete
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4994}}},           // 748 parquetSink
	{Rule: 374, Stop: true},                                          // 749 parquetSink
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5007}}},           // 750 linesSink
	{Rule: 375, Stop: true},                                          // 751 linesSink
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5020}}},           // 752 objectPlace
	{Rule: 376, Stop: true},                                          // 753 objectPlace
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5026}}},           // 754 partitionBy
	{Rule: 377, Stop: true},                                          // 755 partitionBy
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5042}}},           // 756 compression
	{Rule: 378, Stop: true},                                          // 757 compression
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5045}}},           // 758 valuesMap
	{Rule: 379, Stop: true},                                          // 759 valuesMap
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5060}}},           // 760 valueItem
	{Rule: 380, Stop: true},                                          // 761 valueItem
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5064}}},           // 762 conflictTarget
	{Rule: 381, Stop: true},                                          // 763 conflictTarget
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 5078}}},           // 764 maxBatch
	{Rule: 382, Stop: true},                                          // 765 maxBatch
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 5083}}},           // 766 commitPolicy
	{Rule: 383, Stop: true},                                          // 767 commitPolicy
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 5090}}},           // 768 httpSink
	{Rule: 384, Stop: true},                                          // 769 httpSink
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5101}}},           // 770 method
	{Rule: 385, Stop: true},                                          // 771 method
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5104}}},           // 772 requestMode
	{Rule: 386, Stop: true},                                          // 773 requestMode
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5108}}},           // 774 clientSink
	{Rule: 387, Stop: true},                                          // 775 clientSink
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5118}}},           // 776 derivedSink
	{Rule: 388, Stop: true},                                          // 777 derivedSink
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5126}}},           // 778 clientBatch
	{Rule: 389, Stop: true},                                          // 779 clientBatch
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5134}}},           // 780 alterEmitter
	{Rule: 390, Stop: true},                                          // 781 alterEmitter
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 5176}}},           // 782 emitterOperation
	{Rule: 391, Stop: true},                                          // 783 emitterOperation
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 5183}}},           // 784 anySinkMode
	{Rule: 392, Stop: true},                                          // 785 anySinkMode
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 5185}}},           // 786 word
	{Rule: 393, Stop: true},                                          // 787 word
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 5187}}},           // 788 name
	{Rule: 394, Stop: true},                                          // 789 name
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 5189}}},           // 790 relayName
	{Rule: 395, Stop: true},                                          // 791 relayName
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 5191}}},           // 792 ident
	{Rule: 396, Stop: true},                                          // 793 ident
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 5193}}},           // 794 instantWord
	{Rule: 397, Stop: true},                                          // 795 instantWord
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 5195}}},           // 796 freshName
	{Rule: 398, Stop: true},                                          // 797 freshName
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 5197}}},           // 798 freshRelay
	{Rule: 399, Stop: true},                                          // 799 freshRelay
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 5199}}},           // 800 freshField
	{Rule: 400, Stop: true},                                          // 801 freshField
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 5201}}},           // 802 field
	{Rule: 401, Stop: true},                                          // 803 field
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 5203}}},           // 804 schemaRef
	{Rule: 402, Stop: true},                                          // 805 schemaRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 5205}}},           // 806 jsonWireSchemaRef
	{Rule: 403, Stop: true},                                          // 807 jsonWireSchemaRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 5207}}},           // 808 cborWireSchemaRef
	{Rule: 404, Stop: true},                                          // 809 cborWireSchemaRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 5209}}},           // 810 avroWireSchemaRef
	{Rule: 405, Stop: true},                                          // 811 avroWireSchemaRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 5211}}},           // 812 codecRef
	{Rule: 406, Stop: true},                                          // 813 codecRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 5213}}},           // 814 resourceRef
	{Rule: 407, Stop: true},                                          // 815 resourceRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 5215}}},           // 816 clientRef
	{Rule: 408, Stop: true},                                          // 817 clientRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 5217}}},           // 818 vhostRef
	{Rule: 409, Stop: true},                                          // 819 vhostRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 5219}}},           // 820 endpointRef
	{Rule: 410, Stop: true},                                          // 821 endpointRef
	{Rule: 411, Edges: []Edge{{Kind: Step, Target: 5221}}},           // 822 signalingRef
	{Rule: 411, Stop: true},                                          // 823 signalingRef
	{Rule: 412, Edges: []Edge{{Kind: Step, Target: 5223}}},           // 824 branchRef
	{Rule: 412, Stop: true},                                          // 825 branchRef
	{Rule: 413, Edges: []Edge{{Kind: Step, Target: 5225}}},           // 826 relayRef
	{Rule: 413, Stop: true},                                          // 827 relayRef
	{Rule: 414, Edges: []Edge{{Kind: Step, Target: 5227}}},           // 828 ingestorRef
	{Rule: 414, Stop: true},                                          // 829 ingestorRef
	{Rule: 415, Edges: []Edge{{Kind: Step, Target: 5229}}},           // 830 reingestorRef
	{Rule: 415, Stop: true},                                          // 831 reingestorRef
	{Rule: 416, Edges: []Edge{{Kind: Step, Target: 5231}}},           // 832 junctionRef
	{Rule: 416, Stop: true},                                          // 833 junctionRef
	{Rule: 417, Edges: []Edge{{Kind: Step, Target: 5233}}},           // 834 deduplicatorRef
	{Rule: 417, Stop: true},                                          // 835 deduplicatorRef
	{Rule: 418, Edges: []Edge{{Kind: Step, Target: 5235}}},           // 836 reordererRef
	{Rule: 418, Stop: true},                                          // 837 reordererRef
	{Rule: 419, Edges: []Edge{{Kind: Step, Target: 5237}}},           // 838 windowRef
	{Rule: 419, Stop: true},                                          // 839 windowRef
	{Rule: 420, Edges: []Edge{{Kind: Step, Target: 5239}}},           // 840 correlatorRef
	{Rule: 420, Stop: true},                                          // 841 correlatorRef
	{Rule: 421, Edges: []Edge{{Kind: Step, Target: 5241}}},           // 842 joinRef
	{Rule: 421, Stop: true},                                          // 843 joinRef
	{Rule: 422, Edges: []Edge{{Kind: Step, Target: 5243}}},           // 844 inferencerRef
	{Rule: 422, Stop: true},                                          // 845 inferencerRef
	{Rule: 423, Edges: []Edge{{Kind: Step, Target: 5245}}},           // 846 wasmRef
	{Rule: 423, Stop: true},                                          // 847 wasmRef
	{Rule: 424, Edges: []Edge{{Kind: Step, Target: 5247}}},           // 848 generatorRef
	{Rule: 424, Stop: true},                                          // 849 generatorRef
	{Rule: 425, Edges: []Edge{{Kind: Step, Target: 5249}}},           // 850 emitterRef
	{Rule: 425, Stop: true},                                          // 851 emitterRef
	{Rule: 426, Edges: []Edge{{Kind: Step, Target: 5251}}},           // 852 placementRef
	{Rule: 426, Stop: true},                                          // 853 placementRef
	{Rule: 427, Edges: []Edge{{Kind: Step, Target: 5253}}},           // 854 hashMapRef
	{Rule: 427, Stop: true},                                          // 855 hashMapRef
	{Rule: 428, Edges: []Edge{{Kind: Step, Target: 5255}}},           // 856 udfRef
	{Rule: 428, Stop: true},                                          // 857 udfRef
	{Rule: 429, Edges: []Edge{{Kind: Step, Target: 5257}}},           // 858 nodeMember
	{Rule: 429, Stop: true},                                          // 859 nodeMember
	{Rule: 430, Edges: []Edge{{Kind: Step, Target: 5259}}},           // 860 domainRef
	{Rule: 430, Stop: true},                                          // 861 domainRef
	{Rule: 431, Edges: []Edge{{Kind: Step, Target: 5261}}},           // 862 userRef
	{Rule: 431, Stop: true},                                          // 863 userRef
	{Rule: 432, Edges: []Edge{{Kind: Step, Target: 5263}}},           // 864 tokenRef
	{Rule: 432, Stop: true},                                          // 865 tokenRef
	{Rule: 433, Edges: []Edge{{Kind: Step, Target: 5265}}},           // 866 subscriptionRef
	{Rule: 433, Stop: true},                                          // 867 subscriptionRef
	{Rule: 434, Edges: []Edge{{Kind: Step, Target: 5267}}},           // 868 nodeRef
	{Rule: 434, Stop: true},                                          // 869 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 871, Callee: 2}}},   // 870 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 872, Set: 0}}},    // 871 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 872 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 874, Callee: 139}}}, // 873 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 875, Set: 0}}},    // 874 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 875 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 3}}},   // 876 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 6}}},   // 877 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 108}}}, // 878 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 110}}}, // 879 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 113}}}, // 880 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 13}}},  // 881 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 17}}},  // 882 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 130}}}, // 883 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 131}}}, // 884 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 132}}}, // 885 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 133}}}, // 886 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 134}}}, // 887 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 107}}}, // 888 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 135}}}, // 889 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 68}}},  // 890 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 69}}},  // 891 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 276}}}, // 892 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 340}}}, // 893 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 339}}}, // 894 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 102}}}, // 895 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 119}}}, // 896 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 120}}}, // 897 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 121}}}, // 898 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 124}}}, // 899 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 123}}}, // 900 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 136}}}, // 901 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 137}}}, // 902 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 22}}},  // 903 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 906, Callee: 23}}},  // 904 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 876}, {Kind: Step, Target: 877}, {Kind: Step, Target: 878}, {Kind: Step, Target: 879}, {Kind: Step, Target: 880}, {Kind: Step, Target: 881}, {Kind: Step, Target: 882}, {Kind: Step, Target: 883}, {Kind: Step, Target: 884}, {Kind: Step, Target: 885}, {Kind: Step, Target: 886}, {Kind: Step, Target: 887}, {Kind: Step, Target: 888}, {Kind: Step, Target: 889}, {Kind: Step, Target: 890}, {Kind: Step, Target: 891}, {Kind: Step, Target: 892}, {Kind: Step, Target: 893}, {Kind: Step, Target: 894}, {Kind: Step, Target: 895}, {Kind: Step, Target: 896}, {Kind: Step, Target: 897}, {Kind: Step, Target: 898}, {Kind: Step, Target: 899}, {Kind: Step, Target: 900}, {Kind: Step, Target: 901}, {Kind: Step, Target: 902}, {Kind: Step, Target: 903}, {Kind: Step, Target: 904}}}, // 905 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 906 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 915, Set: 1}}},                                             // 907 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 911, Callee: 159}}},                                          // 908 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 911, Callee: 161}}},                                          // 909 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 908}, {Kind: Step, Target: 909}, {Kind: Step, Target: 911}}}, // 910 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 912}}},                                                       // 911 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 916, Callee: 4}}},                                            // 912 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 916, Callee: 105}}},                                          // 913 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 916, Callee: 26}}},                                           // 914 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 910}, {Kind: Step, Target: 913}, {Kind: Step, Target: 914}}}, // 915 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 916 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 7}}},                                            // 917 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 18}}},                                           // 918 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 29}}},                                           // 919 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 38}}},                                           // 920 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 50}}},                                           // 921 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 93}}},                                           // 922 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 71}}},                                           // 923 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 73}}},                                           // 924 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 78}}},                                           // 925 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 84}}},                                           // 926 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 89}}},                                           // 927 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 283}}},                                          // 928 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 931, Callee: 162}}},                                          // 929 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 929}, {Kind: Step, Target: 931}}},                            // 930 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 932}}},                                                       // 931 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 5}}},                                            // 932 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 280}}},                                          // 933 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 66}}},                                           // 934 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 96}}},                                           // 935 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 101}}},                                          // 936 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 939, Callee: 103}}},                                          // 937 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 917}, {Kind: Step, Target: 918}, {Kind: Step, Target: 919}, {Kind: Step, Target: 920}, {Kind: Step, Target: 921}, {Kind: Step, Target: 922}, {Kind: Step, Target: 923}, {Kind: Step, Target: 924}, {Kind: Step, Target: 925}, {Kind: Step, Target: 926}, {Kind: Step, Target: 927}, {Kind: Step, Target: 928}, {Kind: Step, Target: 930}, {Kind: Step, Target: 933}, {Kind: Step, Target: 934}, {Kind: Step, Target: 935}, {Kind: Step, Target: 936}, {Kind: Step, Target: 937}}}, // 938 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 939 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 951, Callee: 215}}}, // 940 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 951, Callee: 220}}}, // 941 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 951, Callee: 225}}}, // 942 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 951, Callee: 228}}}, // 943 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 951, Callee: 236}}}, // 944 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 951, Callee: 256}}}, // 945 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 951, Callee: 258}}}, // 946 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 951, Callee: 269}}}, // 947 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 951, Callee: 273}}}, // 948 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 951, Callee: 341}}}, // 949 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 940}, {Kind: Step, Target: 941}, {Kind: Step, Target: 942}, {Kind: Step, Target: 943}, {Kind: Step, Target: 944}, {Kind: Step, Target: 945}, {Kind: Step, Target: 946}, {Kind: Step, Target: 947}, {Kind: Step, Target: 948}, {Kind: Step, Target: 949}}}, // 950 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 951 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 968, Set: 2}}},    // 952 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 11}}},  // 953 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 12}}},  // 954 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 36}}},  // 955 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 46}}},  // 956 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 87}}},  // 957 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 91}}},  // 958 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 337}}}, // 959 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 216}}}, // 960 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 231}}}, // 961 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 232}}}, // 962 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 234}}}, // 963 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 281}}}, // 964 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 390}}}, // 965 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 99}}},  // 966 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 969, Callee: 19}}},  // 967 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 953}, {Kind: Step, Target: 954}, {Kind: Step, Target: 955}, {Kind: Step, Target: 956}, {Kind: Step, Target: 957}, {Kind: Step, Target: 958}, {Kind: Step, Target: 959}, {Kind: Step, Target: 960}, {Kind: Step, Target: 961}, {Kind: Step, Target: 962}, {Kind: Step, Target: 963}, {Kind: Step, Target: 964}, {Kind: Step, Target: 965}, {Kind: Step, Target: 966}, {Kind: Step, Target: 967}}}, // 968 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 969 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 972, Set: 3}}},                                                                             // 970 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 970}, {Kind: Step, Target: 972}}},                                                            // 971 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 973}}},                                                                                       // 972 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 974, Set: 4}}},                                                                             // 973 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 977, Callee: 398}}},                                                                          // 974 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 977, Callee: 8}}},                                                                            // 975 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 971}, {Kind: Step, Target: 975}}},                                                            // 976 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 979}}},                                                                                       // 977 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 980, Callee: 9}}},                                                                            // 978 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 978}, {Kind: Step, Target: 980}}},                                                            // 979 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 980 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 982, Set: 5}}},                                                                             // 981 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 983, Set: 4}}},                                                                             // 982 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 984, Callee: 398}}},                                                                          // 983 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 985, Set: 6}}},                                                                             // 984 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 986, Set: 7}}},                                                                             // 985 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 987, Callee: 165}}},                                                                          // 986 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 988, Set: 8}}},                                                                             // 987 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 989, Callee: 165}}},                                                                          // 988 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 989 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 991, Set: 9}}},                                                                             // 990 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 992, Callee: 10}}},                                                                           // 991 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 992 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 994, Set: 10}}},                                                                           // 993 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 1001, Set: 11}}},                                                                          // 994 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 996, Set: 12}}},                                                                           // 995 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 1001, Set: 11}}},                                                                          // 996 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 1001, Set: 13}}},                                                                          // 997 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 999, Set: 14}}},                                                                           // 998 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 1001, Set: 15}}},                                                                          // 999 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 993}, {Kind: Step, Target: 995}, {Kind: Step, Target: 997}, {Kind: Step, Target: 998}}},     // 1000 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 1001 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 1003, Set: 4}}},                                                                           // 1002 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 16}}},                                                                          // 1003 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 1005, Set: 9}}},                                                                           // 1004 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 1006, Callee: 10}}},                                                                         // 1005 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 1006 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1008, Set: 4}}},                                                                           // 1007 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1009, Set: 16}}},                                                                          // 1008 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1010, Set: 17}}},                                                                          // 1009 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1011, Set: 18}}},                                                                          // 1010 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 1011 setDomainText
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 1015, Set: 19}}},                                                                          // 1012 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 1016, Set: 20}}},                                                                          // 1013 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 1016, Callee: 14}}},                                                                         // 1014 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 1013}, {Kind: Step, Target: 1014}, {Kind: Step, Target: 1016}}},                             // 1015 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 1016 startDomain
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 1020, Set: 21}}},                                                                          // 1017 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 1021, Set: 22}}},                                                                          // 1018 startAt
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 1021, Callee: 15}}},                                                                         // 1019 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1018}, {Kind: Step, Target: 1019}}},                                                         // 1020 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1023}}},                                                                                     // 1021 startAt
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 1024, Callee: 16}}},                                                                         // 1022 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1022}, {Kind: Step, Target: 1024}}},                                                         // 1023 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 1024 startAt
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 18}}},                                                                          // 1025 instant
	{Rule: 15, Edges: []Edge{{Kind: Call, Target: 1028, Callee: 397}}},                                                                        // 1026 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 1025}, {Kind: Step, Target: 1026}}},                                                         // 1027 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 1028 instant
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1030, Set: 23}}},                                                                          // 1029 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1031, Set: 24}}},                                                                          // 1030 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1032, Set: 25}}},                                                                          // 1031 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 1032 timeRate
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 1034, Set: 26}}},                                                                          // 1033 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 1034 stopDomain
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1036, Set: 27}}},                                                                          // 1035 createUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 1037, Callee: 398}}},                                                                        // 1036 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 6}}},                                                                           // 1037 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1039, Set: 28}}},                                                                          // 1038 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1040, Set: 18}}},                                                                          // 1039 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 1040 createUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1042, Set: 27}}},                                                                          // 1041 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 1043, Callee: 431}}},                                                                        // 1042 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1044, Set: 16}}},                                                                          // 1043 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1045, Set: 28}}},                                                                          // 1044 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1046, Set: 18}}},                                                                          // 1045 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 1046 alterUser
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 1049, Set: 4}}},                                                                           // 1047 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1050, Callee: 160}}},                                                                        // 1048 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1048}, {Kind: Step, Target: 1050}}},                                                         // 1049 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1051}}},                                                                                     // 1050 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1052, Callee: 430}}},                                                                        // 1051 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 1052 dropDomain
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 1055, Set: 27}}},                                                                          // 1053 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1056, Callee: 160}}},                                                                        // 1054 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1054}, {Kind: Step, Target: 1056}}},                                                         // 1055 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1057}}},                                                                                     // 1056 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1058, Callee: 431}}},                                                                        // 1057 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 1058 dropUser
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1060, Set: 29}}},                                                                          // 1059 grant
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1061, Callee: 24}}},                                                                         // 1060 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1062, Set: 30}}},                                                                          // 1061 grant
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1063, Callee: 431}}},                                                                        // 1062 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 1063 grant
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1065, Set: 31}}},                                                                          // 1064 revoke
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 1066, Callee: 24}}},                                                                         // 1065 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 32}}},                                                                          // 1066 revoke
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 1068, Callee: 431}}},                                                                        // 1067 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 1068 revoke
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1070, Set: 33}}},                                                                          // 1069 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1074, Set: 34}}},                                                                          // 1070 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1075, Set: 35}}},                                                                          // 1071 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1073, Set: 4}}},                                                                           // 1072 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 1075, Callee: 430}}},                                                                        // 1073 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1071}, {Kind: Step, Target: 1072}}},                                                         // 1074 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 1075 scopedRight
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 36}}},                                                                          // 1076 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1079, Callee: 28}}},                                                                         // 1077 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1077}, {Kind: Step, Target: 1079}}},                                                         // 1078 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 1079 showGrants
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1081, Set: 37}}},                                                                          // 1080 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1083, Callee: 398}}},                                                                        // 1081 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1084, Callee: 28}}},                                                                         // 1082 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1082}, {Kind: Step, Target: 1084}}},                                                         // 1083 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1085}}},                                                                                     // 1084 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1086, Set: 38}}},                                                                          // 1085 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1087, Set: 39}}},                                                                          // 1086 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1088, Callee: 165}}},                                                                        // 1087 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 1088 createToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 1091, Set: 37}}},                                                                          // 1089 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1092, Callee: 160}}},                                                                        // 1090 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1090}, {Kind: Step, Target: 1092}}},                                                         // 1091 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1093}}},                                                                                     // 1092 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1095, Callee: 432}}},                                                                        // 1093 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1096, Callee: 28}}},                                                                         // 1094 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1094}, {Kind: Step, Target: 1096}}},                                                         // 1095 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 1096 dropToken
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 1098, Set: 40}}},                                                                          // 1097 forUser
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1099, Callee: 431}}},                                                                        // 1098 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 1099 forUser
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1101, Set: 41}}},                                                                          // 1100 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1102, Callee: 398}}},                                                                        // 1101 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1103, Callee: 30}}},                                                                         // 1102 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1103 createSchema
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1105, Set: 42}}},                                                                          // 1104 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1110, Callee: 31}}},                                                                         // 1105 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1107, Set: 43}}},                                                                          // 1106 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1109, Callee: 31}}},                                                                         // 1107 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1106}}},                                                                                     // 1108 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1112}}},                                                                                     // 1109 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1108}, {Kind: Step, Target: 1111}}},                                                         // 1110 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1114}}},                                                                                     // 1111 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1110}}},                                                                                     // 1112 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1115, Set: 43}}},                                                                          // 1113 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1113}, {Kind: Step, Target: 1115}}},                                                         // 1114 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1116}}},                                                                                     // 1115 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1117, Set: 44}}},                                                                          // 1116 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1117 fieldList
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1119, Callee: 400}}},                                                                        // 1118 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1120, Callee: 33}}},                                                                         // 1119 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1121, Callee: 32}}},                                                                         // 1120 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1121 schemaField
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1124, Set: 45}}},                                                                          // 1122 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1125, Set: 46}}},                                                                          // 1123 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1123}, {Kind: Step, Target: 1125}}},                                                         // 1124 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1132}}},                                                                                     // 1125 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1128, Set: 46}}},                                                                          // 1126 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1129, Set: 45}}},                                                                          // 1127 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1127}, {Kind: Step, Target: 1129}}},                                                         // 1128 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1132}}},                                                                                     // 1129 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1132}}},                                                                                     // 1130 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1122}, {Kind: Step, Target: 1126}, {Kind: Step, Target: 1130}}},                             // 1131 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1132 fieldModifiers
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 34}}},                                                                         // 1133 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1135, Set: 47}}},                                                                          // 1134 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1136, Set: 48}}},                                                                          // 1135 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1139, Callee: 33}}},                                                                         // 1136 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1138, Set: 43}}},                                                                          // 1137 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1140, Callee: 35}}},                                                                         // 1138 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1137}}},                                                                                     // 1139 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1141}}},                                                                                     // 1140 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1139}, {Kind: Step, Target: 1142}}},                                                         // 1141 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1143}}},                                                                                     // 1142 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1144, Set: 49}}},                                                                          // 1143 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1151}}},                                                                                     // 1144 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1146, Set: 50}}},                                                                          // 1145 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1147, Set: 48}}},                                                                          // 1146 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1148, Callee: 33}}},                                                                         // 1147 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1149, Set: 49}}},                                                                          // 1148 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1151}}},                                                                                     // 1149 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1133}, {Kind: Step, Target: 1134}, {Kind: Step, Target: 1145}}},                             // 1150 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1151 nervixType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1153, Set: 51}}},                                                                          // 1152 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1153 scalarType
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1155, Set: 25}}},                                                                          // 1154 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1155 dimension
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1157, Set: 41}}},                                                                          // 1156 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1158, Callee: 402}}},                                                                        // 1157 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1163, Callee: 37}}},                                                                         // 1158 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1160, Set: 43}}},                                                                          // 1159 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1162, Callee: 37}}},                                                                         // 1160 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1159}}},                                                                                     // 1161 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1165}}},                                                                                     // 1162 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1161}, {Kind: Step, Target: 1164}}},                                                         // 1163 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1167}}},                                                                                     // 1164 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1163}}},                                                                                     // 1165 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1168, Set: 43}}},                                                                          // 1166 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1166}, {Kind: Step, Target: 1168}}},                                                         // 1167 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1168 alterSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1170, Set: 52}}},                                                                          // 1169 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1171, Set: 53}}},                                                                          // 1170 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1192, Callee: 31}}},                                                                         // 1171 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 54}}},                                                                          // 1172 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 53}}},                                                                          // 1173 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1192, Callee: 401}}},                                                                        // 1174 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1176, Set: 55}}},                                                                          // 1175 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1177, Set: 53}}},                                                                          // 1176 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1178, Callee: 401}}},                                                                        // 1177 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 30}}},                                                                          // 1178 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1180, Callee: 400}}},                                                                        // 1179 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1192}}},                                                                                     // 1180 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1182, Set: 2}}},                                                                           // 1181 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1183, Set: 53}}},                                                                          // 1182 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1189, Callee: 401}}},                                                                        // 1183 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1185, Set: 16}}},                                                                          // 1184 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1186, Set: 56}}},                                                                          // 1185 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1190, Callee: 33}}},                                                                         // 1186 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1188, Set: 57}}},                                                                          // 1187 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1190, Set: 58}}},                                                                          // 1188 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1184}, {Kind: Step, Target: 1187}}},                                                         // 1189 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1192}}},                                                                                     // 1190 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1169}, {Kind: Step, Target: 1172}, {Kind: Step, Target: 1175}, {Kind: Step, Target: 1181}}}, // 1191 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1192 schemaOperation
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 59}}},                                                                          // 1193 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1195, Set: 60}}},                                                                          // 1194 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1196, Set: 41}}},                                                                          // 1195 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1197, Callee: 398}}},                                                                        // 1196 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1198, Callee: 39}}},                                                                         // 1197 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1199, Set: 42}}},                                                                          // 1198 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1204, Callee: 40}}},                                                                         // 1199 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1201, Set: 43}}},                                                                          // 1200 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1203, Callee: 40}}},                                                                         // 1201 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1200}}},                                                                                     // 1202 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1206}}},                                                                                     // 1203 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1202}, {Kind: Step, Target: 1205}}},                                                         // 1204 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1208}}},                                                                                     // 1205 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1204}}},                                                                                     // 1206 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1209, Set: 43}}},                                                                          // 1207 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1207}, {Kind: Step, Target: 1209}}},                                                         // 1208 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1210}}},                                                                                     // 1209 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1211, Set: 44}}},                                                                          // 1210 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1231}}},                                                                                     // 1211 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1213, Set: 61}}},                                                                          // 1212 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1214, Set: 41}}},                                                                          // 1213 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1215, Callee: 398}}},                                                                        // 1214 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1216, Callee: 39}}},                                                                         // 1215 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1217, Set: 42}}},                                                                          // 1216 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1222, Callee: 43}}},                                                                         // 1217 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1219, Set: 43}}},                                                                          // 1218 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1221, Callee: 43}}},                                                                         // 1219 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1218}}},                                                                                     // 1220 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1224}}},                                                                                     // 1221 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1220}, {Kind: Step, Target: 1223}}},                                                         // 1222 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1226}}},                                                                                     // 1223 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1222}}},                                                                                     // 1224 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1227, Set: 43}}},                                                                          // 1225 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1225}, {Kind: Step, Target: 1227}}},                                                         // 1226 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1228}}},                                                                                     // 1227 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1229, Set: 44}}},                                                                          // 1228 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1231}}},                                                                                     // 1229 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1194}, {Kind: Step, Target: 1212}}},                                                         // 1230 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1231 createWireSchema
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1233, Set: 62}}},                                                                          // 1232 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1234, Set: 63}}},                                                                          // 1233 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1234 wireMode
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1236, Callee: 400}}},                                                                        // 1235 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1238, Callee: 42}}},                                                                         // 1236 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1239, Set: 45}}},                                                                          // 1237 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1237}, {Kind: Step, Target: 1239}}},                                                         // 1238 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1241}}},                                                                                     // 1239 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1242, Callee: 41}}},                                                                         // 1240 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1240}, {Kind: Step, Target: 1242}}},                                                         // 1241 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1242 jsonField
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1248, Callee: 44}}},                                                                         // 1243 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1245, Set: 64}}},                                                                          // 1244 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 18}}},                                                                          // 1245 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 65}}},                                                                          // 1246 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1243}, {Kind: Step, Target: 1244}, {Kind: Step, Target: 1246}}},                             // 1247 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1248 fieldPlace
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1250, Set: 66}}},                                                                          // 1249 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1250 jsonType
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1252, Callee: 400}}},                                                                        // 1251 avroField
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1254, Callee: 45}}},                                                                         // 1252 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1255, Set: 45}}},                                                                          // 1253 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1253}, {Kind: Step, Target: 1255}}},                                                         // 1254 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1257}}},                                                                                     // 1255 avroField
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1258, Callee: 44}}},                                                                         // 1256 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1256}, {Kind: Step, Target: 1258}}},                                                         // 1257 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1258 avroField
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1260, Set: 67}}},                                                                          // 1259 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1261, Set: 18}}},                                                                          // 1260 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1261 named
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1263, Set: 68}}},                                                                          // 1262 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1263 avroType
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1307, Set: 59}}},                                                                          // 1264 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1266, Set: 69}}},                                                                          // 1265 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1267, Set: 41}}},                                                                          // 1266 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1268, Callee: 403}}},                                                                        // 1267 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1273, Callee: 47}}},                                                                         // 1268 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1270, Set: 43}}},                                                                          // 1269 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1272, Callee: 47}}},                                                                         // 1270 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1269}}},                                                                                     // 1271 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1275}}},                                                                                     // 1272 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1271}, {Kind: Step, Target: 1274}}},                                                         // 1273 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1277}}},                                                                                     // 1274 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1273}}},                                                                                     // 1275 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1278, Set: 43}}},                                                                          // 1276 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1276}, {Kind: Step, Target: 1278}}},                                                         // 1277 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1308}}},                                                                                     // 1278 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1280, Set: 70}}},                                                                          // 1279 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1281, Set: 41}}},                                                                          // 1280 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1282, Callee: 404}}},                                                                        // 1281 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1287, Callee: 47}}},                                                                         // 1282 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1284, Set: 43}}},                                                                          // 1283 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1286, Callee: 47}}},                                                                         // 1284 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1283}}},                                                                                     // 1285 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1289}}},                                                                                     // 1286 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1285}, {Kind: Step, Target: 1288}}},                                                         // 1287 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1291}}},                                                                                     // 1288 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1287}}},                                                                                     // 1289 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 43}}},                                                                          // 1290 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1290}, {Kind: Step, Target: 1292}}},                                                         // 1291 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1308}}},                                                                                     // 1292 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 61}}},                                                                          // 1293 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1295, Set: 41}}},                                                                          // 1294 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1296, Callee: 405}}},                                                                        // 1295 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1301, Callee: 48}}},                                                                         // 1296 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 43}}},                                                                          // 1297 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1300, Callee: 48}}},                                                                         // 1298 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1297}}},                                                                                     // 1299 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1303}}},                                                                                     // 1300 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1299}, {Kind: Step, Target: 1302}}},                                                         // 1301 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1305}}},                                                                                     // 1302 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1301}}},                                                                                     // 1303 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1306, Set: 43}}},                                                                          // 1304 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1304}, {Kind: Step, Target: 1306}}},                                                         // 1305 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1308}}},                                                                                     // 1306 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1265}, {Kind: Step, Target: 1279}, {Kind: Step, Target: 1293}}},                             // 1307 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1308 alterWireSchema
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1321, Callee: 49}}},                                                                         // 1309 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1311, Set: 52}}},                                                                          // 1310 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1312, Set: 53}}},                                                                          // 1311 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1321, Callee: 40}}},                                                                         // 1312 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 2}}},                                                                           // 1313 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1315, Set: 53}}},                                                                          // 1314 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1316, Callee: 401}}},                                                                        // 1315 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1317, Set: 16}}},                                                                          // 1316 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1318, Set: 56}}},                                                                          // 1317 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1319, Callee: 42}}},                                                                         // 1318 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1321}}},                                                                                     // 1319 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1309}, {Kind: Step, Target: 1310}, {Kind: Step, Target: 1313}}},                             // 1320 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1321 jsonWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1334, Callee: 49}}},                                                                         // 1322 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1324, Set: 52}}},                                                                          // 1323 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1325, Set: 53}}},                                                                          // 1324 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1334, Callee: 43}}},                                                                         // 1325 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1327, Set: 2}}},                                                                           // 1326 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 53}}},                                                                          // 1327 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1329, Callee: 401}}},                                                                        // 1328 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1330, Set: 16}}},                                                                          // 1329 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1331, Set: 56}}},                                                                          // 1330 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1332, Callee: 45}}},                                                                         // 1331 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1334}}},                                                                                     // 1332 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1322}, {Kind: Step, Target: 1323}, {Kind: Step, Target: 1326}}},                             // 1333 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1334 avroWireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1357, Callee: 39}}},                                                                         // 1335 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1337, Set: 54}}},                                                                          // 1336 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1338, Set: 53}}},                                                                          // 1337 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1357, Callee: 401}}},                                                                        // 1338 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1340, Set: 55}}},                                                                          // 1339 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1341, Set: 53}}},                                                                          // 1340 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1342, Callee: 401}}},                                                                        // 1341 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1343, Set: 30}}},                                                                          // 1342 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1344, Callee: 400}}},                                                                        // 1343 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1357}}},                                                                                     // 1344 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1346, Set: 2}}},                                                                           // 1345 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1347, Set: 53}}},                                                                          // 1346 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1354, Callee: 401}}},                                                                        // 1347 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1349, Set: 57}}},                                                                          // 1348 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 45}}},                                                                          // 1349 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1351, Set: 16}}},                                                                          // 1350 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1355, Callee: 44}}},                                                                         // 1351 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1353, Set: 54}}},                                                                          // 1352 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 67}}},                                                                          // 1353 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1348}, {Kind: Step, Target: 1350}, {Kind: Step, Target: 1352}}},                             // 1354 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1357}}},                                                                                     // 1355 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1335}, {Kind: Step, Target: 1336}, {Kind: Step, Target: 1339}, {Kind: Step, Target: 1345}}}, // 1356 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                                                       // 1357 wireOperation
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1359, Set: 71}}},                                                                          // 1358 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1360, Callee: 398}}},                                                                        // 1359 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1368, Set: 32}}},                                                                          // 1360 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1369, Callee: 51}}},                                                                         // 1361 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1369, Callee: 52}}},                                                                         // 1362 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1369, Callee: 53}}},                                                                         // 1363 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1369, Callee: 54}}},                                                                         // 1364 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1369, Callee: 55}}},                                                                         // 1365 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1369, Callee: 56}}},                                                                         // 1366 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1369, Callee: 57}}},                                                                         // 1367 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1361}, {Kind: Step, Target: 1362}, {Kind: Step, Target: 1363}, {Kind: Step, Target: 1364}, {Kind: Step, Target: 1365}, {Kind: Step, Target: 1366}, {Kind: Step, Target: 1367}}}, // 1368 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                                                      // 1369 createCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1371, Set: 59}}},                                                                          // 1370 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1372, Set: 69}}},                                                                          // 1371 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1373, Set: 41}}},                                                                          // 1372 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1374, Callee: 403}}},                                                                        // 1373 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 30}}},                                                                          // 1374 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1376, Set: 41}}},                                                                          // 1375 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1378, Callee: 402}}},                                                                        // 1376 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1379, Callee: 63}}},                                                                         // 1377 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1377}, {Kind: Step, Target: 1379}}},                                                         // 1378 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                                                      // 1379 jsonCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1381, Set: 59}}},                                                                          // 1380 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1382, Set: 70}}},                                                                          // 1381 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 41}}},                                                                          // 1382 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1384, Callee: 404}}},                                                                        // 1383 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1385, Set: 30}}},                                                                          // 1384 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1386, Set: 41}}},                                                                          // 1385 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1388, Callee: 402}}},                                                                        // 1386 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1389, Callee: 63}}},                                                                         // 1387 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1387}, {Kind: Step, Target: 1389}}},                                                         // 1388 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                                                      // 1389 cborCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 59}}},                                                                          // 1390 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 61}}},                                                                          // 1391 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 41}}},                                                                          // 1392 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1394, Callee: 405}}},                                                                        // 1393 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1395, Set: 30}}},                                                                          // 1394 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1396, Set: 41}}},                                                                          // 1395 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1398, Callee: 402}}},                                                                        // 1396 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1399, Callee: 63}}},                                                                         // 1397 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1397}, {Kind: Step, Target: 1399}}},                                                         // 1398 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                                                      // 1399 avroCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1401, Set: 72}}},                                                                          // 1400 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1402, Set: 30}}},                                                                          // 1401 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1403, Set: 41}}},                                                                          // 1402 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1404, Callee: 402}}},                                                                        // 1403 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1406, Callee: 59}}},                                                                         // 1404 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1407, Callee: 63}}},                                                                         // 1405 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1405}, {Kind: Step, Target: 1407}}},                                                         // 1406 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                                                      // 1407 jaqCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1409, Set: 73}}},                                                                          // 1408 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1410, Set: 74}}},                                                                          // 1409 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1411, Callee: 171}}},                                                                        // 1410 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1412, Callee: 176}}},                                                                        // 1411 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1413, Set: 75}}},                                                                          // 1412 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1414, Set: 18}}},                                                                          // 1413 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1415, Set: 30}}},                                                                          // 1414 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1416, Set: 41}}},                                                                          // 1415 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1417, Callee: 402}}},                                                                        // 1416 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1419, Callee: 59}}},                                                                         // 1417 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1420, Callee: 63}}},                                                                         // 1418 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1418}, {Kind: Step, Target: 1420}}},                                                         // 1419 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                                                      // 1420 protobufCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1422, Set: 76}}},                                                                          // 1421 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 30}}},                                                                          // 1422 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1424, Set: 41}}},                                                                          // 1423 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1425, Callee: 402}}},                                                                        // 1424 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                                                      // 1425 syslogCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1427, Callee: 58}}},                                                                         // 1426 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 30}}},                                                                          // 1427 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 41}}},                                                                          // 1428 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1431, Callee: 402}}},                                                                        // 1429 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1432, Callee: 63}}},                                                                         // 1430 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1430}, {Kind: Step, Target: 1432}}},                                                         // 1431 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                                                      // 1432 textCodec
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1436, Set: 77}}},                                                                          // 1433 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1435, Set: 78}}},                                                                          // 1434 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1437, Set: 18}}},                                                                          // 1435 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1434}, {Kind: Step, Target: 1437}}},                                                         // 1436 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1440}}},                                                                                     // 1437 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1439, Set: 79}}},                                                                          // 1438 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1441, Set: 80}}},                                                                          // 1439 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1438}, {Kind: Step, Target: 1441}}},                                                         // 1440 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1446}}},                                                                                     // 1441 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1446, Set: 17}}},                                                                          // 1442 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1446, Set: 81}}},                                                                          // 1443 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1446, Set: 82}}},                                                                          // 1444 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1433}, {Kind: Step, Target: 1442}, {Kind: Step, Target: 1443}, {Kind: Step, Target: 1444}}}, // 1445 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                                                      // 1446 textFormat
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1448, Set: 6}}},                                                                           // 1447 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1449, Set: 83}}},                                                                          // 1448 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 84}}},                                                                          // 1449 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1452, Callee: 60}}},                                                                         // 1450 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1453, Callee: 61}}},                                                                         // 1451 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1451}, {Kind: Step, Target: 1453}}},                                                         // 1452 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1456}}},                                                                                     // 1453 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1456, Callee: 61}}},                                                                         // 1454 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1450}, {Kind: Step, Target: 1454}}},                                                         // 1455 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1458}}},                                                                                     // 1456 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1459, Callee: 62}}},                                                                         // 1457 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1457}, {Kind: Step, Target: 1459}}},                                                         // 1458 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                                                      // 1459 codecJaq
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1461, Set: 34}}},                                                                          // 1460 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 85}}},                                                                          // 1461 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1463, Set: 18}}},                                                                          // 1462 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                                                      // 1463 onIngestion
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 34}}},                                                                          // 1464 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1466, Set: 86}}},                                                                          // 1465 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1467, Set: 18}}},                                                                          // 1466 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                                                      // 1467 onEmitting
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1469, Set: 87}}},                                                                          // 1468 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1470, Set: 88}}},                                                                          // 1469 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1471, Callee: 163}}},                                                                        // 1470 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                                                      // 1471 jaqFuel
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1473, Set: 89}}},                                                                          // 1472 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1478, Callee: 64}}},                                                                         // 1473 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1475, Set: 43}}},                                                                          // 1474 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1477, Callee: 64}}},                                                                         // 1475 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1474}}},                                                                                     // 1476 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1480}}},                                                                                     // 1477 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1476}, {Kind: Step, Target: 1479}}},                                                         // 1478 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1482}}},                                                                                     // 1479 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1478}}},                                                                                     // 1480 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 43}}},                                                                          // 1481 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1481}, {Kind: Step, Target: 1483}}},                                                         // 1482 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                                                      // 1483 codecEncode
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1485, Callee: 401}}},                                                                        // 1484 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1486, Set: 90}}},                                                                          // 1485 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1487, Callee: 65}}},                                                                         // 1486 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                                                                                      // 1487 encodeRule
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 91}}},                                                                          // 1488 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 92}}},                                                                          // 1489 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 93}}},                                                                          // 1490 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1495, Set: 94}}},                                                                          // 1491 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 95}}},                                                                          // 1492 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1495, Callee: 164}}},                                                                        // 1493 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1488}, {Kind: Step, Target: 1489}, {Kind: Step, Target: 1490}, {Kind: Step, Target: 1491}, {Kind: Step, Target: 1492}}}, // 1494 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1495 fieldEncoding
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1497, Set: 96}}},                  // 1496 createResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1498, Callee: 398}}},                // 1497 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1498 createResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1501, Set: 96}}},                  // 1499 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1502, Callee: 160}}},                // 1500 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1500}, {Kind: Step, Target: 1502}}}, // 1501 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1503}}},                             // 1502 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1504, Callee: 407}}},                // 1503 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1504 dropResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1506, Set: 97}}},                  // 1505 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1507, Set: 96}}},                  // 1506 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1508, Callee: 407}}},                // 1507 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1509, Set: 98}}},                  // 1508 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1510, Set: 18}}},                  // 1509 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1510 uploadResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1512, Set: 99}}},                  // 1511 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 96}}},                  // 1512 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1514, Callee: 407}}},                // 1513 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1515, Set: 30}}},                  // 1514 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1525, Callee: 172}}},                // 1515 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1517, Set: 40}}},                  // 1516 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1522, Callee: 70}}},                 // 1517 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1519, Set: 43}}},                  // 1518 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1521, Callee: 70}}},                 // 1519 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1518}}},                             // 1520 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1524}}},                             // 1521 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1520}, {Kind: Step, Target: 1523}}}, // 1522 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1526}}},                             // 1523 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1522}}},                             // 1524 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1516}, {Kind: Step, Target: 1526}}}, // 1525 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                              // 1526 rebindResource
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 100}}},                 // 1527 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1545, Callee: 409}}},                // 1528 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1530, Set: 71}}},                  // 1529 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1545, Callee: 406}}},                // 1530 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1532, Set: 101}}},                 // 1531 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 102}}},                 // 1532 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1545, Callee: 411}}},                // 1533 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 103}}},                 // 1534 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1545, Callee: 422}}},                // 1535 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1537, Set: 104}}},                 // 1536 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1538, Set: 105}}},                 // 1537 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1545, Callee: 423}}},                // 1538 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1540, Set: 106}}},                 // 1539 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1541, Set: 107}}},                 // 1540 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1545, Callee: 427}}},                // 1541 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1543, Set: 108}}},                 // 1542 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1545, Callee: 408}}},                // 1543 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1527}, {Kind: Step, Target: 1529}, {Kind: Step, Target: 1531}, {Kind: Step, Target: 1534}, {Kind: Step, Target: 1536}, {Kind: Step, Target: 1539}, {Kind: Step, Target: 1542}}}, // 1544 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1545 rebindUser
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1547, Set: 100}}},                                             // 1546 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1548, Callee: 398}}},                                            // 1547 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1553, Callee: 173}}},                                            // 1548 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1550, Set: 43}}},                                              // 1549 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1552, Callee: 173}}},                                            // 1550 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1549}}},                                                         // 1551 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1555}}},                                                         // 1552 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1551}, {Kind: Step, Target: 1554}}},                             // 1553 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1557}}},                                                         // 1554 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1553}}},                                                         // 1555 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1558, Callee: 72}}},                                             // 1556 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1556}, {Kind: Step, Target: 1558}}},                             // 1557 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1558 createVhost
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1560, Set: 6}}},                                               // 1559 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1561, Set: 109}}},                                             // 1560 withTls
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1563, Callee: 407}}},                                            // 1561 withTls
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1564, Callee: 172}}},                                            // 1562 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1562}, {Kind: Step, Target: 1564}}},                             // 1563 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1564 withTls
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1566, Set: 110}}},                                             // 1565 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1567, Callee: 398}}},                                            // 1566 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1568, Set: 34}}},                                              // 1567 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1569, Callee: 409}}},                                            // 1568 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 64}}},                                              // 1569 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1571, Callee: 77}}},                                             // 1570 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1577, Set: 56}}},                                              // 1571 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1578, Set: 111}}},                                             // 1572 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 112}}},                                             // 1573 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1576, Callee: 76}}},                                             // 1574 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1574}, {Kind: Step, Target: 1576}}},                             // 1575 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1578}}},                                                         // 1576 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1572}, {Kind: Step, Target: 1573}}},                             // 1577 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1580}}},                                                         // 1578 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1581, Callee: 74}}},                                             // 1579 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1579}, {Kind: Step, Target: 1581}}},                             // 1580 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1581 createEndpoint
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1598, Set: 10}}},                                              // 1582 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1593, Set: 37}}},                                              // 1583 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1585, Set: 32}}},                                              // 1584 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1590, Callee: 431}}},                                            // 1585 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1587, Set: 43}}},                                              // 1586 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1589, Callee: 431}}},                                            // 1587 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1586}}},                                                         // 1588 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1592}}},                                                         // 1589 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1588}, {Kind: Step, Target: 1591}}},                             // 1590 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1594}}},                                                         // 1591 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1590}}},                                                         // 1592 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1584}, {Kind: Step, Target: 1594}}},                             // 1593 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1599}}},                                                         // 1594 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 108}}},                                             // 1595 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1599, Set: 113}}},                                             // 1596 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1599, Callee: 75}}},                                             // 1597 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1583}, {Kind: Step, Target: 1595}, {Kind: Step, Target: 1597}}}, // 1598 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1599 requirement
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1601, Set: 114}}},                                             // 1600 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1602, Set: 80}}},                                              // 1601 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1603, Set: 18}}},                                              // 1602 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 115}}},                                             // 1603 signature
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1605, Callee: 169}}},                                            // 1604 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1605 signature
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1607, Set: 6}}},                                               // 1606 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1608, Set: 101}}},                                             // 1607 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1609, Set: 102}}},                                             // 1608 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1610, Callee: 411}}},                                            // 1609 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1610 withSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 18}}},                                              // 1611 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1612 path
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1614, Set: 101}}},                                             // 1613 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 102}}},                                             // 1614 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1616, Callee: 398}}},                                            // 1615 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1617, Set: 116}}},                                             // 1616 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1619, Callee: 79}}},                                             // 1617 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1620, Callee: 82}}},                                             // 1618 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1618}, {Kind: Step, Target: 1620}}},                             // 1619 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1621}}},                                                         // 1620 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1622, Set: 34}}},                                              // 1621 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1625, Set: 117}}},                                             // 1622 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1624, Set: 118}}},                                             // 1623 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 119}}},                                             // 1624 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1623}, {Kind: Step, Target: 1626}}},                             // 1625 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1628}}},                                                         // 1626 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1629, Callee: 80}}},                                             // 1627 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1627}}},                                                         // 1628 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1630}}},                                                         // 1629 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1628}, {Kind: Step, Target: 1631}}},                             // 1630 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1632}}},                                                         // 1631 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1633, Set: 120}}},                                             // 1632 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1634, Callee: 165}}},                                            // 1633 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                                                          // 1634 createSignaling
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1653, Set: 69}}},                                              // 1635 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1653, Set: 121}}},                                             // 1636 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1653, Set: 122}}},                                             // 1637 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1653, Set: 123}}},                                             // 1638 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1653, Set: 70}}},                                              // 1639 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1653, Set: 124}}},                                             // 1640 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 73}}},                                              // 1641 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1643, Set: 74}}},                                              // 1642 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1644, Callee: 171}}},                                            // 1643 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1645, Callee: 176}}},                                            // 1644 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 125}}},                                             // 1645 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1647, Set: 75}}},                                              // 1646 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1648, Set: 18}}},                                              // 1647 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 126}}},                                             // 1648 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 75}}},                                              // 1649 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1651, Set: 18}}},                                              // 1650 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1653}}},                                                         // 1651 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1635}, {Kind: Step, Target: 1636}, {Kind: Step, Target: 1637}, {Kind: Step, Target: 1638}, {Kind: Step, Target: 1639}, {Kind: Step, Target: 1640}, {Kind: Step, Target: 1641}}}, // 1652 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1653 signalingFormat
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1655, Set: 125}}},                 // 1654 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1656, Set: 83}}},                  // 1655 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1671, Callee: 83}}},                 // 1656 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 126}}},                 // 1657 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1659, Set: 83}}},                  // 1658 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1661, Callee: 83}}},                 // 1659 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1662, Callee: 82}}},                 // 1660 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1660}, {Kind: Step, Target: 1662}}}, // 1661 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1664}}},                             // 1662 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1665, Callee: 81}}},                 // 1663 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1663}, {Kind: Step, Target: 1665}}}, // 1664 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1668}}},                             // 1665 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1667, Set: 118}}},                 // 1666 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1669, Set: 119}}},                 // 1667 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1666}, {Kind: Step, Target: 1669}}}, // 1668 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1671}}},                             // 1669 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1654}, {Kind: Step, Target: 1657}}}, // 1670 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1671 signalingStep
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1673, Set: 127}}},                 // 1672 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 18}}},                  // 1673 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1674 capture
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1676, Set: 128}}},                 // 1675 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1677, Set: 83}}},                  // 1676 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1678, Callee: 83}}},                 // 1677 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1678 failJaq
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1684, Set: 18}}},                  // 1679 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 43}}},                  // 1680 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 18}}},                  // 1681 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1680}}},                             // 1682 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1686}}},                             // 1683 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1682}, {Kind: Step, Target: 1685}}}, // 1684 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1685 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1684}}},                             // 1686 programs
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 129}}},                 // 1687 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1692, Callee: 398}}},                // 1688 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1690, Set: 41}}},                  // 1689 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1693, Callee: 402}}},                // 1690 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1693, Callee: 30}}},                 // 1691 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1689}, {Kind: Step, Target: 1691}}}, // 1692 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1694}}},                             // 1693 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1695, Set: 130}}},                 // 1694 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1697, Callee: 165}}},                // 1695 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1698, Callee: 85}}},                 // 1696 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1696}, {Kind: Step, Target: 1698}}}, // 1697 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1700}}},                             // 1698 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1701, Callee: 86}}},                 // 1699 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1699}, {Kind: Step, Target: 1701}}}, // 1700 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1701 createBranch
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1703, Set: 131}}},                 // 1702 partitions
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1704, Callee: 163}}},                // 1703 partitions
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1704 partitions
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1706, Set: 87}}},                  // 1705 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1707, Set: 132}}},                 // 1706 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1708, Callee: 163}}},                // 1707 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1709, Set: 133}}},                 // 1708 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1710, Set: 134}}},                 // 1709 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1710 branchLimit
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1712, Set: 129}}},                 // 1711 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1713, Callee: 412}}},                // 1712 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1714, Callee: 88}}},                 // 1713 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1714 alterBranch
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1716, Set: 16}}},                  // 1715 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1717, Callee: 85}}},                 // 1716 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1717 branchOperation
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1719, Set: 135}}},                 // 1718 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1723, Callee: 399}}},                // 1719 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1721, Set: 41}}},                  // 1720 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1724, Callee: 402}}},                // 1721 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1724, Callee: 30}}},                 // 1722 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1720}, {Kind: Step, Target: 1722}}}, // 1723 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1726}}},                             // 1724 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1727, Callee: 184}}},                // 1725 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1725}, {Kind: Step, Target: 1727}}}, // 1726 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1730}}},                             // 1727 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1729, Set: 136}}},                 // 1728 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1731, Callee: 163}}},                // 1729 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1728}, {Kind: Step, Target: 1731}}}, // 1730 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1733}}},                             // 1731 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1734, Callee: 90}}},                 // 1732 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1732}, {Kind: Step, Target: 1734}}}, // 1733 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1734 createRelay
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1736, Set: 6}}},                   // 1735 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1737, Set: 137}}},                 // 1736 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1738, Set: 138}}},                 // 1737 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1739, Set: 139}}},                 // 1738 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1740, Set: 140}}},                 // 1739 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1741, Set: 141}}},                 // 1740 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1741 materializedState
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1743, Set: 135}}},                 // 1742 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1744, Callee: 413}}},                // 1743 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1749, Callee: 92}}},                 // 1744 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1746, Set: 43}}},                  // 1745 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1748, Callee: 92}}},                 // 1746 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1745}}},                             // 1747 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1751}}},                             // 1748 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1747}, {Kind: Step, Target: 1750}}}, // 1749 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1750 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1749}}},                             // 1751 alterRelay
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1753, Set: 16}}},                  // 1752 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1754, Set: 136}}},                 // 1753 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1770, Callee: 163}}},                // 1754 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 16}}},                  // 1755 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1757, Set: 41}}},                  // 1756 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1770, Callee: 402}}},                // 1757 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1759, Set: 16}}},                  // 1758 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1770, Callee: 184}}},                // 1759 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1761, Set: 16}}},                  // 1760 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1762, Set: 137}}},                 // 1761 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1763, Set: 138}}},                 // 1762 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1764, Set: 139}}},                 // 1763 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1765, Set: 140}}},                 // 1764 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1770, Set: 141}}},                 // 1765 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1767, Set: 54}}},                  // 1766 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 137}}},                 // 1767 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1770, Set: 138}}},                 // 1768 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1752}, {Kind: Step, Target: 1755}, {Kind: Step, Target: 1758}, {Kind: Step, Target: 1760}, {Kind: Step, Target: 1766}}}, // 1769 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1770 relayOperation
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1772, Set: 108}}},                 // 1771 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1773, Callee: 398}}},                // 1772 createClient
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1774, Set: 56}}},                  // 1773 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1776, Callee: 94}}},                 // 1774 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1777, Callee: 95}}},                 // 1775 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1775}, {Kind: Step, Target: 1777}}}, // 1776 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1778}}},                             // 1777 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1779, Callee: 176}}},                // 1778 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1779 createClient
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 142}}},                 // 1780 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 143}}},                 // 1781 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 144}}},                 // 1782 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 111}}},                 // 1783 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 145}}},                 // 1784 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 146}}},                 // 1785 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 147}}},                 // 1786 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 148}}},                 // 1787 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 149}}},                 // 1788 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 150}}},                 // 1789 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 151}}},                 // 1790 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 152}}},                 // 1791 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 153}}},                 // 1792 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 154}}},                 // 1793 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 155}}},                 // 1794 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 156}}},                 // 1795 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 157}}},                 // 1796 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 158}}},                 // 1797 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 159}}},                 // 1798 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 76}}},                  // 1799 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 160}}},                 // 1800 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 112}}},                 // 1801 clientType
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1804, Callee: 76}}},                 // 1802 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1802}, {Kind: Step, Target: 1804}}}, // 1803 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1806}}},                             // 1804 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1780}, {Kind: Step, Target: 1781}, {Kind: Step, Target: 1782}, {Kind: Step, Target: 1783}, {Kind: Step, Target: 1784}, {Kind: Step, Target: 1785}, {Kind: Step, Target: 1786}, {Kind: Step, Target: 1787}, {Kind: Step, Target: 1788}, {Kind: Step, Target: 1789}, {Kind: Step, Target: 1790}, {Kind: Step, Target: 1791}, {Kind: Step, Target: 1792}, {Kind: Step, Target: 1793}, {Kind: Step, Target: 1794}, {Kind: Step, Target: 1795}, {Kind: Step, Target: 1796}, {Kind: Step, Target: 1797}, {Kind: Step, Target: 1798}, {Kind: Step, Target: 1799}, {Kind: Step, Target: 1800}, {Kind: Step, Target: 1801}}}, // 1805 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1806 clientType
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1808, Set: 161}}},                 // 1807 mount
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1810, Callee: 407}}},                // 1808 mount
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 172}}},                // 1809 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1809}, {Kind: Step, Target: 1811}}}, // 1810 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1811 mount
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1813, Set: 9}}},                   // 1812 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1814, Callee: 398}}},                // 1813 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1815, Set: 32}}},                  // 1814 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1816, Callee: 97}}},                 // 1815 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1817, Set: 30}}},                  // 1816 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1818, Callee: 98}}},                 // 1817 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1821, Callee: 10}}},                 // 1818 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1820, Set: 162}}},                 // 1819 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1822, Callee: 163}}},                // 1820 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1819}, {Kind: Step, Target: 1822}}}, // 1821 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1822 createPlacement
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1828, Callee: 429}}},                // 1823 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1825, Set: 43}}},                  // 1824 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1827, Callee: 429}}},                // 1825 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1824}}},                             // 1826 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1830}}},                             // 1827 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1826}, {Kind: Step, Target: 1829}}}, // 1828 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1829 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1828}}},                             // 1830 nodeMembers
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1836, Callee: 429}}},                // 1831 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1833, Set: 43}}},                  // 1832 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1835, Callee: 429}}},                // 1833 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1832}}},                             // 1834 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1838}}},                             // 1835 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1834}, {Kind: Step, Target: 1837}}}, // 1836 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1837 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1836}}},                             // 1838 nodeTargets
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1840, Set: 9}}},                   // 1839 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1841, Callee: 426}}},                // 1840 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1846, Callee: 100}}},                // 1841 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1843, Set: 43}}},                  // 1842 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1845, Callee: 100}}},                // 1843 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1842}}},                             // 1844 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1848}}},                             // 1845 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1844}, {Kind: Step, Target: 1847}}}, // 1846 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                              // 1847 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1846}}},                             // 1848 alterPlacement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 16}}},                 // 1849 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1851, Set: 163}}},                // 1850 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 10}}},                // 1851 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1853, Set: 16}}},                 // 1852 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1854, Set: 162}}},                // 1853 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 163}}},               // 1854 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1856, Set: 54}}},                 // 1855 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1867, Set: 162}}},                // 1856 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1858, Set: 16}}},                 // 1857 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1859, Set: 32}}},                 // 1858 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1860, Callee: 97}}},                // 1859 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 30}}},                 // 1860 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1862, Callee: 98}}},                // 1861 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1867}}},                            // 1862 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1864, Set: 55}}},                 // 1863 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1865, Set: 30}}},                 // 1864 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 398}}},               // 1865 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1849}, {Kind: Step, Target: 1852}, {Kind: Step, Target: 1855}, {Kind: Step, Target: 1857}, {Kind: Step, Target: 1863}}}, // 1866 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1867 placementOperation
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1869, Set: 106}}},                 // 1868 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1870, Set: 107}}},                 // 1869 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1871, Callee: 398}}},                // 1870 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1872, Set: 164}}},                 // 1871 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1873, Callee: 401}}},                // 1872 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1874, Set: 32}}},                  // 1873 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1875, Callee: 171}}},                // 1874 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1876, Set: 64}}},                  // 1875 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 18}}},                  // 1876 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1878, Callee: 287}}},                // 1877 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1878 createHashMap
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1880, Set: 165}}},                 // 1879 lookup
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1881, Callee: 427}}},                // 1880 lookup
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1882, Set: 164}}},                 // 1881 lookup
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1883, Callee: 170}}},                // 1882 lookup
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1883 lookup
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1885, Set: 166}}},                 // 1884 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1886, Callee: 398}}},                // 1885 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1887, Set: 167}}},                 // 1886 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1888, Set: 42}}},                  // 1887 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1893, Callee: 104}}},                // 1888 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1890, Set: 43}}},                  // 1889 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1892, Callee: 104}}},                // 1890 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1889}}},                             // 1891 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1895}}},                             // 1892 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1891}, {Kind: Step, Target: 1894}}}, // 1893 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1896}}},                             // 1894 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1893}}},                             // 1895 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1897, Set: 44}}},                  // 1896 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1898, Set: 168}}},                 // 1897 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1900, Callee: 33}}},                 // 1898 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1901, Set: 45}}},                  // 1899 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1899}, {Kind: Step, Target: 1901}}}, // 1900 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1903}}},                             // 1901 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1904, Set: 169}}},                 // 1902 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1902}, {Kind: Step, Target: 1904}}}, // 1903 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1905}}},                             // 1904 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 90}}},                  // 1905 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1907, Callee: 139}}},                // 1906 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1935}}},                             // 1907 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1909, Set: 166}}},                 // 1908 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1910, Callee: 398}}},                // 1909 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1911, Set: 6}}},                   // 1910 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1912, Set: 170}}},                 // 1911 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1913, Set: 167}}},                 // 1912 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1914, Set: 42}}},                  // 1913 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1919, Callee: 104}}},                // 1914 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1916, Set: 43}}},                  // 1915 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1918, Callee: 104}}},                // 1916 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1915}}},                             // 1917 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1921}}},                             // 1918 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1917}, {Kind: Step, Target: 1920}}}, // 1919 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1922}}},                             // 1920 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1919}}},                             // 1921 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1923, Set: 44}}},                  // 1922 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1924, Set: 168}}},                 // 1923 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1926, Callee: 33}}},                 // 1924 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1927, Set: 45}}},                  // 1925 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1925}, {Kind: Step, Target: 1927}}}, // 1926 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1929}}},                             // 1927 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1930, Set: 169}}},                 // 1928 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1928}, {Kind: Step, Target: 1930}}}, // 1929 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1931}}},                             // 1930 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 171}}},                 // 1931 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1933, Set: 18}}},                  // 1932 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1935}}},                             // 1933 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1884}, {Kind: Step, Target: 1908}}}, // 1934 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1935 createUdf
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1937, Callee: 398}}},                // 1936 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1939, Callee: 33}}},                 // 1937 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1940, Set: 45}}},                  // 1938 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1938}, {Kind: Step, Target: 1940}}}, // 1939 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1940 udfArgument
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1942, Set: 172}}},                 // 1941 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1943, Callee: 398}}},                // 1942 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1944, Set: 30}}},                  // 1943 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1946, Callee: 413}}},                // 1944 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1947, Set: 173}}},                 // 1945 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1945}, {Kind: Step, Target: 1947}}}, // 1946 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1949}}},                             // 1947 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1950, Callee: 106}}},                // 1948 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1948}, {Kind: Step, Target: 1950}}}, // 1949 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1952}}},                             // 1950 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1953, Callee: 183}}},                // 1951 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1951}, {Kind: Step, Target: 1953}}}, // 1952 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1953 createSubscription
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1955, Set: 174}}},                 // 1954 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1956, Set: 175}}},                 // 1955 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1957, Set: 24}}},                  // 1956 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1958, Set: 25}}},                  // 1957 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1958 sampleRate
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1960, Set: 176}}},                 // 1959 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1961, Set: 172}}},                 // 1960 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 433}}},                // 1961 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1962 deleteSubscription
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1965, Set: 54}}},                  // 1963 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1966, Callee: 160}}},                // 1964 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1964}, {Kind: Step, Target: 1966}}}, // 1965 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1973}}},                             // 1966 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1974, Callee: 122}}},                // 1967 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1974, Callee: 109}}},                // 1968 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1974, Callee: 21}}},                 // 1969 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1974, Callee: 27}}},                 // 1970 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1974, Callee: 20}}},                 // 1971 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1974, Callee: 67}}},                 // 1972 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1967}, {Kind: Step, Target: 1968}, {Kind: Step, Target: 1969}, {Kind: Step, Target: 1970}, {Kind: Step, Target: 1971}, {Kind: Step, Target: 1972}}}, // 1973 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 1974 dropStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1977, Set: 41}}},                  // 1975 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 160}}},                // 1976 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1976}, {Kind: Step, Target: 1978}}}, // 1977 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1979}}},                             // 1978 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 402}}},                // 1979 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1981, Set: 59}}},                  // 1980 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1982, Set: 69}}},                  // 1981 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1984, Set: 41}}},                  // 1982 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1985, Callee: 160}}},                // 1983 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1983}, {Kind: Step, Target: 1985}}}, // 1984 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1986}}},                             // 1985 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 403}}},                // 1986 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1988, Set: 59}}},                  // 1987 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1989, Set: 70}}},                  // 1988 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1991, Set: 41}}},                  // 1989 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1992, Callee: 160}}},                // 1990 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1990}, {Kind: Step, Target: 1992}}}, // 1991 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1993}}},                             // 1992 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 404}}},                // 1993 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1995, Set: 59}}},                  // 1994 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1996, Set: 61}}},                  // 1995 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1998, Set: 41}}},                  // 1996 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1999, Callee: 160}}},                // 1997 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1997}, {Kind: Step, Target: 1999}}}, // 1998 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2000}}},                             // 1999 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 405}}},                // 2000 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2003, Set: 71}}},                  // 2001 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2004, Callee: 160}}},                // 2002 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2002}, {Kind: Step, Target: 2004}}}, // 2003 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2005}}},                             // 2004 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 406}}},                // 2005 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2008, Set: 108}}},                 // 2006 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2009, Callee: 160}}},                // 2007 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2007}, {Kind: Step, Target: 2009}}}, // 2008 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2010}}},                             // 2009 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 408}}},                // 2010 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2013, Set: 100}}},                 // 2011 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2014, Callee: 160}}},                // 2012 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2012}, {Kind: Step, Target: 2014}}}, // 2013 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2015}}},                             // 2014 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 409}}},                // 2015 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2018, Set: 110}}},                 // 2016 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2019, Callee: 160}}},                // 2017 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2017}, {Kind: Step, Target: 2019}}}, // 2018 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2020}}},                             // 2019 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 410}}},                // 2020 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2023, Set: 129}}},                 // 2021 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2024, Callee: 160}}},                // 2022 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2022}, {Kind: Step, Target: 2024}}}, // 2023 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2025}}},                             // 2024 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 412}}},                // 2025 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 135}}},                 // 2026 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2029, Callee: 160}}},                // 2027 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2027}, {Kind: Step, Target: 2029}}}, // 2028 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2030}}},                             // 2029 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 413}}},                // 2030 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2033, Callee: 336}}},                // 2031 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2031}, {Kind: Step, Target: 2033}}}, // 2032 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2034}}},                             // 2033 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2036, Set: 177}}},                 // 2034 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2037, Callee: 160}}},                // 2035 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2035}, {Kind: Step, Target: 2037}}}, // 2036 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2038}}},                             // 2037 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 414}}},                // 2038 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2041, Set: 178}}},                 // 2039 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2042, Callee: 160}}},                // 2040 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2040}, {Kind: Step, Target: 2042}}}, // 2041 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2043}}},                             // 2042 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 416}}},                // 2043 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 179}}},                 // 2044 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2047, Callee: 160}}},                // 2045 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2045}, {Kind: Step, Target: 2047}}}, // 2046 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2048}}},                             // 2047 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 417}}},                // 2048 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 180}}},                 // 2049 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2052, Set: 105}}},                 // 2050 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2053, Callee: 160}}},                // 2051 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2051}, {Kind: Step, Target: 2053}}}, // 2052 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2054}}},                             // 2053 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 419}}},                // 2054 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2057, Set: 181}}},                 // 2055 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2058, Callee: 160}}},                // 2056 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2056}, {Kind: Step, Target: 2058}}}, // 2057 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2059}}},                             // 2058 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 425}}},                // 2059 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2061, Set: 101}}},                 // 2060 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2063, Set: 102}}},                 // 2061 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2064, Callee: 160}}},                // 2062 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2062}, {Kind: Step, Target: 2064}}}, // 2063 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2065}}},                             // 2064 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 411}}},                // 2065 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2068, Set: 182}}},                 // 2066 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2069, Callee: 160}}},                // 2067 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2067}, {Kind: Step, Target: 2069}}}, // 2068 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2070}}},                             // 2069 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 415}}},                // 2070 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2073, Set: 183}}},                 // 2071 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2074, Callee: 160}}},                // 2072 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2072}, {Kind: Step, Target: 2074}}}, // 2073 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2075}}},                             // 2074 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 418}}},                // 2075 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2078, Set: 184}}},                 // 2076 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2079, Callee: 160}}},                // 2077 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2077}, {Kind: Step, Target: 2079}}}, // 2078 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2080}}},                             // 2079 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 420}}},                // 2080 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2083, Set: 185}}},                 // 2081 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2084, Callee: 160}}},                // 2082 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2082}, {Kind: Step, Target: 2084}}}, // 2083 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2085}}},                             // 2084 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 421}}},                // 2085 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2088, Set: 103}}},                 // 2086 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2089, Callee: 160}}},                // 2087 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2087}, {Kind: Step, Target: 2089}}}, // 2088 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2090}}},                             // 2089 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 422}}},                // 2090 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2092, Set: 104}}},                 // 2091 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2094, Set: 105}}},                 // 2092 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2095, Callee: 160}}},                // 2093 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2093}, {Kind: Step, Target: 2095}}}, // 2094 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2096}}},                             // 2095 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 423}}},                // 2096 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2099, Set: 186}}},                 // 2097 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2100, Callee: 160}}},                // 2098 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2098}, {Kind: Step, Target: 2100}}}, // 2099 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2101}}},                             // 2100 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 424}}},                // 2101 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2104, Set: 9}}},                   // 2102 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2105, Callee: 160}}},                // 2103 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2103}, {Kind: Step, Target: 2105}}}, // 2104 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2106}}},                             // 2105 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 426}}},                // 2106 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 106}}},                 // 2107 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2110, Set: 107}}},                 // 2108 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2111, Callee: 160}}},                // 2109 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2109}, {Kind: Step, Target: 2111}}}, // 2110 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2112}}},                             // 2111 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 427}}},                // 2112 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2115, Set: 166}}},                 // 2113 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 160}}},                // 2114 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2114}, {Kind: Step, Target: 2116}}}, // 2115 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2117}}},                             // 2116 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2119, Callee: 428}}},                // 2117 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1975}, {Kind: Step, Target: 1980}, {Kind: Step, Target: 1987}, {Kind: Step, Target: 1994}, {Kind: Step, Target: 2001}, {Kind: Step, Target: 2006}, {Kind: Step, Target: 2011}, {Kind: Step, Target: 2016}, {Kind: Step, Target: 2021}, {Kind: Step, Target: 2026}, {Kind: Step, Target: 2032}, {Kind: Step, Target: 2039}, {Kind: Step, Target: 2044}, {Kind: Step, Target: 2049}, {Kind: Step, Target: 2055}, {Kind: Step, Target: 2060}, {Kind: Step, Target: 2066}, {Kind: Step, Target: 2071}, {Kind: Step, Target: 2076}, {Kind: Step, Target: 2081}, {Kind: Step, Target: 2086}, {Kind: Step, Target: 2091}, {Kind: Step, Target: 2097}, {Kind: Step, Target: 2102}, {Kind: Step, Target: 2107}, {Kind: Step, Target: 2113}}}, // 2118 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2119 droppedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 187}}},                 // 2120 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2122, Set: 1}}},                   // 2121 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2158, Callee: 112}}},                // 2122 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2158, Callee: 111}}},                // 2123 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 188}}},                 // 2124 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 189}}},                 // 2125 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2128, Callee: 118}}},                // 2126 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2126}, {Kind: Step, Target: 2128}}}, // 2127 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2158}}},                             // 2128 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2131, Set: 190}}},                 // 2129 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 118}}},                // 2130 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2130}, {Kind: Step, Target: 2132}}}, // 2131 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2158}}},                             // 2132 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2135, Set: 191}}},                 // 2133 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 118}}},                // 2134 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2134}, {Kind: Step, Target: 2136}}}, // 2135 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2158}}},                             // 2136 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 17}}},                  // 2137 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2140, Callee: 118}}},                // 2138 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2138}, {Kind: Step, Target: 2140}}}, // 2139 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2158}}},                             // 2140 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2142, Set: 35}}},                  // 2141 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2144, Set: 192}}},                 // 2142 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2145, Callee: 118}}},                // 2143 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2143}, {Kind: Step, Target: 2145}}}, // 2144 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2158}}},                             // 2145 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 193}}},                 // 2146 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 194}}},                 // 2147 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 195}}},                 // 2148 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 196}}},                 // 2149 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 197}}},                 // 2150 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2158, Callee: 25}}},                 // 2151 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 135}}},                 // 2152 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2154, Callee: 413}}},                // 2153 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 137}}},                 // 2154 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 138}}},                 // 2155 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2158}}},                             // 2156 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2121}, {Kind: Step, Target: 2123}, {Kind: Step, Target: 2124}, {Kind: Step, Target: 2125}, {Kind: Step, Target: 2129}, {Kind: Step, Target: 2133}, {Kind: Step, Target: 2137}, {Kind: Step, Target: 2141}, {Kind: Step, Target: 2146}, {Kind: Step, Target: 2147}, {Kind: Step, Target: 2148}, {Kind: Step, Target: 2149}, {Kind: Step, Target: 2150}, {Kind: Step, Target: 2151}, {Kind: Step, Target: 2152}}}, // 2157 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2158 showStatement
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2160, Set: 1}}},                   // 2159 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2162, Set: 4}}},                   // 2160 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2163, Callee: 430}}},                // 2161 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2161}, {Kind: Step, Target: 2163}}}, // 2162 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2163 showCreateDomain
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 41}}},                  // 2164 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 402}}},                // 2165 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 59}}},                  // 2166 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2168, Set: 69}}},                  // 2167 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 41}}},                  // 2168 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 403}}},                // 2169 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2171, Set: 59}}},                  // 2170 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 70}}},                  // 2171 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2173, Set: 41}}},                  // 2172 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 404}}},                // 2173 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2175, Set: 59}}},                  // 2174 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 61}}},                  // 2175 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 41}}},                  // 2176 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 405}}},                // 2177 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2179, Set: 71}}},                  // 2178 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 406}}},                // 2179 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2181, Set: 108}}},                 // 2180 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 408}}},                // 2181 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2183, Set: 100}}},                 // 2182 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 409}}},                // 2183 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2185, Set: 110}}},                 // 2184 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 410}}},                // 2185 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 129}}},                 // 2186 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 412}}},                // 2187 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2189, Set: 135}}},                 // 2188 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 413}}},                // 2189 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2192, Callee: 336}}},                // 2190 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2190}, {Kind: Step, Target: 2192}}}, // 2191 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2193}}},                             // 2192 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2194, Set: 177}}},                 // 2193 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 414}}},                // 2194 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2196, Set: 178}}},                 // 2195 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 416}}},                // 2196 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2198, Set: 179}}},                 // 2197 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 417}}},                // 2198 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2200, Set: 180}}},                 // 2199 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2201, Set: 105}}},                 // 2200 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 419}}},                // 2201 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 181}}},                 // 2202 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 425}}},                // 2203 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 101}}},                 // 2204 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2206, Set: 102}}},                 // 2205 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 411}}},                // 2206 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2208, Set: 182}}},                 // 2207 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 415}}},                // 2208 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2210, Set: 183}}},                 // 2209 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 418}}},                // 2210 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2212, Set: 184}}},                 // 2211 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 420}}},                // 2212 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2214, Set: 185}}},                 // 2213 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 421}}},                // 2214 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2216, Set: 103}}},                 // 2215 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 422}}},                // 2216 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2218, Set: 104}}},                 // 2217 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2219, Set: 105}}},                 // 2218 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 423}}},                // 2219 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2221, Set: 186}}},                 // 2220 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 424}}},                // 2221 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2223, Set: 9}}},                   // 2222 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 426}}},                // 2223 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2225, Set: 106}}},                 // 2224 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2226, Set: 107}}},                 // 2225 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 427}}},                // 2226 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2228, Set: 166}}},                 // 2227 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 428}}},                // 2228 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2164}, {Kind: Step, Target: 2166}, {Kind: Step, Target: 2170}, {Kind: Step, Target: 2174}, {Kind: Step, Target: 2178}, {Kind: Step, Target: 2180}, {Kind: Step, Target: 2182}, {Kind: Step, Target: 2184}, {Kind: Step, Target: 2186}, {Kind: Step, Target: 2188}, {Kind: Step, Target: 2191}, {Kind: Step, Target: 2195}, {Kind: Step, Target: 2197}, {Kind: Step, Target: 2199}, {Kind: Step, Target: 2202}, {Kind: Step, Target: 2204}, {Kind: Step, Target: 2207}, {Kind: Step, Target: 2209}, {Kind: Step, Target: 2211}, {Kind: Step, Target: 2213}, {Kind: Step, Target: 2215}, {Kind: Step, Target: 2217}, {Kind: Step, Target: 2220}, {Kind: Step, Target: 2222}, {Kind: Step, Target: 2224}, {Kind: Step, Target: 2227}}}, // 2229 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2230 modelRef
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2260, Set: 198}}},                 // 2231 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2261, Set: 4}}},                   // 2232 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2234, Set: 135}}},                 // 2233 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2236, Callee: 413}}},                // 2234 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2237, Callee: 115}}},                // 2235 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2235}, {Kind: Step, Target: 2237}}}, // 2236 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2261}}},                             // 2237 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2261, Callee: 114}}},                // 2238 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2240, Set: 104}}},                 // 2239 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 105}}},                 // 2240 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2243, Callee: 423}}},                // 2241 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2244, Callee: 118}}},                // 2242 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2242}, {Kind: Step, Target: 2244}}}, // 2243 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2261}}},                             // 2244 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2246, Set: 96}}},                  // 2245 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2249, Callee: 407}}},                // 2246 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2248, Set: 98}}},                  // 2247 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2250, Callee: 163}}},                // 2248 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2247}, {Kind: Step, Target: 2250}}}, // 2249 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2261}}},                             // 2250 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2261, Callee: 117}}},                // 2251 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2253, Set: 199}}},                 // 2252 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2261, Callee: 125}}},                // 2253 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2261, Callee: 123}}},                // 2254 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2256, Set: 200}}},                 // 2255 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2258, Set: 18}}},                  // 2256 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2259, Callee: 118}}},                // 2257 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2257}, {Kind: Step, Target: 2259}}}, // 2258 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2261}}},                             // 2259 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2232}, {Kind: Step, Target: 2233}, {Kind: Step, Target: 2238}, {Kind: Step, Target: 2239}, {Kind: Step, Target: 2245}, {Kind: Step, Target: 2251}, {Kind: Step, Target: 2252}, {Kind: Step, Target: 2254}, {Kind: Step, Target: 2255}}}, // 2260 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2261 describeStatement
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2264, Callee: 336}}},                // 2262 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2262}, {Kind: Step, Target: 2264}}}, // 2263 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2265}}},                             // 2264 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2266, Set: 177}}},                 // 2265 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 414}}},                // 2266 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 182}}},                 // 2267 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 415}}},                // 2268 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2270, Set: 110}}},                 // 2269 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 410}}},                // 2270 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2272, Set: 178}}},                 // 2271 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 416}}},                // 2272 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2274, Set: 179}}},                 // 2273 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 417}}},                // 2274 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2276, Set: 183}}},                 // 2275 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 418}}},                // 2276 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2278, Set: 184}}},                 // 2277 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 420}}},                // 2278 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 185}}},                 // 2279 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 421}}},                // 2280 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2282, Set: 181}}},                 // 2281 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 425}}},                // 2282 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 180}}},                 // 2283 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2285, Set: 105}}},                 // 2284 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 419}}},                // 2285 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2287, Set: 106}}},                 // 2286 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2288, Set: 107}}},                 // 2287 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 427}}},                // 2288 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2290, Set: 9}}},                   // 2289 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 426}}},                // 2290 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2292, Set: 166}}},                 // 2291 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 428}}},                // 2292 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2263}, {Kind: Step, Target: 2267}, {Kind: Step, Target: 2269}, {Kind: Step, Target: 2271}, {Kind: Step, Target: 2273}, {Kind: Step, Target: 2275}, {Kind: Step, Target: 2277}, {Kind: Step, Target: 2279}, {Kind: Step, Target: 2281}, {Kind: Step, Target: 2283}, {Kind: Step, Target: 2286}, {Kind: Step, Target: 2289}, {Kind: Step, Target: 2291}}}, // 2293 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2294 describedModel
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2296, Set: 201}}},                 // 2295 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 42}}},                  // 2296 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2302, Callee: 116}}},                // 2297 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2299, Set: 43}}},                  // 2298 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2301, Callee: 116}}},                // 2299 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2298}}},                             // 2300 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2304}}},                             // 2301 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2300}, {Kind: Step, Target: 2303}}}, // 2302 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2306}}},                             // 2303 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2302}}},                             // 2304 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2297}, {Kind: Step, Target: 2306}}}, // 2305 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2307}}},                             // 2306 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 44}}},                  // 2307 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2308 branchBindings
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2310, Callee: 401}}},                // 2309 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2311, Set: 202}}},                 // 2310 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2312, Callee: 170}}},                // 2311 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2312 branchBinding
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2315, Set: 203}}},                 // 2313 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2316, Set: 18}}},                  // 2314 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2314}, {Kind: Step, Target: 2316}}}, // 2315 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2319}}},                             // 2316 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2318, Set: 204}}},                 // 2317 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2320, Callee: 163}}},                // 2318 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2317}, {Kind: Step, Target: 2320}}}, // 2319 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2322}}},                             // 2320 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2323, Callee: 118}}},                // 2321 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2321}, {Kind: Step, Target: 2323}}}, // 2322 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2323 describeTransaction
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 116}}},                 // 2324 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2326, Set: 205}}},                 // 2325 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2326 formatSelector
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 206}}},                 // 2327 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2329, Set: 207}}},                 // 2328 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2330, Callee: 434}}},                // 2329 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2330 cordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 208}}},                 // 2331 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2333, Set: 207}}},                 // 2332 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 434}}},                // 2333 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2334 uncordonNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2336, Set: 209}}},                 // 2335 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2337, Set: 207}}},                 // 2336 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2338, Callee: 434}}},                // 2337 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2338 drainNode
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2341, Set: 207}}},                 // 2339 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2342, Callee: 160}}},                // 2340 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2340}, {Kind: Step, Target: 2342}}}, // 2341 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2343}}},                             // 2342 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2344, Callee: 434}}},                // 2343 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2344 dropNode
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2348, Set: 210}}},                 // 2345 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2347, Set: 4}}},                   // 2346 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2349, Callee: 430}}},                // 2347 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2346}, {Kind: Step, Target: 2349}}}, // 2348 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2349 rebalance
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2351, Set: 211}}},                 // 2350 relocate
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2352, Callee: 125}}},                // 2351 relocate
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                              // 2352 relocate
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2358, Callee: 126}}},                // 2353 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2355, Set: 43}}},                  // 2354 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2357, Callee: 126}}},                // 2355 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2354}}},                             // 2356 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2360}}},                             // 2357 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2356}, {Kind: Step, Target: 2359}}}, // 2358 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2367}}},                             // 2359 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2358}}},                             // 2360 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2362, Set: 32}}},                  // 2361 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2363, Callee: 127}}},                // 2362 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2364, Set: 30}}},                  // 2363 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2365, Callee: 127}}},                // 2364 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2367}}},                             // 2365 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2353}, {Kind: Step, Target: 2361}}}, // 2366 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2368}}},                             // 2367 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2369, Set: 212}}},                 // 2368 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2370, Set: 207}}},                 // 2369 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 434}}},                // 2370 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2381, Callee: 128}}},                // 2371 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2374, Set: 43}}},                  // 2372 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2372}, {Kind: Step, Target: 2374}}}, // 2373 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2375}}},                             // 2374 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2376, Set: 40}}},                  // 2375 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2377, Callee: 129}}},                // 2376 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2378, Callee: 128}}},                // 2377 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2380}}},                             // 2378 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2373}}},                             // 2379 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2383}}},                             // 2380 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2379}, {Kind: Step, Target: 2382}}}, // 2381 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                              // 2382 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2381}}},                             // 2383 relocation
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2387, Callee: 129}}},                // 2384 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2386, Set: 213}}},                 // 2385 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2388, Callee: 164}}},                // 2386 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2385}, {Kind: Step, Target: 2388}}}, // 2387 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                              // 2388 movedMember
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2394, Callee: 129}}},                // 2389 members
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2391, Set: 43}}},                  // 2390 members
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2393, Callee: 129}}},                // 2391 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2390}}},                             // 2392 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2396}}},                             // 2393 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2392}, {Kind: Step, Target: 2395}}}, // 2394 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                              // 2395 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2394}}},                             // 2396 members
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2398, Set: 214}}},                 // 2397 preferences
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2399, Set: 215}}},                 // 2398 preferences
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                              // 2399 preferences
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2401, Set: 177}}},                 // 2400 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 414}}},                // 2401 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2403, Set: 182}}},                 // 2402 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 415}}},                // 2403 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2405, Set: 186}}},                 // 2404 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 424}}},                // 2405 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 178}}},                 // 2406 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 416}}},                // 2407 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2409, Set: 179}}},                 // 2408 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 417}}},                // 2409 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2411, Set: 184}}},                 // 2410 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 420}}},                // 2411 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2413, Set: 185}}},                 // 2412 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 421}}},                // 2413 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2415, Set: 183}}},                 // 2414 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 418}}},                // 2415 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2417, Set: 180}}},                 // 2416 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2418, Set: 105}}},                 // 2417 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 419}}},                // 2418 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2420, Set: 103}}},                 // 2419 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 422}}},                // 2420 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 104}}},                 // 2421 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2423, Set: 105}}},                 // 2422 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 423}}},                // 2423 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2425, Set: 181}}},                 // 2424 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 425}}},                // 2425 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2427, Set: 106}}},                 // 2426 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2428, Set: 107}}},                 // 2427 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 427}}},                // 2428 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2430, Set: 135}}},                 // 2429 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 413}}},                // 2430 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2400}, {Kind: Step, Target: 2402}, {Kind: Step, Target: 2404}, {Kind: Step, Target: 2406}, {Kind: Step, Target: 2408}, {Kind: Step, Target: 2410}, {Kind: Step, Target: 2412}, {Kind: Step, Target: 2414}, {Kind: Step, Target: 2416}, {Kind: Step, Target: 2419}, {Kind: Step, Target: 2421}, {Kind: Step, Target: 2424}, {Kind: Step, Target: 2426}, {Kind: Step, Target: 2429}}}, // 2431 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2432 member
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2434, Set: 216}}},                                                                         // 2433 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2435, Callee: 430}}},                                                                        // 2434 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2435 useDomain
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2437, Set: 217}}},                                                                         // 2436 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2438, Set: 218}}},                                                                         // 2437 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2438 listDomains
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2440, Set: 219}}},                                                                         // 2439 begin
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2440 begin
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2442, Set: 220}}},                                                                         // 2441 commit
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2442 commit
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2444, Set: 221}}},                                                                         // 2443 revert
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2444 revert
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2446, Set: 222}}},                                                                         // 2445 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2447, Set: 203}}},                                                                         // 2446 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2448, Set: 18}}},                                                                          // 2447 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2448 attachTransaction
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2455, Set: 200}}},                                                                         // 2449 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2456, Set: 35}}},                                                                          // 2450 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2453, Set: 4}}},                                                                           // 2451 backup
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2454, Callee: 430}}},                                                                        // 2452 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2452}, {Kind: Step, Target: 2454}}},                                                         // 2453 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2456}}},                                                                                     // 2454 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2450}, {Kind: Step, Target: 2451}}},                                                         // 2455 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2457}}},                                                                                     // 2456 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2458, Set: 30}}},                                                                          // 2457 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2461, Set: 18}}},                                                                          // 2458 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2460, Set: 79}}},                                                                          // 2459 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2462, Set: 223}}},                                                                         // 2460 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2459}, {Kind: Step, Target: 2462}}},                                                         // 2461 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2469}}},                                                                                     // 2462 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 79}}},                                                                          // 2463 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 138}}},                                                                         // 2464 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 79}}},                                                                          // 2465 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 224}}},                                                                         // 2466 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2468, Set: 120}}},                                                                         // 2467 backup
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2470, Callee: 165}}},                                                                        // 2468 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2463}, {Kind: Step, Target: 2465}, {Kind: Step, Target: 2467}, {Kind: Step, Target: 2470}}}, // 2469 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                                                      // 2470 backup
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2472, Set: 225}}},                                                                         // 2471 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2473, Set: 35}}},                                                                          // 2472 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2474, Set: 32}}},                                                                          // 2473 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 18}}},                                                                          // 2474 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2477, Set: 20}}},                                                                          // 2475 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2475}, {Kind: Step, Target: 2477}}},                                                         // 2476 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2482}}},                                                                                     // 2477 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2479, Set: 34}}},                                                                          // 2478 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2480, Set: 226}}},                                                                         // 2479 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2481, Set: 27}}},                                                                          // 2480 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2483, Set: 227}}},                                                                         // 2481 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2478}, {Kind: Step, Target: 2483}}},                                                         // 2482 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2484}}},                                                                                     // 2483 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2500, Callee: 138}}},                                                                        // 2484 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2486, Set: 225}}},                                                                         // 2485 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2487, Set: 4}}},                                                                           // 2486 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2490, Callee: 398}}},                                                                        // 2487 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2489, Set: 90}}},                                                                          // 2488 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2491, Callee: 398}}},                                                                        // 2489 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2488}, {Kind: Step, Target: 2491}}},                                                         // 2490 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2492}}},                                                                                     // 2491 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2493, Set: 32}}},                                                                          // 2492 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2495, Set: 18}}},                                                                          // 2493 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2496, Set: 20}}},                                                                          // 2494 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2494}, {Kind: Step, Target: 2496}}},                                                         // 2495 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2497}}},                                                                                     // 2496 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2498, Callee: 138}}},                                                                        // 2497 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2500}}},                                                                                     // 2498 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2471}, {Kind: Step, Target: 2485}}},                                                         // 2499 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                                                      // 2500 restore
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2502, Set: 228}}},                                                                         // 2501 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2504, Set: 229}}},                                                                         // 2502 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2501}, {Kind: Step, Target: 2504}}},                                                         // 2503 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2510}}},                                                                                     // 2504 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2506, Set: 79}}},                                                                          // 2505 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2511, Set: 138}}},                                                                         // 2506 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2508, Set: 79}}},                                                                          // 2507 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2509, Set: 230}}},                                                                         // 2508 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2511, Set: 231}}},                                                                         // 2509 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2505}, {Kind: Step, Target: 2507}, {Kind: Step, Target: 2511}}},                             // 2510 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                                                      // 2511 restoreOptions
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2513}}},                                                                                     // 2512 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2514, Callee: 140}}},                                                                        // 2513 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2525}}},                                                                                     // 2514 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2516}}},                                                                                     // 2515 expr
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2517, Set: 232}}},                                                                         // 2516 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2524, Callee: 139, Tight: true}}},                                                           // 2517 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2519}}},                                                                                     // 2518 expr
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2520, Set: 233}}},                                                                         // 2519 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2524, Callee: 139, Tight: true}}},                                                           // 2520 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2522}}},                                                                                     // 2521 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2524, Callee: 141}}},                                                                        // 2522 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2515}, {Kind: Step, Target: 2518}, {Kind: Step, Target: 2521}}},                             // 2523 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2527}}},                                                                                     // 2524 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2523}, {Kind: Step, Target: 2526}}},                                                         // 2525 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                                                      // 2526 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2525}}},                                                                                     // 2527 expr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2529}}},                                                                                     // 2528 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2533, Callee: 142}}},                                                                        // 2529 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2531, Set: 234}}},                                                                         // 2530 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2533, Callee: 140, Tight: true}}},                                                           // 2531 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2528}, {Kind: Step, Target: 2530}}},                                                         // 2532 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2545}}},                                                                                     // 2533 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2535}}},                                                                                     // 2534 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2536, Set: 235}}},                                                                         // 2535 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2544, Callee: 140, Tight: true}}},                                                           // 2536 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2538}}},                                                                                     // 2537 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2539, Set: 236}}},                                                                         // 2538 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2544, Callee: 140, Tight: true}}},                                                           // 2539 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2541}}},                                                                                     // 2540 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2542, Set: 90}}},                                                                          // 2541 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2544, Callee: 158}}},                                                                        // 2542 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2534}, {Kind: Step, Target: 2537}, {Kind: Step, Target: 2540}}},                             // 2543 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2547}}},                                                                                     // 2544 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2543}, {Kind: Step, Target: 2546}}},                                                         // 2545 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                                                      // 2546 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2545}}},                                                                                     // 2547 term
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2549, Set: 237}}},                                                                         // 2548 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2601, Callee: 140}}},                                                                        // 2549 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2552, Set: 238}}},                                                                         // 2550 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2553, Set: 239}}},                                                                         // 2551 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2551}, {Kind: Step, Target: 2553}}},                                                         // 2552 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2554}}},                                                                                     // 2553 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2555, Set: 240}}},                                                                         // 2554 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2556, Set: 32}}},                                                                          // 2555 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2601, Callee: 140}}},                                                                        // 2556 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 239}}},                                                                         // 2557 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2557}, {Kind: Step, Target: 2559}}},                                                         // 2558 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2560}}},                                                                                     // 2559 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2561, Set: 241}}},                                                                         // 2560 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2601, Callee: 140}}},                                                                        // 2561 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2564, Set: 239}}},                                                                         // 2562 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2562}, {Kind: Step, Target: 2564}}},                                                         // 2563 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2565}}},                                                                                     // 2564 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2566, Set: 242}}},                                                                         // 2565 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2567, Callee: 140}}},                                                                        // 2566 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2568, Set: 232}}},                                                                         // 2567 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2569, Callee: 140}}},                                                                        // 2568 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2601}}},                                                                                     // 2569 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2572, Set: 238}}},                                                                         // 2570 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2573, Set: 239}}},                                                                         // 2571 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2571}, {Kind: Step, Target: 2573}}},                                                         // 2572 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2574}}},                                                                                     // 2573 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2577, Set: 243}}},                                                                         // 2574 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2576, Set: 90}}},                                                                          // 2575 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2578, Callee: 158}}},                                                                        // 2576 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2575}, {Kind: Step, Target: 2578}}},                                                         // 2577 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2601}}},                                                                                     // 2578 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2581, Set: 239}}},                                                                         // 2579 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2579}, {Kind: Step, Target: 2581}}},                                                         // 2580 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2582}}},                                                                                     // 2581 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2583, Set: 39}}},                                                                          // 2582 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2584, Set: 42}}},                                                                          // 2583 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2589, Callee: 139}}},                                                                        // 2584 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2586, Set: 43}}},                                                                          // 2585 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2588, Callee: 139}}},                                                                        // 2586 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2585}}},                                                                                     // 2587 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2591}}},                                                                                     // 2588 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2587}, {Kind: Step, Target: 2590}}},                                                         // 2589 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2593}}},                                                                                     // 2590 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2589}}},                                                                                     // 2591 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2594, Set: 43}}},                                                                          // 2592 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2592}, {Kind: Step, Target: 2594}}},                                                         // 2593 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2595}}},                                                                                     // 2594 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2598, Set: 44}}},                                                                          // 2595 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2597, Set: 90}}},                                                                          // 2596 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2599, Callee: 158}}},                                                                        // 2597 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2596}, {Kind: Step, Target: 2599}}},                                                         // 2598 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2601}}},                                                                                     // 2599 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2548}, {Kind: Step, Target: 2550}, {Kind: Step, Target: 2558}, {Kind: Step, Target: 2563}, {Kind: Step, Target: 2570}, {Kind: Step, Target: 2580}}}, // 2600 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},               // 2601 comparison
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 143}}}, // 2602 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 144}}}, // 2603 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 145}}}, // 2604 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 149}}}, // 2605 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 150}}}, // 2606 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 151}}}, // 2607 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 154}}}, // 2608 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2610, Set: 42}}},   // 2609 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2611, Callee: 139}}}, // 2610 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2612, Set: 44}}},   // 2611 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2614}}},              // 2612 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2602}, {Kind: Step, Target: 2603}, {Kind: Step, Target: 2604}, {Kind: Step, Target: 2605}, {Kind: Step, Target: 2606}, {Kind: Step, Target: 2607}, {Kind: Step, Target: 2608}, {Kind: Step, Target: 2609}}}, // 2613 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2614 primary
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2616, Set: 244}}},                                             // 2615 literal
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2616 literal
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2618, Set: 166}}},                                             // 2617 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2619, Set: 245}}},                                             // 2618 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 396}}},                                            // 2619 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2621, Set: 42}}},                                              // 2620 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2622, Callee: 148}}},                                            // 2621 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2623, Set: 44}}},                                              // 2622 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2623 udfCall
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2625, Callee: 147}}},                                            // 2624 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2634, Set: 42}}},                                              // 2625 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2635, Set: 246}}},                                             // 2626 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2630, Callee: 148}}},                                            // 2627 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2629, Set: 90}}},                                              // 2628 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2631, Callee: 146}}},                                            // 2629 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2628}, {Kind: Step, Target: 2631}}},                             // 2630 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2635}}},                                                         // 2631 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2633, Set: 240}}},                                             // 2632 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2635, Callee: 139}}},                                            // 2633 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2626}, {Kind: Step, Target: 2627}, {Kind: Step, Target: 2632}}}, // 2634 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2636}}},                                                         // 2635 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2637, Set: 44}}},                                              // 2636 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2637 call
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2656, Set: 69}}},                                              // 2638 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2640, Set: 47}}},                                              // 2639 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2641, Set: 48}}},                                              // 2640 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2644, Callee: 33}}},                                             // 2641 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2643, Set: 43}}},                                              // 2642 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2645, Callee: 35}}},                                             // 2643 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2642}}},                                                         // 2644 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2646}}},                                                         // 2645 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2644}, {Kind: Step, Target: 2647}}},                             // 2646 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2648}}},                                                         // 2647 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2649, Set: 49}}},                                              // 2648 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2656}}},                                                         // 2649 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2651, Set: 50}}},                                              // 2650 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2652, Set: 48}}},                                              // 2651 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2653, Callee: 33}}},                                             // 2652 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2654, Set: 49}}},                                              // 2653 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2656}}},                                                         // 2654 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2638}, {Kind: Step, Target: 2639}, {Kind: Step, Target: 2650}}}, // 2655 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2656 nestedType
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2658, Callee: 396}}},                                            // 2657 functionName
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2658 functionName
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2664, Callee: 139}}},                                            // 2659 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2661, Set: 43}}},                                              // 2660 arguments
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2663, Callee: 139}}},                                            // 2661 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2660}}},                                                         // 2662 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2666}}},                                                         // 2663 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2662}, {Kind: Step, Target: 2665}}},                             // 2664 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2668}}},                                                         // 2665 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2664}}},                                                         // 2666 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2669, Set: 43}}},                                              // 2667 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2667}, {Kind: Step, Target: 2669}}},                             // 2668 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2671}}},                                                         // 2669 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2659}, {Kind: Step, Target: 2671}}},                             // 2670 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2671 arguments
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2673, Set: 247}}},                                             // 2672 array
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2678, Callee: 139}}},                                            // 2673 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2675, Set: 43}}},                                              // 2674 array
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2677, Callee: 139}}},                                            // 2675 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2674}}},                                                         // 2676 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2680}}},                                                         // 2677 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2676}, {Kind: Step, Target: 2679}}},                             // 2678 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2682}}},                                                         // 2679 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2678}}},                                                         // 2680 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2683, Set: 43}}},                                              // 2681 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2681}, {Kind: Step, Target: 2683}}},                             // 2682 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2684}}},                                                         // 2683 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2685, Set: 248}}},                                             // 2684 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2685 array
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2687, Set: 249}}},                                             // 2686 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2688, Callee: 139}}},                                            // 2687 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 250}}},                                             // 2688 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2690, Callee: 139}}},                                            // 2689 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2691, Set: 251}}},                                             // 2690 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2692, Callee: 139}}},                                            // 2691 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2693, Set: 252}}},                                             // 2692 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2693 ifExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2696, Set: 253}}},                                             // 2694 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2697, Callee: 152}}},                                            // 2695 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2695}, {Kind: Step, Target: 2697}}},                             // 2696 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2699}}},                                                         // 2697 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2700, Callee: 153}}},                                            // 2698 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2698}}},                                                         // 2699 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2701}}},                                                         // 2700 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2699}, {Kind: Step, Target: 2702}}},                             // 2701 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2705}}},                                                         // 2702 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2704, Set: 251}}},                                             // 2703 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2706, Callee: 139}}},                                            // 2704 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2703}, {Kind: Step, Target: 2706}}},                             // 2705 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2707}}},                                                         // 2706 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2708, Set: 252}}},                                             // 2707 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2708 caseExpr
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2710, Callee: 139}}},                                            // 2709 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2710 caseOperand
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2712, Set: 254}}},                                             // 2711 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2713, Callee: 139}}},                                            // 2712 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2714, Set: 250}}},                                             // 2713 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2715, Callee: 139}}},                                            // 2714 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2715 whenArm
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2723, Callee: 156}}},                                            // 2716 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2718, Callee: 157}}},                                            // 2717 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2719, Set: 255}}},                                             // 2718 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2720, Callee: 156}}},                                            // 2719 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2723}}},                                                         // 2720 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2723, Callee: 155}}},                                            // 2721 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2716}, {Kind: Step, Target: 2717}, {Kind: Step, Target: 2721}}}, // 2722 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2723 fieldRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2725, Set: 256}}},                                             // 2724 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2726, Set: 255}}},                                             // 2725 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2727, Callee: 396}}},                                            // 2726 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2728, Set: 255}}},                                             // 2727 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2729, Callee: 156}}},                                            // 2728 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2729 stateRef
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2731, Callee: 396}}},                                            // 2730 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2731 fieldName
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2733, Set: 257}}},                                             // 2732 scope
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2733 scope
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2735, Set: 258}}},                                             // 2734 castType
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2735 castType
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2737, Set: 249}}},                                             // 2736 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2738, Set: 239}}},                                             // 2737 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2739, Set: 259}}},                                             // 2738 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2739 ifNotExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2741, Set: 249}}},                                             // 2740 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2742, Set: 259}}},                                             // 2741 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2742 ifExists
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2744, Set: 233}}},                                             // 2743 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2745, Set: 260}}},                                             // 2744 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2745 orReplace
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2747, Set: 261}}},                                             // 2746 attachment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2747 attachment
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2749, Set: 25}}},                                              // 2748 count
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2749 count
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2751, Set: 25}}},                                              // 2750 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2751 unsigned
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2753, Set: 25}}},                                              // 2752 duration
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2754, Callee: 166}}},                                            // 2753 duration
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2754 duration
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2756, Set: 262}}},                                             // 2755 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2756 durationUnit
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2758, Set: 25}}},                                              // 2757 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2759, Callee: 168}}},                                            // 2758 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2759 byteSize
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2761, Set: 263}}},                                             // 2760 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2761 byteUnit
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2765, Callee: 393}}},                                            // 2762 externalName
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2765, Set: 18}}},                                              // 2763 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2762}, {Kind: Step, Target: 2763}}},                             // 2764 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2765 externalName
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2767, Set: 264}}},                                             // 2766 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2767 literalValue
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2769, Set: 96}}},                                              // 2768 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2771, Callee: 407}}},                                            // 2769 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2772, Callee: 172}}},                                            // 2770 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2770}, {Kind: Step, Target: 2772}}},                             // 2771 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2772 resourceBinding
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2776, Set: 98}}},                                              // 2773 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2777, Callee: 164}}},                                            // 2774 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2777, Set: 265}}},                                             // 2775 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2774}, {Kind: Step, Target: 2775}}},                             // 2776 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2777 versionSelector
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2783, Callee: 174}}},                                            // 2778 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2780, Set: 255}}},                                             // 2779 hostName
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2782, Callee: 174}}},                                            // 2780 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2779}}},                                                         // 2781 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2785}}},                                                         // 2782 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2781}, {Kind: Step, Target: 2784}}},                             // 2783 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2789}}},                                                         // 2784 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2783}}},                                                         // 2785 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2789, Set: 18}}},                                              // 2786 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2789, Set: 246}}},                                             // 2787 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2778}, {Kind: Step, Target: 2786}, {Kind: Step, Target: 2787}}}, // 2788 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2789 hostName
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2795, Callee: 175}}},                                            // 2790 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2792, Set: 266}}},                                             // 2791 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2794, Callee: 175}}},                                            // 2792 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2791}}},                                                         // 2793 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2797}}},                                                         // 2794 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2793}, {Kind: Step, Target: 2796}}},                             // 2795 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2796 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2795}}},                                                         // 2797 hostLabel
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2808, Callee: 393}}},                                            // 2798 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2801, Set: 25}}},                                              // 2799 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2799}}},                                                         // 2800 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2802}}},                                                         // 2801 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2800}, {Kind: Step, Target: 2803}}},                             // 2802 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2805}}},                                                         // 2803 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2806, Callee: 393}}},                                            // 2804 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2804}, {Kind: Step, Target: 2806}}},                             // 2805 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2808}}},                                                         // 2806 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2798}, {Kind: Step, Target: 2800}}},                             // 2807 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2808 hostAtom
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2810, Set: 267}}},                                             // 2809 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2822, Set: 268}}},                                             // 2810 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2816, Callee: 177}}},                                            // 2811 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2813, Set: 43}}},                                              // 2812 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2815, Callee: 177}}},                                            // 2813 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2812}}},                                                         // 2814 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2818}}},                                                         // 2815 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2814}, {Kind: Step, Target: 2817}}},                             // 2816 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2820}}},                                                         // 2817 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2816}}},                                                         // 2818 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2821, Set: 43}}},                                              // 2819 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2819}, {Kind: Step, Target: 2821}}},                             // 2820 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2823}}},                                                         // 2821 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2811}, {Kind: Step, Target: 2823}}},                             // 2822 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2824}}},                                                         // 2823 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2825, Set: 269}}},                                             // 2824 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2825 configBlock
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2827, Set: 18}}},                                              // 2826 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2828, Set: 202}}},                                             // 2827 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2829, Callee: 178}}},                                            // 2828 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2829 configEntry
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2834, Set: 18}}},                                              // 2830 configValue
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2834, Set: 25}}},                                              // 2831 configValue
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2834, Callee: 393}}},                                            // 2832 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2830}, {Kind: Step, Target: 2831}, {Kind: Step, Target: 2832}}}, // 2833 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2834 configValue
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2840, Callee: 180}}},                                            // 2835 inputs
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2837, Set: 43}}},                                              // 2836 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2839, Callee: 180}}},                                            // 2837 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2836}}},                                                         // 2838 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2842}}},                                                         // 2839 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2838}, {Kind: Step, Target: 2841}}},                             // 2840 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2844}}},                                                         // 2841 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2840}}},                                                         // 2842 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2845, Callee: 181}}},                                            // 2843 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2843}, {Kind: Step, Target: 2845}}},                             // 2844 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2845 inputs
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2848, Callee: 413}}},                                            // 2846 input
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2849, Callee: 183}}},                                            // 2847 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2847}, {Kind: Step, Target: 2849}}},                             // 2848 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2849 input
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 270}}},                                             // 2850 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2852, Set: 40}}},                                              // 2851 collect
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2857, Callee: 165}}},                                            // 2852 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2854, Set: 87}}},                                              // 2853 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2855, Set: 174}}},                                             // 2854 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2856, Set: 271}}},                                             // 2855 collect
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2858, Callee: 167}}},                                            // 2856 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2853}, {Kind: Step, Target: 2858}}},                             // 2857 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2858 collect
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2860, Set: 272}}},                                             // 2859 filter
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2861, Callee: 183}}},                                            // 2860 filter
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2861 filter
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2863, Set: 201}}},                                             // 2862 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2864, Callee: 139}}},                                            // 2863 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2864 whereClause
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2866, Set: 273}}},                                             // 2865 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2867, Set: 140}}},                                             // 2866 branching
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2870, Callee: 412}}},                                            // 2867 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2870, Set: 274}}},                                             // 2868 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2865}, {Kind: Step, Target: 2868}}},                             // 2869 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2870 branching
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2872, Set: 74}}},                                              // 2871 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2873, Set: 137}}},                                             // 2872 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2874, Set: 138}}},                                             // 2873 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2875, Callee: 413}}},                                            // 2874 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2876, Callee: 186}}},                                            // 2875 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2876 stateDependency
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2878, Set: 275}}},                                             // 2877 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 276}}},                                             // 2878 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2880, Set: 277}}},                                             // 2879 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2881, Set: 268}}},                                             // 2880 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2886, Callee: 187}}},                                            // 2881 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2883, Set: 43}}},                                              // 2882 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2885, Callee: 187}}},                                            // 2883 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2882}}},                                                         // 2884 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2888}}},                                                         // 2885 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2884}, {Kind: Step, Target: 2887}}},                             // 2886 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2890}}},                                                         // 2887 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2886}}},                                                         // 2888 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2891, Set: 43}}},                                              // 2889 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2889}, {Kind: Step, Target: 2891}}},                             // 2890 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2892}}},                                                         // 2891 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2893, Set: 269}}},                                             // 2892 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2895}}},                                                         // 2893 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2877}, {Kind: Step, Target: 2879}}},                             // 2894 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2895 statePolicy
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2899, Callee: 396}}},                                            // 2896 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2899, Set: 18}}},                                              // 2897 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2896}, {Kind: Step, Target: 2897}}},                             // 2898 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2900}}},                                                         // 2899 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2901, Set: 202}}},                                             // 2900 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2902, Callee: 139}}},                                            // 2901 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2902 defaultSet
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2905, Callee: 189}}},                                            // 2903 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2903}, {Kind: Step, Target: 2905}}},                             // 2904 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2907}}},                                                         // 2905 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2908, Callee: 191}}},                                            // 2906 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2906}, {Kind: Step, Target: 2908}}},                             // 2907 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2910}}},                                                         // 2908 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2911, Callee: 183}}},                                            // 2909 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2909}, {Kind: Step, Target: 2911}}},                             // 2910 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2913}}},                                                         // 2911 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2914, Callee: 194}}},                                            // 2912 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2912}, {Kind: Step, Target: 2914}}},                             // 2913 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2914 construction
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2936, Set: 278}}},                                             // 2915 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2926, Set: 279}}},                                             // 2916 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2918, Set: 280}}},                                             // 2917 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2923, Callee: 396}}},                                            // 2918 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2920, Set: 43}}},                                              // 2919 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2922, Callee: 396}}},                                            // 2920 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2919}}},                                                         // 2921 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2925}}},                                                         // 2922 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2921}, {Kind: Step, Target: 2924}}},                             // 2923 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2927}}},                                                         // 2924 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2923}}},                                                         // 2925 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2917}, {Kind: Step, Target: 2927}}},                             // 2926 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2937}}},                                                         // 2927 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2933, Callee: 190}}},                                            // 2928 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2930, Set: 43}}},                                              // 2929 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2932, Callee: 190}}},                                            // 2930 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2929}}},                                                         // 2931 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2935}}},                                                         // 2932 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2931}, {Kind: Step, Target: 2934}}},                             // 2933 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2937}}},                                                         // 2934 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2933}}},                                                         // 2935 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2916}, {Kind: Step, Target: 2928}}},                             // 2936 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2937 inherit
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 396}}},                                            // 2938 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2940, Set: 281}}},                                             // 2939 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2942, Set: 46}}},                                              // 2940 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2939}, {Kind: Step, Target: 2942}}},                             // 2941 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2942 inheritItem
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2944, Set: 16}}},                                              // 2943 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2949, Callee: 192}}},                                            // 2944 setClause
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2946, Set: 43}}},                                              // 2945 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2948, Callee: 192}}},                                            // 2946 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2945}}},                                                         // 2947 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2951}}},                                                         // 2948 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2947}, {Kind: Step, Target: 2950}}},                             // 2949 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2950 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2949}}},                                                         // 2951 setClause
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2953, Callee: 193}}},                                            // 2952 assignment
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2954, Set: 202}}},                                             // 2953 assignment
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2955, Callee: 139}}},                                            // 2954 assignment
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2955 assignment
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2961, Callee: 396}}},                                            // 2956 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2958, Set: 282}}},                                             // 2957 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2959, Set: 255}}},                                             // 2958 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2961, Callee: 396}}},                                            // 2959 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2956}, {Kind: Step, Target: 2957}}},                             // 2960 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2961 setTarget
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2963, Set: 283}}},                                             // 2962 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2968, Callee: 195}}},                                            // 2963 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2965, Set: 43}}},                                              // 2964 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2967, Callee: 195}}},                                            // 2965 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2964}}},                                                         // 2966 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2970}}},                                                         // 2967 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2966}, {Kind: Step, Target: 2969}}},                             // 2968 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2969 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2968}}},                                                         // 2970 invokeClause
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2972, Callee: 147}}},                                            // 2971 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2973, Set: 42}}},                                              // 2972 invocation
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2974, Callee: 148}}},                                            // 2973 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2975, Set: 44}}},                                              // 2974 invocation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2975 invocation
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2985, Set: 284}}},                                             // 2976 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2978, Set: 285}}},                                             // 2977 flush
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2979, Callee: 165}}},                                            // 2978 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2980, Set: 87}}},                                              // 2979 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2981, Set: 174}}},                                             // 2980 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2982, Set: 271}}},                                             // 2981 flush
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2983, Callee: 167}}},                                            // 2982 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2986}}},                                                         // 2983 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2986, Set: 286}}},                                             // 2984 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2977}, {Kind: Step, Target: 2984}}},                             // 2985 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2986 flush
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2988, Set: 287}}},                                             // 2987 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2989, Set: 163}}},                                             // 2988 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2990, Set: 288}}},                                             // 2989 retry
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2991, Callee: 165}}},                                            // 2990 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2992, Set: 87}}},                                              // 2991 retry
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2993, Callee: 165}}},                                            // 2992 retry
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2993 retry
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2995, Set: 289}}},                                             // 2994 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2996, Set: 120}}},                                             // 2995 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 165}}},                                            // 2996 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2997 ackTimeout
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 3001, Set: 290}}},                                             // 2998 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 3001, Callee: 200}}},                                            // 2999 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2998}, {Kind: Step, Target: 2999}}},                             // 3000 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 3001 ackWindow
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 3005, Set: 291}}},                                             // 3002 parallel
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 3004, Set: 87}}},                                              // 3003 parallel
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 3006, Callee: 163}}},                                            // 3004 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 3003}, {Kind: Step, Target: 3006}}},                             // 3005 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 3006 parallel
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3008, Set: 34}}},                                              // 3007 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3009, Set: 75}}},                                              // 3008 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3024, Set: 292}}},                                             // 3009 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3025, Set: 293}}},                                             // 3010 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3025, Set: 294}}},                                             // 3011 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3013, Set: 125}}},                                             // 3012 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3014, Set: 30}}},                                              // 3013 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3015, Callee: 413}}},                                            // 3014 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3016, Set: 16}}},                                              // 3015 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3021, Callee: 202}}},                                            // 3016 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3018, Set: 43}}},                                              // 3017 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3020, Callee: 202}}},                                            // 3018 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3017}}},                                                         // 3019 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3023}}},                                                         // 3020 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3019}, {Kind: Step, Target: 3022}}},                             // 3021 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3025}}},                                                         // 3022 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3021}}},                                                         // 3023 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3010}, {Kind: Step, Target: 3011}, {Kind: Step, Target: 3012}}}, // 3024 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 3025 messageError
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 3027, Callee: 396}}},                                            // 3026 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 3028, Set: 202}}},                                             // 3027 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 3029, Callee: 139}}},                                            // 3028 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 3029 errorSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3031, Set: 34}}},                                              // 3030 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3032, Set: 295}}},                                             // 3031 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3033, Set: 292}}},                                             // 3032 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3034, Set: 296}}},                                             // 3033 generalError
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 3034 generalError
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 3036, Set: 30}}},                                              // 3035 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3039, Callee: 413}}},                                            // 3036 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3039, Callee: 205}}},                                            // 3037 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3035}, {Kind: Step, Target: 3037}}},                             // 3038 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3040}}},                                                         // 3039 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3042, Callee: 188}}},                                            // 3040 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3043, Callee: 196}}},                                            // 3041 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3041}, {Kind: Step, Target: 3043}}},                             // 3042 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3045}}},                                                         // 3043 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3046, Callee: 201}}},                                            // 3044 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3044}, {Kind: Step, Target: 3046}}},                             // 3045 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 3046 route
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 3048, Set: 297}}},                                             // 3047 into
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3050, Callee: 399}}},                                            // 3048 into
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 3051, Set: 137}}},                                             // 3049 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3049}, {Kind: Step, Target: 3051}}},                             // 3050 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 3051 into
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3053, Set: 30}}},                                              // 3052 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 413}}},                                            // 3053 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 205}}},                                            // 3054 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3052}, {Kind: Step, Target: 3054}}},                             // 3055 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3057}}},                                                         // 3056 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3059, Callee: 188}}},                                            // 3057 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3060, Callee: 207}}},                                            // 3058 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3058}, {Kind: Step, Target: 3060}}},                             // 3059 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3062}}},                                                         // 3060 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3063, Callee: 196}}},                                            // 3061 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3061}, {Kind: Step, Target: 3063}}},                             // 3062 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3065}}},                                                         // 3063 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3066, Callee: 201}}},                                            // 3064 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3064}, {Kind: Step, Target: 3066}}},                             // 3065 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 3066 entryRoute
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3068, Set: 273}}},                                             // 3067 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3069, Set: 140}}},                                             // 3068 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3079, Callee: 412}}},                                            // 3069 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3071, Set: 16}}},                                              // 3070 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3076, Callee: 208}}},                                            // 3071 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3073, Set: 43}}},                                              // 3072 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3075, Callee: 208}}},                                            // 3073 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3072}}},                                                         // 3074 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3078}}},                                                         // 3075 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3074}, {Kind: Step, Target: 3077}}},                             // 3076 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3080}}},                                                         // 3077 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3076}}},                                                         // 3078 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3070}, {Kind: Step, Target: 3080}}},                             // 3079 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3083}}},                                                         // 3080 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3083, Set: 274}}},                                             // 3081 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3067}, {Kind: Step, Target: 3081}}},                             // 3082 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 3083 entryBranch
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 396}}},                                            // 3084 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3086, Set: 129}}},                                             // 3085 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3087, Set: 255}}},                                             // 3086 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 396}}},                                            // 3087 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3084}, {Kind: Step, Target: 3085}}},                             // 3088 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3090}}},                                                         // 3089 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3091, Set: 202}}},                                             // 3090 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 139}}},                                            // 3091 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3092 branchSet
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3094, Set: 30}}},                                              // 3093 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3097, Callee: 413}}},                                            // 3094 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3097, Callee: 205}}},                                            // 3095 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3093}, {Kind: Step, Target: 3095}}},                             // 3096 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3098}}},                                                         // 3097 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3100, Callee: 191}}},                                            // 3098 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3101, Callee: 183}}},                                            // 3099 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3099}, {Kind: Step, Target: 3101}}},                             // 3100 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3103}}},                                                         // 3101 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3104, Callee: 196}}},                                            // 3102 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3102}, {Kind: Step, Target: 3104}}},                             // 3103 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3106}}},                                                         // 3104 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3107, Callee: 201}}},                                            // 3105 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3105}, {Kind: Step, Target: 3107}}},                             // 3106 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3107 setRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3109, Set: 30}}},                                              // 3108 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3112, Callee: 413}}},                                            // 3109 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3112, Callee: 205}}},                                            // 3110 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3108}, {Kind: Step, Target: 3110}}},                             // 3111 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3113}}},                                                         // 3112 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3115, Callee: 191}}},                                            // 3113 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3116, Callee: 183}}},                                            // 3114 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3114}, {Kind: Step, Target: 3116}}},                             // 3115 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3118}}},                                                         // 3116 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3119, Callee: 251}}},                                            // 3117 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3117}, {Kind: Step, Target: 3119}}},                             // 3118 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3121}}},                                                         // 3119 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3122, Callee: 201}}},                                            // 3120 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3120}, {Kind: Step, Target: 3122}}},                             // 3121 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3122 windowRoute
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3124, Set: 30}}},                                              // 3123 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3130, Callee: 413}}},                                            // 3124 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3127, Callee: 205}}},                                            // 3125 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3128, Callee: 30}}},                                             // 3126 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3126}, {Kind: Step, Target: 3128}}},                             // 3127 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3130}}},                                                         // 3128 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3123}, {Kind: Step, Target: 3125}}},                             // 3129 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3132}}},                                                         // 3130 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3133, Callee: 191}}},                                            // 3131 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3131}, {Kind: Step, Target: 3133}}},                             // 3132 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3135}}},                                                         // 3133 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3136, Callee: 183}}},                                            // 3134 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3134}, {Kind: Step, Target: 3136}}},                             // 3135 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3138}}},                                                         // 3136 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3139, Callee: 201}}},                                            // 3137 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3137}, {Kind: Step, Target: 3139}}},                             // 3138 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3139 wasmRoute
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3141, Set: 30}}},                                              // 3140 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3142, Callee: 413}}},                                            // 3141 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3144, Callee: 188}}},                                            // 3142 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3145, Callee: 196}}},                                            // 3143 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3143}, {Kind: Step, Target: 3145}}},                             // 3144 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3147}}},                                                         // 3145 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3148, Callee: 201}}},                                            // 3146 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3146}, {Kind: Step, Target: 3148}}},                             // 3147 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3148 addedRoute
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3150, Set: 30}}},                                              // 3149 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3151, Callee: 413}}},                                            // 3150 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3153, Callee: 188}}},                                            // 3151 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3154, Callee: 207}}},                                            // 3152 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3152}, {Kind: Step, Target: 3154}}},                             // 3153 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3156}}},                                                         // 3154 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3157, Callee: 196}}},                                            // 3155 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3155}, {Kind: Step, Target: 3157}}},                             // 3156 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3159}}},                                                         // 3157 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3160, Callee: 201}}},                                            // 3158 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3158}, {Kind: Step, Target: 3160}}},                             // 3159 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 3160 addedEntryRoute
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3162, Set: 30}}},                                              // 3161 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3163, Callee: 413}}},                                            // 3162 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3165, Callee: 191}}},                                            // 3163 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3166, Callee: 183}}},                                            // 3164 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3164}, {Kind: Step, Target: 3166}}},                             // 3165 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3168}}},                                                         // 3166 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 196}}},                                            // 3167 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3167}, {Kind: Step, Target: 3169}}},                             // 3168 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3171}}},                                                         // 3169 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3172, Callee: 201}}},                                            // 3170 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3170}, {Kind: Step, Target: 3172}}},                             // 3171 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3172 addedSetRoute
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3174, Set: 182}}},                                             // 3173 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3175, Callee: 398}}},                                            // 3174 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3176, Set: 32}}},                                              // 3175 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3178, Callee: 179}}},                                            // 3176 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3179, Callee: 182}}},                                            // 3177 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3177}, {Kind: Step, Target: 3179}}},                             // 3178 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3183}}},                                                         // 3179 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3182, Callee: 185}}},                                            // 3180 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3180}}},                                                         // 3181 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3185}}},                                                         // 3182 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3181}, {Kind: Step, Target: 3184}}},                             // 3183 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3187}}},                                                         // 3184 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3183}}},                                                         // 3185 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3188, Callee: 206}}},                                            // 3186 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3186}}},                                                         // 3187 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3189}}},                                                         // 3188 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3187}, {Kind: Step, Target: 3190}}},                             // 3189 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3190 createReingestor
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3192, Set: 182}}},                                             // 3191 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 415}}},                                            // 3192 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3198, Callee: 217}}},                                            // 3193 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3195, Set: 43}}},                                              // 3194 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3197, Callee: 217}}},                                            // 3195 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3194}}},                                                         // 3196 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3200}}},                                                         // 3197 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3196}, {Kind: Step, Target: 3199}}},                             // 3198 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3199 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3198}}},                                                         // 3200 alterReingestor
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3206, Callee: 218}}},                                            // 3201 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3203, Set: 298}}},                                             // 3202 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3204, Set: 299}}},                                             // 3203 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3206, Callee: 213}}},                                            // 3204 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3201}, {Kind: Step, Target: 3202}}},                             // 3205 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3206 reingestorOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3236, Callee: 219}}},                                            // 3207 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3209, Set: 16}}},                                              // 3208 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3210, Set: 272}}},                                             // 3209 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3236, Callee: 183}}},                                            // 3210 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3212, Set: 54}}},                                              // 3211 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3213, Set: 272}}},                                             // 3212 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3236, Set: 201}}},                                             // 3213 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3215, Set: 52}}},                                              // 3214 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3216, Set: 137}}},                                             // 3215 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3217, Set: 138}}},                                             // 3216 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3218, Callee: 413}}},                                            // 3217 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3219, Callee: 186}}},                                            // 3218 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3236}}},                                                         // 3219 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3221, Set: 54}}},                                              // 3220 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3222, Set: 137}}},                                             // 3221 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3223, Set: 138}}},                                             // 3222 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3236, Callee: 413}}},                                            // 3223 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3225, Set: 2}}},                                               // 3224 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3226, Set: 137}}},                                             // 3225 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3227, Set: 138}}},                                             // 3226 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3228, Callee: 413}}},                                            // 3227 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 16}}},                                              // 3228 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3230, Callee: 186}}},                                            // 3229 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3236}}},                                                         // 3230 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3232, Set: 54}}},                                              // 3231 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3233, Set: 299}}},                                             // 3232 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3234, Set: 30}}},                                              // 3233 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3236, Callee: 413}}},                                            // 3234 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3207}, {Kind: Step, Target: 3208}, {Kind: Step, Target: 3211}, {Kind: Step, Target: 3214}, {Kind: Step, Target: 3220}, {Kind: Step, Target: 3224}, {Kind: Step, Target: 3231}}}, // 3235 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                              // 3236 nodeOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3238, Set: 52}}},                  // 3237 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3239, Set: 32}}},                  // 3238 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3241, Callee: 413}}},                // 3239 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3242, Callee: 183}}},                // 3240 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3240}, {Kind: Step, Target: 3242}}}, // 3241 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3262}}},                             // 3242 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3244, Set: 54}}},                  // 3243 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3245, Set: 32}}},                  // 3244 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3262, Callee: 413}}},                // 3245 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3247, Set: 2}}},                   // 3246 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3248, Set: 32}}},                  // 3247 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3253, Callee: 413}}},                // 3248 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3250, Set: 16}}},                  // 3249 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3254, Callee: 183}}},                // 3250 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3252, Set: 54}}},                  // 3251 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3254, Set: 201}}},                 // 3252 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3249}, {Kind: Step, Target: 3251}}}, // 3253 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3262}}},                             // 3254 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3256, Set: 16}}},                  // 3255 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3262, Callee: 181}}},                // 3256 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3258, Set: 54}}},                  // 3257 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3262, Set: 270}}},                 // 3258 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3260, Set: 16}}},                  // 3259 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3262, Callee: 162}}},                // 3260 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3237}, {Kind: Step, Target: 3243}, {Kind: Step, Target: 3246}, {Kind: Step, Target: 3255}, {Kind: Step, Target: 3257}, {Kind: Step, Target: 3259}}}, // 3261 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3262 inputOperation
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3264, Set: 178}}},                                             // 3263 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3265, Callee: 398}}},                                            // 3264 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3266, Set: 32}}},                                              // 3265 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3268, Callee: 179}}},                                            // 3266 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3269, Callee: 182}}},                                            // 3267 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3267}, {Kind: Step, Target: 3269}}},                             // 3268 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3272}}},                                                         // 3269 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3273, Callee: 221}}},                                            // 3270 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3273, Callee: 223}}},                                            // 3271 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3270}, {Kind: Step, Target: 3271}, {Kind: Step, Target: 3273}}}, // 3272 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3275}}},                                                         // 3273 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3276, Callee: 184}}},                                            // 3274 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3274}, {Kind: Step, Target: 3276}}},                             // 3275 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3280}}},                                                         // 3276 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3279, Callee: 185}}},                                            // 3277 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3277}}},                                                         // 3278 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3282}}},                                                         // 3279 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3278}, {Kind: Step, Target: 3281}}},                             // 3280 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3284}}},                                                         // 3281 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3280}}},                                                         // 3282 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3285, Callee: 204}}},                                            // 3283 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3283}}},                                                         // 3284 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3286}}},                                                         // 3285 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3284}, {Kind: Step, Target: 3287}}},                             // 3286 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3287 createJunction
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3289, Set: 300}}},                                             // 3288 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3294, Callee: 222}}},                                            // 3289 unnest
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3291, Set: 43}}},                                              // 3290 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3293, Callee: 222}}},                                            // 3291 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3290}}},                                                         // 3292 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3296}}},                                                         // 3293 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3292}, {Kind: Step, Target: 3295}}},                             // 3294 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3295 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3294}}},                                                         // 3296 unnest
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3300, Callee: 401}}},                                            // 3297 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3299, Set: 90}}},                                              // 3298 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3301, Callee: 400}}},                                            // 3299 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3298}, {Kind: Step, Target: 3301}}},                             // 3300 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3301 unnestedList
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3303, Set: 301}}},                                             // 3302 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3304, Set: 140}}},                                             // 3303 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3309, Callee: 224}}},                                            // 3304 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3306, Set: 43}}},                                              // 3305 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 224}}},                                            // 3306 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3305}}},                                                         // 3307 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3311}}},                                                         // 3308 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3307}, {Kind: Step, Target: 3310}}},                             // 3309 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3314}}},                                                         // 3310 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3309}}},                                                         // 3311 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3313, Set: 302}}},                                             // 3312 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3315, Callee: 163}}},                                            // 3313 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3312}, {Kind: Step, Target: 3315}}},                             // 3314 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3319}}},                                                         // 3315 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3317, Set: 302}}},                                             // 3316 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3319, Callee: 163}}},                                            // 3317 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3302}, {Kind: Step, Target: 3316}}},                             // 3318 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3319 selection
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3322, Callee: 139}}},                                            // 3320 sortKey
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3323, Set: 303}}},                                             // 3321 sortKey
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3321}, {Kind: Step, Target: 3323}}},                             // 3322 sortKey
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3323 sortKey
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3325, Set: 179}}},                                             // 3324 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3326, Callee: 398}}},                                            // 3325 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3327, Set: 32}}},                                              // 3326 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3329, Callee: 179}}},                                            // 3327 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3330, Callee: 182}}},                                            // 3328 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3328}, {Kind: Step, Target: 3330}}},                             // 3329 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3331}}},                                                         // 3330 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3332, Callee: 226}}},                                            // 3331 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3334, Callee: 227}}},                                            // 3332 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3335, Callee: 184}}},                                            // 3333 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3333}, {Kind: Step, Target: 3335}}},                             // 3334 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3339}}},                                                         // 3335 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3338, Callee: 185}}},                                            // 3336 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3336}}},                                                         // 3337 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3341}}},                                                         // 3338 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3337}, {Kind: Step, Target: 3340}}},                             // 3339 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3343}}},                                                         // 3340 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3339}}},                                                         // 3341 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3344, Callee: 204}}},                                            // 3342 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3342}}},                                                         // 3343 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3345}}},                                                         // 3344 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3343}, {Kind: Step, Target: 3346}}},                             // 3345 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3346 createDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3348, Set: 304}}},                                             // 3347 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3349, Set: 34}}},                                              // 3348 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3354, Callee: 139}}},                                            // 3349 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3351, Set: 43}}},                                              // 3350 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3353, Callee: 139}}},                                            // 3351 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3350}}},                                                         // 3352 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3356}}},                                                         // 3353 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3352}, {Kind: Step, Target: 3355}}},                             // 3354 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3355 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3354}}},                                                         // 3356 deduplicateOn
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3358, Set: 87}}},                                              // 3357 maxTime
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3359, Set: 23}}},                                              // 3358 maxTime
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3360, Callee: 165}}},                                            // 3359 maxTime
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3360 maxTime
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3362, Set: 183}}},                                             // 3361 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3363, Callee: 398}}},                                            // 3362 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3364, Set: 32}}},                                              // 3363 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3366, Callee: 179}}},                                            // 3364 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3367, Callee: 182}}},                                            // 3365 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3365}, {Kind: Step, Target: 3367}}},                             // 3366 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3368}}},                                                         // 3367 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3369, Callee: 229}}},                                            // 3368 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3371, Callee: 227}}},                                            // 3369 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3372, Callee: 184}}},                                            // 3370 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3370}, {Kind: Step, Target: 3372}}},                             // 3371 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3376}}},                                                         // 3372 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3375, Callee: 185}}},                                            // 3373 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3373}}},                                                         // 3374 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3378}}},                                                         // 3375 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3374}, {Kind: Step, Target: 3377}}},                             // 3376 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3380}}},                                                         // 3377 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3376}}},                                                         // 3378 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3381, Callee: 204}}},                                            // 3379 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3379}}},                                                         // 3380 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3382}}},                                                         // 3381 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3380}, {Kind: Step, Target: 3383}}},                             // 3382 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3383 createReorderer
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3385, Set: 140}}},                                             // 3384 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3390, Callee: 139}}},                                            // 3385 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3387, Set: 43}}},                                              // 3386 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3389, Callee: 139}}},                                            // 3387 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3386}}},                                                         // 3388 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3392}}},                                                         // 3389 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3388}, {Kind: Step, Target: 3391}}},                             // 3390 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3391 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3390}}},                                                         // 3392 orderBy
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 218}}},                                            // 3393 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3395, Set: 16}}},                                              // 3394 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 184}}},                                            // 3395 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3397, Set: 298}}},                                             // 3396 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3398, Set: 299}}},                                             // 3397 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 212}}},                                            // 3398 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3393}, {Kind: Step, Target: 3394}, {Kind: Step, Target: 3396}}}, // 3399 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3400 processorOperation
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3402, Set: 178}}},                                             // 3401 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3403, Callee: 416}}},                                            // 3402 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3408, Callee: 230}}},                                            // 3403 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3405, Set: 43}}},                                              // 3404 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3407, Callee: 230}}},                                            // 3405 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3404}}},                                                         // 3406 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3410}}},                                                         // 3407 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3406}, {Kind: Step, Target: 3409}}},                             // 3408 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3409 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3408}}},                                                         // 3410 alterJunction
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3412, Set: 179}}},                                             // 3411 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3413, Callee: 417}}},                                            // 3412 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3418, Callee: 233}}},                                            // 3413 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3415, Set: 43}}},                                              // 3414 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3417, Callee: 233}}},                                            // 3415 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3414}}},                                                         // 3416 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3420}}},                                                         // 3417 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3416}, {Kind: Step, Target: 3419}}},                             // 3418 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3419 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3418}}},                                                         // 3420 alterDeduplicator
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3427, Callee: 230}}},                                            // 3421 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3423, Set: 16}}},                                              // 3422 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3427, Callee: 226}}},                                            // 3423 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3425, Set: 16}}},                                              // 3424 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3427, Callee: 227}}},                                            // 3425 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3421}, {Kind: Step, Target: 3422}, {Kind: Step, Target: 3424}}}, // 3426 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3427 deduplicatorOperation
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3429, Set: 183}}},                                             // 3428 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3430, Callee: 418}}},                                            // 3429 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3435, Callee: 235}}},                                            // 3430 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3432, Set: 43}}},                                              // 3431 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3434, Callee: 235}}},                                            // 3432 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3431}}},                                                         // 3433 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3437}}},                                                         // 3434 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3433}, {Kind: Step, Target: 3436}}},                             // 3435 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3436 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3435}}},                                                         // 3437 alterReorderer
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3444, Callee: 230}}},                                            // 3438 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3440, Set: 16}}},                                              // 3439 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3444, Callee: 229}}},                                            // 3440 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3442, Set: 16}}},                                              // 3441 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3444, Callee: 227}}},                                            // 3442 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3438}, {Kind: Step, Target: 3439}, {Kind: Step, Target: 3441}}}, // 3443 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3444 reordererOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3446, Set: 180}}},                                             // 3445 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3447, Set: 105}}},                                             // 3446 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3448, Callee: 398}}},                                            // 3447 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3449, Set: 32}}},                                              // 3448 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 179}}},                                            // 3449 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3452, Callee: 182}}},                                            // 3450 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3450}, {Kind: Step, Target: 3452}}},                             // 3451 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3453}}},                                                         // 3452 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3455, Callee: 237}}},                                            // 3453 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3456, Callee: 184}}},                                            // 3454 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3454}, {Kind: Step, Target: 3456}}},                             // 3455 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3460}}},                                                         // 3456 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3459, Callee: 185}}},                                            // 3457 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3457}}},                                                         // 3458 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3462}}},                                                         // 3459 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3458}, {Kind: Step, Target: 3461}}},                             // 3460 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3464}}},                                                         // 3461 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3460}}},                                                         // 3462 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3465, Callee: 210}}},                                            // 3463 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3463}}},                                                         // 3464 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3466}}},                                                         // 3465 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3464}, {Kind: Step, Target: 3467}}},                             // 3466 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3467 createWindow
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3478, Set: 305}}},                                             // 3468 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 279}}},                                             // 3469 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3479, Callee: 238}}},                                            // 3470 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3473, Callee: 253}}},                                            // 3471 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3474, Callee: 239}}},                                            // 3472 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3472}, {Kind: Step, Target: 3474}}},                             // 3473 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3476}}},                                                         // 3474 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3477, Callee: 240}}},                                            // 3475 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3475}, {Kind: Step, Target: 3477}}},                             // 3476 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3479}}},                                                         // 3477 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3469}, {Kind: Step, Target: 3470}, {Kind: Step, Target: 3471}}}, // 3478 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3482}}},                                                         // 3479 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3482, Callee: 243}}},                                            // 3480 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3468}, {Kind: Step, Target: 3480}}},                             // 3481 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3484}}},                                                         // 3482 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3485, Callee: 245}}},                                            // 3483 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3483}, {Kind: Step, Target: 3485}}},                             // 3484 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3487}}},                                                         // 3485 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3488, Callee: 247}}},                                            // 3486 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3486}, {Kind: Step, Target: 3488}}},                             // 3487 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3490}}},                                                         // 3488 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3491, Callee: 248}}},                                            // 3489 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3489}, {Kind: Step, Target: 3491}}},                             // 3490 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3493}}},                                                         // 3491 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3494, Callee: 250}}},                                            // 3492 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3492}, {Kind: Step, Target: 3494}}},                             // 3493 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3494 windowExtent
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3498, Set: 306}}},                                             // 3495 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3497, Set: 39}}},                                              // 3496 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3499, Set: 18}}},                                              // 3497 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3496}, {Kind: Step, Target: 3499}}},                             // 3498 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3503}}},                                                         // 3499 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3504, Callee: 242}}},                                            // 3500 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3502, Set: 307}}},                                             // 3501 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3504, Set: 279}}},                                             // 3502 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3500}, {Kind: Step, Target: 3501}, {Kind: Step, Target: 3504}}}, // 3503 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3504 windowCalendar
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3506, Set: 308}}},                                             // 3505 windowStep
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3507, Callee: 253}}},                                            // 3506 windowStep
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3507 windowStep
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3510, Set: 309}}},                                             // 3508 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3511, Callee: 241}}},                                            // 3509 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3509}, {Kind: Step, Target: 3511}}},                             // 3510 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3515}}},                                                         // 3511 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3516, Callee: 242}}},                                            // 3512 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3514, Set: 307}}},                                             // 3513 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3516, Set: 279}}},                                             // 3514 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3512}, {Kind: Step, Target: 3513}, {Kind: Step, Target: 3516}}}, // 3515 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3516 windowAlignment
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 310}}},                                             // 3517 windowOffset
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3519, Callee: 165}}},                                            // 3518 windowOffset
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3519 windowOffset
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 307}}},                                             // 3520 windowLateness
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3522, Callee: 165}}},                                            // 3521 windowLateness
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3522 windowLateness
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3524, Set: 311}}},                                             // 3523 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3526, Callee: 165}}},                                            // 3524 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3527, Callee: 244}}},                                            // 3525 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3525}, {Kind: Step, Target: 3527}}},                             // 3526 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3529}}},                                                         // 3527 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3530, Callee: 242}}},                                            // 3528 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3528}, {Kind: Step, Target: 3530}}},                             // 3529 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3530 windowSession
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3532, Set: 305}}},                                             // 3531 sessionWidth
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3533, Callee: 255}}},                                            // 3532 sessionWidth
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3533 sessionWidth
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3535, Set: 265}}},                                             // 3534 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 140}}},                                             // 3535 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3541, Callee: 401}}},                                            // 3536 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3538, Set: 43}}},                                              // 3537 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3540, Callee: 401}}},                                            // 3538 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3537}}},                                                         // 3539 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3543}}},                                                         // 3540 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3539}, {Kind: Step, Target: 3542}}},                             // 3541 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3545}}},                                                         // 3542 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3541}}},                                                         // 3543 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3546, Callee: 246}}},                                            // 3544 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3544}, {Kind: Step, Target: 3546}}},                             // 3545 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3546 latestBy
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 176}}},                                             // 3547 deleteWhen
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3549, Set: 254}}},                                             // 3548 deleteWhen
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3550, Callee: 139}}},                                            // 3549 deleteWhen
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3550 deleteWhen
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 312}}},                                             // 3551 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3553, Set: 140}}},                                             // 3552 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3558, Callee: 401}}},                                            // 3553 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3555, Set: 43}}},                                              // 3554 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3557, Callee: 401}}},                                            // 3555 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3554}}},                                                         // 3556 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3560}}},                                                         // 3557 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3556}, {Kind: Step, Target: 3559}}},                             // 3558 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3559 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3558}}},                                                         // 3560 groupBy
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 313}}},                                             // 3561 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3563, Set: 285}}},                                             // 3562 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3565, Callee: 165}}},                                            // 3563 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3566, Callee: 249}}},                                            // 3564 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3564}, {Kind: Step, Target: 3566}}},                             // 3565 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3566 emitEach
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3568, Set: 130}}},                                             // 3567 groupTtl
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3569, Callee: 165}}},                                            // 3568 groupTtl
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3569 groupTtl
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3571, Set: 141}}},                                             // 3570 timestampAtEnd
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3572, Set: 21}}},                                              // 3571 timestampAtEnd
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3573, Set: 252}}},                                             // 3572 timestampAtEnd
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3573 timestampAtEnd
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3575, Set: 301}}},                                             // 3574 ranking
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3576, Set: 140}}},                                             // 3575 ranking
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3581, Callee: 252}}},                                            // 3576 ranking
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3578, Set: 43}}},                                              // 3577 ranking
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3580, Callee: 252}}},                                            // 3578 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3577}}},                                                         // 3579 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3583}}},                                                         // 3580 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3579}, {Kind: Step, Target: 3582}}},                             // 3581 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3586}}},                                                         // 3582 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3581}}},                                                         // 3583 ranking
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3585, Set: 302}}},                                             // 3584 ranking
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3587, Callee: 163}}},                                            // 3585 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3584}, {Kind: Step, Target: 3587}}},                             // 3586 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3591}}},                                                         // 3587 ranking
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3589, Set: 162}}},                                             // 3588 ranking
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3590, Set: 90}}},                                              // 3589 ranking
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3592, Callee: 400}}},                                            // 3590 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3588}, {Kind: Step, Target: 3592}}},                             // 3591 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3592 ranking
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3595, Callee: 139}}},                                            // 3593 rankingKey
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3596, Set: 303}}},                                             // 3594 rankingKey
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3594}, {Kind: Step, Target: 3596}}},                             // 3595 rankingKey
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3596 rankingKey
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3599, Callee: 254}}},                                            // 3597 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3600, Callee: 255}}},                                            // 3598 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3598}, {Kind: Step, Target: 3600}}},                             // 3599 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3606}}},                                                         // 3600 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3603, Callee: 255}}},                                            // 3601 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3604, Callee: 254}}},                                            // 3602 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3602}, {Kind: Step, Target: 3604}}},                             // 3603 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3606}}},                                                         // 3604 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3597}, {Kind: Step, Target: 3601}}},                             // 3605 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3606 windowBounds
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3608, Callee: 164}}},                                            // 3607 messageBound
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 314}}},                                             // 3608 messageBound
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3609 messageBound
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3612, Callee: 165}}},                                            // 3610 durationBound
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3613, Set: 315}}},                                             // 3611 durationBound
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3611}, {Kind: Step, Target: 3613}}},                             // 3612 durationBound
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3613 durationBound
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3615, Set: 184}}},                                             // 3614 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3616, Callee: 398}}},                                            // 3615 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3617, Set: 316}}},                                             // 3616 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3618, Set: 32}}},                                              // 3617 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3619, Callee: 179}}},                                            // 3618 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3620, Set: 317}}},                                             // 3619 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3621, Set: 32}}},                                              // 3620 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3622, Callee: 179}}},                                            // 3621 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3623, Set: 318}}},                                             // 3622 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 183}}},                                            // 3623 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3625, Set: 319}}},                                             // 3624 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3626, Set: 320}}},                                             // 3625 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3627, Callee: 227}}},                                            // 3626 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3628, Set: 34}}},                                              // 3627 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3629, Set: 321}}},                                             // 3628 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3630, Set: 120}}},                                             // 3629 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3631, Callee: 257}}},                                            // 3630 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3632, Set: 43}}},                                              // 3631 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3634, Callee: 257}}},                                            // 3632 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3635, Callee: 184}}},                                            // 3633 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3633}, {Kind: Step, Target: 3635}}},                             // 3634 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3639}}},                                                         // 3635 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 185}}},                                            // 3636 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3636}}},                                                         // 3637 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3641}}},                                                         // 3638 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3637}, {Kind: Step, Target: 3640}}},                             // 3639 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3643}}},                                                         // 3640 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3639}}},                                                         // 3641 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3644, Callee: 209}}},                                            // 3642 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3642}}},                                                         // 3643 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3645}}},                                                         // 3644 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3643}, {Kind: Step, Target: 3646}}},                             // 3645 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3646 createCorrelator
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3652, Set: 54}}},                                              // 3647 timeoutAction
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3649, Set: 125}}},                                             // 3648 timeoutAction
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3650, Set: 30}}},                                              // 3649 timeoutAction
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3652, Callee: 413}}},                                            // 3650 timeoutAction
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3647}, {Kind: Step, Target: 3648}}},                             // 3651 timeoutAction
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3652 timeoutAction
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3654, Set: 185}}},                                             // 3653 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3655, Callee: 398}}},                                            // 3654 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3656, Set: 32}}},                                              // 3655 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3657, Callee: 179}}},                                            // 3656 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3668, Set: 6}}},                                               // 3657 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3659, Callee: 179}}},                                            // 3658 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3660, Set: 34}}},                                              // 3659 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3661, Callee: 139}}},                                            // 3660 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3662, Callee: 259}}},                                            // 3661 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3669}}},                                                         // 3662 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3664, Callee: 262}}},                                            // 3663 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3666, Callee: 287}}},                                            // 3664 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3667, Callee: 268}}},                                            // 3665 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3665}, {Kind: Step, Target: 3667}}},                             // 3666 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3669}}},                                                         // 3667 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3658}, {Kind: Step, Target: 3663}}},                             // 3668 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3670}}},                                                         // 3669 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3671, Set: 34}}},                                              // 3670 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3674, Set: 322}}},                                             // 3671 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3675, Set: 243}}},                                             // 3672 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3675, Callee: 257}}},                                            // 3673 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3672}, {Kind: Step, Target: 3673}}},                             // 3674 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3677}}},                                                         // 3675 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3678, Callee: 184}}},                                            // 3676 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3676}, {Kind: Step, Target: 3678}}},                             // 3677 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3680}}},                                                         // 3678 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3681, Callee: 204}}},                                            // 3679 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3679}}},                                                         // 3680 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3682}}},                                                         // 3681 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3680}, {Kind: Step, Target: 3683}}},                             // 3682 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3683 createJoin
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3723, Set: 319}}},                                             // 3684 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3687, Set: 265}}},                                             // 3685 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3688, Callee: 260}}},                                            // 3686 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3686}, {Kind: Step, Target: 3688}}},                             // 3687 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3697}}},                                                         // 3688 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3691, Set: 323}}},                                             // 3689 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3692, Callee: 242}}},                                            // 3690 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3690}, {Kind: Step, Target: 3692}}},                             // 3691 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3694}}},                                                         // 3692 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3695, Callee: 261}}},                                            // 3693 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3693}, {Kind: Step, Target: 3695}}},                             // 3694 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3697}}},                                                         // 3695 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3685}, {Kind: Step, Target: 3689}}},                             // 3696 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3699}}},                                                         // 3697 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3700, Callee: 246}}},                                            // 3698 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3698}, {Kind: Step, Target: 3700}}},                             // 3699 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3702}}},                                                         // 3700 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3703, Callee: 249}}},                                            // 3701 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3701}, {Kind: Step, Target: 3703}}},                             // 3702 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3724}}},                                                         // 3703 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3715, Set: 324}}},                                             // 3704 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3713, Callee: 165}}},                                            // 3705 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3710, Set: 325}}},                                             // 3706 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3708, Callee: 165}}},                                            // 3707 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3709, Set: 326}}},                                             // 3708 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3711}}},                                                         // 3709 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3707}, {Kind: Step, Target: 3711}}},                             // 3710 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3714}}},                                                         // 3711 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3714, Set: 326}}},                                             // 3712 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3706}, {Kind: Step, Target: 3712}}},                             // 3713 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3716}}},                                                         // 3714 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3705}, {Kind: Step, Target: 3716}}},                             // 3715 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3718}}},                                                         // 3716 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 242}}},                                            // 3717 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3717}, {Kind: Step, Target: 3719}}},                             // 3718 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3721}}},                                                         // 3719 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 261}}},                                            // 3720 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3720}, {Kind: Step, Target: 3722}}},                             // 3721 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3724}}},                                                         // 3722 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3696}, {Kind: Step, Target: 3704}}},                             // 3723 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3724 joinMatch
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3726, Set: 87}}},                                              // 3725 maxLag
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3727, Set: 327}}},                                             // 3726 maxLag
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3728, Callee: 165}}},                                            // 3727 maxLag
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3728 maxLag
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3730, Set: 328}}},                                             // 3729 idle
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3731, Callee: 165}}},                                            // 3730 idle
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3731 idle
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3736, Callee: 263}}},                                            // 3732 lookupTarget
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3736, Callee: 264}}},                                            // 3733 lookupTarget
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3736, Callee: 265}}},                                            // 3734 lookupTarget
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3732}, {Kind: Step, Target: 3733}, {Kind: Step, Target: 3734}}}, // 3735 lookupTarget
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3736 lookupTarget
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3738, Set: 157}}},                                             // 3737 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3739, Callee: 408}}},                                            // 3738 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3740, Set: 329}}},                                             // 3739 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3741, Callee: 169}}},                                            // 3740 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3742, Set: 164}}},                                             // 3741 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3743, Set: 268}}},                                             // 3742 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3748, Callee: 380}}},                                            // 3743 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3745, Set: 43}}},                                              // 3744 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3747, Callee: 380}}},                                            // 3745 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3744}}},                                                         // 3746 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3750}}},                                                         // 3747 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3746}, {Kind: Step, Target: 3749}}},                             // 3748 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3752}}},                                                         // 3749 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3748}}},                                                         // 3750 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3753, Set: 43}}},                                              // 3751 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3751}, {Kind: Step, Target: 3753}}},                             // 3752 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3754}}},                                                         // 3753 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3755, Set: 269}}},                                             // 3754 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3755 postgresLookup
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3757, Set: 148}}},                                             // 3756 redisLookup
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3758, Callee: 408}}},                                            // 3757 redisLookup
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3759, Set: 330}}},                                             // 3758 redisLookup
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3760, Callee: 139}}},                                            // 3759 redisLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3760 redisLookup
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3762, Set: 111}}},                                             // 3761 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3764, Callee: 408}}},                                            // 3762 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3765, Callee: 385}}},                                            // 3763 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3763}, {Kind: Step, Target: 3765}}},                             // 3764 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3766}}},                                                         // 3765 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3767, Set: 64}}},                                              // 3766 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3769, Callee: 139}}},                                            // 3767 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3770, Callee: 266}}},                                            // 3768 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3768}, {Kind: Step, Target: 3770}}},                             // 3769 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3772}}},                                                         // 3770 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3773, Callee: 267}}},                                            // 3771 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3771}, {Kind: Step, Target: 3773}}},                             // 3772 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3773 httpLookup
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3775, Set: 331}}},                                             // 3774 requestBody
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3776, Callee: 139}}},                                            // 3775 requestBody
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                          // 3776 requestBody
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3778, Set: 291}}},                                             // 3777 requestLimit
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3779, Set: 87}}},                                              // 3778 requestLimit
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3780, Callee: 163}}},                                            // 3779 requestLimit
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                          // 3780 requestLimit
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3782, Set: 332}}},                                             // 3781 cache
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 165}}},                                            // 3782 cache
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3783 cache
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3785, Set: 103}}},                                             // 3784 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3786, Callee: 398}}},                                            // 3785 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3787, Set: 32}}},                                              // 3786 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3789, Callee: 179}}},                                            // 3787 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3790, Callee: 182}}},                                            // 3788 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3788}, {Kind: Step, Target: 3790}}},                             // 3789 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3791}}},                                                         // 3790 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3792, Set: 74}}},                                              // 3791 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3793, Callee: 171}}},                                            // 3792 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3794, Set: 333}}},                                             // 3793 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3795, Set: 18}}},                                              // 3794 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3796, Set: 334}}},                                             // 3795 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3797, Set: 268}}},                                             // 3796 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3802, Callee: 270}}},                                            // 3797 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3799, Set: 43}}},                                              // 3798 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3801, Callee: 270}}},                                            // 3799 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3798}}},                                                         // 3800 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3804}}},                                                         // 3801 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3800}, {Kind: Step, Target: 3803}}},                             // 3802 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3806}}},                                                         // 3803 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3802}}},                                                         // 3804 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3807, Set: 43}}},                                              // 3805 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3805}, {Kind: Step, Target: 3807}}},                             // 3806 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3808}}},                                                         // 3807 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3809, Set: 269}}},                                             // 3808 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3810, Set: 335}}},                                             // 3809 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3811, Set: 41}}},                                              // 3810 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3812, Set: 268}}},                                             // 3811 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3817, Callee: 271}}},                                            // 3812 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3814, Set: 43}}},                                              // 3813 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3816, Callee: 271}}},                                            // 3814 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3813}}},                                                         // 3815 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3819}}},                                                         // 3816 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3815}, {Kind: Step, Target: 3818}}},                             // 3817 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3821}}},                                                         // 3818 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3817}}},                                                         // 3819 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3822, Set: 43}}},                                              // 3820 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3820}, {Kind: Step, Target: 3822}}},                             // 3821 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3823}}},                                                         // 3822 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3825, Set: 269}}},                                             // 3823 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3826, Callee: 184}}},                                            // 3824 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3824}, {Kind: Step, Target: 3826}}},                             // 3825 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3830}}},                                                         // 3826 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3829, Callee: 185}}},                                            // 3827 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3827}}},                                                         // 3828 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3832}}},                                                         // 3829 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3828}, {Kind: Step, Target: 3831}}},                             // 3830 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3834}}},                                                         // 3831 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3830}}},                                                         // 3832 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 204}}},                                            // 3833 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3833}}},                                                         // 3834 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3836}}},                                                         // 3835 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3834}, {Kind: Step, Target: 3837}}},                             // 3836 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                          // 3837 createInferencer
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3839, Callee: 271}}},                                            // 3838 tensorInput
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3840, Set: 202}}},                                             // 3839 tensorInput
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3841, Callee: 139}}},                                            // 3840 tensorInput
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                          // 3841 tensorInput
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3843, Set: 18}}},                                              // 3842 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3844, Set: 336}}},                                             // 3843 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3845, Set: 337}}},                                             // 3844 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3846, Set: 48}}},                                              // 3845 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3847, Set: 338}}},                                             // 3846 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3848, Set: 49}}},                                              // 3847 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3857, Set: 247}}},                                             // 3848 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3854, Callee: 272}}},                                            // 3849 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3851, Set: 43}}},                                              // 3850 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3853, Callee: 272}}},                                            // 3851 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3850}}},                                                         // 3852 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3856}}},                                                         // 3853 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3852}, {Kind: Step, Target: 3855}}},                             // 3854 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3858}}},                                                         // 3855 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3854}}},                                                         // 3856 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3849}, {Kind: Step, Target: 3858}}},                             // 3857 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3859}}},                                                         // 3858 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3860, Set: 248}}},                                             // 3859 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                          // 3860 tensorDeclaration
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3865, Callee: 35}}},                                             // 3861 tensorDimension
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3865, Set: 339}}},                                             // 3862 tensorDimension
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3865, Set: 174}}},                                             // 3863 tensorDimension
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3861}, {Kind: Step, Target: 3862}, {Kind: Step, Target: 3863}}}, // 3864 tensorDimension
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                          // 3865 tensorDimension
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3867, Set: 104}}},                                             // 3866 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3868, Set: 105}}},                                             // 3867 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 398}}},                                            // 3868 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3870, Set: 32}}},                                              // 3869 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3872, Callee: 179}}},                                            // 3870 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3873, Callee: 182}}},                                            // 3871 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3871}, {Kind: Step, Target: 3873}}},                             // 3872 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3874}}},                                                         // 3873 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3875, Set: 74}}},                                              // 3874 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3876, Callee: 171}}},                                            // 3875 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3877, Set: 333}}},                                             // 3876 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3879, Set: 18}}},                                              // 3877 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3880, Callee: 274}}},                                            // 3878 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3878}, {Kind: Step, Target: 3880}}},                             // 3879 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3882}}},                                                         // 3880 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3883, Callee: 275}}},                                            // 3881 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3881}, {Kind: Step, Target: 3883}}},                             // 3882 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3885}}},                                                         // 3883 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3886, Callee: 184}}},                                            // 3884 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3884}, {Kind: Step, Target: 3886}}},                             // 3885 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3890}}},                                                         // 3886 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3889, Callee: 185}}},                                            // 3887 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3887}}},                                                         // 3888 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3892}}},                                                         // 3889 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3888}, {Kind: Step, Target: 3891}}},                             // 3890 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3894}}},                                                         // 3891 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3890}}},                                                         // 3892 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3895, Callee: 211}}},                                            // 3893 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3893}}},                                                         // 3894 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3896}}},                                                         // 3895 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3894}, {Kind: Step, Target: 3897}}},                             // 3896 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3902}}},                                                         // 3897 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3899, Set: 34}}},                                              // 3898 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3900, Set: 340}}},                                             // 3899 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3901, Set: 138}}},                                             // 3900 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3903, Set: 341}}},                                             // 3901 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3898}, {Kind: Step, Target: 3903}}},                             // 3902 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3908}}},                                                         // 3903 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3905, Set: 34}}},                                              // 3904 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3906, Set: 342}}},                                             // 3905 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3907, Set: 292}}},                                             // 3906 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3909, Set: 296}}},                                             // 3907 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3904}, {Kind: Step, Target: 3909}}},                             // 3908 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                          // 3909 createWasm
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 87}}},                                              // 3910 guestFuel
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3912, Set: 88}}},                                              // 3911 guestFuel
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3913, Callee: 163}}},                                            // 3912 guestFuel
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                          // 3913 guestFuel
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3915, Set: 87}}},                                              // 3914 guestMemory
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3916, Set: 343}}},                                             // 3915 guestMemory
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3917, Callee: 167}}},                                            // 3916 guestMemory
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                          // 3917 guestMemory
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3919, Set: 341}}},                                             // 3918 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 104}}},                                             // 3919 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3921, Set: 105}}},                                             // 3920 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3922, Callee: 423}}},                                            // 3921 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3926, Set: 138}}},                                             // 3922 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3924, Set: 39}}},                                              // 3923 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3925, Set: 4}}},                                               // 3924 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3927, Callee: 430}}},                                            // 3925 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3923}, {Kind: Step, Target: 3927}}},                             // 3926 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3928}}},                                                         // 3927 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3945, Set: 40}}},                                              // 3928 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3946, Set: 274}}},                                             // 3929 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3931, Set: 279}}},                                             // 3930 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3946, Set: 344}}},                                             // 3931 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3933, Set: 129}}},                                             // 3932 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3934, Set: 345}}},                                             // 3933 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3935, Set: 268}}},                                             // 3934 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3940, Callee: 277}}},                                            // 3935 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3937, Set: 43}}},                                              // 3936 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3939, Callee: 277}}},                                            // 3937 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3936}}},                                                         // 3938 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3942}}},                                                         // 3939 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3938}, {Kind: Step, Target: 3941}}},                             // 3940 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3943}}},                                                         // 3941 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3940}}},                                                         // 3942 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3944, Set: 269}}},                                             // 3943 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3946}}},                                                         // 3944 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3929}, {Kind: Step, Target: 3930}, {Kind: Step, Target: 3932}}}, // 3945 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                          // 3946 resetWasm
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3948, Callee: 401}}},                                            // 3947 branchValue
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3949, Set: 202}}},                                             // 3948 branchValue
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3950, Callee: 278}}},                                            // 3949 branchValue
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                          // 3950 branchValue
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3952, Set: 346}}},                                             // 3951 signedLiteral
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3955, Callee: 279}}},                                            // 3952 signedLiteral
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3955, Callee: 170}}},                                            // 3953 signedLiteral
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3951}, {Kind: Step, Target: 3953}}},                             // 3954 signedLiteral
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                          // 3955 signedLiteral
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3957, Set: 25}}},                                              // 3956 number
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                          // 3957 number
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3959, Set: 186}}},                                             // 3958 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3960, Callee: 398}}},                                            // 3959 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3961, Set: 74}}},                                              // 3960 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3962, Set: 137}}},                                             // 3961 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3963, Set: 138}}},                                             // 3962 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 413}}},                                            // 3963 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3965, Set: 285}}},                                             // 3964 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3967, Callee: 165}}},                                            // 3965 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3968, Callee: 184}}},                                            // 3966 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3966}, {Kind: Step, Target: 3968}}},                             // 3967 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3970}}},                                                         // 3968 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3971, Callee: 209}}},                                            // 3969 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3969}}},                                                         // 3970 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3972}}},                                                         // 3971 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3970}, {Kind: Step, Target: 3973}}},                             // 3972 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                          // 3973 createGenerator
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3975, Set: 186}}},                                             // 3974 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3976, Callee: 424}}},                                            // 3975 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3981, Callee: 282}}},                                            // 3976 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3978, Set: 43}}},                                              // 3977 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3980, Callee: 282}}},                                            // 3978 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3977}}},                                                         // 3979 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3983}}},                                                         // 3980 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3979}, {Kind: Step, Target: 3982}}},                             // 3981 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                          // 3982 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3981}}},                                                         // 3983 alterGenerator
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3985, Set: 16}}},                                              // 3984 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3986, Set: 137}}},                                             // 3985 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3987, Set: 138}}},                                             // 3986 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4001, Callee: 413}}},                                            // 3987 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3989, Set: 16}}},                                              // 3988 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3990, Set: 285}}},                                             // 3989 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4001, Callee: 165}}},                                            // 3990 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3992, Set: 16}}},                                              // 3991 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4001, Callee: 184}}},                                            // 3992 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3994, Set: 298}}},                                             // 3993 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3995, Set: 299}}},                                             // 3994 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4001, Callee: 214}}},                                            // 3995 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3997, Set: 54}}},                                              // 3996 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3998, Set: 299}}},                                             // 3997 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3999, Set: 30}}},                                              // 3998 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4001, Callee: 413}}},                                            // 3999 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3984}, {Kind: Step, Target: 3988}, {Kind: Step, Target: 3991}, {Kind: Step, Target: 3993}, {Kind: Step, Target: 3996}}}, // 4000 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                          // 4001 generatorOperation
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4004, Callee: 336}}},                                            // 4002 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4002}, {Kind: Step, Target: 4004}}},                             // 4003 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4005}}},                                                         // 4004 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4006, Set: 177}}},                                             // 4005 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4007, Callee: 398}}},                                            // 4006 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4008, Set: 32}}},                                              // 4007 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4010, Callee: 286}}},                                            // 4008 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4011, Callee: 291}}},                                            // 4009 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4009}, {Kind: Step, Target: 4011}}},                             // 4010 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4013}}},                                                         // 4011 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4014, Callee: 182}}},                                            // 4012 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4012}, {Kind: Step, Target: 4014}}},                             // 4013 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4016}}},                                                         // 4014 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4017, Callee: 206}}},                                            // 4015 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4015}}},                                                         // 4016 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4018}}},                                                         // 4017 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4016}, {Kind: Step, Target: 4019}}},                             // 4018 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4021}}},                                                         // 4019 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4022, Callee: 284}}},                                            // 4020 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4020}, {Kind: Step, Target: 4022}}},                             // 4021 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                          // 4022 createIngestor
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4024, Set: 34}}},                                              // 4023 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4025, Set: 295}}},                                             // 4024 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4029, Set: 292}}},                                             // 4025 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4030, Set: 293}}},                                             // 4026 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4030, Set: 294}}},                                             // 4027 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4030, Callee: 285}}},                                            // 4028 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4026}, {Kind: Step, Target: 4027}, {Kind: Step, Target: 4028}}}, // 4029 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                          // 4030 ingestError
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4032, Set: 125}}},                                             // 4031 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4033, Set: 30}}},                                              // 4032 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4043, Callee: 413}}},                                            // 4033 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4035, Set: 16}}},                                              // 4034 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4040, Callee: 202}}},                                            // 4035 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4037, Set: 43}}},                                              // 4036 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4039, Callee: 202}}},                                            // 4037 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4036}}},                                                         // 4038 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4042}}},                                                         // 4039 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4038}, {Kind: Step, Target: 4041}}},                             // 4040 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4044}}},                                                         // 4041 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4040}}},                                                         // 4042 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4034}, {Kind: Step, Target: 4044}}},                             // 4043 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                          // 4044 generalRoute
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4048, Callee: 292}}},                                            // 4045 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4048, Callee: 298}}},                                            // 4046 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4045}, {Kind: Step, Target: 4046}}},                             // 4047 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4050}}},                                                         // 4048 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4051, Callee: 334}}},                                            // 4049 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4049}, {Kind: Step, Target: 4051}}},                             // 4050 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4052}}},                                                         // 4051 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4053, Callee: 287}}},                                            // 4052 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4062}}},                                                         // 4053 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4057, Callee: 321}}},                                            // 4054 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4057, Callee: 322}}},                                            // 4055 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4054}, {Kind: Step, Target: 4055}}},                             // 4056 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4059}}},                                                         // 4057 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4060, Callee: 334}}},                                            // 4058 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4058}, {Kind: Step, Target: 4060}}},                             // 4059 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4062}}},                                                         // 4060 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4047}, {Kind: Step, Target: 4056}}},                             // 4061 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                          // 4062 ingestOrigin
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4099, Set: 347}}},                                             // 4063 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4065, Set: 74}}},                                              // 4064 decoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4100, Callee: 406}}},                                            // 4065 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4068, Set: 69}}},                                              // 4066 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4069, Set: 348}}},                                             // 4067 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4067}, {Kind: Step, Target: 4069}}},                             // 4068 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4070}}},                                                         // 4069 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4071, Set: 42}}},                                              // 4070 decoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4076, Callee: 288}}},                                            // 4071 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4073, Set: 43}}},                                              // 4072 decoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4075, Callee: 288}}},                                            // 4073 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4072}}},                                                         // 4074 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4078}}},                                                         // 4075 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4074}, {Kind: Step, Target: 4077}}},                             // 4076 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4080}}},                                                         // 4077 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4076}}},                                                         // 4078 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4081, Set: 43}}},                                              // 4079 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4079}, {Kind: Step, Target: 4081}}},                             // 4080 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4082}}},                                                         // 4081 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 44}}},                                              // 4082 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4100}}},                                                         // 4083 decoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4085, Callee: 58}}},                                             // 4084 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4086, Set: 42}}},                                              // 4085 decoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4091, Callee: 289}}},                                            // 4086 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4088, Set: 43}}},                                              // 4087 decoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4090, Callee: 289}}},                                            // 4088 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4087}}},                                                         // 4089 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4093}}},                                                         // 4090 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4089}, {Kind: Step, Target: 4092}}},                             // 4091 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4095}}},                                                         // 4092 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4091}}},                                                         // 4093 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4096, Set: 43}}},                                              // 4094 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4094}, {Kind: Step, Target: 4096}}},                             // 4095 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4097}}},                                                         // 4096 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4098, Set: 44}}},                                              // 4097 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4100}}},                                                         // 4098 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4064}, {Kind: Step, Target: 4066}, {Kind: Step, Target: 4084}}}, // 4099 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                          // 4100 decoding
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4102, Callee: 400}}},                                            // 4101 placedField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4106, Callee: 33}}},                                             // 4102 placedField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4105, Callee: 290}}},                                            // 4103 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4103}}},                                                         // 4104 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4108}}},                                                         // 4105 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4104}, {Kind: Step, Target: 4107}}},                             // 4106 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4116}}},                                                         // 4107 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4106}}},                                                         // 4108 placedField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4113, Callee: 41}}},                                             // 4109 placedField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4112, Callee: 290}}},                                            // 4110 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4110}}},                                                         // 4111 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4115}}},                                                         // 4112 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4111}, {Kind: Step, Target: 4114}}},                             // 4113 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4117}}},                                                         // 4114 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4113}}},                                                         // 4115 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4109}, {Kind: Step, Target: 4117}}},                             // 4116 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                          // 4117 placedField
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 400}}},                                            // 4118 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4123, Callee: 33}}},                                             // 4119 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4122, Callee: 290}}},                                            // 4120 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4120}}},                                                         // 4121 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4125}}},                                                         // 4122 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4121}, {Kind: Step, Target: 4124}}},                             // 4123 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                          // 4124 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4123}}},                                                         // 4125 decodedField
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4131, Set: 45}}},                                              // 4126 fieldOption
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4131, Set: 46}}},                                              // 4127 fieldOption
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4129, Set: 90}}},                                              // 4128 fieldOption
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4131, Callee: 65}}},                                             // 4129 fieldOption
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4126}, {Kind: Step, Target: 4127}, {Kind: Step, Target: 4128}}}, // 4130 fieldOption
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                          // 4131 fieldOption
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4140, Set: 141}}},                                             // 4132 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4141, Set: 22}}},                                              // 4133 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4137, Set: 21}}},                                              // 4134 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4136, Set: 349}}},                                             // 4135 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 255}}},                                             // 4136 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4135}, {Kind: Step, Target: 4138}}},                             // 4137 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4139}}},                                                         // 4138 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4141, Callee: 401}}},                                            // 4139 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4133}, {Kind: Step, Target: 4134}}},                             // 4140 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                          // 4141 timestamp
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 293}}},                                            // 4142 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 296}}},                                            // 4143 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 297}}},                                            // 4144 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 300}}},                                            // 4145 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 303}}},                                            // 4146 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 304}}},                                            // 4147 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 305}}},                                            // 4148 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 306}}},                                            // 4149 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 307}}},                                            // 4150 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 317}}},                                            // 4151 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 318}}},                                            // 4152 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 319}}},                                            // 4153 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 320}}},                                            // 4154 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 308}}},                                            // 4155 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 309}}},                                            // 4156 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 310}}},                                            // 4157 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 311}}},                                            // 4158 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4142}, {Kind: Step, Target: 4143}, {Kind: Step, Target: 4144}, {Kind: Step, Target: 4145}, {Kind: Step, Target: 4146}, {Kind: Step, Target: 4147}, {Kind: Step, Target: 4148}, {Kind: Step, Target: 4149}, {Kind: Step, Target: 4150}, {Kind: Step, Target: 4151}, {Kind: Step, Target: 4152}, {Kind: Step, Target: 4153}, {Kind: Step, Target: 4154}, {Kind: Step, Target: 4155}, {Kind: Step, Target: 4156}, {Kind: Step, Target: 4157}, {Kind: Step, Target: 4158}}}, // 4159 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4160 ingestSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4162, Set: 142}}},                                                                         // 4161 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4163, Callee: 408}}},                                                                        // 4162 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4164, Set: 350}}},                                                                         // 4163 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4169, Callee: 169}}},                                                                        // 4164 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4166, Set: 43}}},                                                                          // 4165 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4168, Callee: 169}}},                                                                        // 4166 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4165}}},                                                                                     // 4167 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4171}}},                                                                                     // 4168 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4167}, {Kind: Step, Target: 4170}}},                                                         // 4169 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4172}}},                                                                                     // 4170 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4169}}},                                                                                     // 4171 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4173, Set: 310}}},                                                                         // 4172 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 140}}},                                                                         // 4173 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4176, Callee: 295}}},                                                                        // 4174 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4177, Callee: 324}}},                                                                        // 4175 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4175}, {Kind: Step, Target: 4177}}},                                                         // 4176 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4179}}},                                                                                     // 4177 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4180, Callee: 294}}},                                                                        // 4178 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4178}, {Kind: Step, Target: 4180}}},                                                         // 4179 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4183}}},                                                                                     // 4180 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4182, Set: 62}}},                                                                          // 4181 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4184, Callee: 325}}},                                                                        // 4182 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4181}, {Kind: Step, Target: 4184}}},                                                         // 4183 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4184 kafkaSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 34}}},                                                                          // 4185 tombstoneRule
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4187, Set: 351}}},                                                                         // 4186 tombstoneRule
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4188, Set: 352}}},                                                                         // 4187 tombstoneRule
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4188 tombstoneRule
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4190, Set: 353}}},                                                                         // 4189 kafkaOffset
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4191, Set: 312}}},                                                                         // 4190 kafkaOffset
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4194, Callee: 169}}},                                                                        // 4191 kafkaOffset
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4194, Set: 4}}},                                                                           // 4192 kafkaOffset
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4189}, {Kind: Step, Target: 4192}}},                                                         // 4193 kafkaOffset
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4194 kafkaOffset
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4196, Set: 143}}},                                                                         // 4195 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4197, Callee: 408}}},                                                                        // 4196 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4198, Set: 354}}},                                                                         // 4197 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4199, Callee: 169}}},                                                                        // 4198 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4200, Set: 355}}},                                                                         // 4199 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4201, Set: 312}}},                                                                         // 4200 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4203, Callee: 169}}},                                                                        // 4201 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4204, Callee: 324}}},                                                                        // 4202 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4202}, {Kind: Step, Target: 4204}}},                                                         // 4203 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4207}}},                                                                                     // 4204 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4206, Set: 62}}},                                                                          // 4205 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4208, Callee: 332}}},                                                                        // 4206 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4205}, {Kind: Step, Target: 4208}}},                                                         // 4207 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4208 natsSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4210, Set: 110}}},                                                                         // 4209 endpointSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4213, Callee: 410}}},                                                                        // 4210 endpointSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4212, Set: 62}}},                                                                          // 4211 endpointSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4214, Callee: 299}}},                                                                        // 4212 endpointSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4211}, {Kind: Step, Target: 4214}}},                                                         // 4213 endpointSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4214 endpointSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4216, Set: 110}}},                                                                         // 4215 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4219, Callee: 77}}},                                                                         // 4216 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4218, Set: 34}}},                                                                          // 4217 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4220, Callee: 409}}},                                                                        // 4218 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4217}, {Kind: Step, Target: 4220}}},                                                         // 4219 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4222}}},                                                                                     // 4220 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4223, Callee: 74}}},                                                                         // 4221 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4221}, {Kind: Step, Target: 4223}}},                                                         // 4222 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4226}}},                                                                                     // 4223 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4225, Set: 62}}},                                                                          // 4224 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4227, Callee: 299}}},                                                                        // 4225 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4224}, {Kind: Step, Target: 4227}}},                                                         // 4226 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4227 pathSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4237, Callee: 332}}},                                                                        // 4228 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4231, Set: 289}}},                                                                         // 4229 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4232, Callee: 200}}},                                                                        // 4230 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4230}, {Kind: Step, Target: 4232}}},                                                         // 4231 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4234}}},                                                                                     // 4232 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4235, Callee: 198}}},                                                                        // 4233 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4233}, {Kind: Step, Target: 4235}}},                                                         // 4234 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4237}}},                                                                                     // 4235 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4228}, {Kind: Step, Target: 4229}}},                                                         // 4236 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4237 endpointMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4239, Set: 111}}},                                                                         // 4238 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4240, Callee: 408}}},                                                                        // 4239 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4241, Set: 356}}},                                                                         // 4240 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4243, Callee: 165}}},                                                                        // 4241 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4244, Callee: 301}}},                                                                        // 4242 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4242}, {Kind: Step, Target: 4244}}},                                                         // 4243 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4246}}},                                                                                     // 4244 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4247, Callee: 302}}},                                                                        // 4245 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4245}, {Kind: Step, Target: 4247}}},                                                         // 4246 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4247 httpSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4249, Set: 357}}},                                                                         // 4248 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4257, Set: 358}}},                                                                         // 4249 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4258, Set: 80}}},                                                                          // 4250 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4252, Set: 83}}},                                                                          // 4251 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4255, Set: 18}}},                                                                          // 4252 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4254, Set: 90}}},                                                                          // 4253 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4256, Set: 18}}},                                                                          // 4254 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4253}, {Kind: Step, Target: 4256}}},                                                         // 4255 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4258}}},                                                                                     // 4256 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4250}, {Kind: Step, Target: 4251}}},                                                         // 4257 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4258 nextPage
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4260, Set: 359}}},                                                                         // 4259 pollCursor
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4261, Set: 83}}},                                                                          // 4260 pollCursor
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4262, Set: 18}}},                                                                          // 4261 pollCursor
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4263, Set: 90}}},                                                                          // 4262 pollCursor
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4264, Set: 18}}},                                                                          // 4263 pollCursor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 4264 pollCursor
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4266, Set: 146}}},                                                                         // 4265 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4267, Callee: 408}}},                                                                        // 4266 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4268, Set: 360}}},                                                                         // 4267 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4269, Set: 18}}},                                                                          // 4268 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4270, Set: 356}}},                                                                         // 4269 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4271, Callee: 165}}},                                                                        // 4270 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 4271 prometheusSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4273, Set: 144}}},                                                                         // 4272 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4274, Callee: 408}}},                                                                        // 4273 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4275, Set: 350}}},                                                                         // 4274 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4276, Callee: 169}}},                                                                        // 4275 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4277, Set: 172}}},                                                                         // 4276 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4279, Callee: 169}}},                                                                        // 4277 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4280, Callee: 324}}},                                                                        // 4278 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4278}, {Kind: Step, Target: 4280}}},                                                         // 4279 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4283}}},                                                                                     // 4280 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4282, Set: 62}}},                                                                          // 4281 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4284, Callee: 325}}},                                                                        // 4282 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4281}, {Kind: Step, Target: 4284}}},                                                         // 4283 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 4284 pulsarSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4286, Set: 147}}},                                                                         // 4285 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4287, Callee: 408}}},                                                                        // 4286 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4288, Set: 355}}},                                                                         // 4287 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4290, Callee: 169}}},                                                                        // 4288 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4291, Callee: 324}}},                                                                        // 4289 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4289}, {Kind: Step, Target: 4291}}},                                                         // 4290 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4294}}},                                                                                     // 4291 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4293, Set: 62}}},                                                                          // 4292 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4295, Callee: 326}}},                                                                        // 4293 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4292}, {Kind: Step, Target: 4295}}},                                                         // 4294 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 4295 rabbitmqSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4297, Set: 151}}},                                                                         // 4296 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4298, Callee: 408}}},                                                                        // 4297 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4299, Set: 355}}},                                                                         // 4298 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4301, Callee: 169}}},                                                                        // 4299 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4302, Callee: 324}}},                                                                        // 4300 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4300}, {Kind: Step, Target: 4302}}},                                                         // 4301 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4305}}},                                                                                     // 4302 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4304, Set: 62}}},                                                                          // 4303 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4306, Callee: 326}}},                                                                        // 4304 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4303}, {Kind: Step, Target: 4306}}},                                                         // 4305 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 4306 sqsSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4308, Set: 148}}},                                                                         // 4307 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4309, Set: 361}}},                                                                         // 4308 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4310, Callee: 408}}},                                                                        // 4309 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4311, Set: 362}}},                                                                         // 4310 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4314, Callee: 169}}},                                                                        // 4311 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4313, Set: 62}}},                                                                          // 4312 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4315, Callee: 332}}},                                                                        // 4313 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4312}, {Kind: Step, Target: 4315}}},                                                         // 4314 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 4315 redisSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4317, Set: 143}}},                                                                         // 4316 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4318, Set: 363}}},                                                                         // 4317 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 408}}},                                                                        // 4318 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4320, Set: 364}}},                                                                         // 4319 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4321, Callee: 169}}},                                                                        // 4320 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4322, Set: 353}}},                                                                         // 4321 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4325, Callee: 169}}},                                                                        // 4322 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4324, Set: 354}}},                                                                         // 4323 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4326, Callee: 169}}},                                                                        // 4324 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4323}, {Kind: Step, Target: 4326}}},                                                         // 4325 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4328}}},                                                                                     // 4326 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4329, Callee: 324}}},                                                                        // 4327 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4327}, {Kind: Step, Target: 4329}}},                                                         // 4328 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4332}}},                                                                                     // 4329 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4331, Set: 62}}},                                                                          // 4330 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4333, Callee: 325}}},                                                                        // 4331 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4330}, {Kind: Step, Target: 4333}}},                                                         // 4332 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 4333 jetStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4335, Set: 148}}},                                                                         // 4334 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4336, Set: 364}}},                                                                         // 4335 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4337, Callee: 408}}},                                                                        // 4336 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4338, Set: 164}}},                                                                         // 4337 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4339, Callee: 169}}},                                                                        // 4338 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4340, Set: 312}}},                                                                         // 4339 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4342, Callee: 169}}},                                                                        // 4340 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4343, Callee: 316}}},                                                                        // 4341 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4341}, {Kind: Step, Target: 4343}}},                                                         // 4342 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4345}}},                                                                                     // 4343 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4346, Callee: 324}}},                                                                        // 4344 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4344}, {Kind: Step, Target: 4346}}},                                                         // 4345 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4349}}},                                                                                     // 4346 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4348, Set: 62}}},                                                                          // 4347 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4350, Callee: 325}}},                                                                        // 4348 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4347}, {Kind: Step, Target: 4350}}},                                                         // 4349 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                                                      // 4350 redisStreamSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4352, Set: 157}}},                                                                         // 4351 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4353, Callee: 408}}},                                                                        // 4352 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4354, Set: 365}}},                                                                         // 4353 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4355, Callee: 169}}},                                                                        // 4354 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4356, Set: 366}}},                                                                         // 4355 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4359, Callee: 169}}},                                                                        // 4356 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4358, Set: 79}}},                                                                          // 4357 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4360, Set: 367}}},                                                                         // 4358 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4357}, {Kind: Step, Target: 4360}}},                                                         // 4359 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4363}}},                                                                                     // 4360 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4362, Set: 62}}},                                                                          // 4361 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4364, Callee: 326}}},                                                                        // 4362 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4361}, {Kind: Step, Target: 4364}}},                                                         // 4363 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                                                      // 4364 postgresSource
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4366, Set: 368}}},                                                                         // 4365 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4368, Callee: 376}}},                                                                        // 4366 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4369, Callee: 312}}},                                                                        // 4367 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4367}, {Kind: Step, Target: 4369}}},                                                         // 4368 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4371}}},                                                                                     // 4369 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4372, Callee: 313}}},                                                                        // 4370 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4370}, {Kind: Step, Target: 4372}}},                                                         // 4371 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4374}}},                                                                                     // 4372 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4375, Callee: 314}}},                                                                        // 4373 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4373}, {Kind: Step, Target: 4375}}},                                                         // 4374 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4377}}},                                                                                     // 4375 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4378, Callee: 315}}},                                                                        // 4376 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4376}, {Kind: Step, Target: 4378}}},                                                         // 4377 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4381}}},                                                                                     // 4378 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4380, Set: 62}}},                                                                          // 4379 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4382, Callee: 326}}},                                                                        // 4380 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4379}, {Kind: Step, Target: 4382}}},                                                         // 4381 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                                                      // 4382 filesSource
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4384, Set: 319}}},                                                                         // 4383 fileMatch
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4385, Set: 18}}},                                                                          // 4384 fileMatch
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                                                      // 4385 fileMatch
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4387, Set: 356}}},                                                                         // 4386 listEvery
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4388, Callee: 165}}},                                                                        // 4387 listEvery
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                                                      // 4388 listEvery
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4390, Set: 39}}},                                                                          // 4389 timeOrder
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4391, Set: 23}}},                                                                          // 4390 timeOrder
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4392, Set: 301}}},                                                                         // 4391 timeOrder
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                                                      // 4392 timeOrder
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4394, Set: 34}}},                                                                          // 4393 skipChanged
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4395, Set: 369}}},                                                                         // 4394 skipChanged
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4396, Set: 370}}},                                                                         // 4395 skipChanged
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                                                      // 4396 skipChanged
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4398, Set: 53}}},                                                                          // 4397 payloadField
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4399, Callee: 169}}},                                                                        // 4398 payloadField
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                                                      // 4399 payloadField
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4401, Set: 149}}},                                                                         // 4400 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4402, Callee: 408}}},                                                                        // 4401 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4403, Set: 350}}},                                                                         // 4402 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4405, Callee: 169}}},                                                                        // 4403 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4406, Callee: 324}}},                                                                        // 4404 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4404}, {Kind: Step, Target: 4406}}},                                                         // 4405 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4427}}},                                                                                     // 4406 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4408, Set: 371}}},                                                                         // 4407 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4410, Set: 372}}},                                                                         // 4408 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4407}, {Kind: Step, Target: 4410}}},                                                         // 4409 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4413}}},                                                                                     // 4410 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4412, Set: 373}}},                                                                         // 4411 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4414, Callee: 164}}},                                                                        // 4412 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4411}, {Kind: Step, Target: 4414}}},                                                         // 4413 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4417}}},                                                                                     // 4414 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4416, Set: 62}}},                                                                          // 4415 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4418, Callee: 327}}},                                                                        // 4416 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4415}, {Kind: Step, Target: 4418}}},                                                         // 4417 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4428}}},                                                                                     // 4418 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4420, Set: 371}}},                                                                         // 4419 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4423, Set: 374}}},                                                                         // 4420 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4422, Set: 373}}},                                                                         // 4421 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4424, Callee: 164}}},                                                                        // 4422 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4421}, {Kind: Step, Target: 4424}}},                                                         // 4423 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4425}}},                                                                                     // 4424 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4426, Set: 62}}},                                                                          // 4425 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4428, Callee: 327}}},                                                                        // 4426 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4409}, {Kind: Step, Target: 4419}}},                                                         // 4427 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                                                      // 4428 mqttSource
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4430, Set: 150}}},                                                                         // 4429 zeromqSource
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4433, Callee: 408}}},                                                                        // 4430 zeromqSource
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4432, Set: 62}}},                                                                          // 4431 zeromqSource
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4434, Callee: 332}}},                                                                        // 4432 zeromqSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4431}, {Kind: Step, Target: 4434}}},                                                         // 4433 zeromqSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                                                      // 4434 zeromqSource
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4436, Set: 112}}},                                                                         // 4435 websocketsSource
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4439, Callee: 408}}},                                                                        // 4436 websocketsSource
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4438, Set: 62}}},                                                                          // 4437 websocketsSource
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4440, Callee: 332}}},                                                                        // 4438 websocketsSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4437}, {Kind: Step, Target: 4440}}},                                                         // 4439 websocketsSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                                                      // 4440 websocketsSource
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4442, Set: 76}}},                                                                          // 4441 syslogSource
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4445, Callee: 408}}},                                                                        // 4442 syslogSource
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4444, Set: 62}}},                                                                          // 4443 syslogSource
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4446, Callee: 332}}},                                                                        // 4444 syslogSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4443}, {Kind: Step, Target: 4446}}},                                                         // 4445 syslogSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                                                      // 4446 syslogSource
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4448, Set: 108}}},                                                                         // 4447 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4449, Set: 41}}},                                                                          // 4448 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4451, Callee: 402}}},                                                                        // 4449 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4452, Callee: 323}}},                                                                        // 4450 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4450}, {Kind: Step, Target: 4452}}},                                                         // 4451 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4455}}},                                                                                     // 4452 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4454, Set: 62}}},                                                                          // 4453 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4456, Callee: 362}}},                                                                        // 4454 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4453}, {Kind: Step, Target: 4456}}},                                                         // 4455 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4456 clientSource
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4458, Set: 108}}},                                                                         // 4457 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4460, Callee: 30}}},                                                                         // 4458 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4461, Callee: 323}}},                                                                        // 4459 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4459}, {Kind: Step, Target: 4461}}},                                                         // 4460 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4464}}},                                                                                     // 4461 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4463, Set: 62}}},                                                                          // 4462 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4465, Callee: 362}}},                                                                        // 4463 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4462}, {Kind: Step, Target: 4465}}},                                                         // 4464 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4465 fieldsSource
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4467, Set: 10}}},                                                                          // 4466 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4468, Set: 27}}},                                                                          // 4467 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4473, Callee: 431}}},                                                                        // 4468 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4470, Set: 43}}},                                                                          // 4469 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4472, Callee: 431}}},                                                                        // 4470 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4469}}},                                                                                     // 4471 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4475}}},                                                                                     // 4472 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4471}, {Kind: Step, Target: 4474}}},                                                         // 4473 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4474 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4473}}},                                                                                     // 4475 requiredUsers
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4477, Set: 132}}},                                                                         // 4476 instances
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4478, Callee: 163}}},                                                                        // 4477 instances
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                                                      // 4478 instances
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4483, Callee: 328}}},                                                                        // 4479 logMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4483, Callee: 330}}},                                                                        // 4480 logMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4483, Callee: 331}}},                                                                        // 4481 logMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4479}, {Kind: Step, Target: 4480}, {Kind: Step, Target: 4481}}},                             // 4482 logMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                                                      // 4483 logMode
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4487, Callee: 328}}},                                                                        // 4484 queueMode
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4487, Callee: 330}}},                                                                        // 4485 queueMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4484}, {Kind: Step, Target: 4485}}},                                                         // 4486 queueMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4487 queueMode
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4493, Callee: 325}}},                                                                        // 4488 mqttMode
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4490, Callee: 333}}},                                                                        // 4489 mqttMode
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4491, Set: 290}}},                                                                         // 4490 mqttMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4493}}},                                                                                     // 4491 mqttMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4488}, {Kind: Step, Target: 4489}}},                                                         // 4492 mqttMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4493 mqttMode
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4496, Set: 289}}},                                                                         // 4494 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4497, Callee: 200}}},                                                                        // 4495 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4495}, {Kind: Step, Target: 4497}}},                                                         // 4496 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4499}}},                                                                                     // 4497 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4500, Callee: 329}}},                                                                        // 4498 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4498}, {Kind: Step, Target: 4500}}},                                                         // 4499 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4502}}},                                                                                     // 4500 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4503, Callee: 198}}},                                                                        // 4501 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4501}, {Kind: Step, Target: 4503}}},                                                         // 4502 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4505}}},                                                                                     // 4503 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4506, Callee: 197}}},                                                                        // 4504 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4504}, {Kind: Step, Target: 4506}}},                                                         // 4505 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4506 ackParallel
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4508, Set: 174}}},                                                                         // 4507 batchTimeout
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4509, Set: 120}}},                                                                         // 4508 batchTimeout
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4510, Callee: 165}}},                                                                        // 4509 batchTimeout
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4510 batchTimeout
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4512, Set: 289}}},                                                                         // 4511 ackSequential
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4514, Set: 290}}},                                                                         // 4512 ackSequential
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4515, Callee: 198}}},                                                                        // 4513 ackSequential
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4513}, {Kind: Step, Target: 4515}}},                                                         // 4514 ackSequential
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4517}}},                                                                                     // 4515 ackSequential
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4518, Callee: 197}}},                                                                        // 4516 ackSequential
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4516}, {Kind: Step, Target: 4518}}},                                                         // 4517 ackSequential
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4518 ackSequential
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4521, Callee: 333}}},                                                                        // 4519 noAckParallel
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4522, Set: 291}}},                                                                         // 4520 noAckParallel
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4520}, {Kind: Step, Target: 4522}}},                                                         // 4521 noAckParallel
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4522 noAckParallel
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4525, Callee: 333}}},                                                                        // 4523 noAckSequential
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4526, Set: 290}}},                                                                         // 4524 noAckSequential
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4524}, {Kind: Step, Target: 4526}}},                                                         // 4525 noAckSequential
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4526 noAckSequential
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4531, Set: 375}}},                                                                         // 4527 noAck
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 376}}},                                                                         // 4528 noAck
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4531, Set: 289}}},                                                                         // 4529 noAck
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4527}, {Kind: Step, Target: 4528}}},                                                         // 4530 noAck
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4531 noAck
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4533, Set: 34}}},                                                                          // 4532 quiesce
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4534, Set: 377}}},                                                                         // 4533 quiesce
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4535, Callee: 335}}},                                                                        // 4534 quiesce
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4535 quiesce
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4553, Set: 378}}},                                                                         // 4536 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4538, Set: 379}}},                                                                         // 4537 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4539, Set: 87}}},                                                                          // 4538 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4540, Set: 271}}},                                                                         // 4539 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4545, Callee: 167}}},                                                                        // 4540 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4542, Set: 34}}},                                                                          // 4541 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4543, Set: 380}}},                                                                         // 4542 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4544, Set: 54}}},                                                                          // 4543 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4546, Set: 381}}},                                                                         // 4544 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4541}, {Kind: Step, Target: 4546}}},                                                         // 4545 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4553}}},                                                                                     // 4546 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4553, Set: 54}}},                                                                          // 4547 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4549, Set: 382}}},                                                                         // 4548 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4550, Set: 287}}},                                                                         // 4549 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4551, Set: 326}}},                                                                         // 4550 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4553, Callee: 165}}},                                                                        // 4551 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4536}, {Kind: Step, Target: 4537}, {Kind: Step, Target: 4547}, {Kind: Step, Target: 4548}}}, // 4552 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4553 quiesceMode
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4555, Set: 383}}},                                                                         // 4554 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 350}}},                                                                         // 4555 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4557, Set: 384}}},                                                                         // 4556 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 355}}},                                                                         // 4557 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 148}}},                                                                         // 4558 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 385}}},                                                                         // 4559 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4561, Set: 143}}},                                                                         // 4560 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 386}}},                                                                         // 4561 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4563, Set: 146}}},                                                                         // 4562 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 360}}},                                                                         // 4563 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4565, Set: 157}}},                                                                         // 4564 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 365}}},                                                                         // 4565 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 368}}},                                                                         // 4566 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4568, Set: 150}}},                                                                         // 4567 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 387}}},                                                                         // 4568 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4570, Set: 111}}},                                                                         // 4569 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 388}}},                                                                         // 4570 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4572, Set: 112}}},                                                                         // 4571 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 389}}},                                                                         // 4572 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 76}}},                                                                          // 4573 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 390}}},                                                                         // 4574 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 108}}},                                                                         // 4575 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4554}, {Kind: Step, Target: 4556}, {Kind: Step, Target: 4558}, {Kind: Step, Target: 4560}, {Kind: Step, Target: 4562}, {Kind: Step, Target: 4564}, {Kind: Step, Target: 4566}, {Kind: Step, Target: 4567}, {Kind: Step, Target: 4569}, {Kind: Step, Target: 4571}, {Kind: Step, Target: 4573}, {Kind: Step, Target: 4575}}}, // 4576 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                          // 4577 ingestorEntity
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4580, Callee: 336}}},                                            // 4578 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4578}, {Kind: Step, Target: 4580}}},                             // 4579 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4581}}},                                                         // 4580 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4582, Set: 177}}},                                             // 4581 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4583, Callee: 414}}},                                            // 4582 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4588, Callee: 338}}},                                            // 4583 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4585, Set: 43}}},                                              // 4584 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4587, Callee: 338}}},                                            // 4585 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4584}}},                                                         // 4586 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4590}}},                                                         // 4587 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4586}, {Kind: Step, Target: 4589}}},                             // 4588 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                          // 4589 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4588}}},                                                         // 4590 alterIngestor
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4592, Set: 16}}},                                              // 4591 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4595, Set: 32}}},                                              // 4592 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4596, Callee: 292}}},                                            // 4593 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4596, Callee: 321}}},                                            // 4594 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4593}, {Kind: Step, Target: 4594}}},                             // 4595 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4630}}},                                                         // 4596 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4598, Set: 16}}},                                              // 4597 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4599, Set: 347}}},                                             // 4598 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4600, Set: 74}}},                                              // 4599 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4630, Callee: 406}}},                                            // 4600 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4602, Set: 16}}},                                              // 4601 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4630, Callee: 291}}},                                            // 4602 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4604, Set: 54}}},                                              // 4603 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4630, Set: 141}}},                                             // 4604 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4606, Set: 16}}},                                              // 4605 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4607, Set: 272}}},                                             // 4606 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4630, Callee: 183}}},                                            // 4607 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4609, Set: 54}}},                                              // 4608 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4610, Set: 272}}},                                             // 4609 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4630, Set: 201}}},                                             // 4610 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4612, Set: 298}}},                                             // 4611 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4613, Set: 299}}},                                             // 4612 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4630, Callee: 213}}},                                            // 4613 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4615, Set: 54}}},                                              // 4614 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4616, Set: 299}}},                                             // 4615 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4617, Set: 30}}},                                              // 4616 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4630, Callee: 413}}},                                            // 4617 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4619, Set: 16}}},                                              // 4618 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4620, Set: 295}}},                                             // 4619 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4624, Set: 292}}},                                             // 4620 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4625, Set: 293}}},                                             // 4621 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4625, Set: 294}}},                                             // 4622 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4625, Callee: 285}}},                                            // 4623 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4621}, {Kind: Step, Target: 4622}, {Kind: Step, Target: 4623}}}, // 4624 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4630}}},                                                         // 4625 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4627, Set: 16}}},                                              // 4626 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4628, Set: 377}}},                                             // 4627 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4630, Callee: 335}}},                                            // 4628 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4591}, {Kind: Step, Target: 4597}, {Kind: Step, Target: 4601}, {Kind: Step, Target: 4603}, {Kind: Step, Target: 4605}, {Kind: Step, Target: 4608}, {Kind: Step, Target: 4611}, {Kind: Step, Target: 4614}, {Kind: Step, Target: 4618}, {Kind: Step, Target: 4626}}}, // 4629 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                              // 4630 ingestorOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4632, Set: 391}}},                 // 4631 rewindIngestor
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4633, Set: 177}}},                 // 4632 rewindIngestor
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4636, Callee: 414}}},                // 4633 rewindIngestor
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4635, Set: 30}}},                  // 4634 rewindIngestor
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4637, Callee: 15}}},                 // 4635 rewindIngestor
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4634}, {Kind: Step, Target: 4637}}}, // 4636 rewindIngestor
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                              // 4637 rewindIngestor
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4639, Set: 341}}},                 // 4638 resetDropped
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4640, Set: 392}}},                 // 4639 resetDropped
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4641, Set: 393}}},                 // 4640 resetDropped
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                              // 4641 resetDropped
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4643, Set: 181}}},                 // 4642 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4644, Callee: 398}}},                // 4643 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4645, Set: 32}}},                  // 4644 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4647, Callee: 179}}},                // 4645 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4648, Callee: 342}}},                // 4646 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4646}, {Kind: Step, Target: 4648}}}, // 4647 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4652}}},                             // 4648 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4651, Callee: 185}}},                // 4649 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4649}}},                             // 4650 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4654}}},                             // 4651 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4650}, {Kind: Step, Target: 4653}}}, // 4652 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4655}}},                             // 4653 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4652}}},                             // 4654 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4656, Set: 30}}},                  // 4655 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4658, Callee: 343}}},                // 4656 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4659, Callee: 196}}},                // 4657 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4657}, {Kind: Step, Target: 4659}}}, // 4658 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4661}}},                             // 4659 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4662, Callee: 201}}},                // 4660 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4660}, {Kind: Step, Target: 4662}}}, // 4661 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4664}}},                             // 4662 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4665, Callee: 203}}},                // 4663 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4663}, {Kind: Step, Target: 4665}}}, // 4664 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                              // 4665 createEmitter
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4667, Set: 132}}},                 // 4666 perPartition
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4668, Set: 394}}},                 // 4667 perPartition
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4669, Set: 395}}},                 // 4668 perPartition
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                              // 4669 perPartition
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4671, Callee: 345}}},                // 4670 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4672, Callee: 344}}},                // 4671 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4673, Callee: 188}}},                // 4672 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4703}}},                             // 4673 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4677, Callee: 366}}},                // 4674 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4676, Set: 62}}},                  // 4675 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4678, Callee: 386}}},                // 4676 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4675}, {Kind: Step, Target: 4678}}}, // 4677 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4680}}},                             // 4678 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4681, Callee: 183}}},                // 4679 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4679}, {Kind: Step, Target: 4681}}}, // 4680 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4703}}},                             // 4681 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4686, Callee: 384}}},                // 4682 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4687, Callee: 344}}},                // 4683 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4685, Set: 79}}},                  // 4684 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4687, Set: 331}}},                 // 4685 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4683}, {Kind: Step, Target: 4684}}}, // 4686 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4688}}},                             // 4687 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4690, Callee: 188}}},                // 4688 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4691, Callee: 389}}},                // 4689 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4689}, {Kind: Step, Target: 4691}}}, // 4690 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4703}}},                             // 4691 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4693, Callee: 387}}},                // 4692 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4695, Callee: 188}}},                // 4693 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4696, Callee: 389}}},                // 4694 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4694}, {Kind: Step, Target: 4696}}}, // 4695 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4703}}},                             // 4696 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4698, Callee: 388}}},                // 4697 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4700, Callee: 188}}},                // 4698 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4701, Callee: 389}}},                // 4699 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4699}, {Kind: Step, Target: 4701}}}, // 4700 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4703}}},                             // 4701 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4670}, {Kind: Step, Target: 4674}, {Kind: Step, Target: 4682}, {Kind: Step, Target: 4692}, {Kind: Step, Target: 4697}}}, // 4702 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                              // 4703 emitTarget
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4712, Set: 89}}},                  // 4704 emitEncoding
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4706, Set: 74}}},                  // 4705 emitEncoding
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4713, Callee: 406}}},                // 4706 emitEncoding
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4710, Set: 69}}},                  // 4707 emitEncoding
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4709, Set: 65}}},                  // 4708 emitEncoding
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4711, Callee: 401}}},                // 4709 emitEncoding
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4708}, {Kind: Step, Target: 4711}}}, // 4710 emitEncoding
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4713}}},                             // 4711 emitEncoding
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4705}, {Kind: Step, Target: 4707}}}, // 4712 emitEncoding
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                              // 4713 emitEncoding
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4727, Callee: 346}}},                // 4714 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4727, Callee: 348}}},                // 4715 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4727, Callee: 349}}},                // 4716 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4727, Callee: 350}}},                // 4717 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4727, Callee: 351}}},                // 4718 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4727, Callee: 352}}},                // 4719 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4727, Callee: 353}}},                // 4720 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4727, Callee: 354}}},                // 4721 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4727, Callee: 355}}},                // 4722 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4727, Callee: 359}}},                // 4723 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4727, Callee: 360}}},                // 4724 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4727, Callee: 375}}},                // 4725 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4714}, {Kind: Step, Target: 4715}, {Kind: Step, Target: 4716}, {Kind: Step, Target: 4717}, {Kind: Step, Target: 4718}, {Kind: Step, Target: 4719}, {Kind: Step, Target: 4720}, {Kind: Step, Target: 4721}, {Kind: Step, Target: 4722}, {Kind: Step, Target: 4723}, {Kind: Step, Target: 4724}, {Kind: Step, Target: 4725}}}, // 4726 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                          // 4727 codecSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4729, Set: 142}}},                                             // 4728 kafkaSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4730, Callee: 408}}},                                            // 4729 kafkaSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4731, Set: 350}}},                                             // 4730 kafkaSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4733, Callee: 169}}},                                            // 4731 kafkaSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4734, Callee: 347}}},                                            // 4732 kafkaSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4732}, {Kind: Step, Target: 4734}}},                             // 4733 kafkaSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4737}}},                                                         // 4734 kafkaSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4736, Set: 62}}},                                              // 4735 kafkaSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4738, Callee: 363}}},                                            // 4736 kafkaSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4735}, {Kind: Step, Target: 4738}}},                             // 4737 kafkaSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                          // 4738 kafkaSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4740, Set: 396}}},                                             // 4739 exactlyOnce
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4741, Set: 397}}},                                             // 4740 exactlyOnce
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4742, Set: 74}}},                                              // 4741 exactlyOnce
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4743, Set: 350}}},                                             // 4742 exactlyOnce
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4744, Callee: 169}}},                                            // 4743 exactlyOnce
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                          // 4744 exactlyOnce
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4746, Set: 143}}},                                             // 4745 natsSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4747, Callee: 408}}},                                            // 4746 natsSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4748, Set: 354}}},                                             // 4747 natsSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4749, Callee: 169}}},                                            // 4748 natsSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4750, Set: 62}}},                                              // 4749 natsSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4751, Callee: 365}}},                                            // 4750 natsSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                          // 4751 natsSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4753, Set: 144}}},                                             // 4752 pulsarSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4754, Callee: 408}}},                                            // 4753 pulsarSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4755, Set: 350}}},                                             // 4754 pulsarSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4758, Callee: 169}}},                                            // 4755 pulsarSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4757, Set: 62}}},                                              // 4756 pulsarSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4759, Callee: 363}}},                                            // 4757 pulsarSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4756}, {Kind: Step, Target: 4759}}},                             // 4758 pulsarSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                          // 4759 pulsarSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4761, Set: 147}}},                                             // 4760 rabbitmqSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4762, Callee: 408}}},                                            // 4761 rabbitmqSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4763, Set: 355}}},                                             // 4762 rabbitmqSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4766, Callee: 169}}},                                            // 4763 rabbitmqSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4765, Set: 62}}},                                              // 4764 rabbitmqSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4767, Callee: 363}}},                                            // 4765 rabbitmqSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4764}, {Kind: Step, Target: 4767}}},                             // 4766 rabbitmqSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                          // 4767 rabbitmqSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4769, Set: 148}}},                                             // 4768 redisSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4770, Set: 361}}},                                             // 4769 redisSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4771, Callee: 408}}},                                            // 4770 redisSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4772, Set: 362}}},                                             // 4771 redisSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4775, Callee: 169}}},                                            // 4772 redisSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4774, Set: 62}}},                                              // 4773 redisSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4776, Callee: 361}}},                                            // 4774 redisSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4773}, {Kind: Step, Target: 4776}}},                             // 4775 redisSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                          // 4776 redisSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4778, Set: 148}}},                                             // 4777 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4779, Set: 364}}},                                             // 4778 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4780, Callee: 408}}},                                            // 4779 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4781, Set: 164}}},                                             // 4780 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4783, Callee: 169}}},                                            // 4781 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4784, Callee: 316}}},                                            // 4782 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4782}, {Kind: Step, Target: 4784}}},                             // 4783 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4788}}},                                                         // 4784 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4786, Set: 398}}},                                             // 4785 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4787, Set: 139}}},                                             // 4786 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4789, Callee: 163}}},                                            // 4787 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4785}, {Kind: Step, Target: 4789}}},                             // 4788 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4792}}},                                                         // 4789 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4791, Set: 62}}},                                              // 4790 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4793, Callee: 363}}},                                            // 4791 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4790}, {Kind: Step, Target: 4793}}},                             // 4792 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                          // 4793 redisStreamSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4795, Set: 149}}},                                             // 4794 mqttSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4796, Callee: 408}}},                                            // 4795 mqttSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4797, Set: 350}}},                                             // 4796 mqttSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4800, Callee: 169}}},                                            // 4797 mqttSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4799, Set: 62}}},                                              // 4798 mqttSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4801, Callee: 364}}},                                            // 4799 mqttSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4798}, {Kind: Step, Target: 4801}}},                             // 4800 mqttSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                          // 4801 mqttSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4803, Set: 150}}},                                             // 4802 zeromqSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4806, Callee: 408}}},                                            // 4803 zeromqSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4805, Set: 62}}},                                              // 4804 zeromqSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4807, Callee: 361}}},                                            // 4805 zeromqSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4804}, {Kind: Step, Target: 4807}}},                             // 4806 zeromqSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                          // 4807 zeromqSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4809, Set: 151}}},                                             // 4808 sqsSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4810, Callee: 408}}},                                            // 4809 sqsSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4811, Set: 355}}},                                             // 4810 sqsSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4813, Callee: 358}}},                                            // 4811 sqsSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4814, Callee: 356}}},                                            // 4812 sqsSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4812}, {Kind: Step, Target: 4814}}},                             // 4813 sqsSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4815}}},                                                         // 4814 sqsSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4816, Set: 62}}},                                              // 4815 sqsSink
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4817, Callee: 357}}},                                            // 4816 sqsSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                          // 4817 sqsSink
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4819, Set: 399}}},                                             // 4818 fifoGroup
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4823, Set: 312}}},                                             // 4819 fifoGroup
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4821, Set: 32}}},                                              // 4820 fifoGroup
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4824, Set: 129}}},                                             // 4821 fifoGroup
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4824, Callee: 139}}},                                            // 4822 fifoGroup
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4820}, {Kind: Step, Target: 4822}}},                             // 4823 fifoGroup
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                          // 4824 fifoGroup
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4827, Set: 400}}},                                             // 4825 sqsSinkMode
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4828, Callee: 197}}},                                            // 4826 sqsSinkMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4826}, {Kind: Step, Target: 4828}}},                             // 4827 sqsSinkMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                          // 4828 sqsSinkMode
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4834, Callee: 175}}},                                            // 4829 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4831, Set: 266}}},                                             // 4830 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4833, Callee: 175}}},                                            // 4831 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4830}}},                                                         // 4832 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4836}}},                                                         // 4833 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4832}, {Kind: Step, Target: 4835}}},                             // 4834 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4839}}},                                                         // 4835 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4834}}},                                                         // 4836 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4838, Set: 255}}},                                             // 4837 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4840, Set: 399}}},                                             // 4838 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4837}, {Kind: Step, Target: 4840}}},                             // 4839 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4843}}},                                                         // 4840 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4843, Set: 18}}},                                              // 4841 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4829}, {Kind: Step, Target: 4841}}},                             // 4842 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                          // 4843 sqsQueue
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4845, Set: 145}}},                                             // 4844 sentrySink
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4848, Callee: 408}}},                                            // 4845 sentrySink
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4847, Set: 62}}},                                              // 4846 sentrySink
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4849, Callee: 386}}},                                            // 4847 sentrySink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4846}, {Kind: Step, Target: 4849}}},                             // 4848 sentrySink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                          // 4849 sentrySink
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4851, Set: 76}}},                                              // 4850 syslogSink
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4854, Callee: 408}}},                                            // 4851 syslogSink
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4853, Set: 62}}},                                              // 4852 syslogSink
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4855, Callee: 361}}},                                            // 4853 syslogSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4852}, {Kind: Step, Target: 4855}}},                             // 4854 syslogSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                          // 4855 syslogSink
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4858, Callee: 333}}},                                            // 4856 noAckMode
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4859, Callee: 197}}},                                            // 4857 noAckMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4857}, {Kind: Step, Target: 4859}}},                             // 4858 noAckMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                          // 4859 noAckMode
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4862, Set: 289}}},                                             // 4860 ackMode
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4863, Callee: 199}}},                                            // 4861 ackMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4861}, {Kind: Step, Target: 4863}}},                             // 4862 ackMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4865}}},                                                         // 4863 ackMode
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4866, Callee: 198}}},                                            // 4864 ackMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4864}, {Kind: Step, Target: 4866}}},                             // 4865 ackMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4868}}},                                                         // 4866 ackMode
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4869, Callee: 197}}},                                            // 4867 ackMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4867}, {Kind: Step, Target: 4869}}},                             // 4868 ackMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                          // 4869 ackMode
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4873, Callee: 361}}},                                            // 4870 brokerMode
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4873, Callee: 362}}},                                            // 4871 brokerMode
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4870}, {Kind: Step, Target: 4871}}},                             // 4872 brokerMode
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                          // 4873 brokerMode
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4875, Set: 373}}},                                             // 4874 mqttSinkMode
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4878, Callee: 164}}},                                            // 4875 mqttSinkMode
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4879, Callee: 197}}},                                            // 4876 mqttSinkMode
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4879, Callee: 362}}},                                            // 4877 mqttSinkMode
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4876}, {Kind: Step, Target: 4877}, {Kind: Step, Target: 4879}}}, // 4878 mqttSinkMode
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                          // 4879 mqttSinkMode
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4884, Callee: 361}}},                                            // 4880 natsSinkMode
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4882, Set: 363}}},                                             // 4881 natsSinkMode
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4884, Callee: 362}}},                                            // 4882 natsSinkMode
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4880}, {Kind: Step, Target: 4881}}},                             // 4883 natsSinkMode
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                          // 4884 natsSinkMode
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4892, Callee: 367}}},                                            // 4885 rowSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4892, Callee: 368}}},                                            // 4886 rowSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4892, Callee: 369}}},                                            // 4887 rowSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4892, Callee: 370}}},                                            // 4888 rowSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4892, Callee: 371}}},                                            // 4889 rowSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4892, Callee: 374}}},                                            // 4890 rowSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4885}, {Kind: Step, Target: 4886}, {Kind: Step, Target: 4887}, {Kind: Step, Target: 4888}, {Kind: Step, Target: 4889}, {Kind: Step, Target: 4890}}}, // 4891 rowSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4892 rowSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4894, Set: 156}}},                                                                         // 4893 clickhouseSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4895, Callee: 408}}},                                                                        // 4894 clickhouseSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4896, Set: 401}}},                                                                         // 4895 clickhouseSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4897, Set: 30}}},                                                                          // 4896 clickhouseSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4898, Set: 329}}},                                                                         // 4897 clickhouseSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4900, Callee: 169}}},                                                                        // 4898 clickhouseSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4901, Callee: 379}}},                                                                        // 4899 clickhouseSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4899}, {Kind: Step, Target: 4901}}},                                                         // 4900 clickhouseSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4903}}},                                                                                     // 4901 clickhouseSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4904, Callee: 382}}},                                                                        // 4902 clickhouseSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4902}, {Kind: Step, Target: 4904}}},                                                         // 4903 clickhouseSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4904 clickhouseSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4906, Set: 157}}},                                                                         // 4905 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4907, Callee: 408}}},                                                                        // 4906 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4908, Set: 401}}},                                                                         // 4907 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4909, Set: 30}}},                                                                          // 4908 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4910, Set: 329}}},                                                                         // 4909 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4912, Callee: 169}}},                                                                        // 4910 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4913, Callee: 379}}},                                                                        // 4911 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4911}, {Kind: Step, Target: 4913}}},                                                         // 4912 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4920}}},                                                                                     // 4913 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4915, Set: 34}}},                                                                          // 4914 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4917, Set: 402}}},                                                                         // 4915 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4918, Callee: 381}}},                                                                        // 4916 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4916}, {Kind: Step, Target: 4918}}},                                                         // 4917 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4919}}},                                                                                     // 4918 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4921, Callee: 372}}},                                                                        // 4919 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4914}, {Kind: Step, Target: 4921}}},                                                         // 4920 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4923}}},                                                                                     // 4921 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4924, Callee: 382}}},                                                                        // 4922 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4922}, {Kind: Step, Target: 4924}}},                                                         // 4923 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4924 postgresSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4926, Set: 158}}},                                                                         // 4925 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4927, Callee: 408}}},                                                                        // 4926 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4928, Set: 401}}},                                                                         // 4927 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4929, Set: 30}}},                                                                          // 4928 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4930, Set: 329}}},                                                                         // 4929 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4932, Callee: 169}}},                                                                        // 4930 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4933, Callee: 379}}},                                                                        // 4931 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4931}, {Kind: Step, Target: 4933}}},                                                         // 4932 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4937}}},                                                                                     // 4933 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4935, Set: 34}}},                                                                          // 4934 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4936, Set: 402}}},                                                                         // 4935 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4938, Callee: 372}}},                                                                        // 4936 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4934}, {Kind: Step, Target: 4938}}},                                                         // 4937 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4940}}},                                                                                     // 4938 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4941, Callee: 382}}},                                                                        // 4939 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4939}, {Kind: Step, Target: 4941}}},                                                         // 4940 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4941 mysqlSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4943, Set: 159}}},                                                                         // 4942 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4944, Callee: 408}}},                                                                        // 4943 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4945, Set: 401}}},                                                                         // 4944 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4946, Set: 30}}},                                                                          // 4945 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4947, Set: 403}}},                                                                         // 4946 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4949, Callee: 169}}},                                                                        // 4947 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4950, Callee: 379}}},                                                                        // 4948 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4948}, {Kind: Step, Target: 4950}}},                                                         // 4949 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4956}}},                                                                                     // 4950 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4952, Set: 34}}},                                                                          // 4951 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4953, Set: 402}}},                                                                         // 4952 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4954, Callee: 381}}},                                                                        // 4953 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4955, Callee: 372}}},                                                                        // 4954 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4957}}},                                                                                     // 4955 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4951}, {Kind: Step, Target: 4957}}},                                                         // 4956 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4959}}},                                                                                     // 4957 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4960, Callee: 382}}},                                                                        // 4958 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4958}, {Kind: Step, Target: 4960}}},                                                         // 4959 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4960 mongodbSink
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4962, Set: 404}}},                                                                         // 4961 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4963, Set: 34}}},                                                                          // 4962 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4964, Set: 405}}},                                                                         // 4963 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4965, Callee: 408}}},                                                                        // 4964 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4966, Set: 329}}},                                                                         // 4965 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4968, Callee: 169}}},                                                                        // 4966 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4969, Callee: 379}}},                                                                        // 4967 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4967}, {Kind: Step, Target: 4969}}},                                                         // 4968 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4970}}},                                                                                     // 4969 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4971, Set: 406}}},                                                                         // 4970 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4972, Set: 18}}},                                                                          // 4971 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4973, Set: 407}}},                                                                         // 4972 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4974, Callee: 408}}},                                                                        // 4973 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4975, Callee: 383}}},                                                                        // 4974 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4975 icebergSink
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4987, Set: 408}}},                                                                         // 4976 conflictAction
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4988, Set: 409}}},                                                                         // 4977 conflictAction
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4982, Set: 410}}},                                                                         // 4978 conflictAction
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4980, Set: 249}}},                                                                         // 4979 conflictAction
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4981, Set: 411}}},                                                                         // 4980 conflictAction
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4983, Set: 18}}},                                                                          // 4981 conflictAction
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4979}, {Kind: Step, Target: 4983}}},                                                         // 4982 conflictAction
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4985}}},                                                                                     // 4983 conflictAction
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4986, Callee: 373}}},                                                                        // 4984 conflictAction
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4984}, {Kind: Step, Target: 4986}}},                                                         // 4985 conflictAction
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4988}}},                                                                                     // 4986 conflictAction
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4977}, {Kind: Step, Target: 4978}}},                                                         // 4987 conflictAction
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4988 conflictAction
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4990, Set: 233}}},                                                                         // 4989 conflictDelete
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4991, Set: 176}}},                                                                         // 4990 conflictDelete
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4992, Set: 254}}},                                                                         // 4991 conflictDelete
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4993, Callee: 139}}},                                                                        // 4992 conflictDelete
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4993 conflictDelete
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 4995, Set: 82}}},                                                                          // 4994 parquetSink
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4997, Callee: 376}}},                                                                        // 4995 parquetSink
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 4998, Callee: 379}}},                                                                        // 4996 parquetSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4996}, {Kind: Step, Target: 4998}}},                                                         // 4997 parquetSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5000}}},                                                                                     // 4998 parquetSink
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 5001, Callee: 377}}},                                                                        // 4999 parquetSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 4999}, {Kind: Step, Target: 5001}}},                                                         // 5000 parquetSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5003}}},                                                                                     // 5001 parquetSink
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 5004, Callee: 378}}},                                                                        // 5002 parquetSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5002}, {Kind: Step, Target: 5004}}},                                                         // 5003 parquetSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5005}}},                                                                                     // 5004 parquetSink
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 5006, Callee: 383}}},                                                                        // 5005 parquetSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 5006 parquetSink
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5008, Set: 412}}},                                                                         // 5007 linesSink
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 5010, Callee: 376}}},                                                                        // 5008 linesSink
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 5011, Callee: 377}}},                                                                        // 5009 linesSink
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5009}, {Kind: Step, Target: 5011}}},                                                         // 5010 linesSink
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5013}}},                                                                                     // 5011 linesSink
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 5014, Callee: 378}}},                                                                        // 5012 linesSink
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5012}, {Kind: Step, Target: 5014}}},                                                         // 5013 linesSink
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5015}}},                                                                                     // 5014 linesSink
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 5018, Callee: 383}}},                                                                        // 5015 linesSink
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5017, Set: 62}}},                                                                          // 5016 linesSink
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 5019, Callee: 386}}},                                                                        // 5017 linesSink
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5016}, {Kind: Step, Target: 5019}}},                                                         // 5018 linesSink
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 5019 linesSink
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5021, Set: 34}}},                                                                          // 5020 objectPlace
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5022, Set: 413}}},                                                                         // 5021 objectPlace
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 5023, Callee: 408}}},                                                                        // 5022 objectPlace
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5024, Set: 406}}},                                                                         // 5023 objectPlace
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5025, Set: 18}}},                                                                          // 5024 objectPlace
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 5025 objectPlace
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5027, Set: 395}}},                                                                         // 5026 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5028, Set: 140}}},                                                                         // 5027 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5029, Set: 268}}},                                                                         // 5028 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 5034, Callee: 380}}},                                                                        // 5029 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5031, Set: 43}}},                                                                          // 5030 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 5033, Callee: 380}}},                                                                        // 5031 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5030}}},                                                                                     // 5032 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5036}}},                                                                                     // 5033 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5032}, {Kind: Step, Target: 5035}}},                                                         // 5034 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5038}}},                                                                                     // 5035 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5034}}},                                                                                     // 5036 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5039, Set: 43}}},                                                                          // 5037 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5037}, {Kind: Step, Target: 5039}}},                                                         // 5038 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5040}}},                                                                                     // 5039 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5041, Set: 269}}},                                                                         // 5040 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 5041 partitionBy
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5043, Set: 414}}},                                                                         // 5042 compression
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5044, Set: 415}}},                                                                         // 5043 compression
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 5044 compression
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5046, Set: 345}}},                                                                         // 5045 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5047, Set: 268}}},                                                                         // 5046 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 5052, Callee: 380}}},                                                                        // 5047 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5049, Set: 43}}},                                                                          // 5048 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 5051, Callee: 380}}},                                                                        // 5049 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5048}}},                                                                                     // 5050 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5054}}},                                                                                     // 5051 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5050}, {Kind: Step, Target: 5053}}},                                                         // 5052 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5056}}},                                                                                     // 5053 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5052}}},                                                                                     // 5054 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5057, Set: 43}}},                                                                          // 5055 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5055}, {Kind: Step, Target: 5057}}},                                                         // 5056 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5058}}},                                                                                     // 5057 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5059, Set: 269}}},                                                                         // 5058 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 5059 valuesMap
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5061, Set: 18}}},                                                                          // 5060 valueItem
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5062, Set: 202}}},                                                                         // 5061 valueItem
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 5063, Callee: 139}}},                                                                        // 5062 valueItem
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 5063 valueItem
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5065, Set: 42}}},                                                                          // 5064 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5070, Set: 18}}},                                                                          // 5065 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5067, Set: 43}}},                                                                          // 5066 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5069, Set: 18}}},                                                                          // 5067 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5066}}},                                                                                     // 5068 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5072}}},                                                                                     // 5069 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5068}, {Kind: Step, Target: 5071}}},                                                         // 5070 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5074}}},                                                                                     // 5071 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5070}}},                                                                                     // 5072 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5075, Set: 43}}},                                                                          // 5073 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5073}, {Kind: Step, Target: 5075}}},                                                         // 5074 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5076}}},                                                                                     // 5075 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5077, Set: 44}}},                                                                          // 5076 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 5077 conflictTarget
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5079, Set: 6}}},                                                                           // 5078 maxBatch
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5080, Set: 87}}},                                                                          // 5079 maxBatch
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5081, Set: 174}}},                                                                         // 5080 maxBatch
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5082, Callee: 163}}},                                                                        // 5081 maxBatch
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 5082 maxBatch
	{Rule: 383, Edges: []Edge{{Kind: Accept, Target: 5084, Set: 220}}},                                                                         // 5083 commitPolicy
	{Rule: 383, Edges: []Edge{{Kind: Accept, Target: 5085, Set: 285}}},                                                                         // 5084 commitPolicy
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 5086, Callee: 165}}},                                                                        // 5085 commitPolicy
	{Rule: 383, Edges: []Edge{{Kind: Accept, Target: 5087, Set: 87}}},                                                                          // 5086 commitPolicy
	{Rule: 383, Edges: []Edge{{Kind: Accept, Target: 5088, Set: 271}}},                                                                         // 5087 commitPolicy
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 5089, Callee: 167}}},                                                                        // 5088 commitPolicy
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 5089 commitPolicy
	{Rule: 384, Edges: []Edge{{Kind: Accept, Target: 5091, Set: 111}}},                                                                         // 5090 httpSink
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 5093, Callee: 408}}},                                                                        // 5091 httpSink
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 5094, Callee: 385}}},                                                                        // 5092 httpSink
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 5092}, {Kind: Step, Target: 5094}}},                                                         // 5093 httpSink
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 5095}}},                                                                                     // 5094 httpSink
	{Rule: 384, Edges: []Edge{{Kind: Accept, Target: 5096, Set: 64}}},                                                                          // 5095 httpSink
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 5099, Callee: 139}}},                                                                        // 5096 httpSink
	{Rule: 384, Edges: []Edge{{Kind: Accept, Target: 5098, Set: 62}}},                                                                          // 5097 httpSink
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 5100, Callee: 386}}},                                                                        // 5098 httpSink
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 5097}, {Kind: Step, Target: 5100}}},                                                         // 5099 httpSink
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 5100 httpSink
	{Rule: 385, Edges: []Edge{{Kind: Accept, Target: 5102, Set: 416}}},                                                                         // 5101 method
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 5103, Callee: 139}}},                                                                        // 5102 method
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 5103 method
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5106, Set: 289}}},                                                                         // 5104 requestMode
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5107, Callee: 197}}},                                                                        // 5105 requestMode
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5105}, {Kind: Step, Target: 5107}}},                                                         // 5106 requestMode
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 5107 requestMode
	{Rule: 387, Edges: []Edge{{Kind: Accept, Target: 5109, Set: 108}}},                                                                         // 5108 clientSink
	{Rule: 387, Edges: []Edge{{Kind: Accept, Target: 5110, Set: 41}}},                                                                          // 5109 clientSink
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5112, Callee: 402}}},                                                                        // 5110 clientSink
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5113, Callee: 323}}},                                                                        // 5111 clientSink
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5111}, {Kind: Step, Target: 5113}}},                                                         // 5112 clientSink
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5116}}},                                                                                     // 5113 clientSink
	{Rule: 387, Edges: []Edge{{Kind: Accept, Target: 5115, Set: 62}}},                                                                          // 5114 clientSink
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5117, Callee: 362}}},                                                                        // 5115 clientSink
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5114}, {Kind: Step, Target: 5117}}},                                                         // 5116 clientSink
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 775}}},                                                                                      // 5117 clientSink
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5120, Set: 108}}},                                                                         // 5118 derivedSink
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5121, Callee: 323}}},                                                                        // 5119 derivedSink
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5119}, {Kind: Step, Target: 5121}}},                                                         // 5120 derivedSink
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5124}}},                                                                                     // 5121 derivedSink
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5123, Set: 62}}},                                                                          // 5122 derivedSink
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5125, Callee: 362}}},                                                                        // 5123 derivedSink
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5122}, {Kind: Step, Target: 5125}}},                                                         // 5124 derivedSink
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 777}}},                                                                                      // 5125 derivedSink
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5127, Set: 174}}},                                                                         // 5126 clientBatch
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5128, Set: 87}}},                                                                          // 5127 clientBatch
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5129, Set: 314}}},                                                                         // 5128 clientBatch
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5130, Callee: 163}}},                                                                        // 5129 clientBatch
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5131, Set: 87}}},                                                                          // 5130 clientBatch
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5132, Set: 271}}},                                                                         // 5131 clientBatch
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5133, Callee: 167}}},                                                                        // 5132 clientBatch
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 779}}},                                                                                      // 5133 clientBatch
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5135, Set: 181}}},                                                                         // 5134 alterEmitter
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5136, Callee: 425}}},                                                                        // 5135 alterEmitter
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5141, Callee: 391}}},                                                                        // 5136 alterEmitter
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5138, Set: 43}}},                                                                          // 5137 alterEmitter
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5140, Callee: 391}}},                                                                        // 5138 alterEmitter
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5137}}},                                                                                     // 5139 alterEmitter
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5143}}},                                                                                     // 5140 alterEmitter
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5139}, {Kind: Step, Target: 5142}}},                                                         // 5141 alterEmitter
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5145}}},                                                                                     // 5142 alterEmitter
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5141}}},                                                                                     // 5143 alterEmitter
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5146, Set: 417}}},                                                                         // 5144 alterEmitter
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5144}, {Kind: Step, Target: 5146}}},                                                         // 5145 alterEmitter
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 781}}},                                                                                      // 5146 alterEmitter
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5177, Callee: 219}}},                                                                        // 5147 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5149, Set: 16}}},                                                                          // 5148 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5158, Set: 30}}},                                                                          // 5149 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5159, Callee: 345}}},                                                                        // 5150 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5154, Callee: 366}}},                                                                        // 5151 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5153, Set: 62}}},                                                                          // 5152 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5155, Callee: 386}}},                                                                        // 5153 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 5152}, {Kind: Step, Target: 5155}}},                                                         // 5154 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 5159}}},                                                                                     // 5155 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5159, Callee: 384}}},                                                                        // 5156 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5159, Callee: 387}}},                                                                        // 5157 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 5150}, {Kind: Step, Target: 5151}, {Kind: Step, Target: 5156}, {Kind: Step, Target: 5157}}}, // 5158 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 5177}}},                                                                                     // 5159 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5161, Set: 16}}},                                                                          // 5160 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5162, Set: 62}}},                                                                          // 5161 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5177, Callee: 392}}},                                                                        // 5162 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5164, Set: 16}}},                                                                          // 5163 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5165, Set: 108}}},                                                                         // 5164 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5177, Callee: 408}}},                                                                        // 5165 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5167, Set: 16}}},                                                                          // 5166 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5168, Set: 89}}},                                                                          // 5167 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5169, Set: 74}}},                                                                          // 5168 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5177, Callee: 406}}},                                                                        // 5169 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5171, Set: 54}}},                                                                          // 5170 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5177, Set: 89}}},                                                                          // 5171 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5173, Set: 16}}},                                                                          // 5172 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5177, Callee: 196}}},                                                                        // 5173 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5175, Set: 16}}},                                                                          // 5174 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5177, Callee: 383}}},                                                                        // 5175 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 5147}, {Kind: Step, Target: 5148}, {Kind: Step, Target: 5160}, {Kind: Step, Target: 5163}, {Kind: Step, Target: 5166}, {Kind: Step, Target: 5170}, {Kind: Step, Target: 5172}, {Kind: Step, Target: 5174}}}, // 5176 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 783}}},                                                                                      // 5177 emitterOperation
	{Rule: 392, Edges: []Edge{{Kind: Call, Target: 5184, Callee: 363}}},                                                                        // 5178 anySinkMode
	{Rule: 392, Edges: []Edge{{Kind: Call, Target: 5184, Callee: 364}}},                                                                        // 5179 anySinkMode
	{Rule: 392, Edges: []Edge{{Kind: Accept, Target: 5181, Set: 363}}},                                                                         // 5180 anySinkMode
	{Rule: 392, Edges: []Edge{{Kind: Call, Target: 5184, Callee: 362}}},                                                                        // 5181 anySinkMode
	{Rule: 392, Edges: []Edge{{Kind: Call, Target: 5184, Callee: 357}}},                                                                        // 5182 anySinkMode
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 5178}, {Kind: Step, Target: 5179}, {Kind: Step, Target: 5180}, {Kind: Step, Target: 5182}}}, // 5183 anySinkMode
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 785}}},                                                                                      // 5184 anySinkMode
	{Rule: 393, Edges: []Edge{{Kind: Refuse, Target: 5186, Set: 418}}},                                                                         // 5185 word
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 787}}},                                                                                      // 5186 word
	{Rule: 394, Edges: []Edge{{Kind: Refuse, Target: 5188, Set: 418}}},                                                                         // 5187 name
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 789}}},                                                                                      // 5188 name
	{Rule: 395, Edges: []Edge{{Kind: Refuse, Target: 5190, Set: 419}}},                                                                         // 5189 relayName
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 791}}},                                                                                      // 5190 relayName
	{Rule: 396, Edges: []Edge{{Kind: Refuse, Target: 5192, Set: 420}}},                                                                         // 5191 ident
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 793}}},                                                                                      // 5192 ident
	{Rule: 397, Edges: []Edge{{Kind: Refuse, Target: 5194, Set: 421}}},                                                                         // 5193 instantWord
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 795}}},                                                                                      // 5194 instantWord
	{Rule: 398, Edges: []Edge{{Kind: Call, Target: 5196, Callee: 394}}},                                                                        // 5195 freshName
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 797}}},                                                                                      // 5196 freshName
	{Rule: 399, Edges: []Edge{{Kind: Call, Target: 5198, Callee: 395}}},                                                                        // 5197 freshRelay
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 799}}},                                                                                      // 5198 freshRelay
	{Rule: 400, Edges: []Edge{{Kind: Call, Target: 5200, Callee: 394}}},                                                                        // 5199 freshField
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 801}}},                                                                                      // 5200 freshField
	{Rule: 401, Edges: []Edge{{Kind: Call, Target: 5202, Callee: 394}}},                                                                        // 5201 field
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 803}}},                                                                                      // 5202 field
	{Rule: 402, Edges: []Edge{{Kind: Call, Target: 5204, Callee: 394}}},                                                                        // 5203 schemaRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 805}}},                                                                                      // 5204 schemaRef
	{Rule: 403, Edges: []Edge{{Kind: Call, Target: 5206, Callee: 394}}},                                                                        // 5205 jsonWireSchemaRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 807}}},                                                                                      // 5206 jsonWireSchemaRef
	{Rule: 404, Edges: []Edge{{Kind: Call, Target: 5208, Callee: 394}}},                                                                        // 5207 cborWireSchemaRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 809}}},                                                                                      // 5208 cborWireSchemaRef
	{Rule: 405, Edges: []Edge{{Kind: Call, Target: 5210, Callee: 394}}},                                                                        // 5209 avroWireSchemaRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 811}}},                                                                                      // 5210 avroWireSchemaRef
	{Rule: 406, Edges: []Edge{{Kind: Call, Target: 5212, Callee: 394}}},                                                                        // 5211 codecRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 813}}},                                                                                      // 5212 codecRef
	{Rule: 407, Edges: []Edge{{Kind: Call, Target: 5214, Callee: 394}}},                                                                        // 5213 resourceRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 815}}},                                                                                      // 5214 resourceRef
	{Rule: 408, Edges: []Edge{{Kind: Call, Target: 5216, Callee: 394}}},                                                                        // 5215 clientRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 817}}},                                                                                      // 5216 clientRef
	{Rule: 409, Edges: []Edge{{Kind: Call, Target: 5218, Callee: 394}}},                                                                        // 5217 vhostRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 819}}},                                                                                      // 5218 vhostRef
	{Rule: 410, Edges: []Edge{{Kind: Call, Target: 5220, Callee: 394}}},                                                                        // 5219 endpointRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 821}}},                                                                                      // 5220 endpointRef
	{Rule: 411, Edges: []Edge{{Kind: Call, Target: 5222, Callee: 394}}},                                                                        // 5221 signalingRef
	{Rule: 411, Edges: []Edge{{Kind: Step, Target: 823}}},                                                                                      // 5222 signalingRef
	{Rule: 412, Edges: []Edge{{Kind: Call, Target: 5224, Callee: 394}}},                                                                        // 5223 branchRef
	{Rule: 412, Edges: []Edge{{Kind: Step, Target: 825}}},                                                                                      // 5224 branchRef
	{Rule: 413, Edges: []Edge{{Kind: Call, Target: 5226, Callee: 395}}},                                                                        // 5225 relayRef
	{Rule: 413, Edges: []Edge{{Kind: Step, Target: 827}}},                                                                                      // 5226 relayRef
	{Rule: 414, Edges: []Edge{{Kind: Call, Target: 5228, Callee: 394}}},                                                                        // 5227 ingestorRef
	{Rule: 414, Edges: []Edge{{Kind: Step, Target: 829}}},                                                                                      // 5228 ingestorRef
	{Rule: 415, Edges: []Edge{{Kind: Call, Target: 5230, Callee: 394}}},                                                                        // 5229 reingestorRef
	{Rule: 415, Edges: []Edge{{Kind: Step, Target: 831}}},                                                                                      // 5230 reingestorRef
	{Rule: 416, Edges: []Edge{{Kind: Call, Target: 5232, Callee: 394}}},                                                                        // 5231 junctionRef
	{Rule: 416, Edges: []Edge{{Kind: Step, Target: 833}}},                                                                                      // 5232 junctionRef
	{Rule: 417, Edges: []Edge{{Kind: Call, Target: 5234, Callee: 394}}},                                                                        // 5233 deduplicatorRef
	{Rule: 417, Edges: []Edge{{Kind: Step, Target: 835}}},                                                                                      // 5234 deduplicatorRef
	{Rule: 418, Edges: []Edge{{Kind: Call, Target: 5236, Callee: 394}}},                                                                        // 5235 reordererRef
	{Rule: 418, Edges: []Edge{{Kind: Step, Target: 837}}},                                                                                      // 5236 reordererRef
	{Rule: 419, Edges: []Edge{{Kind: Call, Target: 5238, Callee: 394}}},                                                                        // 5237 windowRef
	{Rule: 419, Edges: []Edge{{Kind: Step, Target: 839}}},                                                                                      // 5238 windowRef
	{Rule: 420, Edges: []Edge{{Kind: Call, Target: 5240, Callee: 394}}},                                                                        // 5239 correlatorRef
	{Rule: 420, Edges: []Edge{{Kind: Step, Target: 841}}},                                                                                      // 5240 correlatorRef
	{Rule: 421, Edges: []Edge{{Kind: Call, Target: 5242, Callee: 394}}},                                                                        // 5241 joinRef
	{Rule: 421, Edges: []Edge{{Kind: Step, Target: 843}}},                                                                                      // 5242 joinRef
	{Rule: 422, Edges: []Edge{{Kind: Call, Target: 5244, Callee: 394}}},                                                                        // 5243 inferencerRef
	{Rule: 422, Edges: []Edge{{Kind: Step, Target: 845}}},                                                                                      // 5244 inferencerRef
	{Rule: 423, Edges: []Edge{{Kind: Call, Target: 5246, Callee: 394}}},                                                                        // 5245 wasmRef
	{Rule: 423, Edges: []Edge{{Kind: Step, Target: 847}}},                                                                                      // 5246 wasmRef
	{Rule: 424, Edges: []Edge{{Kind: Call, Target: 5248, Callee: 394}}},                                                                        // 5247 generatorRef
	{Rule: 424, Edges: []Edge{{Kind: Step, Target: 849}}},                                                                                      // 5248 generatorRef
	{Rule: 425, Edges: []Edge{{Kind: Call, Target: 5250, Callee: 394}}},                                                                        // 5249 emitterRef
	{Rule: 425, Edges: []Edge{{Kind: Step, Target: 851}}},                                                                                      // 5250 emitterRef
	{Rule: 426, Edges: []Edge{{Kind: Call, Target: 5252, Callee: 394}}},                                                                        // 5251 placementRef
	{Rule: 426, Edges: []Edge{{Kind: Step, Target: 853}}},                                                                                      // 5252 placementRef
	{Rule: 427, Edges: []Edge{{Kind: Call, Target: 5254, Callee: 394}}},                                                                        // 5253 hashMapRef
	{Rule: 427, Edges: []Edge{{Kind: Step, Target: 855}}},                                                                                      // 5254 hashMapRef
	{Rule: 428, Edges: []Edge{{Kind: Call, Target: 5256, Callee: 394}}},                                                                        // 5255 udfRef
	{Rule: 428, Edges: []Edge{{Kind: Step, Target: 857}}},                                                                                      // 5256 udfRef
	{Rule: 429, Edges: []Edge{{Kind: Call, Target: 5258, Callee: 394}}},                                                                        // 5257 nodeMember
	{Rule: 429, Edges: []Edge{{Kind: Step, Target: 859}}},                                                                                      // 5258 nodeMember
	{Rule: 430, Edges: []Edge{{Kind: Call, Target: 5260, Callee: 394}}},                                                                        // 5259 domainRef
	{Rule: 430, Edges: []Edge{{Kind: Step, Target: 861}}},                                                                                      // 5260 domainRef
	{Rule: 431, Edges: []Edge{{Kind: Call, Target: 5262, Callee: 394}}},                                                                        // 5261 userRef
	{Rule: 431, Edges: []Edge{{Kind: Step, Target: 863}}},                                                                                      // 5262 userRef
	{Rule: 432, Edges: []Edge{{Kind: Call, Target: 5264, Callee: 394}}},                                                                        // 5263 tokenRef
	{Rule: 432, Edges: []Edge{{Kind: Step, Target: 865}}},                                                                                      // 5264 tokenRef
	{Rule: 433, Edges: []Edge{{Kind: Call, Target: 5266, Callee: 394}}},                                                                        // 5265 subscriptionRef
	{Rule: 433, Edges: []Edge{{Kind: Step, Target: 867}}},                                                                                      // 5266 subscriptionRef
	{Rule: 434, Edges: []Edge{{Kind: Call, Target: 5268, Callee: 173}}},                                                                        // 5267 nodeRef
	{Rule: 434, Edges: []Edge{{Kind: Step, Target: 869}}},                                                                                      // 5268 nodeRef
	{Rule: 434}, // 5269 nodeRef
}
