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
	NsplParserRULE_createEmitter:         680,
	NsplParserRULE_perPartition:          682,
	NsplParserRULE_emitTarget:            684,
	NsplParserRULE_emitEncoding:          686,
	NsplParserRULE_codecSink:             688,
	NsplParserRULE_kafkaSink:             690,
	NsplParserRULE_exactlyOnce:           692,
	NsplParserRULE_natsSink:              694,
	NsplParserRULE_pulsarSink:            696,
	NsplParserRULE_rabbitmqSink:          698,
	NsplParserRULE_redisSink:             700,
	NsplParserRULE_redisStreamSink:       702,
	NsplParserRULE_mqttSink:              704,
	NsplParserRULE_zeromqSink:            706,
	NsplParserRULE_sqsSink:               708,
	NsplParserRULE_fifoGroup:             710,
	NsplParserRULE_sqsSinkMode:           712,
	NsplParserRULE_sqsQueue:              714,
	NsplParserRULE_sentrySink:            716,
	NsplParserRULE_syslogSink:            718,
	NsplParserRULE_noAckMode:             720,
	NsplParserRULE_ackMode:               722,
	NsplParserRULE_brokerMode:            724,
	NsplParserRULE_mqttSinkMode:          726,
	NsplParserRULE_natsSinkMode:          728,
	NsplParserRULE_rowSink:               730,
	NsplParserRULE_clickhouseSink:        732,
	NsplParserRULE_postgresSink:          734,
	NsplParserRULE_mysqlSink:             736,
	NsplParserRULE_mongodbSink:           738,
	NsplParserRULE_icebergSink:           740,
	NsplParserRULE_conflictAction:        742,
	NsplParserRULE_conflictDelete:        744,
	NsplParserRULE_parquetSink:           746,
	NsplParserRULE_linesSink:             748,
	NsplParserRULE_objectPlace:           750,
	NsplParserRULE_partitionBy:           752,
	NsplParserRULE_compression:           754,
	NsplParserRULE_valuesMap:             756,
	NsplParserRULE_valueItem:             758,
	NsplParserRULE_conflictTarget:        760,
	NsplParserRULE_maxBatch:              762,
	NsplParserRULE_commitPolicy:          764,
	NsplParserRULE_httpSink:              766,
	NsplParserRULE_method:                768,
	NsplParserRULE_requestMode:           770,
	NsplParserRULE_clientSink:            772,
	NsplParserRULE_derivedSink:           774,
	NsplParserRULE_clientBatch:           776,
	NsplParserRULE_alterEmitter:          778,
	NsplParserRULE_emitterOperation:      780,
	NsplParserRULE_anySinkMode:           782,
	NsplParserRULE_word:                  784,
	NsplParserRULE_name:                  786,
	NsplParserRULE_relayName:             788,
	NsplParserRULE_ident:                 790,
	NsplParserRULE_instantWord:           792,
	NsplParserRULE_freshName:             794,
	NsplParserRULE_freshRelay:            796,
	NsplParserRULE_freshField:            798,
	NsplParserRULE_field:                 800,
	NsplParserRULE_schemaRef:             802,
	NsplParserRULE_jsonWireSchemaRef:     804,
	NsplParserRULE_cborWireSchemaRef:     806,
	NsplParserRULE_avroWireSchemaRef:     808,
	NsplParserRULE_codecRef:              810,
	NsplParserRULE_resourceRef:           812,
	NsplParserRULE_clientRef:             814,
	NsplParserRULE_vhostRef:              816,
	NsplParserRULE_endpointRef:           818,
	NsplParserRULE_signalingRef:          820,
	NsplParserRULE_branchRef:             822,
	NsplParserRULE_relayRef:              824,
	NsplParserRULE_ingestorRef:           826,
	NsplParserRULE_reingestorRef:         828,
	NsplParserRULE_junctionRef:           830,
	NsplParserRULE_deduplicatorRef:       832,
	NsplParserRULE_reordererRef:          834,
	NsplParserRULE_windowRef:             836,
	NsplParserRULE_correlatorRef:         838,
	NsplParserRULE_joinRef:               840,
	NsplParserRULE_inferencerRef:         842,
	NsplParserRULE_wasmRef:               844,
	NsplParserRULE_generatorRef:          846,
	NsplParserRULE_emitterRef:            848,
	NsplParserRULE_placementRef:          850,
	NsplParserRULE_hashMapRef:            852,
	NsplParserRULE_udfRef:                854,
	NsplParserRULE_nodeMember:            856,
	NsplParserRULE_domainRef:             858,
	NsplParserRULE_userRef:               860,
	NsplParserRULE_tokenRef:              862,
	NsplParserRULE_subscriptionRef:       864,
	NsplParserRULE_nodeRef:               866,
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
	{{407, 407}},                         // 391
	{{392, 392}},                         // 392
	{{384, 384}},                         // 393
	{{410, 410}},                         // 394
	{{412, 412}},                         // 395
	{{344, 344}},                         // 396
	{{87, 87}},                           // 397
	{{16, 16}, {231, 231}},               // 398
	{{121, 121}},                         // 399
	{{42, 42}},                           // 400
	{{38, 38}},                           // 401
	{{109, 109}},                         // 402
	{{14, 14}, {98, 98}, {218, 218}},     // 403
	{{140, 140}},                         // 404
	{{28, 28}},                           // 405
	{{60, 60}},                           // 406
	{{163, 163}},                         // 407
	{{269, 269}},                         // 408
	{{374, 374}},                         // 409
	{{381, 381}},                         // 410
	{{14, 14}, {98, 98}, {218, 218}, {379, 379}}, // 411
	{{378, 378}},                         // 412
	{{380, 380}, {382, 382}, {385, 386}}, // 413
	{{303, 303}},                         // 414
	{{300, 300}},                         // 415
	{{434, 435}, {439, 464}},             // 416
	{{21, 21}, {151, 151}, {434, 435}, {439, 464}}, // 417
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {413, 417}, {434, 435}, {439, 464}}, // 418
	{{164, 164}, {434, 435}, {439, 464}}, // 419
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 868}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 871}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 902}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 904}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 935}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 947}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 949}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 973}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 978}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 987}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 997}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 999}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 1004}}},            // 24 setDomainText
	{Rule: 12, Stop: true},                                           // 25 setDomainText
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 1009}}},            // 26 startDomain
	{Rule: 13, Stop: true},                                           // 27 startDomain
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1014}}},            // 28 startAt
	{Rule: 14, Stop: true},                                           // 29 startAt
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 1024}}},            // 30 instant
	{Rule: 15, Stop: true},                                           // 31 instant
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 1026}}},            // 32 timeRate
	{Rule: 16, Stop: true},                                           // 33 timeRate
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 1030}}},            // 34 stopDomain
	{Rule: 17, Stop: true},                                           // 35 stopDomain
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 1032}}},            // 36 createUser
	{Rule: 18, Stop: true},                                           // 37 createUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 1038}}},            // 38 alterUser
	{Rule: 19, Stop: true},                                           // 39 alterUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1044}}},            // 40 dropDomain
	{Rule: 20, Stop: true},                                           // 41 dropDomain
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1050}}},            // 42 dropUser
	{Rule: 21, Stop: true},                                           // 43 dropUser
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 1056}}},            // 44 grant
	{Rule: 22, Stop: true},                                           // 45 grant
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 1061}}},            // 46 revoke
	{Rule: 23, Stop: true},                                           // 47 revoke
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1066}}},            // 48 scopedRight
	{Rule: 24, Stop: true},                                           // 49 scopedRight
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1073}}},            // 50 showGrants
	{Rule: 25, Stop: true},                                           // 51 showGrants
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1077}}},            // 52 createToken
	{Rule: 26, Stop: true},                                           // 53 createToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1086}}},            // 54 dropToken
	{Rule: 27, Stop: true},                                           // 55 dropToken
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 1094}}},            // 56 forUser
	{Rule: 28, Stop: true},                                           // 57 forUser
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1097}}},            // 58 createSchema
	{Rule: 29, Stop: true},                                           // 59 createSchema
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1101}}},            // 60 fieldList
	{Rule: 30, Stop: true},                                           // 61 fieldList
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1115}}},            // 62 schemaField
	{Rule: 31, Stop: true},                                           // 63 schemaField
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1128}}},            // 64 fieldModifiers
	{Rule: 32, Stop: true},                                           // 65 fieldModifiers
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1147}}},            // 66 nervixType
	{Rule: 33, Stop: true},                                           // 67 nervixType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1149}}},            // 68 scalarType
	{Rule: 34, Stop: true},                                           // 69 scalarType
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1151}}},            // 70 dimension
	{Rule: 35, Stop: true},                                           // 71 dimension
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1153}}},            // 72 alterSchema
	{Rule: 36, Stop: true},                                           // 73 alterSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1188}}},            // 74 schemaOperation
	{Rule: 37, Stop: true},                                           // 75 schemaOperation
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1190}}},            // 76 createWireSchema
	{Rule: 38, Stop: true},                                           // 77 createWireSchema
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1229}}},            // 78 wireMode
	{Rule: 39, Stop: true},                                           // 79 wireMode
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1232}}},            // 80 jsonField
	{Rule: 40, Stop: true},                                           // 81 jsonField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1244}}},            // 82 fieldPlace
	{Rule: 41, Stop: true},                                           // 83 fieldPlace
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1246}}},            // 84 jsonType
	{Rule: 42, Stop: true},                                           // 85 jsonType
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1248}}},            // 86 avroField
	{Rule: 43, Stop: true},                                           // 87 avroField
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1256}}},            // 88 named
	{Rule: 44, Stop: true},                                           // 89 named
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1259}}},            // 90 avroType
	{Rule: 45, Stop: true},                                           // 91 avroType
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1261}}},            // 92 alterWireSchema
	{Rule: 46, Stop: true},                                           // 93 alterWireSchema
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1317}}},            // 94 jsonWireOperation
	{Rule: 47, Stop: true},                                           // 95 jsonWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1330}}},            // 96 avroWireOperation
	{Rule: 48, Stop: true},                                           // 97 avroWireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1353}}},            // 98 wireOperation
	{Rule: 49, Stop: true},                                           // 99 wireOperation
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1355}}},            // 100 createCodec
	{Rule: 50, Stop: true},                                           // 101 createCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1367}}},            // 102 jsonCodec
	{Rule: 51, Stop: true},                                           // 103 jsonCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1377}}},            // 104 cborCodec
	{Rule: 52, Stop: true},                                           // 105 cborCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1387}}},            // 106 avroCodec
	{Rule: 53, Stop: true},                                           // 107 avroCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1397}}},            // 108 jaqCodec
	{Rule: 54, Stop: true},                                           // 109 jaqCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1405}}},            // 110 protobufCodec
	{Rule: 55, Stop: true},                                           // 111 protobufCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1418}}},            // 112 syslogCodec
	{Rule: 56, Stop: true},                                           // 113 syslogCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1423}}},            // 114 textCodec
	{Rule: 57, Stop: true},                                           // 115 textCodec
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1442}}},            // 116 textFormat
	{Rule: 58, Stop: true},                                           // 117 textFormat
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1444}}},            // 118 codecJaq
	{Rule: 59, Stop: true},                                           // 119 codecJaq
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1457}}},            // 120 onIngestion
	{Rule: 60, Stop: true},                                           // 121 onIngestion
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1461}}},            // 122 onEmitting
	{Rule: 61, Stop: true},                                           // 123 onEmitting
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1465}}},            // 124 jaqFuel
	{Rule: 62, Stop: true},                                           // 125 jaqFuel
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1469}}},            // 126 codecEncode
	{Rule: 63, Stop: true},                                           // 127 codecEncode
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1481}}},            // 128 encodeRule
	{Rule: 64, Stop: true},                                           // 129 encodeRule
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1491}}},            // 130 fieldEncoding
	{Rule: 65, Stop: true},                                           // 131 fieldEncoding
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1493}}},            // 132 createResource
	{Rule: 66, Stop: true},                                           // 133 createResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1496}}},            // 134 dropResource
	{Rule: 67, Stop: true},                                           // 135 dropResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1502}}},            // 136 uploadResource
	{Rule: 68, Stop: true},                                           // 137 uploadResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1508}}},            // 138 rebindResource
	{Rule: 69, Stop: true},                                           // 139 rebindResource
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1541}}},            // 140 rebindUser
	{Rule: 70, Stop: true},                                           // 141 rebindUser
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1543}}},            // 142 createVhost
	{Rule: 71, Stop: true},                                           // 143 createVhost
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1556}}},            // 144 withTls
	{Rule: 72, Stop: true},                                           // 145 withTls
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1562}}},            // 146 createEndpoint
	{Rule: 73, Stop: true},                                           // 147 createEndpoint
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1579}}},            // 148 requirement
	{Rule: 74, Stop: true},                                           // 149 requirement
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1597}}},            // 150 signature
	{Rule: 75, Stop: true},                                           // 151 signature
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1603}}},            // 152 withSignaling
	{Rule: 76, Stop: true},                                           // 153 withSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1608}}},            // 154 path
	{Rule: 77, Stop: true},                                           // 155 path
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1610}}},            // 156 createSignaling
	{Rule: 78, Stop: true},                                           // 157 createSignaling
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1649}}},            // 158 signalingFormat
	{Rule: 79, Stop: true},                                           // 159 signalingFormat
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1667}}},            // 160 signalingStep
	{Rule: 80, Stop: true},                                           // 161 signalingStep
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1669}}},            // 162 capture
	{Rule: 81, Stop: true},                                           // 163 capture
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1672}}},            // 164 failJaq
	{Rule: 82, Stop: true},                                           // 165 failJaq
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1676}}},            // 166 programs
	{Rule: 83, Stop: true},                                           // 167 programs
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1684}}},            // 168 createBranch
	{Rule: 84, Stop: true},                                           // 169 createBranch
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1699}}},            // 170 partitions
	{Rule: 85, Stop: true},                                           // 171 partitions
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1702}}},            // 172 branchLimit
	{Rule: 86, Stop: true},                                           // 173 branchLimit
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1708}}},            // 174 alterBranch
	{Rule: 87, Stop: true},                                           // 175 alterBranch
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1712}}},            // 176 branchOperation
	{Rule: 88, Stop: true},                                           // 177 branchOperation
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1715}}},            // 178 createRelay
	{Rule: 89, Stop: true},                                           // 179 createRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1732}}},            // 180 materializedState
	{Rule: 90, Stop: true},                                           // 181 materializedState
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1739}}},            // 182 alterRelay
	{Rule: 91, Stop: true},                                           // 183 alterRelay
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1766}}},            // 184 relayOperation
	{Rule: 92, Stop: true},                                           // 185 relayOperation
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1768}}},            // 186 createClient
	{Rule: 93, Stop: true},                                           // 187 createClient
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1802}}},            // 188 clientType
	{Rule: 94, Stop: true},                                           // 189 clientType
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1804}}},            // 190 mount
	{Rule: 95, Stop: true},                                           // 191 mount
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1809}}},            // 192 createPlacement
	{Rule: 96, Stop: true},                                           // 193 createPlacement
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1820}}},            // 194 nodeMembers
	{Rule: 97, Stop: true},                                           // 195 nodeMembers
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1828}}},            // 196 nodeTargets
	{Rule: 98, Stop: true},                                           // 197 nodeTargets
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1836}}},            // 198 alterPlacement
	{Rule: 99, Stop: true},                                           // 199 alterPlacement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1863}}},           // 200 placementOperation
	{Rule: 100, Stop: true},                                          // 201 placementOperation
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1865}}},           // 202 createHashMap
	{Rule: 101, Stop: true},                                          // 203 createHashMap
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1876}}},           // 204 lookup
	{Rule: 102, Stop: true},                                          // 205 lookup
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1931}}},           // 206 createUdf
	{Rule: 103, Stop: true},                                          // 207 createUdf
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1933}}},           // 208 udfArgument
	{Rule: 104, Stop: true},                                          // 209 udfArgument
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1938}}},           // 210 createSubscription
	{Rule: 105, Stop: true},                                          // 211 createSubscription
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1951}}},           // 212 sampleRate
	{Rule: 106, Stop: true},                                          // 213 sampleRate
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1956}}},           // 214 deleteSubscription
	{Rule: 107, Stop: true},                                          // 215 deleteSubscription
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1960}}},           // 216 dropStatement
	{Rule: 108, Stop: true},                                          // 217 dropStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2115}}},           // 218 droppedModel
	{Rule: 109, Stop: true},                                          // 219 droppedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2117}}},           // 220 showStatement
	{Rule: 110, Stop: true},                                          // 221 showStatement
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2156}}},           // 222 showCreateDomain
	{Rule: 111, Stop: true},                                          // 223 showCreateDomain
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2226}}},           // 224 modelRef
	{Rule: 112, Stop: true},                                          // 225 modelRef
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2228}}},           // 226 describeStatement
	{Rule: 113, Stop: true},                                          // 227 describeStatement
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2290}}},           // 228 describedModel
	{Rule: 114, Stop: true},                                          // 229 describedModel
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2292}}},           // 230 branchBindings
	{Rule: 115, Stop: true},                                          // 231 branchBindings
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2306}}},           // 232 branchBinding
	{Rule: 116, Stop: true},                                          // 233 branchBinding
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2310}}},           // 234 describeTransaction
	{Rule: 117, Stop: true},                                          // 235 describeTransaction
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2321}}},           // 236 formatSelector
	{Rule: 118, Stop: true},                                          // 237 formatSelector
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2324}}},           // 238 cordonNode
	{Rule: 119, Stop: true},                                          // 239 cordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2328}}},           // 240 uncordonNode
	{Rule: 120, Stop: true},                                          // 241 uncordonNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2332}}},           // 242 drainNode
	{Rule: 121, Stop: true},                                          // 243 drainNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2336}}},           // 244 dropNode
	{Rule: 122, Stop: true},                                          // 245 dropNode
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2342}}},           // 246 rebalance
	{Rule: 123, Stop: true},                                          // 247 rebalance
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2347}}},           // 248 relocate
	{Rule: 124, Stop: true},                                          // 249 relocate
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2363}}},           // 250 relocation
	{Rule: 125, Stop: true},                                          // 251 relocation
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2381}}},           // 252 movedMember
	{Rule: 126, Stop: true},                                          // 253 movedMember
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2386}}},           // 254 members
	{Rule: 127, Stop: true},                                          // 255 members
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2394}}},           // 256 preferences
	{Rule: 128, Stop: true},                                          // 257 preferences
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2428}}},           // 258 member
	{Rule: 129, Stop: true},                                          // 259 member
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2430}}},           // 260 useDomain
	{Rule: 130, Stop: true},                                          // 261 useDomain
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2433}}},           // 262 listDomains
	{Rule: 131, Stop: true},                                          // 263 listDomains
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2436}}},           // 264 begin
	{Rule: 132, Stop: true},                                          // 265 begin
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2438}}},           // 266 commit
	{Rule: 133, Stop: true},                                          // 267 commit
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2440}}},           // 268 revert
	{Rule: 134, Stop: true},                                          // 269 revert
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2442}}},           // 270 attachTransaction
	{Rule: 135, Stop: true},                                          // 271 attachTransaction
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2446}}},           // 272 backup
	{Rule: 136, Stop: true},                                          // 273 backup
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2496}}},           // 274 restore
	{Rule: 137, Stop: true},                                          // 275 restore
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2500}}},           // 276 restoreOptions
	{Rule: 138, Stop: true},                                          // 277 restoreOptions
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2509}}},           // 278 expr
	{Rule: 139, Stop: true},                                          // 279 expr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2529}}},           // 280 term
	{Rule: 140, Stop: true},                                          // 281 term
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2597}}},           // 282 comparison
	{Rule: 141, Stop: true},                                          // 283 comparison
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2610}}},           // 284 primary
	{Rule: 142, Stop: true},                                          // 285 primary
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2612}}},           // 286 literal
	{Rule: 143, Stop: true},                                          // 287 literal
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2614}}},           // 288 udfCall
	{Rule: 144, Stop: true},                                          // 289 udfCall
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2621}}},           // 290 call
	{Rule: 145, Stop: true},                                          // 291 call
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2652}}},           // 292 nestedType
	{Rule: 146, Stop: true},                                          // 293 nestedType
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2654}}},           // 294 functionName
	{Rule: 147, Stop: true},                                          // 295 functionName
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2667}}},           // 296 arguments
	{Rule: 148, Stop: true},                                          // 297 arguments
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2669}}},           // 298 array
	{Rule: 149, Stop: true},                                          // 299 array
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2683}}},           // 300 ifExpr
	{Rule: 150, Stop: true},                                          // 301 ifExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2691}}},           // 302 caseExpr
	{Rule: 151, Stop: true},                                          // 303 caseExpr
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2706}}},           // 304 caseOperand
	{Rule: 152, Stop: true},                                          // 305 caseOperand
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2708}}},           // 306 whenArm
	{Rule: 153, Stop: true},                                          // 307 whenArm
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2719}}},           // 308 fieldRef
	{Rule: 154, Stop: true},                                          // 309 fieldRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2721}}},           // 310 stateRef
	{Rule: 155, Stop: true},                                          // 311 stateRef
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2727}}},           // 312 fieldName
	{Rule: 156, Stop: true},                                          // 313 fieldName
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2729}}},           // 314 scope
	{Rule: 157, Stop: true},                                          // 315 scope
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2731}}},           // 316 castType
	{Rule: 158, Stop: true},                                          // 317 castType
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2733}}},           // 318 ifNotExists
	{Rule: 159, Stop: true},                                          // 319 ifNotExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2737}}},           // 320 ifExists
	{Rule: 160, Stop: true},                                          // 321 ifExists
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2740}}},           // 322 orReplace
	{Rule: 161, Stop: true},                                          // 323 orReplace
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2743}}},           // 324 attachment
	{Rule: 162, Stop: true},                                          // 325 attachment
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2745}}},           // 326 count
	{Rule: 163, Stop: true},                                          // 327 count
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2747}}},           // 328 unsigned
	{Rule: 164, Stop: true},                                          // 329 unsigned
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2749}}},           // 330 duration
	{Rule: 165, Stop: true},                                          // 331 duration
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2752}}},           // 332 durationUnit
	{Rule: 166, Stop: true},                                          // 333 durationUnit
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2754}}},           // 334 byteSize
	{Rule: 167, Stop: true},                                          // 335 byteSize
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2757}}},           // 336 byteUnit
	{Rule: 168, Stop: true},                                          // 337 byteUnit
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2761}}},           // 338 externalName
	{Rule: 169, Stop: true},                                          // 339 externalName
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2763}}},           // 340 literalValue
	{Rule: 170, Stop: true},                                          // 341 literalValue
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2765}}},           // 342 resourceBinding
	{Rule: 171, Stop: true},                                          // 343 resourceBinding
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2770}}},           // 344 versionSelector
	{Rule: 172, Stop: true},                                          // 345 versionSelector
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2785}}},           // 346 hostName
	{Rule: 173, Stop: true},                                          // 347 hostName
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2787}}},           // 348 hostLabel
	{Rule: 174, Stop: true},                                          // 349 hostLabel
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2804}}},           // 350 hostAtom
	{Rule: 175, Stop: true},                                          // 351 hostAtom
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2806}}},           // 352 configBlock
	{Rule: 176, Stop: true},                                          // 353 configBlock
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2823}}},           // 354 configEntry
	{Rule: 177, Stop: true},                                          // 355 configEntry
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2830}}},           // 356 configValue
	{Rule: 178, Stop: true},                                          // 357 configValue
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2832}}},           // 358 inputs
	{Rule: 179, Stop: true},                                          // 359 inputs
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2843}}},           // 360 input
	{Rule: 180, Stop: true},                                          // 361 input
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2847}}},           // 362 collect
	{Rule: 181, Stop: true},                                          // 363 collect
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2856}}},           // 364 filter
	{Rule: 182, Stop: true},                                          // 365 filter
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2859}}},           // 366 whereClause
	{Rule: 183, Stop: true},                                          // 367 whereClause
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2866}}},           // 368 branching
	{Rule: 184, Stop: true},                                          // 369 branching
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2868}}},           // 370 stateDependency
	{Rule: 185, Stop: true},                                          // 371 stateDependency
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2891}}},           // 372 statePolicy
	{Rule: 186, Stop: true},                                          // 373 statePolicy
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2895}}},           // 374 defaultSet
	{Rule: 187, Stop: true},                                          // 375 defaultSet
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2901}}},           // 376 construction
	{Rule: 188, Stop: true},                                          // 377 construction
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2912}}},           // 378 inherit
	{Rule: 189, Stop: true},                                          // 379 inherit
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2935}}},           // 380 inheritItem
	{Rule: 190, Stop: true},                                          // 381 inheritItem
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2940}}},           // 382 setClause
	{Rule: 191, Stop: true},                                          // 383 setClause
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2949}}},           // 384 assignment
	{Rule: 192, Stop: true},                                          // 385 assignment
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2957}}},           // 386 setTarget
	{Rule: 193, Stop: true},                                          // 387 setTarget
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2959}}},           // 388 invokeClause
	{Rule: 194, Stop: true},                                          // 389 invokeClause
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2968}}},           // 390 invocation
	{Rule: 195, Stop: true},                                          // 391 invocation
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2973}}},           // 392 flush
	{Rule: 196, Stop: true},                                          // 393 flush
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2984}}},           // 394 retry
	{Rule: 197, Stop: true},                                          // 395 retry
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2991}}},           // 396 ackTimeout
	{Rule: 198, Stop: true},                                          // 397 ackTimeout
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2997}}},           // 398 ackWindow
	{Rule: 199, Stop: true},                                          // 399 ackWindow
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2999}}},           // 400 parallel
	{Rule: 200, Stop: true},                                          // 401 parallel
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3004}}},           // 402 messageError
	{Rule: 201, Stop: true},                                          // 403 messageError
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 3023}}},           // 404 errorSet
	{Rule: 202, Stop: true},                                          // 405 errorSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 3027}}},           // 406 generalError
	{Rule: 203, Stop: true},                                          // 407 generalError
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3035}}},           // 408 route
	{Rule: 204, Stop: true},                                          // 409 route
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3044}}},           // 410 into
	{Rule: 205, Stop: true},                                          // 411 into
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3052}}},           // 412 entryRoute
	{Rule: 206, Stop: true},                                          // 413 entryRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3079}}},           // 414 entryBranch
	{Rule: 207, Stop: true},                                          // 415 entryBranch
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3085}}},           // 416 branchSet
	{Rule: 208, Stop: true},                                          // 417 branchSet
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3093}}},           // 418 setRoute
	{Rule: 209, Stop: true},                                          // 419 setRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3108}}},           // 420 windowRoute
	{Rule: 210, Stop: true},                                          // 421 windowRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3126}}},           // 422 wasmRoute
	{Rule: 211, Stop: true},                                          // 423 wasmRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3137}}},           // 424 addedRoute
	{Rule: 212, Stop: true},                                          // 425 addedRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3146}}},           // 426 addedEntryRoute
	{Rule: 213, Stop: true},                                          // 427 addedEntryRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3158}}},           // 428 addedSetRoute
	{Rule: 214, Stop: true},                                          // 429 addedSetRoute
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3170}}},           // 430 createReingestor
	{Rule: 215, Stop: true},                                          // 431 createReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3188}}},           // 432 alterReingestor
	{Rule: 216, Stop: true},                                          // 433 alterReingestor
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3202}}},           // 434 reingestorOperation
	{Rule: 217, Stop: true},                                          // 435 reingestorOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3232}}},           // 436 nodeOperation
	{Rule: 218, Stop: true},                                          // 437 nodeOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3258}}},           // 438 inputOperation
	{Rule: 219, Stop: true},                                          // 439 inputOperation
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3260}}},           // 440 createJunction
	{Rule: 220, Stop: true},                                          // 441 createJunction
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3285}}},           // 442 unnest
	{Rule: 221, Stop: true},                                          // 443 unnest
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3294}}},           // 444 unnestedList
	{Rule: 222, Stop: true},                                          // 445 unnestedList
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3315}}},           // 446 selection
	{Rule: 223, Stop: true},                                          // 447 selection
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3317}}},           // 448 sortKey
	{Rule: 224, Stop: true},                                          // 449 sortKey
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3321}}},           // 450 createDeduplicator
	{Rule: 225, Stop: true},                                          // 451 createDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3344}}},           // 452 deduplicateOn
	{Rule: 226, Stop: true},                                          // 453 deduplicateOn
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3354}}},           // 454 maxTime
	{Rule: 227, Stop: true},                                          // 455 maxTime
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3358}}},           // 456 createReorderer
	{Rule: 228, Stop: true},                                          // 457 createReorderer
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3381}}},           // 458 orderBy
	{Rule: 229, Stop: true},                                          // 459 orderBy
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3396}}},           // 460 processorOperation
	{Rule: 230, Stop: true},                                          // 461 processorOperation
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3398}}},           // 462 alterJunction
	{Rule: 231, Stop: true},                                          // 463 alterJunction
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3408}}},           // 464 alterDeduplicator
	{Rule: 232, Stop: true},                                          // 465 alterDeduplicator
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3423}}},           // 466 deduplicatorOperation
	{Rule: 233, Stop: true},                                          // 467 deduplicatorOperation
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3425}}},           // 468 alterReorderer
	{Rule: 234, Stop: true},                                          // 469 alterReorderer
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3440}}},           // 470 reordererOperation
	{Rule: 235, Stop: true},                                          // 471 reordererOperation
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3442}}},           // 472 createWindow
	{Rule: 236, Stop: true},                                          // 473 createWindow
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3478}}},           // 474 windowExtent
	{Rule: 237, Stop: true},                                          // 475 windowExtent
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3492}}},           // 476 windowCalendar
	{Rule: 238, Stop: true},                                          // 477 windowCalendar
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3502}}},           // 478 windowStep
	{Rule: 239, Stop: true},                                          // 479 windowStep
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3505}}},           // 480 windowAlignment
	{Rule: 240, Stop: true},                                          // 481 windowAlignment
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3514}}},           // 482 windowOffset
	{Rule: 241, Stop: true},                                          // 483 windowOffset
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3517}}},           // 484 windowLateness
	{Rule: 242, Stop: true},                                          // 485 windowLateness
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3520}}},           // 486 windowSession
	{Rule: 243, Stop: true},                                          // 487 windowSession
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3528}}},           // 488 sessionWidth
	{Rule: 244, Stop: true},                                          // 489 sessionWidth
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3531}}},           // 490 latestBy
	{Rule: 245, Stop: true},                                          // 491 latestBy
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3544}}},           // 492 deleteWhen
	{Rule: 246, Stop: true},                                          // 493 deleteWhen
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3548}}},           // 494 groupBy
	{Rule: 247, Stop: true},                                          // 495 groupBy
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3558}}},           // 496 emitEach
	{Rule: 248, Stop: true},                                          // 497 emitEach
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3564}}},           // 498 groupTtl
	{Rule: 249, Stop: true},                                          // 499 groupTtl
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3567}}},           // 500 timestampAtEnd
	{Rule: 250, Stop: true},                                          // 501 timestampAtEnd
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3571}}},           // 502 ranking
	{Rule: 251, Stop: true},                                          // 503 ranking
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3590}}},           // 504 rankingKey
	{Rule: 252, Stop: true},                                          // 505 rankingKey
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3602}}},           // 506 windowBounds
	{Rule: 253, Stop: true},                                          // 507 windowBounds
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3604}}},           // 508 messageBound
	{Rule: 254, Stop: true},                                          // 509 messageBound
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3607}}},           // 510 durationBound
	{Rule: 255, Stop: true},                                          // 511 durationBound
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3611}}},           // 512 createCorrelator
	{Rule: 256, Stop: true},                                          // 513 createCorrelator
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3648}}},           // 514 timeoutAction
	{Rule: 257, Stop: true},                                          // 515 timeoutAction
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3650}}},           // 516 createJoin
	{Rule: 258, Stop: true},                                          // 517 createJoin
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3681}}},           // 518 joinMatch
	{Rule: 259, Stop: true},                                          // 519 joinMatch
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3722}}},           // 520 maxLag
	{Rule: 260, Stop: true},                                          // 521 maxLag
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3726}}},           // 522 idle
	{Rule: 261, Stop: true},                                          // 523 idle
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3732}}},           // 524 lookupTarget
	{Rule: 262, Stop: true},                                          // 525 lookupTarget
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3734}}},           // 526 postgresLookup
	{Rule: 263, Stop: true},                                          // 527 postgresLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3753}}},           // 528 redisLookup
	{Rule: 264, Stop: true},                                          // 529 redisLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3758}}},           // 530 httpLookup
	{Rule: 265, Stop: true},                                          // 531 httpLookup
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3771}}},           // 532 requestBody
	{Rule: 266, Stop: true},                                          // 533 requestBody
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3774}}},           // 534 requestLimit
	{Rule: 267, Stop: true},                                          // 535 requestLimit
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3778}}},           // 536 cache
	{Rule: 268, Stop: true},                                          // 537 cache
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3781}}},           // 538 createInferencer
	{Rule: 269, Stop: true},                                          // 539 createInferencer
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3835}}},           // 540 tensorInput
	{Rule: 270, Stop: true},                                          // 541 tensorInput
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3839}}},           // 542 tensorDeclaration
	{Rule: 271, Stop: true},                                          // 543 tensorDeclaration
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3861}}},           // 544 tensorDimension
	{Rule: 272, Stop: true},                                          // 545 tensorDimension
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3863}}},           // 546 createWasm
	{Rule: 273, Stop: true},                                          // 547 createWasm
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3907}}},           // 548 guestFuel
	{Rule: 274, Stop: true},                                          // 549 guestFuel
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3911}}},           // 550 guestMemory
	{Rule: 275, Stop: true},                                          // 551 guestMemory
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3915}}},           // 552 resetWasm
	{Rule: 276, Stop: true},                                          // 553 resetWasm
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3944}}},           // 554 branchValue
	{Rule: 277, Stop: true},                                          // 555 branchValue
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3951}}},           // 556 signedLiteral
	{Rule: 278, Stop: true},                                          // 557 signedLiteral
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3953}}},           // 558 number
	{Rule: 279, Stop: true},                                          // 559 number
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3955}}},           // 560 createGenerator
	{Rule: 280, Stop: true},                                          // 561 createGenerator
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3971}}},           // 562 alterGenerator
	{Rule: 281, Stop: true},                                          // 563 alterGenerator
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3997}}},           // 564 generatorOperation
	{Rule: 282, Stop: true},                                          // 565 generatorOperation
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4000}}},           // 566 createIngestor
	{Rule: 283, Stop: true},                                          // 567 createIngestor
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4020}}},           // 568 ingestError
	{Rule: 284, Stop: true},                                          // 569 ingestError
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4028}}},           // 570 generalRoute
	{Rule: 285, Stop: true},                                          // 571 generalRoute
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4058}}},           // 572 ingestOrigin
	{Rule: 286, Stop: true},                                          // 573 ingestOrigin
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4060}}},           // 574 decoding
	{Rule: 287, Stop: true},                                          // 575 decoding
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4098}}},           // 576 placedField
	{Rule: 288, Stop: true},                                          // 577 placedField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4115}}},           // 578 decodedField
	{Rule: 289, Stop: true},                                          // 579 decodedField
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4127}}},           // 580 fieldOption
	{Rule: 290, Stop: true},                                          // 581 fieldOption
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4129}}},           // 582 timestamp
	{Rule: 291, Stop: true},                                          // 583 timestamp
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4156}}},           // 584 ingestSource
	{Rule: 292, Stop: true},                                          // 585 ingestSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4158}}},           // 586 kafkaSource
	{Rule: 293, Stop: true},                                          // 587 kafkaSource
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4182}}},           // 588 tombstoneRule
	{Rule: 294, Stop: true},                                          // 589 tombstoneRule
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4190}}},           // 590 kafkaOffset
	{Rule: 295, Stop: true},                                          // 591 kafkaOffset
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4192}}},           // 592 natsSource
	{Rule: 296, Stop: true},                                          // 593 natsSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4206}}},           // 594 endpointSource
	{Rule: 297, Stop: true},                                          // 595 endpointSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4212}}},           // 596 pathSource
	{Rule: 298, Stop: true},                                          // 597 pathSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4233}}},           // 598 endpointMode
	{Rule: 299, Stop: true},                                          // 599 endpointMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4235}}},           // 600 httpSource
	{Rule: 300, Stop: true},                                          // 601 httpSource
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4245}}},           // 602 nextPage
	{Rule: 301, Stop: true},                                          // 603 nextPage
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4256}}},           // 604 pollCursor
	{Rule: 302, Stop: true},                                          // 605 pollCursor
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4262}}},           // 606 prometheusSource
	{Rule: 303, Stop: true},                                          // 607 prometheusSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4269}}},           // 608 pulsarSource
	{Rule: 304, Stop: true},                                          // 609 pulsarSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4282}}},           // 610 rabbitmqSource
	{Rule: 305, Stop: true},                                          // 611 rabbitmqSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4293}}},           // 612 sqsSource
	{Rule: 306, Stop: true},                                          // 613 sqsSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4304}}},           // 614 redisSource
	{Rule: 307, Stop: true},                                          // 615 redisSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4313}}},           // 616 jetStreamSource
	{Rule: 308, Stop: true},                                          // 617 jetStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4331}}},           // 618 redisStreamSource
	{Rule: 309, Stop: true},                                          // 619 redisStreamSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4348}}},           // 620 postgresSource
	{Rule: 310, Stop: true},                                          // 621 postgresSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4362}}},           // 622 filesSource
	{Rule: 311, Stop: true},                                          // 623 filesSource
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4380}}},           // 624 fileMatch
	{Rule: 312, Stop: true},                                          // 625 fileMatch
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4383}}},           // 626 listEvery
	{Rule: 313, Stop: true},                                          // 627 listEvery
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4386}}},           // 628 timeOrder
	{Rule: 314, Stop: true},                                          // 629 timeOrder
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4390}}},           // 630 skipChanged
	{Rule: 315, Stop: true},                                          // 631 skipChanged
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4394}}},           // 632 payloadField
	{Rule: 316, Stop: true},                                          // 633 payloadField
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4397}}},           // 634 mqttSource
	{Rule: 317, Stop: true},                                          // 635 mqttSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4426}}},           // 636 zeromqSource
	{Rule: 318, Stop: true},                                          // 637 zeromqSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4432}}},           // 638 websocketsSource
	{Rule: 319, Stop: true},                                          // 639 websocketsSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4438}}},           // 640 syslogSource
	{Rule: 320, Stop: true},                                          // 641 syslogSource
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4444}}},           // 642 clientSource
	{Rule: 321, Stop: true},                                          // 643 clientSource
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4454}}},           // 644 fieldsSource
	{Rule: 322, Stop: true},                                          // 645 fieldsSource
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4463}}},           // 646 requiredUsers
	{Rule: 323, Stop: true},                                          // 647 requiredUsers
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4473}}},           // 648 instances
	{Rule: 324, Stop: true},                                          // 649 instances
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4479}}},           // 650 logMode
	{Rule: 325, Stop: true},                                          // 651 logMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4483}}},           // 652 queueMode
	{Rule: 326, Stop: true},                                          // 653 queueMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4489}}},           // 654 mqttMode
	{Rule: 327, Stop: true},                                          // 655 mqttMode
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4491}}},           // 656 ackParallel
	{Rule: 328, Stop: true},                                          // 657 ackParallel
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4504}}},           // 658 batchTimeout
	{Rule: 329, Stop: true},                                          // 659 batchTimeout
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4508}}},           // 660 ackSequential
	{Rule: 330, Stop: true},                                          // 661 ackSequential
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4516}}},           // 662 noAckParallel
	{Rule: 331, Stop: true},                                          // 663 noAckParallel
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4520}}},           // 664 noAckSequential
	{Rule: 332, Stop: true},                                          // 665 noAckSequential
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4527}}},           // 666 noAck
	{Rule: 333, Stop: true},                                          // 667 noAck
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4529}}},           // 668 quiesce
	{Rule: 334, Stop: true},                                          // 669 quiesce
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4549}}},           // 670 quiesceMode
	{Rule: 335, Stop: true},                                          // 671 quiesceMode
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4573}}},           // 672 ingestorEntity
	{Rule: 336, Stop: true},                                          // 673 ingestorEntity
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4576}}},           // 674 alterIngestor
	{Rule: 337, Stop: true},                                          // 675 alterIngestor
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4626}}},           // 676 ingestorOperation
	{Rule: 338, Stop: true},                                          // 677 ingestorOperation
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4628}}},           // 678 rewindIngestor
	{Rule: 339, Stop: true},                                          // 679 rewindIngestor
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4635}}},           // 680 createEmitter
	{Rule: 340, Stop: true},                                          // 681 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4659}}},           // 682 perPartition
	{Rule: 341, Stop: true},                                          // 683 perPartition
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4695}}},           // 684 emitTarget
	{Rule: 342, Stop: true},                                          // 685 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4697}}},           // 686 emitEncoding
	{Rule: 343, Stop: true},                                          // 687 emitEncoding
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4719}}},           // 688 codecSink
	{Rule: 344, Stop: true},                                          // 689 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4721}}},           // 690 kafkaSink
	{Rule: 345, Stop: true},                                          // 691 kafkaSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4732}}},           // 692 exactlyOnce
	{Rule: 346, Stop: true},                                          // 693 exactlyOnce
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4738}}},           // 694 natsSink
	{Rule: 347, Stop: true},                                          // 695 natsSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4745}}},           // 696 pulsarSink
	{Rule: 348, Stop: true},                                          // 697 pulsarSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4753}}},           // 698 rabbitmqSink
	{Rule: 349, Stop: true},                                          // 699 rabbitmqSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4761}}},           // 700 redisSink
	{Rule: 350, Stop: true},                                          // 701 redisSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4770}}},           // 702 redisStreamSink
	{Rule: 351, Stop: true},                                          // 703 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4787}}},           // 704 mqttSink
	{Rule: 352, Stop: true},                                          // 705 mqttSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4795}}},           // 706 zeromqSink
	{Rule: 353, Stop: true},                                          // 707 zeromqSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4801}}},           // 708 sqsSink
	{Rule: 354, Stop: true},                                          // 709 sqsSink
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4811}}},           // 710 fifoGroup
	{Rule: 355, Stop: true},                                          // 711 fifoGroup
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4818}}},           // 712 sqsSinkMode
	{Rule: 356, Stop: true},                                          // 713 sqsSinkMode
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4835}}},           // 714 sqsQueue
	{Rule: 357, Stop: true},                                          // 715 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4837}}},           // 716 sentrySink
	{Rule: 358, Stop: true},                                          // 717 sentrySink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4843}}},           // 718 syslogSink
	{Rule: 359, Stop: true},                                          // 719 syslogSink
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4849}}},           // 720 noAckMode
	{Rule: 360, Stop: true},                                          // 721 noAckMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4853}}},           // 722 ackMode
	{Rule: 361, Stop: true},                                          // 723 ackMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4865}}},           // 724 brokerMode
	{Rule: 362, Stop: true},                                          // 725 brokerMode
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4867}}},           // 726 mqttSinkMode
	{Rule: 363, Stop: true},                                          // 727 mqttSinkMode
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4876}}},           // 728 natsSinkMode
	{Rule: 364, Stop: true},                                          // 729 natsSinkMode
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4884}}},           // 730 rowSink
	{Rule: 365, Stop: true},                                          // 731 rowSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4886}}},           // 732 clickhouseSink
	{Rule: 366, Stop: true},                                          // 733 clickhouseSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4898}}},           // 734 postgresSink
	{Rule: 367, Stop: true},                                          // 735 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4918}}},           // 736 mysqlSink
	{Rule: 368, Stop: true},                                          // 737 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4935}}},           // 738 mongodbSink
	{Rule: 369, Stop: true},                                          // 739 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4954}}},           // 740 icebergSink
	{Rule: 370, Stop: true},                                          // 741 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4969}}},           // 742 conflictAction
	{Rule: 371, Stop: true},                                          // 743 conflictAction
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4982}}},           // 744 conflictDelete
	{Rule: 372, Stop: true},                                          // 745 conflictDelete
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4987}}},           // 746 parquetSink
	{Rule: 373, Stop: true},                                          // 747 parquetSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5000}}},           // 748 linesSink
	{Rule: 374, Stop: true},                                          // 749 linesSink
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5013}}},           // 750 objectPlace
	{Rule: 375, Stop: true},                                          // 751 objectPlace
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5019}}},           // 752 partitionBy
	{Rule: 376, Stop: true},                                          // 753 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5035}}},           // 754 compression
	{Rule: 377, Stop: true},                                          // 755 compression
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5038}}},           // 756 valuesMap
	{Rule: 378, Stop: true},                                          // 757 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5053}}},           // 758 valueItem
	{Rule: 379, Stop: true},                                          // 759 valueItem
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5057}}},           // 760 conflictTarget
	{Rule: 380, Stop: true},                                          // 761 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5071}}},           // 762 maxBatch
	{Rule: 381, Stop: true},                                          // 763 maxBatch
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 5076}}},           // 764 commitPolicy
	{Rule: 382, Stop: true},                                          // 765 commitPolicy
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 5083}}},           // 766 httpSink
	{Rule: 383, Stop: true},                                          // 767 httpSink
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 5094}}},           // 768 method
	{Rule: 384, Stop: true},                                          // 769 method
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5097}}},           // 770 requestMode
	{Rule: 385, Stop: true},                                          // 771 requestMode
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5101}}},           // 772 clientSink
	{Rule: 386, Stop: true},                                          // 773 clientSink
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5111}}},           // 774 derivedSink
	{Rule: 387, Stop: true},                                          // 775 derivedSink
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5119}}},           // 776 clientBatch
	{Rule: 388, Stop: true},                                          // 777 clientBatch
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5127}}},           // 778 alterEmitter
	{Rule: 389, Stop: true},                                          // 779 alterEmitter
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5169}}},           // 780 emitterOperation
	{Rule: 390, Stop: true},                                          // 781 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 5176}}},           // 782 anySinkMode
	{Rule: 391, Stop: true},                                          // 783 anySinkMode
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 5178}}},           // 784 word
	{Rule: 392, Stop: true},                                          // 785 word
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 5180}}},           // 786 name
	{Rule: 393, Stop: true},                                          // 787 name
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 5182}}},           // 788 relayName
	{Rule: 394, Stop: true},                                          // 789 relayName
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 5184}}},           // 790 ident
	{Rule: 395, Stop: true},                                          // 791 ident
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 5186}}},           // 792 instantWord
	{Rule: 396, Stop: true},                                          // 793 instantWord
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 5188}}},           // 794 freshName
	{Rule: 397, Stop: true},                                          // 795 freshName
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 5190}}},           // 796 freshRelay
	{Rule: 398, Stop: true},                                          // 797 freshRelay
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 5192}}},           // 798 freshField
	{Rule: 399, Stop: true},                                          // 799 freshField
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 5194}}},           // 800 field
	{Rule: 400, Stop: true},                                          // 801 field
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 5196}}},           // 802 schemaRef
	{Rule: 401, Stop: true},                                          // 803 schemaRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 5198}}},           // 804 jsonWireSchemaRef
	{Rule: 402, Stop: true},                                          // 805 jsonWireSchemaRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 5200}}},           // 806 cborWireSchemaRef
	{Rule: 403, Stop: true},                                          // 807 cborWireSchemaRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 5202}}},           // 808 avroWireSchemaRef
	{Rule: 404, Stop: true},                                          // 809 avroWireSchemaRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 5204}}},           // 810 codecRef
	{Rule: 405, Stop: true},                                          // 811 codecRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 5206}}},           // 812 resourceRef
	{Rule: 406, Stop: true},                                          // 813 resourceRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 5208}}},           // 814 clientRef
	{Rule: 407, Stop: true},                                          // 815 clientRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 5210}}},           // 816 vhostRef
	{Rule: 408, Stop: true},                                          // 817 vhostRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 5212}}},           // 818 endpointRef
	{Rule: 409, Stop: true},                                          // 819 endpointRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 5214}}},           // 820 signalingRef
	{Rule: 410, Stop: true},                                          // 821 signalingRef
	{Rule: 411, Edges: []Edge{{Kind: Step, Target: 5216}}},           // 822 branchRef
	{Rule: 411, Stop: true},                                          // 823 branchRef
	{Rule: 412, Edges: []Edge{{Kind: Step, Target: 5218}}},           // 824 relayRef
	{Rule: 412, Stop: true},                                          // 825 relayRef
	{Rule: 413, Edges: []Edge{{Kind: Step, Target: 5220}}},           // 826 ingestorRef
	{Rule: 413, Stop: true},                                          // 827 ingestorRef
	{Rule: 414, Edges: []Edge{{Kind: Step, Target: 5222}}},           // 828 reingestorRef
	{Rule: 414, Stop: true},                                          // 829 reingestorRef
	{Rule: 415, Edges: []Edge{{Kind: Step, Target: 5224}}},           // 830 junctionRef
	{Rule: 415, Stop: true},                                          // 831 junctionRef
	{Rule: 416, Edges: []Edge{{Kind: Step, Target: 5226}}},           // 832 deduplicatorRef
	{Rule: 416, Stop: true},                                          // 833 deduplicatorRef
	{Rule: 417, Edges: []Edge{{Kind: Step, Target: 5228}}},           // 834 reordererRef
	{Rule: 417, Stop: true},                                          // 835 reordererRef
	{Rule: 418, Edges: []Edge{{Kind: Step, Target: 5230}}},           // 836 windowRef
	{Rule: 418, Stop: true},                                          // 837 windowRef
	{Rule: 419, Edges: []Edge{{Kind: Step, Target: 5232}}},           // 838 correlatorRef
	{Rule: 419, Stop: true},                                          // 839 correlatorRef
	{Rule: 420, Edges: []Edge{{Kind: Step, Target: 5234}}},           // 840 joinRef
	{Rule: 420, Stop: true},                                          // 841 joinRef
	{Rule: 421, Edges: []Edge{{Kind: Step, Target: 5236}}},           // 842 inferencerRef
	{Rule: 421, Stop: true},                                          // 843 inferencerRef
	{Rule: 422, Edges: []Edge{{Kind: Step, Target: 5238}}},           // 844 wasmRef
	{Rule: 422, Stop: true},                                          // 845 wasmRef
	{Rule: 423, Edges: []Edge{{Kind: Step, Target: 5240}}},           // 846 generatorRef
	{Rule: 423, Stop: true},                                          // 847 generatorRef
	{Rule: 424, Edges: []Edge{{Kind: Step, Target: 5242}}},           // 848 emitterRef
	{Rule: 424, Stop: true},                                          // 849 emitterRef
	{Rule: 425, Edges: []Edge{{Kind: Step, Target: 5244}}},           // 850 placementRef
	{Rule: 425, Stop: true},                                          // 851 placementRef
	{Rule: 426, Edges: []Edge{{Kind: Step, Target: 5246}}},           // 852 hashMapRef
	{Rule: 426, Stop: true},                                          // 853 hashMapRef
	{Rule: 427, Edges: []Edge{{Kind: Step, Target: 5248}}},           // 854 udfRef
	{Rule: 427, Stop: true},                                          // 855 udfRef
	{Rule: 428, Edges: []Edge{{Kind: Step, Target: 5250}}},           // 856 nodeMember
	{Rule: 428, Stop: true},                                          // 857 nodeMember
	{Rule: 429, Edges: []Edge{{Kind: Step, Target: 5252}}},           // 858 domainRef
	{Rule: 429, Stop: true},                                          // 859 domainRef
	{Rule: 430, Edges: []Edge{{Kind: Step, Target: 5254}}},           // 860 userRef
	{Rule: 430, Stop: true},                                          // 861 userRef
	{Rule: 431, Edges: []Edge{{Kind: Step, Target: 5256}}},           // 862 tokenRef
	{Rule: 431, Stop: true},                                          // 863 tokenRef
	{Rule: 432, Edges: []Edge{{Kind: Step, Target: 5258}}},           // 864 subscriptionRef
	{Rule: 432, Stop: true},                                          // 865 subscriptionRef
	{Rule: 433, Edges: []Edge{{Kind: Step, Target: 5260}}},           // 866 nodeRef
	{Rule: 433, Stop: true},                                          // 867 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 869, Callee: 2}}},   // 868 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 870, Set: 0}}},    // 869 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 870 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 872, Callee: 139}}}, // 871 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 873, Set: 0}}},    // 872 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 873 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 3}}},   // 874 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 6}}},   // 875 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 108}}}, // 876 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 110}}}, // 877 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 113}}}, // 878 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 13}}},  // 879 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 17}}},  // 880 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 130}}}, // 881 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 131}}}, // 882 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 132}}}, // 883 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 133}}}, // 884 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 134}}}, // 885 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 107}}}, // 886 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 135}}}, // 887 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 68}}},  // 888 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 69}}},  // 889 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 276}}}, // 890 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 339}}}, // 891 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 102}}}, // 892 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 119}}}, // 893 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 120}}}, // 894 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 121}}}, // 895 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 124}}}, // 896 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 123}}}, // 897 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 136}}}, // 898 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 137}}}, // 899 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 22}}},  // 900 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 903, Callee: 23}}},  // 901 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 874}, {Kind: Step, Target: 875}, {Kind: Step, Target: 876}, {Kind: Step, Target: 877}, {Kind: Step, Target: 878}, {Kind: Step, Target: 879}, {Kind: Step, Target: 880}, {Kind: Step, Target: 881}, {Kind: Step, Target: 882}, {Kind: Step, Target: 883}, {Kind: Step, Target: 884}, {Kind: Step, Target: 885}, {Kind: Step, Target: 886}, {Kind: Step, Target: 887}, {Kind: Step, Target: 888}, {Kind: Step, Target: 889}, {Kind: Step, Target: 890}, {Kind: Step, Target: 891}, {Kind: Step, Target: 892}, {Kind: Step, Target: 893}, {Kind: Step, Target: 894}, {Kind: Step, Target: 895}, {Kind: Step, Target: 896}, {Kind: Step, Target: 897}, {Kind: Step, Target: 898}, {Kind: Step, Target: 899}, {Kind: Step, Target: 900}, {Kind: Step, Target: 901}}}, // 902 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 903 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 912, Set: 1}}},                                             // 904 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 908, Callee: 159}}},                                          // 905 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 908, Callee: 161}}},                                          // 906 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 905}, {Kind: Step, Target: 906}, {Kind: Step, Target: 908}}}, // 907 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 909}}},                                                       // 908 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 913, Callee: 4}}},                                            // 909 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 913, Callee: 105}}},                                          // 910 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 913, Callee: 26}}},                                           // 911 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 907}, {Kind: Step, Target: 910}, {Kind: Step, Target: 911}}}, // 912 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 913 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 7}}},                                            // 914 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 18}}},                                           // 915 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 29}}},                                           // 916 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 38}}},                                           // 917 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 50}}},                                           // 918 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 93}}},                                           // 919 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 71}}},                                           // 920 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 73}}},                                           // 921 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 78}}},                                           // 922 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 84}}},                                           // 923 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 89}}},                                           // 924 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 283}}},                                          // 925 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 928, Callee: 162}}},                                          // 926 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 926}, {Kind: Step, Target: 928}}},                            // 927 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 929}}},                                                       // 928 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 5}}},                                            // 929 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 280}}},                                          // 930 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 66}}},                                           // 931 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 96}}},                                           // 932 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 101}}},                                          // 933 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 936, Callee: 103}}},                                          // 934 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 914}, {Kind: Step, Target: 915}, {Kind: Step, Target: 916}, {Kind: Step, Target: 917}, {Kind: Step, Target: 918}, {Kind: Step, Target: 919}, {Kind: Step, Target: 920}, {Kind: Step, Target: 921}, {Kind: Step, Target: 922}, {Kind: Step, Target: 923}, {Kind: Step, Target: 924}, {Kind: Step, Target: 925}, {Kind: Step, Target: 927}, {Kind: Step, Target: 930}, {Kind: Step, Target: 931}, {Kind: Step, Target: 932}, {Kind: Step, Target: 933}, {Kind: Step, Target: 934}}}, // 935 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 936 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 948, Callee: 215}}}, // 937 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 948, Callee: 220}}}, // 938 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 948, Callee: 225}}}, // 939 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 948, Callee: 228}}}, // 940 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 948, Callee: 236}}}, // 941 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 948, Callee: 256}}}, // 942 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 948, Callee: 258}}}, // 943 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 948, Callee: 269}}}, // 944 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 948, Callee: 273}}}, // 945 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 948, Callee: 340}}}, // 946 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 937}, {Kind: Step, Target: 938}, {Kind: Step, Target: 939}, {Kind: Step, Target: 940}, {Kind: Step, Target: 941}, {Kind: Step, Target: 942}, {Kind: Step, Target: 943}, {Kind: Step, Target: 944}, {Kind: Step, Target: 945}, {Kind: Step, Target: 946}}}, // 947 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 948 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 965, Set: 2}}},    // 949 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 11}}},  // 950 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 12}}},  // 951 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 36}}},  // 952 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 46}}},  // 953 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 87}}},  // 954 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 91}}},  // 955 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 337}}}, // 956 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 216}}}, // 957 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 231}}}, // 958 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 232}}}, // 959 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 234}}}, // 960 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 281}}}, // 961 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 389}}}, // 962 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 99}}},  // 963 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 966, Callee: 19}}},  // 964 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 950}, {Kind: Step, Target: 951}, {Kind: Step, Target: 952}, {Kind: Step, Target: 953}, {Kind: Step, Target: 954}, {Kind: Step, Target: 955}, {Kind: Step, Target: 956}, {Kind: Step, Target: 957}, {Kind: Step, Target: 958}, {Kind: Step, Target: 959}, {Kind: Step, Target: 960}, {Kind: Step, Target: 961}, {Kind: Step, Target: 962}, {Kind: Step, Target: 963}, {Kind: Step, Target: 964}}}, // 965 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 966 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 969, Set: 3}}},                                                                             // 967 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 967}, {Kind: Step, Target: 969}}},                                                            // 968 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 970}}},                                                                                       // 969 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 971, Set: 4}}},                                                                             // 970 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 974, Callee: 397}}},                                                                          // 971 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 974, Callee: 8}}},                                                                            // 972 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 968}, {Kind: Step, Target: 972}}},                                                            // 973 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 976}}},                                                                                       // 974 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 977, Callee: 9}}},                                                                            // 975 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 975}, {Kind: Step, Target: 977}}},                                                            // 976 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 977 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 979, Set: 5}}},                                                                             // 978 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 980, Set: 4}}},                                                                             // 979 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 981, Callee: 397}}},                                                                          // 980 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 982, Set: 6}}},                                                                             // 981 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 983, Set: 7}}},                                                                             // 982 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 984, Callee: 165}}},                                                                          // 983 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 985, Set: 8}}},                                                                             // 984 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 986, Callee: 165}}},                                                                          // 985 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 986 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 988, Set: 9}}},                                                                             // 987 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 989, Callee: 10}}},                                                                           // 988 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 989 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 991, Set: 10}}},                                                                           // 990 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 998, Set: 11}}},                                                                           // 991 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 993, Set: 12}}},                                                                           // 992 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 998, Set: 11}}},                                                                           // 993 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 998, Set: 13}}},                                                                           // 994 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 996, Set: 14}}},                                                                           // 995 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 998, Set: 15}}},                                                                           // 996 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 990}, {Kind: Step, Target: 992}, {Kind: Step, Target: 994}, {Kind: Step, Target: 995}}},     // 997 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 998 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 1000, Set: 4}}},                                                                           // 999 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 1001, Set: 16}}},                                                                          // 1000 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 1002, Set: 9}}},                                                                           // 1001 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 1003, Callee: 10}}},                                                                         // 1002 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 1003 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1005, Set: 4}}},                                                                           // 1004 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1006, Set: 16}}},                                                                          // 1005 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1007, Set: 17}}},                                                                          // 1006 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1008, Set: 18}}},                                                                          // 1007 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 1008 setDomainText
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 1012, Set: 19}}},                                                                          // 1009 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 1013, Set: 20}}},                                                                          // 1010 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 1013, Callee: 14}}},                                                                         // 1011 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 1010}, {Kind: Step, Target: 1011}, {Kind: Step, Target: 1013}}},                             // 1012 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 1013 startDomain
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 1017, Set: 21}}},                                                                          // 1014 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 1018, Set: 22}}},                                                                          // 1015 startAt
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 1018, Callee: 15}}},                                                                         // 1016 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1015}, {Kind: Step, Target: 1016}}},                                                         // 1017 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1020}}},                                                                                     // 1018 startAt
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 1021, Callee: 16}}},                                                                         // 1019 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1019}, {Kind: Step, Target: 1021}}},                                                         // 1020 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 1021 startAt
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 1025, Set: 18}}},                                                                          // 1022 instant
	{Rule: 15, Edges: []Edge{{Kind: Call, Target: 1025, Callee: 396}}},                                                                        // 1023 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 1022}, {Kind: Step, Target: 1023}}},                                                         // 1024 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 1025 instant
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1027, Set: 23}}},                                                                          // 1026 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 24}}},                                                                          // 1027 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1029, Set: 25}}},                                                                          // 1028 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 1029 timeRate
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 1031, Set: 26}}},                                                                          // 1030 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 1031 stopDomain
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1033, Set: 27}}},                                                                          // 1032 createUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 1034, Callee: 397}}},                                                                        // 1033 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1035, Set: 6}}},                                                                           // 1034 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1036, Set: 28}}},                                                                          // 1035 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1037, Set: 18}}},                                                                          // 1036 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 1037 createUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1039, Set: 27}}},                                                                          // 1038 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 1040, Callee: 430}}},                                                                        // 1039 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1041, Set: 16}}},                                                                          // 1040 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1042, Set: 28}}},                                                                          // 1041 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1043, Set: 18}}},                                                                          // 1042 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 1043 alterUser
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 1046, Set: 4}}},                                                                           // 1044 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1047, Callee: 160}}},                                                                        // 1045 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1045}, {Kind: Step, Target: 1047}}},                                                         // 1046 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1048}}},                                                                                     // 1047 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1049, Callee: 429}}},                                                                        // 1048 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 1049 dropDomain
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 1052, Set: 27}}},                                                                          // 1050 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1053, Callee: 160}}},                                                                        // 1051 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1051}, {Kind: Step, Target: 1053}}},                                                         // 1052 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1054}}},                                                                                     // 1053 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1055, Callee: 430}}},                                                                        // 1054 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 1055 dropUser
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1057, Set: 29}}},                                                                          // 1056 grant
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1058, Callee: 24}}},                                                                         // 1057 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1059, Set: 30}}},                                                                          // 1058 grant
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1060, Callee: 430}}},                                                                        // 1059 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 1060 grant
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1062, Set: 31}}},                                                                          // 1061 revoke
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 1063, Callee: 24}}},                                                                         // 1062 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1064, Set: 32}}},                                                                          // 1063 revoke
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 1065, Callee: 430}}},                                                                        // 1064 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 1065 revoke
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 33}}},                                                                          // 1066 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1071, Set: 34}}},                                                                          // 1067 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1072, Set: 35}}},                                                                          // 1068 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1070, Set: 4}}},                                                                           // 1069 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 1072, Callee: 429}}},                                                                        // 1070 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1068}, {Kind: Step, Target: 1069}}},                                                         // 1071 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 1072 scopedRight
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1075, Set: 36}}},                                                                          // 1073 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1076, Callee: 28}}},                                                                         // 1074 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1074}, {Kind: Step, Target: 1076}}},                                                         // 1075 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 1076 showGrants
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 37}}},                                                                          // 1077 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1080, Callee: 397}}},                                                                        // 1078 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1081, Callee: 28}}},                                                                         // 1079 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1079}, {Kind: Step, Target: 1081}}},                                                         // 1080 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1082}}},                                                                                     // 1081 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1083, Set: 38}}},                                                                          // 1082 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1084, Set: 39}}},                                                                          // 1083 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1085, Callee: 165}}},                                                                        // 1084 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 1085 createToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 1088, Set: 37}}},                                                                          // 1086 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1089, Callee: 160}}},                                                                        // 1087 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1087}, {Kind: Step, Target: 1089}}},                                                         // 1088 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1090}}},                                                                                     // 1089 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1092, Callee: 431}}},                                                                        // 1090 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1093, Callee: 28}}},                                                                         // 1091 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1091}, {Kind: Step, Target: 1093}}},                                                         // 1092 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 1093 dropToken
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 1095, Set: 40}}},                                                                          // 1094 forUser
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1096, Callee: 430}}},                                                                        // 1095 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 1096 forUser
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1098, Set: 41}}},                                                                          // 1097 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1099, Callee: 397}}},                                                                        // 1098 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1100, Callee: 30}}},                                                                         // 1099 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1100 createSchema
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1102, Set: 42}}},                                                                          // 1101 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1107, Callee: 31}}},                                                                         // 1102 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1104, Set: 43}}},                                                                          // 1103 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1106, Callee: 31}}},                                                                         // 1104 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1103}}},                                                                                     // 1105 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1109}}},                                                                                     // 1106 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1105}, {Kind: Step, Target: 1108}}},                                                         // 1107 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1111}}},                                                                                     // 1108 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1107}}},                                                                                     // 1109 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1112, Set: 43}}},                                                                          // 1110 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1110}, {Kind: Step, Target: 1112}}},                                                         // 1111 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1113}}},                                                                                     // 1112 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1114, Set: 44}}},                                                                          // 1113 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1114 fieldList
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1116, Callee: 399}}},                                                                        // 1115 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1117, Callee: 33}}},                                                                         // 1116 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1118, Callee: 32}}},                                                                         // 1117 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1118 schemaField
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1121, Set: 45}}},                                                                          // 1119 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1122, Set: 46}}},                                                                          // 1120 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1120}, {Kind: Step, Target: 1122}}},                                                         // 1121 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1129}}},                                                                                     // 1122 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1125, Set: 46}}},                                                                          // 1123 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1126, Set: 45}}},                                                                          // 1124 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1124}, {Kind: Step, Target: 1126}}},                                                         // 1125 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1129}}},                                                                                     // 1126 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1129}}},                                                                                     // 1127 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1119}, {Kind: Step, Target: 1123}, {Kind: Step, Target: 1127}}},                             // 1128 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1129 fieldModifiers
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1148, Callee: 34}}},                                                                         // 1130 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1132, Set: 47}}},                                                                          // 1131 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1133, Set: 48}}},                                                                          // 1132 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1136, Callee: 33}}},                                                                         // 1133 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1135, Set: 43}}},                                                                          // 1134 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1137, Callee: 35}}},                                                                         // 1135 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1134}}},                                                                                     // 1136 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1138}}},                                                                                     // 1137 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1136}, {Kind: Step, Target: 1139}}},                                                         // 1138 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1140}}},                                                                                     // 1139 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1141, Set: 49}}},                                                                          // 1140 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1148}}},                                                                                     // 1141 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1143, Set: 50}}},                                                                          // 1142 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1144, Set: 48}}},                                                                          // 1143 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1145, Callee: 33}}},                                                                         // 1144 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1146, Set: 49}}},                                                                          // 1145 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1148}}},                                                                                     // 1146 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1130}, {Kind: Step, Target: 1131}, {Kind: Step, Target: 1142}}},                             // 1147 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1148 nervixType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1150, Set: 51}}},                                                                          // 1149 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1150 scalarType
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1152, Set: 25}}},                                                                          // 1151 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1152 dimension
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1154, Set: 41}}},                                                                          // 1153 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1155, Callee: 401}}},                                                                        // 1154 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1160, Callee: 37}}},                                                                         // 1155 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1157, Set: 43}}},                                                                          // 1156 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1159, Callee: 37}}},                                                                         // 1157 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1156}}},                                                                                     // 1158 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1162}}},                                                                                     // 1159 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1158}, {Kind: Step, Target: 1161}}},                                                         // 1160 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1164}}},                                                                                     // 1161 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1160}}},                                                                                     // 1162 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1165, Set: 43}}},                                                                          // 1163 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1163}, {Kind: Step, Target: 1165}}},                                                         // 1164 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1165 alterSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1167, Set: 52}}},                                                                          // 1166 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1168, Set: 53}}},                                                                          // 1167 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1189, Callee: 31}}},                                                                         // 1168 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1170, Set: 54}}},                                                                          // 1169 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1171, Set: 53}}},                                                                          // 1170 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1189, Callee: 400}}},                                                                        // 1171 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 55}}},                                                                          // 1172 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1174, Set: 53}}},                                                                          // 1173 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1175, Callee: 400}}},                                                                        // 1174 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1176, Set: 30}}},                                                                          // 1175 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1177, Callee: 399}}},                                                                        // 1176 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1189}}},                                                                                     // 1177 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 2}}},                                                                           // 1178 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1180, Set: 53}}},                                                                          // 1179 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1186, Callee: 400}}},                                                                        // 1180 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1182, Set: 16}}},                                                                          // 1181 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1183, Set: 56}}},                                                                          // 1182 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1187, Callee: 33}}},                                                                         // 1183 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1185, Set: 57}}},                                                                          // 1184 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1187, Set: 58}}},                                                                          // 1185 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1181}, {Kind: Step, Target: 1184}}},                                                         // 1186 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1189}}},                                                                                     // 1187 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1166}, {Kind: Step, Target: 1169}, {Kind: Step, Target: 1172}, {Kind: Step, Target: 1178}}}, // 1188 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1189 schemaOperation
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1227, Set: 59}}},                                                                          // 1190 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 60}}},                                                                          // 1191 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1193, Set: 41}}},                                                                          // 1192 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1194, Callee: 397}}},                                                                        // 1193 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1195, Callee: 39}}},                                                                         // 1194 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1196, Set: 42}}},                                                                          // 1195 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1201, Callee: 40}}},                                                                         // 1196 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1198, Set: 43}}},                                                                          // 1197 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1200, Callee: 40}}},                                                                         // 1198 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1197}}},                                                                                     // 1199 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1203}}},                                                                                     // 1200 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1199}, {Kind: Step, Target: 1202}}},                                                         // 1201 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1205}}},                                                                                     // 1202 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1201}}},                                                                                     // 1203 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1206, Set: 43}}},                                                                          // 1204 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1204}, {Kind: Step, Target: 1206}}},                                                         // 1205 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1207}}},                                                                                     // 1206 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1208, Set: 44}}},                                                                          // 1207 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1228}}},                                                                                     // 1208 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 61}}},                                                                          // 1209 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1211, Set: 41}}},                                                                          // 1210 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1212, Callee: 397}}},                                                                        // 1211 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1213, Callee: 39}}},                                                                         // 1212 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1214, Set: 42}}},                                                                          // 1213 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1219, Callee: 43}}},                                                                         // 1214 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1216, Set: 43}}},                                                                          // 1215 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1218, Callee: 43}}},                                                                         // 1216 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1215}}},                                                                                     // 1217 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1221}}},                                                                                     // 1218 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1217}, {Kind: Step, Target: 1220}}},                                                         // 1219 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1223}}},                                                                                     // 1220 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1219}}},                                                                                     // 1221 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1224, Set: 43}}},                                                                          // 1222 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1222}, {Kind: Step, Target: 1224}}},                                                         // 1223 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1225}}},                                                                                     // 1224 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1226, Set: 44}}},                                                                          // 1225 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1228}}},                                                                                     // 1226 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1191}, {Kind: Step, Target: 1209}}},                                                         // 1227 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1228 createWireSchema
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 62}}},                                                                          // 1229 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1231, Set: 63}}},                                                                          // 1230 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1231 wireMode
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1233, Callee: 399}}},                                                                        // 1232 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1235, Callee: 42}}},                                                                         // 1233 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1236, Set: 45}}},                                                                          // 1234 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1234}, {Kind: Step, Target: 1236}}},                                                         // 1235 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1238}}},                                                                                     // 1236 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1239, Callee: 41}}},                                                                         // 1237 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1237}, {Kind: Step, Target: 1239}}},                                                         // 1238 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1239 jsonField
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1245, Callee: 44}}},                                                                         // 1240 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1242, Set: 64}}},                                                                          // 1241 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1245, Set: 18}}},                                                                          // 1242 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1245, Set: 65}}},                                                                          // 1243 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1240}, {Kind: Step, Target: 1241}, {Kind: Step, Target: 1243}}},                             // 1244 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1245 fieldPlace
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1247, Set: 66}}},                                                                          // 1246 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1247 jsonType
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1249, Callee: 399}}},                                                                        // 1248 avroField
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1251, Callee: 45}}},                                                                         // 1249 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1252, Set: 45}}},                                                                          // 1250 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1250}, {Kind: Step, Target: 1252}}},                                                         // 1251 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1254}}},                                                                                     // 1252 avroField
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1255, Callee: 44}}},                                                                         // 1253 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1253}, {Kind: Step, Target: 1255}}},                                                         // 1254 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1255 avroField
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1257, Set: 67}}},                                                                          // 1256 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1258, Set: 18}}},                                                                          // 1257 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1258 named
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1260, Set: 68}}},                                                                          // 1259 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1260 avroType
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1304, Set: 59}}},                                                                          // 1261 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1263, Set: 69}}},                                                                          // 1262 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1264, Set: 41}}},                                                                          // 1263 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1265, Callee: 402}}},                                                                        // 1264 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1270, Callee: 47}}},                                                                         // 1265 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1267, Set: 43}}},                                                                          // 1266 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1269, Callee: 47}}},                                                                         // 1267 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1266}}},                                                                                     // 1268 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1272}}},                                                                                     // 1269 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1268}, {Kind: Step, Target: 1271}}},                                                         // 1270 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1274}}},                                                                                     // 1271 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1270}}},                                                                                     // 1272 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1275, Set: 43}}},                                                                          // 1273 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1273}, {Kind: Step, Target: 1275}}},                                                         // 1274 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1305}}},                                                                                     // 1275 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1277, Set: 70}}},                                                                          // 1276 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1278, Set: 41}}},                                                                          // 1277 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1279, Callee: 403}}},                                                                        // 1278 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1284, Callee: 47}}},                                                                         // 1279 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1281, Set: 43}}},                                                                          // 1280 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1283, Callee: 47}}},                                                                         // 1281 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1280}}},                                                                                     // 1282 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1286}}},                                                                                     // 1283 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1282}, {Kind: Step, Target: 1285}}},                                                         // 1284 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1288}}},                                                                                     // 1285 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1284}}},                                                                                     // 1286 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1289, Set: 43}}},                                                                          // 1287 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1287}, {Kind: Step, Target: 1289}}},                                                         // 1288 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1305}}},                                                                                     // 1289 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 61}}},                                                                          // 1290 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 41}}},                                                                          // 1291 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1293, Callee: 404}}},                                                                        // 1292 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1298, Callee: 48}}},                                                                         // 1293 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1295, Set: 43}}},                                                                          // 1294 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1297, Callee: 48}}},                                                                         // 1295 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1294}}},                                                                                     // 1296 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1300}}},                                                                                     // 1297 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1296}, {Kind: Step, Target: 1299}}},                                                         // 1298 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1302}}},                                                                                     // 1299 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1298}}},                                                                                     // 1300 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1303, Set: 43}}},                                                                          // 1301 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1301}, {Kind: Step, Target: 1303}}},                                                         // 1302 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1305}}},                                                                                     // 1303 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1262}, {Kind: Step, Target: 1276}, {Kind: Step, Target: 1290}}},                             // 1304 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1305 alterWireSchema
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1318, Callee: 49}}},                                                                         // 1306 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1308, Set: 52}}},                                                                          // 1307 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1309, Set: 53}}},                                                                          // 1308 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1318, Callee: 40}}},                                                                         // 1309 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1311, Set: 2}}},                                                                           // 1310 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1312, Set: 53}}},                                                                          // 1311 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1313, Callee: 400}}},                                                                        // 1312 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 16}}},                                                                          // 1313 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1315, Set: 56}}},                                                                          // 1314 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1316, Callee: 42}}},                                                                         // 1315 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1318}}},                                                                                     // 1316 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1306}, {Kind: Step, Target: 1307}, {Kind: Step, Target: 1310}}},                             // 1317 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1318 jsonWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1331, Callee: 49}}},                                                                         // 1319 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1321, Set: 52}}},                                                                          // 1320 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1322, Set: 53}}},                                                                          // 1321 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1331, Callee: 43}}},                                                                         // 1322 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1324, Set: 2}}},                                                                           // 1323 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1325, Set: 53}}},                                                                          // 1324 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1326, Callee: 400}}},                                                                        // 1325 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1327, Set: 16}}},                                                                          // 1326 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 56}}},                                                                          // 1327 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1329, Callee: 45}}},                                                                         // 1328 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1331}}},                                                                                     // 1329 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1319}, {Kind: Step, Target: 1320}, {Kind: Step, Target: 1323}}},                             // 1330 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1331 avroWireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1354, Callee: 39}}},                                                                         // 1332 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1334, Set: 54}}},                                                                          // 1333 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1335, Set: 53}}},                                                                          // 1334 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1354, Callee: 400}}},                                                                        // 1335 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1337, Set: 55}}},                                                                          // 1336 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1338, Set: 53}}},                                                                          // 1337 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1339, Callee: 400}}},                                                                        // 1338 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1340, Set: 30}}},                                                                          // 1339 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1341, Callee: 399}}},                                                                        // 1340 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1354}}},                                                                                     // 1341 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1343, Set: 2}}},                                                                           // 1342 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1344, Set: 53}}},                                                                          // 1343 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1351, Callee: 400}}},                                                                        // 1344 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1346, Set: 57}}},                                                                          // 1345 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 45}}},                                                                          // 1346 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 16}}},                                                                          // 1347 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1352, Callee: 44}}},                                                                         // 1348 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1350, Set: 54}}},                                                                          // 1349 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 67}}},                                                                          // 1350 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1345}, {Kind: Step, Target: 1347}, {Kind: Step, Target: 1349}}},                             // 1351 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1354}}},                                                                                     // 1352 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1332}, {Kind: Step, Target: 1333}, {Kind: Step, Target: 1336}, {Kind: Step, Target: 1342}}}, // 1353 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                                                       // 1354 wireOperation
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1356, Set: 71}}},                                                                          // 1355 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1357, Callee: 397}}},                                                                        // 1356 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1365, Set: 32}}},                                                                          // 1357 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1366, Callee: 51}}},                                                                         // 1358 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1366, Callee: 52}}},                                                                         // 1359 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1366, Callee: 53}}},                                                                         // 1360 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1366, Callee: 54}}},                                                                         // 1361 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1366, Callee: 55}}},                                                                         // 1362 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1366, Callee: 56}}},                                                                         // 1363 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1366, Callee: 57}}},                                                                         // 1364 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1358}, {Kind: Step, Target: 1359}, {Kind: Step, Target: 1360}, {Kind: Step, Target: 1361}, {Kind: Step, Target: 1362}, {Kind: Step, Target: 1363}, {Kind: Step, Target: 1364}}}, // 1365 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                                                      // 1366 createCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1368, Set: 59}}},                                                                          // 1367 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1369, Set: 69}}},                                                                          // 1368 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1370, Set: 41}}},                                                                          // 1369 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1371, Callee: 402}}},                                                                        // 1370 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1372, Set: 30}}},                                                                          // 1371 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1373, Set: 41}}},                                                                          // 1372 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1375, Callee: 401}}},                                                                        // 1373 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1376, Callee: 63}}},                                                                         // 1374 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1374}, {Kind: Step, Target: 1376}}},                                                         // 1375 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                                                      // 1376 jsonCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1378, Set: 59}}},                                                                          // 1377 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 70}}},                                                                          // 1378 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1380, Set: 41}}},                                                                          // 1379 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1381, Callee: 403}}},                                                                        // 1380 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1382, Set: 30}}},                                                                          // 1381 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 41}}},                                                                          // 1382 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1385, Callee: 401}}},                                                                        // 1383 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1386, Callee: 63}}},                                                                         // 1384 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1384}, {Kind: Step, Target: 1386}}},                                                         // 1385 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                                                      // 1386 cborCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1388, Set: 59}}},                                                                          // 1387 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 61}}},                                                                          // 1388 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1390, Set: 41}}},                                                                          // 1389 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1391, Callee: 404}}},                                                                        // 1390 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 30}}},                                                                          // 1391 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 41}}},                                                                          // 1392 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1395, Callee: 401}}},                                                                        // 1393 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1396, Callee: 63}}},                                                                         // 1394 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1394}, {Kind: Step, Target: 1396}}},                                                         // 1395 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                                                      // 1396 avroCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1398, Set: 72}}},                                                                          // 1397 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1399, Set: 30}}},                                                                          // 1398 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1400, Set: 41}}},                                                                          // 1399 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1401, Callee: 401}}},                                                                        // 1400 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1403, Callee: 59}}},                                                                         // 1401 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1404, Callee: 63}}},                                                                         // 1402 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1402}, {Kind: Step, Target: 1404}}},                                                         // 1403 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                                                      // 1404 jaqCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1406, Set: 73}}},                                                                          // 1405 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1407, Set: 74}}},                                                                          // 1406 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1408, Callee: 171}}},                                                                        // 1407 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1409, Callee: 176}}},                                                                        // 1408 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1410, Set: 75}}},                                                                          // 1409 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1411, Set: 18}}},                                                                          // 1410 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1412, Set: 30}}},                                                                          // 1411 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1413, Set: 41}}},                                                                          // 1412 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1414, Callee: 401}}},                                                                        // 1413 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1416, Callee: 59}}},                                                                         // 1414 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1417, Callee: 63}}},                                                                         // 1415 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1415}, {Kind: Step, Target: 1417}}},                                                         // 1416 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                                                      // 1417 protobufCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1419, Set: 76}}},                                                                          // 1418 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1420, Set: 30}}},                                                                          // 1419 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 41}}},                                                                          // 1420 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1422, Callee: 401}}},                                                                        // 1421 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                                                      // 1422 syslogCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1424, Callee: 58}}},                                                                         // 1423 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1425, Set: 30}}},                                                                          // 1424 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1426, Set: 41}}},                                                                          // 1425 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1428, Callee: 401}}},                                                                        // 1426 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1429, Callee: 63}}},                                                                         // 1427 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1427}, {Kind: Step, Target: 1429}}},                                                         // 1428 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                                                      // 1429 textCodec
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1433, Set: 77}}},                                                                          // 1430 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1432, Set: 78}}},                                                                          // 1431 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1434, Set: 18}}},                                                                          // 1432 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1431}, {Kind: Step, Target: 1434}}},                                                         // 1433 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1437}}},                                                                                     // 1434 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1436, Set: 79}}},                                                                          // 1435 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1438, Set: 80}}},                                                                          // 1436 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1435}, {Kind: Step, Target: 1438}}},                                                         // 1437 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1443}}},                                                                                     // 1438 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1443, Set: 17}}},                                                                          // 1439 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1443, Set: 81}}},                                                                          // 1440 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1443, Set: 82}}},                                                                          // 1441 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1430}, {Kind: Step, Target: 1439}, {Kind: Step, Target: 1440}, {Kind: Step, Target: 1441}}}, // 1442 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                                                      // 1443 textFormat
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1445, Set: 6}}},                                                                           // 1444 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1446, Set: 83}}},                                                                          // 1445 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1452, Set: 84}}},                                                                          // 1446 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1449, Callee: 60}}},                                                                         // 1447 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1450, Callee: 61}}},                                                                         // 1448 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1448}, {Kind: Step, Target: 1450}}},                                                         // 1449 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1453}}},                                                                                     // 1450 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1453, Callee: 61}}},                                                                         // 1451 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1447}, {Kind: Step, Target: 1451}}},                                                         // 1452 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1455}}},                                                                                     // 1453 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1456, Callee: 62}}},                                                                         // 1454 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1454}, {Kind: Step, Target: 1456}}},                                                         // 1455 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                                                      // 1456 codecJaq
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 34}}},                                                                          // 1457 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 85}}},                                                                          // 1458 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1460, Set: 18}}},                                                                          // 1459 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                                                      // 1460 onIngestion
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 34}}},                                                                          // 1461 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1463, Set: 86}}},                                                                          // 1462 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1464, Set: 18}}},                                                                          // 1463 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                                                      // 1464 onEmitting
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1466, Set: 87}}},                                                                          // 1465 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1467, Set: 88}}},                                                                          // 1466 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1468, Callee: 163}}},                                                                        // 1467 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                                                      // 1468 jaqFuel
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1470, Set: 89}}},                                                                          // 1469 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1475, Callee: 64}}},                                                                         // 1470 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1472, Set: 43}}},                                                                          // 1471 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1474, Callee: 64}}},                                                                         // 1472 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1471}}},                                                                                     // 1473 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1477}}},                                                                                     // 1474 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1473}, {Kind: Step, Target: 1476}}},                                                         // 1475 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1479}}},                                                                                     // 1476 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1475}}},                                                                                     // 1477 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1480, Set: 43}}},                                                                          // 1478 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1478}, {Kind: Step, Target: 1480}}},                                                         // 1479 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                                                      // 1480 codecEncode
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1482, Callee: 400}}},                                                                        // 1481 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1483, Set: 90}}},                                                                          // 1482 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1484, Callee: 65}}},                                                                         // 1483 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                                                                                      // 1484 encodeRule
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 91}}},                                                                          // 1485 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 92}}},                                                                          // 1486 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 93}}},                                                                          // 1487 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 94}}},                                                                          // 1488 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 95}}},                                                                          // 1489 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1492, Callee: 164}}},                                                                        // 1490 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1485}, {Kind: Step, Target: 1486}, {Kind: Step, Target: 1487}, {Kind: Step, Target: 1488}, {Kind: Step, Target: 1489}}}, // 1491 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1492 fieldEncoding
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1494, Set: 96}}},                  // 1493 createResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1495, Callee: 397}}},                // 1494 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1495 createResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1498, Set: 96}}},                  // 1496 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1499, Callee: 160}}},                // 1497 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1497}, {Kind: Step, Target: 1499}}}, // 1498 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1500}}},                             // 1499 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1501, Callee: 406}}},                // 1500 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1501 dropResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1503, Set: 97}}},                  // 1502 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1504, Set: 96}}},                  // 1503 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1505, Callee: 406}}},                // 1504 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1506, Set: 98}}},                  // 1505 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1507, Set: 18}}},                  // 1506 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1507 uploadResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1509, Set: 99}}},                  // 1508 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1510, Set: 96}}},                  // 1509 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1511, Callee: 406}}},                // 1510 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1512, Set: 30}}},                  // 1511 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1522, Callee: 172}}},                // 1512 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1514, Set: 40}}},                  // 1513 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1519, Callee: 70}}},                 // 1514 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1516, Set: 43}}},                  // 1515 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1518, Callee: 70}}},                 // 1516 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1515}}},                             // 1517 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1521}}},                             // 1518 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1517}, {Kind: Step, Target: 1520}}}, // 1519 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1523}}},                             // 1520 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1519}}},                             // 1521 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1513}, {Kind: Step, Target: 1523}}}, // 1522 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                              // 1523 rebindResource
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1525, Set: 100}}},                 // 1524 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1542, Callee: 408}}},                // 1525 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1527, Set: 71}}},                  // 1526 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1542, Callee: 405}}},                // 1527 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1529, Set: 101}}},                 // 1528 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1530, Set: 102}}},                 // 1529 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1542, Callee: 410}}},                // 1530 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1532, Set: 103}}},                 // 1531 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1542, Callee: 421}}},                // 1532 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1534, Set: 104}}},                 // 1533 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 105}}},                 // 1534 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1542, Callee: 422}}},                // 1535 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1537, Set: 106}}},                 // 1536 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1538, Set: 107}}},                 // 1537 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1542, Callee: 426}}},                // 1538 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1540, Set: 108}}},                 // 1539 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1542, Callee: 407}}},                // 1540 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1524}, {Kind: Step, Target: 1526}, {Kind: Step, Target: 1528}, {Kind: Step, Target: 1531}, {Kind: Step, Target: 1533}, {Kind: Step, Target: 1536}, {Kind: Step, Target: 1539}}}, // 1541 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1542 rebindUser
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1544, Set: 100}}},                                             // 1543 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1545, Callee: 397}}},                                            // 1544 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1550, Callee: 173}}},                                            // 1545 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1547, Set: 43}}},                                              // 1546 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1549, Callee: 173}}},                                            // 1547 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1546}}},                                                         // 1548 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1552}}},                                                         // 1549 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1548}, {Kind: Step, Target: 1551}}},                             // 1550 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1554}}},                                                         // 1551 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1550}}},                                                         // 1552 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1555, Callee: 72}}},                                             // 1553 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1553}, {Kind: Step, Target: 1555}}},                             // 1554 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1555 createVhost
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1557, Set: 6}}},                                               // 1556 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1558, Set: 109}}},                                             // 1557 withTls
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1560, Callee: 406}}},                                            // 1558 withTls
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1561, Callee: 172}}},                                            // 1559 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1559}, {Kind: Step, Target: 1561}}},                             // 1560 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1561 withTls
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1563, Set: 110}}},                                             // 1562 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1564, Callee: 397}}},                                            // 1563 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1565, Set: 34}}},                                              // 1564 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1566, Callee: 408}}},                                            // 1565 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1567, Set: 64}}},                                              // 1566 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1568, Callee: 77}}},                                             // 1567 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1574, Set: 56}}},                                              // 1568 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1575, Set: 111}}},                                             // 1569 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1572, Set: 112}}},                                             // 1570 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1573, Callee: 76}}},                                             // 1571 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1571}, {Kind: Step, Target: 1573}}},                             // 1572 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1575}}},                                                         // 1573 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1569}, {Kind: Step, Target: 1570}}},                             // 1574 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1577}}},                                                         // 1575 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1578, Callee: 74}}},                                             // 1576 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1576}, {Kind: Step, Target: 1578}}},                             // 1577 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1578 createEndpoint
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1595, Set: 10}}},                                              // 1579 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1590, Set: 37}}},                                              // 1580 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1582, Set: 32}}},                                              // 1581 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1587, Callee: 430}}},                                            // 1582 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1584, Set: 43}}},                                              // 1583 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1586, Callee: 430}}},                                            // 1584 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1583}}},                                                         // 1585 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1589}}},                                                         // 1586 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1585}, {Kind: Step, Target: 1588}}},                             // 1587 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1591}}},                                                         // 1588 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1587}}},                                                         // 1589 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1581}, {Kind: Step, Target: 1591}}},                             // 1590 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1596}}},                                                         // 1591 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1593, Set: 108}}},                                             // 1592 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 113}}},                                             // 1593 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1596, Callee: 75}}},                                             // 1594 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1580}, {Kind: Step, Target: 1592}, {Kind: Step, Target: 1594}}}, // 1595 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1596 requirement
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1598, Set: 114}}},                                             // 1597 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1599, Set: 80}}},                                              // 1598 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 18}}},                                              // 1599 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1601, Set: 115}}},                                             // 1600 signature
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1602, Callee: 169}}},                                            // 1601 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1602 signature
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 6}}},                                               // 1603 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1605, Set: 101}}},                                             // 1604 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1606, Set: 102}}},                                             // 1605 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1607, Callee: 410}}},                                            // 1606 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1607 withSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1609, Set: 18}}},                                              // 1608 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1609 path
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1611, Set: 101}}},                                             // 1610 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1612, Set: 102}}},                                             // 1611 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1613, Callee: 397}}},                                            // 1612 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1614, Set: 116}}},                                             // 1613 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1616, Callee: 79}}},                                             // 1614 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1617, Callee: 82}}},                                             // 1615 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1615}, {Kind: Step, Target: 1617}}},                             // 1616 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1618}}},                                                         // 1617 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1619, Set: 34}}},                                              // 1618 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1622, Set: 117}}},                                             // 1619 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1621, Set: 118}}},                                             // 1620 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1623, Set: 119}}},                                             // 1621 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1620}, {Kind: Step, Target: 1623}}},                             // 1622 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1625}}},                                                         // 1623 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1626, Callee: 80}}},                                             // 1624 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1624}}},                                                         // 1625 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1627}}},                                                         // 1626 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1625}, {Kind: Step, Target: 1628}}},                             // 1627 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1629}}},                                                         // 1628 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1630, Set: 120}}},                                             // 1629 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1631, Callee: 165}}},                                            // 1630 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                                                          // 1631 createSignaling
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 69}}},                                              // 1632 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 121}}},                                             // 1633 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 122}}},                                             // 1634 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 123}}},                                             // 1635 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 70}}},                                              // 1636 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 124}}},                                             // 1637 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1639, Set: 73}}},                                              // 1638 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1640, Set: 74}}},                                              // 1639 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1641, Callee: 171}}},                                            // 1640 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1642, Callee: 176}}},                                            // 1641 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1643, Set: 125}}},                                             // 1642 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1644, Set: 75}}},                                              // 1643 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1645, Set: 18}}},                                              // 1644 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 126}}},                                             // 1645 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1647, Set: 75}}},                                              // 1646 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1648, Set: 18}}},                                              // 1647 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1650}}},                                                         // 1648 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1632}, {Kind: Step, Target: 1633}, {Kind: Step, Target: 1634}, {Kind: Step, Target: 1635}, {Kind: Step, Target: 1636}, {Kind: Step, Target: 1637}, {Kind: Step, Target: 1638}}}, // 1649 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1650 signalingFormat
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1652, Set: 125}}},                 // 1651 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1653, Set: 83}}},                  // 1652 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1668, Callee: 83}}},                 // 1653 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1655, Set: 126}}},                 // 1654 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1656, Set: 83}}},                  // 1655 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1658, Callee: 83}}},                 // 1656 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1659, Callee: 82}}},                 // 1657 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1657}, {Kind: Step, Target: 1659}}}, // 1658 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1661}}},                             // 1659 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1662, Callee: 81}}},                 // 1660 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1660}, {Kind: Step, Target: 1662}}}, // 1661 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1665}}},                             // 1662 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1664, Set: 118}}},                 // 1663 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1666, Set: 119}}},                 // 1664 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1663}, {Kind: Step, Target: 1666}}}, // 1665 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1668}}},                             // 1666 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1651}, {Kind: Step, Target: 1654}}}, // 1667 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1668 signalingStep
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 127}}},                 // 1669 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1671, Set: 18}}},                  // 1670 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1671 capture
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1673, Set: 128}}},                 // 1672 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 83}}},                  // 1673 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1675, Callee: 83}}},                 // 1674 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1675 failJaq
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 18}}},                  // 1676 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1678, Set: 43}}},                  // 1677 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1680, Set: 18}}},                  // 1678 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1677}}},                             // 1679 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1683}}},                             // 1680 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1679}, {Kind: Step, Target: 1682}}}, // 1681 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1682 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1681}}},                             // 1683 programs
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1685, Set: 129}}},                 // 1684 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1689, Callee: 397}}},                // 1685 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1687, Set: 41}}},                  // 1686 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1690, Callee: 401}}},                // 1687 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1690, Callee: 30}}},                 // 1688 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1686}, {Kind: Step, Target: 1688}}}, // 1689 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1691}}},                             // 1690 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1692, Set: 130}}},                 // 1691 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1694, Callee: 165}}},                // 1692 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1695, Callee: 85}}},                 // 1693 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1693}, {Kind: Step, Target: 1695}}}, // 1694 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1697}}},                             // 1695 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1698, Callee: 86}}},                 // 1696 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1696}, {Kind: Step, Target: 1698}}}, // 1697 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1698 createBranch
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1700, Set: 131}}},                 // 1699 partitions
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1701, Callee: 163}}},                // 1700 partitions
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1701 partitions
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1703, Set: 87}}},                  // 1702 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1704, Set: 132}}},                 // 1703 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1705, Callee: 163}}},                // 1704 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1706, Set: 133}}},                 // 1705 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1707, Set: 134}}},                 // 1706 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1707 branchLimit
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1709, Set: 129}}},                 // 1708 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1710, Callee: 411}}},                // 1709 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1711, Callee: 88}}},                 // 1710 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1711 alterBranch
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1713, Set: 16}}},                  // 1712 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1714, Callee: 85}}},                 // 1713 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1714 branchOperation
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1716, Set: 135}}},                 // 1715 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1720, Callee: 398}}},                // 1716 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1718, Set: 41}}},                  // 1717 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1721, Callee: 401}}},                // 1718 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1721, Callee: 30}}},                 // 1719 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1717}, {Kind: Step, Target: 1719}}}, // 1720 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1723}}},                             // 1721 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1724, Callee: 184}}},                // 1722 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1722}, {Kind: Step, Target: 1724}}}, // 1723 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1727}}},                             // 1724 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 136}}},                 // 1725 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1728, Callee: 163}}},                // 1726 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1725}, {Kind: Step, Target: 1728}}}, // 1727 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1730}}},                             // 1728 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1731, Callee: 90}}},                 // 1729 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1729}, {Kind: Step, Target: 1731}}}, // 1730 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1731 createRelay
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1733, Set: 6}}},                   // 1732 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 137}}},                 // 1733 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1735, Set: 138}}},                 // 1734 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1736, Set: 139}}},                 // 1735 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1737, Set: 140}}},                 // 1736 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1738, Set: 141}}},                 // 1737 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1738 materializedState
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1740, Set: 135}}},                 // 1739 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1741, Callee: 412}}},                // 1740 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1746, Callee: 92}}},                 // 1741 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1743, Set: 43}}},                  // 1742 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1745, Callee: 92}}},                 // 1743 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1742}}},                             // 1744 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1748}}},                             // 1745 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1744}, {Kind: Step, Target: 1747}}}, // 1746 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1747 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1746}}},                             // 1748 alterRelay
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1750, Set: 16}}},                  // 1749 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1751, Set: 136}}},                 // 1750 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1767, Callee: 163}}},                // 1751 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1753, Set: 16}}},                  // 1752 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1754, Set: 41}}},                  // 1753 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1767, Callee: 401}}},                // 1754 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 16}}},                  // 1755 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1767, Callee: 184}}},                // 1756 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1758, Set: 16}}},                  // 1757 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1759, Set: 137}}},                 // 1758 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1760, Set: 138}}},                 // 1759 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1761, Set: 139}}},                 // 1760 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1762, Set: 140}}},                 // 1761 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1767, Set: 141}}},                 // 1762 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1764, Set: 54}}},                  // 1763 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1765, Set: 137}}},                 // 1764 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1767, Set: 138}}},                 // 1765 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1749}, {Kind: Step, Target: 1752}, {Kind: Step, Target: 1755}, {Kind: Step, Target: 1757}, {Kind: Step, Target: 1763}}}, // 1766 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1767 relayOperation
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1769, Set: 108}}},                 // 1768 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1770, Callee: 397}}},                // 1769 createClient
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1771, Set: 56}}},                  // 1770 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1773, Callee: 94}}},                 // 1771 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1774, Callee: 95}}},                 // 1772 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1772}, {Kind: Step, Target: 1774}}}, // 1773 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1775}}},                             // 1774 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1776, Callee: 176}}},                // 1775 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1776 createClient
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 142}}},                 // 1777 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 143}}},                 // 1778 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 144}}},                 // 1779 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 111}}},                 // 1780 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 145}}},                 // 1781 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 146}}},                 // 1782 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 147}}},                 // 1783 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 148}}},                 // 1784 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 149}}},                 // 1785 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 150}}},                 // 1786 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 151}}},                 // 1787 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 152}}},                 // 1788 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 153}}},                 // 1789 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 154}}},                 // 1790 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 155}}},                 // 1791 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 156}}},                 // 1792 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 157}}},                 // 1793 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 158}}},                 // 1794 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 159}}},                 // 1795 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 76}}},                  // 1796 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1803, Set: 160}}},                 // 1797 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1800, Set: 112}}},                 // 1798 clientType
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1801, Callee: 76}}},                 // 1799 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1799}, {Kind: Step, Target: 1801}}}, // 1800 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1803}}},                             // 1801 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1777}, {Kind: Step, Target: 1778}, {Kind: Step, Target: 1779}, {Kind: Step, Target: 1780}, {Kind: Step, Target: 1781}, {Kind: Step, Target: 1782}, {Kind: Step, Target: 1783}, {Kind: Step, Target: 1784}, {Kind: Step, Target: 1785}, {Kind: Step, Target: 1786}, {Kind: Step, Target: 1787}, {Kind: Step, Target: 1788}, {Kind: Step, Target: 1789}, {Kind: Step, Target: 1790}, {Kind: Step, Target: 1791}, {Kind: Step, Target: 1792}, {Kind: Step, Target: 1793}, {Kind: Step, Target: 1794}, {Kind: Step, Target: 1795}, {Kind: Step, Target: 1796}, {Kind: Step, Target: 1797}, {Kind: Step, Target: 1798}}}, // 1802 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1803 clientType
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1805, Set: 161}}},                 // 1804 mount
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 406}}},                // 1805 mount
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1808, Callee: 172}}},                // 1806 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1806}, {Kind: Step, Target: 1808}}}, // 1807 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1808 mount
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1810, Set: 9}}},                   // 1809 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 397}}},                // 1810 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1812, Set: 32}}},                  // 1811 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1813, Callee: 97}}},                 // 1812 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1814, Set: 30}}},                  // 1813 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 98}}},                 // 1814 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1818, Callee: 10}}},                 // 1815 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1817, Set: 162}}},                 // 1816 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1819, Callee: 163}}},                // 1817 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1816}, {Kind: Step, Target: 1819}}}, // 1818 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1819 createPlacement
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1825, Callee: 428}}},                // 1820 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1822, Set: 43}}},                  // 1821 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1824, Callee: 428}}},                // 1822 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1821}}},                             // 1823 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1827}}},                             // 1824 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1823}, {Kind: Step, Target: 1826}}}, // 1825 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1826 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1825}}},                             // 1827 nodeMembers
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1833, Callee: 428}}},                // 1828 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1830, Set: 43}}},                  // 1829 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1832, Callee: 428}}},                // 1830 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1829}}},                             // 1831 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1835}}},                             // 1832 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1831}, {Kind: Step, Target: 1834}}}, // 1833 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1834 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1833}}},                             // 1835 nodeTargets
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1837, Set: 9}}},                   // 1836 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1838, Callee: 425}}},                // 1837 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1843, Callee: 100}}},                // 1838 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1840, Set: 43}}},                  // 1839 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1842, Callee: 100}}},                // 1840 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1839}}},                             // 1841 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1845}}},                             // 1842 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1841}, {Kind: Step, Target: 1844}}}, // 1843 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                              // 1844 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1843}}},                             // 1845 alterPlacement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 16}}},                 // 1846 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1848, Set: 163}}},                // 1847 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1864, Callee: 10}}},                // 1848 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 16}}},                 // 1849 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1851, Set: 162}}},                // 1850 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1864, Callee: 163}}},               // 1851 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1853, Set: 54}}},                 // 1852 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1864, Set: 162}}},                // 1853 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1855, Set: 16}}},                 // 1854 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1856, Set: 32}}},                 // 1855 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1857, Callee: 97}}},                // 1856 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1858, Set: 30}}},                 // 1857 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1859, Callee: 98}}},                // 1858 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1864}}},                            // 1859 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 55}}},                 // 1860 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1862, Set: 30}}},                 // 1861 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1864, Callee: 397}}},               // 1862 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1846}, {Kind: Step, Target: 1849}, {Kind: Step, Target: 1852}, {Kind: Step, Target: 1854}, {Kind: Step, Target: 1860}}}, // 1863 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1864 placementOperation
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 106}}},                 // 1865 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1867, Set: 107}}},                 // 1866 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1868, Callee: 397}}},                // 1867 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1869, Set: 164}}},                 // 1868 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1870, Callee: 400}}},                // 1869 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1871, Set: 32}}},                  // 1870 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1872, Callee: 171}}},                // 1871 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1873, Set: 64}}},                  // 1872 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1874, Set: 18}}},                  // 1873 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1875, Callee: 287}}},                // 1874 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1875 createHashMap
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 165}}},                 // 1876 lookup
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1878, Callee: 426}}},                // 1877 lookup
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1879, Set: 164}}},                 // 1878 lookup
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1880, Callee: 170}}},                // 1879 lookup
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1880 lookup
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1882, Set: 166}}},                 // 1881 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1883, Callee: 397}}},                // 1882 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1884, Set: 167}}},                 // 1883 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1885, Set: 42}}},                  // 1884 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1890, Callee: 104}}},                // 1885 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1887, Set: 43}}},                  // 1886 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1889, Callee: 104}}},                // 1887 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1886}}},                             // 1888 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1892}}},                             // 1889 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1888}, {Kind: Step, Target: 1891}}}, // 1890 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1893}}},                             // 1891 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1890}}},                             // 1892 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1894, Set: 44}}},                  // 1893 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1895, Set: 168}}},                 // 1894 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1897, Callee: 33}}},                 // 1895 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1898, Set: 45}}},                  // 1896 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1896}, {Kind: Step, Target: 1898}}}, // 1897 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1900}}},                             // 1898 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1901, Set: 169}}},                 // 1899 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1899}, {Kind: Step, Target: 1901}}}, // 1900 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1902}}},                             // 1901 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1903, Set: 90}}},                  // 1902 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1904, Callee: 139}}},                // 1903 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1932}}},                             // 1904 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 166}}},                 // 1905 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1907, Callee: 397}}},                // 1906 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1908, Set: 6}}},                   // 1907 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1909, Set: 170}}},                 // 1908 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1910, Set: 167}}},                 // 1909 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1911, Set: 42}}},                  // 1910 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1916, Callee: 104}}},                // 1911 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1913, Set: 43}}},                  // 1912 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1915, Callee: 104}}},                // 1913 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1912}}},                             // 1914 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1918}}},                             // 1915 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1914}, {Kind: Step, Target: 1917}}}, // 1916 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1919}}},                             // 1917 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1916}}},                             // 1918 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1920, Set: 44}}},                  // 1919 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1921, Set: 168}}},                 // 1920 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1923, Callee: 33}}},                 // 1921 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1924, Set: 45}}},                  // 1922 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1922}, {Kind: Step, Target: 1924}}}, // 1923 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1926}}},                             // 1924 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1927, Set: 169}}},                 // 1925 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1925}, {Kind: Step, Target: 1927}}}, // 1926 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1928}}},                             // 1927 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1929, Set: 171}}},                 // 1928 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1930, Set: 18}}},                  // 1929 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1932}}},                             // 1930 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1881}, {Kind: Step, Target: 1905}}}, // 1931 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1932 createUdf
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1934, Callee: 397}}},                // 1933 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 33}}},                 // 1934 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1937, Set: 45}}},                  // 1935 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1935}, {Kind: Step, Target: 1937}}}, // 1936 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1937 udfArgument
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1939, Set: 172}}},                 // 1938 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1940, Callee: 397}}},                // 1939 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1941, Set: 30}}},                  // 1940 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1943, Callee: 412}}},                // 1941 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1944, Set: 173}}},                 // 1942 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1942}, {Kind: Step, Target: 1944}}}, // 1943 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1946}}},                             // 1944 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1947, Callee: 106}}},                // 1945 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1945}, {Kind: Step, Target: 1947}}}, // 1946 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1949}}},                             // 1947 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1950, Callee: 183}}},                // 1948 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1948}, {Kind: Step, Target: 1950}}}, // 1949 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1950 createSubscription
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1952, Set: 174}}},                 // 1951 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1953, Set: 175}}},                 // 1952 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1954, Set: 24}}},                  // 1953 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1955, Set: 25}}},                  // 1954 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1955 sampleRate
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1957, Set: 176}}},                 // 1956 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1958, Set: 172}}},                 // 1957 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1959, Callee: 432}}},                // 1958 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1959 deleteSubscription
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1962, Set: 54}}},                  // 1960 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1963, Callee: 160}}},                // 1961 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1961}, {Kind: Step, Target: 1963}}}, // 1962 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1970}}},                             // 1963 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1971, Callee: 122}}},                // 1964 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1971, Callee: 109}}},                // 1965 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1971, Callee: 21}}},                 // 1966 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1971, Callee: 27}}},                 // 1967 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1971, Callee: 20}}},                 // 1968 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1971, Callee: 67}}},                 // 1969 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1964}, {Kind: Step, Target: 1965}, {Kind: Step, Target: 1966}, {Kind: Step, Target: 1967}, {Kind: Step, Target: 1968}, {Kind: Step, Target: 1969}}}, // 1970 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 1971 dropStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1974, Set: 41}}},                  // 1972 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1975, Callee: 160}}},                // 1973 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1973}, {Kind: Step, Target: 1975}}}, // 1974 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1976}}},                             // 1975 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 401}}},                // 1976 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1978, Set: 59}}},                  // 1977 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1979, Set: 69}}},                  // 1978 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1981, Set: 41}}},                  // 1979 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1982, Callee: 160}}},                // 1980 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1980}, {Kind: Step, Target: 1982}}}, // 1981 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1983}}},                             // 1982 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 402}}},                // 1983 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 59}}},                  // 1984 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1986, Set: 70}}},                  // 1985 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1988, Set: 41}}},                  // 1986 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1989, Callee: 160}}},                // 1987 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1987}, {Kind: Step, Target: 1989}}}, // 1988 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1990}}},                             // 1989 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 403}}},                // 1990 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1992, Set: 59}}},                  // 1991 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1993, Set: 61}}},                  // 1992 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1995, Set: 41}}},                  // 1993 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1996, Callee: 160}}},                // 1994 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1994}, {Kind: Step, Target: 1996}}}, // 1995 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1997}}},                             // 1996 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 404}}},                // 1997 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2000, Set: 71}}},                  // 1998 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2001, Callee: 160}}},                // 1999 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1999}, {Kind: Step, Target: 2001}}}, // 2000 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2002}}},                             // 2001 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 405}}},                // 2002 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2005, Set: 108}}},                 // 2003 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2006, Callee: 160}}},                // 2004 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2004}, {Kind: Step, Target: 2006}}}, // 2005 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2007}}},                             // 2006 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 407}}},                // 2007 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2010, Set: 100}}},                 // 2008 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2011, Callee: 160}}},                // 2009 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2009}, {Kind: Step, Target: 2011}}}, // 2010 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2012}}},                             // 2011 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 408}}},                // 2012 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2015, Set: 110}}},                 // 2013 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2016, Callee: 160}}},                // 2014 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2014}, {Kind: Step, Target: 2016}}}, // 2015 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2017}}},                             // 2016 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 409}}},                // 2017 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2020, Set: 129}}},                 // 2018 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2021, Callee: 160}}},                // 2019 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2019}, {Kind: Step, Target: 2021}}}, // 2020 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2022}}},                             // 2021 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 411}}},                // 2022 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2025, Set: 135}}},                 // 2023 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2026, Callee: 160}}},                // 2024 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2024}, {Kind: Step, Target: 2026}}}, // 2025 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2027}}},                             // 2026 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 412}}},                // 2027 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2030, Callee: 336}}},                // 2028 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2028}, {Kind: Step, Target: 2030}}}, // 2029 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2031}}},                             // 2030 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2033, Set: 177}}},                 // 2031 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2034, Callee: 160}}},                // 2032 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2032}, {Kind: Step, Target: 2034}}}, // 2033 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2035}}},                             // 2034 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 413}}},                // 2035 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2038, Set: 178}}},                 // 2036 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2039, Callee: 160}}},                // 2037 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2037}, {Kind: Step, Target: 2039}}}, // 2038 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2040}}},                             // 2039 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 415}}},                // 2040 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2043, Set: 179}}},                 // 2041 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2044, Callee: 160}}},                // 2042 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2042}, {Kind: Step, Target: 2044}}}, // 2043 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2045}}},                             // 2044 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 416}}},                // 2045 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2047, Set: 180}}},                 // 2046 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2049, Set: 105}}},                 // 2047 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2050, Callee: 160}}},                // 2048 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2048}, {Kind: Step, Target: 2050}}}, // 2049 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2051}}},                             // 2050 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 418}}},                // 2051 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2054, Set: 181}}},                 // 2052 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2055, Callee: 160}}},                // 2053 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2053}, {Kind: Step, Target: 2055}}}, // 2054 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2056}}},                             // 2055 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 424}}},                // 2056 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2058, Set: 101}}},                 // 2057 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2060, Set: 102}}},                 // 2058 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2061, Callee: 160}}},                // 2059 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2059}, {Kind: Step, Target: 2061}}}, // 2060 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2062}}},                             // 2061 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 410}}},                // 2062 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2065, Set: 182}}},                 // 2063 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2066, Callee: 160}}},                // 2064 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2064}, {Kind: Step, Target: 2066}}}, // 2065 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2067}}},                             // 2066 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 414}}},                // 2067 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2070, Set: 183}}},                 // 2068 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2071, Callee: 160}}},                // 2069 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2069}, {Kind: Step, Target: 2071}}}, // 2070 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2072}}},                             // 2071 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 417}}},                // 2072 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2075, Set: 184}}},                 // 2073 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2076, Callee: 160}}},                // 2074 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2074}, {Kind: Step, Target: 2076}}}, // 2075 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2077}}},                             // 2076 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 419}}},                // 2077 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2080, Set: 185}}},                 // 2078 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2081, Callee: 160}}},                // 2079 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2079}, {Kind: Step, Target: 2081}}}, // 2080 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2082}}},                             // 2081 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 420}}},                // 2082 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2085, Set: 103}}},                 // 2083 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2086, Callee: 160}}},                // 2084 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2084}, {Kind: Step, Target: 2086}}}, // 2085 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2087}}},                             // 2086 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 421}}},                // 2087 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2089, Set: 104}}},                 // 2088 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2091, Set: 105}}},                 // 2089 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2092, Callee: 160}}},                // 2090 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2090}, {Kind: Step, Target: 2092}}}, // 2091 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2093}}},                             // 2092 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 422}}},                // 2093 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2096, Set: 186}}},                 // 2094 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2097, Callee: 160}}},                // 2095 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2095}, {Kind: Step, Target: 2097}}}, // 2096 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2098}}},                             // 2097 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 423}}},                // 2098 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2101, Set: 9}}},                   // 2099 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2102, Callee: 160}}},                // 2100 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2100}, {Kind: Step, Target: 2102}}}, // 2101 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2103}}},                             // 2102 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 425}}},                // 2103 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2105, Set: 106}}},                 // 2104 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2107, Set: 107}}},                 // 2105 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 160}}},                // 2106 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2106}, {Kind: Step, Target: 2108}}}, // 2107 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2109}}},                             // 2108 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 426}}},                // 2109 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2112, Set: 166}}},                 // 2110 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2113, Callee: 160}}},                // 2111 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2111}, {Kind: Step, Target: 2113}}}, // 2112 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2114}}},                             // 2113 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2116, Callee: 427}}},                // 2114 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1972}, {Kind: Step, Target: 1977}, {Kind: Step, Target: 1984}, {Kind: Step, Target: 1991}, {Kind: Step, Target: 1998}, {Kind: Step, Target: 2003}, {Kind: Step, Target: 2008}, {Kind: Step, Target: 2013}, {Kind: Step, Target: 2018}, {Kind: Step, Target: 2023}, {Kind: Step, Target: 2029}, {Kind: Step, Target: 2036}, {Kind: Step, Target: 2041}, {Kind: Step, Target: 2046}, {Kind: Step, Target: 2052}, {Kind: Step, Target: 2057}, {Kind: Step, Target: 2063}, {Kind: Step, Target: 2068}, {Kind: Step, Target: 2073}, {Kind: Step, Target: 2078}, {Kind: Step, Target: 2083}, {Kind: Step, Target: 2088}, {Kind: Step, Target: 2094}, {Kind: Step, Target: 2099}, {Kind: Step, Target: 2104}, {Kind: Step, Target: 2110}}}, // 2115 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2116 droppedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 187}}},                 // 2117 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2119, Set: 1}}},                   // 2118 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2155, Callee: 112}}},                // 2119 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2155, Callee: 111}}},                // 2120 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 188}}},                 // 2121 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2124, Set: 189}}},                 // 2122 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2125, Callee: 118}}},                // 2123 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2123}, {Kind: Step, Target: 2125}}}, // 2124 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2155}}},                             // 2125 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2128, Set: 190}}},                 // 2126 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2129, Callee: 118}}},                // 2127 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2127}, {Kind: Step, Target: 2129}}}, // 2128 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2155}}},                             // 2129 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2132, Set: 191}}},                 // 2130 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2133, Callee: 118}}},                // 2131 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2131}, {Kind: Step, Target: 2133}}}, // 2132 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2155}}},                             // 2133 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2136, Set: 17}}},                  // 2134 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2137, Callee: 118}}},                // 2135 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2135}, {Kind: Step, Target: 2137}}}, // 2136 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2155}}},                             // 2137 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2139, Set: 35}}},                  // 2138 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2141, Set: 192}}},                 // 2139 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2142, Callee: 118}}},                // 2140 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2140}, {Kind: Step, Target: 2142}}}, // 2141 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2155}}},                             // 2142 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 193}}},                 // 2143 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 194}}},                 // 2144 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 195}}},                 // 2145 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 196}}},                 // 2146 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 197}}},                 // 2147 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2155, Callee: 25}}},                 // 2148 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2150, Set: 135}}},                 // 2149 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2151, Callee: 412}}},                // 2150 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2152, Set: 137}}},                 // 2151 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 138}}},                 // 2152 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2155}}},                             // 2153 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2118}, {Kind: Step, Target: 2120}, {Kind: Step, Target: 2121}, {Kind: Step, Target: 2122}, {Kind: Step, Target: 2126}, {Kind: Step, Target: 2130}, {Kind: Step, Target: 2134}, {Kind: Step, Target: 2138}, {Kind: Step, Target: 2143}, {Kind: Step, Target: 2144}, {Kind: Step, Target: 2145}, {Kind: Step, Target: 2146}, {Kind: Step, Target: 2147}, {Kind: Step, Target: 2148}, {Kind: Step, Target: 2149}}}, // 2154 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2155 showStatement
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 1}}},                   // 2156 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2159, Set: 4}}},                   // 2157 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2160, Callee: 429}}},                // 2158 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2158}, {Kind: Step, Target: 2160}}}, // 2159 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2160 showCreateDomain
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2162, Set: 41}}},                  // 2161 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 401}}},                // 2162 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 59}}},                  // 2163 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 69}}},                  // 2164 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2166, Set: 41}}},                  // 2165 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 402}}},                // 2166 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2168, Set: 59}}},                  // 2167 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 70}}},                  // 2168 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2170, Set: 41}}},                  // 2169 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 403}}},                // 2170 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 59}}},                  // 2171 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2173, Set: 61}}},                  // 2172 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2174, Set: 41}}},                  // 2173 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 404}}},                // 2174 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 71}}},                  // 2175 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 405}}},                // 2176 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2178, Set: 108}}},                 // 2177 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 407}}},                // 2178 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2180, Set: 100}}},                 // 2179 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 408}}},                // 2180 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2182, Set: 110}}},                 // 2181 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 409}}},                // 2182 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2184, Set: 129}}},                 // 2183 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 411}}},                // 2184 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2186, Set: 135}}},                 // 2185 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 412}}},                // 2186 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2189, Callee: 336}}},                // 2187 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2187}, {Kind: Step, Target: 2189}}}, // 2188 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2190}}},                             // 2189 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2191, Set: 177}}},                 // 2190 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 413}}},                // 2191 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2193, Set: 178}}},                 // 2192 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 415}}},                // 2193 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2195, Set: 179}}},                 // 2194 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 416}}},                // 2195 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2197, Set: 180}}},                 // 2196 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2198, Set: 105}}},                 // 2197 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 418}}},                // 2198 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2200, Set: 181}}},                 // 2199 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 424}}},                // 2200 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2202, Set: 101}}},                 // 2201 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 102}}},                 // 2202 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 410}}},                // 2203 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 182}}},                 // 2204 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 414}}},                // 2205 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2207, Set: 183}}},                 // 2206 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 417}}},                // 2207 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2209, Set: 184}}},                 // 2208 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 419}}},                // 2209 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2211, Set: 185}}},                 // 2210 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 420}}},                // 2211 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2213, Set: 103}}},                 // 2212 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 421}}},                // 2213 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2215, Set: 104}}},                 // 2214 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2216, Set: 105}}},                 // 2215 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 422}}},                // 2216 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2218, Set: 186}}},                 // 2217 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 423}}},                // 2218 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2220, Set: 9}}},                   // 2219 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 425}}},                // 2220 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2222, Set: 106}}},                 // 2221 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2223, Set: 107}}},                 // 2222 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 426}}},                // 2223 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2225, Set: 166}}},                 // 2224 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2227, Callee: 427}}},                // 2225 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2161}, {Kind: Step, Target: 2163}, {Kind: Step, Target: 2167}, {Kind: Step, Target: 2171}, {Kind: Step, Target: 2175}, {Kind: Step, Target: 2177}, {Kind: Step, Target: 2179}, {Kind: Step, Target: 2181}, {Kind: Step, Target: 2183}, {Kind: Step, Target: 2185}, {Kind: Step, Target: 2188}, {Kind: Step, Target: 2192}, {Kind: Step, Target: 2194}, {Kind: Step, Target: 2196}, {Kind: Step, Target: 2199}, {Kind: Step, Target: 2201}, {Kind: Step, Target: 2204}, {Kind: Step, Target: 2206}, {Kind: Step, Target: 2208}, {Kind: Step, Target: 2210}, {Kind: Step, Target: 2212}, {Kind: Step, Target: 2214}, {Kind: Step, Target: 2217}, {Kind: Step, Target: 2219}, {Kind: Step, Target: 2221}, {Kind: Step, Target: 2224}}}, // 2226 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2227 modelRef
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2257, Set: 198}}},                 // 2228 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2258, Set: 4}}},                   // 2229 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2231, Set: 135}}},                 // 2230 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 412}}},                // 2231 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2234, Callee: 115}}},                // 2232 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2232}, {Kind: Step, Target: 2234}}}, // 2233 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2258}}},                             // 2234 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 114}}},                // 2235 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2237, Set: 104}}},                 // 2236 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2238, Set: 105}}},                 // 2237 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2240, Callee: 422}}},                // 2238 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2241, Callee: 118}}},                // 2239 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2239}, {Kind: Step, Target: 2241}}}, // 2240 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2258}}},                             // 2241 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2243, Set: 96}}},                  // 2242 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2246, Callee: 406}}},                // 2243 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2245, Set: 98}}},                  // 2244 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2247, Callee: 163}}},                // 2245 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2244}, {Kind: Step, Target: 2247}}}, // 2246 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2258}}},                             // 2247 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 117}}},                // 2248 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2250, Set: 199}}},                 // 2249 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 125}}},                // 2250 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2258, Callee: 123}}},                // 2251 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2253, Set: 200}}},                 // 2252 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2255, Set: 18}}},                  // 2253 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2256, Callee: 118}}},                // 2254 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2254}, {Kind: Step, Target: 2256}}}, // 2255 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2258}}},                             // 2256 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2229}, {Kind: Step, Target: 2230}, {Kind: Step, Target: 2235}, {Kind: Step, Target: 2236}, {Kind: Step, Target: 2242}, {Kind: Step, Target: 2248}, {Kind: Step, Target: 2249}, {Kind: Step, Target: 2251}, {Kind: Step, Target: 2252}}}, // 2257 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2258 describeStatement
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2261, Callee: 336}}},                // 2259 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2259}, {Kind: Step, Target: 2261}}}, // 2260 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2262}}},                             // 2261 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2263, Set: 177}}},                 // 2262 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 413}}},                // 2263 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2265, Set: 182}}},                 // 2264 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 414}}},                // 2265 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2267, Set: 110}}},                 // 2266 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 409}}},                // 2267 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2269, Set: 178}}},                 // 2268 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 415}}},                // 2269 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2271, Set: 179}}},                 // 2270 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 416}}},                // 2271 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 183}}},                 // 2272 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 417}}},                // 2273 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2275, Set: 184}}},                 // 2274 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 419}}},                // 2275 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 185}}},                 // 2276 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 420}}},                // 2277 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2279, Set: 181}}},                 // 2278 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 424}}},                // 2279 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2281, Set: 180}}},                 // 2280 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2282, Set: 105}}},                 // 2281 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 418}}},                // 2282 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 106}}},                 // 2283 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2285, Set: 107}}},                 // 2284 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 426}}},                // 2285 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2287, Set: 9}}},                   // 2286 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 425}}},                // 2287 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2289, Set: 166}}},                 // 2288 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2291, Callee: 427}}},                // 2289 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2260}, {Kind: Step, Target: 2264}, {Kind: Step, Target: 2266}, {Kind: Step, Target: 2268}, {Kind: Step, Target: 2270}, {Kind: Step, Target: 2272}, {Kind: Step, Target: 2274}, {Kind: Step, Target: 2276}, {Kind: Step, Target: 2278}, {Kind: Step, Target: 2280}, {Kind: Step, Target: 2283}, {Kind: Step, Target: 2286}, {Kind: Step, Target: 2288}}}, // 2290 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2291 describedModel
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2293, Set: 201}}},                 // 2292 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2302, Set: 42}}},                  // 2293 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2299, Callee: 116}}},                // 2294 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2296, Set: 43}}},                  // 2295 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 116}}},                // 2296 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2295}}},                             // 2297 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2301}}},                             // 2298 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2297}, {Kind: Step, Target: 2300}}}, // 2299 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2303}}},                             // 2300 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2299}}},                             // 2301 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2294}, {Kind: Step, Target: 2303}}}, // 2302 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2304}}},                             // 2303 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2305, Set: 44}}},                  // 2304 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2305 branchBindings
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2307, Callee: 400}}},                // 2306 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 202}}},                 // 2307 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2309, Callee: 170}}},                // 2308 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2309 branchBinding
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2312, Set: 203}}},                 // 2310 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2313, Set: 18}}},                  // 2311 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2311}, {Kind: Step, Target: 2313}}}, // 2312 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2316}}},                             // 2313 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2315, Set: 204}}},                 // 2314 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2317, Callee: 163}}},                // 2315 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2314}, {Kind: Step, Target: 2317}}}, // 2316 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2319}}},                             // 2317 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2320, Callee: 118}}},                // 2318 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2318}, {Kind: Step, Target: 2320}}}, // 2319 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2320 describeTransaction
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 116}}},                 // 2321 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2323, Set: 205}}},                 // 2322 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2323 formatSelector
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 206}}},                 // 2324 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2326, Set: 207}}},                 // 2325 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2327, Callee: 433}}},                // 2326 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2327 cordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2329, Set: 208}}},                 // 2328 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 207}}},                 // 2329 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2331, Callee: 433}}},                // 2330 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2331 uncordonNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2333, Set: 209}}},                 // 2332 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2334, Set: 207}}},                 // 2333 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2335, Callee: 433}}},                // 2334 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2335 drainNode
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2338, Set: 207}}},                 // 2336 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2339, Callee: 160}}},                // 2337 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2337}, {Kind: Step, Target: 2339}}}, // 2338 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2340}}},                             // 2339 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2341, Callee: 433}}},                // 2340 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2341 dropNode
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2345, Set: 210}}},                 // 2342 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2344, Set: 4}}},                   // 2343 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2346, Callee: 429}}},                // 2344 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2343}, {Kind: Step, Target: 2346}}}, // 2345 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2346 rebalance
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2348, Set: 211}}},                 // 2347 relocate
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2349, Callee: 125}}},                // 2348 relocate
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                              // 2349 relocate
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2355, Callee: 126}}},                // 2350 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2352, Set: 43}}},                  // 2351 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2354, Callee: 126}}},                // 2352 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2351}}},                             // 2353 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2357}}},                             // 2354 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2353}, {Kind: Step, Target: 2356}}}, // 2355 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2364}}},                             // 2356 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2355}}},                             // 2357 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2359, Set: 32}}},                  // 2358 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2360, Callee: 127}}},                // 2359 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2361, Set: 30}}},                  // 2360 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2362, Callee: 127}}},                // 2361 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2364}}},                             // 2362 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2350}, {Kind: Step, Target: 2358}}}, // 2363 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2365}}},                             // 2364 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2366, Set: 212}}},                 // 2365 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2367, Set: 207}}},                 // 2366 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2368, Callee: 433}}},                // 2367 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2378, Callee: 128}}},                // 2368 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2371, Set: 43}}},                  // 2369 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2369}, {Kind: Step, Target: 2371}}}, // 2370 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2372}}},                             // 2371 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2373, Set: 40}}},                  // 2372 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2374, Callee: 129}}},                // 2373 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2375, Callee: 128}}},                // 2374 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2377}}},                             // 2375 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2370}}},                             // 2376 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2380}}},                             // 2377 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2376}, {Kind: Step, Target: 2379}}}, // 2378 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                              // 2379 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2378}}},                             // 2380 relocation
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2384, Callee: 129}}},                // 2381 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2383, Set: 213}}},                 // 2382 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2385, Callee: 164}}},                // 2383 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2382}, {Kind: Step, Target: 2385}}}, // 2384 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                              // 2385 movedMember
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2391, Callee: 129}}},                // 2386 members
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2388, Set: 43}}},                  // 2387 members
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 129}}},                // 2388 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2387}}},                             // 2389 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2393}}},                             // 2390 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2389}, {Kind: Step, Target: 2392}}}, // 2391 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                              // 2392 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2391}}},                             // 2393 members
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2395, Set: 214}}},                 // 2394 preferences
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2396, Set: 215}}},                 // 2395 preferences
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                              // 2396 preferences
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2398, Set: 177}}},                 // 2397 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 413}}},                // 2398 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2400, Set: 182}}},                 // 2399 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 414}}},                // 2400 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2402, Set: 186}}},                 // 2401 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 423}}},                // 2402 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2404, Set: 178}}},                 // 2403 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 415}}},                // 2404 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2406, Set: 179}}},                 // 2405 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 416}}},                // 2406 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2408, Set: 184}}},                 // 2407 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 419}}},                // 2408 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2410, Set: 185}}},                 // 2409 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 420}}},                // 2410 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2412, Set: 183}}},                 // 2411 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 417}}},                // 2412 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2414, Set: 180}}},                 // 2413 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2415, Set: 105}}},                 // 2414 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 418}}},                // 2415 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2417, Set: 103}}},                 // 2416 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 421}}},                // 2417 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2419, Set: 104}}},                 // 2418 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2420, Set: 105}}},                 // 2419 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 422}}},                // 2420 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 181}}},                 // 2421 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 424}}},                // 2422 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 106}}},                 // 2423 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2425, Set: 107}}},                 // 2424 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 426}}},                // 2425 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2427, Set: 135}}},                 // 2426 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2429, Callee: 412}}},                // 2427 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2397}, {Kind: Step, Target: 2399}, {Kind: Step, Target: 2401}, {Kind: Step, Target: 2403}, {Kind: Step, Target: 2405}, {Kind: Step, Target: 2407}, {Kind: Step, Target: 2409}, {Kind: Step, Target: 2411}, {Kind: Step, Target: 2413}, {Kind: Step, Target: 2416}, {Kind: Step, Target: 2418}, {Kind: Step, Target: 2421}, {Kind: Step, Target: 2423}, {Kind: Step, Target: 2426}}}, // 2428 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2429 member
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2431, Set: 216}}},                                                                         // 2430 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2432, Callee: 429}}},                                                                        // 2431 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2432 useDomain
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2434, Set: 217}}},                                                                         // 2433 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2435, Set: 218}}},                                                                         // 2434 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2435 listDomains
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2437, Set: 219}}},                                                                         // 2436 begin
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2437 begin
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2439, Set: 220}}},                                                                         // 2438 commit
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2439 commit
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2441, Set: 221}}},                                                                         // 2440 revert
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2441 revert
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2443, Set: 222}}},                                                                         // 2442 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2444, Set: 203}}},                                                                         // 2443 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2445, Set: 18}}},                                                                          // 2444 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2445 attachTransaction
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2452, Set: 200}}},                                                                         // 2446 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2453, Set: 35}}},                                                                          // 2447 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2450, Set: 4}}},                                                                           // 2448 backup
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2451, Callee: 429}}},                                                                        // 2449 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2449}, {Kind: Step, Target: 2451}}},                                                         // 2450 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2453}}},                                                                                     // 2451 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2447}, {Kind: Step, Target: 2448}}},                                                         // 2452 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2454}}},                                                                                     // 2453 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2455, Set: 30}}},                                                                          // 2454 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2458, Set: 18}}},                                                                          // 2455 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 79}}},                                                                          // 2456 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 223}}},                                                                         // 2457 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2456}, {Kind: Step, Target: 2459}}},                                                         // 2458 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2466}}},                                                                                     // 2459 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2461, Set: 79}}},                                                                          // 2460 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2467, Set: 138}}},                                                                         // 2461 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2463, Set: 79}}},                                                                          // 2462 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2467, Set: 224}}},                                                                         // 2463 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2465, Set: 120}}},                                                                         // 2464 backup
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2467, Callee: 165}}},                                                                        // 2465 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2460}, {Kind: Step, Target: 2462}, {Kind: Step, Target: 2464}, {Kind: Step, Target: 2467}}}, // 2466 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                                                      // 2467 backup
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2469, Set: 225}}},                                                                         // 2468 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 35}}},                                                                          // 2469 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2471, Set: 32}}},                                                                          // 2470 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2473, Set: 18}}},                                                                          // 2471 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2474, Set: 20}}},                                                                          // 2472 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2472}, {Kind: Step, Target: 2474}}},                                                         // 2473 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2479}}},                                                                                     // 2474 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 34}}},                                                                          // 2475 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2477, Set: 226}}},                                                                         // 2476 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 27}}},                                                                          // 2477 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2480, Set: 227}}},                                                                         // 2478 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2475}, {Kind: Step, Target: 2480}}},                                                         // 2479 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2481}}},                                                                                     // 2480 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2497, Callee: 138}}},                                                                        // 2481 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2483, Set: 225}}},                                                                         // 2482 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2484, Set: 4}}},                                                                           // 2483 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2487, Callee: 397}}},                                                                        // 2484 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2486, Set: 90}}},                                                                          // 2485 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2488, Callee: 397}}},                                                                        // 2486 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2485}, {Kind: Step, Target: 2488}}},                                                         // 2487 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2489}}},                                                                                     // 2488 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2490, Set: 32}}},                                                                          // 2489 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2492, Set: 18}}},                                                                          // 2490 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2493, Set: 20}}},                                                                          // 2491 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2491}, {Kind: Step, Target: 2493}}},                                                         // 2492 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2494}}},                                                                                     // 2493 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2495, Callee: 138}}},                                                                        // 2494 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2497}}},                                                                                     // 2495 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2468}, {Kind: Step, Target: 2482}}},                                                         // 2496 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                                                      // 2497 restore
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2499, Set: 228}}},                                                                         // 2498 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2501, Set: 229}}},                                                                         // 2499 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2498}, {Kind: Step, Target: 2501}}},                                                         // 2500 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2507}}},                                                                                     // 2501 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2503, Set: 79}}},                                                                          // 2502 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2508, Set: 138}}},                                                                         // 2503 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2505, Set: 79}}},                                                                          // 2504 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2506, Set: 230}}},                                                                         // 2505 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2508, Set: 231}}},                                                                         // 2506 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2502}, {Kind: Step, Target: 2504}, {Kind: Step, Target: 2508}}},                             // 2507 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                                                      // 2508 restoreOptions
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2510}}},                                                                                     // 2509 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2511, Callee: 140}}},                                                                        // 2510 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2522}}},                                                                                     // 2511 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2513}}},                                                                                     // 2512 expr
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2514, Set: 232}}},                                                                         // 2513 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2521, Callee: 139, Tight: true}}},                                                           // 2514 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2516}}},                                                                                     // 2515 expr
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2517, Set: 233}}},                                                                         // 2516 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2521, Callee: 139, Tight: true}}},                                                           // 2517 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2519}}},                                                                                     // 2518 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2521, Callee: 141}}},                                                                        // 2519 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2512}, {Kind: Step, Target: 2515}, {Kind: Step, Target: 2518}}},                             // 2520 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2524}}},                                                                                     // 2521 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2520}, {Kind: Step, Target: 2523}}},                                                         // 2522 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                                                      // 2523 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2522}}},                                                                                     // 2524 expr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2526}}},                                                                                     // 2525 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2530, Callee: 142}}},                                                                        // 2526 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2528, Set: 234}}},                                                                         // 2527 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2530, Callee: 140, Tight: true}}},                                                           // 2528 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2525}, {Kind: Step, Target: 2527}}},                                                         // 2529 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2542}}},                                                                                     // 2530 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2532}}},                                                                                     // 2531 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2533, Set: 235}}},                                                                         // 2532 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2541, Callee: 140, Tight: true}}},                                                           // 2533 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2535}}},                                                                                     // 2534 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2536, Set: 236}}},                                                                         // 2535 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2541, Callee: 140, Tight: true}}},                                                           // 2536 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2538}}},                                                                                     // 2537 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2539, Set: 90}}},                                                                          // 2538 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2541, Callee: 158}}},                                                                        // 2539 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2531}, {Kind: Step, Target: 2534}, {Kind: Step, Target: 2537}}},                             // 2540 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2544}}},                                                                                     // 2541 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2540}, {Kind: Step, Target: 2543}}},                                                         // 2542 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                                                      // 2543 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2542}}},                                                                                     // 2544 term
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2546, Set: 237}}},                                                                         // 2545 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2598, Callee: 140}}},                                                                        // 2546 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2549, Set: 238}}},                                                                         // 2547 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2550, Set: 239}}},                                                                         // 2548 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2548}, {Kind: Step, Target: 2550}}},                                                         // 2549 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2551}}},                                                                                     // 2550 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2552, Set: 240}}},                                                                         // 2551 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2553, Set: 32}}},                                                                          // 2552 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2598, Callee: 140}}},                                                                        // 2553 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2556, Set: 239}}},                                                                         // 2554 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2554}, {Kind: Step, Target: 2556}}},                                                         // 2555 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2557}}},                                                                                     // 2556 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2558, Set: 241}}},                                                                         // 2557 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2598, Callee: 140}}},                                                                        // 2558 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2561, Set: 239}}},                                                                         // 2559 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2559}, {Kind: Step, Target: 2561}}},                                                         // 2560 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2562}}},                                                                                     // 2561 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2563, Set: 242}}},                                                                         // 2562 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2564, Callee: 140}}},                                                                        // 2563 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2565, Set: 232}}},                                                                         // 2564 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2566, Callee: 140}}},                                                                        // 2565 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2598}}},                                                                                     // 2566 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2569, Set: 238}}},                                                                         // 2567 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2570, Set: 239}}},                                                                         // 2568 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2568}, {Kind: Step, Target: 2570}}},                                                         // 2569 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2571}}},                                                                                     // 2570 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2574, Set: 243}}},                                                                         // 2571 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2573, Set: 90}}},                                                                          // 2572 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2575, Callee: 158}}},                                                                        // 2573 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2572}, {Kind: Step, Target: 2575}}},                                                         // 2574 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2598}}},                                                                                     // 2575 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2578, Set: 239}}},                                                                         // 2576 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2576}, {Kind: Step, Target: 2578}}},                                                         // 2577 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2579}}},                                                                                     // 2578 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2580, Set: 39}}},                                                                          // 2579 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2581, Set: 42}}},                                                                          // 2580 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2586, Callee: 139}}},                                                                        // 2581 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2583, Set: 43}}},                                                                          // 2582 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2585, Callee: 139}}},                                                                        // 2583 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2582}}},                                                                                     // 2584 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2588}}},                                                                                     // 2585 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2584}, {Kind: Step, Target: 2587}}},                                                         // 2586 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2590}}},                                                                                     // 2587 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2586}}},                                                                                     // 2588 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 43}}},                                                                          // 2589 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2589}, {Kind: Step, Target: 2591}}},                                                         // 2590 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2592}}},                                                                                     // 2591 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2595, Set: 44}}},                                                                          // 2592 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2594, Set: 90}}},                                                                          // 2593 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2596, Callee: 158}}},                                                                        // 2594 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2593}, {Kind: Step, Target: 2596}}},                                                         // 2595 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2598}}},                                                                                     // 2596 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2545}, {Kind: Step, Target: 2547}, {Kind: Step, Target: 2555}, {Kind: Step, Target: 2560}, {Kind: Step, Target: 2567}, {Kind: Step, Target: 2577}}}, // 2597 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},               // 2598 comparison
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2611, Callee: 143}}}, // 2599 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2611, Callee: 144}}}, // 2600 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2611, Callee: 145}}}, // 2601 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2611, Callee: 149}}}, // 2602 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2611, Callee: 150}}}, // 2603 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2611, Callee: 151}}}, // 2604 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2611, Callee: 154}}}, // 2605 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2607, Set: 42}}},   // 2606 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2608, Callee: 139}}}, // 2607 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2609, Set: 44}}},   // 2608 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2611}}},              // 2609 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2599}, {Kind: Step, Target: 2600}, {Kind: Step, Target: 2601}, {Kind: Step, Target: 2602}, {Kind: Step, Target: 2603}, {Kind: Step, Target: 2604}, {Kind: Step, Target: 2605}, {Kind: Step, Target: 2606}}}, // 2610 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2611 primary
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2613, Set: 244}}},                                             // 2612 literal
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2613 literal
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2615, Set: 166}}},                                             // 2614 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2616, Set: 245}}},                                             // 2615 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2617, Callee: 395}}},                                            // 2616 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2618, Set: 42}}},                                              // 2617 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2619, Callee: 148}}},                                            // 2618 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2620, Set: 44}}},                                              // 2619 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2620 udfCall
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2622, Callee: 147}}},                                            // 2621 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2631, Set: 42}}},                                              // 2622 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2632, Set: 246}}},                                             // 2623 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2627, Callee: 148}}},                                            // 2624 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2626, Set: 90}}},                                              // 2625 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2628, Callee: 146}}},                                            // 2626 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2625}, {Kind: Step, Target: 2628}}},                             // 2627 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2632}}},                                                         // 2628 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2630, Set: 240}}},                                             // 2629 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2632, Callee: 139}}},                                            // 2630 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2623}, {Kind: Step, Target: 2624}, {Kind: Step, Target: 2629}}}, // 2631 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2633}}},                                                         // 2632 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2634, Set: 44}}},                                              // 2633 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2634 call
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2653, Set: 69}}},                                              // 2635 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2637, Set: 47}}},                                              // 2636 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2638, Set: 48}}},                                              // 2637 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2641, Callee: 33}}},                                             // 2638 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2640, Set: 43}}},                                              // 2639 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2642, Callee: 35}}},                                             // 2640 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2639}}},                                                         // 2641 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2643}}},                                                         // 2642 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2641}, {Kind: Step, Target: 2644}}},                             // 2643 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2645}}},                                                         // 2644 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2646, Set: 49}}},                                              // 2645 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2653}}},                                                         // 2646 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2648, Set: 50}}},                                              // 2647 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2649, Set: 48}}},                                              // 2648 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2650, Callee: 33}}},                                             // 2649 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2651, Set: 49}}},                                              // 2650 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2653}}},                                                         // 2651 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2635}, {Kind: Step, Target: 2636}, {Kind: Step, Target: 2647}}}, // 2652 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2653 nestedType
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2655, Callee: 395}}},                                            // 2654 functionName
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2655 functionName
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2661, Callee: 139}}},                                            // 2656 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2658, Set: 43}}},                                              // 2657 arguments
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2660, Callee: 139}}},                                            // 2658 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2657}}},                                                         // 2659 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2663}}},                                                         // 2660 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2659}, {Kind: Step, Target: 2662}}},                             // 2661 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2665}}},                                                         // 2662 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2661}}},                                                         // 2663 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2666, Set: 43}}},                                              // 2664 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2664}, {Kind: Step, Target: 2666}}},                             // 2665 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2668}}},                                                         // 2666 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2656}, {Kind: Step, Target: 2668}}},                             // 2667 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2668 arguments
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2670, Set: 247}}},                                             // 2669 array
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2675, Callee: 139}}},                                            // 2670 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2672, Set: 43}}},                                              // 2671 array
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2674, Callee: 139}}},                                            // 2672 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2671}}},                                                         // 2673 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2677}}},                                                         // 2674 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2673}, {Kind: Step, Target: 2676}}},                             // 2675 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2679}}},                                                         // 2676 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2675}}},                                                         // 2677 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2680, Set: 43}}},                                              // 2678 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2678}, {Kind: Step, Target: 2680}}},                             // 2679 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2681}}},                                                         // 2680 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2682, Set: 248}}},                                             // 2681 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2682 array
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2684, Set: 249}}},                                             // 2683 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2685, Callee: 139}}},                                            // 2684 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2686, Set: 250}}},                                             // 2685 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2687, Callee: 139}}},                                            // 2686 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2688, Set: 251}}},                                             // 2687 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2689, Callee: 139}}},                                            // 2688 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2690, Set: 252}}},                                             // 2689 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2690 ifExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2693, Set: 253}}},                                             // 2691 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2694, Callee: 152}}},                                            // 2692 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2692}, {Kind: Step, Target: 2694}}},                             // 2693 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2696}}},                                                         // 2694 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2697, Callee: 153}}},                                            // 2695 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2695}}},                                                         // 2696 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2698}}},                                                         // 2697 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2696}, {Kind: Step, Target: 2699}}},                             // 2698 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2702}}},                                                         // 2699 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2701, Set: 251}}},                                             // 2700 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2703, Callee: 139}}},                                            // 2701 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2700}, {Kind: Step, Target: 2703}}},                             // 2702 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2704}}},                                                         // 2703 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2705, Set: 252}}},                                             // 2704 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2705 caseExpr
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2707, Callee: 139}}},                                            // 2706 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2707 caseOperand
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2709, Set: 254}}},                                             // 2708 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2710, Callee: 139}}},                                            // 2709 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2711, Set: 250}}},                                             // 2710 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2712, Callee: 139}}},                                            // 2711 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2712 whenArm
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2720, Callee: 156}}},                                            // 2713 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2715, Callee: 157}}},                                            // 2714 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2716, Set: 255}}},                                             // 2715 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2717, Callee: 156}}},                                            // 2716 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2720}}},                                                         // 2717 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2720, Callee: 155}}},                                            // 2718 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2713}, {Kind: Step, Target: 2714}, {Kind: Step, Target: 2718}}}, // 2719 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2720 fieldRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2722, Set: 256}}},                                             // 2721 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2723, Set: 255}}},                                             // 2722 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2724, Callee: 395}}},                                            // 2723 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2725, Set: 255}}},                                             // 2724 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2726, Callee: 156}}},                                            // 2725 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2726 stateRef
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2728, Callee: 395}}},                                            // 2727 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2728 fieldName
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2730, Set: 257}}},                                             // 2729 scope
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2730 scope
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2732, Set: 258}}},                                             // 2731 castType
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2732 castType
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2734, Set: 249}}},                                             // 2733 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2735, Set: 239}}},                                             // 2734 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2736, Set: 259}}},                                             // 2735 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2736 ifNotExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2738, Set: 249}}},                                             // 2737 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2739, Set: 259}}},                                             // 2738 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2739 ifExists
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2741, Set: 233}}},                                             // 2740 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2742, Set: 260}}},                                             // 2741 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2742 orReplace
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2744, Set: 261}}},                                             // 2743 attachment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2744 attachment
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2746, Set: 25}}},                                              // 2745 count
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2746 count
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2748, Set: 25}}},                                              // 2747 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2748 unsigned
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2750, Set: 25}}},                                              // 2749 duration
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2751, Callee: 166}}},                                            // 2750 duration
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2751 duration
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2753, Set: 262}}},                                             // 2752 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2753 durationUnit
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2755, Set: 25}}},                                              // 2754 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2756, Callee: 168}}},                                            // 2755 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2756 byteSize
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2758, Set: 263}}},                                             // 2757 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2758 byteUnit
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2762, Callee: 392}}},                                            // 2759 externalName
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2762, Set: 18}}},                                              // 2760 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2759}, {Kind: Step, Target: 2760}}},                             // 2761 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2762 externalName
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2764, Set: 264}}},                                             // 2763 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2764 literalValue
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2766, Set: 96}}},                                              // 2765 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2768, Callee: 406}}},                                            // 2766 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2769, Callee: 172}}},                                            // 2767 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2767}, {Kind: Step, Target: 2769}}},                             // 2768 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2769 resourceBinding
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2773, Set: 98}}},                                              // 2770 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2774, Callee: 164}}},                                            // 2771 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2774, Set: 265}}},                                             // 2772 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2771}, {Kind: Step, Target: 2772}}},                             // 2773 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2774 versionSelector
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2780, Callee: 174}}},                                            // 2775 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2777, Set: 255}}},                                             // 2776 hostName
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2779, Callee: 174}}},                                            // 2777 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2776}}},                                                         // 2778 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2782}}},                                                         // 2779 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2778}, {Kind: Step, Target: 2781}}},                             // 2780 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2786}}},                                                         // 2781 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2780}}},                                                         // 2782 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2786, Set: 18}}},                                              // 2783 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2786, Set: 246}}},                                             // 2784 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2775}, {Kind: Step, Target: 2783}, {Kind: Step, Target: 2784}}}, // 2785 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2786 hostName
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2792, Callee: 175}}},                                            // 2787 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2789, Set: 266}}},                                             // 2788 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2791, Callee: 175}}},                                            // 2789 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2788}}},                                                         // 2790 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2794}}},                                                         // 2791 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2790}, {Kind: Step, Target: 2793}}},                             // 2792 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2793 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2792}}},                                                         // 2794 hostLabel
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2805, Callee: 392}}},                                            // 2795 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2798, Set: 25}}},                                              // 2796 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2796}}},                                                         // 2797 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2799}}},                                                         // 2798 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2797}, {Kind: Step, Target: 2800}}},                             // 2799 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2802}}},                                                         // 2800 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2803, Callee: 392}}},                                            // 2801 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2801}, {Kind: Step, Target: 2803}}},                             // 2802 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2805}}},                                                         // 2803 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2795}, {Kind: Step, Target: 2797}}},                             // 2804 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2805 hostAtom
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2807, Set: 267}}},                                             // 2806 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2819, Set: 268}}},                                             // 2807 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2813, Callee: 177}}},                                            // 2808 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2810, Set: 43}}},                                              // 2809 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2812, Callee: 177}}},                                            // 2810 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2809}}},                                                         // 2811 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2815}}},                                                         // 2812 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2811}, {Kind: Step, Target: 2814}}},                             // 2813 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2817}}},                                                         // 2814 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2813}}},                                                         // 2815 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2818, Set: 43}}},                                              // 2816 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2816}, {Kind: Step, Target: 2818}}},                             // 2817 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2820}}},                                                         // 2818 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2808}, {Kind: Step, Target: 2820}}},                             // 2819 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2821}}},                                                         // 2820 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2822, Set: 269}}},                                             // 2821 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2822 configBlock
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2824, Set: 18}}},                                              // 2823 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2825, Set: 202}}},                                             // 2824 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2826, Callee: 178}}},                                            // 2825 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2826 configEntry
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2831, Set: 18}}},                                              // 2827 configValue
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2831, Set: 25}}},                                              // 2828 configValue
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2831, Callee: 392}}},                                            // 2829 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2827}, {Kind: Step, Target: 2828}, {Kind: Step, Target: 2829}}}, // 2830 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2831 configValue
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2837, Callee: 180}}},                                            // 2832 inputs
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2834, Set: 43}}},                                              // 2833 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2836, Callee: 180}}},                                            // 2834 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2833}}},                                                         // 2835 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2839}}},                                                         // 2836 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2835}, {Kind: Step, Target: 2838}}},                             // 2837 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2841}}},                                                         // 2838 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2837}}},                                                         // 2839 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2842, Callee: 181}}},                                            // 2840 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2840}, {Kind: Step, Target: 2842}}},                             // 2841 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2842 inputs
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2845, Callee: 412}}},                                            // 2843 input
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2846, Callee: 183}}},                                            // 2844 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2844}, {Kind: Step, Target: 2846}}},                             // 2845 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2846 input
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2848, Set: 270}}},                                             // 2847 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2849, Set: 40}}},                                              // 2848 collect
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2854, Callee: 165}}},                                            // 2849 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 87}}},                                              // 2850 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2852, Set: 174}}},                                             // 2851 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2853, Set: 271}}},                                             // 2852 collect
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2855, Callee: 167}}},                                            // 2853 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2850}, {Kind: Step, Target: 2855}}},                             // 2854 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2855 collect
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2857, Set: 272}}},                                             // 2856 filter
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2858, Callee: 183}}},                                            // 2857 filter
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2858 filter
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2860, Set: 201}}},                                             // 2859 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2861, Callee: 139}}},                                            // 2860 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2861 whereClause
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2863, Set: 273}}},                                             // 2862 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2864, Set: 140}}},                                             // 2863 branching
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2867, Callee: 411}}},                                            // 2864 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2867, Set: 274}}},                                             // 2865 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2862}, {Kind: Step, Target: 2865}}},                             // 2866 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2867 branching
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2869, Set: 74}}},                                              // 2868 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2870, Set: 137}}},                                             // 2869 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2871, Set: 138}}},                                             // 2870 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2872, Callee: 412}}},                                            // 2871 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2873, Callee: 186}}},                                            // 2872 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2873 stateDependency
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2875, Set: 275}}},                                             // 2874 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2892, Set: 276}}},                                             // 2875 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2877, Set: 277}}},                                             // 2876 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2878, Set: 268}}},                                             // 2877 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2883, Callee: 187}}},                                            // 2878 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2880, Set: 43}}},                                              // 2879 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2882, Callee: 187}}},                                            // 2880 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2879}}},                                                         // 2881 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2885}}},                                                         // 2882 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2881}, {Kind: Step, Target: 2884}}},                             // 2883 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2887}}},                                                         // 2884 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2883}}},                                                         // 2885 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2888, Set: 43}}},                                              // 2886 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2886}, {Kind: Step, Target: 2888}}},                             // 2887 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2889}}},                                                         // 2888 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2890, Set: 269}}},                                             // 2889 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2892}}},                                                         // 2890 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2874}, {Kind: Step, Target: 2876}}},                             // 2891 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2892 statePolicy
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2896, Callee: 395}}},                                            // 2893 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2896, Set: 18}}},                                              // 2894 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2893}, {Kind: Step, Target: 2894}}},                             // 2895 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2897}}},                                                         // 2896 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2898, Set: 202}}},                                             // 2897 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2899, Callee: 139}}},                                            // 2898 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2899 defaultSet
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2902, Callee: 189}}},                                            // 2900 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2900}, {Kind: Step, Target: 2902}}},                             // 2901 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2904}}},                                                         // 2902 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2905, Callee: 191}}},                                            // 2903 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2903}, {Kind: Step, Target: 2905}}},                             // 2904 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2907}}},                                                         // 2905 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2908, Callee: 183}}},                                            // 2906 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2906}, {Kind: Step, Target: 2908}}},                             // 2907 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2910}}},                                                         // 2908 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2911, Callee: 194}}},                                            // 2909 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2909}, {Kind: Step, Target: 2911}}},                             // 2910 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2911 construction
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2933, Set: 278}}},                                             // 2912 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2923, Set: 279}}},                                             // 2913 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2915, Set: 280}}},                                             // 2914 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2920, Callee: 395}}},                                            // 2915 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2917, Set: 43}}},                                              // 2916 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2919, Callee: 395}}},                                            // 2917 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2916}}},                                                         // 2918 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2922}}},                                                         // 2919 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2918}, {Kind: Step, Target: 2921}}},                             // 2920 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2924}}},                                                         // 2921 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2920}}},                                                         // 2922 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2914}, {Kind: Step, Target: 2924}}},                             // 2923 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2934}}},                                                         // 2924 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2930, Callee: 190}}},                                            // 2925 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2927, Set: 43}}},                                              // 2926 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2929, Callee: 190}}},                                            // 2927 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2926}}},                                                         // 2928 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2932}}},                                                         // 2929 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2928}, {Kind: Step, Target: 2931}}},                             // 2930 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2934}}},                                                         // 2931 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2930}}},                                                         // 2932 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2913}, {Kind: Step, Target: 2925}}},                             // 2933 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2934 inherit
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2938, Callee: 395}}},                                            // 2935 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2937, Set: 281}}},                                             // 2936 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2939, Set: 46}}},                                              // 2937 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2936}, {Kind: Step, Target: 2939}}},                             // 2938 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2939 inheritItem
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2941, Set: 16}}},                                              // 2940 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2946, Callee: 192}}},                                            // 2941 setClause
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2943, Set: 43}}},                                              // 2942 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2945, Callee: 192}}},                                            // 2943 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2942}}},                                                         // 2944 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2948}}},                                                         // 2945 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2944}, {Kind: Step, Target: 2947}}},                             // 2946 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2947 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2946}}},                                                         // 2948 setClause
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2950, Callee: 193}}},                                            // 2949 assignment
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2951, Set: 202}}},                                             // 2950 assignment
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2952, Callee: 139}}},                                            // 2951 assignment
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2952 assignment
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2958, Callee: 395}}},                                            // 2953 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2955, Set: 282}}},                                             // 2954 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2956, Set: 255}}},                                             // 2955 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2958, Callee: 395}}},                                            // 2956 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2953}, {Kind: Step, Target: 2954}}},                             // 2957 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2958 setTarget
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2960, Set: 283}}},                                             // 2959 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2965, Callee: 195}}},                                            // 2960 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2962, Set: 43}}},                                              // 2961 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2964, Callee: 195}}},                                            // 2962 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2961}}},                                                         // 2963 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2967}}},                                                         // 2964 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2963}, {Kind: Step, Target: 2966}}},                             // 2965 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2966 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2965}}},                                                         // 2967 invokeClause
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2969, Callee: 147}}},                                            // 2968 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2970, Set: 42}}},                                              // 2969 invocation
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2971, Callee: 148}}},                                            // 2970 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2972, Set: 44}}},                                              // 2971 invocation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2972 invocation
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2982, Set: 284}}},                                             // 2973 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2975, Set: 285}}},                                             // 2974 flush
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2976, Callee: 165}}},                                            // 2975 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2977, Set: 87}}},                                              // 2976 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2978, Set: 174}}},                                             // 2977 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2979, Set: 271}}},                                             // 2978 flush
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2980, Callee: 167}}},                                            // 2979 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2983}}},                                                         // 2980 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2983, Set: 286}}},                                             // 2981 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2974}, {Kind: Step, Target: 2981}}},                             // 2982 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2983 flush
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2985, Set: 287}}},                                             // 2984 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2986, Set: 163}}},                                             // 2985 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2987, Set: 288}}},                                             // 2986 retry
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2988, Callee: 165}}},                                            // 2987 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2989, Set: 87}}},                                              // 2988 retry
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2990, Callee: 165}}},                                            // 2989 retry
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2990 retry
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2992, Set: 289}}},                                             // 2991 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2993, Set: 120}}},                                             // 2992 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2994, Callee: 165}}},                                            // 2993 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2994 ackTimeout
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2998, Set: 290}}},                                             // 2995 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2998, Callee: 200}}},                                            // 2996 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2995}, {Kind: Step, Target: 2996}}},                             // 2997 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2998 ackWindow
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 3002, Set: 291}}},                                             // 2999 parallel
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 3001, Set: 87}}},                                              // 3000 parallel
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 3003, Callee: 163}}},                                            // 3001 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 3000}, {Kind: Step, Target: 3003}}},                             // 3002 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 3003 parallel
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3005, Set: 34}}},                                              // 3004 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3006, Set: 75}}},                                              // 3005 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3021, Set: 292}}},                                             // 3006 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3022, Set: 293}}},                                             // 3007 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3022, Set: 294}}},                                             // 3008 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3010, Set: 125}}},                                             // 3009 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3011, Set: 30}}},                                              // 3010 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3012, Callee: 412}}},                                            // 3011 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3013, Set: 16}}},                                              // 3012 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3018, Callee: 202}}},                                            // 3013 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3015, Set: 43}}},                                              // 3014 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3017, Callee: 202}}},                                            // 3015 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3014}}},                                                         // 3016 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3020}}},                                                         // 3017 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3016}, {Kind: Step, Target: 3019}}},                             // 3018 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3022}}},                                                         // 3019 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3018}}},                                                         // 3020 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3007}, {Kind: Step, Target: 3008}, {Kind: Step, Target: 3009}}}, // 3021 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 3022 messageError
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 3024, Callee: 395}}},                                            // 3023 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 3025, Set: 202}}},                                             // 3024 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 3026, Callee: 139}}},                                            // 3025 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 3026 errorSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3028, Set: 34}}},                                              // 3027 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3029, Set: 295}}},                                             // 3028 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3030, Set: 292}}},                                             // 3029 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3031, Set: 296}}},                                             // 3030 generalError
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 3031 generalError
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 3033, Set: 30}}},                                              // 3032 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3036, Callee: 412}}},                                            // 3033 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3036, Callee: 205}}},                                            // 3034 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3032}, {Kind: Step, Target: 3034}}},                             // 3035 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3037}}},                                                         // 3036 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3039, Callee: 188}}},                                            // 3037 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3040, Callee: 196}}},                                            // 3038 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3038}, {Kind: Step, Target: 3040}}},                             // 3039 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3042}}},                                                         // 3040 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3043, Callee: 201}}},                                            // 3041 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3041}, {Kind: Step, Target: 3043}}},                             // 3042 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 3043 route
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 3045, Set: 297}}},                                             // 3044 into
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3047, Callee: 398}}},                                            // 3045 into
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 3048, Set: 137}}},                                             // 3046 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3046}, {Kind: Step, Target: 3048}}},                             // 3047 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 3048 into
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3050, Set: 30}}},                                              // 3049 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3053, Callee: 412}}},                                            // 3050 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3053, Callee: 205}}},                                            // 3051 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3049}, {Kind: Step, Target: 3051}}},                             // 3052 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3054}}},                                                         // 3053 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 188}}},                                            // 3054 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3057, Callee: 207}}},                                            // 3055 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3055}, {Kind: Step, Target: 3057}}},                             // 3056 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3059}}},                                                         // 3057 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3060, Callee: 196}}},                                            // 3058 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3058}, {Kind: Step, Target: 3060}}},                             // 3059 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3062}}},                                                         // 3060 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3063, Callee: 201}}},                                            // 3061 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3061}, {Kind: Step, Target: 3063}}},                             // 3062 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 3063 entryRoute
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3065, Set: 273}}},                                             // 3064 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3066, Set: 140}}},                                             // 3065 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3076, Callee: 411}}},                                            // 3066 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3068, Set: 16}}},                                              // 3067 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3073, Callee: 208}}},                                            // 3068 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3070, Set: 43}}},                                              // 3069 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3072, Callee: 208}}},                                            // 3070 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3069}}},                                                         // 3071 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3075}}},                                                         // 3072 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3071}, {Kind: Step, Target: 3074}}},                             // 3073 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3077}}},                                                         // 3074 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3073}}},                                                         // 3075 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3067}, {Kind: Step, Target: 3077}}},                             // 3076 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3080}}},                                                         // 3077 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3080, Set: 274}}},                                             // 3078 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3064}, {Kind: Step, Target: 3078}}},                             // 3079 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 3080 entryBranch
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3086, Callee: 395}}},                                            // 3081 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3083, Set: 129}}},                                             // 3082 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3084, Set: 255}}},                                             // 3083 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3086, Callee: 395}}},                                            // 3084 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3081}, {Kind: Step, Target: 3082}}},                             // 3085 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3087}}},                                                         // 3086 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3088, Set: 202}}},                                             // 3087 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 139}}},                                            // 3088 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3089 branchSet
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3091, Set: 30}}},                                              // 3090 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3094, Callee: 412}}},                                            // 3091 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3094, Callee: 205}}},                                            // 3092 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3090}, {Kind: Step, Target: 3092}}},                             // 3093 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3095}}},                                                         // 3094 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3097, Callee: 191}}},                                            // 3095 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3098, Callee: 183}}},                                            // 3096 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3096}, {Kind: Step, Target: 3098}}},                             // 3097 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3100}}},                                                         // 3098 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3101, Callee: 196}}},                                            // 3099 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3099}, {Kind: Step, Target: 3101}}},                             // 3100 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3103}}},                                                         // 3101 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3104, Callee: 201}}},                                            // 3102 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3102}, {Kind: Step, Target: 3104}}},                             // 3103 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3104 setRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3106, Set: 30}}},                                              // 3105 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3109, Callee: 412}}},                                            // 3106 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3109, Callee: 205}}},                                            // 3107 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3105}, {Kind: Step, Target: 3107}}},                             // 3108 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3110}}},                                                         // 3109 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3112, Callee: 191}}},                                            // 3110 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3113, Callee: 183}}},                                            // 3111 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3111}, {Kind: Step, Target: 3113}}},                             // 3112 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3115}}},                                                         // 3113 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3116, Callee: 251}}},                                            // 3114 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3114}, {Kind: Step, Target: 3116}}},                             // 3115 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3118}}},                                                         // 3116 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3119, Callee: 201}}},                                            // 3117 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3117}, {Kind: Step, Target: 3119}}},                             // 3118 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3119 windowRoute
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3121, Set: 30}}},                                              // 3120 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3127, Callee: 412}}},                                            // 3121 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3124, Callee: 205}}},                                            // 3122 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3125, Callee: 30}}},                                             // 3123 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3123}, {Kind: Step, Target: 3125}}},                             // 3124 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3127}}},                                                         // 3125 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3120}, {Kind: Step, Target: 3122}}},                             // 3126 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3129}}},                                                         // 3127 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3130, Callee: 191}}},                                            // 3128 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3128}, {Kind: Step, Target: 3130}}},                             // 3129 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3132}}},                                                         // 3130 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3133, Callee: 183}}},                                            // 3131 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3131}, {Kind: Step, Target: 3133}}},                             // 3132 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3135}}},                                                         // 3133 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3136, Callee: 201}}},                                            // 3134 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3134}, {Kind: Step, Target: 3136}}},                             // 3135 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3136 wasmRoute
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3138, Set: 30}}},                                              // 3137 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3139, Callee: 412}}},                                            // 3138 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3141, Callee: 188}}},                                            // 3139 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3142, Callee: 196}}},                                            // 3140 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3140}, {Kind: Step, Target: 3142}}},                             // 3141 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3144}}},                                                         // 3142 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3145, Callee: 201}}},                                            // 3143 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3143}, {Kind: Step, Target: 3145}}},                             // 3144 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3145 addedRoute
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3147, Set: 30}}},                                              // 3146 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3148, Callee: 412}}},                                            // 3147 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3150, Callee: 188}}},                                            // 3148 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3151, Callee: 207}}},                                            // 3149 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3149}, {Kind: Step, Target: 3151}}},                             // 3150 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3153}}},                                                         // 3151 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3154, Callee: 196}}},                                            // 3152 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3152}, {Kind: Step, Target: 3154}}},                             // 3153 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3156}}},                                                         // 3154 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3157, Callee: 201}}},                                            // 3155 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3155}, {Kind: Step, Target: 3157}}},                             // 3156 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 3157 addedEntryRoute
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3159, Set: 30}}},                                              // 3158 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3160, Callee: 412}}},                                            // 3159 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3162, Callee: 191}}},                                            // 3160 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3163, Callee: 183}}},                                            // 3161 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3161}, {Kind: Step, Target: 3163}}},                             // 3162 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3165}}},                                                         // 3163 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3166, Callee: 196}}},                                            // 3164 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3164}, {Kind: Step, Target: 3166}}},                             // 3165 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3168}}},                                                         // 3166 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3169, Callee: 201}}},                                            // 3167 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3167}, {Kind: Step, Target: 3169}}},                             // 3168 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3169 addedSetRoute
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3171, Set: 182}}},                                             // 3170 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3172, Callee: 397}}},                                            // 3171 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3173, Set: 32}}},                                              // 3172 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3175, Callee: 179}}},                                            // 3173 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3176, Callee: 182}}},                                            // 3174 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3174}, {Kind: Step, Target: 3176}}},                             // 3175 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3180}}},                                                         // 3176 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3179, Callee: 185}}},                                            // 3177 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3177}}},                                                         // 3178 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3182}}},                                                         // 3179 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3178}, {Kind: Step, Target: 3181}}},                             // 3180 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3184}}},                                                         // 3181 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3180}}},                                                         // 3182 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3185, Callee: 206}}},                                            // 3183 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3183}}},                                                         // 3184 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3186}}},                                                         // 3185 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3184}, {Kind: Step, Target: 3187}}},                             // 3186 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3187 createReingestor
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3189, Set: 182}}},                                             // 3188 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3190, Callee: 414}}},                                            // 3189 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3195, Callee: 217}}},                                            // 3190 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3192, Set: 43}}},                                              // 3191 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3194, Callee: 217}}},                                            // 3192 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3191}}},                                                         // 3193 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3197}}},                                                         // 3194 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3193}, {Kind: Step, Target: 3196}}},                             // 3195 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3196 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3195}}},                                                         // 3197 alterReingestor
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3203, Callee: 218}}},                                            // 3198 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3200, Set: 298}}},                                             // 3199 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3201, Set: 299}}},                                             // 3200 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3203, Callee: 213}}},                                            // 3201 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3198}, {Kind: Step, Target: 3199}}},                             // 3202 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3203 reingestorOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3233, Callee: 219}}},                                            // 3204 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3206, Set: 16}}},                                              // 3205 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3207, Set: 272}}},                                             // 3206 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3233, Callee: 183}}},                                            // 3207 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3209, Set: 54}}},                                              // 3208 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3210, Set: 272}}},                                             // 3209 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3233, Set: 201}}},                                             // 3210 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3212, Set: 52}}},                                              // 3211 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3213, Set: 137}}},                                             // 3212 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3214, Set: 138}}},                                             // 3213 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3215, Callee: 412}}},                                            // 3214 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3216, Callee: 186}}},                                            // 3215 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3233}}},                                                         // 3216 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3218, Set: 54}}},                                              // 3217 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3219, Set: 137}}},                                             // 3218 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3220, Set: 138}}},                                             // 3219 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3233, Callee: 412}}},                                            // 3220 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3222, Set: 2}}},                                               // 3221 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3223, Set: 137}}},                                             // 3222 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3224, Set: 138}}},                                             // 3223 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3225, Callee: 412}}},                                            // 3224 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3226, Set: 16}}},                                              // 3225 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3227, Callee: 186}}},                                            // 3226 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3233}}},                                                         // 3227 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 54}}},                                              // 3228 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3230, Set: 299}}},                                             // 3229 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3231, Set: 30}}},                                              // 3230 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3233, Callee: 412}}},                                            // 3231 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3204}, {Kind: Step, Target: 3205}, {Kind: Step, Target: 3208}, {Kind: Step, Target: 3211}, {Kind: Step, Target: 3217}, {Kind: Step, Target: 3221}, {Kind: Step, Target: 3228}}}, // 3232 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                              // 3233 nodeOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3235, Set: 52}}},                  // 3234 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3236, Set: 32}}},                  // 3235 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3238, Callee: 412}}},                // 3236 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3239, Callee: 183}}},                // 3237 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3237}, {Kind: Step, Target: 3239}}}, // 3238 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3259}}},                             // 3239 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3241, Set: 54}}},                  // 3240 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3242, Set: 32}}},                  // 3241 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3259, Callee: 412}}},                // 3242 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3244, Set: 2}}},                   // 3243 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3245, Set: 32}}},                  // 3244 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3250, Callee: 412}}},                // 3245 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3247, Set: 16}}},                  // 3246 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3251, Callee: 183}}},                // 3247 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3249, Set: 54}}},                  // 3248 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3251, Set: 201}}},                 // 3249 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3246}, {Kind: Step, Target: 3248}}}, // 3250 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3259}}},                             // 3251 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3253, Set: 16}}},                  // 3252 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3259, Callee: 181}}},                // 3253 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3255, Set: 54}}},                  // 3254 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3259, Set: 270}}},                 // 3255 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3257, Set: 16}}},                  // 3256 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3259, Callee: 162}}},                // 3257 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3234}, {Kind: Step, Target: 3240}, {Kind: Step, Target: 3243}, {Kind: Step, Target: 3252}, {Kind: Step, Target: 3254}, {Kind: Step, Target: 3256}}}, // 3258 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3259 inputOperation
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3261, Set: 178}}},                                             // 3260 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3262, Callee: 397}}},                                            // 3261 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3263, Set: 32}}},                                              // 3262 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3265, Callee: 179}}},                                            // 3263 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3266, Callee: 182}}},                                            // 3264 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3264}, {Kind: Step, Target: 3266}}},                             // 3265 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3269}}},                                                         // 3266 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3270, Callee: 221}}},                                            // 3267 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3270, Callee: 223}}},                                            // 3268 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3267}, {Kind: Step, Target: 3268}, {Kind: Step, Target: 3270}}}, // 3269 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3272}}},                                                         // 3270 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3273, Callee: 184}}},                                            // 3271 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3271}, {Kind: Step, Target: 3273}}},                             // 3272 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3277}}},                                                         // 3273 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3276, Callee: 185}}},                                            // 3274 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3274}}},                                                         // 3275 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3279}}},                                                         // 3276 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3275}, {Kind: Step, Target: 3278}}},                             // 3277 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3281}}},                                                         // 3278 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3277}}},                                                         // 3279 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3282, Callee: 204}}},                                            // 3280 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3280}}},                                                         // 3281 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3283}}},                                                         // 3282 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3281}, {Kind: Step, Target: 3284}}},                             // 3283 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3284 createJunction
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3286, Set: 300}}},                                             // 3285 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3291, Callee: 222}}},                                            // 3286 unnest
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3288, Set: 43}}},                                              // 3287 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 222}}},                                            // 3288 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3287}}},                                                         // 3289 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3293}}},                                                         // 3290 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3289}, {Kind: Step, Target: 3292}}},                             // 3291 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3292 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3291}}},                                                         // 3293 unnest
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3297, Callee: 400}}},                                            // 3294 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3296, Set: 90}}},                                              // 3295 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3298, Callee: 399}}},                                            // 3296 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3295}, {Kind: Step, Target: 3298}}},                             // 3297 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3298 unnestedList
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3300, Set: 301}}},                                             // 3299 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3301, Set: 140}}},                                             // 3300 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3306, Callee: 224}}},                                            // 3301 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3303, Set: 43}}},                                              // 3302 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3305, Callee: 224}}},                                            // 3303 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3302}}},                                                         // 3304 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3308}}},                                                         // 3305 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3304}, {Kind: Step, Target: 3307}}},                             // 3306 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3311}}},                                                         // 3307 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3306}}},                                                         // 3308 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3310, Set: 302}}},                                             // 3309 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3312, Callee: 163}}},                                            // 3310 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3309}, {Kind: Step, Target: 3312}}},                             // 3311 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3316}}},                                                         // 3312 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3314, Set: 302}}},                                             // 3313 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3316, Callee: 163}}},                                            // 3314 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3299}, {Kind: Step, Target: 3313}}},                             // 3315 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3316 selection
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3319, Callee: 139}}},                                            // 3317 sortKey
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3320, Set: 303}}},                                             // 3318 sortKey
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3318}, {Kind: Step, Target: 3320}}},                             // 3319 sortKey
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3320 sortKey
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3322, Set: 179}}},                                             // 3321 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3323, Callee: 397}}},                                            // 3322 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3324, Set: 32}}},                                              // 3323 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3326, Callee: 179}}},                                            // 3324 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3327, Callee: 182}}},                                            // 3325 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3325}, {Kind: Step, Target: 3327}}},                             // 3326 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3328}}},                                                         // 3327 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3329, Callee: 226}}},                                            // 3328 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3331, Callee: 227}}},                                            // 3329 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3332, Callee: 184}}},                                            // 3330 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3330}, {Kind: Step, Target: 3332}}},                             // 3331 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3336}}},                                                         // 3332 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3335, Callee: 185}}},                                            // 3333 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3333}}},                                                         // 3334 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3338}}},                                                         // 3335 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3334}, {Kind: Step, Target: 3337}}},                             // 3336 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3340}}},                                                         // 3337 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3336}}},                                                         // 3338 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3341, Callee: 204}}},                                            // 3339 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3339}}},                                                         // 3340 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3342}}},                                                         // 3341 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3340}, {Kind: Step, Target: 3343}}},                             // 3342 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3343 createDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3345, Set: 304}}},                                             // 3344 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3346, Set: 34}}},                                              // 3345 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3351, Callee: 139}}},                                            // 3346 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3348, Set: 43}}},                                              // 3347 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3350, Callee: 139}}},                                            // 3348 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3347}}},                                                         // 3349 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3353}}},                                                         // 3350 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3349}, {Kind: Step, Target: 3352}}},                             // 3351 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3352 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3351}}},                                                         // 3353 deduplicateOn
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3355, Set: 87}}},                                              // 3354 maxTime
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3356, Set: 23}}},                                              // 3355 maxTime
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3357, Callee: 165}}},                                            // 3356 maxTime
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3357 maxTime
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3359, Set: 183}}},                                             // 3358 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3360, Callee: 397}}},                                            // 3359 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3361, Set: 32}}},                                              // 3360 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3363, Callee: 179}}},                                            // 3361 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 182}}},                                            // 3362 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3362}, {Kind: Step, Target: 3364}}},                             // 3363 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3365}}},                                                         // 3364 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3366, Callee: 229}}},                                            // 3365 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3368, Callee: 227}}},                                            // 3366 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3369, Callee: 184}}},                                            // 3367 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3367}, {Kind: Step, Target: 3369}}},                             // 3368 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3373}}},                                                         // 3369 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3372, Callee: 185}}},                                            // 3370 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3370}}},                                                         // 3371 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3375}}},                                                         // 3372 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3371}, {Kind: Step, Target: 3374}}},                             // 3373 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3377}}},                                                         // 3374 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3373}}},                                                         // 3375 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3378, Callee: 204}}},                                            // 3376 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3376}}},                                                         // 3377 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3379}}},                                                         // 3378 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3377}, {Kind: Step, Target: 3380}}},                             // 3379 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3380 createReorderer
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3382, Set: 140}}},                                             // 3381 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3387, Callee: 139}}},                                            // 3382 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3384, Set: 43}}},                                              // 3383 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3386, Callee: 139}}},                                            // 3384 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3383}}},                                                         // 3385 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3389}}},                                                         // 3386 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3385}, {Kind: Step, Target: 3388}}},                             // 3387 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3388 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3387}}},                                                         // 3389 orderBy
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3397, Callee: 218}}},                                            // 3390 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3392, Set: 16}}},                                              // 3391 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3397, Callee: 184}}},                                            // 3392 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3394, Set: 298}}},                                             // 3393 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3395, Set: 299}}},                                             // 3394 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3397, Callee: 212}}},                                            // 3395 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3390}, {Kind: Step, Target: 3391}, {Kind: Step, Target: 3393}}}, // 3396 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3397 processorOperation
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3399, Set: 178}}},                                             // 3398 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 415}}},                                            // 3399 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3405, Callee: 230}}},                                            // 3400 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3402, Set: 43}}},                                              // 3401 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3404, Callee: 230}}},                                            // 3402 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3401}}},                                                         // 3403 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3407}}},                                                         // 3404 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3403}, {Kind: Step, Target: 3406}}},                             // 3405 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3406 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3405}}},                                                         // 3407 alterJunction
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3409, Set: 179}}},                                             // 3408 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3410, Callee: 416}}},                                            // 3409 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3415, Callee: 233}}},                                            // 3410 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3412, Set: 43}}},                                              // 3411 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3414, Callee: 233}}},                                            // 3412 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3411}}},                                                         // 3413 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3417}}},                                                         // 3414 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3413}, {Kind: Step, Target: 3416}}},                             // 3415 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3416 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3415}}},                                                         // 3417 alterDeduplicator
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3424, Callee: 230}}},                                            // 3418 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3420, Set: 16}}},                                              // 3419 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3424, Callee: 226}}},                                            // 3420 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3422, Set: 16}}},                                              // 3421 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3424, Callee: 227}}},                                            // 3422 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3418}, {Kind: Step, Target: 3419}, {Kind: Step, Target: 3421}}}, // 3423 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3424 deduplicatorOperation
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3426, Set: 183}}},                                             // 3425 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3427, Callee: 417}}},                                            // 3426 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3432, Callee: 235}}},                                            // 3427 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3429, Set: 43}}},                                              // 3428 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3431, Callee: 235}}},                                            // 3429 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3428}}},                                                         // 3430 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3434}}},                                                         // 3431 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3430}, {Kind: Step, Target: 3433}}},                             // 3432 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3433 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3432}}},                                                         // 3434 alterReorderer
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 230}}},                                            // 3435 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3437, Set: 16}}},                                              // 3436 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 229}}},                                            // 3437 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3439, Set: 16}}},                                              // 3438 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 227}}},                                            // 3439 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3435}, {Kind: Step, Target: 3436}, {Kind: Step, Target: 3438}}}, // 3440 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3441 reordererOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 180}}},                                             // 3442 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3444, Set: 105}}},                                             // 3443 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3445, Callee: 397}}},                                            // 3444 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3446, Set: 32}}},                                              // 3445 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3448, Callee: 179}}},                                            // 3446 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3449, Callee: 182}}},                                            // 3447 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3447}, {Kind: Step, Target: 3449}}},                             // 3448 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3450}}},                                                         // 3449 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3452, Callee: 237}}},                                            // 3450 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3453, Callee: 184}}},                                            // 3451 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3451}, {Kind: Step, Target: 3453}}},                             // 3452 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3457}}},                                                         // 3453 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3456, Callee: 185}}},                                            // 3454 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3454}}},                                                         // 3455 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3459}}},                                                         // 3456 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3455}, {Kind: Step, Target: 3458}}},                             // 3457 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3461}}},                                                         // 3458 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3457}}},                                                         // 3459 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3462, Callee: 210}}},                                            // 3460 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3460}}},                                                         // 3461 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3463}}},                                                         // 3462 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3461}, {Kind: Step, Target: 3464}}},                             // 3463 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3464 createWindow
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3475, Set: 305}}},                                             // 3465 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3476, Set: 279}}},                                             // 3466 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3476, Callee: 238}}},                                            // 3467 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3470, Callee: 253}}},                                            // 3468 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3471, Callee: 239}}},                                            // 3469 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3469}, {Kind: Step, Target: 3471}}},                             // 3470 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3473}}},                                                         // 3471 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3474, Callee: 240}}},                                            // 3472 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3472}, {Kind: Step, Target: 3474}}},                             // 3473 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3476}}},                                                         // 3474 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3466}, {Kind: Step, Target: 3467}, {Kind: Step, Target: 3468}}}, // 3475 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3479}}},                                                         // 3476 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3479, Callee: 243}}},                                            // 3477 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3465}, {Kind: Step, Target: 3477}}},                             // 3478 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3481}}},                                                         // 3479 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3482, Callee: 245}}},                                            // 3480 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3480}, {Kind: Step, Target: 3482}}},                             // 3481 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3484}}},                                                         // 3482 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3485, Callee: 247}}},                                            // 3483 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3483}, {Kind: Step, Target: 3485}}},                             // 3484 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3487}}},                                                         // 3485 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3488, Callee: 248}}},                                            // 3486 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3486}, {Kind: Step, Target: 3488}}},                             // 3487 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3490}}},                                                         // 3488 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3491, Callee: 250}}},                                            // 3489 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3489}, {Kind: Step, Target: 3491}}},                             // 3490 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3491 windowExtent
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3495, Set: 306}}},                                             // 3492 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3494, Set: 39}}},                                              // 3493 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3496, Set: 18}}},                                              // 3494 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3493}, {Kind: Step, Target: 3496}}},                             // 3495 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3500}}},                                                         // 3496 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3501, Callee: 242}}},                                            // 3497 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3499, Set: 307}}},                                             // 3498 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3501, Set: 279}}},                                             // 3499 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3497}, {Kind: Step, Target: 3498}, {Kind: Step, Target: 3501}}}, // 3500 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3501 windowCalendar
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3503, Set: 308}}},                                             // 3502 windowStep
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3504, Callee: 253}}},                                            // 3503 windowStep
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3504 windowStep
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3507, Set: 309}}},                                             // 3505 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3508, Callee: 241}}},                                            // 3506 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3506}, {Kind: Step, Target: 3508}}},                             // 3507 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3512}}},                                                         // 3508 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3513, Callee: 242}}},                                            // 3509 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3511, Set: 307}}},                                             // 3510 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3513, Set: 279}}},                                             // 3511 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3509}, {Kind: Step, Target: 3510}, {Kind: Step, Target: 3513}}}, // 3512 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3513 windowAlignment
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3515, Set: 310}}},                                             // 3514 windowOffset
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3516, Callee: 165}}},                                            // 3515 windowOffset
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3516 windowOffset
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3518, Set: 307}}},                                             // 3517 windowLateness
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3519, Callee: 165}}},                                            // 3518 windowLateness
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3519 windowLateness
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 311}}},                                             // 3520 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3523, Callee: 165}}},                                            // 3521 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3524, Callee: 244}}},                                            // 3522 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3522}, {Kind: Step, Target: 3524}}},                             // 3523 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3526}}},                                                         // 3524 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3527, Callee: 242}}},                                            // 3525 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3525}, {Kind: Step, Target: 3527}}},                             // 3526 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3527 windowSession
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3529, Set: 305}}},                                             // 3528 sessionWidth
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3530, Callee: 255}}},                                            // 3529 sessionWidth
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3530 sessionWidth
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3532, Set: 265}}},                                             // 3531 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3533, Set: 140}}},                                             // 3532 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3538, Callee: 400}}},                                            // 3533 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3535, Set: 43}}},                                              // 3534 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3537, Callee: 400}}},                                            // 3535 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3534}}},                                                         // 3536 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3540}}},                                                         // 3537 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3536}, {Kind: Step, Target: 3539}}},                             // 3538 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3542}}},                                                         // 3539 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3538}}},                                                         // 3540 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3543, Callee: 246}}},                                            // 3541 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3541}, {Kind: Step, Target: 3543}}},                             // 3542 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3543 latestBy
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3545, Set: 176}}},                                             // 3544 deleteWhen
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3546, Set: 254}}},                                             // 3545 deleteWhen
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3547, Callee: 139}}},                                            // 3546 deleteWhen
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3547 deleteWhen
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3549, Set: 312}}},                                             // 3548 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3550, Set: 140}}},                                             // 3549 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3555, Callee: 400}}},                                            // 3550 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 43}}},                                              // 3551 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3554, Callee: 400}}},                                            // 3552 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3551}}},                                                         // 3553 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3557}}},                                                         // 3554 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3553}, {Kind: Step, Target: 3556}}},                             // 3555 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3556 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3555}}},                                                         // 3557 groupBy
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3559, Set: 313}}},                                             // 3558 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3560, Set: 285}}},                                             // 3559 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3562, Callee: 165}}},                                            // 3560 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3563, Callee: 249}}},                                            // 3561 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3561}, {Kind: Step, Target: 3563}}},                             // 3562 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3563 emitEach
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3565, Set: 130}}},                                             // 3564 groupTtl
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3566, Callee: 165}}},                                            // 3565 groupTtl
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3566 groupTtl
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3568, Set: 141}}},                                             // 3567 timestampAtEnd
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3569, Set: 21}}},                                              // 3568 timestampAtEnd
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3570, Set: 252}}},                                             // 3569 timestampAtEnd
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3570 timestampAtEnd
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3572, Set: 301}}},                                             // 3571 ranking
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3573, Set: 140}}},                                             // 3572 ranking
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3578, Callee: 252}}},                                            // 3573 ranking
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3575, Set: 43}}},                                              // 3574 ranking
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3577, Callee: 252}}},                                            // 3575 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3574}}},                                                         // 3576 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3580}}},                                                         // 3577 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3576}, {Kind: Step, Target: 3579}}},                             // 3578 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3583}}},                                                         // 3579 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3578}}},                                                         // 3580 ranking
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3582, Set: 302}}},                                             // 3581 ranking
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3584, Callee: 163}}},                                            // 3582 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3581}, {Kind: Step, Target: 3584}}},                             // 3583 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3588}}},                                                         // 3584 ranking
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3586, Set: 162}}},                                             // 3585 ranking
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3587, Set: 90}}},                                              // 3586 ranking
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 399}}},                                            // 3587 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3585}, {Kind: Step, Target: 3589}}},                             // 3588 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3589 ranking
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3592, Callee: 139}}},                                            // 3590 rankingKey
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3593, Set: 303}}},                                             // 3591 rankingKey
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3591}, {Kind: Step, Target: 3593}}},                             // 3592 rankingKey
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3593 rankingKey
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3596, Callee: 254}}},                                            // 3594 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3597, Callee: 255}}},                                            // 3595 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3595}, {Kind: Step, Target: 3597}}},                             // 3596 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3603}}},                                                         // 3597 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3600, Callee: 255}}},                                            // 3598 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3601, Callee: 254}}},                                            // 3599 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3599}, {Kind: Step, Target: 3601}}},                             // 3600 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3603}}},                                                         // 3601 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3594}, {Kind: Step, Target: 3598}}},                             // 3602 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3603 windowBounds
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3605, Callee: 164}}},                                            // 3604 messageBound
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3606, Set: 314}}},                                             // 3605 messageBound
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3606 messageBound
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3609, Callee: 165}}},                                            // 3607 durationBound
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3610, Set: 315}}},                                             // 3608 durationBound
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3608}, {Kind: Step, Target: 3610}}},                             // 3609 durationBound
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3610 durationBound
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3612, Set: 184}}},                                             // 3611 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3613, Callee: 397}}},                                            // 3612 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3614, Set: 316}}},                                             // 3613 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3615, Set: 32}}},                                              // 3614 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3616, Callee: 179}}},                                            // 3615 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3617, Set: 317}}},                                             // 3616 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3618, Set: 32}}},                                              // 3617 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3619, Callee: 179}}},                                            // 3618 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3620, Set: 318}}},                                             // 3619 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3621, Callee: 183}}},                                            // 3620 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3622, Set: 319}}},                                             // 3621 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3623, Set: 320}}},                                             // 3622 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 227}}},                                            // 3623 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3625, Set: 34}}},                                              // 3624 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3626, Set: 321}}},                                             // 3625 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3627, Set: 120}}},                                             // 3626 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3628, Callee: 257}}},                                            // 3627 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3629, Set: 43}}},                                              // 3628 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3631, Callee: 257}}},                                            // 3629 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3632, Callee: 184}}},                                            // 3630 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3630}, {Kind: Step, Target: 3632}}},                             // 3631 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3636}}},                                                         // 3632 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3635, Callee: 185}}},                                            // 3633 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3633}}},                                                         // 3634 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3638}}},                                                         // 3635 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3634}, {Kind: Step, Target: 3637}}},                             // 3636 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3640}}},                                                         // 3637 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3636}}},                                                         // 3638 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3641, Callee: 209}}},                                            // 3639 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3639}}},                                                         // 3640 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3642}}},                                                         // 3641 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3640}, {Kind: Step, Target: 3643}}},                             // 3642 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3643 createCorrelator
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3649, Set: 54}}},                                              // 3644 timeoutAction
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3646, Set: 125}}},                                             // 3645 timeoutAction
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3647, Set: 30}}},                                              // 3646 timeoutAction
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3649, Callee: 412}}},                                            // 3647 timeoutAction
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3644}, {Kind: Step, Target: 3645}}},                             // 3648 timeoutAction
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3649 timeoutAction
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3651, Set: 185}}},                                             // 3650 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3652, Callee: 397}}},                                            // 3651 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3653, Set: 32}}},                                              // 3652 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3654, Callee: 179}}},                                            // 3653 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3665, Set: 6}}},                                               // 3654 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3656, Callee: 179}}},                                            // 3655 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3657, Set: 34}}},                                              // 3656 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3658, Callee: 139}}},                                            // 3657 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3659, Callee: 259}}},                                            // 3658 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3666}}},                                                         // 3659 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3661, Callee: 262}}},                                            // 3660 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3663, Callee: 287}}},                                            // 3661 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3664, Callee: 268}}},                                            // 3662 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3662}, {Kind: Step, Target: 3664}}},                             // 3663 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3666}}},                                                         // 3664 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3655}, {Kind: Step, Target: 3660}}},                             // 3665 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3667}}},                                                         // 3666 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3668, Set: 34}}},                                              // 3667 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3671, Set: 322}}},                                             // 3668 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3672, Set: 243}}},                                             // 3669 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3672, Callee: 257}}},                                            // 3670 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3669}, {Kind: Step, Target: 3670}}},                             // 3671 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3674}}},                                                         // 3672 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3675, Callee: 184}}},                                            // 3673 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3673}, {Kind: Step, Target: 3675}}},                             // 3674 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3677}}},                                                         // 3675 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3678, Callee: 204}}},                                            // 3676 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3676}}},                                                         // 3677 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3679}}},                                                         // 3678 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3677}, {Kind: Step, Target: 3680}}},                             // 3679 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3680 createJoin
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3720, Set: 319}}},                                             // 3681 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3684, Set: 265}}},                                             // 3682 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 260}}},                                            // 3683 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3683}, {Kind: Step, Target: 3685}}},                             // 3684 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3694}}},                                                         // 3685 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3688, Set: 323}}},                                             // 3686 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3689, Callee: 242}}},                                            // 3687 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3687}, {Kind: Step, Target: 3689}}},                             // 3688 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3691}}},                                                         // 3689 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3692, Callee: 261}}},                                            // 3690 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3690}, {Kind: Step, Target: 3692}}},                             // 3691 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3694}}},                                                         // 3692 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3682}, {Kind: Step, Target: 3686}}},                             // 3693 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3696}}},                                                         // 3694 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3697, Callee: 246}}},                                            // 3695 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3695}, {Kind: Step, Target: 3697}}},                             // 3696 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3699}}},                                                         // 3697 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3700, Callee: 249}}},                                            // 3698 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3698}, {Kind: Step, Target: 3700}}},                             // 3699 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3721}}},                                                         // 3700 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3712, Set: 324}}},                                             // 3701 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3710, Callee: 165}}},                                            // 3702 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3707, Set: 325}}},                                             // 3703 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3705, Callee: 165}}},                                            // 3704 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3706, Set: 326}}},                                             // 3705 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3708}}},                                                         // 3706 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3704}, {Kind: Step, Target: 3708}}},                             // 3707 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3711}}},                                                         // 3708 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3711, Set: 326}}},                                             // 3709 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3703}, {Kind: Step, Target: 3709}}},                             // 3710 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3713}}},                                                         // 3711 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3702}, {Kind: Step, Target: 3713}}},                             // 3712 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3715}}},                                                         // 3713 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3716, Callee: 242}}},                                            // 3714 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3714}, {Kind: Step, Target: 3716}}},                             // 3715 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3718}}},                                                         // 3716 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 261}}},                                            // 3717 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3717}, {Kind: Step, Target: 3719}}},                             // 3718 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3721}}},                                                         // 3719 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3693}, {Kind: Step, Target: 3701}}},                             // 3720 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3721 joinMatch
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3723, Set: 87}}},                                              // 3722 maxLag
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3724, Set: 327}}},                                             // 3723 maxLag
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3725, Callee: 165}}},                                            // 3724 maxLag
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3725 maxLag
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3727, Set: 328}}},                                             // 3726 idle
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3728, Callee: 165}}},                                            // 3727 idle
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3728 idle
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3733, Callee: 263}}},                                            // 3729 lookupTarget
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3733, Callee: 264}}},                                            // 3730 lookupTarget
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3733, Callee: 265}}},                                            // 3731 lookupTarget
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3729}, {Kind: Step, Target: 3730}, {Kind: Step, Target: 3731}}}, // 3732 lookupTarget
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3733 lookupTarget
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3735, Set: 157}}},                                             // 3734 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3736, Callee: 407}}},                                            // 3735 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3737, Set: 329}}},                                             // 3736 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3738, Callee: 169}}},                                            // 3737 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3739, Set: 164}}},                                             // 3738 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3740, Set: 268}}},                                             // 3739 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3745, Callee: 379}}},                                            // 3740 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3742, Set: 43}}},                                              // 3741 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3744, Callee: 379}}},                                            // 3742 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3741}}},                                                         // 3743 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3747}}},                                                         // 3744 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3743}, {Kind: Step, Target: 3746}}},                             // 3745 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3749}}},                                                         // 3746 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3745}}},                                                         // 3747 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3750, Set: 43}}},                                              // 3748 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3748}, {Kind: Step, Target: 3750}}},                             // 3749 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3751}}},                                                         // 3750 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3752, Set: 269}}},                                             // 3751 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3752 postgresLookup
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3754, Set: 148}}},                                             // 3753 redisLookup
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 407}}},                                            // 3754 redisLookup
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3756, Set: 330}}},                                             // 3755 redisLookup
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3757, Callee: 139}}},                                            // 3756 redisLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3757 redisLookup
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3759, Set: 111}}},                                             // 3758 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3761, Callee: 407}}},                                            // 3759 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3762, Callee: 384}}},                                            // 3760 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3760}, {Kind: Step, Target: 3762}}},                             // 3761 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3763}}},                                                         // 3762 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3764, Set: 64}}},                                              // 3763 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3766, Callee: 139}}},                                            // 3764 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3767, Callee: 266}}},                                            // 3765 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3765}, {Kind: Step, Target: 3767}}},                             // 3766 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3769}}},                                                         // 3767 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3770, Callee: 267}}},                                            // 3768 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3768}, {Kind: Step, Target: 3770}}},                             // 3769 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3770 httpLookup
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3772, Set: 331}}},                                             // 3771 requestBody
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3773, Callee: 139}}},                                            // 3772 requestBody
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                          // 3773 requestBody
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3775, Set: 291}}},                                             // 3774 requestLimit
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3776, Set: 87}}},                                              // 3775 requestLimit
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3777, Callee: 163}}},                                            // 3776 requestLimit
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                          // 3777 requestLimit
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3779, Set: 332}}},                                             // 3778 cache
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3780, Callee: 165}}},                                            // 3779 cache
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3780 cache
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3782, Set: 103}}},                                             // 3781 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3783, Callee: 397}}},                                            // 3782 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3784, Set: 32}}},                                              // 3783 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3786, Callee: 179}}},                                            // 3784 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3787, Callee: 182}}},                                            // 3785 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3785}, {Kind: Step, Target: 3787}}},                             // 3786 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3788}}},                                                         // 3787 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3789, Set: 74}}},                                              // 3788 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3790, Callee: 171}}},                                            // 3789 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3791, Set: 333}}},                                             // 3790 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3792, Set: 18}}},                                              // 3791 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3793, Set: 334}}},                                             // 3792 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3794, Set: 268}}},                                             // 3793 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3799, Callee: 270}}},                                            // 3794 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3796, Set: 43}}},                                              // 3795 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3798, Callee: 270}}},                                            // 3796 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3795}}},                                                         // 3797 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3801}}},                                                         // 3798 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3797}, {Kind: Step, Target: 3800}}},                             // 3799 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3803}}},                                                         // 3800 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3799}}},                                                         // 3801 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3804, Set: 43}}},                                              // 3802 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3802}, {Kind: Step, Target: 3804}}},                             // 3803 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3805}}},                                                         // 3804 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3806, Set: 269}}},                                             // 3805 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3807, Set: 335}}},                                             // 3806 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3808, Set: 41}}},                                              // 3807 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3809, Set: 268}}},                                             // 3808 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3814, Callee: 271}}},                                            // 3809 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3811, Set: 43}}},                                              // 3810 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3813, Callee: 271}}},                                            // 3811 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3810}}},                                                         // 3812 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3816}}},                                                         // 3813 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3812}, {Kind: Step, Target: 3815}}},                             // 3814 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3818}}},                                                         // 3815 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3814}}},                                                         // 3816 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3819, Set: 43}}},                                              // 3817 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3817}, {Kind: Step, Target: 3819}}},                             // 3818 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3820}}},                                                         // 3819 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3822, Set: 269}}},                                             // 3820 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3823, Callee: 184}}},                                            // 3821 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3821}, {Kind: Step, Target: 3823}}},                             // 3822 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3827}}},                                                         // 3823 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3826, Callee: 185}}},                                            // 3824 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3824}}},                                                         // 3825 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3829}}},                                                         // 3826 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3825}, {Kind: Step, Target: 3828}}},                             // 3827 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3831}}},                                                         // 3828 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3827}}},                                                         // 3829 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3832, Callee: 204}}},                                            // 3830 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3830}}},                                                         // 3831 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3833}}},                                                         // 3832 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3831}, {Kind: Step, Target: 3834}}},                             // 3833 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                          // 3834 createInferencer
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3836, Callee: 271}}},                                            // 3835 tensorInput
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3837, Set: 202}}},                                             // 3836 tensorInput
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3838, Callee: 139}}},                                            // 3837 tensorInput
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                          // 3838 tensorInput
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3840, Set: 18}}},                                              // 3839 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3841, Set: 336}}},                                             // 3840 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3842, Set: 337}}},                                             // 3841 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3843, Set: 48}}},                                              // 3842 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3844, Set: 338}}},                                             // 3843 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3845, Set: 49}}},                                              // 3844 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3854, Set: 247}}},                                             // 3845 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3851, Callee: 272}}},                                            // 3846 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3848, Set: 43}}},                                              // 3847 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3850, Callee: 272}}},                                            // 3848 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3847}}},                                                         // 3849 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3853}}},                                                         // 3850 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3849}, {Kind: Step, Target: 3852}}},                             // 3851 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3855}}},                                                         // 3852 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3851}}},                                                         // 3853 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3846}, {Kind: Step, Target: 3855}}},                             // 3854 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3856}}},                                                         // 3855 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3857, Set: 248}}},                                             // 3856 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                          // 3857 tensorDeclaration
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3862, Callee: 35}}},                                             // 3858 tensorDimension
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3862, Set: 339}}},                                             // 3859 tensorDimension
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3862, Set: 174}}},                                             // 3860 tensorDimension
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3858}, {Kind: Step, Target: 3859}, {Kind: Step, Target: 3860}}}, // 3861 tensorDimension
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                          // 3862 tensorDimension
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3864, Set: 104}}},                                             // 3863 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3865, Set: 105}}},                                             // 3864 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3866, Callee: 397}}},                                            // 3865 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3867, Set: 32}}},                                              // 3866 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 179}}},                                            // 3867 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3870, Callee: 182}}},                                            // 3868 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3868}, {Kind: Step, Target: 3870}}},                             // 3869 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3871}}},                                                         // 3870 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3872, Set: 74}}},                                              // 3871 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3873, Callee: 171}}},                                            // 3872 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3874, Set: 333}}},                                             // 3873 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3876, Set: 18}}},                                              // 3874 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3877, Callee: 274}}},                                            // 3875 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3875}, {Kind: Step, Target: 3877}}},                             // 3876 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3879}}},                                                         // 3877 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3880, Callee: 275}}},                                            // 3878 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3878}, {Kind: Step, Target: 3880}}},                             // 3879 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3882}}},                                                         // 3880 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3883, Callee: 184}}},                                            // 3881 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3881}, {Kind: Step, Target: 3883}}},                             // 3882 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3887}}},                                                         // 3883 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3886, Callee: 185}}},                                            // 3884 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3884}}},                                                         // 3885 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3889}}},                                                         // 3886 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3885}, {Kind: Step, Target: 3888}}},                             // 3887 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3891}}},                                                         // 3888 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3887}}},                                                         // 3889 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3892, Callee: 211}}},                                            // 3890 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3890}}},                                                         // 3891 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3893}}},                                                         // 3892 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3891}, {Kind: Step, Target: 3894}}},                             // 3893 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3899}}},                                                         // 3894 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3896, Set: 34}}},                                              // 3895 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3897, Set: 340}}},                                             // 3896 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3898, Set: 138}}},                                             // 3897 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3900, Set: 341}}},                                             // 3898 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3895}, {Kind: Step, Target: 3900}}},                             // 3899 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3905}}},                                                         // 3900 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3902, Set: 34}}},                                              // 3901 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3903, Set: 342}}},                                             // 3902 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3904, Set: 292}}},                                             // 3903 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3906, Set: 296}}},                                             // 3904 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3901}, {Kind: Step, Target: 3906}}},                             // 3905 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                          // 3906 createWasm
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3908, Set: 87}}},                                              // 3907 guestFuel
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3909, Set: 88}}},                                              // 3908 guestFuel
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3910, Callee: 163}}},                                            // 3909 guestFuel
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                          // 3910 guestFuel
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3912, Set: 87}}},                                              // 3911 guestMemory
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3913, Set: 343}}},                                             // 3912 guestMemory
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3914, Callee: 167}}},                                            // 3913 guestMemory
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                          // 3914 guestMemory
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3916, Set: 341}}},                                             // 3915 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3917, Set: 104}}},                                             // 3916 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3918, Set: 105}}},                                             // 3917 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3919, Callee: 422}}},                                            // 3918 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3923, Set: 138}}},                                             // 3919 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3921, Set: 39}}},                                              // 3920 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3922, Set: 4}}},                                               // 3921 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3924, Callee: 429}}},                                            // 3922 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3920}, {Kind: Step, Target: 3924}}},                             // 3923 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3925}}},                                                         // 3924 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3942, Set: 40}}},                                              // 3925 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3943, Set: 274}}},                                             // 3926 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3928, Set: 279}}},                                             // 3927 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3943, Set: 344}}},                                             // 3928 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3930, Set: 129}}},                                             // 3929 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3931, Set: 345}}},                                             // 3930 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3932, Set: 268}}},                                             // 3931 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3937, Callee: 277}}},                                            // 3932 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3934, Set: 43}}},                                              // 3933 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3936, Callee: 277}}},                                            // 3934 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3933}}},                                                         // 3935 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3939}}},                                                         // 3936 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3935}, {Kind: Step, Target: 3938}}},                             // 3937 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3940}}},                                                         // 3938 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3937}}},                                                         // 3939 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3941, Set: 269}}},                                             // 3940 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3943}}},                                                         // 3941 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3926}, {Kind: Step, Target: 3927}, {Kind: Step, Target: 3929}}}, // 3942 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                          // 3943 resetWasm
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3945, Callee: 400}}},                                            // 3944 branchValue
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3946, Set: 202}}},                                             // 3945 branchValue
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3947, Callee: 278}}},                                            // 3946 branchValue
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                          // 3947 branchValue
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3949, Set: 346}}},                                             // 3948 signedLiteral
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3952, Callee: 279}}},                                            // 3949 signedLiteral
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3952, Callee: 170}}},                                            // 3950 signedLiteral
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3948}, {Kind: Step, Target: 3950}}},                             // 3951 signedLiteral
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                          // 3952 signedLiteral
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3954, Set: 25}}},                                              // 3953 number
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                          // 3954 number
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3956, Set: 186}}},                                             // 3955 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3957, Callee: 397}}},                                            // 3956 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3958, Set: 74}}},                                              // 3957 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3959, Set: 137}}},                                             // 3958 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3960, Set: 138}}},                                             // 3959 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3961, Callee: 412}}},                                            // 3960 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3962, Set: 285}}},                                             // 3961 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3964, Callee: 165}}},                                            // 3962 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3965, Callee: 184}}},                                            // 3963 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3963}, {Kind: Step, Target: 3965}}},                             // 3964 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3967}}},                                                         // 3965 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3968, Callee: 209}}},                                            // 3966 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3966}}},                                                         // 3967 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3969}}},                                                         // 3968 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3967}, {Kind: Step, Target: 3970}}},                             // 3969 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                          // 3970 createGenerator
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3972, Set: 186}}},                                             // 3971 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3973, Callee: 423}}},                                            // 3972 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3978, Callee: 282}}},                                            // 3973 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3975, Set: 43}}},                                              // 3974 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3977, Callee: 282}}},                                            // 3975 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3974}}},                                                         // 3976 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3980}}},                                                         // 3977 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3976}, {Kind: Step, Target: 3979}}},                             // 3978 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                          // 3979 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3978}}},                                                         // 3980 alterGenerator
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3982, Set: 16}}},                                              // 3981 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3983, Set: 137}}},                                             // 3982 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3984, Set: 138}}},                                             // 3983 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3998, Callee: 412}}},                                            // 3984 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3986, Set: 16}}},                                              // 3985 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3987, Set: 285}}},                                             // 3986 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3998, Callee: 165}}},                                            // 3987 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3989, Set: 16}}},                                              // 3988 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3998, Callee: 184}}},                                            // 3989 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3991, Set: 298}}},                                             // 3990 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3992, Set: 299}}},                                             // 3991 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3998, Callee: 214}}},                                            // 3992 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3994, Set: 54}}},                                              // 3993 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3995, Set: 299}}},                                             // 3994 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3996, Set: 30}}},                                              // 3995 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3998, Callee: 412}}},                                            // 3996 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3981}, {Kind: Step, Target: 3985}, {Kind: Step, Target: 3988}, {Kind: Step, Target: 3990}, {Kind: Step, Target: 3993}}}, // 3997 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                          // 3998 generatorOperation
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4001, Callee: 336}}},                                            // 3999 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3999}, {Kind: Step, Target: 4001}}},                             // 4000 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4002}}},                                                         // 4001 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4003, Set: 177}}},                                             // 4002 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4004, Callee: 397}}},                                            // 4003 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4005, Set: 32}}},                                              // 4004 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4007, Callee: 286}}},                                            // 4005 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4008, Callee: 291}}},                                            // 4006 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4006}, {Kind: Step, Target: 4008}}},                             // 4007 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4010}}},                                                         // 4008 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4011, Callee: 182}}},                                            // 4009 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4009}, {Kind: Step, Target: 4011}}},                             // 4010 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4013}}},                                                         // 4011 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4014, Callee: 206}}},                                            // 4012 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4012}}},                                                         // 4013 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4015}}},                                                         // 4014 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4013}, {Kind: Step, Target: 4016}}},                             // 4015 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4018}}},                                                         // 4016 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4019, Callee: 284}}},                                            // 4017 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4017}, {Kind: Step, Target: 4019}}},                             // 4018 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                          // 4019 createIngestor
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 34}}},                                              // 4020 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4022, Set: 295}}},                                             // 4021 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4026, Set: 292}}},                                             // 4022 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4027, Set: 293}}},                                             // 4023 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4027, Set: 294}}},                                             // 4024 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4027, Callee: 285}}},                                            // 4025 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4023}, {Kind: Step, Target: 4024}, {Kind: Step, Target: 4025}}}, // 4026 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                          // 4027 ingestError
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4029, Set: 125}}},                                             // 4028 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4030, Set: 30}}},                                              // 4029 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4040, Callee: 412}}},                                            // 4030 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4032, Set: 16}}},                                              // 4031 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4037, Callee: 202}}},                                            // 4032 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 4034, Set: 43}}},                                              // 4033 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4036, Callee: 202}}},                                            // 4034 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4033}}},                                                         // 4035 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4039}}},                                                         // 4036 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4035}, {Kind: Step, Target: 4038}}},                             // 4037 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4041}}},                                                         // 4038 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4037}}},                                                         // 4039 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4031}, {Kind: Step, Target: 4041}}},                             // 4040 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                          // 4041 generalRoute
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4045, Callee: 292}}},                                            // 4042 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4045, Callee: 298}}},                                            // 4043 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4042}, {Kind: Step, Target: 4043}}},                             // 4044 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4047}}},                                                         // 4045 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4048, Callee: 334}}},                                            // 4046 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4046}, {Kind: Step, Target: 4048}}},                             // 4047 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4049}}},                                                         // 4048 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4050, Callee: 287}}},                                            // 4049 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4059}}},                                                         // 4050 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4054, Callee: 321}}},                                            // 4051 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4054, Callee: 322}}},                                            // 4052 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4051}, {Kind: Step, Target: 4052}}},                             // 4053 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4056}}},                                                         // 4054 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4057, Callee: 334}}},                                            // 4055 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4055}, {Kind: Step, Target: 4057}}},                             // 4056 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4059}}},                                                         // 4057 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4044}, {Kind: Step, Target: 4053}}},                             // 4058 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                          // 4059 ingestOrigin
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4096, Set: 347}}},                                             // 4060 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4062, Set: 74}}},                                              // 4061 decoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4097, Callee: 405}}},                                            // 4062 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4065, Set: 69}}},                                              // 4063 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4066, Set: 348}}},                                             // 4064 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4064}, {Kind: Step, Target: 4066}}},                             // 4065 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4067}}},                                                         // 4066 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4068, Set: 42}}},                                              // 4067 decoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4073, Callee: 288}}},                                            // 4068 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4070, Set: 43}}},                                              // 4069 decoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4072, Callee: 288}}},                                            // 4070 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4069}}},                                                         // 4071 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4075}}},                                                         // 4072 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4071}, {Kind: Step, Target: 4074}}},                             // 4073 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4077}}},                                                         // 4074 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4073}}},                                                         // 4075 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4078, Set: 43}}},                                              // 4076 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4076}, {Kind: Step, Target: 4078}}},                             // 4077 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4079}}},                                                         // 4078 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4080, Set: 44}}},                                              // 4079 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4097}}},                                                         // 4080 decoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4082, Callee: 58}}},                                             // 4081 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4083, Set: 42}}},                                              // 4082 decoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4088, Callee: 289}}},                                            // 4083 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4085, Set: 43}}},                                              // 4084 decoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4087, Callee: 289}}},                                            // 4085 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4084}}},                                                         // 4086 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4090}}},                                                         // 4087 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4086}, {Kind: Step, Target: 4089}}},                             // 4088 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4092}}},                                                         // 4089 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4088}}},                                                         // 4090 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4093, Set: 43}}},                                              // 4091 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4091}, {Kind: Step, Target: 4093}}},                             // 4092 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4094}}},                                                         // 4093 decoding
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 4095, Set: 44}}},                                              // 4094 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4097}}},                                                         // 4095 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4061}, {Kind: Step, Target: 4063}, {Kind: Step, Target: 4081}}}, // 4096 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                          // 4097 decoding
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4099, Callee: 399}}},                                            // 4098 placedField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4103, Callee: 33}}},                                             // 4099 placedField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4102, Callee: 290}}},                                            // 4100 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4100}}},                                                         // 4101 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4105}}},                                                         // 4102 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4101}, {Kind: Step, Target: 4104}}},                             // 4103 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4113}}},                                                         // 4104 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4103}}},                                                         // 4105 placedField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4110, Callee: 41}}},                                             // 4106 placedField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4109, Callee: 290}}},                                            // 4107 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4107}}},                                                         // 4108 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4112}}},                                                         // 4109 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4108}, {Kind: Step, Target: 4111}}},                             // 4110 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4114}}},                                                         // 4111 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4110}}},                                                         // 4112 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4106}, {Kind: Step, Target: 4114}}},                             // 4113 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                          // 4114 placedField
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4116, Callee: 399}}},                                            // 4115 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4120, Callee: 33}}},                                             // 4116 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 290}}},                                            // 4117 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4117}}},                                                         // 4118 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4122}}},                                                         // 4119 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4118}, {Kind: Step, Target: 4121}}},                             // 4120 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                          // 4121 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4120}}},                                                         // 4122 decodedField
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4128, Set: 45}}},                                              // 4123 fieldOption
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4128, Set: 46}}},                                              // 4124 fieldOption
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4126, Set: 90}}},                                              // 4125 fieldOption
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4128, Callee: 65}}},                                             // 4126 fieldOption
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4123}, {Kind: Step, Target: 4124}, {Kind: Step, Target: 4125}}}, // 4127 fieldOption
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                          // 4128 fieldOption
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4137, Set: 141}}},                                             // 4129 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 22}}},                                              // 4130 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4134, Set: 21}}},                                              // 4131 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4133, Set: 349}}},                                             // 4132 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 4135, Set: 255}}},                                             // 4133 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4132}, {Kind: Step, Target: 4135}}},                             // 4134 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4136}}},                                                         // 4135 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4138, Callee: 400}}},                                            // 4136 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4130}, {Kind: Step, Target: 4131}}},                             // 4137 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                          // 4138 timestamp
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 293}}},                                            // 4139 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 296}}},                                            // 4140 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 297}}},                                            // 4141 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 300}}},                                            // 4142 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 303}}},                                            // 4143 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 304}}},                                            // 4144 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 305}}},                                            // 4145 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 306}}},                                            // 4146 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 307}}},                                            // 4147 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 317}}},                                            // 4148 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 318}}},                                            // 4149 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 319}}},                                            // 4150 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 320}}},                                            // 4151 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 308}}},                                            // 4152 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 309}}},                                            // 4153 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 310}}},                                            // 4154 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 311}}},                                            // 4155 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4139}, {Kind: Step, Target: 4140}, {Kind: Step, Target: 4141}, {Kind: Step, Target: 4142}, {Kind: Step, Target: 4143}, {Kind: Step, Target: 4144}, {Kind: Step, Target: 4145}, {Kind: Step, Target: 4146}, {Kind: Step, Target: 4147}, {Kind: Step, Target: 4148}, {Kind: Step, Target: 4149}, {Kind: Step, Target: 4150}, {Kind: Step, Target: 4151}, {Kind: Step, Target: 4152}, {Kind: Step, Target: 4153}, {Kind: Step, Target: 4154}, {Kind: Step, Target: 4155}}}, // 4156 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4157 ingestSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4159, Set: 142}}},                                                                         // 4158 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4160, Callee: 407}}},                                                                        // 4159 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4161, Set: 350}}},                                                                         // 4160 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4166, Callee: 169}}},                                                                        // 4161 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4163, Set: 43}}},                                                                          // 4162 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4165, Callee: 169}}},                                                                        // 4163 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4162}}},                                                                                     // 4164 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4168}}},                                                                                     // 4165 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4164}, {Kind: Step, Target: 4167}}},                                                         // 4166 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4169}}},                                                                                     // 4167 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4166}}},                                                                                     // 4168 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4170, Set: 310}}},                                                                         // 4169 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4171, Set: 140}}},                                                                         // 4170 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4173, Callee: 295}}},                                                                        // 4171 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4174, Callee: 324}}},                                                                        // 4172 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4172}, {Kind: Step, Target: 4174}}},                                                         // 4173 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4176}}},                                                                                     // 4174 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4177, Callee: 294}}},                                                                        // 4175 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4175}, {Kind: Step, Target: 4177}}},                                                         // 4176 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4180}}},                                                                                     // 4177 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4179, Set: 62}}},                                                                          // 4178 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 4181, Callee: 325}}},                                                                        // 4179 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4178}, {Kind: Step, Target: 4181}}},                                                         // 4180 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4181 kafkaSource
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4183, Set: 34}}},                                                                          // 4182 tombstoneRule
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4184, Set: 351}}},                                                                         // 4183 tombstoneRule
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4185, Set: 352}}},                                                                         // 4184 tombstoneRule
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4185 tombstoneRule
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4187, Set: 353}}},                                                                         // 4186 kafkaOffset
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4188, Set: 312}}},                                                                         // 4187 kafkaOffset
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4191, Callee: 169}}},                                                                        // 4188 kafkaOffset
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4191, Set: 4}}},                                                                           // 4189 kafkaOffset
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4186}, {Kind: Step, Target: 4189}}},                                                         // 4190 kafkaOffset
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4191 kafkaOffset
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4193, Set: 143}}},                                                                         // 4192 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4194, Callee: 407}}},                                                                        // 4193 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4195, Set: 354}}},                                                                         // 4194 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4196, Callee: 169}}},                                                                        // 4195 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4197, Set: 355}}},                                                                         // 4196 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4198, Set: 312}}},                                                                         // 4197 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4200, Callee: 169}}},                                                                        // 4198 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4201, Callee: 324}}},                                                                        // 4199 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4199}, {Kind: Step, Target: 4201}}},                                                         // 4200 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4204}}},                                                                                     // 4201 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4203, Set: 62}}},                                                                          // 4202 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4205, Callee: 332}}},                                                                        // 4203 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4202}, {Kind: Step, Target: 4205}}},                                                         // 4204 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4205 natsSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4207, Set: 110}}},                                                                         // 4206 endpointSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4210, Callee: 409}}},                                                                        // 4207 endpointSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4209, Set: 62}}},                                                                          // 4208 endpointSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4211, Callee: 299}}},                                                                        // 4209 endpointSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4208}, {Kind: Step, Target: 4211}}},                                                         // 4210 endpointSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4211 endpointSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4213, Set: 110}}},                                                                         // 4212 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4216, Callee: 77}}},                                                                         // 4213 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4215, Set: 34}}},                                                                          // 4214 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4217, Callee: 408}}},                                                                        // 4215 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4214}, {Kind: Step, Target: 4217}}},                                                         // 4216 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4219}}},                                                                                     // 4217 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4220, Callee: 74}}},                                                                         // 4218 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4218}, {Kind: Step, Target: 4220}}},                                                         // 4219 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4223}}},                                                                                     // 4220 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4222, Set: 62}}},                                                                          // 4221 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4224, Callee: 299}}},                                                                        // 4222 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4221}, {Kind: Step, Target: 4224}}},                                                         // 4223 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4224 pathSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 332}}},                                                                        // 4225 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 289}}},                                                                         // 4226 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4229, Callee: 200}}},                                                                        // 4227 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4227}, {Kind: Step, Target: 4229}}},                                                         // 4228 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4231}}},                                                                                     // 4229 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4232, Callee: 198}}},                                                                        // 4230 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4230}, {Kind: Step, Target: 4232}}},                                                         // 4231 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4234}}},                                                                                     // 4232 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4225}, {Kind: Step, Target: 4226}}},                                                         // 4233 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4234 endpointMode
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4236, Set: 111}}},                                                                         // 4235 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4237, Callee: 407}}},                                                                        // 4236 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4238, Set: 356}}},                                                                         // 4237 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4240, Callee: 165}}},                                                                        // 4238 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4241, Callee: 301}}},                                                                        // 4239 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4239}, {Kind: Step, Target: 4241}}},                                                         // 4240 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4243}}},                                                                                     // 4241 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 4244, Callee: 302}}},                                                                        // 4242 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4242}, {Kind: Step, Target: 4244}}},                                                         // 4243 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4244 httpSource
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4246, Set: 357}}},                                                                         // 4245 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4254, Set: 358}}},                                                                         // 4246 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4255, Set: 80}}},                                                                          // 4247 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4249, Set: 83}}},                                                                          // 4248 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4252, Set: 18}}},                                                                          // 4249 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4251, Set: 90}}},                                                                          // 4250 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4253, Set: 18}}},                                                                          // 4251 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4250}, {Kind: Step, Target: 4253}}},                                                         // 4252 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4255}}},                                                                                     // 4253 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4247}, {Kind: Step, Target: 4248}}},                                                         // 4254 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4255 nextPage
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4257, Set: 359}}},                                                                         // 4256 pollCursor
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4258, Set: 83}}},                                                                          // 4257 pollCursor
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4259, Set: 18}}},                                                                          // 4258 pollCursor
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4260, Set: 90}}},                                                                          // 4259 pollCursor
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4261, Set: 18}}},                                                                          // 4260 pollCursor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 4261 pollCursor
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4263, Set: 146}}},                                                                         // 4262 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4264, Callee: 407}}},                                                                        // 4263 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4265, Set: 360}}},                                                                         // 4264 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4266, Set: 18}}},                                                                          // 4265 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4267, Set: 356}}},                                                                         // 4266 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4268, Callee: 165}}},                                                                        // 4267 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 4268 prometheusSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4270, Set: 144}}},                                                                         // 4269 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4271, Callee: 407}}},                                                                        // 4270 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4272, Set: 350}}},                                                                         // 4271 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4273, Callee: 169}}},                                                                        // 4272 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4274, Set: 172}}},                                                                         // 4273 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4276, Callee: 169}}},                                                                        // 4274 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4277, Callee: 324}}},                                                                        // 4275 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4275}, {Kind: Step, Target: 4277}}},                                                         // 4276 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4280}}},                                                                                     // 4277 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4279, Set: 62}}},                                                                          // 4278 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4281, Callee: 325}}},                                                                        // 4279 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4278}, {Kind: Step, Target: 4281}}},                                                         // 4280 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 4281 pulsarSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4283, Set: 147}}},                                                                         // 4282 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4284, Callee: 407}}},                                                                        // 4283 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4285, Set: 355}}},                                                                         // 4284 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4287, Callee: 169}}},                                                                        // 4285 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4288, Callee: 324}}},                                                                        // 4286 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4286}, {Kind: Step, Target: 4288}}},                                                         // 4287 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4291}}},                                                                                     // 4288 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4290, Set: 62}}},                                                                          // 4289 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4292, Callee: 326}}},                                                                        // 4290 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4289}, {Kind: Step, Target: 4292}}},                                                         // 4291 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 4292 rabbitmqSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4294, Set: 151}}},                                                                         // 4293 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4295, Callee: 407}}},                                                                        // 4294 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4296, Set: 355}}},                                                                         // 4295 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4298, Callee: 169}}},                                                                        // 4296 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4299, Callee: 324}}},                                                                        // 4297 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4297}, {Kind: Step, Target: 4299}}},                                                         // 4298 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4302}}},                                                                                     // 4299 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4301, Set: 62}}},                                                                          // 4300 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4303, Callee: 326}}},                                                                        // 4301 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4300}, {Kind: Step, Target: 4303}}},                                                         // 4302 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 4303 sqsSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4305, Set: 148}}},                                                                         // 4304 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4306, Set: 361}}},                                                                         // 4305 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 407}}},                                                                        // 4306 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4308, Set: 362}}},                                                                         // 4307 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4311, Callee: 169}}},                                                                        // 4308 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4310, Set: 62}}},                                                                          // 4309 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4312, Callee: 332}}},                                                                        // 4310 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4309}, {Kind: Step, Target: 4312}}},                                                         // 4311 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 4312 redisSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4314, Set: 143}}},                                                                         // 4313 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4315, Set: 363}}},                                                                         // 4314 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4316, Callee: 407}}},                                                                        // 4315 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4317, Set: 364}}},                                                                         // 4316 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4318, Callee: 169}}},                                                                        // 4317 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4319, Set: 353}}},                                                                         // 4318 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4322, Callee: 169}}},                                                                        // 4319 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4321, Set: 354}}},                                                                         // 4320 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4323, Callee: 169}}},                                                                        // 4321 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4320}, {Kind: Step, Target: 4323}}},                                                         // 4322 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4325}}},                                                                                     // 4323 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4326, Callee: 324}}},                                                                        // 4324 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4324}, {Kind: Step, Target: 4326}}},                                                         // 4325 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4329}}},                                                                                     // 4326 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4328, Set: 62}}},                                                                          // 4327 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4330, Callee: 325}}},                                                                        // 4328 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4327}, {Kind: Step, Target: 4330}}},                                                         // 4329 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 4330 jetStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4332, Set: 148}}},                                                                         // 4331 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4333, Set: 364}}},                                                                         // 4332 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4334, Callee: 407}}},                                                                        // 4333 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4335, Set: 164}}},                                                                         // 4334 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4336, Callee: 169}}},                                                                        // 4335 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4337, Set: 312}}},                                                                         // 4336 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4339, Callee: 169}}},                                                                        // 4337 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4340, Callee: 316}}},                                                                        // 4338 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4338}, {Kind: Step, Target: 4340}}},                                                         // 4339 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4342}}},                                                                                     // 4340 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4343, Callee: 324}}},                                                                        // 4341 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4341}, {Kind: Step, Target: 4343}}},                                                         // 4342 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4346}}},                                                                                     // 4343 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 62}}},                                                                          // 4344 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4347, Callee: 325}}},                                                                        // 4345 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4344}, {Kind: Step, Target: 4347}}},                                                         // 4346 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                                                      // 4347 redisStreamSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4349, Set: 157}}},                                                                         // 4348 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4350, Callee: 407}}},                                                                        // 4349 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4351, Set: 365}}},                                                                         // 4350 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4352, Callee: 169}}},                                                                        // 4351 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4353, Set: 366}}},                                                                         // 4352 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4356, Callee: 169}}},                                                                        // 4353 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4355, Set: 79}}},                                                                          // 4354 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4357, Set: 367}}},                                                                         // 4355 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4354}, {Kind: Step, Target: 4357}}},                                                         // 4356 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4360}}},                                                                                     // 4357 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4359, Set: 62}}},                                                                          // 4358 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 326}}},                                                                        // 4359 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4358}, {Kind: Step, Target: 4361}}},                                                         // 4360 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                                                      // 4361 postgresSource
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4363, Set: 368}}},                                                                         // 4362 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4365, Callee: 375}}},                                                                        // 4363 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4366, Callee: 312}}},                                                                        // 4364 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4364}, {Kind: Step, Target: 4366}}},                                                         // 4365 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4368}}},                                                                                     // 4366 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4369, Callee: 313}}},                                                                        // 4367 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4367}, {Kind: Step, Target: 4369}}},                                                         // 4368 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4371}}},                                                                                     // 4369 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4372, Callee: 314}}},                                                                        // 4370 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4370}, {Kind: Step, Target: 4372}}},                                                         // 4371 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4374}}},                                                                                     // 4372 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4375, Callee: 315}}},                                                                        // 4373 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4373}, {Kind: Step, Target: 4375}}},                                                         // 4374 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4378}}},                                                                                     // 4375 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4377, Set: 62}}},                                                                          // 4376 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Call, Target: 4379, Callee: 326}}},                                                                        // 4377 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4376}, {Kind: Step, Target: 4379}}},                                                         // 4378 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                                                      // 4379 filesSource
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4381, Set: 319}}},                                                                         // 4380 fileMatch
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4382, Set: 18}}},                                                                          // 4381 fileMatch
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                                                      // 4382 fileMatch
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4384, Set: 356}}},                                                                         // 4383 listEvery
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4385, Callee: 165}}},                                                                        // 4384 listEvery
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                                                      // 4385 listEvery
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4387, Set: 39}}},                                                                          // 4386 timeOrder
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4388, Set: 23}}},                                                                          // 4387 timeOrder
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4389, Set: 301}}},                                                                         // 4388 timeOrder
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                                                      // 4389 timeOrder
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4391, Set: 34}}},                                                                          // 4390 skipChanged
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4392, Set: 369}}},                                                                         // 4391 skipChanged
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4393, Set: 370}}},                                                                         // 4392 skipChanged
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                                                      // 4393 skipChanged
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4395, Set: 53}}},                                                                          // 4394 payloadField
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4396, Callee: 169}}},                                                                        // 4395 payloadField
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                                                      // 4396 payloadField
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4398, Set: 149}}},                                                                         // 4397 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4399, Callee: 407}}},                                                                        // 4398 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4400, Set: 350}}},                                                                         // 4399 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4402, Callee: 169}}},                                                                        // 4400 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4403, Callee: 324}}},                                                                        // 4401 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4401}, {Kind: Step, Target: 4403}}},                                                         // 4402 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4424}}},                                                                                     // 4403 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4405, Set: 371}}},                                                                         // 4404 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4407, Set: 372}}},                                                                         // 4405 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4404}, {Kind: Step, Target: 4407}}},                                                         // 4406 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4410}}},                                                                                     // 4407 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4409, Set: 373}}},                                                                         // 4408 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4411, Callee: 164}}},                                                                        // 4409 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4408}, {Kind: Step, Target: 4411}}},                                                         // 4410 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4414}}},                                                                                     // 4411 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4413, Set: 62}}},                                                                          // 4412 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4415, Callee: 327}}},                                                                        // 4413 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4412}, {Kind: Step, Target: 4415}}},                                                         // 4414 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4425}}},                                                                                     // 4415 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4417, Set: 371}}},                                                                         // 4416 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4420, Set: 374}}},                                                                         // 4417 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4419, Set: 373}}},                                                                         // 4418 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4421, Callee: 164}}},                                                                        // 4419 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4418}, {Kind: Step, Target: 4421}}},                                                         // 4420 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4422}}},                                                                                     // 4421 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4423, Set: 62}}},                                                                          // 4422 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4425, Callee: 327}}},                                                                        // 4423 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4406}, {Kind: Step, Target: 4416}}},                                                         // 4424 mqttSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                                                      // 4425 mqttSource
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4427, Set: 150}}},                                                                         // 4426 zeromqSource
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4430, Callee: 407}}},                                                                        // 4427 zeromqSource
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4429, Set: 62}}},                                                                          // 4428 zeromqSource
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4431, Callee: 332}}},                                                                        // 4429 zeromqSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4428}, {Kind: Step, Target: 4431}}},                                                         // 4430 zeromqSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                                                      // 4431 zeromqSource
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4433, Set: 112}}},                                                                         // 4432 websocketsSource
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4436, Callee: 407}}},                                                                        // 4433 websocketsSource
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4435, Set: 62}}},                                                                          // 4434 websocketsSource
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4437, Callee: 332}}},                                                                        // 4435 websocketsSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4434}, {Kind: Step, Target: 4437}}},                                                         // 4436 websocketsSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                                                      // 4437 websocketsSource
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4439, Set: 76}}},                                                                          // 4438 syslogSource
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4442, Callee: 407}}},                                                                        // 4439 syslogSource
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4441, Set: 62}}},                                                                          // 4440 syslogSource
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4443, Callee: 332}}},                                                                        // 4441 syslogSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4440}, {Kind: Step, Target: 4443}}},                                                         // 4442 syslogSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                                                      // 4443 syslogSource
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 108}}},                                                                         // 4444 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4446, Set: 41}}},                                                                          // 4445 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4448, Callee: 401}}},                                                                        // 4446 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4449, Callee: 323}}},                                                                        // 4447 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4447}, {Kind: Step, Target: 4449}}},                                                         // 4448 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4452}}},                                                                                     // 4449 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4451, Set: 62}}},                                                                          // 4450 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4453, Callee: 361}}},                                                                        // 4451 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4450}, {Kind: Step, Target: 4453}}},                                                         // 4452 clientSource
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4453 clientSource
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4455, Set: 108}}},                                                                         // 4454 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4457, Callee: 30}}},                                                                         // 4455 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4458, Callee: 323}}},                                                                        // 4456 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4456}, {Kind: Step, Target: 4458}}},                                                         // 4457 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4461}}},                                                                                     // 4458 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4460, Set: 62}}},                                                                          // 4459 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4462, Callee: 361}}},                                                                        // 4460 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4459}, {Kind: Step, Target: 4462}}},                                                         // 4461 fieldsSource
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4462 fieldsSource
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4464, Set: 10}}},                                                                          // 4463 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4465, Set: 27}}},                                                                          // 4464 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4470, Callee: 430}}},                                                                        // 4465 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4467, Set: 43}}},                                                                          // 4466 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4469, Callee: 430}}},                                                                        // 4467 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4466}}},                                                                                     // 4468 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4472}}},                                                                                     // 4469 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4468}, {Kind: Step, Target: 4471}}},                                                         // 4470 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4471 requiredUsers
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4470}}},                                                                                     // 4472 requiredUsers
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4474, Set: 132}}},                                                                         // 4473 instances
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4475, Callee: 163}}},                                                                        // 4474 instances
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                                                      // 4475 instances
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4480, Callee: 328}}},                                                                        // 4476 logMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4480, Callee: 330}}},                                                                        // 4477 logMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4480, Callee: 331}}},                                                                        // 4478 logMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4476}, {Kind: Step, Target: 4477}, {Kind: Step, Target: 4478}}},                             // 4479 logMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                                                      // 4480 logMode
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4484, Callee: 328}}},                                                                        // 4481 queueMode
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4484, Callee: 330}}},                                                                        // 4482 queueMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4481}, {Kind: Step, Target: 4482}}},                                                         // 4483 queueMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4484 queueMode
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4490, Callee: 325}}},                                                                        // 4485 mqttMode
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4487, Callee: 333}}},                                                                        // 4486 mqttMode
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4488, Set: 290}}},                                                                         // 4487 mqttMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4490}}},                                                                                     // 4488 mqttMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4485}, {Kind: Step, Target: 4486}}},                                                         // 4489 mqttMode
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4490 mqttMode
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4493, Set: 289}}},                                                                         // 4491 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4494, Callee: 200}}},                                                                        // 4492 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4492}, {Kind: Step, Target: 4494}}},                                                         // 4493 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4496}}},                                                                                     // 4494 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4497, Callee: 329}}},                                                                        // 4495 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4495}, {Kind: Step, Target: 4497}}},                                                         // 4496 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4499}}},                                                                                     // 4497 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4500, Callee: 198}}},                                                                        // 4498 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4498}, {Kind: Step, Target: 4500}}},                                                         // 4499 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4502}}},                                                                                     // 4500 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4503, Callee: 197}}},                                                                        // 4501 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4501}, {Kind: Step, Target: 4503}}},                                                         // 4502 ackParallel
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4503 ackParallel
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4505, Set: 174}}},                                                                         // 4504 batchTimeout
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4506, Set: 120}}},                                                                         // 4505 batchTimeout
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4507, Callee: 165}}},                                                                        // 4506 batchTimeout
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4507 batchTimeout
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4509, Set: 289}}},                                                                         // 4508 ackSequential
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4511, Set: 290}}},                                                                         // 4509 ackSequential
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4512, Callee: 198}}},                                                                        // 4510 ackSequential
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4510}, {Kind: Step, Target: 4512}}},                                                         // 4511 ackSequential
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4514}}},                                                                                     // 4512 ackSequential
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4515, Callee: 197}}},                                                                        // 4513 ackSequential
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4513}, {Kind: Step, Target: 4515}}},                                                         // 4514 ackSequential
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4515 ackSequential
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4518, Callee: 333}}},                                                                        // 4516 noAckParallel
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4519, Set: 291}}},                                                                         // 4517 noAckParallel
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4517}, {Kind: Step, Target: 4519}}},                                                         // 4518 noAckParallel
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4519 noAckParallel
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4522, Callee: 333}}},                                                                        // 4520 noAckSequential
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4523, Set: 290}}},                                                                         // 4521 noAckSequential
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4521}, {Kind: Step, Target: 4523}}},                                                         // 4522 noAckSequential
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4523 noAckSequential
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4528, Set: 375}}},                                                                         // 4524 noAck
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4526, Set: 376}}},                                                                         // 4525 noAck
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4528, Set: 289}}},                                                                         // 4526 noAck
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4524}, {Kind: Step, Target: 4525}}},                                                         // 4527 noAck
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4528 noAck
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4530, Set: 34}}},                                                                          // 4529 quiesce
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4531, Set: 377}}},                                                                         // 4530 quiesce
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4532, Callee: 335}}},                                                                        // 4531 quiesce
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4532 quiesce
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4550, Set: 378}}},                                                                         // 4533 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4535, Set: 379}}},                                                                         // 4534 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4536, Set: 87}}},                                                                          // 4535 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4537, Set: 271}}},                                                                         // 4536 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4542, Callee: 167}}},                                                                        // 4537 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4539, Set: 34}}},                                                                          // 4538 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4540, Set: 380}}},                                                                         // 4539 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4541, Set: 54}}},                                                                          // 4540 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4543, Set: 381}}},                                                                         // 4541 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4538}, {Kind: Step, Target: 4543}}},                                                         // 4542 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4550}}},                                                                                     // 4543 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4550, Set: 54}}},                                                                          // 4544 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4546, Set: 382}}},                                                                         // 4545 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4547, Set: 287}}},                                                                         // 4546 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4548, Set: 326}}},                                                                         // 4547 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4550, Callee: 165}}},                                                                        // 4548 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4533}, {Kind: Step, Target: 4534}, {Kind: Step, Target: 4544}, {Kind: Step, Target: 4545}}}, // 4549 quiesceMode
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4550 quiesceMode
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4552, Set: 383}}},                                                                         // 4551 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 350}}},                                                                         // 4552 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4554, Set: 384}}},                                                                         // 4553 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 355}}},                                                                         // 4554 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 148}}},                                                                         // 4555 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 385}}},                                                                         // 4556 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4558, Set: 143}}},                                                                         // 4557 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 386}}},                                                                         // 4558 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4560, Set: 146}}},                                                                         // 4559 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 360}}},                                                                         // 4560 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4562, Set: 157}}},                                                                         // 4561 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 365}}},                                                                         // 4562 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 368}}},                                                                         // 4563 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4565, Set: 150}}},                                                                         // 4564 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 387}}},                                                                         // 4565 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4567, Set: 111}}},                                                                         // 4566 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 388}}},                                                                         // 4567 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4569, Set: 112}}},                                                                         // 4568 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 389}}},                                                                         // 4569 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4571, Set: 76}}},                                                                          // 4570 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 390}}},                                                                         // 4571 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 108}}},                                                                         // 4572 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4551}, {Kind: Step, Target: 4553}, {Kind: Step, Target: 4555}, {Kind: Step, Target: 4557}, {Kind: Step, Target: 4559}, {Kind: Step, Target: 4561}, {Kind: Step, Target: 4563}, {Kind: Step, Target: 4564}, {Kind: Step, Target: 4566}, {Kind: Step, Target: 4568}, {Kind: Step, Target: 4570}, {Kind: Step, Target: 4572}}}, // 4573 ingestorEntity
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                          // 4574 ingestorEntity
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4577, Callee: 336}}},                                            // 4575 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4575}, {Kind: Step, Target: 4577}}},                             // 4576 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4578}}},                                                         // 4577 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4579, Set: 177}}},                                             // 4578 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4580, Callee: 413}}},                                            // 4579 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4585, Callee: 338}}},                                            // 4580 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4582, Set: 43}}},                                              // 4581 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4584, Callee: 338}}},                                            // 4582 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4581}}},                                                         // 4583 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4587}}},                                                         // 4584 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4583}, {Kind: Step, Target: 4586}}},                             // 4585 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                          // 4586 alterIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4585}}},                                                         // 4587 alterIngestor
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4589, Set: 16}}},                                              // 4588 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4592, Set: 32}}},                                              // 4589 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4593, Callee: 292}}},                                            // 4590 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4593, Callee: 321}}},                                            // 4591 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4590}, {Kind: Step, Target: 4591}}},                             // 4592 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4627}}},                                                         // 4593 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4595, Set: 16}}},                                              // 4594 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4596, Set: 347}}},                                             // 4595 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4597, Set: 74}}},                                              // 4596 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4627, Callee: 405}}},                                            // 4597 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4599, Set: 16}}},                                              // 4598 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4627, Callee: 291}}},                                            // 4599 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4601, Set: 54}}},                                              // 4600 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4627, Set: 141}}},                                             // 4601 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4603, Set: 16}}},                                              // 4602 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4604, Set: 272}}},                                             // 4603 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4627, Callee: 183}}},                                            // 4604 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4606, Set: 54}}},                                              // 4605 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4607, Set: 272}}},                                             // 4606 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4627, Set: 201}}},                                             // 4607 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4609, Set: 298}}},                                             // 4608 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4610, Set: 299}}},                                             // 4609 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4627, Callee: 213}}},                                            // 4610 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4612, Set: 54}}},                                              // 4611 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4613, Set: 299}}},                                             // 4612 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4614, Set: 30}}},                                              // 4613 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4627, Callee: 412}}},                                            // 4614 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4616, Set: 16}}},                                              // 4615 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4617, Set: 295}}},                                             // 4616 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4621, Set: 292}}},                                             // 4617 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4622, Set: 293}}},                                             // 4618 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4622, Set: 294}}},                                             // 4619 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4622, Callee: 285}}},                                            // 4620 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4618}, {Kind: Step, Target: 4619}, {Kind: Step, Target: 4620}}}, // 4621 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4627}}},                                                         // 4622 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4624, Set: 16}}},                                              // 4623 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4625, Set: 377}}},                                             // 4624 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4627, Callee: 335}}},                                            // 4625 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4588}, {Kind: Step, Target: 4594}, {Kind: Step, Target: 4598}, {Kind: Step, Target: 4600}, {Kind: Step, Target: 4602}, {Kind: Step, Target: 4605}, {Kind: Step, Target: 4608}, {Kind: Step, Target: 4611}, {Kind: Step, Target: 4615}, {Kind: Step, Target: 4623}}}, // 4626 ingestorOperation
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                              // 4627 ingestorOperation
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4629, Set: 391}}},                 // 4628 rewindIngestor
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4630, Set: 177}}},                 // 4629 rewindIngestor
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4633, Callee: 413}}},                // 4630 rewindIngestor
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4632, Set: 30}}},                  // 4631 rewindIngestor
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4634, Callee: 15}}},                 // 4632 rewindIngestor
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4631}, {Kind: Step, Target: 4634}}}, // 4633 rewindIngestor
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                              // 4634 rewindIngestor
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4636, Set: 181}}},                 // 4635 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4637, Callee: 397}}},                // 4636 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4638, Set: 32}}},                  // 4637 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4640, Callee: 179}}},                // 4638 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4641, Callee: 341}}},                // 4639 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4639}, {Kind: Step, Target: 4641}}}, // 4640 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4645}}},                             // 4641 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4644, Callee: 185}}},                // 4642 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4642}}},                             // 4643 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4647}}},                             // 4644 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4643}, {Kind: Step, Target: 4646}}}, // 4645 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4648}}},                             // 4646 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4645}}},                             // 4647 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4649, Set: 30}}},                  // 4648 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4651, Callee: 342}}},                // 4649 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4652, Callee: 196}}},                // 4650 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4650}, {Kind: Step, Target: 4652}}}, // 4651 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4654}}},                             // 4652 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4655, Callee: 201}}},                // 4653 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4653}, {Kind: Step, Target: 4655}}}, // 4654 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4657}}},                             // 4655 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4658, Callee: 203}}},                // 4656 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4656}, {Kind: Step, Target: 4658}}}, // 4657 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                              // 4658 createEmitter
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4660, Set: 132}}},                 // 4659 perPartition
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4661, Set: 392}}},                 // 4660 perPartition
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4662, Set: 393}}},                 // 4661 perPartition
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                              // 4662 perPartition
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4664, Callee: 344}}},                // 4663 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4665, Callee: 343}}},                // 4664 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4666, Callee: 188}}},                // 4665 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4696}}},                             // 4666 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4670, Callee: 365}}},                // 4667 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4669, Set: 62}}},                  // 4668 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4671, Callee: 385}}},                // 4669 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4668}, {Kind: Step, Target: 4671}}}, // 4670 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4673}}},                             // 4671 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4674, Callee: 183}}},                // 4672 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4672}, {Kind: Step, Target: 4674}}}, // 4673 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4696}}},                             // 4674 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4679, Callee: 383}}},                // 4675 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4680, Callee: 343}}},                // 4676 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4678, Set: 79}}},                  // 4677 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4680, Set: 331}}},                 // 4678 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4676}, {Kind: Step, Target: 4677}}}, // 4679 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4681}}},                             // 4680 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4683, Callee: 188}}},                // 4681 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4684, Callee: 388}}},                // 4682 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4682}, {Kind: Step, Target: 4684}}}, // 4683 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4696}}},                             // 4684 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4686, Callee: 386}}},                // 4685 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4688, Callee: 188}}},                // 4686 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4689, Callee: 388}}},                // 4687 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4687}, {Kind: Step, Target: 4689}}}, // 4688 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4696}}},                             // 4689 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4691, Callee: 387}}},                // 4690 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4693, Callee: 188}}},                // 4691 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4694, Callee: 388}}},                // 4692 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4692}, {Kind: Step, Target: 4694}}}, // 4693 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4696}}},                             // 4694 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4663}, {Kind: Step, Target: 4667}, {Kind: Step, Target: 4675}, {Kind: Step, Target: 4685}, {Kind: Step, Target: 4690}}}, // 4695 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                              // 4696 emitTarget
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4705, Set: 89}}},                  // 4697 emitEncoding
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4699, Set: 74}}},                  // 4698 emitEncoding
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4706, Callee: 405}}},                // 4699 emitEncoding
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4703, Set: 69}}},                  // 4700 emitEncoding
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4702, Set: 65}}},                  // 4701 emitEncoding
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4704, Callee: 400}}},                // 4702 emitEncoding
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4701}, {Kind: Step, Target: 4704}}}, // 4703 emitEncoding
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4706}}},                             // 4704 emitEncoding
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4698}, {Kind: Step, Target: 4700}}}, // 4705 emitEncoding
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                              // 4706 emitEncoding
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 345}}},                // 4707 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 347}}},                // 4708 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 348}}},                // 4709 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 349}}},                // 4710 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 350}}},                // 4711 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 351}}},                // 4712 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 352}}},                // 4713 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 353}}},                // 4714 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 354}}},                // 4715 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 358}}},                // 4716 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 359}}},                // 4717 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 374}}},                // 4718 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4707}, {Kind: Step, Target: 4708}, {Kind: Step, Target: 4709}, {Kind: Step, Target: 4710}, {Kind: Step, Target: 4711}, {Kind: Step, Target: 4712}, {Kind: Step, Target: 4713}, {Kind: Step, Target: 4714}, {Kind: Step, Target: 4715}, {Kind: Step, Target: 4716}, {Kind: Step, Target: 4717}, {Kind: Step, Target: 4718}}}, // 4719 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                          // 4720 codecSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4722, Set: 142}}},                                             // 4721 kafkaSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4723, Callee: 407}}},                                            // 4722 kafkaSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4724, Set: 350}}},                                             // 4723 kafkaSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4726, Callee: 169}}},                                            // 4724 kafkaSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4727, Callee: 346}}},                                            // 4725 kafkaSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4725}, {Kind: Step, Target: 4727}}},                             // 4726 kafkaSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4730}}},                                                         // 4727 kafkaSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4729, Set: 62}}},                                              // 4728 kafkaSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4731, Callee: 362}}},                                            // 4729 kafkaSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4728}, {Kind: Step, Target: 4731}}},                             // 4730 kafkaSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                          // 4731 kafkaSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4733, Set: 394}}},                                             // 4732 exactlyOnce
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4734, Set: 395}}},                                             // 4733 exactlyOnce
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4735, Set: 74}}},                                              // 4734 exactlyOnce
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4736, Set: 350}}},                                             // 4735 exactlyOnce
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4737, Callee: 169}}},                                            // 4736 exactlyOnce
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                          // 4737 exactlyOnce
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4739, Set: 143}}},                                             // 4738 natsSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4740, Callee: 407}}},                                            // 4739 natsSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4741, Set: 354}}},                                             // 4740 natsSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4742, Callee: 169}}},                                            // 4741 natsSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4743, Set: 62}}},                                              // 4742 natsSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4744, Callee: 364}}},                                            // 4743 natsSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                          // 4744 natsSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4746, Set: 144}}},                                             // 4745 pulsarSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4747, Callee: 407}}},                                            // 4746 pulsarSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4748, Set: 350}}},                                             // 4747 pulsarSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4751, Callee: 169}}},                                            // 4748 pulsarSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4750, Set: 62}}},                                              // 4749 pulsarSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4752, Callee: 362}}},                                            // 4750 pulsarSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4749}, {Kind: Step, Target: 4752}}},                             // 4751 pulsarSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                          // 4752 pulsarSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4754, Set: 147}}},                                             // 4753 rabbitmqSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4755, Callee: 407}}},                                            // 4754 rabbitmqSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4756, Set: 355}}},                                             // 4755 rabbitmqSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4759, Callee: 169}}},                                            // 4756 rabbitmqSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4758, Set: 62}}},                                              // 4757 rabbitmqSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4760, Callee: 362}}},                                            // 4758 rabbitmqSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4757}, {Kind: Step, Target: 4760}}},                             // 4759 rabbitmqSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                          // 4760 rabbitmqSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4762, Set: 148}}},                                             // 4761 redisSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4763, Set: 361}}},                                             // 4762 redisSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4764, Callee: 407}}},                                            // 4763 redisSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4765, Set: 362}}},                                             // 4764 redisSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4768, Callee: 169}}},                                            // 4765 redisSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4767, Set: 62}}},                                              // 4766 redisSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4769, Callee: 360}}},                                            // 4767 redisSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4766}, {Kind: Step, Target: 4769}}},                             // 4768 redisSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                          // 4769 redisSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4771, Set: 148}}},                                             // 4770 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4772, Set: 364}}},                                             // 4771 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4773, Callee: 407}}},                                            // 4772 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4774, Set: 164}}},                                             // 4773 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4776, Callee: 169}}},                                            // 4774 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4777, Callee: 316}}},                                            // 4775 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4775}, {Kind: Step, Target: 4777}}},                             // 4776 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4781}}},                                                         // 4777 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4779, Set: 396}}},                                             // 4778 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4780, Set: 139}}},                                             // 4779 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4782, Callee: 163}}},                                            // 4780 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4778}, {Kind: Step, Target: 4782}}},                             // 4781 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4785}}},                                                         // 4782 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4784, Set: 62}}},                                              // 4783 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4786, Callee: 362}}},                                            // 4784 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4783}, {Kind: Step, Target: 4786}}},                             // 4785 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                          // 4786 redisStreamSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4788, Set: 149}}},                                             // 4787 mqttSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4789, Callee: 407}}},                                            // 4788 mqttSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4790, Set: 350}}},                                             // 4789 mqttSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4793, Callee: 169}}},                                            // 4790 mqttSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4792, Set: 62}}},                                              // 4791 mqttSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4794, Callee: 363}}},                                            // 4792 mqttSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4791}, {Kind: Step, Target: 4794}}},                             // 4793 mqttSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                          // 4794 mqttSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4796, Set: 150}}},                                             // 4795 zeromqSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4799, Callee: 407}}},                                            // 4796 zeromqSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4798, Set: 62}}},                                              // 4797 zeromqSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4800, Callee: 360}}},                                            // 4798 zeromqSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4797}, {Kind: Step, Target: 4800}}},                             // 4799 zeromqSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                          // 4800 zeromqSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4802, Set: 151}}},                                             // 4801 sqsSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4803, Callee: 407}}},                                            // 4802 sqsSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4804, Set: 355}}},                                             // 4803 sqsSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4806, Callee: 357}}},                                            // 4804 sqsSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4807, Callee: 355}}},                                            // 4805 sqsSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4805}, {Kind: Step, Target: 4807}}},                             // 4806 sqsSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4808}}},                                                         // 4807 sqsSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4809, Set: 62}}},                                              // 4808 sqsSink
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4810, Callee: 356}}},                                            // 4809 sqsSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                          // 4810 sqsSink
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4812, Set: 397}}},                                             // 4811 fifoGroup
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4816, Set: 312}}},                                             // 4812 fifoGroup
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4814, Set: 32}}},                                              // 4813 fifoGroup
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4817, Set: 129}}},                                             // 4814 fifoGroup
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4817, Callee: 139}}},                                            // 4815 fifoGroup
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4813}, {Kind: Step, Target: 4815}}},                             // 4816 fifoGroup
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                          // 4817 fifoGroup
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4820, Set: 398}}},                                             // 4818 sqsSinkMode
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4821, Callee: 197}}},                                            // 4819 sqsSinkMode
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4819}, {Kind: Step, Target: 4821}}},                             // 4820 sqsSinkMode
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                          // 4821 sqsSinkMode
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4827, Callee: 175}}},                                            // 4822 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4824, Set: 266}}},                                             // 4823 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4826, Callee: 175}}},                                            // 4824 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4823}}},                                                         // 4825 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4829}}},                                                         // 4826 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4825}, {Kind: Step, Target: 4828}}},                             // 4827 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4832}}},                                                         // 4828 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4827}}},                                                         // 4829 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4831, Set: 255}}},                                             // 4830 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4833, Set: 397}}},                                             // 4831 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4830}, {Kind: Step, Target: 4833}}},                             // 4832 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4836}}},                                                         // 4833 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4836, Set: 18}}},                                              // 4834 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4822}, {Kind: Step, Target: 4834}}},                             // 4835 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                          // 4836 sqsQueue
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4838, Set: 145}}},                                             // 4837 sentrySink
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4841, Callee: 407}}},                                            // 4838 sentrySink
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4840, Set: 62}}},                                              // 4839 sentrySink
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4842, Callee: 385}}},                                            // 4840 sentrySink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4839}, {Kind: Step, Target: 4842}}},                             // 4841 sentrySink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                          // 4842 sentrySink
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4844, Set: 76}}},                                              // 4843 syslogSink
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4847, Callee: 407}}},                                            // 4844 syslogSink
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4846, Set: 62}}},                                              // 4845 syslogSink
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4848, Callee: 360}}},                                            // 4846 syslogSink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4845}, {Kind: Step, Target: 4848}}},                             // 4847 syslogSink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                          // 4848 syslogSink
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4851, Callee: 333}}},                                            // 4849 noAckMode
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4852, Callee: 197}}},                                            // 4850 noAckMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4850}, {Kind: Step, Target: 4852}}},                             // 4851 noAckMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                          // 4852 noAckMode
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4855, Set: 289}}},                                             // 4853 ackMode
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4856, Callee: 199}}},                                            // 4854 ackMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4854}, {Kind: Step, Target: 4856}}},                             // 4855 ackMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4858}}},                                                         // 4856 ackMode
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4859, Callee: 198}}},                                            // 4857 ackMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4857}, {Kind: Step, Target: 4859}}},                             // 4858 ackMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4861}}},                                                         // 4859 ackMode
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4862, Callee: 197}}},                                            // 4860 ackMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4860}, {Kind: Step, Target: 4862}}},                             // 4861 ackMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                          // 4862 ackMode
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4866, Callee: 360}}},                                            // 4863 brokerMode
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4866, Callee: 361}}},                                            // 4864 brokerMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4863}, {Kind: Step, Target: 4864}}},                             // 4865 brokerMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                          // 4866 brokerMode
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4868, Set: 373}}},                                             // 4867 mqttSinkMode
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4871, Callee: 164}}},                                            // 4868 mqttSinkMode
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4872, Callee: 197}}},                                            // 4869 mqttSinkMode
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4872, Callee: 361}}},                                            // 4870 mqttSinkMode
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4869}, {Kind: Step, Target: 4870}, {Kind: Step, Target: 4872}}}, // 4871 mqttSinkMode
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                          // 4872 mqttSinkMode
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4877, Callee: 360}}},                                            // 4873 natsSinkMode
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4875, Set: 363}}},                                             // 4874 natsSinkMode
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4877, Callee: 361}}},                                            // 4875 natsSinkMode
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4873}, {Kind: Step, Target: 4874}}},                             // 4876 natsSinkMode
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                          // 4877 natsSinkMode
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4885, Callee: 366}}},                                            // 4878 rowSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4885, Callee: 367}}},                                            // 4879 rowSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4885, Callee: 368}}},                                            // 4880 rowSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4885, Callee: 369}}},                                            // 4881 rowSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4885, Callee: 370}}},                                            // 4882 rowSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4885, Callee: 373}}},                                            // 4883 rowSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4878}, {Kind: Step, Target: 4879}, {Kind: Step, Target: 4880}, {Kind: Step, Target: 4881}, {Kind: Step, Target: 4882}, {Kind: Step, Target: 4883}}}, // 4884 rowSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4885 rowSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4887, Set: 156}}},                                                                         // 4886 clickhouseSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4888, Callee: 407}}},                                                                        // 4887 clickhouseSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4889, Set: 399}}},                                                                         // 4888 clickhouseSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4890, Set: 30}}},                                                                          // 4889 clickhouseSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4891, Set: 329}}},                                                                         // 4890 clickhouseSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4893, Callee: 169}}},                                                                        // 4891 clickhouseSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4894, Callee: 378}}},                                                                        // 4892 clickhouseSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4892}, {Kind: Step, Target: 4894}}},                                                         // 4893 clickhouseSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4896}}},                                                                                     // 4894 clickhouseSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4897, Callee: 381}}},                                                                        // 4895 clickhouseSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4895}, {Kind: Step, Target: 4897}}},                                                         // 4896 clickhouseSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4897 clickhouseSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4899, Set: 157}}},                                                                         // 4898 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4900, Callee: 407}}},                                                                        // 4899 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4901, Set: 399}}},                                                                         // 4900 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4902, Set: 30}}},                                                                          // 4901 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4903, Set: 329}}},                                                                         // 4902 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4905, Callee: 169}}},                                                                        // 4903 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4906, Callee: 378}}},                                                                        // 4904 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4904}, {Kind: Step, Target: 4906}}},                                                         // 4905 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4913}}},                                                                                     // 4906 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4908, Set: 34}}},                                                                          // 4907 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4910, Set: 400}}},                                                                         // 4908 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4911, Callee: 380}}},                                                                        // 4909 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4909}, {Kind: Step, Target: 4911}}},                                                         // 4910 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4912}}},                                                                                     // 4911 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4914, Callee: 371}}},                                                                        // 4912 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4907}, {Kind: Step, Target: 4914}}},                                                         // 4913 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4916}}},                                                                                     // 4914 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4917, Callee: 381}}},                                                                        // 4915 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4915}, {Kind: Step, Target: 4917}}},                                                         // 4916 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4917 postgresSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4919, Set: 158}}},                                                                         // 4918 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4920, Callee: 407}}},                                                                        // 4919 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4921, Set: 399}}},                                                                         // 4920 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4922, Set: 30}}},                                                                          // 4921 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4923, Set: 329}}},                                                                         // 4922 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4925, Callee: 169}}},                                                                        // 4923 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4926, Callee: 378}}},                                                                        // 4924 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4924}, {Kind: Step, Target: 4926}}},                                                         // 4925 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4930}}},                                                                                     // 4926 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4928, Set: 34}}},                                                                          // 4927 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4929, Set: 400}}},                                                                         // 4928 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4931, Callee: 371}}},                                                                        // 4929 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4927}, {Kind: Step, Target: 4931}}},                                                         // 4930 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4933}}},                                                                                     // 4931 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4934, Callee: 381}}},                                                                        // 4932 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4932}, {Kind: Step, Target: 4934}}},                                                         // 4933 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4934 mysqlSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4936, Set: 159}}},                                                                         // 4935 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4937, Callee: 407}}},                                                                        // 4936 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4938, Set: 399}}},                                                                         // 4937 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4939, Set: 30}}},                                                                          // 4938 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4940, Set: 401}}},                                                                         // 4939 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4942, Callee: 169}}},                                                                        // 4940 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4943, Callee: 378}}},                                                                        // 4941 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4941}, {Kind: Step, Target: 4943}}},                                                         // 4942 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4949}}},                                                                                     // 4943 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4945, Set: 34}}},                                                                          // 4944 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4946, Set: 400}}},                                                                         // 4945 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4947, Callee: 380}}},                                                                        // 4946 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4948, Callee: 371}}},                                                                        // 4947 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4950}}},                                                                                     // 4948 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4944}, {Kind: Step, Target: 4950}}},                                                         // 4949 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4952}}},                                                                                     // 4950 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4953, Callee: 381}}},                                                                        // 4951 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4951}, {Kind: Step, Target: 4953}}},                                                         // 4952 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4953 mongodbSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4955, Set: 402}}},                                                                         // 4954 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4956, Set: 34}}},                                                                          // 4955 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4957, Set: 403}}},                                                                         // 4956 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4958, Callee: 407}}},                                                                        // 4957 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4959, Set: 329}}},                                                                         // 4958 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4961, Callee: 169}}},                                                                        // 4959 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4962, Callee: 378}}},                                                                        // 4960 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4960}, {Kind: Step, Target: 4962}}},                                                         // 4961 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4963}}},                                                                                     // 4962 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4964, Set: 404}}},                                                                         // 4963 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4965, Set: 18}}},                                                                          // 4964 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4966, Set: 405}}},                                                                         // 4965 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4967, Callee: 407}}},                                                                        // 4966 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4968, Callee: 382}}},                                                                        // 4967 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4968 icebergSink
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4980, Set: 406}}},                                                                         // 4969 conflictAction
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4981, Set: 407}}},                                                                         // 4970 conflictAction
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4975, Set: 408}}},                                                                         // 4971 conflictAction
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4973, Set: 249}}},                                                                         // 4972 conflictAction
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4974, Set: 409}}},                                                                         // 4973 conflictAction
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4976, Set: 18}}},                                                                          // 4974 conflictAction
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4972}, {Kind: Step, Target: 4976}}},                                                         // 4975 conflictAction
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4978}}},                                                                                     // 4976 conflictAction
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4979, Callee: 372}}},                                                                        // 4977 conflictAction
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4977}, {Kind: Step, Target: 4979}}},                                                         // 4978 conflictAction
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4981}}},                                                                                     // 4979 conflictAction
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4970}, {Kind: Step, Target: 4971}}},                                                         // 4980 conflictAction
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4981 conflictAction
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4983, Set: 233}}},                                                                         // 4982 conflictDelete
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4984, Set: 176}}},                                                                         // 4983 conflictDelete
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4985, Set: 254}}},                                                                         // 4984 conflictDelete
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4986, Callee: 139}}},                                                                        // 4985 conflictDelete
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4986 conflictDelete
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4988, Set: 82}}},                                                                          // 4987 parquetSink
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4990, Callee: 375}}},                                                                        // 4988 parquetSink
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4991, Callee: 378}}},                                                                        // 4989 parquetSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4989}, {Kind: Step, Target: 4991}}},                                                         // 4990 parquetSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4993}}},                                                                                     // 4991 parquetSink
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4994, Callee: 376}}},                                                                        // 4992 parquetSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4992}, {Kind: Step, Target: 4994}}},                                                         // 4993 parquetSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4996}}},                                                                                     // 4994 parquetSink
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4997, Callee: 377}}},                                                                        // 4995 parquetSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4995}, {Kind: Step, Target: 4997}}},                                                         // 4996 parquetSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4998}}},                                                                                     // 4997 parquetSink
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4999, Callee: 382}}},                                                                        // 4998 parquetSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 4999 parquetSink
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 5001, Set: 410}}},                                                                         // 5000 linesSink
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 5003, Callee: 375}}},                                                                        // 5001 linesSink
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 5004, Callee: 376}}},                                                                        // 5002 linesSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5002}, {Kind: Step, Target: 5004}}},                                                         // 5003 linesSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5006}}},                                                                                     // 5004 linesSink
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 5007, Callee: 377}}},                                                                        // 5005 linesSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5005}, {Kind: Step, Target: 5007}}},                                                         // 5006 linesSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5008}}},                                                                                     // 5007 linesSink
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 5011, Callee: 382}}},                                                                        // 5008 linesSink
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 5010, Set: 62}}},                                                                          // 5009 linesSink
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 5012, Callee: 385}}},                                                                        // 5010 linesSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5009}, {Kind: Step, Target: 5012}}},                                                         // 5011 linesSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 5012 linesSink
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5014, Set: 34}}},                                                                          // 5013 objectPlace
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5015, Set: 411}}},                                                                         // 5014 objectPlace
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 5016, Callee: 407}}},                                                                        // 5015 objectPlace
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5017, Set: 404}}},                                                                         // 5016 objectPlace
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5018, Set: 18}}},                                                                          // 5017 objectPlace
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 5018 objectPlace
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5020, Set: 393}}},                                                                         // 5019 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5021, Set: 140}}},                                                                         // 5020 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5022, Set: 268}}},                                                                         // 5021 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 5027, Callee: 379}}},                                                                        // 5022 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5024, Set: 43}}},                                                                          // 5023 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 5026, Callee: 379}}},                                                                        // 5024 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5023}}},                                                                                     // 5025 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5029}}},                                                                                     // 5026 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5025}, {Kind: Step, Target: 5028}}},                                                         // 5027 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5031}}},                                                                                     // 5028 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5027}}},                                                                                     // 5029 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5032, Set: 43}}},                                                                          // 5030 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5030}, {Kind: Step, Target: 5032}}},                                                         // 5031 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5033}}},                                                                                     // 5032 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5034, Set: 269}}},                                                                         // 5033 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 5034 partitionBy
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5036, Set: 412}}},                                                                         // 5035 compression
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5037, Set: 413}}},                                                                         // 5036 compression
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 5037 compression
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5039, Set: 345}}},                                                                         // 5038 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5040, Set: 268}}},                                                                         // 5039 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 5045, Callee: 379}}},                                                                        // 5040 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5042, Set: 43}}},                                                                          // 5041 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 5044, Callee: 379}}},                                                                        // 5042 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5041}}},                                                                                     // 5043 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5047}}},                                                                                     // 5044 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5043}, {Kind: Step, Target: 5046}}},                                                         // 5045 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5049}}},                                                                                     // 5046 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5045}}},                                                                                     // 5047 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5050, Set: 43}}},                                                                          // 5048 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5048}, {Kind: Step, Target: 5050}}},                                                         // 5049 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5051}}},                                                                                     // 5050 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5052, Set: 269}}},                                                                         // 5051 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 5052 valuesMap
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5054, Set: 18}}},                                                                          // 5053 valueItem
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5055, Set: 202}}},                                                                         // 5054 valueItem
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 5056, Callee: 139}}},                                                                        // 5055 valueItem
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 5056 valueItem
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5058, Set: 42}}},                                                                          // 5057 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5063, Set: 18}}},                                                                          // 5058 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5060, Set: 43}}},                                                                          // 5059 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5062, Set: 18}}},                                                                          // 5060 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5059}}},                                                                                     // 5061 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5065}}},                                                                                     // 5062 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5061}, {Kind: Step, Target: 5064}}},                                                         // 5063 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5067}}},                                                                                     // 5064 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5063}}},                                                                                     // 5065 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5068, Set: 43}}},                                                                          // 5066 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5066}, {Kind: Step, Target: 5068}}},                                                         // 5067 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5069}}},                                                                                     // 5068 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5070, Set: 44}}},                                                                          // 5069 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 5070 conflictTarget
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5072, Set: 6}}},                                                                           // 5071 maxBatch
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5073, Set: 87}}},                                                                          // 5072 maxBatch
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5074, Set: 174}}},                                                                         // 5073 maxBatch
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5075, Callee: 163}}},                                                                        // 5074 maxBatch
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 5075 maxBatch
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5077, Set: 220}}},                                                                         // 5076 commitPolicy
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5078, Set: 285}}},                                                                         // 5077 commitPolicy
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5079, Callee: 165}}},                                                                        // 5078 commitPolicy
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5080, Set: 87}}},                                                                          // 5079 commitPolicy
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5081, Set: 271}}},                                                                         // 5080 commitPolicy
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5082, Callee: 167}}},                                                                        // 5081 commitPolicy
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 5082 commitPolicy
	{Rule: 383, Edges: []Edge{{Kind: Accept, Target: 5084, Set: 111}}},                                                                         // 5083 httpSink
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 5086, Callee: 407}}},                                                                        // 5084 httpSink
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 5087, Callee: 384}}},                                                                        // 5085 httpSink
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 5085}, {Kind: Step, Target: 5087}}},                                                         // 5086 httpSink
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 5088}}},                                                                                     // 5087 httpSink
	{Rule: 383, Edges: []Edge{{Kind: Accept, Target: 5089, Set: 64}}},                                                                          // 5088 httpSink
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 5092, Callee: 139}}},                                                                        // 5089 httpSink
	{Rule: 383, Edges: []Edge{{Kind: Accept, Target: 5091, Set: 62}}},                                                                          // 5090 httpSink
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 5093, Callee: 385}}},                                                                        // 5091 httpSink
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 5090}, {Kind: Step, Target: 5093}}},                                                         // 5092 httpSink
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 5093 httpSink
	{Rule: 384, Edges: []Edge{{Kind: Accept, Target: 5095, Set: 414}}},                                                                         // 5094 method
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 5096, Callee: 139}}},                                                                        // 5095 method
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 5096 method
	{Rule: 385, Edges: []Edge{{Kind: Accept, Target: 5099, Set: 289}}},                                                                         // 5097 requestMode
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 5100, Callee: 197}}},                                                                        // 5098 requestMode
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5098}, {Kind: Step, Target: 5100}}},                                                         // 5099 requestMode
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 5100 requestMode
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5102, Set: 108}}},                                                                         // 5101 clientSink
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5103, Set: 41}}},                                                                          // 5102 clientSink
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5105, Callee: 401}}},                                                                        // 5103 clientSink
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5106, Callee: 323}}},                                                                        // 5104 clientSink
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5104}, {Kind: Step, Target: 5106}}},                                                         // 5105 clientSink
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5109}}},                                                                                     // 5106 clientSink
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5108, Set: 62}}},                                                                          // 5107 clientSink
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5110, Callee: 361}}},                                                                        // 5108 clientSink
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5107}, {Kind: Step, Target: 5110}}},                                                         // 5109 clientSink
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 5110 clientSink
	{Rule: 387, Edges: []Edge{{Kind: Accept, Target: 5113, Set: 108}}},                                                                         // 5111 derivedSink
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5114, Callee: 323}}},                                                                        // 5112 derivedSink
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5112}, {Kind: Step, Target: 5114}}},                                                         // 5113 derivedSink
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5117}}},                                                                                     // 5114 derivedSink
	{Rule: 387, Edges: []Edge{{Kind: Accept, Target: 5116, Set: 62}}},                                                                          // 5115 derivedSink
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5118, Callee: 361}}},                                                                        // 5116 derivedSink
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5115}, {Kind: Step, Target: 5118}}},                                                         // 5117 derivedSink
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 775}}},                                                                                      // 5118 derivedSink
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5120, Set: 174}}},                                                                         // 5119 clientBatch
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5121, Set: 87}}},                                                                          // 5120 clientBatch
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5122, Set: 314}}},                                                                         // 5121 clientBatch
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5123, Callee: 163}}},                                                                        // 5122 clientBatch
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5124, Set: 87}}},                                                                          // 5123 clientBatch
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5125, Set: 271}}},                                                                         // 5124 clientBatch
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5126, Callee: 167}}},                                                                        // 5125 clientBatch
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 777}}},                                                                                      // 5126 clientBatch
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5128, Set: 181}}},                                                                         // 5127 alterEmitter
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5129, Callee: 424}}},                                                                        // 5128 alterEmitter
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5134, Callee: 390}}},                                                                        // 5129 alterEmitter
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5131, Set: 43}}},                                                                          // 5130 alterEmitter
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5133, Callee: 390}}},                                                                        // 5131 alterEmitter
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5130}}},                                                                                     // 5132 alterEmitter
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5136}}},                                                                                     // 5133 alterEmitter
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5132}, {Kind: Step, Target: 5135}}},                                                         // 5134 alterEmitter
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5138}}},                                                                                     // 5135 alterEmitter
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5134}}},                                                                                     // 5136 alterEmitter
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5139, Set: 415}}},                                                                         // 5137 alterEmitter
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5137}, {Kind: Step, Target: 5139}}},                                                         // 5138 alterEmitter
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 779}}},                                                                                      // 5139 alterEmitter
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5170, Callee: 219}}},                                                                        // 5140 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5142, Set: 16}}},                                                                          // 5141 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5151, Set: 30}}},                                                                          // 5142 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5152, Callee: 344}}},                                                                        // 5143 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5147, Callee: 365}}},                                                                        // 5144 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5146, Set: 62}}},                                                                          // 5145 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5148, Callee: 385}}},                                                                        // 5146 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5145}, {Kind: Step, Target: 5148}}},                                                         // 5147 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5152}}},                                                                                     // 5148 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5152, Callee: 383}}},                                                                        // 5149 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5152, Callee: 386}}},                                                                        // 5150 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5143}, {Kind: Step, Target: 5144}, {Kind: Step, Target: 5149}, {Kind: Step, Target: 5150}}}, // 5151 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5170}}},                                                                                     // 5152 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5154, Set: 16}}},                                                                          // 5153 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5155, Set: 62}}},                                                                          // 5154 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5170, Callee: 391}}},                                                                        // 5155 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5157, Set: 16}}},                                                                          // 5156 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5158, Set: 108}}},                                                                         // 5157 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5170, Callee: 407}}},                                                                        // 5158 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5160, Set: 16}}},                                                                          // 5159 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5161, Set: 89}}},                                                                          // 5160 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5162, Set: 74}}},                                                                          // 5161 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5170, Callee: 405}}},                                                                        // 5162 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5164, Set: 54}}},                                                                          // 5163 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5170, Set: 89}}},                                                                          // 5164 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5166, Set: 16}}},                                                                          // 5165 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5170, Callee: 196}}},                                                                        // 5166 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5168, Set: 16}}},                                                                          // 5167 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5170, Callee: 382}}},                                                                        // 5168 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5140}, {Kind: Step, Target: 5141}, {Kind: Step, Target: 5153}, {Kind: Step, Target: 5156}, {Kind: Step, Target: 5159}, {Kind: Step, Target: 5163}, {Kind: Step, Target: 5165}, {Kind: Step, Target: 5167}}}, // 5169 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 781}}},                                                                                      // 5170 emitterOperation
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5177, Callee: 362}}},                                                                        // 5171 anySinkMode
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5177, Callee: 363}}},                                                                        // 5172 anySinkMode
	{Rule: 391, Edges: []Edge{{Kind: Accept, Target: 5174, Set: 363}}},                                                                         // 5173 anySinkMode
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5177, Callee: 361}}},                                                                        // 5174 anySinkMode
	{Rule: 391, Edges: []Edge{{Kind: Call, Target: 5177, Callee: 356}}},                                                                        // 5175 anySinkMode
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 5171}, {Kind: Step, Target: 5172}, {Kind: Step, Target: 5173}, {Kind: Step, Target: 5175}}}, // 5176 anySinkMode
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 783}}},                                                                                      // 5177 anySinkMode
	{Rule: 392, Edges: []Edge{{Kind: Refuse, Target: 5179, Set: 416}}},                                                                         // 5178 word
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 785}}},                                                                                      // 5179 word
	{Rule: 393, Edges: []Edge{{Kind: Refuse, Target: 5181, Set: 416}}},                                                                         // 5180 name
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 787}}},                                                                                      // 5181 name
	{Rule: 394, Edges: []Edge{{Kind: Refuse, Target: 5183, Set: 417}}},                                                                         // 5182 relayName
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 789}}},                                                                                      // 5183 relayName
	{Rule: 395, Edges: []Edge{{Kind: Refuse, Target: 5185, Set: 418}}},                                                                         // 5184 ident
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 791}}},                                                                                      // 5185 ident
	{Rule: 396, Edges: []Edge{{Kind: Refuse, Target: 5187, Set: 419}}},                                                                         // 5186 instantWord
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 793}}},                                                                                      // 5187 instantWord
	{Rule: 397, Edges: []Edge{{Kind: Call, Target: 5189, Callee: 393}}},                                                                        // 5188 freshName
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 795}}},                                                                                      // 5189 freshName
	{Rule: 398, Edges: []Edge{{Kind: Call, Target: 5191, Callee: 394}}},                                                                        // 5190 freshRelay
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 797}}},                                                                                      // 5191 freshRelay
	{Rule: 399, Edges: []Edge{{Kind: Call, Target: 5193, Callee: 393}}},                                                                        // 5192 freshField
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 799}}},                                                                                      // 5193 freshField
	{Rule: 400, Edges: []Edge{{Kind: Call, Target: 5195, Callee: 393}}},                                                                        // 5194 field
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 801}}},                                                                                      // 5195 field
	{Rule: 401, Edges: []Edge{{Kind: Call, Target: 5197, Callee: 393}}},                                                                        // 5196 schemaRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 803}}},                                                                                      // 5197 schemaRef
	{Rule: 402, Edges: []Edge{{Kind: Call, Target: 5199, Callee: 393}}},                                                                        // 5198 jsonWireSchemaRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 805}}},                                                                                      // 5199 jsonWireSchemaRef
	{Rule: 403, Edges: []Edge{{Kind: Call, Target: 5201, Callee: 393}}},                                                                        // 5200 cborWireSchemaRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 807}}},                                                                                      // 5201 cborWireSchemaRef
	{Rule: 404, Edges: []Edge{{Kind: Call, Target: 5203, Callee: 393}}},                                                                        // 5202 avroWireSchemaRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 809}}},                                                                                      // 5203 avroWireSchemaRef
	{Rule: 405, Edges: []Edge{{Kind: Call, Target: 5205, Callee: 393}}},                                                                        // 5204 codecRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 811}}},                                                                                      // 5205 codecRef
	{Rule: 406, Edges: []Edge{{Kind: Call, Target: 5207, Callee: 393}}},                                                                        // 5206 resourceRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 813}}},                                                                                      // 5207 resourceRef
	{Rule: 407, Edges: []Edge{{Kind: Call, Target: 5209, Callee: 393}}},                                                                        // 5208 clientRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 815}}},                                                                                      // 5209 clientRef
	{Rule: 408, Edges: []Edge{{Kind: Call, Target: 5211, Callee: 393}}},                                                                        // 5210 vhostRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 817}}},                                                                                      // 5211 vhostRef
	{Rule: 409, Edges: []Edge{{Kind: Call, Target: 5213, Callee: 393}}},                                                                        // 5212 endpointRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 819}}},                                                                                      // 5213 endpointRef
	{Rule: 410, Edges: []Edge{{Kind: Call, Target: 5215, Callee: 393}}},                                                                        // 5214 signalingRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 821}}},                                                                                      // 5215 signalingRef
	{Rule: 411, Edges: []Edge{{Kind: Call, Target: 5217, Callee: 393}}},                                                                        // 5216 branchRef
	{Rule: 411, Edges: []Edge{{Kind: Step, Target: 823}}},                                                                                      // 5217 branchRef
	{Rule: 412, Edges: []Edge{{Kind: Call, Target: 5219, Callee: 394}}},                                                                        // 5218 relayRef
	{Rule: 412, Edges: []Edge{{Kind: Step, Target: 825}}},                                                                                      // 5219 relayRef
	{Rule: 413, Edges: []Edge{{Kind: Call, Target: 5221, Callee: 393}}},                                                                        // 5220 ingestorRef
	{Rule: 413, Edges: []Edge{{Kind: Step, Target: 827}}},                                                                                      // 5221 ingestorRef
	{Rule: 414, Edges: []Edge{{Kind: Call, Target: 5223, Callee: 393}}},                                                                        // 5222 reingestorRef
	{Rule: 414, Edges: []Edge{{Kind: Step, Target: 829}}},                                                                                      // 5223 reingestorRef
	{Rule: 415, Edges: []Edge{{Kind: Call, Target: 5225, Callee: 393}}},                                                                        // 5224 junctionRef
	{Rule: 415, Edges: []Edge{{Kind: Step, Target: 831}}},                                                                                      // 5225 junctionRef
	{Rule: 416, Edges: []Edge{{Kind: Call, Target: 5227, Callee: 393}}},                                                                        // 5226 deduplicatorRef
	{Rule: 416, Edges: []Edge{{Kind: Step, Target: 833}}},                                                                                      // 5227 deduplicatorRef
	{Rule: 417, Edges: []Edge{{Kind: Call, Target: 5229, Callee: 393}}},                                                                        // 5228 reordererRef
	{Rule: 417, Edges: []Edge{{Kind: Step, Target: 835}}},                                                                                      // 5229 reordererRef
	{Rule: 418, Edges: []Edge{{Kind: Call, Target: 5231, Callee: 393}}},                                                                        // 5230 windowRef
	{Rule: 418, Edges: []Edge{{Kind: Step, Target: 837}}},                                                                                      // 5231 windowRef
	{Rule: 419, Edges: []Edge{{Kind: Call, Target: 5233, Callee: 393}}},                                                                        // 5232 correlatorRef
	{Rule: 419, Edges: []Edge{{Kind: Step, Target: 839}}},                                                                                      // 5233 correlatorRef
	{Rule: 420, Edges: []Edge{{Kind: Call, Target: 5235, Callee: 393}}},                                                                        // 5234 joinRef
	{Rule: 420, Edges: []Edge{{Kind: Step, Target: 841}}},                                                                                      // 5235 joinRef
	{Rule: 421, Edges: []Edge{{Kind: Call, Target: 5237, Callee: 393}}},                                                                        // 5236 inferencerRef
	{Rule: 421, Edges: []Edge{{Kind: Step, Target: 843}}},                                                                                      // 5237 inferencerRef
	{Rule: 422, Edges: []Edge{{Kind: Call, Target: 5239, Callee: 393}}},                                                                        // 5238 wasmRef
	{Rule: 422, Edges: []Edge{{Kind: Step, Target: 845}}},                                                                                      // 5239 wasmRef
	{Rule: 423, Edges: []Edge{{Kind: Call, Target: 5241, Callee: 393}}},                                                                        // 5240 generatorRef
	{Rule: 423, Edges: []Edge{{Kind: Step, Target: 847}}},                                                                                      // 5241 generatorRef
	{Rule: 424, Edges: []Edge{{Kind: Call, Target: 5243, Callee: 393}}},                                                                        // 5242 emitterRef
	{Rule: 424, Edges: []Edge{{Kind: Step, Target: 849}}},                                                                                      // 5243 emitterRef
	{Rule: 425, Edges: []Edge{{Kind: Call, Target: 5245, Callee: 393}}},                                                                        // 5244 placementRef
	{Rule: 425, Edges: []Edge{{Kind: Step, Target: 851}}},                                                                                      // 5245 placementRef
	{Rule: 426, Edges: []Edge{{Kind: Call, Target: 5247, Callee: 393}}},                                                                        // 5246 hashMapRef
	{Rule: 426, Edges: []Edge{{Kind: Step, Target: 853}}},                                                                                      // 5247 hashMapRef
	{Rule: 427, Edges: []Edge{{Kind: Call, Target: 5249, Callee: 393}}},                                                                        // 5248 udfRef
	{Rule: 427, Edges: []Edge{{Kind: Step, Target: 855}}},                                                                                      // 5249 udfRef
	{Rule: 428, Edges: []Edge{{Kind: Call, Target: 5251, Callee: 393}}},                                                                        // 5250 nodeMember
	{Rule: 428, Edges: []Edge{{Kind: Step, Target: 857}}},                                                                                      // 5251 nodeMember
	{Rule: 429, Edges: []Edge{{Kind: Call, Target: 5253, Callee: 393}}},                                                                        // 5252 domainRef
	{Rule: 429, Edges: []Edge{{Kind: Step, Target: 859}}},                                                                                      // 5253 domainRef
	{Rule: 430, Edges: []Edge{{Kind: Call, Target: 5255, Callee: 393}}},                                                                        // 5254 userRef
	{Rule: 430, Edges: []Edge{{Kind: Step, Target: 861}}},                                                                                      // 5255 userRef
	{Rule: 431, Edges: []Edge{{Kind: Call, Target: 5257, Callee: 393}}},                                                                        // 5256 tokenRef
	{Rule: 431, Edges: []Edge{{Kind: Step, Target: 863}}},                                                                                      // 5257 tokenRef
	{Rule: 432, Edges: []Edge{{Kind: Call, Target: 5259, Callee: 393}}},                                                                        // 5258 subscriptionRef
	{Rule: 432, Edges: []Edge{{Kind: Step, Target: 865}}},                                                                                      // 5259 subscriptionRef
	{Rule: 433, Edges: []Edge{{Kind: Call, Target: 5261, Callee: 173}}},                                                                        // 5260 nodeRef
	{Rule: 433, Edges: []Edge{{Kind: Step, Target: 867}}},                                                                                      // 5261 nodeRef
	{Rule: 433}, // 5262 nodeRef
}
