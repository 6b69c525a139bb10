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
	NsplParserRULE_ranking:               500,
	NsplParserRULE_rankingKey:            502,
	NsplParserRULE_windowBounds:          504,
	NsplParserRULE_messageBound:          506,
	NsplParserRULE_durationBound:         508,
	NsplParserRULE_createCorrelator:      510,
	NsplParserRULE_timeoutAction:         512,
	NsplParserRULE_createJoin:            514,
	NsplParserRULE_joinMatch:             516,
	NsplParserRULE_maxLag:                518,
	NsplParserRULE_idle:                  520,
	NsplParserRULE_lookupTarget:          522,
	NsplParserRULE_postgresLookup:        524,
	NsplParserRULE_redisLookup:           526,
	NsplParserRULE_httpLookup:            528,
	NsplParserRULE_requestBody:           530,
	NsplParserRULE_requestLimit:          532,
	NsplParserRULE_cache:                 534,
	NsplParserRULE_createInferencer:      536,
	NsplParserRULE_tensorInput:           538,
	NsplParserRULE_tensorDeclaration:     540,
	NsplParserRULE_tensorDimension:       542,
	NsplParserRULE_createWasm:            544,
	NsplParserRULE_guestFuel:             546,
	NsplParserRULE_guestMemory:           548,
	NsplParserRULE_resetWasm:             550,
	NsplParserRULE_branchValue:           552,
	NsplParserRULE_signedLiteral:         554,
	NsplParserRULE_number:                556,
	NsplParserRULE_createGenerator:       558,
	NsplParserRULE_alterGenerator:        560,
	NsplParserRULE_generatorOperation:    562,
	NsplParserRULE_createIngestor:        564,
	NsplParserRULE_ingestError:           566,
	NsplParserRULE_generalRoute:          568,
	NsplParserRULE_ingestOrigin:          570,
	NsplParserRULE_decoding:              572,
	NsplParserRULE_placedField:           574,
	NsplParserRULE_decodedField:          576,
	NsplParserRULE_fieldOption:           578,
	NsplParserRULE_timestamp:             580,
	NsplParserRULE_ingestSource:          582,
	NsplParserRULE_kafkaSource:           584,
	NsplParserRULE_tombstoneRule:         586,
	NsplParserRULE_kafkaOffset:           588,
	NsplParserRULE_natsSource:            590,
	NsplParserRULE_endpointSource:        592,
	NsplParserRULE_pathSource:            594,
	NsplParserRULE_endpointMode:          596,
	NsplParserRULE_httpSource:            598,
	NsplParserRULE_nextPage:              600,
	NsplParserRULE_pollCursor:            602,
	NsplParserRULE_prometheusSource:      604,
	NsplParserRULE_pulsarSource:          606,
	NsplParserRULE_rabbitmqSource:        608,
	NsplParserRULE_sqsSource:             610,
	NsplParserRULE_redisSource:           612,
	NsplParserRULE_jetStreamSource:       614,
	NsplParserRULE_redisStreamSource:     616,
	NsplParserRULE_postgresSource:        618,
	NsplParserRULE_filesSource:           620,
	NsplParserRULE_fileMatch:             622,
	NsplParserRULE_listEvery:             624,
	NsplParserRULE_timeOrder:             626,
	NsplParserRULE_payloadField:          628,
	NsplParserRULE_mqttSource:            630,
	NsplParserRULE_zeromqSource:          632,
	NsplParserRULE_websocketsSource:      634,
	NsplParserRULE_syslogSource:          636,
	NsplParserRULE_clientSource:          638,
	NsplParserRULE_fieldsSource:          640,
	NsplParserRULE_requiredUsers:         642,
	NsplParserRULE_instances:             644,
	NsplParserRULE_logMode:               646,
	NsplParserRULE_queueMode:             648,
	NsplParserRULE_mqttMode:              650,
	NsplParserRULE_ackParallel:           652,
	NsplParserRULE_batchTimeout:          654,
	NsplParserRULE_ackSequential:         656,
	NsplParserRULE_noAckParallel:         658,
	NsplParserRULE_noAckSequential:       660,
	NsplParserRULE_noAck:                 662,
	NsplParserRULE_quiesce:               664,
	NsplParserRULE_quiesceMode:           666,
	NsplParserRULE_ingestorEntity:        668,
	NsplParserRULE_alterIngestor:         670,
	NsplParserRULE_ingestorOperation:     672,
	NsplParserRULE_rewindIngestor:        674,
	NsplParserRULE_resetDropped:          676,
	NsplParserRULE_createEmitter:         678,
	NsplParserRULE_perPartition:          680,
	NsplParserRULE_emitTarget:            682,
	NsplParserRULE_emitEncoding:          684,
	NsplParserRULE_codecSink:             686,
	NsplParserRULE_kafkaSink:             688,
	NsplParserRULE_exactlyOnce:           690,
	NsplParserRULE_natsSink:              692,
	NsplParserRULE_pulsarSink:            694,
	NsplParserRULE_rabbitmqSink:          696,
	NsplParserRULE_redisSink:             698,
	NsplParserRULE_redisStreamSink:       700,
	NsplParserRULE_mqttSink:              702,
	NsplParserRULE_zeromqSink:            704,
	NsplParserRULE_sqsSink:               706,
	NsplParserRULE_fifoGroup:             708,
	NsplParserRULE_sqsSinkMode:           710,
	NsplParserRULE_sqsQueue:              712,
	NsplParserRULE_sentrySink:            714,
	NsplParserRULE_syslogSink:            716,
	NsplParserRULE_noAckMode:             718,
	NsplParserRULE_ackMode:               720,
	NsplParserRULE_brokerMode:            722,
	NsplParserRULE_mqttSinkMode:          724,
	NsplParserRULE_natsSinkMode:          726,
	NsplParserRULE_rowSink:               728,
	NsplParserRULE_clickhouseSink:        730,
	NsplParserRULE_postgresSink:          732,
	NsplParserRULE_mysqlSink:             734,
	NsplParserRULE_mongodbSink:           736,
	NsplParserRULE_icebergSink:           738,
	NsplParserRULE_conflictAction:        740,
	NsplParserRULE_conflictDelete:        742,
	NsplParserRULE_parquetSink:           744,
	NsplParserRULE_linesSink:             746,
	NsplParserRULE_objectPlace:           748,
	NsplParserRULE_partitionBy:           750,
	NsplParserRULE_compression:           752,
	NsplParserRULE_valuesMap:             754,
	NsplParserRULE_valueItem:             756,
	NsplParserRULE_conflictTarget:        758,
	NsplParserRULE_maxBatch:              760,
	NsplParserRULE_commitPolicy:          762,
	NsplParserRULE_httpSink:              764,
	NsplParserRULE_method:                766,
	NsplParserRULE_requestMode:           768,
	NsplParserRULE_clientSink:            770,
	NsplParserRULE_derivedSink:           772,
	NsplParserRULE_clientBatch:           774,
	NsplParserRULE_alterEmitter:          776,
	NsplParserRULE_emitterOperation:      778,
	NsplParserRULE_anySinkMode:           780,
	NsplParserRULE_word:                  782,
	NsplParserRULE_name:                  784,
	NsplParserRULE_relayName:             786,
	NsplParserRULE_ident:                 788,
	NsplParserRULE_instantWord:           790,
	NsplParserRULE_freshName:             792,
	NsplParserRULE_freshRelay:            794,
	NsplParserRULE_freshField:            796,
	NsplParserRULE_field:                 798,
	NsplParserRULE_schemaRef:             800,
	NsplParserRULE_jsonWireSchemaRef:     802,
	NsplParserRULE_cborWireSchemaRef:     804,
	NsplParserRULE_avroWireSchemaRef:     806,
	NsplParserRULE_codecRef:              808,
	NsplParserRULE_resourceRef:           810,
	NsplParserRULE_clientRef:             812,
	NsplParserRULE_vhostRef:              814,
	NsplParserRULE_endpointRef:           816,
	NsplParserRULE_signalingRef:          818,
	NsplParserRULE_branchRef:             820,
	NsplParserRULE_relayRef:              822,
	NsplParserRULE_ingestorRef:           824,
	NsplParserRULE_reingestorRef:         826,
	NsplParserRULE_junctionRef:           828,
	NsplParserRULE_deduplicatorRef:       830,
	NsplParserRULE_reordererRef:          832,
	NsplParserRULE_windowRef:             834,
	NsplParserRULE_correlatorRef:         836,
	NsplParserRULE_joinRef:               838,
	NsplParserRULE_inferencerRef:         840,
	NsplParserRULE_wasmRef:               842,
	NsplParserRULE_generatorRef:          844,
	NsplParserRULE_emitterRef:            846,
	NsplParserRULE_placementRef:          848,
	NsplParserRULE_hashMapRef:            850,
	NsplParserRULE_udfRef:                852,
	NsplParserRULE_nodeMember:            854,
	NsplParserRULE_domainRef:             856,
	NsplParserRULE_userRef:               858,
	NsplParserRULE_tokenRef:              860,
	NsplParserRULE_subscriptionRef:       862,
	NsplParserRULE_nodeRef:               864,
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
	{{409, 409}},                         // 389
	{{398, 398}},                         // 390
	{{399, 399}},                         // 391
	{{392, 392}},                         // 392
	{{384, 384}},                         // 393
	{{412, 412}},                         // 394
	{{414, 414}},                         // 395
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
	{{436, 437}, {441, 466}},             // 416
	{{21, 21}, {151, 151}, {436, 437}, {441, 466}}, // 417
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {415, 419}, {436, 437}, {441, 466}}, // 418
	{{164, 164}, {436, 437}, {441, 466}}, // 419
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 866}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 869}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 901}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 903}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 934}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 946}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 948}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 972}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 977}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 986}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 996}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 998}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 1003}}},            // 24 setDomainText
	{Rule: 12, Stop: true},                                           // 25 setDomainText
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 1008}}},            // 26 startDomain
	{Rule: 13, Stop: true},                                           // 27 startDomain
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1013}}},            // 28 startAt
	{Rule: 14, Stop: true},                                           // 29 startAt
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 1023}}},            // 30 instant
	{Rule: 15, Stop: true},                                           // 31 instant
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 1025}}},            // 32 timeRate
	{Rule: 16, Stop: true},                                           // 33 timeRate
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 1029}}},            // 34 stopDomain
	{Rule: 17, Stop: true},                                           // 35 stopDomain
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 1031}}},            // 36 createUser
	{Rule: 18, Stop: true},                                           // 37 createUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 1037}}},            // 38 alterUser
	{Rule: 19, Stop: true},                                           // 39 alterUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1043}}},            // 40 dropDomain
	{Rule: 20, Stop: true},                                           // 41 dropDomain
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1049}}},            // 42 dropUser
	{Rule: 21, Stop: true},                                           // 43 dropUser
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 1055}}},            // 44 grant
	{Rule: 22, Stop: true},                                           // 45 grant
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 1060}}},            // 46 revoke
	{Rule: 23, Stop: true},                                           // 47 revoke
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1065}}},            // 48 scopedRight
	{Rule: 24, Stop: true},                                           // 49 scopedRight
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1072}}},            // 50 showGrants
	{Rule: 25, Stop: true},                                           // 51 showGrants
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1076}}},            // 52 createToken
	{Rule: 26, Stop: true},                                           // 53 createToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1085}}},            // 54 dropToken
	{Rule: 27, Stop: true},                                           // 55 dropToken
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 1093}}},            // 56 forUser
	{Rule: 28, Stop: true},                                           // 57 forUser
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1096}}},            // 58 createSchema
	{Rule: 29, Stop: true},                                           // 59 createSchema
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1100}}},            // 60 fieldList
	{Rule: 30, Stop: true},                                           // 61 fieldList
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1114}}},            // 62 schemaField
	{Rule: 31, Stop: true},                                           // 63 schemaField
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1127}}},            // 64 fieldModifiers
	{Rule: 32, Stop: true},                                           // 65 fieldModifiers
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1146}}},            // 66 nervixType
	{Rule: 33, Stop: true},                                           // 67 nervixType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1148}}},            // 68 scalarType
	{Rule: 34, Stop: true},                                           // 69 scalarType
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1150}}},            // 70 dimension
	{Rule: 35, Stop: true},                                           // 71 dimension
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1152}}},            // 72 alterSchema
	{Rule: 36, Stop: true},                                           // 73 alterSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1187}}},            // 74 schemaOperation
	{Rule: 37, Stop: true},                                           // 75 schemaOperation
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1189}}},            // 76 createWireSchema
	{Rule: 38, Stop: true},                                           // 77 createWireSchema
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1228}}},            // 78 wireMode
	{Rule: 39, Stop: true},                                           // 79 wireMode
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1231}}},            // 80 jsonField
	{Rule: 40, Stop: true},                                           // 81 jsonField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1243}}},            // 82 fieldPlace
	{Rule: 41, Stop: true},                                           // 83 fieldPlace
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1245}}},            // 84 jsonType
	{Rule: 42, Stop: true},                                           // 85 jsonType
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1247}}},            // 86 avroField
	{Rule: 43, Stop: true},                                           // 87 avroField
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1255}}},            // 88 named
	{Rule: 44, Stop: true},                                           // 89 named
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1258}}},            // 90 avroType
	{Rule: 45, Stop: true},                                           // 91 avroType
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1260}}},            // 92 alterWireSchema
	{Rule: 46, Stop: true},                                           // 93 alterWireSchema
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1316}}},            // 94 jsonWireOperation
	{Rule: 47, Stop: true},                                           // 95 jsonWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1329}}},            // 96 avroWireOperation
	{Rule: 48, Stop: true},                                           // 97 avroWireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1352}}},            // 98 wireOperation
	{Rule: 49, Stop: true},                                           // 99 wireOperation
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1354}}},            // 100 createCodec
	{Rule: 50, Stop: true},                                           // 101 createCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1366}}},            // 102 jsonCodec
	{Rule: 51, Stop: true},                                           // 103 jsonCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1376}}},            // 104 cborCodec
	{Rule: 52, Stop: true},                                           // 105 cborCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1386}}},            // 106 avroCodec
	{Rule: 53, Stop: true},                                           // 107 avroCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1396}}},            // 108 jaqCodec
	{Rule: 54, Stop: true},                                           // 109 jaqCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1404}}},            // 110 protobufCodec
	{Rule: 55, Stop: true},                                           // 111 protobufCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1417}}},            // 112 syslogCodec
	{Rule: 56, Stop: true},                                           // 113 syslogCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1422}}},            // 114 textCodec
	{Rule: 57, Stop: true},                                           // 115 textCodec
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1441}}},            // 116 textFormat
	{Rule: 58, Stop: true},                                           // 117 textFormat
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1443}}},            // 118 codecJaq
	{Rule: 59, Stop: true},                                           // 119 codecJaq
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1456}}},            // 120 onIngestion
	{Rule: 60, Stop: true},                                           // 121 onIngestion
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1460}}},            // 122 onEmitting
	{Rule: 61, Stop: true},                                           // 123 onEmitting
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1464}}},            // 124 jaqFuel
	{Rule: 62, Stop: true},                                           // 125 jaqFuel
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1468}}},            // 126 codecEncode
	{Rule: 63, Stop: true},                                           // 127 codecEncode
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1480}}},            // 128 encodeRule
	{Rule: 64, Stop: true},                                           // 129 encodeRule
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1490}}},            // 130 fieldEncoding
	{Rule: 65, Stop: true},                                           // 131 fieldEncoding
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1492}}},            // 132 createResource
	{Rule: 66, Stop: true},                                           // 133 createResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1495}}},            // 134 dropResource
	{Rule: 67, Stop: true},                                           // 135 dropResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1501}}},            // 136 uploadResource
	{Rule: 68, Stop: true},                                           // 137 uploadResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1507}}},            // 138 rebindResource
	{Rule: 69, Stop: true},                                           // 139 rebindResource
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1540}}},            // 140 rebindUser
	{Rule: 70, Stop: true},                                           // 141 rebindUser
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1542}}},            // 142 createVhost
	{Rule: 71, Stop: true},                                           // 143 createVhost
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1555}}},            // 144 withTls
	{Rule: 72, Stop: true},                                           // 145 withTls
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1561}}},            // 146 createEndpoint
	{Rule: 73, Stop: true},                                           // 147 createEndpoint
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1578}}},            // 148 requirement
	{Rule: 74, Stop: true},                                           // 149 requirement
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1596}}},            // 150 signature
	{Rule: 75, Stop: true},                                           // 151 signature
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1602}}},            // 152 withSignaling
	{Rule: 76, Stop: true},                                           // 153 withSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1607}}},            // 154 path
	{Rule: 77, Stop: true},                                           // 155 path
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1609}}},            // 156 createSignaling
	{Rule: 78, Stop: true},                                           // 157 createSignaling
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1648}}},            // 158 signalingFormat
	{Rule: 79, Stop: true},                                           // 159 signalingFormat
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1666}}},            // 160 signalingStep
	{Rule: 80, Stop: true},                                           // 161 signalingStep
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1668}}},            // 162 capture
	{Rule: 81, Stop: true},                                           // 163 capture
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1671}}},            // 164 failJaq
	{Rule: 82, Stop: true},                                           // 165 failJaq
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1675}}},            // 166 programs
	{Rule: 83, Stop: true},                                           // 167 programs
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1683}}},            // 168 createBranch
	{Rule: 84, Stop: true},                                           // 169 createBranch
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1698}}},            // 170 partitions
	{Rule: 85, Stop: true},                                           // 171 partitions
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1701}}},            // 172 branchLimit
	{Rule: 86, Stop: true},                                           // 173 branchLimit
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1707}}},            // 174 alterBranch
	{Rule: 87, Stop: true},                                           // 175 alterBranch
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1711}}},            // 176 branchOperation
	{Rule: 88, Stop: true},                                           // 177 branchOperation
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1714}}},            // 178 createRelay
	{Rule: 89, Stop: true},                                           // 179 createRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1731}}},            // 180 materializedState
	{Rule: 90, Stop: true},                                           // 181 materializedState
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1738}}},            // 182 alterRelay
	{Rule: 91, Stop: true},                                           // 183 alterRelay
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1765}}},            // 184 relayOperation
	{Rule: 92, Stop: true},                                           // 185 relayOperation
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1767}}},            // 186 createClient
	{Rule: 93, Stop: true},                                           // 187 createClient
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1801}}},            // 188 clientType
	{Rule: 94, Stop: true},                                           // 189 clientType
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1803}}},            // 190 mount
	{Rule: 95, Stop: true},                                           // 191 mount
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1808}}},            // 192 createPlacement
	{Rule: 96, Stop: true},                                           // 193 createPlacement
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1819}}},            // 194 nodeMembers
	{Rule: 97, Stop: true},                                           // 195 nodeMembers
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1827}}},            // 196 nodeTargets
	{Rule: 98, Stop: true},                                           // 197 nodeTargets
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1835}}},            // 198 alterPlacement
	{Rule: 99, Stop: true},                                           // 199 alterPlacement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1862}}},           // 200 placementOperation
	{Rule: 100, Stop: true},                                          // 201 placementOperation
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1864}}},           // 202 createHashMap
	{Rule: 101, Stop: true},                                          // 203 createHashMap
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1875}}},           // 204 lookup
	{Rule: 102, Stop: true},                                          // 205 lookup
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1930}}},           // 206 createUdf
	{Rule: 103, Stop: true},                                          // 207 createUdf
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1932}}},           // 208 udfArgument
	{Rule: 104, Stop: true},                                          // 209 udfArgument
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1937}}},           // 210 createSubscription
	{Rule: 105, Stop: true},                                          // 211 createSubscription
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1950}}},           // 212 sampleRate
	{Rule: 106, Stop: true},                                          // 213 sampleRate
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1955}}},           // 214 deleteSubscription
	{Rule: 107, Stop: true},                                          // 215 deleteSubscription
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1959}}},           // 216 dropStatement
	{Rule: 108, Stop: true},                                          // 217 dropStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2114}}},           // 218 droppedModel
	{Rule: 109, Stop: true},                                          // 219 droppedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2116}}},           // 220 showStatement
	{Rule: 110, Stop: true},                                          // 221 showStatement
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2155}}},           // 222 showCreateDomain
	{Rule: 111, Stop: true},                                          // 223 showCreateDomain
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2225}}},           // 224 modelRef
	{Rule: 112, Stop: true},                                          // 225 modelRef
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2227}}},           // 226 describeStatement
	{Rule: 113, Stop: true},                                          // 227 describeStatement
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2289}}},           // 228 describedModel
	{Rule: 114, Stop: true},                                          // 229 describedModel
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2291}}},           // 230 branchBindings
	{Rule: 115, Stop: true},                                          // 231 branchBindings
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2305}}},           // 232 branchBinding
	{Rule: 116, Stop: true},                                          // 233 branchBinding
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2309}}},           // 234 describeTransaction
	{Rule: 117, Stop: true},                                          // 235 describeTransaction
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2320}}},           // 236 formatSelector
	{Rule: 118, Stop: true},                                          // 237 formatSelector
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2323}}},           // 238 cordonNode
	{Rule: 119, Stop: true},                                          // 239 cordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2327}}},           // 240 uncordonNode
	{Rule: 120, Stop: true},                                          // 241 uncordonNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2331}}},           // 242 drainNode
	{Rule: 121, Stop: true},                                          // 243 drainNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2335}}},           // 244 dropNode
	{Rule: 122, Stop: true},                                          // 245 dropNode
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2341}}},           // 246 rebalance
	{Rule: 123, Stop: true},                                          // 247 rebalance
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2346}}},           // 248 relocate
	{Rule: 124, Stop: true},                                          // 249 relocate
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2362}}},           // 250 relocation
	{Rule: 125, Stop: true},                                          // 251 relocation
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2380}}},           // 252 movedMember
	{Rule: 126, Stop: true},                                          // 253 movedMember
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2385}}},           // 254 members
	{Rule: 127, Stop: true},                                          // 255 members
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2393}}},           // 256 preferences
	{Rule: 128, Stop: true},                                          // 257 preferences
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2427}}},           // 258 member
	{Rule: 129, Stop: true},                                          // 259 member
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2429}}},           // 260 useDomain
	{Rule: 130, Stop: true},                                          // 261 useDomain
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2432}}},           // 262 listDomains
	{Rule: 131, Stop: true},                                          // 263 listDomains
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2435}}},           // 264 begin
	{Rule: 132, Stop: true},                                          // 265 begin
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2437}}},           // 266 commit
	{Rule: 133, Stop: true},                                          // 267 commit
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2439}}},           // 268 revert
	{Rule: 134, Stop: true},                                          // 269 revert
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2441}}},           // 270 attachTransaction
	{Rule: 135, Stop: true},                                          // 271 attachTransaction
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2445}}},           // 272 backup
	{Rule: 136, Stop: true},                                          // 273 backup
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2495}}},           // 274 restore
	{Rule: 137, Stop: true},                                          // 275 restore
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2499}}},           // 276 restoreOptions
	{Rule: 138, Stop: true},                                          // 277 restoreOptions
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2508}}},           // 278 expr
	{Rule: 139, Stop: true},                                          // 279 expr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2528}}},           // 280 term
	{Rule: 140, Stop: true},                                          // 281 term
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2596}}},           // 282 comparison
	{Rule: 141, Stop: true},                                          // 283 comparison
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2609}}},           // 284 primary
	{Rule: 142, Stop: true},                                          // 285 primary
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2611}}},           // 286 literal
	{Rule: 143, Stop: true},                                          // 287 literal
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2613}}},           // 288 udfCall
	{Rule: 144, Stop: true},                                          // 289 udfCall
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2620}}},           // 290 call
	{Rule: 145, Stop: true},                                          // 291 call
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2651}}},           // 292 nestedType
	{Rule: 146, Stop: true},                                          // 293 nestedType
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2653}}},           // 294 functionName
	{Rule: 147, Stop: true},                                          // 295 functionName
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2666}}},           // 296 arguments
	{Rule: 148, Stop: true},                                          // 297 arguments
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2668}}},           // 298 array
	{Rule: 149, Stop: true},                                          // 299 array
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2682}}},           // 300 ifExpr
	{Rule: 150, Stop: true},                                          // 301 ifExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2690}}},           // 302 caseExpr
	{Rule: 151, Stop: true},                                          // 303 caseExpr
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2705}}},           // 304 caseOperand
	{Rule: 152, Stop: true},                                          // 305 caseOperand
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2707}}},           // 306 whenArm
	{Rule: 153, Stop: true},                                          // 307 whenArm
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2718}}},           // 308 fieldRef
	{Rule: 154, Stop: true},                                          // 309 fieldRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2720}}},           // 310 stateRef
	{Rule: 155, Stop: true},                                          // 311 stateRef
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2726}}},           // 312 fieldName
	{Rule: 156, Stop: true},                                          // 313 fieldName
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2728}}},           // 314 scope
	{Rule: 157, Stop: true},                                          // 315 scope
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2730}}},           // 316 castType
	{Rule: 158, Stop: true},                                          // 317 castType
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2732}}},           // 318 ifNotExists
	{Rule: 159, Stop: true},                                          // 319 ifNotExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2736}}},           // 320 ifExists
	{Rule: 160, Stop: true},                                          // 321 ifExists
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2739}}},           // 322 orReplace
	{Rule: 161, Stop: true},                                          // 323 orReplace
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2742}}},           // 324 attachment
	{Rule: 162, Stop: true},                                          // 325 attachment
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2744}}},           // 326 count
	{Rule: 163, Stop: true},                                          // 327 count
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2746}}},           // 328 unsigned
	{Rule: 164, Stop: true},                                          // 329 unsigned
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2748}}},           // 330 duration
	{Rule: 165, Stop: true},                                          // 331 duration
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2751}}},           // 332 durationUnit
	{Rule: 166, Stop: true},                                          // 333 durationUnit
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2753}}},           // 334 byteSize
	{Rule: 167, Stop: true},                                          // 335 byteSize
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2756}}},           // 336 byteUnit
	{Rule: 168, Stop: true},                                          // 337 byteUnit
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2760}}},           // 338 externalName
	{Rule: 169, Stop: true},                                          // 339 externalName
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2762}}},           // 340 literalValue
	{Rule: 170, Stop: true},                                          // 341 literalValue
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2764}}},           // 342 resourceBinding
	{Rule: 171, Stop: true},                                          // 343 resourceBinding
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2769}}},           // 344 versionSelector
	{Rule: 172, Stop: true},                                          // 345 versionSelector
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2784}}},           // 346 hostName
	{Rule: 173, Stop: true},                                          // 347 hostName
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2786}}},           // 348 hostLabel
	{Rule: 174, Stop: true},                                          // 349 hostLabel
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2803}}},           // 350 hostAtom
	{Rule: 175, Stop: true},                                          // 351 hostAtom
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2805}}},           // 352 configBlock
	{Rule: 176, Stop: true},                                          // 353 configBlock
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2822}}},           // 354 configEntry
	{Rule: 177, Stop: true},                                          // 355 configEntry
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2829}}},           // 356 configValue
	{Rule: 178, Stop: true},                                          // 357 configValue
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2831}}},           // 358 inputs
	{Rule: 179, Stop: true},                                          // 359 inputs
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2842}}},           // 360 input
	{Rule: 180, Stop: true},                                          // 361 input
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2846}}},           // 362 collect
	{Rule: 181, Stop: true},                                          // 363 collect
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2855}}},           // 364 filter
	{Rule: 182, Stop: true},                                          // 365 filter
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2858}}},           // 366 whereClause
	{Rule: 183, Stop: true},                                          // 367 whereClause
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2865}}},           // 368 branching
	{Rule: 184, Stop: true},                                          // 369 branching
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2867}}},           // 370 stateDependency
	{Rule: 185, Stop: true},                                          // 371 stateDependency
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2890}}},           // 372 statePolicy
	{Rule: 186, Stop: true},                                          // 373 statePolicy
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2894}}},           // 374 defaultSet
	{Rule: 187, Stop: true},                                          // 375 defaultSet
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2900}}},           // 376 construction
	{Rule: 188, Stop: true},                                          // 377 construction
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2911}}},           // 378 inherit
	{Rule: 189, Stop: true},                                          // 379 inherit
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2934}}},           // 380 inheritItem
	{Rule: 190, Stop: true},                                          // 381 inheritItem
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2939}}},           // 382 setClause
	{Rule: 191, Stop: true},                                          // 383 setClause
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2948}}},           // 384 assignment
	{Rule: 192, Stop: true},                                          // 385 assignment
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2956}}},           // 386 setTarget
	{Rule: 193, Stop: true},                                          // 387 setTarget
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2958}}},           // 388 invokeClause
	{Rule: 194, Stop: true},                                          // 389 invokeClause
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2967}}},           // 390 invocation
	{Rule: 195, Stop: true},                                          // 391 invocation
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2972}}},           // 392 flush
	{Rule: 196, Stop: true},                                          // 393 flush
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2983}}},           // 394 retry
	{Rule: 197, Stop: true},                                          // 395 retry
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2990}}},           // 396 ackTimeout
	{Rule: 198, Stop: true},                                          // 397 ackTimeout
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2996}}},           // 398 ackWindow
	{Rule: 199, Stop: true},                                          // 399 ackWindow
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2998}}},           // 400 parallel
	{Rule: 200, Stop: true},                                          // 401 parallel
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3003}}},           // 402 messageError
	{Rule: 201, Stop: true},                                          // 403 messageError
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 3022}}},           // 404 errorSet
	{Rule: 202, Stop: true},                                          // 405 errorSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 3026}}},           // 406 generalError
	{Rule: 203, Stop: true},                                          // 407 generalError
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3034}}},           // 408 route
	{Rule: 204, Stop: true},                                          // 409 route
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3043}}},           // 410 into
	{Rule: 205, Stop: true},                                          // 411 into
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3051}}},           // 412 entryRoute
	{Rule: 206, Stop: true},                                          // 413 entryRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3078}}},           // 414 entryBranch
	{Rule: 207, Stop: true},                                          // 415 entryBranch
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3084}}},           // 416 branchSet
	{Rule: 208, Stop: true},                                          // 417 branchSet
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3092}}},           // 418 setRoute
	{Rule: 209, Stop: true},                                          // 419 setRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3107}}},           // 420 windowRoute
	{Rule: 210, Stop: true},                                          // 421 windowRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3125}}},           // 422 wasmRoute
	{Rule: 211, Stop: true},                                          // 423 wasmRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3136}}},           // 424 addedRoute
	{Rule: 212, Stop: true},                                          // 425 addedRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3145}}},           // 426 addedEntryRoute
	{Rule: 213, Stop: true},                                          // 427 addedEntryRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3157}}},           // 428 addedSetRoute
	{Rule: 214, Stop: true},                                          // 429 addedSetRoute
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3169}}},           // 430 createReingestor
	{Rule: 215, Stop: true},                                          // 431 createReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3187}}},           // 432 alterReingestor
	{Rule: 216, Stop: true},                                          // 433 alterReingestor
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3201}}},           // 434 reingestorOperation
	{Rule: 217, Stop: true},                                          // 435 reingestorOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3231}}},           // 436 nodeOperation
	{Rule: 218, Stop: true},                                          // 437 nodeOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3257}}},           // 438 inputOperation
	{Rule: 219, Stop: true},                                          // 439 inputOperation
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3259}}},           // 440 createJunction
	{Rule: 220, Stop: true},                                          // 441 createJunction
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3284}}},           // 442 unnest
	{Rule: 221, Stop: true},                                          // 443 unnest
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3293}}},           // 444 unnestedList
	{Rule: 222, Stop: true},                                          // 445 unnestedList
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3314}}},           // 446 selection
	{Rule: 223, Stop: true},                                          // 447 selection
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3316}}},           // 448 sortKey
	{Rule: 224, Stop: true},                                          // 449 sortKey
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3320}}},           // 450 createDeduplicator
	{Rule: 225, Stop: true},                                          // 451 createDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3343}}},           // 452 deduplicateOn
	{Rule: 226, Stop: true},                                          // 453 deduplicateOn
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3353}}},           // 454 maxTime
	{Rule: 227, Stop: true},                                          // 455 maxTime
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3357}}},           // 456 createReorderer
	{Rule: 228, Stop: true},                                          // 457 createReorderer
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3380}}},           // 458 orderBy
	{Rule: 229, Stop: true},                                          // 459 orderBy
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3395}}},           // 460 processorOperation
	{Rule: 230, Stop: true},                                          // 461 processorOperation
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3397}}},           // 462 alterJunction
	{Rule: 231, Stop: true},                                          // 463 alterJunction
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3407}}},           // 464 alterDeduplicator
	{Rule: 232, Stop: true},                                          // 465 alterDeduplicator
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3422}}},           // 466 deduplicatorOperation
	{Rule: 233, Stop: true},                                          // 467 deduplicatorOperation
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3424}}},           // 468 alterReorderer
	{Rule: 234, Stop: true},                                          // 469 alterReorderer
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3439}}},           // 470 reordererOperation
	{Rule: 235, Stop: true},                                          // 471 reordererOperation
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3441}}},           // 472 createWindow
	{Rule: 236, Stop: true},                                          // 473 createWindow
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3477}}},           // 474 windowExtent
	{Rule: 237, Stop: true},                                          // 475 windowExtent
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3488}}},           // 476 windowCalendar
	{Rule: 238, Stop: true},                                          // 477 windowCalendar
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3498}}},           // 478 windowStep
	{Rule: 239, Stop: true},                                          // 479 windowStep
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3501}}},           // 480 windowAlignment
	{Rule: 240, Stop: true},                                          // 481 windowAlignment
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3510}}},           // 482 windowOffset
	{Rule: 241, Stop: true},                                          // 483 windowOffset
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3513}}},           // 484 windowLateness
	{Rule: 242, Stop: true},                                          // 485 windowLateness
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3516}}},           // 486 windowSession
	{Rule: 243, Stop: true},                                          // 487 windowSession
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3524}}},           // 488 sessionWidth
	{Rule: 244, Stop: true},                                          // 489 sessionWidth
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3527}}},           // 490 latestBy
	{Rule: 245, Stop: true},                                          // 491 latestBy
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3540}}},           // 492 deleteWhen
	{Rule: 246, Stop: true},                                          // 493 deleteWhen
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3544}}},           // 494 groupBy
	{Rule: 247, Stop: true},                                          // 495 groupBy
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3554}}},           // 496 emitEach
	{Rule: 248, Stop: true},                                          // 497 emitEach
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3560}}},           // 498 groupTtl
	{Rule: 249, Stop: true},                                          // 499 groupTtl
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3563}}},           // 500 ranking
	{Rule: 250, Stop: true},                                          // 501 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3582}}},           // 502 rankingKey
	{Rule: 251, Stop: true},                                          // 503 rankingKey
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3594}}},           // 504 windowBounds
	{Rule: 252, Stop: true},                                          // 505 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3596}}},           // 506 messageBound
	{Rule: 253, Stop: true},                                          // 507 messageBound
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3599}}},           // 508 durationBound
	{Rule: 254, Stop: true},                                          // 509 durationBound
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3603}}},           // 510 createCorrelator
	{Rule: 255, Stop: true},                                          // 511 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3640}}},           // 512 timeoutAction
	{Rule: 256, Stop: true},                                          // 513 timeoutAction
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3642}}},           // 514 createJoin
	{Rule: 257, Stop: true},                                          // 515 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3673}}},           // 516 joinMatch
	{Rule: 258, Stop: true},                                          // 517 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3714}}},           // 518 maxLag
	{Rule: 259, Stop: true},                                          // 519 maxLag
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3718}}},           // 520 idle
	{Rule: 260, Stop: true},                                          // 521 idle
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3724}}},           // 522 lookupTarget
	{Rule: 261, Stop: true},                                          // 523 lookupTarget
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3726}}},           // 524 postgresLookup
	{Rule: 262, Stop: true},                                          // 525 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3745}}},           // 526 redisLookup
	{Rule: 263, Stop: true},                                          // 527 redisLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3750}}},           // 528 httpLookup
	{Rule: 264, Stop: true},                                          // 529 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3763}}},           // 530 requestBody
	{Rule: 265, Stop: true},                                          // 531 requestBody
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3766}}},           // 532 requestLimit
	{Rule: 266, Stop: true},                                          // 533 requestLimit
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3770}}},           // 534 cache
	{Rule: 267, Stop: true},                                          // 535 cache
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3773}}},           // 536 createInferencer
	{Rule: 268, Stop: true},                                          // 537 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3827}}},           // 538 tensorInput
	{Rule: 269, Stop: true},                                          // 539 tensorInput
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3831}}},           // 540 tensorDeclaration
	{Rule: 270, Stop: true},                                          // 541 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3853}}},           // 542 tensorDimension
	{Rule: 271, Stop: true},                                          // 543 tensorDimension
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3855}}},           // 544 createWasm
	{Rule: 272, Stop: true},                                          // 545 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3899}}},           // 546 guestFuel
	{Rule: 273, Stop: true},                                          // 547 guestFuel
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3903}}},           // 548 guestMemory
	{Rule: 274, Stop: true},                                          // 549 guestMemory
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3907}}},           // 550 resetWasm
	{Rule: 275, Stop: true},                                          // 551 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3936}}},           // 552 branchValue
	{Rule: 276, Stop: true},                                          // 553 branchValue
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3943}}},           // 554 signedLiteral
	{Rule: 277, Stop: true},                                          // 555 signedLiteral
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3945}}},           // 556 number
	{Rule: 278, Stop: true},                                          // 557 number
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3947}}},           // 558 createGenerator
	{Rule: 279, Stop: true},                                          // 559 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3963}}},           // 560 alterGenerator
	{Rule: 280, Stop: true},                                          // 561 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3989}}},           // 562 generatorOperation
	{Rule: 281, Stop: true},                                          // 563 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3992}}},           // 564 createIngestor
	{Rule: 282, Stop: true},                                          // 565 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4012}}},           // 566 ingestError
	{Rule: 283, Stop: true},                                          // 567 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4020}}},           // 568 generalRoute
	{Rule: 284, Stop: true},                                          // 569 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4050}}},           // 570 ingestOrigin
	{Rule: 285, Stop: true},                                          // 571 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4052}}},           // 572 decoding
	{Rule: 286, Stop: true},                                          // 573 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4090}}},           // 574 placedField
	{Rule: 287, Stop: true},                                          // 575 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4107}}},           // 576 decodedField
	{Rule: 288, Stop: true},                                          // 577 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4119}}},           // 578 fieldOption
	{Rule: 289, Stop: true},                                          // 579 fieldOption
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4121}}},           // 580 timestamp
	{Rule: 290, Stop: true},                                          // 581 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4148}}},           // 582 ingestSource
	{Rule: 291, Stop: true},                                          // 583 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4150}}},           // 584 kafkaSource
	{Rule: 292, Stop: true},                                          // 585 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4174}}},           // 586 tombstoneRule
	{Rule: 293, Stop: true},                                          // 587 tombstoneRule
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4182}}},           // 588 kafkaOffset
	{Rule: 294, Stop: true},                                          // 589 kafkaOffset
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4184}}},           // 590 natsSource
	{Rule: 295, Stop: true},                                          // 591 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4198}}},           // 592 endpointSource
	{Rule: 296, Stop: true},                                          // 593 endpointSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4204}}},           // 594 pathSource
	{Rule: 297, Stop: true},                                          // 595 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4225}}},           // 596 endpointMode
	{Rule: 298, Stop: true},                                          // 597 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4227}}},           // 598 httpSource
	{Rule: 299, Stop: true},                                          // 599 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4237}}},           // 600 nextPage
	{Rule: 300, Stop: true},                                          // 601 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4248}}},           // 602 pollCursor
	{Rule: 301, Stop: true},                                          // 603 pollCursor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4254}}},           // 604 prometheusSource
	{Rule: 302, Stop: true},                                          // 605 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4261}}},           // 606 pulsarSource
	{Rule: 303, Stop: true},                                          // 607 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4274}}},           // 608 rabbitmqSource
	{Rule: 304, Stop: true},                                          // 609 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4285}}},           // 610 sqsSource
	{Rule: 305, Stop: true},                                          // 611 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4296}}},           // 612 redisSource
	{Rule: 306, Stop: true},                                          // 613 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4305}}},           // 614 jetStreamSource
	{Rule: 307, Stop: true},                                          // 615 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4323}}},           // 616 redisStreamSource
	{Rule: 308, Stop: true},                                          // 617 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4340}}},           // 618 postgresSource
	{Rule: 309, Stop: true},                                          // 619 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4354}}},           // 620 filesSource
	{Rule: 310, Stop: true},                                          // 621 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4369}}},           // 622 fileMatch
	{Rule: 311, Stop: true},                                          // 623 fileMatch
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4372}}},           // 624 listEvery
	{Rule: 312, Stop: true},                                          // 625 listEvery
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4375}}},           // 626 timeOrder
	{Rule: 313, Stop: true},                                          // 627 timeOrder
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4379}}},           // 628 payloadField
	{Rule: 314, Stop: true},                                          // 629 payloadField
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4382}}},           // 630 mqttSource
	{Rule: 315, Stop: true},                                          // 631 mqttSource
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4411}}},           // 632 zeromqSource
	{Rule: 316, Stop: true},                                          // 633 zeromqSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4417}}},           // 634 websocketsSource
	{Rule: 317, Stop: true},                                          // 635 websocketsSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4423}}},           // 636 syslogSource
	{Rule: 318, Stop: true},                                          // 637 syslogSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4429}}},           // 638 clientSource
	{Rule: 319, Stop: true},                                          // 639 clientSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4439}}},           // 640 fieldsSource
	{Rule: 320, Stop: true},                                          // 641 fieldsSource
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4448}}},           // 642 requiredUsers
	{Rule: 321, Stop: true},                                          // 643 requiredUsers
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4458}}},           // 644 instances
	{Rule: 322, Stop: true},                                          // 645 instances
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4464}}},           // 646 logMode
	{Rule: 323, Stop: true},                                          // 647 logMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4468}}},           // 648 queueMode
	{Rule: 324, Stop: true},                                          // 649 queueMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4474}}},           // 650 mqttMode
	{Rule: 325, Stop: true},                                          // 651 mqttMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4476}}},           // 652 ackParallel
	{Rule: 326, Stop: true},                                          // 653 ackParallel
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4489}}},           // 654 batchTimeout
	{Rule: 327, Stop: true},                                          // 655 batchTimeout
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4493}}},           // 656 ackSequential
	{Rule: 328, Stop: true},                                          // 657 ackSequential
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4501}}},           // 658 noAckParallel
	{Rule: 329, Stop: true},                                          // 659 noAckParallel
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4505}}},           // 660 noAckSequential
	{Rule: 330, Stop: true},                                          // 661 noAckSequential
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4512}}},           // 662 noAck
	{Rule: 331, Stop: true},                                          // 663 noAck
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4514}}},           // 664 quiesce
	{Rule: 332, Stop: true},                                          // 665 quiesce
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4534}}},           // 666 quiesceMode
	{Rule: 333, Stop: true},                                          // 667 quiesceMode
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4558}}},           // 668 ingestorEntity
	{Rule: 334, Stop: true},                                          // 669 ingestorEntity
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4561}}},           // 670 alterIngestor
	{Rule: 335, Stop: true},                                          // 671 alterIngestor
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4611}}},           // 672 ingestorOperation
	{Rule: 336, Stop: true},                                          // 673 ingestorOperation
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4613}}},           // 674 rewindIngestor
	{Rule: 337, Stop: true},                                          // 675 rewindIngestor
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4620}}},           // 676 resetDropped
	{Rule: 338, Stop: true},                                          // 677 resetDropped
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4624}}},           // 678 createEmitter
	{Rule: 339, Stop: true},                                          // 679 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4648}}},           // 680 perPartition
	{Rule: 340, Stop: true},                                          // 681 perPartition
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4684}}},           // 682 emitTarget
	{Rule: 341, Stop: true},                                          // 683 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4686}}},           // 684 emitEncoding
	{Rule: 342, Stop: true},                                          // 685 emitEncoding
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4708}}},           // 686 codecSink
	{Rule: 343, Stop: true},                                          // 687 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4710}}},           // 688 kafkaSink
	{Rule: 344, Stop: true},                                          // 689 kafkaSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4721}}},           // 690 exactlyOnce
	{Rule: 345, Stop: true},                                          // 691 exactlyOnce
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4727}}},           // 692 natsSink
	{Rule: 346, Stop: true},                                          // 693 natsSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4734}}},           // 694 pulsarSink
	{Rule: 347, Stop: true},                                          // 695 pulsarSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4742}}},           // 696 rabbitmqSink
	{Rule: 348, Stop: true},                                          // 697 rabbitmqSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4750}}},           // 698 redisSink
	{Rule: 349, Stop: true},                                          // 699 redisSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4759}}},           // 700 redisStreamSink
	{Rule: 350, Stop: true},                                          // 701 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4776}}},           // 702 mqttSink
	{Rule: 351, Stop: true},                                          // 703 mqttSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4784}}},           // 704 zeromqSink
	{Rule: 352, Stop: true},                                          // 705 zeromqSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4790}}},           // 706 sqsSink
	{Rule: 353, Stop: true},                                          // 707 sqsSink
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4800}}},           // 708 fifoGroup
	{Rule: 354, Stop: true},                                          // 709 fifoGroup
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4807}}},           // 710 sqsSinkMode
	{Rule: 355, Stop: true},                                          // 711 sqsSinkMode
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4824}}},           // 712 sqsQueue
	{Rule: 356, Stop: true},                                          // 713 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4826}}},           // 714 sentrySink
	{Rule: 357, Stop: true},                                          // 715 sentrySink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4832}}},           // 716 syslogSink
	{Rule: 358, Stop: true},                                          // 717 syslogSink
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4838}}},           // 718 noAckMode
	{Rule: 359, Stop: true},                                          // 719 noAckMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4842}}},           // 720 ackMode
	{Rule: 360, Stop: true},                                          // 721 ackMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4854}}},           // 722 brokerMode
	{Rule: 361, Stop: true},                                          // 723 brokerMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4856}}},           // 724 mqttSinkMode
	{Rule: 362, Stop: true},                                          // 725 mqttSinkMode
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4865}}},           // 726 natsSinkMode
	{Rule: 363, Stop: true},                                          // 727 natsSinkMode
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4873}}},           // 728 rowSink
	{Rule: 364, Stop: true},                                          // 729 rowSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4875}}},           // 730 clickhouseSink
	{Rule: 365, Stop: true},                                          // 731 clickhouseSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4887}}},           // 732 postgresSink
	{Rule: 366, Stop: true},                                          // 733 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4907}}},           // 734 mysqlSink
	{Rule: 367, Stop: true},                                          // 735 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4924}}},           // 736 mongodbSink
	{Rule: 368, Stop: true},                                          // 737 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4943}}},           // 738 icebergSink
	{Rule: 369, Stop: true},                                          // 739 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4958}}},           // 740 conflictAction
	{Rule: 370, Stop: true},                                          // 741 conflictAction
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4971}}},           // 742 conflictDelete
	{Rule: 371, Stop: true},                                          // 743 conflictDelete
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4976}}},           // 744 parquetSink
	{Rule: 372, Stop: true},                                          // 745 parquetSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4989}}},           // 746 linesSink
	{Rule: 373, Stop: true},                                          // 747 linesSink
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5002}}},           // 748 objectPlace
	{Rule: 374, Stop: true},                                          // 749 objectPlace
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5008}}},           // 750 partitionBy
	{Rule: 375, Stop: true},                                          // 751 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5024}}},           // 752 compression
	{Rule: 376, Stop: true},                                          // 753 compression
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5027}}},           // 754 valuesMap
	{Rule: 377, Stop: true},                                          // 755 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5042}}},           // 756 valueItem
	{Rule: 378, Stop: true},                                          // 757 valueItem
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5046}}},           // 758 conflictTarget
	{Rule: 379, Stop: true},                                          // 759 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5060}}},           // 760 maxBatch
	{Rule: 380, Stop: true},                                          // 761 maxBatch
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5065}}},           // 762 commitPolicy
	{Rule: 381, Stop: true},                                          // 763 commitPolicy
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 5072}}},           // 764 httpSink
	{Rule: 382, Stop: true},                                          // 765 httpSink
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 5083}}},           // 766 method
	{Rule: 383, Stop: true},                                          // 767 method
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 5086}}},           // 768 requestMode
	{Rule: 384, Stop: true},                                          // 769 requestMode
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5090}}},           // 770 clientSink
	{Rule: 385, Stop: true},                                          // 771 clientSink
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5100}}},           // 772 derivedSink
	{Rule: 386, Stop: true},                                          // 773 derivedSink
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5108}}},           // 774 clientBatch
	{Rule: 387, Stop: true},                                          // 775 clientBatch
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5116}}},           // 776 alterEmitter
	{Rule: 388, Stop: true},                                          // 777 alterEmitter
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5158}}},           // 778 emitterOperation
	{Rule: 389, Stop: true},                                          // 779 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5165}}},           // 780 anySinkMode
	{Rule: 390, Stop: true},                                          // 781 anySinkMode
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 5167}}},           // 782 word
	{Rule: 391, Stop: true},                                          // 783 word
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 5169}}},           // 784 name
	{Rule: 392, Stop: true},                                          // 785 name
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 5171}}},           // 786 relayName
	{Rule: 393, Stop: true},                                          // 787 relayName
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 5173}}},           // 788 ident
	{Rule: 394, Stop: true},                                          // 789 ident
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 5175}}},           // 790 instantWord
	{Rule: 395, Stop: true},                                          // 791 instantWord
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 5177}}},           // 792 freshName
	{Rule: 396, Stop: true},                                          // 793 freshName
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 5179}}},           // 794 freshRelay
	{Rule: 397, Stop: true},                                          // 795 freshRelay
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 5181}}},           // 796 freshField
	{Rule: 398, Stop: true},                                          // 797 freshField
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 5183}}},           // 798 field
	{Rule: 399, Stop: true},                                          // 799 field
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 5185}}},           // 800 schemaRef
	{Rule: 400, Stop: true},                                          // 801 schemaRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 5187}}},           // 802 jsonWireSchemaRef
	{Rule: 401, Stop: true},                                          // 803 jsonWireSchemaRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 5189}}},           // 804 cborWireSchemaRef
	{Rule: 402, Stop: true},                                          // 805 cborWireSchemaRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 5191}}},           // 806 avroWireSchemaRef
	{Rule: 403, Stop: true},                                          // 807 avroWireSchemaRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 5193}}},           // 808 codecRef
	{Rule: 404, Stop: true},                                          // 809 codecRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 5195}}},           // 810 resourceRef
	{Rule: 405, Stop: true},                                          // 811 resourceRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 5197}}},           // 812 clientRef
	{Rule: 406, Stop: true},                                          // 813 clientRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 5199}}},           // 814 vhostRef
	{Rule: 407, Stop: true},                                          // 815 vhostRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 5201}}},           // 816 endpointRef
	{Rule: 408, Stop: true},                                          // 817 endpointRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 5203}}},           // 818 signalingRef
	{Rule: 409, Stop: true},                                          // 819 signalingRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 5205}}},           // 820 branchRef
	{Rule: 410, Stop: true},                                          // 821 branchRef
	{Rule: 411, Edges: []Edge{{Kind: Step, Target: 5207}}},           // 822 relayRef
	{Rule: 411, Stop: true},                                          // 823 relayRef
	{Rule: 412, Edges: []Edge{{Kind: Step, Target: 5209}}},           // 824 ingestorRef
	{Rule: 412, Stop: true},                                          // 825 ingestorRef
	{Rule: 413, Edges: []Edge{{Kind: Step, Target: 5211}}},           // 826 reingestorRef
	{Rule: 413, Stop: true},                                          // 827 reingestorRef
	{Rule: 414, Edges: []Edge{{Kind: Step, Target: 5213}}},           // 828 junctionRef
	{Rule: 414, Stop: true},                                          // 829 junctionRef
	{Rule: 415, Edges: []Edge{{Kind: Step, Target: 5215}}},           // 830 deduplicatorRef
	{Rule: 415, Stop: true},                                          // 831 deduplicatorRef
	{Rule: 416, Edges: []Edge{{Kind: Step, Target: 5217}}},           // 832 reordererRef
	{Rule: 416, Stop: true},                                          // 833 reordererRef
	{Rule: 417, Edges: []Edge{{Kind: Step, Target: 5219}}},           // 834 windowRef
	{Rule: 417, Stop: true},                                          // 835 windowRef
	{Rule: 418, Edges: []Edge{{Kind: Step, Target: 5221}}},           // 836 correlatorRef
	{Rule: 418, Stop: true},                                          // 837 correlatorRef
	{Rule: 419, Edges: []Edge{{Kind: Step, Target: 5223}}},           // 838 joinRef
	{Rule: 419, Stop: true},                                          // 839 joinRef
	{Rule: 420, Edges: []Edge{{Kind: Step, Target: 5225}}},           // 840 inferencerRef
	{Rule: 420, Stop: true},                                          // 841 inferencerRef
	{Rule: 421, Edges: []Edge{{Kind: Step, Target: 5227}}},           // 842 wasmRef
	{Rule: 421, Stop: true},                                          // 843 wasmRef
	{Rule: 422, Edges: []Edge{{Kind: Step, Target: 5229}}},           // 844 generatorRef
	{Rule: 422, Stop: true},                                          // 845 generatorRef
	{Rule: 423, Edges: []Edge{{Kind: Step, Target: 5231}}},           // 846 emitterRef
	{Rule: 423, Stop: true},                                          // 847 emitterRef
	{Rule: 424, Edges: []Edge{{Kind: Step, Target: 5233}}},           // 848 placementRef
	{Rule: 424, Stop: true},                                          // 849 placementRef
	{Rule: 425, Edges: []Edge{{Kind: Step, Target: 5235}}},           // 850 hashMapRef
	{Rule: 425, Stop: true},                                          // 851 hashMapRef
	{Rule: 426, Edges: []Edge{{Kind: Step, Target: 5237}}},           // 852 udfRef
	{Rule: 426, Stop: true},                                          // 853 udfRef
	{Rule: 427, Edges: []Edge{{Kind: Step, Target: 5239}}},           // 854 nodeMember
	{Rule: 427, Stop: true},                                          // 855 nodeMember
	{Rule: 428, Edges: []Edge{{Kind: Step, Target: 5241}}},           // 856 domainRef
	{Rule: 428, Stop: true},                                          // 857 domainRef
	{Rule: 429, Edges: []Edge{{Kind: Step, Target: 5243}}},           // 858 userRef
	{Rule: 429, Stop: true},                                          // 859 userRef
	{Rule: 430, Edges: []Edge{{Kind: Step, Target: 5245}}},           // 860 tokenRef
	{Rule: 430, Stop: true},                                          // 861 tokenRef
	{Rule: 431, Edges: []Edge{{Kind: Step, Target: 5247}}},           // 862 subscriptionRef
	{Rule: 431, Stop: true},                                          // 863 subscriptionRef
	{Rule: 432, Edges: []Edge{{Kind: Step, Target: 5249}}},           // 864 nodeRef
	{Rule: 432, Stop: true},                                          // 865 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 867, Callee: 2}}},   // 866 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 868, Set: 0}}},    // 867 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 868 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 870, Callee: 139}}}, // 869 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 871, Set: 0}}},    // 870 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 871 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 3}}},   // 872 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 6}}},   // 873 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 108}}}, // 874 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 110}}}, // 875 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 113}}}, // 876 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 13}}},  // 877 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 17}}},  // 878 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 130}}}, // 879 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 131}}}, // 880 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 132}}}, // 881 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 133}}}, // 882 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 134}}}, // 883 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 107}}}, // 884 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 135}}}, // 885 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 68}}},  // 886 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 69}}},  // 887 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 275}}}, // 888 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 338}}}, // 889 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 337}}}, // 890 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 102}}}, // 891 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 119}}}, // 892 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 120}}}, // 893 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 121}}}, // 894 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 124}}}, // 895 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 123}}}, // 896 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 136}}}, // 897 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 137}}}, // 898 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 22}}},  // 899 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 902, Callee: 23}}},  // 900 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 872}, {Kind: Step, Target: 873}, {Kind: Step, Target: 874}, {Kind: Step, Target: 875}, {Kind: Step, Target: 876}, {Kind: Step, Target: 877}, {Kind: Step, Target: 878}, {Kind: Step, Target: 879}, {Kind: Step, Target: 880}, {Kind: Step, Target: 881}, {Kind: Step, Target: 882}, {Kind: Step, Target: 883}, {Kind: Step, Target: 884}, {Kind: Step, Target: 885}, {Kind: Step, Target: 886}, {Kind: Step, Target: 887}, {Kind: Step, Target: 888}, {Kind: Step, Target: 889}, {Kind: Step, Target: 890}, {Kind: Step, Target: 891}, {Kind: Step, Target: 892}, {Kind: Step, Target: 893}, {Kind: Step, Target: 894}, {Kind: Step, Target: 895}, {Kind: Step, Target: 896}, {Kind: Step, Target: 897}, {Kind: Step, Target: 898}, {Kind: Step, Target: 899}, {Kind: Step, Target: 900}}}, // 901 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 902 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 911, Set: 1}}},                                             // 903 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 907, Callee: 159}}},                                          // 904 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 907, Callee: 161}}},                                          // 905 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 904}, {Kind: Step, Target: 905}, {Kind: Step, Target: 907}}}, // 906 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 908}}},                                                       // 907 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 912, Callee: 4}}},                                            // 908 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 912, Callee: 105}}},                                          // 909 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 912, Callee: 26}}},                                           // 910 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 906}, {Kind: Step, Target: 909}, {Kind: Step, Target: 910}}}, // 911 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 912 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 7}}},                                            // 913 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 18}}},                                           // 914 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 29}}},                                           // 915 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 38}}},                                           // 916 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 50}}},                                           // 917 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 93}}},                                           // 918 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 71}}},                                           // 919 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 73}}},                                           // 920 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 78}}},                                           // 921 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 84}}},                                           // 922 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 89}}},                                           // 923 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 282}}},                                          // 924 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 927, Callee: 162}}},                                          // 925 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 925}, {Kind: Step, Target: 927}}},                            // 926 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 928}}},                                                       // 927 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 5}}},                                            // 928 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 279}}},                                          // 929 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 66}}},                                           // 930 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 96}}},                                           // 931 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 101}}},                                          // 932 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 935, Callee: 103}}},                                          // 933 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 913}, {Kind: Step, Target: 914}, {Kind: Step, Target: 915}, {Kind: Step, Target: 916}, {Kind: Step, Target: 917}, {Kind: Step, Target: 918}, {Kind: Step, Target: 919}, {Kind: Step, Target: 920}, {Kind: Step, Target: 921}, {Kind: Step, Target: 922}, {Kind: Step, Target: 923}, {Kind: Step, Target: 924}, {Kind: Step, Target: 926}, {Kind: Step, Target: 929}, {Kind: Step, Target: 930}, {Kind: Step, Target: 931}, {Kind: Step, Target: 932}, {Kind: Step, Target: 933}}}, // 934 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 935 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 947, Callee: 215}}}, // 936 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 947, Callee: 220}}}, // 937 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 947, Callee: 225}}}, // 938 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 947, Callee: 228}}}, // 939 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 947, Callee: 236}}}, // 940 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 947, Callee: 255}}}, // 941 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 947, Callee: 257}}}, // 942 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 947, Callee: 268}}}, // 943 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 947, Callee: 272}}}, // 944 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 947, Callee: 339}}}, // 945 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 936}, {Kind: Step, Target: 937}, {Kind: Step, Target: 938}, {Kind: Step, Target: 939}, {Kind: Step, Target: 940}, {Kind: Step, Target: 941}, {Kind: Step, Target: 942}, {Kind: Step, Target: 943}, {Kind: Step, Target: 944}, {Kind: Step, Target: 945}}}, // 946 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 947 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 964, Set: 2}}},    // 948 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 11}}},  // 949 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 12}}},  // 950 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 36}}},  // 951 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 46}}},  // 952 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 87}}},  // 953 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 91}}},  // 954 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 335}}}, // 955 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 216}}}, // 956 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 231}}}, // 957 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 232}}}, // 958 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 234}}}, // 959 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 280}}}, // 960 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 388}}}, // 961 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 99}}},  // 962 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 965, Callee: 19}}},  // 963 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 949}, {Kind: Step, Target: 950}, {Kind: Step, Target: 951}, {Kind: Step, Target: 952}, {Kind: Step, Target: 953}, {Kind: Step, Target: 954}, {Kind: Step, Target: 955}, {Kind: Step, Target: 956}, {Kind: Step, Target: 957}, {Kind: Step, Target: 958}, {Kind: Step, Target: 959}, {Kind: Step, Target: 960}, {Kind: Step, Target: 961}, {Kind: Step, Target: 962}, {Kind: Step, Target: 963}}}, // 964 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 965 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 968, Set: 3}}},                                                                             // 966 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 966}, {Kind: Step, Target: 968}}},                                                            // 967 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 969}}},                                                                                       // 968 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 970, Set: 4}}},                                                                             // 969 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 973, Callee: 396}}},                                                                          // 970 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 973, Callee: 8}}},                                                                            // 971 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 967}, {Kind: Step, Target: 971}}},                                                            // 972 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 975}}},                                                                                       // 973 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 976, Callee: 9}}},                                                                            // 974 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 974}, {Kind: Step, Target: 976}}},                                                            // 975 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 976 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 978, Set: 5}}},                                                                             // 977 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 979, Set: 4}}},                                                                             // 978 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 980, Callee: 396}}},                                                                          // 979 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 981, Set: 6}}},                                                                             // 980 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 982, Set: 7}}},                                                                             // 981 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 983, Callee: 165}}},                                                                          // 982 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 984, Set: 8}}},                                                                             // 983 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 985, Callee: 165}}},                                                                          // 984 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 985 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 987, Set: 9}}},                                                                             // 986 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 988, Callee: 10}}},                                                                           // 987 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 988 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 990, Set: 10}}},                                                                           // 989 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 997, Set: 11}}},                                                                           // 990 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 992, Set: 12}}},                                                                           // 991 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 997, Set: 11}}},                                                                           // 992 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 997, Set: 13}}},                                                                           // 993 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 995, Set: 14}}},                                                                           // 994 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 997, Set: 15}}},                                                                           // 995 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 989}, {Kind: Step, Target: 991}, {Kind: Step, Target: 993}, {Kind: Step, Target: 994}}},     // 996 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 997 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 999, Set: 4}}},                                                                            // 998 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 1000, Set: 16}}},                                                                          // 999 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 1001, Set: 9}}},                                                                           // 1000 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 1002, Callee: 10}}},                                                                         // 1001 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 1002 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 4}}},                                                                           // 1003 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1005, Set: 16}}},                                                                          // 1004 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1006, Set: 17}}},                                                                          // 1005 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1007, Set: 18}}},                                                                          // 1006 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 1007 setDomainText
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 1011, Set: 19}}},                                                                          // 1008 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 1012, Set: 20}}},                                                                          // 1009 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 1012, Callee: 14}}},                                                                         // 1010 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 1009}, {Kind: Step, Target: 1010}, {Kind: Step, Target: 1012}}},                             // 1011 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 1012 startDomain
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 1016, Set: 21}}},                                                                          // 1013 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 1017, Set: 22}}},                                                                          // 1014 startAt
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 1017, Callee: 15}}},                                                                         // 1015 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1014}, {Kind: Step, Target: 1015}}},                                                         // 1016 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1019}}},                                                                                     // 1017 startAt
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 1020, Callee: 16}}},                                                                         // 1018 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1018}, {Kind: Step, Target: 1020}}},                                                         // 1019 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 1020 startAt
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 1024, Set: 18}}},                                                                          // 1021 instant
	{Rule: 15, Edges: []Edge{{Kind: Call, Target: 1024, Callee: 395}}},                                                                        // 1022 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 1021}, {Kind: Step, Target: 1022}}},                                                         // 1023 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 1024 instant
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1026, Set: 23}}},                                                                          // 1025 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1027, Set: 24}}},                                                                          // 1026 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 25}}},                                                                          // 1027 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 1028 timeRate
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 1030, Set: 26}}},                                                                          // 1029 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 1030 stopDomain
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1032, Set: 27}}},                                                                          // 1031 createUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 1033, Callee: 396}}},                                                                        // 1032 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1034, Set: 6}}},                                                                           // 1033 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1035, Set: 28}}},                                                                          // 1034 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1036, Set: 18}}},                                                                          // 1035 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 1036 createUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 27}}},                                                                          // 1037 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 1039, Callee: 429}}},                                                                        // 1038 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1040, Set: 16}}},                                                                          // 1039 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1041, Set: 28}}},                                                                          // 1040 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1042, Set: 18}}},                                                                          // 1041 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 1042 alterUser
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 1045, Set: 4}}},                                                                           // 1043 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1046, Callee: 160}}},                                                                        // 1044 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1044}, {Kind: Step, Target: 1046}}},                                                         // 1045 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1047}}},                                                                                     // 1046 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1048, Callee: 428}}},                                                                        // 1047 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 1048 dropDomain
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 1051, Set: 27}}},                                                                          // 1049 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1052, Callee: 160}}},                                                                        // 1050 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1050}, {Kind: Step, Target: 1052}}},                                                         // 1051 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1053}}},                                                                                     // 1052 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1054, Callee: 429}}},                                                                        // 1053 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 1054 dropUser
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1056, Set: 29}}},                                                                          // 1055 grant
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1057, Callee: 24}}},                                                                         // 1056 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1058, Set: 30}}},                                                                          // 1057 grant
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1059, Callee: 429}}},                                                                        // 1058 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 1059 grant
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1061, Set: 31}}},                                                                          // 1060 revoke
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 1062, Callee: 24}}},                                                                         // 1061 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1063, Set: 32}}},                                                                          // 1062 revoke
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 1064, Callee: 429}}},                                                                        // 1063 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 1064 revoke
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1066, Set: 33}}},                                                                          // 1065 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1070, Set: 34}}},                                                                          // 1066 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1071, Set: 35}}},                                                                          // 1067 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1069, Set: 4}}},                                                                           // 1068 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 1071, Callee: 428}}},                                                                        // 1069 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1067}, {Kind: Step, Target: 1068}}},                                                         // 1070 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 1071 scopedRight
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1074, Set: 36}}},                                                                          // 1072 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1075, Callee: 28}}},                                                                         // 1073 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1073}, {Kind: Step, Target: 1075}}},                                                         // 1074 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 1075 showGrants
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1077, Set: 37}}},                                                                          // 1076 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1079, Callee: 396}}},                                                                        // 1077 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1080, Callee: 28}}},                                                                         // 1078 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1078}, {Kind: Step, Target: 1080}}},                                                         // 1079 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1081}}},                                                                                     // 1080 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1082, Set: 38}}},                                                                          // 1081 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1083, Set: 39}}},                                                                          // 1082 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1084, Callee: 165}}},                                                                        // 1083 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 1084 createToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 1087, Set: 37}}},                                                                          // 1085 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1088, Callee: 160}}},                                                                        // 1086 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1086}, {Kind: Step, Target: 1088}}},                                                         // 1087 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1089}}},                                                                                     // 1088 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1091, Callee: 430}}},                                                                        // 1089 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1092, Callee: 28}}},                                                                         // 1090 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1090}, {Kind: Step, Target: 1092}}},                                                         // 1091 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 1092 dropToken
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 1094, Set: 40}}},                                                                          // 1093 forUser
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1095, Callee: 429}}},                                                                        // 1094 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 1095 forUser
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1097, Set: 41}}},                                                                          // 1096 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1098, Callee: 396}}},                                                                        // 1097 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1099, Callee: 30}}},                                                                         // 1098 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1099 createSchema
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1101, Set: 42}}},                                                                          // 1100 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1106, Callee: 31}}},                                                                         // 1101 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1103, Set: 43}}},                                                                          // 1102 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1105, Callee: 31}}},                                                                         // 1103 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1102}}},                                                                                     // 1104 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1108}}},                                                                                     // 1105 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1104}, {Kind: Step, Target: 1107}}},                                                         // 1106 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1110}}},                                                                                     // 1107 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1106}}},                                                                                     // 1108 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1111, Set: 43}}},                                                                          // 1109 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1109}, {Kind: Step, Target: 1111}}},                                                         // 1110 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1112}}},                                                                                     // 1111 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1113, Set: 44}}},                                                                          // 1112 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1113 fieldList
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1115, Callee: 398}}},                                                                        // 1114 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1116, Callee: 33}}},                                                                         // 1115 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1117, Callee: 32}}},                                                                         // 1116 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1117 schemaField
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1120, Set: 45}}},                                                                          // 1118 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1121, Set: 46}}},                                                                          // 1119 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1119}, {Kind: Step, Target: 1121}}},                                                         // 1120 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1128}}},                                                                                     // 1121 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1124, Set: 46}}},                                                                          // 1122 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1125, Set: 45}}},                                                                          // 1123 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1123}, {Kind: Step, Target: 1125}}},                                                         // 1124 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1128}}},                                                                                     // 1125 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1128}}},                                                                                     // 1126 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1118}, {Kind: Step, Target: 1122}, {Kind: Step, Target: 1126}}},                             // 1127 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1128 fieldModifiers
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1147, Callee: 34}}},                                                                         // 1129 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1131, Set: 47}}},                                                                          // 1130 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1132, Set: 48}}},                                                                          // 1131 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1135, Callee: 33}}},                                                                         // 1132 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1134, Set: 43}}},                                                                          // 1133 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1136, Callee: 35}}},                                                                         // 1134 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1133}}},                                                                                     // 1135 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1137}}},                                                                                     // 1136 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1135}, {Kind: Step, Target: 1138}}},                                                         // 1137 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1139}}},                                                                                     // 1138 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 49}}},                                                                          // 1139 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1147}}},                                                                                     // 1140 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1142, Set: 50}}},                                                                          // 1141 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1143, Set: 48}}},                                                                          // 1142 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1144, Callee: 33}}},                                                                         // 1143 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1145, Set: 49}}},                                                                          // 1144 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1147}}},                                                                                     // 1145 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1129}, {Kind: Step, Target: 1130}, {Kind: Step, Target: 1141}}},                             // 1146 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1147 nervixType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1149, Set: 51}}},                                                                          // 1148 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1149 scalarType
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1151, Set: 25}}},                                                                          // 1150 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1151 dimension
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1153, Set: 41}}},                                                                          // 1152 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1154, Callee: 400}}},                                                                        // 1153 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1159, Callee: 37}}},                                                                         // 1154 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1156, Set: 43}}},                                                                          // 1155 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1158, Callee: 37}}},                                                                         // 1156 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1155}}},                                                                                     // 1157 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1161}}},                                                                                     // 1158 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1157}, {Kind: Step, Target: 1160}}},                                                         // 1159 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1163}}},                                                                                     // 1160 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1159}}},                                                                                     // 1161 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1164, Set: 43}}},                                                                          // 1162 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1162}, {Kind: Step, Target: 1164}}},                                                         // 1163 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1164 alterSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1166, Set: 52}}},                                                                          // 1165 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1167, Set: 53}}},                                                                          // 1166 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1188, Callee: 31}}},                                                                         // 1167 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1169, Set: 54}}},                                                                          // 1168 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1170, Set: 53}}},                                                                          // 1169 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1188, Callee: 399}}},                                                                        // 1170 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1172, Set: 55}}},                                                                          // 1171 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 53}}},                                                                          // 1172 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1174, Callee: 399}}},                                                                        // 1173 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1175, Set: 30}}},                                                                          // 1174 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1176, Callee: 398}}},                                                                        // 1175 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1188}}},                                                                                     // 1176 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1178, Set: 2}}},                                                                           // 1177 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 53}}},                                                                          // 1178 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1185, Callee: 399}}},                                                                        // 1179 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1181, Set: 16}}},                                                                          // 1180 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1182, Set: 56}}},                                                                          // 1181 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1186, Callee: 33}}},                                                                         // 1182 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1184, Set: 57}}},                                                                          // 1183 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1186, Set: 58}}},                                                                          // 1184 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1180}, {Kind: Step, Target: 1183}}},                                                         // 1185 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1188}}},                                                                                     // 1186 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1165}, {Kind: Step, Target: 1168}, {Kind: Step, Target: 1171}, {Kind: Step, Target: 1177}}}, // 1187 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1188 schemaOperation
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1226, Set: 59}}},                                                                          // 1189 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1191, Set: 60}}},                                                                          // 1190 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 41}}},                                                                          // 1191 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1193, Callee: 396}}},                                                                        // 1192 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1194, Callee: 39}}},                                                                         // 1193 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1195, Set: 42}}},                                                                          // 1194 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1200, Callee: 40}}},                                                                         // 1195 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1197, Set: 43}}},                                                                          // 1196 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1199, Callee: 40}}},                                                                         // 1197 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1196}}},                                                                                     // 1198 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1202}}},                                                                                     // 1199 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1198}, {Kind: Step, Target: 1201}}},                                                         // 1200 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1204}}},                                                                                     // 1201 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1200}}},                                                                                     // 1202 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1205, Set: 43}}},                                                                          // 1203 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1203}, {Kind: Step, Target: 1205}}},                                                         // 1204 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1206}}},                                                                                     // 1205 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 44}}},                                                                          // 1206 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1227}}},                                                                                     // 1207 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1209, Set: 61}}},                                                                          // 1208 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 41}}},                                                                          // 1209 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1211, Callee: 396}}},                                                                        // 1210 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1212, Callee: 39}}},                                                                         // 1211 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1213, Set: 42}}},                                                                          // 1212 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1218, Callee: 43}}},                                                                         // 1213 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1215, Set: 43}}},                                                                          // 1214 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1217, Callee: 43}}},                                                                         // 1215 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1214}}},                                                                                     // 1216 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1220}}},                                                                                     // 1217 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1216}, {Kind: Step, Target: 1219}}},                                                         // 1218 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1222}}},                                                                                     // 1219 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1218}}},                                                                                     // 1220 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1223, Set: 43}}},                                                                          // 1221 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1221}, {Kind: Step, Target: 1223}}},                                                         // 1222 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1224}}},                                                                                     // 1223 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1225, Set: 44}}},                                                                          // 1224 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1227}}},                                                                                     // 1225 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1190}, {Kind: Step, Target: 1208}}},                                                         // 1226 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1227 createWireSchema
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1229, Set: 62}}},                                                                          // 1228 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 63}}},                                                                          // 1229 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1230 wireMode
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1232, Callee: 398}}},                                                                        // 1231 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1234, Callee: 42}}},                                                                         // 1232 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1235, Set: 45}}},                                                                          // 1233 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1233}, {Kind: Step, Target: 1235}}},                                                         // 1234 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1237}}},                                                                                     // 1235 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1238, Callee: 41}}},                                                                         // 1236 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1236}, {Kind: Step, Target: 1238}}},                                                         // 1237 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1238 jsonField
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1244, Callee: 44}}},                                                                         // 1239 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1241, Set: 64}}},                                                                          // 1240 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1244, Set: 18}}},                                                                          // 1241 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1244, Set: 65}}},                                                                          // 1242 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1239}, {Kind: Step, Target: 1240}, {Kind: Step, Target: 1242}}},                             // 1243 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1244 fieldPlace
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1246, Set: 66}}},                                                                          // 1245 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1246 jsonType
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1248, Callee: 398}}},                                                                        // 1247 avroField
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 45}}},                                                                         // 1248 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1251, Set: 45}}},                                                                          // 1249 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1249}, {Kind: Step, Target: 1251}}},                                                         // 1250 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1253}}},                                                                                     // 1251 avroField
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1254, Callee: 44}}},                                                                         // 1252 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1252}, {Kind: Step, Target: 1254}}},                                                         // 1253 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1254 avroField
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1256, Set: 67}}},                                                                          // 1255 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1257, Set: 18}}},                                                                          // 1256 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1257 named
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 68}}},                                                                          // 1258 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1259 avroType
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1303, Set: 59}}},                                                                          // 1260 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1262, Set: 69}}},                                                                          // 1261 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1263, Set: 41}}},                                                                          // 1262 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1264, Callee: 401}}},                                                                        // 1263 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1269, Callee: 47}}},                                                                         // 1264 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1266, Set: 43}}},                                                                          // 1265 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1268, Callee: 47}}},                                                                         // 1266 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1265}}},                                                                                     // 1267 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1271}}},                                                                                     // 1268 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1267}, {Kind: Step, Target: 1270}}},                                                         // 1269 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1273}}},                                                                                     // 1270 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1269}}},                                                                                     // 1271 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1274, Set: 43}}},                                                                          // 1272 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1272}, {Kind: Step, Target: 1274}}},                                                         // 1273 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1304}}},                                                                                     // 1274 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1276, Set: 70}}},                                                                          // 1275 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1277, Set: 41}}},                                                                          // 1276 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1278, Callee: 402}}},                                                                        // 1277 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1283, Callee: 47}}},                                                                         // 1278 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1280, Set: 43}}},                                                                          // 1279 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1282, Callee: 47}}},                                                                         // 1280 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1279}}},                                                                                     // 1281 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1285}}},                                                                                     // 1282 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1281}, {Kind: Step, Target: 1284}}},                                                         // 1283 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1287}}},                                                                                     // 1284 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1283}}},                                                                                     // 1285 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 43}}},                                                                          // 1286 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1286}, {Kind: Step, Target: 1288}}},                                                         // 1287 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1304}}},                                                                                     // 1288 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 61}}},                                                                          // 1289 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 41}}},                                                                          // 1290 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1292, Callee: 403}}},                                                                        // 1291 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1297, Callee: 48}}},                                                                         // 1292 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1294, Set: 43}}},                                                                          // 1293 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1296, Callee: 48}}},                                                                         // 1294 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1293}}},                                                                                     // 1295 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1299}}},                                                                                     // 1296 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1295}, {Kind: Step, Target: 1298}}},                                                         // 1297 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1301}}},                                                                                     // 1298 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1297}}},                                                                                     // 1299 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1302, Set: 43}}},                                                                          // 1300 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1300}, {Kind: Step, Target: 1302}}},                                                         // 1301 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1304}}},                                                                                     // 1302 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1261}, {Kind: Step, Target: 1275}, {Kind: Step, Target: 1289}}},                             // 1303 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1304 alterWireSchema
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1317, Callee: 49}}},                                                                         // 1305 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1307, Set: 52}}},                                                                          // 1306 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1308, Set: 53}}},                                                                          // 1307 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1317, Callee: 40}}},                                                                         // 1308 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1310, Set: 2}}},                                                                           // 1309 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1311, Set: 53}}},                                                                          // 1310 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1312, Callee: 399}}},                                                                        // 1311 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1313, Set: 16}}},                                                                          // 1312 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1314, Set: 56}}},                                                                          // 1313 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1315, Callee: 42}}},                                                                         // 1314 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1317}}},                                                                                     // 1315 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1305}, {Kind: Step, Target: 1306}, {Kind: Step, Target: 1309}}},                             // 1316 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1317 jsonWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 49}}},                                                                         // 1318 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 52}}},                                                                          // 1319 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1321, Set: 53}}},                                                                          // 1320 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1330, Callee: 43}}},                                                                         // 1321 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1323, Set: 2}}},                                                                           // 1322 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1324, Set: 53}}},                                                                          // 1323 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1325, Callee: 399}}},                                                                        // 1324 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1326, Set: 16}}},                                                                          // 1325 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1327, Set: 56}}},                                                                          // 1326 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1328, Callee: 45}}},                                                                         // 1327 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1330}}},                                                                                     // 1328 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1318}, {Kind: Step, Target: 1319}, {Kind: Step, Target: 1322}}},                             // 1329 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1330 avroWireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1353, Callee: 39}}},                                                                         // 1331 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1333, Set: 54}}},                                                                          // 1332 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1334, Set: 53}}},                                                                          // 1333 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1353, Callee: 399}}},                                                                        // 1334 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1336, Set: 55}}},                                                                          // 1335 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1337, Set: 53}}},                                                                          // 1336 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1338, Callee: 399}}},                                                                        // 1337 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1339, Set: 30}}},                                                                          // 1338 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1340, Callee: 398}}},                                                                        // 1339 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1353}}},                                                                                     // 1340 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1342, Set: 2}}},                                                                           // 1341 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1343, Set: 53}}},                                                                          // 1342 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1350, Callee: 399}}},                                                                        // 1343 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 57}}},                                                                          // 1344 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1351, Set: 45}}},                                                                          // 1345 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1347, Set: 16}}},                                                                          // 1346 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1351, Callee: 44}}},                                                                         // 1347 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1349, Set: 54}}},                                                                          // 1348 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1351, Set: 67}}},                                                                          // 1349 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1344}, {Kind: Step, Target: 1346}, {Kind: Step, Target: 1348}}},                             // 1350 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1353}}},                                                                                     // 1351 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1331}, {Kind: Step, Target: 1332}, {Kind: Step, Target: 1335}, {Kind: Step, Target: 1341}}}, // 1352 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                                                       // 1353 wireOperation
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 71}}},                                                                          // 1354 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1356, Callee: 396}}},                                                                        // 1355 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1364, Set: 32}}},                                                                          // 1356 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1365, Callee: 51}}},                                                                         // 1357 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1365, Callee: 52}}},                                                                         // 1358 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1365, Callee: 53}}},                                                                         // 1359 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1365, Callee: 54}}},                                                                         // 1360 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1365, Callee: 55}}},                                                                         // 1361 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1365, Callee: 56}}},                                                                         // 1362 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1365, Callee: 57}}},                                                                         // 1363 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1357}, {Kind: Step, Target: 1358}, {Kind: Step, Target: 1359}, {Kind: Step, Target: 1360}, {Kind: Step, Target: 1361}, {Kind: Step, Target: 1362}, {Kind: Step, Target: 1363}}}, // 1364 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                                                      // 1365 createCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1367, Set: 59}}},                                                                          // 1366 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1368, Set: 69}}},                                                                          // 1367 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1369, Set: 41}}},                                                                          // 1368 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1370, Callee: 401}}},                                                                        // 1369 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1371, Set: 30}}},                                                                          // 1370 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1372, Set: 41}}},                                                                          // 1371 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1374, Callee: 400}}},                                                                        // 1372 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1375, Callee: 63}}},                                                                         // 1373 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1373}, {Kind: Step, Target: 1375}}},                                                         // 1374 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                                                      // 1375 jsonCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1377, Set: 59}}},                                                                          // 1376 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1378, Set: 70}}},                                                                          // 1377 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 41}}},                                                                          // 1378 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1380, Callee: 402}}},                                                                        // 1379 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1381, Set: 30}}},                                                                          // 1380 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1382, Set: 41}}},                                                                          // 1381 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1384, Callee: 400}}},                                                                        // 1382 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1385, Callee: 63}}},                                                                         // 1383 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1383}, {Kind: Step, Target: 1385}}},                                                         // 1384 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                                                      // 1385 cborCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1387, Set: 59}}},                                                                          // 1386 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1388, Set: 61}}},                                                                          // 1387 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 41}}},                                                                          // 1388 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1390, Callee: 403}}},                                                                        // 1389 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1391, Set: 30}}},                                                                          // 1390 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 41}}},                                                                          // 1391 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1394, Callee: 400}}},                                                                        // 1392 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1395, Callee: 63}}},                                                                         // 1393 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1393}, {Kind: Step, Target: 1395}}},                                                         // 1394 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                                                      // 1395 avroCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1397, Set: 72}}},                                                                          // 1396 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1398, Set: 30}}},                                                                          // 1397 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1399, Set: 41}}},                                                                          // 1398 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1400, Callee: 400}}},                                                                        // 1399 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1402, Callee: 59}}},                                                                         // 1400 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1403, Callee: 63}}},                                                                         // 1401 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1401}, {Kind: Step, Target: 1403}}},                                                         // 1402 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                                                      // 1403 jaqCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1405, Set: 73}}},                                                                          // 1404 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1406, Set: 74}}},                                                                          // 1405 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1407, Callee: 171}}},                                                                        // 1406 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1408, Callee: 176}}},                                                                        // 1407 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1409, Set: 75}}},                                                                          // 1408 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1410, Set: 18}}},                                                                          // 1409 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1411, Set: 30}}},                                                                          // 1410 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1412, Set: 41}}},                                                                          // 1411 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1413, Callee: 400}}},                                                                        // 1412 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1415, Callee: 59}}},                                                                         // 1413 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1416, Callee: 63}}},                                                                         // 1414 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1414}, {Kind: Step, Target: 1416}}},                                                         // 1415 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                                                      // 1416 protobufCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1418, Set: 76}}},                                                                          // 1417 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1419, Set: 30}}},                                                                          // 1418 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1420, Set: 41}}},                                                                          // 1419 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1421, Callee: 400}}},                                                                        // 1420 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                                                      // 1421 syslogCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1423, Callee: 58}}},                                                                         // 1422 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1424, Set: 30}}},                                                                          // 1423 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1425, Set: 41}}},                                                                          // 1424 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1427, Callee: 400}}},                                                                        // 1425 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1428, Callee: 63}}},                                                                         // 1426 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1426}, {Kind: Step, Target: 1428}}},                                                         // 1427 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                                                      // 1428 textCodec
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1432, Set: 77}}},                                                                          // 1429 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1431, Set: 78}}},                                                                          // 1430 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1433, Set: 18}}},                                                                          // 1431 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1430}, {Kind: Step, Target: 1433}}},                                                         // 1432 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1436}}},                                                                                     // 1433 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1435, Set: 79}}},                                                                          // 1434 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1437, Set: 80}}},                                                                          // 1435 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1434}, {Kind: Step, Target: 1437}}},                                                         // 1436 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1442}}},                                                                                     // 1437 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1442, Set: 17}}},                                                                          // 1438 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1442, Set: 81}}},                                                                          // 1439 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1442, Set: 82}}},                                                                          // 1440 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1429}, {Kind: Step, Target: 1438}, {Kind: Step, Target: 1439}, {Kind: Step, Target: 1440}}}, // 1441 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                                                      // 1442 textFormat
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1444, Set: 6}}},                                                                           // 1443 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1445, Set: 83}}},                                                                          // 1444 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1451, Set: 84}}},                                                                          // 1445 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1448, Callee: 60}}},                                                                         // 1446 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1449, Callee: 61}}},                                                                         // 1447 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1447}, {Kind: Step, Target: 1449}}},                                                         // 1448 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1452}}},                                                                                     // 1449 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1452, Callee: 61}}},                                                                         // 1450 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1446}, {Kind: Step, Target: 1450}}},                                                         // 1451 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1454}}},                                                                                     // 1452 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1455, Callee: 62}}},                                                                         // 1453 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1453}, {Kind: Step, Target: 1455}}},                                                         // 1454 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                                                      // 1455 codecJaq
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1457, Set: 34}}},                                                                          // 1456 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 85}}},                                                                          // 1457 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 18}}},                                                                          // 1458 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                                                      // 1459 onIngestion
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1461, Set: 34}}},                                                                          // 1460 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 86}}},                                                                          // 1461 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1463, Set: 18}}},                                                                          // 1462 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                                                      // 1463 onEmitting
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1465, Set: 87}}},                                                                          // 1464 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1466, Set: 88}}},                                                                          // 1465 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1467, Callee: 163}}},                                                                        // 1466 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                                                      // 1467 jaqFuel
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1469, Set: 89}}},                                                                          // 1468 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1474, Callee: 64}}},                                                                         // 1469 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1471, Set: 43}}},                                                                          // 1470 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 64}}},                                                                         // 1471 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1470}}},                                                                                     // 1472 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1476}}},                                                                                     // 1473 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1472}, {Kind: Step, Target: 1475}}},                                                         // 1474 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1478}}},                                                                                     // 1475 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1474}}},                                                                                     // 1476 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1479, Set: 43}}},                                                                          // 1477 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1477}, {Kind: Step, Target: 1479}}},                                                         // 1478 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                                                      // 1479 codecEncode
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1481, Callee: 399}}},                                                                        // 1480 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1482, Set: 90}}},                                                                          // 1481 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1483, Callee: 65}}},                                                                         // 1482 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                                                                                      // 1483 encodeRule
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1491, Set: 91}}},                                                                          // 1484 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1491, Set: 92}}},                                                                          // 1485 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1491, Set: 93}}},                                                                          // 1486 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1491, Set: 94}}},                                                                          // 1487 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1489, Set: 95}}},                                                                          // 1488 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1491, Callee: 164}}},                                                                        // 1489 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1484}, {Kind: Step, Target: 1485}, {Kind: Step, Target: 1486}, {Kind: Step, Target: 1487}, {Kind: Step, Target: 1488}}}, // 1490 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1491 fieldEncoding
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1493, Set: 96}}},                  // 1492 createResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1494, Callee: 396}}},                // 1493 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1494 createResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1497, Set: 96}}},                  // 1495 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1498, Callee: 160}}},                // 1496 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1496}, {Kind: Step, Target: 1498}}}, // 1497 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1499}}},                             // 1498 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1500, Callee: 405}}},                // 1499 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1500 dropResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1502, Set: 97}}},                  // 1501 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1503, Set: 96}}},                  // 1502 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1504, Callee: 405}}},                // 1503 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1505, Set: 98}}},                  // 1504 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1506, Set: 18}}},                  // 1505 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1506 uploadResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1508, Set: 99}}},                  // 1507 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1509, Set: 96}}},                  // 1508 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1510, Callee: 405}}},                // 1509 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1511, Set: 30}}},                  // 1510 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1521, Callee: 172}}},                // 1511 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1513, Set: 40}}},                  // 1512 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1518, Callee: 70}}},                 // 1513 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1515, Set: 43}}},                  // 1514 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1517, Callee: 70}}},                 // 1515 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1514}}},                             // 1516 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1520}}},                             // 1517 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1516}, {Kind: Step, Target: 1519}}}, // 1518 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1522}}},                             // 1519 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1518}}},                             // 1520 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1512}, {Kind: Step, Target: 1522}}}, // 1521 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                              // 1522 rebindResource
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 100}}},                 // 1523 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1541, Callee: 407}}},                // 1524 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1526, Set: 71}}},                  // 1525 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1541, Callee: 404}}},                // 1526 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 101}}},                 // 1527 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1529, Set: 102}}},                 // 1528 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1541, Callee: 409}}},                // 1529 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 103}}},                 // 1530 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1541, Callee: 420}}},                // 1531 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 104}}},                 // 1532 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1534, Set: 105}}},                 // 1533 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1541, Callee: 421}}},                // 1534 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1536, Set: 106}}},                 // 1535 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1537, Set: 107}}},                 // 1536 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1541, Callee: 425}}},                // 1537 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1539, Set: 108}}},                 // 1538 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1541, Callee: 406}}},                // 1539 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1523}, {Kind: Step, Target: 1525}, {Kind: Step, Target: 1527}, {Kind: Step, Target: 1530}, {Kind: Step, Target: 1532}, {Kind: Step, Target: 1535}, {Kind: Step, Target: 1538}}}, // 1540 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1541 rebindUser
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1543, Set: 100}}},                                             // 1542 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1544, Callee: 396}}},                                            // 1543 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1549, Callee: 173}}},                                            // 1544 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1546, Set: 43}}},                                              // 1545 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1548, Callee: 173}}},                                            // 1546 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1545}}},                                                         // 1547 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1551}}},                                                         // 1548 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1547}, {Kind: Step, Target: 1550}}},                             // 1549 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1553}}},                                                         // 1550 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1549}}},                                                         // 1551 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1554, Callee: 72}}},                                             // 1552 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1552}, {Kind: Step, Target: 1554}}},                             // 1553 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1554 createVhost
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1556, Set: 6}}},                                               // 1555 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1557, Set: 109}}},                                             // 1556 withTls
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1559, Callee: 405}}},                                            // 1557 withTls
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1560, Callee: 172}}},                                            // 1558 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1558}, {Kind: Step, Target: 1560}}},                             // 1559 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1560 withTls
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 110}}},                                             // 1561 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1563, Callee: 396}}},                                            // 1562 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1564, Set: 34}}},                                              // 1563 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1565, Callee: 407}}},                                            // 1564 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1566, Set: 64}}},                                              // 1565 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1567, Callee: 77}}},                                             // 1566 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1573, Set: 56}}},                                              // 1567 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1574, Set: 111}}},                                             // 1568 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1571, Set: 112}}},                                             // 1569 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1572, Callee: 76}}},                                             // 1570 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1570}, {Kind: Step, Target: 1572}}},                             // 1571 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1574}}},                                                         // 1572 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1568}, {Kind: Step, Target: 1569}}},                             // 1573 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1576}}},                                                         // 1574 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1577, Callee: 74}}},                                             // 1575 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1575}, {Kind: Step, Target: 1577}}},                             // 1576 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1577 createEndpoint
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1594, Set: 10}}},                                              // 1578 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1589, Set: 37}}},                                              // 1579 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1581, Set: 32}}},                                              // 1580 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1586, Callee: 429}}},                                            // 1581 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1583, Set: 43}}},                                              // 1582 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1585, Callee: 429}}},                                            // 1583 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1582}}},                                                         // 1584 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1588}}},                                                         // 1585 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1584}, {Kind: Step, Target: 1587}}},                             // 1586 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1590}}},                                                         // 1587 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1586}}},                                                         // 1588 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1580}, {Kind: Step, Target: 1590}}},                             // 1589 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1595}}},                                                         // 1590 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1592, Set: 108}}},                                             // 1591 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1595, Set: 113}}},                                             // 1592 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1595, Callee: 75}}},                                             // 1593 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1579}, {Kind: Step, Target: 1591}, {Kind: Step, Target: 1593}}}, // 1594 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1595 requirement
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1597, Set: 114}}},                                             // 1596 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1598, Set: 80}}},                                              // 1597 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1599, Set: 18}}},                                              // 1598 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 115}}},                                             // 1599 signature
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1601, Callee: 169}}},                                            // 1600 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1601 signature
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1603, Set: 6}}},                                               // 1602 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1604, Set: 101}}},                                             // 1603 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1605, Set: 102}}},                                             // 1604 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1606, Callee: 409}}},                                            // 1605 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1606 withSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1608, Set: 18}}},                                              // 1607 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1608 path
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1610, Set: 101}}},                                             // 1609 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1611, Set: 102}}},                                             // 1610 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1612, Callee: 396}}},                                            // 1611 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1613, Set: 116}}},                                             // 1612 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1615, Callee: 79}}},                                             // 1613 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1616, Callee: 82}}},                                             // 1614 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1614}, {Kind: Step, Target: 1616}}},                             // 1615 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1617}}},                                                         // 1616 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1618, Set: 34}}},                                              // 1617 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1621, Set: 117}}},                                             // 1618 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1620, Set: 118}}},                                             // 1619 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1622, Set: 119}}},                                             // 1620 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1619}, {Kind: Step, Target: 1622}}},                             // 1621 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1624}}},                                                         // 1622 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1625, Callee: 80}}},                                             // 1623 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1623}}},                                                         // 1624 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1626}}},                                                         // 1625 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1624}, {Kind: Step, Target: 1627}}},                             // 1626 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1628}}},                                                         // 1627 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1629, Set: 120}}},                                             // 1628 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1630, Callee: 165}}},                                            // 1629 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                                                          // 1630 createSignaling
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 69}}},                                              // 1631 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 121}}},                                             // 1632 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 122}}},                                             // 1633 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 123}}},                                             // 1634 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 70}}},                                              // 1635 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 124}}},                                             // 1636 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1638, Set: 73}}},                                              // 1637 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1639, Set: 74}}},                                              // 1638 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1640, Callee: 171}}},                                            // 1639 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1641, Callee: 176}}},                                            // 1640 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 125}}},                                             // 1641 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1643, Set: 75}}},                                              // 1642 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1644, Set: 18}}},                                              // 1643 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1645, Set: 126}}},                                             // 1644 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 75}}},                                              // 1645 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1647, Set: 18}}},                                              // 1646 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1649}}},                                                         // 1647 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1631}, {Kind: Step, Target: 1632}, {Kind: Step, Target: 1633}, {Kind: Step, Target: 1634}, {Kind: Step, Target: 1635}, {Kind: Step, Target: 1636}, {Kind: Step, Target: 1637}}}, // 1648 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1649 signalingFormat
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1651, Set: 125}}},                 // 1650 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1652, Set: 83}}},                  // 1651 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1667, Callee: 83}}},                 // 1652 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1654, Set: 126}}},                 // 1653 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1655, Set: 83}}},                  // 1654 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1657, Callee: 83}}},                 // 1655 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1658, Callee: 82}}},                 // 1656 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1656}, {Kind: Step, Target: 1658}}}, // 1657 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1660}}},                             // 1658 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1661, Callee: 81}}},                 // 1659 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1659}, {Kind: Step, Target: 1661}}}, // 1660 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1664}}},                             // 1661 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1663, Set: 118}}},                 // 1662 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1665, Set: 119}}},                 // 1663 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1662}, {Kind: Step, Target: 1665}}}, // 1664 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1667}}},                             // 1665 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1650}, {Kind: Step, Target: 1653}}}, // 1666 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1667 signalingStep
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1669, Set: 127}}},                 // 1668 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 18}}},                  // 1669 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1670 capture
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1672, Set: 128}}},                 // 1671 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1673, Set: 83}}},                  // 1672 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1674, Callee: 83}}},                 // 1673 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1674 failJaq
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1680, Set: 18}}},                  // 1675 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1677, Set: 43}}},                  // 1676 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1679, Set: 18}}},                  // 1677 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1676}}},                             // 1678 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1682}}},                             // 1679 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1678}, {Kind: Step, Target: 1681}}}, // 1680 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1681 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1680}}},                             // 1682 programs
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1684, Set: 129}}},                 // 1683 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1688, Callee: 396}}},                // 1684 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1686, Set: 41}}},                  // 1685 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1689, Callee: 400}}},                // 1686 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1689, Callee: 30}}},                 // 1687 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1685}, {Kind: Step, Target: 1687}}}, // 1688 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1690}}},                             // 1689 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1691, Set: 130}}},                 // 1690 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1693, Callee: 165}}},                // 1691 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1694, Callee: 85}}},                 // 1692 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1692}, {Kind: Step, Target: 1694}}}, // 1693 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1696}}},                             // 1694 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1697, Callee: 86}}},                 // 1695 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1695}, {Kind: Step, Target: 1697}}}, // 1696 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1697 createBranch
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 131}}},                 // 1698 partitions
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1700, Callee: 163}}},                // 1699 partitions
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1700 partitions
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1702, Set: 87}}},                  // 1701 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1703, Set: 132}}},                 // 1702 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1704, Callee: 163}}},                // 1703 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1705, Set: 133}}},                 // 1704 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1706, Set: 134}}},                 // 1705 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1706 branchLimit
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1708, Set: 129}}},                 // 1707 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1709, Callee: 410}}},                // 1708 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1710, Callee: 88}}},                 // 1709 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1710 alterBranch
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1712, Set: 16}}},                  // 1711 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1713, Callee: 85}}},                 // 1712 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1713 branchOperation
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1715, Set: 135}}},                 // 1714 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1719, Callee: 397}}},                // 1715 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1717, Set: 41}}},                  // 1716 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1720, Callee: 400}}},                // 1717 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1720, Callee: 30}}},                 // 1718 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1716}, {Kind: Step, Target: 1718}}}, // 1719 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1722}}},                             // 1720 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1723, Callee: 184}}},                // 1721 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1721}, {Kind: Step, Target: 1723}}}, // 1722 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1726}}},                             // 1723 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1725, Set: 136}}},                 // 1724 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1727, Callee: 163}}},                // 1725 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1724}, {Kind: Step, Target: 1727}}}, // 1726 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1729}}},                             // 1727 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1730, Callee: 90}}},                 // 1728 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1728}, {Kind: Step, Target: 1730}}}, // 1729 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1730 createRelay
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1732, Set: 6}}},                   // 1731 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1733, Set: 137}}},                 // 1732 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 138}}},                 // 1733 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1735, Set: 139}}},                 // 1734 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1736, Set: 140}}},                 // 1735 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1737, Set: 141}}},                 // 1736 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1737 materializedState
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1739, Set: 135}}},                 // 1738 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1740, Callee: 411}}},                // 1739 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1745, Callee: 92}}},                 // 1740 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1742, Set: 43}}},                  // 1741 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1744, Callee: 92}}},                 // 1742 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1741}}},                             // 1743 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1747}}},                             // 1744 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1743}, {Kind: Step, Target: 1746}}}, // 1745 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1746 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1745}}},                             // 1747 alterRelay
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 16}}},                  // 1748 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1750, Set: 136}}},                 // 1749 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1766, Callee: 163}}},                // 1750 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1752, Set: 16}}},                  // 1751 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1753, Set: 41}}},                  // 1752 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1766, Callee: 400}}},                // 1753 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1755, Set: 16}}},                  // 1754 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1766, Callee: 184}}},                // 1755 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1757, Set: 16}}},                  // 1756 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1758, Set: 137}}},                 // 1757 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1759, Set: 138}}},                 // 1758 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1760, Set: 139}}},                 // 1759 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1761, Set: 140}}},                 // 1760 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1766, Set: 141}}},                 // 1761 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1763, Set: 54}}},                  // 1762 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1764, Set: 137}}},                 // 1763 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1766, Set: 138}}},                 // 1764 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1748}, {Kind: Step, Target: 1751}, {Kind: Step, Target: 1754}, {Kind: Step, Target: 1756}, {Kind: Step, Target: 1762}}}, // 1765 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1766 relayOperation
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1768, Set: 108}}},                 // 1767 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1769, Callee: 396}}},                // 1768 createClient
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1770, Set: 56}}},                  // 1769 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1772, Callee: 94}}},                 // 1770 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1773, Callee: 95}}},                 // 1771 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1771}, {Kind: Step, Target: 1773}}}, // 1772 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1774}}},                             // 1773 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1775, Callee: 176}}},                // 1774 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1775 createClient
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 142}}},                 // 1776 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 143}}},                 // 1777 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 144}}},                 // 1778 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 111}}},                 // 1779 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 145}}},                 // 1780 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 146}}},                 // 1781 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 147}}},                 // 1782 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 148}}},                 // 1783 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 149}}},                 // 1784 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 150}}},                 // 1785 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 151}}},                 // 1786 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 152}}},                 // 1787 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 153}}},                 // 1788 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 154}}},                 // 1789 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 155}}},                 // 1790 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 156}}},                 // 1791 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 157}}},                 // 1792 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 158}}},                 // 1793 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 159}}},                 // 1794 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 76}}},                  // 1795 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 160}}},                 // 1796 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 112}}},                 // 1797 clientType
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1800, Callee: 76}}},                 // 1798 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1798}, {Kind: Step, Target: 1800}}}, // 1799 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1802}}},                             // 1800 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1776}, {Kind: Step, Target: 1777}, {Kind: Step, Target: 1778}, {Kind: Step, Target: 1779}, {Kind: Step, Target: 1780}, {Kind: Step, Target: 1781}, {Kind: Step, Target: 1782}, {Kind: Step, Target: 1783}, {Kind: Step, Target: 1784}, {Kind: Step, Target: 1785}, {Kind: Step, Target: 1786}, {Kind: Step, Target: 1787}, {Kind: Step, Target: 1788}, {Kind: Step, Target: 1789}, {Kind: Step, Target: 1790}, {Kind: Step, Target: 1791}, {Kind: Step, Target: 1792}, {Kind: Step, Target: 1793}, {Kind: Step, Target: 1794}, {Kind: Step, Target: 1795}, {Kind: Step, Target: 1796}, {Kind: Step, Target: 1797}}}, // 1801 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1802 clientType
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1804, Set: 161}}},                 // 1803 mount
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1806, Callee: 405}}},                // 1804 mount
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 172}}},                // 1805 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1805}, {Kind: Step, Target: 1807}}}, // 1806 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1807 mount
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1809, Set: 9}}},                   // 1808 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1810, Callee: 396}}},                // 1809 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1811, Set: 32}}},                  // 1810 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1812, Callee: 97}}},                 // 1811 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1813, Set: 30}}},                  // 1812 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1814, Callee: 98}}},                 // 1813 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1817, Callee: 10}}},                 // 1814 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1816, Set: 162}}},                 // 1815 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1818, Callee: 163}}},                // 1816 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1815}, {Kind: Step, Target: 1818}}}, // 1817 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1818 createPlacement
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1824, Callee: 427}}},                // 1819 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1821, Set: 43}}},                  // 1820 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 427}}},                // 1821 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1820}}},                             // 1822 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1826}}},                             // 1823 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1822}, {Kind: Step, Target: 1825}}}, // 1824 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1825 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1824}}},                             // 1826 nodeMembers
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1832, Callee: 427}}},                // 1827 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1829, Set: 43}}},                  // 1828 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1831, Callee: 427}}},                // 1829 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1828}}},                             // 1830 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1834}}},                             // 1831 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1830}, {Kind: Step, Target: 1833}}}, // 1832 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1833 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1832}}},                             // 1834 nodeTargets
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1836, Set: 9}}},                   // 1835 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1837, Callee: 424}}},                // 1836 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1842, Callee: 100}}},                // 1837 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1839, Set: 43}}},                  // 1838 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1841, Callee: 100}}},                // 1839 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1838}}},                             // 1840 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1844}}},                             // 1841 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1840}, {Kind: Step, Target: 1843}}}, // 1842 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                              // 1843 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1842}}},                             // 1844 alterPlacement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1846, Set: 16}}},                 // 1845 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 163}}},                // 1846 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1863, Callee: 10}}},                // 1847 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 16}}},                 // 1848 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1850, Set: 162}}},                // 1849 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1863, Callee: 163}}},               // 1850 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1852, Set: 54}}},                 // 1851 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 162}}},                // 1852 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1854, Set: 16}}},                 // 1853 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1855, Set: 32}}},                 // 1854 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1856, Callee: 97}}},                // 1855 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1857, Set: 30}}},                 // 1856 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1858, Callee: 98}}},                // 1857 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1863}}},                            // 1858 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1860, Set: 55}}},                 // 1859 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1861, Set: 30}}},                 // 1860 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1863, Callee: 396}}},               // 1861 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1845}, {Kind: Step, Target: 1848}, {Kind: Step, Target: 1851}, {Kind: Step, Target: 1853}, {Kind: Step, Target: 1859}}}, // 1862 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1863 placementOperation
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1865, Set: 106}}},                 // 1864 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1866, Set: 107}}},                 // 1865 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1867, Callee: 396}}},                // 1866 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1868, Set: 164}}},                 // 1867 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1869, Callee: 399}}},                // 1868 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1870, Set: 32}}},                  // 1869 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1871, Callee: 171}}},                // 1870 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1872, Set: 64}}},                  // 1871 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1873, Set: 18}}},                  // 1872 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1874, Callee: 286}}},                // 1873 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1874 createHashMap
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1876, Set: 165}}},                 // 1875 lookup
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1877, Callee: 425}}},                // 1876 lookup
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1878, Set: 164}}},                 // 1877 lookup
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1879, Callee: 170}}},                // 1878 lookup
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1879 lookup
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1881, Set: 166}}},                 // 1880 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1882, Callee: 396}}},                // 1881 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1883, Set: 167}}},                 // 1882 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1884, Set: 42}}},                  // 1883 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1889, Callee: 104}}},                // 1884 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1886, Set: 43}}},                  // 1885 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1888, Callee: 104}}},                // 1886 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1885}}},                             // 1887 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1891}}},                             // 1888 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1887}, {Kind: Step, Target: 1890}}}, // 1889 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1892}}},                             // 1890 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1889}}},                             // 1891 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1893, Set: 44}}},                  // 1892 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1894, Set: 168}}},                 // 1893 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1896, Callee: 33}}},                 // 1894 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1897, Set: 45}}},                  // 1895 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1895}, {Kind: Step, Target: 1897}}}, // 1896 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1899}}},                             // 1897 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1900, Set: 169}}},                 // 1898 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1898}, {Kind: Step, Target: 1900}}}, // 1899 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1901}}},                             // 1900 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 90}}},                  // 1901 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1903, Callee: 139}}},                // 1902 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1931}}},                             // 1903 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1905, Set: 166}}},                 // 1904 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1906, Callee: 396}}},                // 1905 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1907, Set: 6}}},                   // 1906 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1908, Set: 170}}},                 // 1907 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1909, Set: 167}}},                 // 1908 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1910, Set: 42}}},                  // 1909 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1915, Callee: 104}}},                // 1910 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1912, Set: 43}}},                  // 1911 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1914, Callee: 104}}},                // 1912 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1911}}},                             // 1913 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1917}}},                             // 1914 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1913}, {Kind: Step, Target: 1916}}}, // 1915 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1918}}},                             // 1916 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1915}}},                             // 1917 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1919, Set: 44}}},                  // 1918 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1920, Set: 168}}},                 // 1919 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1922, Callee: 33}}},                 // 1920 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1923, Set: 45}}},                  // 1921 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1921}, {Kind: Step, Target: 1923}}}, // 1922 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1925}}},                             // 1923 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1926, Set: 169}}},                 // 1924 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1924}, {Kind: Step, Target: 1926}}}, // 1925 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1927}}},                             // 1926 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 171}}},                 // 1927 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1929, Set: 18}}},                  // 1928 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1931}}},                             // 1929 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1880}, {Kind: Step, Target: 1904}}}, // 1930 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1931 createUdf
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 396}}},                // 1932 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1935, Callee: 33}}},                 // 1933 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1936, Set: 45}}},                  // 1934 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1934}, {Kind: Step, Target: 1936}}}, // 1935 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1936 udfArgument
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1938, Set: 172}}},                 // 1937 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1939, Callee: 396}}},                // 1938 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1940, Set: 30}}},                  // 1939 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1942, Callee: 411}}},                // 1940 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1943, Set: 173}}},                 // 1941 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1941}, {Kind: Step, Target: 1943}}}, // 1942 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1945}}},                             // 1943 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1946, Callee: 106}}},                // 1944 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1944}, {Kind: Step, Target: 1946}}}, // 1945 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1948}}},                             // 1946 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1949, Callee: 183}}},                // 1947 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1947}, {Kind: Step, Target: 1949}}}, // 1948 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1949 createSubscription
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 174}}},                 // 1950 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1952, Set: 175}}},                 // 1951 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1953, Set: 24}}},                  // 1952 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1954, Set: 25}}},                  // 1953 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1954 sampleRate
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1956, Set: 176}}},                 // 1955 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1957, Set: 172}}},                 // 1956 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1958, Callee: 431}}},                // 1957 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1958 deleteSubscription
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1961, Set: 54}}},                  // 1959 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 160}}},                // 1960 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1960}, {Kind: Step, Target: 1962}}}, // 1961 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1969}}},                             // 1962 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1970, Callee: 122}}},                // 1963 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1970, Callee: 109}}},                // 1964 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1970, Callee: 21}}},                 // 1965 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1970, Callee: 27}}},                 // 1966 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1970, Callee: 20}}},                 // 1967 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1970, Callee: 67}}},                 // 1968 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1963}, {Kind: Step, Target: 1964}, {Kind: Step, Target: 1965}, {Kind: Step, Target: 1966}, {Kind: Step, Target: 1967}, {Kind: Step, Target: 1968}}}, // 1969 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 1970 dropStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1973, Set: 41}}},                  // 1971 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1974, Callee: 160}}},                // 1972 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1972}, {Kind: Step, Target: 1974}}}, // 1973 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1975}}},                             // 1974 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 400}}},                // 1975 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1977, Set: 59}}},                  // 1976 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1978, Set: 69}}},                  // 1977 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1980, Set: 41}}},                  // 1978 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1981, Callee: 160}}},                // 1979 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1979}, {Kind: Step, Target: 1981}}}, // 1980 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1982}}},                             // 1981 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 401}}},                // 1982 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1984, Set: 59}}},                  // 1983 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1985, Set: 70}}},                  // 1984 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1987, Set: 41}}},                  // 1985 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1988, Callee: 160}}},                // 1986 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1986}, {Kind: Step, Target: 1988}}}, // 1987 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1989}}},                             // 1988 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 402}}},                // 1989 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1991, Set: 59}}},                  // 1990 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1992, Set: 61}}},                  // 1991 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1994, Set: 41}}},                  // 1992 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1995, Callee: 160}}},                // 1993 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1993}, {Kind: Step, Target: 1995}}}, // 1994 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1996}}},                             // 1995 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 403}}},                // 1996 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1999, Set: 71}}},                  // 1997 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2000, Callee: 160}}},                // 1998 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1998}, {Kind: Step, Target: 2000}}}, // 1999 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2001}}},                             // 2000 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 404}}},                // 2001 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2004, Set: 108}}},                 // 2002 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2005, Callee: 160}}},                // 2003 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2003}, {Kind: Step, Target: 2005}}}, // 2004 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2006}}},                             // 2005 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 406}}},                // 2006 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2009, Set: 100}}},                 // 2007 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2010, Callee: 160}}},                // 2008 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2008}, {Kind: Step, Target: 2010}}}, // 2009 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2011}}},                             // 2010 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 407}}},                // 2011 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2014, Set: 110}}},                 // 2012 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2015, Callee: 160}}},                // 2013 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2013}, {Kind: Step, Target: 2015}}}, // 2014 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2016}}},                             // 2015 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 408}}},                // 2016 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2019, Set: 129}}},                 // 2017 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2020, Callee: 160}}},                // 2018 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2018}, {Kind: Step, Target: 2020}}}, // 2019 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2021}}},                             // 2020 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 410}}},                // 2021 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2024, Set: 135}}},                 // 2022 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2025, Callee: 160}}},                // 2023 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2023}, {Kind: Step, Target: 2025}}}, // 2024 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2026}}},                             // 2025 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 411}}},                // 2026 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2029, Callee: 334}}},                // 2027 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2027}, {Kind: Step, Target: 2029}}}, // 2028 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2030}}},                             // 2029 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2032, Set: 177}}},                 // 2030 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2033, Callee: 160}}},                // 2031 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2031}, {Kind: Step, Target: 2033}}}, // 2032 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2034}}},                             // 2033 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 412}}},                // 2034 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2037, Set: 178}}},                 // 2035 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2038, Callee: 160}}},                // 2036 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2036}, {Kind: Step, Target: 2038}}}, // 2037 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2039}}},                             // 2038 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 414}}},                // 2039 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 179}}},                 // 2040 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2043, Callee: 160}}},                // 2041 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2041}, {Kind: Step, Target: 2043}}}, // 2042 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2044}}},                             // 2043 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 415}}},                // 2044 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 180}}},                 // 2045 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2048, Set: 105}}},                 // 2046 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2049, Callee: 160}}},                // 2047 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2047}, {Kind: Step, Target: 2049}}}, // 2048 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2050}}},                             // 2049 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 417}}},                // 2050 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2053, Set: 181}}},                 // 2051 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2054, Callee: 160}}},                // 2052 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2052}, {Kind: Step, Target: 2054}}}, // 2053 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2055}}},                             // 2054 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 423}}},                // 2055 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2057, Set: 101}}},                 // 2056 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2059, Set: 102}}},                 // 2057 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 160}}},                // 2058 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2058}, {Kind: Step, Target: 2060}}}, // 2059 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2061}}},                             // 2060 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 409}}},                // 2061 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2064, Set: 182}}},                 // 2062 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2065, Callee: 160}}},                // 2063 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2063}, {Kind: Step, Target: 2065}}}, // 2064 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2066}}},                             // 2065 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 413}}},                // 2066 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2069, Set: 183}}},                 // 2067 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2070, Callee: 160}}},                // 2068 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2068}, {Kind: Step, Target: 2070}}}, // 2069 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2071}}},                             // 2070 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 416}}},                // 2071 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2074, Set: 184}}},                 // 2072 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2075, Callee: 160}}},                // 2073 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2073}, {Kind: Step, Target: 2075}}}, // 2074 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2076}}},                             // 2075 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 418}}},                // 2076 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2079, Set: 185}}},                 // 2077 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2080, Callee: 160}}},                // 2078 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2078}, {Kind: Step, Target: 2080}}}, // 2079 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2081}}},                             // 2080 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 419}}},                // 2081 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2084, Set: 103}}},                 // 2082 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2085, Callee: 160}}},                // 2083 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2083}, {Kind: Step, Target: 2085}}}, // 2084 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2086}}},                             // 2085 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 420}}},                // 2086 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2088, Set: 104}}},                 // 2087 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2090, Set: 105}}},                 // 2088 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2091, Callee: 160}}},                // 2089 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2089}, {Kind: Step, Target: 2091}}}, // 2090 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2092}}},                             // 2091 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 421}}},                // 2092 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2095, Set: 186}}},                 // 2093 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2096, Callee: 160}}},                // 2094 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2094}, {Kind: Step, Target: 2096}}}, // 2095 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2097}}},                             // 2096 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 422}}},                // 2097 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2100, Set: 9}}},                   // 2098 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2101, Callee: 160}}},                // 2099 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2099}, {Kind: Step, Target: 2101}}}, // 2100 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2102}}},                             // 2101 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 424}}},                // 2102 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2104, Set: 106}}},                 // 2103 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2106, Set: 107}}},                 // 2104 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2107, Callee: 160}}},                // 2105 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2105}, {Kind: Step, Target: 2107}}}, // 2106 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2108}}},                             // 2107 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 425}}},                // 2108 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2111, Set: 166}}},                 // 2109 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 160}}},                // 2110 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2110}, {Kind: Step, Target: 2112}}}, // 2111 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2113}}},                             // 2112 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 426}}},                // 2113 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1971}, {Kind: Step, Target: 1976}, {Kind: Step, Target: 1983}, {Kind: Step, Target: 1990}, {Kind: Step, Target: 1997}, {Kind: Step, Target: 2002}, {Kind: Step, Target: 2007}, {Kind: Step, Target: 2012}, {Kind: Step, Target: 2017}, {Kind: Step, Target: 2022}, {Kind: Step, Target: 2028}, {Kind: Step, Target: 2035}, {Kind: Step, Target: 2040}, {Kind: Step, Target: 2045}, {Kind: Step, Target: 2051}, {Kind: Step, Target: 2056}, {Kind: Step, Target: 2062}, {Kind: Step, Target: 2067}, {Kind: Step, Target: 2072}, {Kind: Step, Target: 2077}, {Kind: Step, Target: 2082}, {Kind: Step, Target: 2087}, {Kind: Step, Target: 2093}, {Kind: Step, Target: 2098}, {Kind: Step, Target: 2103}, {Kind: Step, Target: 2109}}}, // 2114 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2115 droppedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 187}}},                 // 2116 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2118, Set: 1}}},                   // 2117 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2154, Callee: 112}}},                // 2118 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2154, Callee: 111}}},                // 2119 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 188}}},                 // 2120 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2123, Set: 189}}},                 // 2121 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2124, Callee: 118}}},                // 2122 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2122}, {Kind: Step, Target: 2124}}}, // 2123 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2154}}},                             // 2124 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2127, Set: 190}}},                 // 2125 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2128, Callee: 118}}},                // 2126 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2126}, {Kind: Step, Target: 2128}}}, // 2127 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2154}}},                             // 2128 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2131, Set: 191}}},                 // 2129 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2132, Callee: 118}}},                // 2130 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2130}, {Kind: Step, Target: 2132}}}, // 2131 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2154}}},                             // 2132 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2135, Set: 17}}},                  // 2133 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 118}}},                // 2134 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2134}, {Kind: Step, Target: 2136}}}, // 2135 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2154}}},                             // 2136 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2138, Set: 35}}},                  // 2137 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2140, Set: 192}}},                 // 2138 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2141, Callee: 118}}},                // 2139 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2139}, {Kind: Step, Target: 2141}}}, // 2140 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2154}}},                             // 2141 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 193}}},                 // 2142 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 194}}},                 // 2143 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 195}}},                 // 2144 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 196}}},                 // 2145 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2154, Set: 197}}},                 // 2146 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2154, Callee: 25}}},                 // 2147 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2149, Set: 135}}},                 // 2148 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2150, Callee: 411}}},                // 2149 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 137}}},                 // 2150 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2152, Set: 138}}},                 // 2151 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2154}}},                             // 2152 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2117}, {Kind: Step, Target: 2119}, {Kind: Step, Target: 2120}, {Kind: Step, Target: 2121}, {Kind: Step, Target: 2125}, {Kind: Step, Target: 2129}, {Kind: Step, Target: 2133}, {Kind: Step, Target: 2137}, {Kind: Step, Target: 2142}, {Kind: Step, Target: 2143}, {Kind: Step, Target: 2144}, {Kind: Step, Target: 2145}, {Kind: Step, Target: 2146}, {Kind: Step, Target: 2147}, {Kind: Step, Target: 2148}}}, // 2153 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2154 showStatement
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2156, Set: 1}}},                   // 2155 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 4}}},                   // 2156 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2159, Callee: 428}}},                // 2157 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2157}, {Kind: Step, Target: 2159}}}, // 2158 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2159 showCreateDomain
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 41}}},                  // 2160 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 400}}},                // 2161 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2163, Set: 59}}},                  // 2162 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 69}}},                  // 2163 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 41}}},                  // 2164 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 401}}},                // 2165 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 59}}},                  // 2166 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2168, Set: 70}}},                  // 2167 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 41}}},                  // 2168 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 402}}},                // 2169 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2171, Set: 59}}},                  // 2170 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 61}}},                  // 2171 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2173, Set: 41}}},                  // 2172 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 403}}},                // 2173 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2175, Set: 71}}},                  // 2174 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 404}}},                // 2175 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 108}}},                 // 2176 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 406}}},                // 2177 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2179, Set: 100}}},                 // 2178 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 407}}},                // 2179 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2181, Set: 110}}},                 // 2180 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 408}}},                // 2181 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2183, Set: 129}}},                 // 2182 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 410}}},                // 2183 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2185, Set: 135}}},                 // 2184 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 411}}},                // 2185 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2188, Callee: 334}}},                // 2186 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2186}, {Kind: Step, Target: 2188}}}, // 2187 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2189}}},                             // 2188 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2190, Set: 177}}},                 // 2189 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 412}}},                // 2190 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2192, Set: 178}}},                 // 2191 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 414}}},                // 2192 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2194, Set: 179}}},                 // 2193 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 415}}},                // 2194 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2196, Set: 180}}},                 // 2195 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2197, Set: 105}}},                 // 2196 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 417}}},                // 2197 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2199, Set: 181}}},                 // 2198 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 423}}},                // 2199 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2201, Set: 101}}},                 // 2200 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2202, Set: 102}}},                 // 2201 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 409}}},                // 2202 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2204, Set: 182}}},                 // 2203 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 413}}},                // 2204 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2206, Set: 183}}},                 // 2205 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 416}}},                // 2206 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2208, Set: 184}}},                 // 2207 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 418}}},                // 2208 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2210, Set: 185}}},                 // 2209 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 419}}},                // 2210 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2212, Set: 103}}},                 // 2211 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 420}}},                // 2212 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2214, Set: 104}}},                 // 2213 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2215, Set: 105}}},                 // 2214 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 421}}},                // 2215 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2217, Set: 186}}},                 // 2216 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 422}}},                // 2217 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2219, Set: 9}}},                   // 2218 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 424}}},                // 2219 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2221, Set: 106}}},                 // 2220 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2222, Set: 107}}},                 // 2221 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 425}}},                // 2222 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2224, Set: 166}}},                 // 2223 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2226, Callee: 426}}},                // 2224 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2160}, {Kind: Step, Target: 2162}, {Kind: Step, Target: 2166}, {Kind: Step, Target: 2170}, {Kind: Step, Target: 2174}, {Kind: Step, Target: 2176}, {Kind: Step, Target: 2178}, {Kind: Step, Target: 2180}, {Kind: Step, Target: 2182}, {Kind: Step, Target: 2184}, {Kind: Step, Target: 2187}, {Kind: Step, Target: 2191}, {Kind: Step, Target: 2193}, {Kind: Step, Target: 2195}, {Kind: Step, Target: 2198}, {Kind: Step, Target: 2200}, {Kind: Step, Target: 2203}, {Kind: Step, Target: 2205}, {Kind: Step, Target: 2207}, {Kind: Step, Target: 2209}, {Kind: Step, Target: 2211}, {Kind: Step, Target: 2213}, {Kind: Step, Target: 2216}, {Kind: Step, Target: 2218}, {Kind: Step, Target: 2220}, {Kind: Step, Target: 2223}}}, // 2225 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2226 modelRef
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2256, Set: 198}}},                 // 2227 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2257, Set: 4}}},                   // 2228 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2230, Set: 135}}},                 // 2229 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2232, Callee: 411}}},                // 2230 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2233, Callee: 115}}},                // 2231 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2231}, {Kind: Step, Target: 2233}}}, // 2232 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2257}}},                             // 2233 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2257, Callee: 114}}},                // 2234 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2236, Set: 104}}},                 // 2235 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2237, Set: 105}}},                 // 2236 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2239, Callee: 421}}},                // 2237 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2240, Callee: 118}}},                // 2238 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2238}, {Kind: Step, Target: 2240}}}, // 2239 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2257}}},                             // 2240 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2242, Set: 96}}},                  // 2241 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2245, Callee: 405}}},                // 2242 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2244, Set: 98}}},                  // 2243 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2246, Callee: 163}}},                // 2244 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2243}, {Kind: Step, Target: 2246}}}, // 2245 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2257}}},                             // 2246 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2257, Callee: 117}}},                // 2247 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2249, Set: 199}}},                 // 2248 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2257, Callee: 125}}},                // 2249 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2257, Callee: 123}}},                // 2250 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2252, Set: 200}}},                 // 2251 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2254, Set: 18}}},                  // 2252 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2255, Callee: 118}}},                // 2253 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2253}, {Kind: Step, Target: 2255}}}, // 2254 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2257}}},                             // 2255 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2228}, {Kind: Step, Target: 2229}, {Kind: Step, Target: 2234}, {Kind: Step, Target: 2235}, {Kind: Step, Target: 2241}, {Kind: Step, Target: 2247}, {Kind: Step, Target: 2248}, {Kind: Step, Target: 2250}, {Kind: Step, Target: 2251}}}, // 2256 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2257 describeStatement
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2260, Callee: 334}}},                // 2258 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2258}, {Kind: Step, Target: 2260}}}, // 2259 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2261}}},                             // 2260 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2262, Set: 177}}},                 // 2261 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 412}}},                // 2262 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2264, Set: 182}}},                 // 2263 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 413}}},                // 2264 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2266, Set: 110}}},                 // 2265 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 408}}},                // 2266 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2268, Set: 178}}},                 // 2267 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 414}}},                // 2268 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2270, Set: 179}}},                 // 2269 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 415}}},                // 2270 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2272, Set: 183}}},                 // 2271 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 416}}},                // 2272 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2274, Set: 184}}},                 // 2273 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 418}}},                // 2274 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2276, Set: 185}}},                 // 2275 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 419}}},                // 2276 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2278, Set: 181}}},                 // 2277 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 423}}},                // 2278 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 180}}},                 // 2279 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2281, Set: 105}}},                 // 2280 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 417}}},                // 2281 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2283, Set: 106}}},                 // 2282 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 107}}},                 // 2283 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 425}}},                // 2284 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2286, Set: 9}}},                   // 2285 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 424}}},                // 2286 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2288, Set: 166}}},                 // 2287 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2290, Callee: 426}}},                // 2288 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2259}, {Kind: Step, Target: 2263}, {Kind: Step, Target: 2265}, {Kind: Step, Target: 2267}, {Kind: Step, Target: 2269}, {Kind: Step, Target: 2271}, {Kind: Step, Target: 2273}, {Kind: Step, Target: 2275}, {Kind: Step, Target: 2277}, {Kind: Step, Target: 2279}, {Kind: Step, Target: 2282}, {Kind: Step, Target: 2285}, {Kind: Step, Target: 2287}}}, // 2289 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2290 describedModel
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2292, Set: 201}}},                 // 2291 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2301, Set: 42}}},                  // 2292 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2298, Callee: 116}}},                // 2293 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2295, Set: 43}}},                  // 2294 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2297, Callee: 116}}},                // 2295 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2294}}},                             // 2296 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2300}}},                             // 2297 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2296}, {Kind: Step, Target: 2299}}}, // 2298 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2302}}},                             // 2299 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2298}}},                             // 2300 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2293}, {Kind: Step, Target: 2302}}}, // 2301 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2303}}},                             // 2302 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2304, Set: 44}}},                  // 2303 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2304 branchBindings
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2306, Callee: 399}}},                // 2305 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2307, Set: 202}}},                 // 2306 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2308, Callee: 170}}},                // 2307 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2308 branchBinding
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2311, Set: 203}}},                 // 2309 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2312, Set: 18}}},                  // 2310 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2310}, {Kind: Step, Target: 2312}}}, // 2311 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2315}}},                             // 2312 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2314, Set: 204}}},                 // 2313 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2316, Callee: 163}}},                // 2314 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2313}, {Kind: Step, Target: 2316}}}, // 2315 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2318}}},                             // 2316 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2319, Callee: 118}}},                // 2317 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2317}, {Kind: Step, Target: 2319}}}, // 2318 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2319 describeTransaction
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2321, Set: 116}}},                 // 2320 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 205}}},                 // 2321 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2322 formatSelector
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2324, Set: 206}}},                 // 2323 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 207}}},                 // 2324 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2326, Callee: 432}}},                // 2325 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2326 cordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2328, Set: 208}}},                 // 2327 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2329, Set: 207}}},                 // 2328 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2330, Callee: 432}}},                // 2329 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2330 uncordonNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2332, Set: 209}}},                 // 2331 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2333, Set: 207}}},                 // 2332 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2334, Callee: 432}}},                // 2333 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2334 drainNode
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2337, Set: 207}}},                 // 2335 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2338, Callee: 160}}},                // 2336 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2336}, {Kind: Step, Target: 2338}}}, // 2337 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2339}}},                             // 2338 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2340, Callee: 432}}},                // 2339 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2340 dropNode
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2344, Set: 210}}},                 // 2341 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2343, Set: 4}}},                   // 2342 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 428}}},                // 2343 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2342}, {Kind: Step, Target: 2345}}}, // 2344 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2345 rebalance
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2347, Set: 211}}},                 // 2346 relocate
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2348, Callee: 125}}},                // 2347 relocate
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                              // 2348 relocate
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2354, Callee: 126}}},                // 2349 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2351, Set: 43}}},                  // 2350 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2353, Callee: 126}}},                // 2351 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2350}}},                             // 2352 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2356}}},                             // 2353 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2352}, {Kind: Step, Target: 2355}}}, // 2354 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2363}}},                             // 2355 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2354}}},                             // 2356 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2358, Set: 32}}},                  // 2357 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2359, Callee: 127}}},                // 2358 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2360, Set: 30}}},                  // 2359 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2361, Callee: 127}}},                // 2360 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2363}}},                             // 2361 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2349}, {Kind: Step, Target: 2357}}}, // 2362 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2364}}},                             // 2363 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2365, Set: 212}}},                 // 2364 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2366, Set: 207}}},                 // 2365 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2367, Callee: 432}}},                // 2366 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2377, Callee: 128}}},                // 2367 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2370, Set: 43}}},                  // 2368 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2368}, {Kind: Step, Target: 2370}}}, // 2369 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2371}}},                             // 2370 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2372, Set: 40}}},                  // 2371 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2373, Callee: 129}}},                // 2372 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2374, Callee: 128}}},                // 2373 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2376}}},                             // 2374 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2369}}},                             // 2375 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2379}}},                             // 2376 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2375}, {Kind: Step, Target: 2378}}}, // 2377 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                              // 2378 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2377}}},                             // 2379 relocation
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2383, Callee: 129}}},                // 2380 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2382, Set: 213}}},                 // 2381 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2384, Callee: 164}}},                // 2382 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2381}, {Kind: Step, Target: 2384}}}, // 2383 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                              // 2384 movedMember
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2390, Callee: 129}}},                // 2385 members
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2387, Set: 43}}},                  // 2386 members
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2389, Callee: 129}}},                // 2387 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2386}}},                             // 2388 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2392}}},                             // 2389 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2388}, {Kind: Step, Target: 2391}}}, // 2390 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                              // 2391 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2390}}},                             // 2392 members
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 214}}},                 // 2393 preferences
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2395, Set: 215}}},                 // 2394 preferences
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                              // 2395 preferences
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2397, Set: 177}}},                 // 2396 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 412}}},                // 2397 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2399, Set: 182}}},                 // 2398 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 413}}},                // 2399 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2401, Set: 186}}},                 // 2400 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 422}}},                // 2401 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2403, Set: 178}}},                 // 2402 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 414}}},                // 2403 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2405, Set: 179}}},                 // 2404 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 415}}},                // 2405 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 184}}},                 // 2406 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 418}}},                // 2407 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2409, Set: 185}}},                 // 2408 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 419}}},                // 2409 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2411, Set: 183}}},                 // 2410 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 416}}},                // 2411 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2413, Set: 180}}},                 // 2412 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2414, Set: 105}}},                 // 2413 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 417}}},                // 2414 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 103}}},                 // 2415 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 420}}},                // 2416 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2418, Set: 104}}},                 // 2417 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2419, Set: 105}}},                 // 2418 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 421}}},                // 2419 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2421, Set: 181}}},                 // 2420 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 423}}},                // 2421 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2423, Set: 106}}},                 // 2422 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 107}}},                 // 2423 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 425}}},                // 2424 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2426, Set: 135}}},                 // 2425 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 411}}},                // 2426 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2396}, {Kind: Step, Target: 2398}, {Kind: Step, Target: 2400}, {Kind: Step, Target: 2402}, {Kind: Step, Target: 2404}, {Kind: Step, Target: 2406}, {Kind: Step, Target: 2408}, {Kind: Step, Target: 2410}, {Kind: Step, Target: 2412}, {Kind: Step, Target: 2415}, {Kind: Step, Target: 2417}, {Kind: Step, Target: 2420}, {Kind: Step, Target: 2422}, {Kind: Step, Target: 2425}}}, // 2427 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2428 member
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2430, Set: 216}}},                                                                         // 2429 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2431, Callee: 428}}},                                                                        // 2430 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2431 useDomain
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2433, Set: 217}}},                                                                         // 2432 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2434, Set: 218}}},                                                                         // 2433 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2434 listDomains
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2436, Set: 219}}},                                                                         // 2435 begin
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2436 begin
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2438, Set: 220}}},                                                                         // 2437 commit
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2438 commit
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2440, Set: 221}}},                                                                         // 2439 revert
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2440 revert
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2442, Set: 222}}},                                                                         // 2441 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2443, Set: 203}}},                                                                         // 2442 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2444, Set: 18}}},                                                                          // 2443 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2444 attachTransaction
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2451, Set: 200}}},                                                                         // 2445 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2452, Set: 35}}},                                                                          // 2446 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2449, Set: 4}}},                                                                           // 2447 backup
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2450, Callee: 428}}},                                                                        // 2448 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2448}, {Kind: Step, Target: 2450}}},                                                         // 2449 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2452}}},                                                                                     // 2450 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2446}, {Kind: Step, Target: 2447}}},                                                         // 2451 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2453}}},                                                                                     // 2452 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2454, Set: 30}}},                                                                          // 2453 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 18}}},                                                                          // 2454 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2456, Set: 79}}},                                                                          // 2455 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2458, Set: 223}}},                                                                         // 2456 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2455}, {Kind: Step, Target: 2458}}},                                                         // 2457 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2465}}},                                                                                     // 2458 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2460, Set: 79}}},                                                                          // 2459 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 138}}},                                                                         // 2460 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2462, Set: 79}}},                                                                          // 2461 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 224}}},                                                                         // 2462 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2464, Set: 120}}},                                                                         // 2463 backup
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2466, Callee: 165}}},                                                                        // 2464 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2459}, {Kind: Step, Target: 2461}, {Kind: Step, Target: 2463}, {Kind: Step, Target: 2466}}}, // 2465 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                                                      // 2466 backup
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2468, Set: 225}}},                                                                         // 2467 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2469, Set: 35}}},                                                                          // 2468 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 32}}},                                                                          // 2469 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2472, Set: 18}}},                                                                          // 2470 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2473, Set: 20}}},                                                                          // 2471 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2471}, {Kind: Step, Target: 2473}}},                                                         // 2472 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2478}}},                                                                                     // 2473 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 34}}},                                                                          // 2474 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 226}}},                                                                         // 2475 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2477, Set: 27}}},                                                                          // 2476 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2479, Set: 227}}},                                                                         // 2477 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2474}, {Kind: Step, Target: 2479}}},                                                         // 2478 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2480}}},                                                                                     // 2479 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2496, Callee: 138}}},                                                                        // 2480 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2482, Set: 225}}},                                                                         // 2481 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2483, Set: 4}}},                                                                           // 2482 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2486, Callee: 396}}},                                                                        // 2483 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2485, Set: 90}}},                                                                          // 2484 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2487, Callee: 396}}},                                                                        // 2485 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2484}, {Kind: Step, Target: 2487}}},                                                         // 2486 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2488}}},                                                                                     // 2487 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2489, Set: 32}}},                                                                          // 2488 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2491, Set: 18}}},                                                                          // 2489 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2492, Set: 20}}},                                                                          // 2490 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2490}, {Kind: Step, Target: 2492}}},                                                         // 2491 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2493}}},                                                                                     // 2492 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2494, Callee: 138}}},                                                                        // 2493 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2496}}},                                                                                     // 2494 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2467}, {Kind: Step, Target: 2481}}},                                                         // 2495 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                                                      // 2496 restore
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2498, Set: 228}}},                                                                         // 2497 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2500, Set: 229}}},                                                                         // 2498 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2497}, {Kind: Step, Target: 2500}}},                                                         // 2499 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2506}}},                                                                                     // 2500 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2502, Set: 79}}},                                                                          // 2501 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2507, Set: 138}}},                                                                         // 2502 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2504, Set: 79}}},                                                                          // 2503 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2505, Set: 230}}},                                                                         // 2504 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2507, Set: 231}}},                                                                         // 2505 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2501}, {Kind: Step, Target: 2503}, {Kind: Step, Target: 2507}}},                             // 2506 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                                                      // 2507 restoreOptions
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2509}}},                                                                                     // 2508 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2510, Callee: 140}}},                                                                        // 2509 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2521}}},                                                                                     // 2510 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2512}}},                                                                                     // 2511 expr
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2513, Set: 232}}},                                                                         // 2512 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2520, Callee: 139, Tight: true}}},                                                           // 2513 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2515}}},                                                                                     // 2514 expr
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2516, Set: 233}}},                                                                         // 2515 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2520, Callee: 139, Tight: true}}},                                                           // 2516 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2518}}},                                                                                     // 2517 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2520, Callee: 141}}},                                                                        // 2518 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2511}, {Kind: Step, Target: 2514}, {Kind: Step, Target: 2517}}},                             // 2519 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2523}}},                                                                                     // 2520 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2519}, {Kind: Step, Target: 2522}}},                                                         // 2521 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                                                      // 2522 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2521}}},                                                                                     // 2523 expr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2525}}},                                                                                     // 2524 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2529, Callee: 142}}},                                                                        // 2525 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2527, Set: 234}}},                                                                         // 2526 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2529, Callee: 140, Tight: true}}},                                                           // 2527 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2524}, {Kind: Step, Target: 2526}}},                                                         // 2528 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2541}}},                                                                                     // 2529 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2531}}},                                                                                     // 2530 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2532, Set: 235}}},                                                                         // 2531 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2540, Callee: 140, Tight: true}}},                                                           // 2532 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2534}}},                                                                                     // 2533 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2535, Set: 236}}},                                                                         // 2534 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2540, Callee: 140, Tight: true}}},                                                           // 2535 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2537}}},                                                                                     // 2536 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2538, Set: 90}}},                                                                          // 2537 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2540, Callee: 158}}},                                                                        // 2538 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2530}, {Kind: Step, Target: 2533}, {Kind: Step, Target: 2536}}},                             // 2539 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2543}}},                                                                                     // 2540 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2539}, {Kind: Step, Target: 2542}}},                                                         // 2541 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                                                      // 2542 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2541}}},                                                                                     // 2543 term
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2545, Set: 237}}},                                                                         // 2544 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2597, Callee: 140}}},                                                                        // 2545 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2548, Set: 238}}},                                                                         // 2546 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2549, Set: 239}}},                                                                         // 2547 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2547}, {Kind: Step, Target: 2549}}},                                                         // 2548 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2550}}},                                                                                     // 2549 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2551, Set: 240}}},                                                                         // 2550 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2552, Set: 32}}},                                                                          // 2551 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2597, Callee: 140}}},                                                                        // 2552 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2555, Set: 239}}},                                                                         // 2553 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2553}, {Kind: Step, Target: 2555}}},                                                         // 2554 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2556}}},                                                                                     // 2555 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2557, Set: 241}}},                                                                         // 2556 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2597, Callee: 140}}},                                                                        // 2557 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2560, Set: 239}}},                                                                         // 2558 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2558}, {Kind: Step, Target: 2560}}},                                                         // 2559 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2561}}},                                                                                     // 2560 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2562, Set: 242}}},                                                                         // 2561 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2563, Callee: 140}}},                                                                        // 2562 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2564, Set: 232}}},                                                                         // 2563 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2565, Callee: 140}}},                                                                        // 2564 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2597}}},                                                                                     // 2565 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2568, Set: 238}}},                                                                         // 2566 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2569, Set: 239}}},                                                                         // 2567 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2567}, {Kind: Step, Target: 2569}}},                                                         // 2568 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2570}}},                                                                                     // 2569 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2573, Set: 243}}},                                                                         // 2570 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2572, Set: 90}}},                                                                          // 2571 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2574, Callee: 158}}},                                                                        // 2572 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2571}, {Kind: Step, Target: 2574}}},                                                         // 2573 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2597}}},                                                                                     // 2574 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2577, Set: 239}}},                                                                         // 2575 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2575}, {Kind: Step, Target: 2577}}},                                                         // 2576 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2578}}},                                                                                     // 2577 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2579, Set: 39}}},                                                                          // 2578 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2580, Set: 42}}},                                                                          // 2579 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2585, Callee: 139}}},                                                                        // 2580 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2582, Set: 43}}},                                                                          // 2581 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2584, Callee: 139}}},                                                                        // 2582 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2581}}},                                                                                     // 2583 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2587}}},                                                                                     // 2584 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2583}, {Kind: Step, Target: 2586}}},                                                         // 2585 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2589}}},                                                                                     // 2586 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2585}}},                                                                                     // 2587 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2590, Set: 43}}},                                                                          // 2588 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2588}, {Kind: Step, Target: 2590}}},                                                         // 2589 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2591}}},                                                                                     // 2590 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2594, Set: 44}}},                                                                          // 2591 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2593, Set: 90}}},                                                                          // 2592 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2595, Callee: 158}}},                                                                        // 2593 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2592}, {Kind: Step, Target: 2595}}},                                                         // 2594 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2597}}},                                                                                     // 2595 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2544}, {Kind: Step, Target: 2546}, {Kind: Step, Target: 2554}, {Kind: Step, Target: 2559}, {Kind: Step, Target: 2566}, {Kind: Step, Target: 2576}}}, // 2596 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},               // 2597 comparison
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2610, Callee: 143}}}, // 2598 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2610, Callee: 144}}}, // 2599 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2610, Callee: 145}}}, // 2600 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2610, Callee: 149}}}, // 2601 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2610, Callee: 150}}}, // 2602 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2610, Callee: 151}}}, // 2603 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2610, Callee: 154}}}, // 2604 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2606, Set: 42}}},   // 2605 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2607, Callee: 139}}}, // 2606 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2608, Set: 44}}},   // 2607 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2610}}},              // 2608 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2598}, {Kind: Step, Target: 2599}, {Kind: Step, Target: 2600}, {Kind: Step, Target: 2601}, {Kind: Step, Target: 2602}, {Kind: Step, Target: 2603}, {Kind: Step, Target: 2604}, {Kind: Step, Target: 2605}}}, // 2609 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2610 primary
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2612, Set: 244}}},                                             // 2611 literal
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2612 literal
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2614, Set: 166}}},                                             // 2613 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2615, Set: 245}}},                                             // 2614 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2616, Callee: 394}}},                                            // 2615 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2617, Set: 42}}},                                              // 2616 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2618, Callee: 148}}},                                            // 2617 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2619, Set: 44}}},                                              // 2618 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2619 udfCall
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2621, Callee: 147}}},                                            // 2620 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2630, Set: 42}}},                                              // 2621 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2631, Set: 246}}},                                             // 2622 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2626, Callee: 148}}},                                            // 2623 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2625, Set: 90}}},                                              // 2624 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2627, Callee: 146}}},                                            // 2625 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2624}, {Kind: Step, Target: 2627}}},                             // 2626 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2631}}},                                                         // 2627 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2629, Set: 240}}},                                             // 2628 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2631, Callee: 139}}},                                            // 2629 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2622}, {Kind: Step, Target: 2623}, {Kind: Step, Target: 2628}}}, // 2630 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2632}}},                                                         // 2631 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2633, Set: 44}}},                                              // 2632 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2633 call
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2652, Set: 69}}},                                              // 2634 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2636, Set: 47}}},                                              // 2635 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2637, Set: 48}}},                                              // 2636 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2640, Callee: 33}}},                                             // 2637 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2639, Set: 43}}},                                              // 2638 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2641, Callee: 35}}},                                             // 2639 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2638}}},                                                         // 2640 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2642}}},                                                         // 2641 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2640}, {Kind: Step, Target: 2643}}},                             // 2642 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2644}}},                                                         // 2643 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2645, Set: 49}}},                                              // 2644 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2652}}},                                                         // 2645 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2647, Set: 50}}},                                              // 2646 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2648, Set: 48}}},                                              // 2647 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2649, Callee: 33}}},                                             // 2648 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2650, Set: 49}}},                                              // 2649 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2652}}},                                                         // 2650 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2634}, {Kind: Step, Target: 2635}, {Kind: Step, Target: 2646}}}, // 2651 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2652 nestedType
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2654, Callee: 394}}},                                            // 2653 functionName
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2654 functionName
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2660, Callee: 139}}},                                            // 2655 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2657, Set: 43}}},                                              // 2656 arguments
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2659, Callee: 139}}},                                            // 2657 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2656}}},                                                         // 2658 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2662}}},                                                         // 2659 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2658}, {Kind: Step, Target: 2661}}},                             // 2660 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2664}}},                                                         // 2661 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2660}}},                                                         // 2662 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2665, Set: 43}}},                                              // 2663 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2663}, {Kind: Step, Target: 2665}}},                             // 2664 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2667}}},                                                         // 2665 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2655}, {Kind: Step, Target: 2667}}},                             // 2666 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2667 arguments
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2669, Set: 247}}},                                             // 2668 array
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2674, Callee: 139}}},                                            // 2669 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2671, Set: 43}}},                                              // 2670 array
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2673, Callee: 139}}},                                            // 2671 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2670}}},                                                         // 2672 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2676}}},                                                         // 2673 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2672}, {Kind: Step, Target: 2675}}},                             // 2674 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2678}}},                                                         // 2675 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2674}}},                                                         // 2676 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2679, Set: 43}}},                                              // 2677 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2677}, {Kind: Step, Target: 2679}}},                             // 2678 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2680}}},                                                         // 2679 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2681, Set: 248}}},                                             // 2680 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2681 array
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2683, Set: 249}}},                                             // 2682 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2684, Callee: 139}}},                                            // 2683 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2685, Set: 250}}},                                             // 2684 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2686, Callee: 139}}},                                            // 2685 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2687, Set: 251}}},                                             // 2686 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2688, Callee: 139}}},                                            // 2687 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 252}}},                                             // 2688 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2689 ifExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2692, Set: 253}}},                                             // 2690 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2693, Callee: 152}}},                                            // 2691 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2691}, {Kind: Step, Target: 2693}}},                             // 2692 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2695}}},                                                         // 2693 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2696, Callee: 153}}},                                            // 2694 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2694}}},                                                         // 2695 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2697}}},                                                         // 2696 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2695}, {Kind: Step, Target: 2698}}},                             // 2697 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2701}}},                                                         // 2698 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2700, Set: 251}}},                                             // 2699 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2702, Callee: 139}}},                                            // 2700 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2699}, {Kind: Step, Target: 2702}}},                             // 2701 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2703}}},                                                         // 2702 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2704, Set: 252}}},                                             // 2703 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2704 caseExpr
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2706, Callee: 139}}},                                            // 2705 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2706 caseOperand
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2708, Set: 254}}},                                             // 2707 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2709, Callee: 139}}},                                            // 2708 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2710, Set: 250}}},                                             // 2709 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2711, Callee: 139}}},                                            // 2710 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2711 whenArm
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2719, Callee: 156}}},                                            // 2712 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2714, Callee: 157}}},                                            // 2713 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2715, Set: 255}}},                                             // 2714 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2716, Callee: 156}}},                                            // 2715 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2719}}},                                                         // 2716 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2719, Callee: 155}}},                                            // 2717 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2712}, {Kind: Step, Target: 2713}, {Kind: Step, Target: 2717}}}, // 2718 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2719 fieldRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2721, Set: 256}}},                                             // 2720 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2722, Set: 255}}},                                             // 2721 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2723, Callee: 394}}},                                            // 2722 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2724, Set: 255}}},                                             // 2723 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2725, Callee: 156}}},                                            // 2724 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2725 stateRef
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2727, Callee: 394}}},                                            // 2726 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2727 fieldName
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2729, Set: 257}}},                                             // 2728 scope
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2729 scope
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2731, Set: 258}}},                                             // 2730 castType
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2731 castType
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2733, Set: 249}}},                                             // 2732 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2734, Set: 239}}},                                             // 2733 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2735, Set: 259}}},                                             // 2734 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2735 ifNotExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2737, Set: 249}}},                                             // 2736 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2738, Set: 259}}},                                             // 2737 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2738 ifExists
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2740, Set: 233}}},                                             // 2739 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2741, Set: 260}}},                                             // 2740 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2741 orReplace
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2743, Set: 261}}},                                             // 2742 attachment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2743 attachment
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2745, Set: 25}}},                                              // 2744 count
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2745 count
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2747, Set: 25}}},                                              // 2746 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2747 unsigned
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2749, Set: 25}}},                                              // 2748 duration
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2750, Callee: 166}}},                                            // 2749 duration
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2750 duration
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2752, Set: 262}}},                                             // 2751 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2752 durationUnit
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2754, Set: 25}}},                                              // 2753 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2755, Callee: 168}}},                                            // 2754 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2755 byteSize
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2757, Set: 263}}},                                             // 2756 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2757 byteUnit
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2761, Callee: 391}}},                                            // 2758 externalName
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2761, Set: 18}}},                                              // 2759 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2758}, {Kind: Step, Target: 2759}}},                             // 2760 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2761 externalName
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2763, Set: 264}}},                                             // 2762 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2763 literalValue
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2765, Set: 96}}},                                              // 2764 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2767, Callee: 405}}},                                            // 2765 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2768, Callee: 172}}},                                            // 2766 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2766}, {Kind: Step, Target: 2768}}},                             // 2767 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2768 resourceBinding
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2772, Set: 98}}},                                              // 2769 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2773, Callee: 164}}},                                            // 2770 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2773, Set: 265}}},                                             // 2771 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2770}, {Kind: Step, Target: 2771}}},                             // 2772 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2773 versionSelector
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2779, Callee: 174}}},                                            // 2774 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2776, Set: 255}}},                                             // 2775 hostName
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2778, Callee: 174}}},                                            // 2776 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2775}}},                                                         // 2777 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2781}}},                                                         // 2778 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2777}, {Kind: Step, Target: 2780}}},                             // 2779 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2785}}},                                                         // 2780 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2779}}},                                                         // 2781 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2785, Set: 18}}},                                              // 2782 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2785, Set: 246}}},                                             // 2783 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2774}, {Kind: Step, Target: 2782}, {Kind: Step, Target: 2783}}}, // 2784 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2785 hostName
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2791, Callee: 175}}},                                            // 2786 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2788, Set: 266}}},                                             // 2787 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2790, Callee: 175}}},                                            // 2788 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2787}}},                                                         // 2789 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2793}}},                                                         // 2790 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2789}, {Kind: Step, Target: 2792}}},                             // 2791 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2792 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2791}}},                                                         // 2793 hostLabel
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2804, Callee: 391}}},                                            // 2794 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2797, Set: 25}}},                                              // 2795 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2795}}},                                                         // 2796 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2798}}},                                                         // 2797 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2796}, {Kind: Step, Target: 2799}}},                             // 2798 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2801}}},                                                         // 2799 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2802, Callee: 391}}},                                            // 2800 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2800}, {Kind: Step, Target: 2802}}},                             // 2801 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2804}}},                                                         // 2802 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2794}, {Kind: Step, Target: 2796}}},                             // 2803 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2804 hostAtom
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 267}}},                                             // 2805 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2818, Set: 268}}},                                             // 2806 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2812, Callee: 177}}},                                            // 2807 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2809, Set: 43}}},                                              // 2808 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2811, Callee: 177}}},                                            // 2809 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2808}}},                                                         // 2810 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2814}}},                                                         // 2811 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2810}, {Kind: Step, Target: 2813}}},                             // 2812 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2816}}},                                                         // 2813 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2812}}},                                                         // 2814 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2817, Set: 43}}},                                              // 2815 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2815}, {Kind: Step, Target: 2817}}},                             // 2816 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2819}}},                                                         // 2817 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2807}, {Kind: Step, Target: 2819}}},                             // 2818 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2820}}},                                                         // 2819 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2821, Set: 269}}},                                             // 2820 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2821 configBlock
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2823, Set: 18}}},                                              // 2822 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2824, Set: 202}}},                                             // 2823 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2825, Callee: 178}}},                                            // 2824 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2825 configEntry
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 18}}},                                              // 2826 configValue
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 25}}},                                              // 2827 configValue
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2830, Callee: 391}}},                                            // 2828 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2826}, {Kind: Step, Target: 2827}, {Kind: Step, Target: 2828}}}, // 2829 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2830 configValue
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2836, Callee: 180}}},                                            // 2831 inputs
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2833, Set: 43}}},                                              // 2832 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2835, Callee: 180}}},                                            // 2833 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2832}}},                                                         // 2834 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2838}}},                                                         // 2835 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2834}, {Kind: Step, Target: 2837}}},                             // 2836 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2840}}},                                                         // 2837 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2836}}},                                                         // 2838 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2841, Callee: 181}}},                                            // 2839 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2839}, {Kind: Step, Target: 2841}}},                             // 2840 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2841 inputs
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2844, Callee: 411}}},                                            // 2842 input
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2845, Callee: 183}}},                                            // 2843 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2843}, {Kind: Step, Target: 2845}}},                             // 2844 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2845 input
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2847, Set: 270}}},                                             // 2846 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2848, Set: 40}}},                                              // 2847 collect
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2853, Callee: 165}}},                                            // 2848 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2850, Set: 87}}},                                              // 2849 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 174}}},                                             // 2850 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2852, Set: 271}}},                                             // 2851 collect
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2854, Callee: 167}}},                                            // 2852 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2849}, {Kind: Step, Target: 2854}}},                             // 2853 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2854 collect
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2856, Set: 272}}},                                             // 2855 filter
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2857, Callee: 183}}},                                            // 2856 filter
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2857 filter
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2859, Set: 201}}},                                             // 2858 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2860, Callee: 139}}},                                            // 2859 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2860 whereClause
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2862, Set: 273}}},                                             // 2861 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2863, Set: 140}}},                                             // 2862 branching
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2866, Callee: 410}}},                                            // 2863 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2866, Set: 274}}},                                             // 2864 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2861}, {Kind: Step, Target: 2864}}},                             // 2865 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2866 branching
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2868, Set: 74}}},                                              // 2867 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2869, Set: 137}}},                                             // 2868 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2870, Set: 138}}},                                             // 2869 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2871, Callee: 411}}},                                            // 2870 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2872, Callee: 186}}},                                            // 2871 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2872 stateDependency
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2874, Set: 275}}},                                             // 2873 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2891, Set: 276}}},                                             // 2874 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2876, Set: 277}}},                                             // 2875 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2877, Set: 268}}},                                             // 2876 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2882, Callee: 187}}},                                            // 2877 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2879, Set: 43}}},                                              // 2878 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2881, Callee: 187}}},                                            // 2879 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2878}}},                                                         // 2880 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2884}}},                                                         // 2881 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2880}, {Kind: Step, Target: 2883}}},                             // 2882 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2886}}},                                                         // 2883 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2882}}},                                                         // 2884 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2887, Set: 43}}},                                              // 2885 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2885}, {Kind: Step, Target: 2887}}},                             // 2886 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2888}}},                                                         // 2887 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2889, Set: 269}}},                                             // 2888 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2891}}},                                                         // 2889 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2873}, {Kind: Step, Target: 2875}}},                             // 2890 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2891 statePolicy
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2895, Callee: 394}}},                                            // 2892 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 18}}},                                              // 2893 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2892}, {Kind: Step, Target: 2893}}},                             // 2894 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2896}}},                                                         // 2895 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2897, Set: 202}}},                                             // 2896 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2898, Callee: 139}}},                                            // 2897 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2898 defaultSet
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2901, Callee: 189}}},                                            // 2899 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2899}, {Kind: Step, Target: 2901}}},                             // 2900 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2903}}},                                                         // 2901 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2904, Callee: 191}}},                                            // 2902 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2902}, {Kind: Step, Target: 2904}}},                             // 2903 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2906}}},                                                         // 2904 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2907, Callee: 183}}},                                            // 2905 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2905}, {Kind: Step, Target: 2907}}},                             // 2906 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2909}}},                                                         // 2907 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2910, Callee: 194}}},                                            // 2908 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2908}, {Kind: Step, Target: 2910}}},                             // 2909 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2910 construction
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2932, Set: 278}}},                                             // 2911 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2922, Set: 279}}},                                             // 2912 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2914, Set: 280}}},                                             // 2913 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2919, Callee: 394}}},                                            // 2914 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2916, Set: 43}}},                                              // 2915 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2918, Callee: 394}}},                                            // 2916 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2915}}},                                                         // 2917 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2921}}},                                                         // 2918 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2917}, {Kind: Step, Target: 2920}}},                             // 2919 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2923}}},                                                         // 2920 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2919}}},                                                         // 2921 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2913}, {Kind: Step, Target: 2923}}},                             // 2922 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2933}}},                                                         // 2923 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2929, Callee: 190}}},                                            // 2924 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2926, Set: 43}}},                                              // 2925 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2928, Callee: 190}}},                                            // 2926 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2925}}},                                                         // 2927 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2931}}},                                                         // 2928 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2927}, {Kind: Step, Target: 2930}}},                             // 2929 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2933}}},                                                         // 2930 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2929}}},                                                         // 2931 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2912}, {Kind: Step, Target: 2924}}},                             // 2932 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2933 inherit
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2937, Callee: 394}}},                                            // 2934 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2936, Set: 281}}},                                             // 2935 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2938, Set: 46}}},                                              // 2936 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2935}, {Kind: Step, Target: 2938}}},                             // 2937 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2938 inheritItem
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2940, Set: 16}}},                                              // 2939 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2945, Callee: 192}}},                                            // 2940 setClause
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2942, Set: 43}}},                                              // 2941 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2944, Callee: 192}}},                                            // 2942 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2941}}},                                                         // 2943 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2947}}},                                                         // 2944 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2943}, {Kind: Step, Target: 2946}}},                             // 2945 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2946 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2945}}},                                                         // 2947 setClause
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2949, Callee: 193}}},                                            // 2948 assignment
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2950, Set: 202}}},                                             // 2949 assignment
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2951, Callee: 139}}},                                            // 2950 assignment
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2951 assignment
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2957, Callee: 394}}},                                            // 2952 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2954, Set: 282}}},                                             // 2953 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2955, Set: 255}}},                                             // 2954 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2957, Callee: 394}}},                                            // 2955 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2952}, {Kind: Step, Target: 2953}}},                             // 2956 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2957 setTarget
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2959, Set: 283}}},                                             // 2958 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2964, Callee: 195}}},                                            // 2959 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2961, Set: 43}}},                                              // 2960 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2963, Callee: 195}}},                                            // 2961 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2960}}},                                                         // 2962 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2966}}},                                                         // 2963 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2962}, {Kind: Step, Target: 2965}}},                             // 2964 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2965 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2964}}},                                                         // 2966 invokeClause
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2968, Callee: 147}}},                                            // 2967 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2969, Set: 42}}},                                              // 2968 invocation
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2970, Callee: 148}}},                                            // 2969 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2971, Set: 44}}},                                              // 2970 invocation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2971 invocation
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2981, Set: 284}}},                                             // 2972 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2974, Set: 285}}},                                             // 2973 flush
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2975, Callee: 165}}},                                            // 2974 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2976, Set: 87}}},                                              // 2975 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2977, Set: 174}}},                                             // 2976 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2978, Set: 271}}},                                             // 2977 flush
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2979, Callee: 167}}},                                            // 2978 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2982}}},                                                         // 2979 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2982, Set: 286}}},                                             // 2980 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2973}, {Kind: Step, Target: 2980}}},                             // 2981 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2982 flush
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2984, Set: 287}}},                                             // 2983 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2985, Set: 163}}},                                             // 2984 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2986, Set: 288}}},                                             // 2985 retry
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2987, Callee: 165}}},                                            // 2986 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2988, Set: 87}}},                                              // 2987 retry
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2989, Callee: 165}}},                                            // 2988 retry
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2989 retry
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2991, Set: 289}}},                                             // 2990 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2992, Set: 120}}},                                             // 2991 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2993, Callee: 165}}},                                            // 2992 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2993 ackTimeout
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2997, Set: 290}}},                                             // 2994 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2997, Callee: 200}}},                                            // 2995 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2994}, {Kind: Step, Target: 2995}}},                             // 2996 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2997 ackWindow
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 3001, Set: 291}}},                                             // 2998 parallel
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 3000, Set: 87}}},                                              // 2999 parallel
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 163}}},                                            // 3000 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2999}, {Kind: Step, Target: 3002}}},                             // 3001 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 3002 parallel
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3004, Set: 34}}},                                              // 3003 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3005, Set: 75}}},                                              // 3004 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3020, Set: 292}}},                                             // 3005 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3021, Set: 293}}},                                             // 3006 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3021, Set: 294}}},                                             // 3007 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3009, Set: 125}}},                                             // 3008 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3010, Set: 30}}},                                              // 3009 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3011, Callee: 411}}},                                            // 3010 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3012, Set: 16}}},                                              // 3011 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3017, Callee: 202}}},                                            // 3012 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3014, Set: 43}}},                                              // 3013 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3016, Callee: 202}}},                                            // 3014 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3013}}},                                                         // 3015 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3019}}},                                                         // 3016 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3015}, {Kind: Step, Target: 3018}}},                             // 3017 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3021}}},                                                         // 3018 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3017}}},                                                         // 3019 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3006}, {Kind: Step, Target: 3007}, {Kind: Step, Target: 3008}}}, // 3020 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 3021 messageError
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 3023, Callee: 394}}},                                            // 3022 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 3024, Set: 202}}},                                             // 3023 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 3025, Callee: 139}}},                                            // 3024 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 3025 errorSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3027, Set: 34}}},                                              // 3026 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3028, Set: 295}}},                                             // 3027 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3029, Set: 292}}},                                             // 3028 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3030, Set: 296}}},                                             // 3029 generalError
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 3030 generalError
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 3032, Set: 30}}},                                              // 3031 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 411}}},                                            // 3032 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 205}}},                                            // 3033 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3031}, {Kind: Step, Target: 3033}}},                             // 3034 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3036}}},                                                         // 3035 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3038, Callee: 188}}},                                            // 3036 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3039, Callee: 196}}},                                            // 3037 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3037}, {Kind: Step, Target: 3039}}},                             // 3038 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3041}}},                                                         // 3039 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3042, Callee: 201}}},                                            // 3040 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3040}, {Kind: Step, Target: 3042}}},                             // 3041 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 3042 route
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 3044, Set: 297}}},                                             // 3043 into
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3046, Callee: 397}}},                                            // 3044 into
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 3047, Set: 137}}},                                             // 3045 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3045}, {Kind: Step, Target: 3047}}},                             // 3046 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 3047 into
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3049, Set: 30}}},                                              // 3048 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 411}}},                                            // 3049 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 205}}},                                            // 3050 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3048}, {Kind: Step, Target: 3050}}},                             // 3051 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3053}}},                                                         // 3052 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3055, Callee: 188}}},                                            // 3053 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 207}}},                                            // 3054 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3054}, {Kind: Step, Target: 3056}}},                             // 3055 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3058}}},                                                         // 3056 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3059, Callee: 196}}},                                            // 3057 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3057}, {Kind: Step, Target: 3059}}},                             // 3058 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3061}}},                                                         // 3059 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3062, Callee: 201}}},                                            // 3060 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3060}, {Kind: Step, Target: 3062}}},                             // 3061 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 3062 entryRoute
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3064, Set: 273}}},                                             // 3063 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3065, Set: 140}}},                                             // 3064 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3075, Callee: 410}}},                                            // 3065 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3067, Set: 16}}},                                              // 3066 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3072, Callee: 208}}},                                            // 3067 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3069, Set: 43}}},                                              // 3068 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3071, Callee: 208}}},                                            // 3069 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3068}}},                                                         // 3070 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3074}}},                                                         // 3071 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3070}, {Kind: Step, Target: 3073}}},                             // 3072 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3076}}},                                                         // 3073 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3072}}},                                                         // 3074 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3066}, {Kind: Step, Target: 3076}}},                             // 3075 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3079}}},                                                         // 3076 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3079, Set: 274}}},                                             // 3077 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3063}, {Kind: Step, Target: 3077}}},                             // 3078 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 3079 entryBranch
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3085, Callee: 394}}},                                            // 3080 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3082, Set: 129}}},                                             // 3081 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3083, Set: 255}}},                                             // 3082 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3085, Callee: 394}}},                                            // 3083 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3080}, {Kind: Step, Target: 3081}}},                             // 3084 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3086}}},                                                         // 3085 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3087, Set: 202}}},                                             // 3086 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3088, Callee: 139}}},                                            // 3087 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3088 branchSet
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3090, Set: 30}}},                                              // 3089 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3093, Callee: 411}}},                                            // 3090 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3093, Callee: 205}}},                                            // 3091 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3089}, {Kind: Step, Target: 3091}}},                             // 3092 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3094}}},                                                         // 3093 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3096, Callee: 191}}},                                            // 3094 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3097, Callee: 183}}},                                            // 3095 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3095}, {Kind: Step, Target: 3097}}},                             // 3096 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3099}}},                                                         // 3097 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3100, Callee: 196}}},                                            // 3098 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3098}, {Kind: Step, Target: 3100}}},                             // 3099 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3102}}},                                                         // 3100 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3103, Callee: 201}}},                                            // 3101 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3101}, {Kind: Step, Target: 3103}}},                             // 3102 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3103 setRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3105, Set: 30}}},                                              // 3104 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 411}}},                                            // 3105 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 205}}},                                            // 3106 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3104}, {Kind: Step, Target: 3106}}},                             // 3107 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3109}}},                                                         // 3108 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3111, Callee: 191}}},                                            // 3109 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3112, Callee: 183}}},                                            // 3110 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3110}, {Kind: Step, Target: 3112}}},                             // 3111 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3114}}},                                                         // 3112 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3115, Callee: 250}}},                                            // 3113 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3113}, {Kind: Step, Target: 3115}}},                             // 3114 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3117}}},                                                         // 3115 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3118, Callee: 201}}},                                            // 3116 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3116}, {Kind: Step, Target: 3118}}},                             // 3117 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3118 windowRoute
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3120, Set: 30}}},                                              // 3119 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3126, Callee: 411}}},                                            // 3120 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3123, Callee: 205}}},                                            // 3121 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3124, Callee: 30}}},                                             // 3122 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3122}, {Kind: Step, Target: 3124}}},                             // 3123 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3126}}},                                                         // 3124 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3119}, {Kind: Step, Target: 3121}}},                             // 3125 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3128}}},                                                         // 3126 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3129, Callee: 191}}},                                            // 3127 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3127}, {Kind: Step, Target: 3129}}},                             // 3128 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3131}}},                                                         // 3129 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3132, Callee: 183}}},                                            // 3130 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3130}, {Kind: Step, Target: 3132}}},                             // 3131 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3134}}},                                                         // 3132 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3135, Callee: 201}}},                                            // 3133 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3133}, {Kind: Step, Target: 3135}}},                             // 3134 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3135 wasmRoute
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3137, Set: 30}}},                                              // 3136 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3138, Callee: 411}}},                                            // 3137 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3140, Callee: 188}}},                                            // 3138 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3141, Callee: 196}}},                                            // 3139 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3139}, {Kind: Step, Target: 3141}}},                             // 3140 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3143}}},                                                         // 3141 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3144, Callee: 201}}},                                            // 3142 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3142}, {Kind: Step, Target: 3144}}},                             // 3143 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3144 addedRoute
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3146, Set: 30}}},                                              // 3145 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3147, Callee: 411}}},                                            // 3146 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3149, Callee: 188}}},                                            // 3147 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3150, Callee: 207}}},                                            // 3148 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3148}, {Kind: Step, Target: 3150}}},                             // 3149 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3152}}},                                                         // 3150 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3153, Callee: 196}}},                                            // 3151 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3151}, {Kind: Step, Target: 3153}}},                             // 3152 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3155}}},                                                         // 3153 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3156, Callee: 201}}},                                            // 3154 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3154}, {Kind: Step, Target: 3156}}},                             // 3155 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 3156 addedEntryRoute
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3158, Set: 30}}},                                              // 3157 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3159, Callee: 411}}},                                            // 3158 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 191}}},                                            // 3159 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3162, Callee: 183}}},                                            // 3160 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3160}, {Kind: Step, Target: 3162}}},                             // 3161 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3164}}},                                                         // 3162 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3165, Callee: 196}}},                                            // 3163 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3163}, {Kind: Step, Target: 3165}}},                             // 3164 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3167}}},                                                         // 3165 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3168, Callee: 201}}},                                            // 3166 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3166}, {Kind: Step, Target: 3168}}},                             // 3167 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3168 addedSetRoute
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3170, Set: 182}}},                                             // 3169 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3171, Callee: 396}}},                                            // 3170 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3172, Set: 32}}},                                              // 3171 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3174, Callee: 179}}},                                            // 3172 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3175, Callee: 182}}},                                            // 3173 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3173}, {Kind: Step, Target: 3175}}},                             // 3174 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3179}}},                                                         // 3175 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3178, Callee: 185}}},                                            // 3176 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3176}}},                                                         // 3177 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3181}}},                                                         // 3178 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3177}, {Kind: Step, Target: 3180}}},                             // 3179 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3183}}},                                                         // 3180 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3179}}},                                                         // 3181 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3184, Callee: 206}}},                                            // 3182 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3182}}},                                                         // 3183 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3185}}},                                                         // 3184 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3183}, {Kind: Step, Target: 3186}}},                             // 3185 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3186 createReingestor
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3188, Set: 182}}},                                             // 3187 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3189, Callee: 413}}},                                            // 3188 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3194, Callee: 217}}},                                            // 3189 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3191, Set: 43}}},                                              // 3190 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 217}}},                                            // 3191 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3190}}},                                                         // 3192 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3196}}},                                                         // 3193 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3192}, {Kind: Step, Target: 3195}}},                             // 3194 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3195 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3194}}},                                                         // 3196 alterReingestor
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3202, Callee: 218}}},                                            // 3197 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3199, Set: 298}}},                                             // 3198 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3200, Set: 299}}},                                             // 3199 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3202, Callee: 213}}},                                            // 3200 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3197}, {Kind: Step, Target: 3198}}},                             // 3201 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3202 reingestorOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3232, Callee: 219}}},                                            // 3203 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3205, Set: 16}}},                                              // 3204 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3206, Set: 272}}},                                             // 3205 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3232, Callee: 183}}},                                            // 3206 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3208, Set: 54}}},                                              // 3207 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3209, Set: 272}}},                                             // 3208 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3232, Set: 201}}},                                             // 3209 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3211, Set: 52}}},                                              // 3210 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3212, Set: 137}}},                                             // 3211 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3213, Set: 138}}},                                             // 3212 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3214, Callee: 411}}},                                            // 3213 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3215, Callee: 186}}},                                            // 3214 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3232}}},                                                         // 3215 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3217, Set: 54}}},                                              // 3216 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3218, Set: 137}}},                                             // 3217 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3219, Set: 138}}},                                             // 3218 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3232, Callee: 411}}},                                            // 3219 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3221, Set: 2}}},                                               // 3220 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3222, Set: 137}}},                                             // 3221 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3223, Set: 138}}},                                             // 3222 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3224, Callee: 411}}},                                            // 3223 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3225, Set: 16}}},                                              // 3224 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3226, Callee: 186}}},                                            // 3225 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3232}}},                                                         // 3226 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3228, Set: 54}}},                                              // 3227 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 299}}},                                             // 3228 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3230, Set: 30}}},                                              // 3229 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3232, Callee: 411}}},                                            // 3230 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3203}, {Kind: Step, Target: 3204}, {Kind: Step, Target: 3207}, {Kind: Step, Target: 3210}, {Kind: Step, Target: 3216}, {Kind: Step, Target: 3220}, {Kind: Step, Target: 3227}}}, // 3231 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                              // 3232 nodeOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3234, Set: 52}}},                  // 3233 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3235, Set: 32}}},                  // 3234 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3237, Callee: 411}}},                // 3235 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3238, Callee: 183}}},                // 3236 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3236}, {Kind: Step, Target: 3238}}}, // 3237 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3258}}},                             // 3238 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3240, Set: 54}}},                  // 3239 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3241, Set: 32}}},                  // 3240 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3258, Callee: 411}}},                // 3241 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3243, Set: 2}}},                   // 3242 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3244, Set: 32}}},                  // 3243 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3249, Callee: 411}}},                // 3244 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3246, Set: 16}}},                  // 3245 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3250, Callee: 183}}},                // 3246 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3248, Set: 54}}},                  // 3247 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3250, Set: 201}}},                 // 3248 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3245}, {Kind: Step, Target: 3247}}}, // 3249 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3258}}},                             // 3250 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3252, Set: 16}}},                  // 3251 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3258, Callee: 181}}},                // 3252 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3254, Set: 54}}},                  // 3253 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3258, Set: 270}}},                 // 3254 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3256, Set: 16}}},                  // 3255 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3258, Callee: 162}}},                // 3256 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3233}, {Kind: Step, Target: 3239}, {Kind: Step, Target: 3242}, {Kind: Step, Target: 3251}, {Kind: Step, Target: 3253}, {Kind: Step, Target: 3255}}}, // 3257 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3258 inputOperation
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3260, Set: 178}}},                                             // 3259 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3261, Callee: 396}}},                                            // 3260 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3262, Set: 32}}},                                              // 3261 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 179}}},                                            // 3262 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3265, Callee: 182}}},                                            // 3263 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3263}, {Kind: Step, Target: 3265}}},                             // 3264 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3268}}},                                                         // 3265 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3269, Callee: 221}}},                                            // 3266 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3269, Callee: 223}}},                                            // 3267 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3266}, {Kind: Step, Target: 3267}, {Kind: Step, Target: 3269}}}, // 3268 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3271}}},                                                         // 3269 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3272, Callee: 184}}},                                            // 3270 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3270}, {Kind: Step, Target: 3272}}},                             // 3271 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3276}}},                                                         // 3272 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3275, Callee: 185}}},                                            // 3273 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3273}}},                                                         // 3274 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3278}}},                                                         // 3275 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3274}, {Kind: Step, Target: 3277}}},                             // 3276 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3280}}},                                                         // 3277 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3276}}},                                                         // 3278 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3281, Callee: 204}}},                                            // 3279 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3279}}},                                                         // 3280 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3282}}},                                                         // 3281 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3280}, {Kind: Step, Target: 3283}}},                             // 3282 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3283 createJunction
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3285, Set: 300}}},                                             // 3284 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3290, Callee: 222}}},                                            // 3285 unnest
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3287, Set: 43}}},                                              // 3286 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3289, Callee: 222}}},                                            // 3287 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3286}}},                                                         // 3288 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3292}}},                                                         // 3289 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3288}, {Kind: Step, Target: 3291}}},                             // 3290 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3291 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3290}}},                                                         // 3292 unnest
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3296, Callee: 399}}},                                            // 3293 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3295, Set: 90}}},                                              // 3294 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3297, Callee: 398}}},                                            // 3295 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3294}, {Kind: Step, Target: 3297}}},                             // 3296 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3297 unnestedList
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3299, Set: 301}}},                                             // 3298 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3300, Set: 140}}},                                             // 3299 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3305, Callee: 224}}},                                            // 3300 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3302, Set: 43}}},                                              // 3301 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3304, Callee: 224}}},                                            // 3302 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3301}}},                                                         // 3303 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3307}}},                                                         // 3304 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3303}, {Kind: Step, Target: 3306}}},                             // 3305 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3310}}},                                                         // 3306 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3305}}},                                                         // 3307 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3309, Set: 302}}},                                             // 3308 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3311, Callee: 163}}},                                            // 3309 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3308}, {Kind: Step, Target: 3311}}},                             // 3310 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3315}}},                                                         // 3311 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3313, Set: 302}}},                                             // 3312 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3315, Callee: 163}}},                                            // 3313 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3298}, {Kind: Step, Target: 3312}}},                             // 3314 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3315 selection
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3318, Callee: 139}}},                                            // 3316 sortKey
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3319, Set: 303}}},                                             // 3317 sortKey
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3317}, {Kind: Step, Target: 3319}}},                             // 3318 sortKey
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3319 sortKey
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3321, Set: 179}}},                                             // 3320 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3322, Callee: 396}}},                                            // 3321 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3323, Set: 32}}},                                              // 3322 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3325, Callee: 179}}},                                            // 3323 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3326, Callee: 182}}},                                            // 3324 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3324}, {Kind: Step, Target: 3326}}},                             // 3325 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3327}}},                                                         // 3326 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3328, Callee: 226}}},                                            // 3327 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3330, Callee: 227}}},                                            // 3328 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3331, Callee: 184}}},                                            // 3329 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3329}, {Kind: Step, Target: 3331}}},                             // 3330 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3335}}},                                                         // 3331 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3334, Callee: 185}}},                                            // 3332 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3332}}},                                                         // 3333 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3337}}},                                                         // 3334 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3333}, {Kind: Step, Target: 3336}}},                             // 3335 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3339}}},                                                         // 3336 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3335}}},                                                         // 3337 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3340, Callee: 204}}},                                            // 3338 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3338}}},                                                         // 3339 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3341}}},                                                         // 3340 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3339}, {Kind: Step, Target: 3342}}},                             // 3341 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3342 createDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3344, Set: 304}}},                                             // 3343 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3345, Set: 34}}},                                              // 3344 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3350, Callee: 139}}},                                            // 3345 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3347, Set: 43}}},                                              // 3346 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3349, Callee: 139}}},                                            // 3347 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3346}}},                                                         // 3348 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3352}}},                                                         // 3349 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3348}, {Kind: Step, Target: 3351}}},                             // 3350 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3351 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3350}}},                                                         // 3352 deduplicateOn
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3354, Set: 87}}},                                              // 3353 maxTime
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3355, Set: 23}}},                                              // 3354 maxTime
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3356, Callee: 165}}},                                            // 3355 maxTime
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3356 maxTime
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3358, Set: 183}}},                                             // 3357 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3359, Callee: 396}}},                                            // 3358 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3360, Set: 32}}},                                              // 3359 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3362, Callee: 179}}},                                            // 3360 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3363, Callee: 182}}},                                            // 3361 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3361}, {Kind: Step, Target: 3363}}},                             // 3362 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3364}}},                                                         // 3363 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3365, Callee: 229}}},                                            // 3364 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3367, Callee: 227}}},                                            // 3365 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3368, Callee: 184}}},                                            // 3366 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3366}, {Kind: Step, Target: 3368}}},                             // 3367 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3372}}},                                                         // 3368 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3371, Callee: 185}}},                                            // 3369 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3369}}},                                                         // 3370 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3374}}},                                                         // 3371 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3370}, {Kind: Step, Target: 3373}}},                             // 3372 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3376}}},                                                         // 3373 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3372}}},                                                         // 3374 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3377, Callee: 204}}},                                            // 3375 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3375}}},                                                         // 3376 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3378}}},                                                         // 3377 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3376}, {Kind: Step, Target: 3379}}},                             // 3378 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3379 createReorderer
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3381, Set: 140}}},                                             // 3380 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3386, Callee: 139}}},                                            // 3381 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3383, Set: 43}}},                                              // 3382 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 139}}},                                            // 3383 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3382}}},                                                         // 3384 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3388}}},                                                         // 3385 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3384}, {Kind: Step, Target: 3387}}},                             // 3386 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3387 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3386}}},                                                         // 3388 orderBy
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3396, Callee: 218}}},                                            // 3389 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3391, Set: 16}}},                                              // 3390 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3396, Callee: 184}}},                                            // 3391 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3393, Set: 298}}},                                             // 3392 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3394, Set: 299}}},                                             // 3393 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3396, Callee: 212}}},                                            // 3394 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3389}, {Kind: Step, Target: 3390}, {Kind: Step, Target: 3392}}}, // 3395 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3396 processorOperation
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3398, Set: 178}}},                                             // 3397 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3399, Callee: 414}}},                                            // 3398 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3404, Callee: 230}}},                                            // 3399 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3401, Set: 43}}},                                              // 3400 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3403, Callee: 230}}},                                            // 3401 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3400}}},                                                         // 3402 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3406}}},                                                         // 3403 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3402}, {Kind: Step, Target: 3405}}},                             // 3404 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3405 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3404}}},                                                         // 3406 alterJunction
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3408, Set: 179}}},                                             // 3407 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3409, Callee: 415}}},                                            // 3408 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3414, Callee: 233}}},                                            // 3409 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3411, Set: 43}}},                                              // 3410 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3413, Callee: 233}}},                                            // 3411 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3410}}},                                                         // 3412 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3416}}},                                                         // 3413 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3412}, {Kind: Step, Target: 3415}}},                             // 3414 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3415 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3414}}},                                                         // 3416 alterDeduplicator
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3423, Callee: 230}}},                                            // 3417 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3419, Set: 16}}},                                              // 3418 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3423, Callee: 226}}},                                            // 3419 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3421, Set: 16}}},                                              // 3420 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3423, Callee: 227}}},                                            // 3421 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3417}, {Kind: Step, Target: 3418}, {Kind: Step, Target: 3420}}}, // 3422 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3423 deduplicatorOperation
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3425, Set: 183}}},                                             // 3424 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3426, Callee: 416}}},                                            // 3425 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3431, Callee: 235}}},                                            // 3426 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3428, Set: 43}}},                                              // 3427 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3430, Callee: 235}}},                                            // 3428 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3427}}},                                                         // 3429 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3433}}},                                                         // 3430 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3429}, {Kind: Step, Target: 3432}}},                             // 3431 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3432 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3431}}},                                                         // 3433 alterReorderer
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3440, Callee: 230}}},                                            // 3434 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3436, Set: 16}}},                                              // 3435 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3440, Callee: 229}}},                                            // 3436 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3438, Set: 16}}},                                              // 3437 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3440, Callee: 227}}},                                            // 3438 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3434}, {Kind: Step, Target: 3435}, {Kind: Step, Target: 3437}}}, // 3439 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3440 reordererOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3442, Set: 180}}},                                             // 3441 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3443, Set: 105}}},                                             // 3442 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3444, Callee: 396}}},                                            // 3443 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3445, Set: 32}}},                                              // 3444 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3447, Callee: 179}}},                                            // 3445 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3448, Callee: 182}}},                                            // 3446 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3446}, {Kind: Step, Target: 3448}}},                             // 3447 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3449}}},                                                         // 3448 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3451, Callee: 237}}},                                            // 3449 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3452, Callee: 184}}},                                            // 3450 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3450}, {Kind: Step, Target: 3452}}},                             // 3451 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3456}}},                                                         // 3452 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3455, Callee: 185}}},                                            // 3453 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3453}}},                                                         // 3454 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3458}}},                                                         // 3455 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3454}, {Kind: Step, Target: 3457}}},                             // 3456 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3460}}},                                                         // 3457 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3456}}},                                                         // 3458 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3461, Callee: 210}}},                                            // 3459 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3459}}},                                                         // 3460 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3462}}},                                                         // 3461 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3460}, {Kind: Step, Target: 3463}}},                             // 3462 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3463 createWindow
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3474, Set: 305}}},                                             // 3464 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3475, Set: 279}}},                                             // 3465 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3475, Callee: 238}}},                                            // 3466 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3469, Callee: 252}}},                                            // 3467 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3470, Callee: 239}}},                                            // 3468 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3468}, {Kind: Step, Target: 3470}}},                             // 3469 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3472}}},                                                         // 3470 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3473, Callee: 240}}},                                            // 3471 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3471}, {Kind: Step, Target: 3473}}},                             // 3472 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3475}}},                                                         // 3473 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3465}, {Kind: Step, Target: 3466}, {Kind: Step, Target: 3467}}}, // 3474 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3478}}},                                                         // 3475 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3478, Callee: 243}}},                                            // 3476 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3464}, {Kind: Step, Target: 3476}}},                             // 3477 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3480}}},                                                         // 3478 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3481, Callee: 245}}},                                            // 3479 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3479}, {Kind: Step, Target: 3481}}},                             // 3480 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3483}}},                                                         // 3481 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3484, Callee: 247}}},                                            // 3482 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3482}, {Kind: Step, Target: 3484}}},                             // 3483 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3486}}},                                                         // 3484 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3487, Callee: 248}}},                                            // 3485 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3485}, {Kind: Step, Target: 3487}}},                             // 3486 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3487 windowExtent
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3491, Set: 306}}},                                             // 3488 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3490, Set: 39}}},                                              // 3489 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3492, Set: 18}}},                                              // 3490 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3489}, {Kind: Step, Target: 3492}}},                             // 3491 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3496}}},                                                         // 3492 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3497, Callee: 242}}},                                            // 3493 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3495, Set: 307}}},                                             // 3494 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3497, Set: 279}}},                                             // 3495 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3493}, {Kind: Step, Target: 3494}, {Kind: Step, Target: 3497}}}, // 3496 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3497 windowCalendar
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3499, Set: 308}}},                                             // 3498 windowStep
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3500, Callee: 252}}},                                            // 3499 windowStep
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3500 windowStep
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3503, Set: 309}}},                                             // 3501 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3504, Callee: 241}}},                                            // 3502 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3502}, {Kind: Step, Target: 3504}}},                             // 3503 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3508}}},                                                         // 3504 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3509, Callee: 242}}},                                            // 3505 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3507, Set: 307}}},                                             // 3506 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3509, Set: 279}}},                                             // 3507 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3505}, {Kind: Step, Target: 3506}, {Kind: Step, Target: 3509}}}, // 3508 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3509 windowAlignment
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3511, Set: 310}}},                                             // 3510 windowOffset
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3512, Callee: 165}}},                                            // 3511 windowOffset
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3512 windowOffset
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3514, Set: 307}}},                                             // 3513 windowLateness
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3515, Callee: 165}}},                                            // 3514 windowLateness
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3515 windowLateness
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3517, Set: 311}}},                                             // 3516 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3519, Callee: 165}}},                                            // 3517 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3520, Callee: 244}}},                                            // 3518 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3518}, {Kind: Step, Target: 3520}}},                             // 3519 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3522}}},                                                         // 3520 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3523, Callee: 242}}},                                            // 3521 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3521}, {Kind: Step, Target: 3523}}},                             // 3522 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3523 windowSession
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3525, Set: 305}}},                                             // 3524 sessionWidth
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3526, Callee: 254}}},                                            // 3525 sessionWidth
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3526 sessionWidth
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3528, Set: 265}}},                                             // 3527 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3529, Set: 140}}},                                             // 3528 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3534, Callee: 399}}},                                            // 3529 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3531, Set: 43}}},                                              // 3530 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3533, Callee: 399}}},                                            // 3531 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3530}}},                                                         // 3532 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3536}}},                                                         // 3533 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3532}, {Kind: Step, Target: 3535}}},                             // 3534 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3538}}},                                                         // 3535 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3534}}},                                                         // 3536 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3539, Callee: 246}}},                                            // 3537 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3537}, {Kind: Step, Target: 3539}}},                             // 3538 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3539 latestBy
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3541, Set: 176}}},                                             // 3540 deleteWhen
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3542, Set: 254}}},                                             // 3541 deleteWhen
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3543, Callee: 139}}},                                            // 3542 deleteWhen
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3543 deleteWhen
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3545, Set: 312}}},                                             // 3544 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3546, Set: 140}}},                                             // 3545 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3551, Callee: 399}}},                                            // 3546 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3548, Set: 43}}},                                              // 3547 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3550, Callee: 399}}},                                            // 3548 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3547}}},                                                         // 3549 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3553}}},                                                         // 3550 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3549}, {Kind: Step, Target: 3552}}},                             // 3551 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3552 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3551}}},                                                         // 3553 groupBy
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3555, Set: 313}}},                                             // 3554 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3556, Set: 285}}},                                             // 3555 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3558, Callee: 165}}},                                            // 3556 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3559, Callee: 249}}},                                            // 3557 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3557}, {Kind: Step, Target: 3559}}},                             // 3558 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3559 emitEach
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3561, Set: 130}}},                                             // 3560 groupTtl
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3562, Callee: 165}}},                                            // 3561 groupTtl
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3562 groupTtl
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3564, Set: 301}}},                                             // 3563 ranking
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3565, Set: 140}}},                                             // 3564 ranking
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3570, Callee: 251}}},                                            // 3565 ranking
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3567, Set: 43}}},                                              // 3566 ranking
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3569, Callee: 251}}},                                            // 3567 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3566}}},                                                         // 3568 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3572}}},                                                         // 3569 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3568}, {Kind: Step, Target: 3571}}},                             // 3570 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3575}}},                                                         // 3571 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3570}}},                                                         // 3572 ranking
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 302}}},                                             // 3573 ranking
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3576, Callee: 163}}},                                            // 3574 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3573}, {Kind: Step, Target: 3576}}},                             // 3575 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3580}}},                                                         // 3576 ranking
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3578, Set: 162}}},                                             // 3577 ranking
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3579, Set: 90}}},                                              // 3578 ranking
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3581, Callee: 398}}},                                            // 3579 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3577}, {Kind: Step, Target: 3581}}},                             // 3580 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3581 ranking
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3584, Callee: 139}}},                                            // 3582 rankingKey
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3585, Set: 303}}},                                             // 3583 rankingKey
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3583}, {Kind: Step, Target: 3585}}},                             // 3584 rankingKey
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3585 rankingKey
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3588, Callee: 253}}},                                            // 3586 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 254}}},                                            // 3587 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3587}, {Kind: Step, Target: 3589}}},                             // 3588 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3595}}},                                                         // 3589 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3592, Callee: 254}}},                                            // 3590 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3593, Callee: 253}}},                                            // 3591 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3591}, {Kind: Step, Target: 3593}}},                             // 3592 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3595}}},                                                         // 3593 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3586}, {Kind: Step, Target: 3590}}},                             // 3594 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3595 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3597, Callee: 164}}},                                            // 3596 messageBound
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3598, Set: 314}}},                                             // 3597 messageBound
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3598 messageBound
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3601, Callee: 165}}},                                            // 3599 durationBound
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3602, Set: 315}}},                                             // 3600 durationBound
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3600}, {Kind: Step, Target: 3602}}},                             // 3601 durationBound
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3602 durationBound
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3604, Set: 184}}},                                             // 3603 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3605, Callee: 396}}},                                            // 3604 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3606, Set: 316}}},                                             // 3605 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3607, Set: 32}}},                                              // 3606 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3608, Callee: 179}}},                                            // 3607 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 317}}},                                             // 3608 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3610, Set: 32}}},                                              // 3609 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 179}}},                                            // 3610 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3612, Set: 318}}},                                             // 3611 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3613, Callee: 183}}},                                            // 3612 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3614, Set: 319}}},                                             // 3613 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3615, Set: 320}}},                                             // 3614 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3616, Callee: 227}}},                                            // 3615 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3617, Set: 34}}},                                              // 3616 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3618, Set: 321}}},                                             // 3617 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3619, Set: 120}}},                                             // 3618 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3620, Callee: 256}}},                                            // 3619 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3621, Set: 43}}},                                              // 3620 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3623, Callee: 256}}},                                            // 3621 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 184}}},                                            // 3622 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3622}, {Kind: Step, Target: 3624}}},                             // 3623 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3628}}},                                                         // 3624 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3627, Callee: 185}}},                                            // 3625 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3625}}},                                                         // 3626 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3630}}},                                                         // 3627 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3626}, {Kind: Step, Target: 3629}}},                             // 3628 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3632}}},                                                         // 3629 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3628}}},                                                         // 3630 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3633, Callee: 209}}},                                            // 3631 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3631}}},                                                         // 3632 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3634}}},                                                         // 3633 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3632}, {Kind: Step, Target: 3635}}},                             // 3634 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3635 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3641, Set: 54}}},                                              // 3636 timeoutAction
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3638, Set: 125}}},                                             // 3637 timeoutAction
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3639, Set: 30}}},                                              // 3638 timeoutAction
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3641, Callee: 411}}},                                            // 3639 timeoutAction
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3636}, {Kind: Step, Target: 3637}}},                             // 3640 timeoutAction
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3641 timeoutAction
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3643, Set: 185}}},                                             // 3642 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3644, Callee: 396}}},                                            // 3643 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3645, Set: 32}}},                                              // 3644 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3646, Callee: 179}}},                                            // 3645 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3657, Set: 6}}},                                               // 3646 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3648, Callee: 179}}},                                            // 3647 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3649, Set: 34}}},                                              // 3648 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3650, Callee: 139}}},                                            // 3649 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3651, Callee: 258}}},                                            // 3650 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3658}}},                                                         // 3651 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3653, Callee: 261}}},                                            // 3652 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3655, Callee: 286}}},                                            // 3653 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3656, Callee: 267}}},                                            // 3654 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3654}, {Kind: Step, Target: 3656}}},                             // 3655 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3658}}},                                                         // 3656 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3647}, {Kind: Step, Target: 3652}}},                             // 3657 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3659}}},                                                         // 3658 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3660, Set: 34}}},                                              // 3659 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3663, Set: 322}}},                                             // 3660 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3664, Set: 243}}},                                             // 3661 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3664, Callee: 256}}},                                            // 3662 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3661}, {Kind: Step, Target: 3662}}},                             // 3663 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3666}}},                                                         // 3664 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3667, Callee: 184}}},                                            // 3665 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3665}, {Kind: Step, Target: 3667}}},                             // 3666 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3669}}},                                                         // 3667 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3670, Callee: 204}}},                                            // 3668 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3668}}},                                                         // 3669 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3671}}},                                                         // 3670 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3669}, {Kind: Step, Target: 3672}}},                             // 3671 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3672 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3712, Set: 319}}},                                             // 3673 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3676, Set: 265}}},                                             // 3674 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3677, Callee: 259}}},                                            // 3675 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3675}, {Kind: Step, Target: 3677}}},                             // 3676 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3686}}},                                                         // 3677 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3680, Set: 323}}},                                             // 3678 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3681, Callee: 242}}},                                            // 3679 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3679}, {Kind: Step, Target: 3681}}},                             // 3680 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3683}}},                                                         // 3681 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3684, Callee: 260}}},                                            // 3682 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3682}, {Kind: Step, Target: 3684}}},                             // 3683 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3686}}},                                                         // 3684 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3674}, {Kind: Step, Target: 3678}}},                             // 3685 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3688}}},                                                         // 3686 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3689, Callee: 246}}},                                            // 3687 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3687}, {Kind: Step, Target: 3689}}},                             // 3688 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3691}}},                                                         // 3689 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3692, Callee: 249}}},                                            // 3690 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3690}, {Kind: Step, Target: 3692}}},                             // 3691 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3713}}},                                                         // 3692 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3704, Set: 324}}},                                             // 3693 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3702, Callee: 165}}},                                            // 3694 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3699, Set: 325}}},                                             // 3695 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3697, Callee: 165}}},                                            // 3696 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3698, Set: 326}}},                                             // 3697 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3700}}},                                                         // 3698 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3696}, {Kind: Step, Target: 3700}}},                             // 3699 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3703}}},                                                         // 3700 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3703, Set: 326}}},                                             // 3701 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3695}, {Kind: Step, Target: 3701}}},                             // 3702 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3705}}},                                                         // 3703 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3694}, {Kind: Step, Target: 3705}}},                             // 3704 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3707}}},                                                         // 3705 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3708, Callee: 242}}},                                            // 3706 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3706}, {Kind: Step, Target: 3708}}},                             // 3707 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3710}}},                                                         // 3708 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3711, Callee: 260}}},                                            // 3709 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3709}, {Kind: Step, Target: 3711}}},                             // 3710 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3713}}},                                                         // 3711 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3685}, {Kind: Step, Target: 3693}}},                             // 3712 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3713 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3715, Set: 87}}},                                              // 3714 maxLag
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3716, Set: 327}}},                                             // 3715 maxLag
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3717, Callee: 165}}},                                            // 3716 maxLag
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3717 maxLag
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3719, Set: 328}}},                                             // 3718 idle
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3720, Callee: 165}}},                                            // 3719 idle
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3720 idle
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3725, Callee: 262}}},                                            // 3721 lookupTarget
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3725, Callee: 263}}},                                            // 3722 lookupTarget
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3725, Callee: 264}}},                                            // 3723 lookupTarget
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3721}, {Kind: Step, Target: 3722}, {Kind: Step, Target: 3723}}}, // 3724 lookupTarget
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3725 lookupTarget
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3727, Set: 157}}},                                             // 3726 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3728, Callee: 406}}},                                            // 3727 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3729, Set: 329}}},                                             // 3728 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3730, Callee: 169}}},                                            // 3729 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3731, Set: 164}}},                                             // 3730 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3732, Set: 268}}},                                             // 3731 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3737, Callee: 378}}},                                            // 3732 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3734, Set: 43}}},                                              // 3733 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3736, Callee: 378}}},                                            // 3734 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3733}}},                                                         // 3735 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3739}}},                                                         // 3736 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3735}, {Kind: Step, Target: 3738}}},                             // 3737 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3741}}},                                                         // 3738 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3737}}},                                                         // 3739 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3742, Set: 43}}},                                              // 3740 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3740}, {Kind: Step, Target: 3742}}},                             // 3741 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3743}}},                                                         // 3742 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3744, Set: 269}}},                                             // 3743 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3744 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3746, Set: 148}}},                                             // 3745 redisLookup
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3747, Callee: 406}}},                                            // 3746 redisLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3748, Set: 330}}},                                             // 3747 redisLookup
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3749, Callee: 139}}},                                            // 3748 redisLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3749 redisLookup
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3751, Set: 111}}},                                             // 3750 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3753, Callee: 406}}},                                            // 3751 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3754, Callee: 383}}},                                            // 3752 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3752}, {Kind: Step, Target: 3754}}},                             // 3753 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3755}}},                                                         // 3754 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3756, Set: 64}}},                                              // 3755 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3758, Callee: 139}}},                                            // 3756 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3759, Callee: 265}}},                                            // 3757 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3757}, {Kind: Step, Target: 3759}}},                             // 3758 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3761}}},                                                         // 3759 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3762, Callee: 266}}},                                            // 3760 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3760}, {Kind: Step, Target: 3762}}},                             // 3761 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3762 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3764, Set: 331}}},                                             // 3763 requestBody
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3765, Callee: 139}}},                                            // 3764 requestBody
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3765 requestBody
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3767, Set: 291}}},                                             // 3766 requestLimit
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 87}}},                                              // 3767 requestLimit
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3769, Callee: 163}}},                                            // 3768 requestLimit
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                          // 3769 requestLimit
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3771, Set: 332}}},                                             // 3770 cache
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 165}}},                                            // 3771 cache
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                          // 3772 cache
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3774, Set: 103}}},                                             // 3773 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3775, Callee: 396}}},                                            // 3774 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3776, Set: 32}}},                                              // 3775 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3778, Callee: 179}}},                                            // 3776 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3779, Callee: 182}}},                                            // 3777 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3777}, {Kind: Step, Target: 3779}}},                             // 3778 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3780}}},                                                         // 3779 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3781, Set: 74}}},                                              // 3780 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3782, Callee: 171}}},                                            // 3781 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3783, Set: 333}}},                                             // 3782 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3784, Set: 18}}},                                              // 3783 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3785, Set: 334}}},                                             // 3784 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3786, Set: 268}}},                                             // 3785 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3791, Callee: 269}}},                                            // 3786 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3788, Set: 43}}},                                              // 3787 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3790, Callee: 269}}},                                            // 3788 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3787}}},                                                         // 3789 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3793}}},                                                         // 3790 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3789}, {Kind: Step, Target: 3792}}},                             // 3791 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3795}}},                                                         // 3792 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3791}}},                                                         // 3793 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3796, Set: 43}}},                                              // 3794 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3794}, {Kind: Step, Target: 3796}}},                             // 3795 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3797}}},                                                         // 3796 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3798, Set: 269}}},                                             // 3797 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3799, Set: 335}}},                                             // 3798 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3800, Set: 41}}},                                              // 3799 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3801, Set: 268}}},                                             // 3800 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3806, Callee: 270}}},                                            // 3801 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3803, Set: 43}}},                                              // 3802 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3805, Callee: 270}}},                                            // 3803 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3802}}},                                                         // 3804 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3808}}},                                                         // 3805 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3804}, {Kind: Step, Target: 3807}}},                             // 3806 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3810}}},                                                         // 3807 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3806}}},                                                         // 3808 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3811, Set: 43}}},                                              // 3809 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3809}, {Kind: Step, Target: 3811}}},                             // 3810 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3812}}},                                                         // 3811 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3814, Set: 269}}},                                             // 3812 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3815, Callee: 184}}},                                            // 3813 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3813}, {Kind: Step, Target: 3815}}},                             // 3814 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3819}}},                                                         // 3815 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3818, Callee: 185}}},                                            // 3816 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3816}}},                                                         // 3817 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3821}}},                                                         // 3818 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3817}, {Kind: Step, Target: 3820}}},                             // 3819 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3823}}},                                                         // 3820 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3819}}},                                                         // 3821 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3824, Callee: 204}}},                                            // 3822 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3822}}},                                                         // 3823 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3825}}},                                                         // 3824 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3823}, {Kind: Step, Target: 3826}}},                             // 3825 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3826 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3828, Callee: 270}}},                                            // 3827 tensorInput
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3829, Set: 202}}},                                             // 3828 tensorInput
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3830, Callee: 139}}},                                            // 3829 tensorInput
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                          // 3830 tensorInput
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3832, Set: 18}}},                                              // 3831 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3833, Set: 336}}},                                             // 3832 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 337}}},                                             // 3833 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3835, Set: 48}}},                                              // 3834 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3836, Set: 338}}},                                             // 3835 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3837, Set: 49}}},                                              // 3836 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3846, Set: 247}}},                                             // 3837 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3843, Callee: 271}}},                                            // 3838 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3840, Set: 43}}},                                              // 3839 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3842, Callee: 271}}},                                            // 3840 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3839}}},                                                         // 3841 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3845}}},                                                         // 3842 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3841}, {Kind: Step, Target: 3844}}},                             // 3843 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3847}}},                                                         // 3844 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3843}}},                                                         // 3845 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3838}, {Kind: Step, Target: 3847}}},                             // 3846 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3848}}},                                                         // 3847 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3849, Set: 248}}},                                             // 3848 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                          // 3849 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3854, Callee: 35}}},                                             // 3850 tensorDimension
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3854, Set: 339}}},                                             // 3851 tensorDimension
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3854, Set: 174}}},                                             // 3852 tensorDimension
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3850}, {Kind: Step, Target: 3851}, {Kind: Step, Target: 3852}}}, // 3853 tensorDimension
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                          // 3854 tensorDimension
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3856, Set: 104}}},                                             // 3855 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3857, Set: 105}}},                                             // 3856 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3858, Callee: 396}}},                                            // 3857 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3859, Set: 32}}},                                              // 3858 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3861, Callee: 179}}},                                            // 3859 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3862, Callee: 182}}},                                            // 3860 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3860}, {Kind: Step, Target: 3862}}},                             // 3861 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3863}}},                                                         // 3862 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3864, Set: 74}}},                                              // 3863 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3865, Callee: 171}}},                                            // 3864 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3866, Set: 333}}},                                             // 3865 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3868, Set: 18}}},                                              // 3866 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 273}}},                                            // 3867 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3867}, {Kind: Step, Target: 3869}}},                             // 3868 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3871}}},                                                         // 3869 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3872, Callee: 274}}},                                            // 3870 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3870}, {Kind: Step, Target: 3872}}},                             // 3871 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3874}}},                                                         // 3872 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3875, Callee: 184}}},                                            // 3873 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3873}, {Kind: Step, Target: 3875}}},                             // 3874 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3879}}},                                                         // 3875 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3878, Callee: 185}}},                                            // 3876 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3876}}},                                                         // 3877 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3881}}},                                                         // 3878 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3877}, {Kind: Step, Target: 3880}}},                             // 3879 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3883}}},                                                         // 3880 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3879}}},                                                         // 3881 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3884, Callee: 211}}},                                            // 3882 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3882}}},                                                         // 3883 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3885}}},                                                         // 3884 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3883}, {Kind: Step, Target: 3886}}},                             // 3885 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3891}}},                                                         // 3886 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3888, Set: 34}}},                                              // 3887 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3889, Set: 340}}},                                             // 3888 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3890, Set: 138}}},                                             // 3889 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3892, Set: 341}}},                                             // 3890 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3887}, {Kind: Step, Target: 3892}}},                             // 3891 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3897}}},                                                         // 3892 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3894, Set: 34}}},                                              // 3893 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3895, Set: 342}}},                                             // 3894 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3896, Set: 292}}},                                             // 3895 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3898, Set: 296}}},                                             // 3896 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3893}, {Kind: Step, Target: 3898}}},                             // 3897 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                          // 3898 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3900, Set: 87}}},                                              // 3899 guestFuel
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3901, Set: 88}}},                                              // 3900 guestFuel
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3902, Callee: 163}}},                                            // 3901 guestFuel
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                          // 3902 guestFuel
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3904, Set: 87}}},                                              // 3903 guestMemory
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3905, Set: 343}}},                                             // 3904 guestMemory
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3906, Callee: 167}}},                                            // 3905 guestMemory
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                          // 3906 guestMemory
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3908, Set: 341}}},                                             // 3907 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3909, Set: 104}}},                                             // 3908 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3910, Set: 105}}},                                             // 3909 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3911, Callee: 421}}},                                            // 3910 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3915, Set: 138}}},                                             // 3911 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3913, Set: 39}}},                                              // 3912 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3914, Set: 4}}},                                               // 3913 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3916, Callee: 428}}},                                            // 3914 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3912}, {Kind: Step, Target: 3916}}},                             // 3915 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3917}}},                                                         // 3916 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3934, Set: 40}}},                                              // 3917 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3935, Set: 274}}},                                             // 3918 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 279}}},                                             // 3919 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3935, Set: 344}}},                                             // 3920 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3922, Set: 129}}},                                             // 3921 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3923, Set: 345}}},                                             // 3922 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3924, Set: 268}}},                                             // 3923 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3929, Callee: 276}}},                                            // 3924 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3926, Set: 43}}},                                              // 3925 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3928, Callee: 276}}},                                            // 3926 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3925}}},                                                         // 3927 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3931}}},                                                         // 3928 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3927}, {Kind: Step, Target: 3930}}},                             // 3929 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3932}}},                                                         // 3930 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3929}}},                                                         // 3931 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3933, Set: 269}}},                                             // 3932 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3935}}},                                                         // 3933 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3918}, {Kind: Step, Target: 3919}, {Kind: Step, Target: 3921}}}, // 3934 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                          // 3935 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3937, Callee: 399}}},                                            // 3936 branchValue
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3938, Set: 202}}},                                             // 3937 branchValue
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3939, Callee: 277}}},                                            // 3938 branchValue
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                          // 3939 branchValue
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3941, Set: 346}}},                                             // 3940 signedLiteral
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3944, Callee: 278}}},                                            // 3941 signedLiteral
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3944, Callee: 170}}},                                            // 3942 signedLiteral
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3940}, {Kind: Step, Target: 3942}}},                             // 3943 signedLiteral
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                          // 3944 signedLiteral
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3946, Set: 25}}},                                              // 3945 number
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                          // 3946 number
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3948, Set: 186}}},                                             // 3947 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3949, Callee: 396}}},                                            // 3948 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3950, Set: 74}}},                                              // 3949 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3951, Set: 137}}},                                             // 3950 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3952, Set: 138}}},                                             // 3951 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3953, Callee: 411}}},                                            // 3952 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3954, Set: 285}}},                                             // 3953 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3956, Callee: 165}}},                                            // 3954 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3957, Callee: 184}}},                                            // 3955 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3955}, {Kind: Step, Target: 3957}}},                             // 3956 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3959}}},                                                         // 3957 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3960, Callee: 209}}},                                            // 3958 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3958}}},                                                         // 3959 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3961}}},                                                         // 3960 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3959}, {Kind: Step, Target: 3962}}},                             // 3961 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                          // 3962 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3964, Set: 186}}},                                             // 3963 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3965, Callee: 422}}},                                            // 3964 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3970, Callee: 281}}},                                            // 3965 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3967, Set: 43}}},                                              // 3966 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3969, Callee: 281}}},                                            // 3967 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3966}}},                                                         // 3968 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3972}}},                                                         // 3969 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3968}, {Kind: Step, Target: 3971}}},                             // 3970 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                          // 3971 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3970}}},                                                         // 3972 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3974, Set: 16}}},                                              // 3973 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3975, Set: 137}}},                                             // 3974 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3976, Set: 138}}},                                             // 3975 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 411}}},                                            // 3976 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3978, Set: 16}}},                                              // 3977 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3979, Set: 285}}},                                             // 3978 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 165}}},                                            // 3979 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3981, Set: 16}}},                                              // 3980 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 184}}},                                            // 3981 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3983, Set: 298}}},                                             // 3982 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3984, Set: 299}}},                                             // 3983 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 214}}},                                            // 3984 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3986, Set: 54}}},                                              // 3985 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3987, Set: 299}}},                                             // 3986 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 30}}},                                              // 3987 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 411}}},                                            // 3988 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3973}, {Kind: Step, Target: 3977}, {Kind: Step, Target: 3980}, {Kind: Step, Target: 3982}, {Kind: Step, Target: 3985}}}, // 3989 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                          // 3990 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3993, Callee: 334}}},                                            // 3991 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3991}, {Kind: Step, Target: 3993}}},                             // 3992 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3994}}},                                                         // 3993 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3995, Set: 177}}},                                             // 3994 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3996, Callee: 396}}},                                            // 3995 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3997, Set: 32}}},                                              // 3996 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3999, Callee: 285}}},                                            // 3997 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4000, Callee: 290}}},                                            // 3998 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3998}, {Kind: Step, Target: 4000}}},                             // 3999 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4002}}},                                                         // 4000 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4003, Callee: 182}}},                                            // 4001 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4001}, {Kind: Step, Target: 4003}}},                             // 4002 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4005}}},                                                         // 4003 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4006, Callee: 206}}},                                            // 4004 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4004}}},                                                         // 4005 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4007}}},                                                         // 4006 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4005}, {Kind: Step, Target: 4008}}},                             // 4007 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4010}}},                                                         // 4008 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4011, Callee: 283}}},                                            // 4009 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4009}, {Kind: Step, Target: 4011}}},                             // 4010 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                          // 4011 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4013, Set: 34}}},                                              // 4012 ingestError
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4014, Set: 295}}},                                             // 4013 ingestError
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4018, Set: 292}}},                                             // 4014 ingestError
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4019, Set: 293}}},                                             // 4015 ingestError
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4019, Set: 294}}},                                             // 4016 ingestError
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4019, Callee: 284}}},                                            // 4017 ingestError
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4015}, {Kind: Step, Target: 4016}, {Kind: Step, Target: 4017}}}, // 4018 ingestError
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                          // 4019 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 125}}},                                             // 4020 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4022, Set: 30}}},                                              // 4021 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4032, Callee: 411}}},                                            // 4022 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4024, Set: 16}}},                                              // 4023 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4029, Callee: 202}}},                                            // 4024 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4026, Set: 43}}},                                              // 4025 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4028, Callee: 202}}},                                            // 4026 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4025}}},                                                         // 4027 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4031}}},                                                         // 4028 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4027}, {Kind: Step, Target: 4030}}},                             // 4029 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4033}}},                                                         // 4030 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4029}}},                                                         // 4031 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4023}, {Kind: Step, Target: 4033}}},                             // 4032 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                          // 4033 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4037, Callee: 291}}},                                            // 4034 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4037, Callee: 297}}},                                            // 4035 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4034}, {Kind: Step, Target: 4035}}},                             // 4036 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4039}}},                                                         // 4037 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4040, Callee: 332}}},                                            // 4038 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4038}, {Kind: Step, Target: 4040}}},                             // 4039 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4041}}},                                                         // 4040 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4042, Callee: 286}}},                                            // 4041 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4051}}},                                                         // 4042 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4046, Callee: 319}}},                                            // 4043 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4046, Callee: 320}}},                                            // 4044 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4043}, {Kind: Step, Target: 4044}}},                             // 4045 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4048}}},                                                         // 4046 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4049, Callee: 332}}},                                            // 4047 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4047}, {Kind: Step, Target: 4049}}},                             // 4048 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4051}}},                                                         // 4049 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4036}, {Kind: Step, Target: 4045}}},                             // 4050 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                          // 4051 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4088, Set: 347}}},                                             // 4052 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4054, Set: 74}}},                                              // 4053 decoding
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4089, Callee: 404}}},                                            // 4054 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4057, Set: 69}}},                                              // 4055 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4058, Set: 348}}},                                             // 4056 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4056}, {Kind: Step, Target: 4058}}},                             // 4057 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4059}}},                                                         // 4058 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4060, Set: 42}}},                                              // 4059 decoding
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4065, Callee: 287}}},                                            // 4060 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4062, Set: 43}}},                                              // 4061 decoding
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4064, Callee: 287}}},                                            // 4062 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4061}}},                                                         // 4063 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4067}}},                                                         // 4064 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4063}, {Kind: Step, Target: 4066}}},                             // 4065 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4069}}},                                                         // 4066 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4065}}},                                                         // 4067 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4070, Set: 43}}},                                              // 4068 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4068}, {Kind: Step, Target: 4070}}},                             // 4069 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4071}}},                                                         // 4070 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4072, Set: 44}}},                                              // 4071 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4089}}},                                                         // 4072 decoding
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4074, Callee: 58}}},                                             // 4073 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4075, Set: 42}}},                                              // 4074 decoding
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4080, Callee: 288}}},                                            // 4075 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4077, Set: 43}}},                                              // 4076 decoding
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4079, Callee: 288}}},                                            // 4077 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4076}}},                                                         // 4078 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4082}}},                                                         // 4079 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4078}, {Kind: Step, Target: 4081}}},                             // 4080 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4084}}},                                                         // 4081 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4080}}},                                                         // 4082 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4085, Set: 43}}},                                              // 4083 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4083}, {Kind: Step, Target: 4085}}},                             // 4084 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4086}}},                                                         // 4085 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4087, Set: 44}}},                                              // 4086 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4089}}},                                                         // 4087 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4053}, {Kind: Step, Target: 4055}, {Kind: Step, Target: 4073}}}, // 4088 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                          // 4089 decoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4091, Callee: 398}}},                                            // 4090 placedField
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4095, Callee: 33}}},                                             // 4091 placedField
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4094, Callee: 289}}},                                            // 4092 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4092}}},                                                         // 4093 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4097}}},                                                         // 4094 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4093}, {Kind: Step, Target: 4096}}},                             // 4095 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4105}}},                                                         // 4096 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4095}}},                                                         // 4097 placedField
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4102, Callee: 41}}},                                             // 4098 placedField
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4101, Callee: 289}}},                                            // 4099 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4099}}},                                                         // 4100 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4104}}},                                                         // 4101 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4100}, {Kind: Step, Target: 4103}}},                             // 4102 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4106}}},                                                         // 4103 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4102}}},                                                         // 4104 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4098}, {Kind: Step, Target: 4106}}},                             // 4105 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                          // 4106 placedField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 398}}},                                            // 4107 decodedField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4112, Callee: 33}}},                                             // 4108 decodedField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4111, Callee: 289}}},                                            // 4109 decodedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4109}}},                                                         // 4110 decodedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4114}}},                                                         // 4111 decodedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4110}, {Kind: Step, Target: 4113}}},                             // 4112 decodedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                          // 4113 decodedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4112}}},                                                         // 4114 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4120, Set: 45}}},                                              // 4115 fieldOption
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4120, Set: 46}}},                                              // 4116 fieldOption
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4118, Set: 90}}},                                              // 4117 fieldOption
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4120, Callee: 65}}},                                             // 4118 fieldOption
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4115}, {Kind: Step, Target: 4116}, {Kind: Step, Target: 4117}}}, // 4119 fieldOption
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                          // 4120 fieldOption
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4129, Set: 141}}},                                             // 4121 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4130, Set: 22}}},                                              // 4122 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4126, Set: 21}}},                                              // 4123 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4125, Set: 349}}},                                             // 4124 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 255}}},                                             // 4125 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4124}, {Kind: Step, Target: 4127}}},                             // 4126 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4128}}},                                                         // 4127 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4130, Callee: 399}}},                                            // 4128 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4122}, {Kind: Step, Target: 4123}}},                             // 4129 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                          // 4130 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 292}}},                                            // 4131 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 295}}},                                            // 4132 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 296}}},                                            // 4133 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 299}}},                                            // 4134 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 302}}},                                            // 4135 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 303}}},                                            // 4136 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 304}}},                                            // 4137 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 305}}},                                            // 4138 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 306}}},                                            // 4139 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 315}}},                                            // 4140 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 316}}},                                            // 4141 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 317}}},                                            // 4142 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 318}}},                                            // 4143 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 307}}},                                            // 4144 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 308}}},                                            // 4145 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 309}}},                                            // 4146 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 310}}},                                            // 4147 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4131}, {Kind: Step, Target: 4132}, {Kind: Step, Target: 4133}, {Kind: Step, Target: 4134}, {Kind: Step, Target: 4135}, {Kind: Step, Target: 4136}, {Kind: Step, Target: 4137}, {Kind: Step, Target: 4138}, {Kind: Step, Target: 4139}, {Kind: Step, Target: 4140}, {Kind: Step, Target: 4141}, {Kind: Step, Target: 4142}, {Kind: Step, Target: 4143}, {Kind: Step, Target: 4144}, {Kind: Step, Target: 4145}, {Kind: Step, Target: 4146}, {Kind: Step, Target: 4147}}}, // 4148 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 4149 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4151, Set: 142}}},                                                                         // 4150 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4152, Callee: 406}}},                                                                        // 4151 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4153, Set: 350}}},                                                                         // 4152 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4158, Callee: 169}}},                                                                        // 4153 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4155, Set: 43}}},                                                                          // 4154 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 169}}},                                                                        // 4155 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4154}}},                                                                                     // 4156 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4160}}},                                                                                     // 4157 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4156}, {Kind: Step, Target: 4159}}},                                                         // 4158 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4161}}},                                                                                     // 4159 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4158}}},                                                                                     // 4160 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4162, Set: 310}}},                                                                         // 4161 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4163, Set: 140}}},                                                                         // 4162 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4165, Callee: 294}}},                                                                        // 4163 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4166, Callee: 322}}},                                                                        // 4164 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4164}, {Kind: Step, Target: 4166}}},                                                         // 4165 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4168}}},                                                                                     // 4166 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4169, Callee: 293}}},                                                                        // 4167 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4167}, {Kind: Step, Target: 4169}}},                                                         // 4168 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4172}}},                                                                                     // 4169 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4171, Set: 62}}},                                                                          // 4170 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4173, Callee: 323}}},                                                                        // 4171 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4170}, {Kind: Step, Target: 4173}}},                                                         // 4172 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4173 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4175, Set: 34}}},                                                                          // 4174 tombstoneRule
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4176, Set: 351}}},                                                                         // 4175 tombstoneRule
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4177, Set: 352}}},                                                                         // 4176 tombstoneRule
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4177 tombstoneRule
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4179, Set: 353}}},                                                                         // 4178 kafkaOffset
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4180, Set: 312}}},                                                                         // 4179 kafkaOffset
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4183, Callee: 169}}},                                                                        // 4180 kafkaOffset
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4183, Set: 4}}},                                                                           // 4181 kafkaOffset
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4178}, {Kind: Step, Target: 4181}}},                                                         // 4182 kafkaOffset
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4183 kafkaOffset
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4185, Set: 143}}},                                                                         // 4184 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4186, Callee: 406}}},                                                                        // 4185 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4187, Set: 354}}},                                                                         // 4186 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4188, Callee: 169}}},                                                                        // 4187 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4189, Set: 355}}},                                                                         // 4188 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4190, Set: 312}}},                                                                         // 4189 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4192, Callee: 169}}},                                                                        // 4190 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4193, Callee: 322}}},                                                                        // 4191 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4191}, {Kind: Step, Target: 4193}}},                                                         // 4192 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4196}}},                                                                                     // 4193 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4195, Set: 62}}},                                                                          // 4194 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4197, Callee: 330}}},                                                                        // 4195 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4194}, {Kind: Step, Target: 4197}}},                                                         // 4196 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4197 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4199, Set: 110}}},                                                                         // 4198 endpointSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4202, Callee: 408}}},                                                                        // 4199 endpointSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4201, Set: 62}}},                                                                          // 4200 endpointSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4203, Callee: 298}}},                                                                        // 4201 endpointSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4200}, {Kind: Step, Target: 4203}}},                                                         // 4202 endpointSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4203 endpointSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4205, Set: 110}}},                                                                         // 4204 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4208, Callee: 77}}},                                                                         // 4205 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4207, Set: 34}}},                                                                          // 4206 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4209, Callee: 407}}},                                                                        // 4207 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4206}, {Kind: Step, Target: 4209}}},                                                         // 4208 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4211}}},                                                                                     // 4209 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4212, Callee: 74}}},                                                                         // 4210 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4210}, {Kind: Step, Target: 4212}}},                                                         // 4211 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4215}}},                                                                                     // 4212 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4214, Set: 62}}},                                                                          // 4213 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4216, Callee: 298}}},                                                                        // 4214 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4213}, {Kind: Step, Target: 4216}}},                                                         // 4215 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4216 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4226, Callee: 330}}},                                                                        // 4217 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4220, Set: 289}}},                                                                         // 4218 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4221, Callee: 200}}},                                                                        // 4219 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4219}, {Kind: Step, Target: 4221}}},                                                         // 4220 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4223}}},                                                                                     // 4221 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4224, Callee: 198}}},                                                                        // 4222 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4222}, {Kind: Step, Target: 4224}}},                                                         // 4223 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4226}}},                                                                                     // 4224 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4217}, {Kind: Step, Target: 4218}}},                                                         // 4225 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4226 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 111}}},                                                                         // 4227 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4229, Callee: 406}}},                                                                        // 4228 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4230, Set: 356}}},                                                                         // 4229 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4232, Callee: 165}}},                                                                        // 4230 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4233, Callee: 300}}},                                                                        // 4231 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4231}, {Kind: Step, Target: 4233}}},                                                         // 4232 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4235}}},                                                                                     // 4233 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4236, Callee: 301}}},                                                                        // 4234 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4234}, {Kind: Step, Target: 4236}}},                                                         // 4235 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4236 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4238, Set: 357}}},                                                                         // 4237 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4246, Set: 358}}},                                                                         // 4238 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4247, Set: 80}}},                                                                          // 4239 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4241, Set: 83}}},                                                                          // 4240 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4244, Set: 18}}},                                                                          // 4241 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4243, Set: 90}}},                                                                          // 4242 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4245, Set: 18}}},                                                                          // 4243 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4242}, {Kind: Step, Target: 4245}}},                                                         // 4244 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4247}}},                                                                                     // 4245 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4239}, {Kind: Step, Target: 4240}}},                                                         // 4246 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4247 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4249, Set: 359}}},                                                                         // 4248 pollCursor
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4250, Set: 83}}},                                                                          // 4249 pollCursor
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4251, Set: 18}}},                                                                          // 4250 pollCursor
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4252, Set: 90}}},                                                                          // 4251 pollCursor
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4253, Set: 18}}},                                                                          // 4252 pollCursor
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4253 pollCursor
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4255, Set: 146}}},                                                                         // 4254 prometheusSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4256, Callee: 406}}},                                                                        // 4255 prometheusSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4257, Set: 360}}},                                                                         // 4256 prometheusSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4258, Set: 18}}},                                                                          // 4257 prometheusSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4259, Set: 356}}},                                                                         // 4258 prometheusSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4260, Callee: 165}}},                                                                        // 4259 prometheusSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 4260 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4262, Set: 144}}},                                                                         // 4261 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4263, Callee: 406}}},                                                                        // 4262 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4264, Set: 350}}},                                                                         // 4263 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4265, Callee: 169}}},                                                                        // 4264 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4266, Set: 172}}},                                                                         // 4265 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4268, Callee: 169}}},                                                                        // 4266 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4269, Callee: 322}}},                                                                        // 4267 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4267}, {Kind: Step, Target: 4269}}},                                                         // 4268 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4272}}},                                                                                     // 4269 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4271, Set: 62}}},                                                                          // 4270 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4273, Callee: 323}}},                                                                        // 4271 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4270}, {Kind: Step, Target: 4273}}},                                                         // 4272 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 4273 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4275, Set: 147}}},                                                                         // 4274 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4276, Callee: 406}}},                                                                        // 4275 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4277, Set: 355}}},                                                                         // 4276 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4279, Callee: 169}}},                                                                        // 4277 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4280, Callee: 322}}},                                                                        // 4278 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4278}, {Kind: Step, Target: 4280}}},                                                         // 4279 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4283}}},                                                                                     // 4280 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4282, Set: 62}}},                                                                          // 4281 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4284, Callee: 324}}},                                                                        // 4282 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4281}, {Kind: Step, Target: 4284}}},                                                         // 4283 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 4284 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4286, Set: 151}}},                                                                         // 4285 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4287, Callee: 406}}},                                                                        // 4286 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4288, Set: 355}}},                                                                         // 4287 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4290, Callee: 169}}},                                                                        // 4288 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4291, Callee: 322}}},                                                                        // 4289 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4289}, {Kind: Step, Target: 4291}}},                                                         // 4290 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4294}}},                                                                                     // 4291 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4293, Set: 62}}},                                                                          // 4292 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4295, Callee: 324}}},                                                                        // 4293 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4292}, {Kind: Step, Target: 4295}}},                                                         // 4294 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 4295 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4297, Set: 148}}},                                                                         // 4296 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4298, Set: 361}}},                                                                         // 4297 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4299, Callee: 406}}},                                                                        // 4298 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4300, Set: 362}}},                                                                         // 4299 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4303, Callee: 169}}},                                                                        // 4300 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4302, Set: 62}}},                                                                          // 4301 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4304, Callee: 330}}},                                                                        // 4302 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4301}, {Kind: Step, Target: 4304}}},                                                         // 4303 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 4304 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4306, Set: 143}}},                                                                         // 4305 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4307, Set: 363}}},                                                                         // 4306 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4308, Callee: 406}}},                                                                        // 4307 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4309, Set: 364}}},                                                                         // 4308 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4310, Callee: 169}}},                                                                        // 4309 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4311, Set: 353}}},                                                                         // 4310 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4314, Callee: 169}}},                                                                        // 4311 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4313, Set: 354}}},                                                                         // 4312 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4315, Callee: 169}}},                                                                        // 4313 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4312}, {Kind: Step, Target: 4315}}},                                                         // 4314 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4317}}},                                                                                     // 4315 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4318, Callee: 322}}},                                                                        // 4316 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4316}, {Kind: Step, Target: 4318}}},                                                         // 4317 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4321}}},                                                                                     // 4318 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4320, Set: 62}}},                                                                          // 4319 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4322, Callee: 323}}},                                                                        // 4320 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4319}, {Kind: Step, Target: 4322}}},                                                         // 4321 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 4322 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4324, Set: 148}}},                                                                         // 4323 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4325, Set: 364}}},                                                                         // 4324 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4326, Callee: 406}}},                                                                        // 4325 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4327, Set: 164}}},                                                                         // 4326 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4328, Callee: 169}}},                                                                        // 4327 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4329, Set: 312}}},                                                                         // 4328 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4331, Callee: 169}}},                                                                        // 4329 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 314}}},                                                                        // 4330 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4330}, {Kind: Step, Target: 4332}}},                                                         // 4331 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4334}}},                                                                                     // 4332 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4335, Callee: 322}}},                                                                        // 4333 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4333}, {Kind: Step, Target: 4335}}},                                                         // 4334 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4338}}},                                                                                     // 4335 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4337, Set: 62}}},                                                                          // 4336 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4339, Callee: 323}}},                                                                        // 4337 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4336}, {Kind: Step, Target: 4339}}},                                                         // 4338 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 4339 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4341, Set: 157}}},                                                                         // 4340 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4342, Callee: 406}}},                                                                        // 4341 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4343, Set: 365}}},                                                                         // 4342 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4344, Callee: 169}}},                                                                        // 4343 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4345, Set: 366}}},                                                                         // 4344 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4348, Callee: 169}}},                                                                        // 4345 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4347, Set: 79}}},                                                                          // 4346 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4349, Set: 367}}},                                                                         // 4347 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4346}, {Kind: Step, Target: 4349}}},                                                         // 4348 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4352}}},                                                                                     // 4349 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4351, Set: 62}}},                                                                          // 4350 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4353, Callee: 324}}},                                                                        // 4351 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4350}, {Kind: Step, Target: 4353}}},                                                         // 4352 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                                                      // 4353 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4355, Set: 368}}},                                                                         // 4354 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4357, Callee: 374}}},                                                                        // 4355 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4358, Callee: 311}}},                                                                        // 4356 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4356}, {Kind: Step, Target: 4358}}},                                                         // 4357 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4360}}},                                                                                     // 4358 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 312}}},                                                                        // 4359 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4359}, {Kind: Step, Target: 4361}}},                                                         // 4360 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4363}}},                                                                                     // 4361 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4364, Callee: 313}}},                                                                        // 4362 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4362}, {Kind: Step, Target: 4364}}},                                                         // 4363 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4367}}},                                                                                     // 4364 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4366, Set: 62}}},                                                                          // 4365 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4368, Callee: 324}}},                                                                        // 4366 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4365}, {Kind: Step, Target: 4368}}},                                                         // 4367 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                                                      // 4368 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4370, Set: 319}}},                                                                         // 4369 fileMatch
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4371, Set: 18}}},                                                                          // 4370 fileMatch
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                                                      // 4371 fileMatch
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4373, Set: 356}}},                                                                         // 4372 listEvery
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4374, Callee: 165}}},                                                                        // 4373 listEvery
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                                                      // 4374 listEvery
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4376, Set: 39}}},                                                                          // 4375 timeOrder
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4377, Set: 23}}},                                                                          // 4376 timeOrder
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4378, Set: 301}}},                                                                         // 4377 timeOrder
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                                                      // 4378 timeOrder
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4380, Set: 53}}},                                                                          // 4379 payloadField
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4381, Callee: 169}}},                                                                        // 4380 payloadField
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                                                      // 4381 payloadField
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4383, Set: 149}}},                                                                         // 4382 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4384, Callee: 406}}},                                                                        // 4383 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4385, Set: 350}}},                                                                         // 4384 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4387, Callee: 169}}},                                                                        // 4385 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4388, Callee: 322}}},                                                                        // 4386 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4386}, {Kind: Step, Target: 4388}}},                                                         // 4387 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4409}}},                                                                                     // 4388 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4390, Set: 369}}},                                                                         // 4389 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4392, Set: 370}}},                                                                         // 4390 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4389}, {Kind: Step, Target: 4392}}},                                                         // 4391 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4395}}},                                                                                     // 4392 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4394, Set: 371}}},                                                                         // 4393 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4396, Callee: 164}}},                                                                        // 4394 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4393}, {Kind: Step, Target: 4396}}},                                                         // 4395 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4399}}},                                                                                     // 4396 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4398, Set: 62}}},                                                                          // 4397 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4400, Callee: 325}}},                                                                        // 4398 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4397}, {Kind: Step, Target: 4400}}},                                                         // 4399 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4410}}},                                                                                     // 4400 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4402, Set: 369}}},                                                                         // 4401 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4405, Set: 372}}},                                                                         // 4402 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4404, Set: 371}}},                                                                         // 4403 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4406, Callee: 164}}},                                                                        // 4404 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4403}, {Kind: Step, Target: 4406}}},                                                         // 4405 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4407}}},                                                                                     // 4406 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4408, Set: 62}}},                                                                          // 4407 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4410, Callee: 325}}},                                                                        // 4408 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4391}, {Kind: Step, Target: 4401}}},                                                         // 4409 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                                                      // 4410 mqttSource
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4412, Set: 150}}},                                                                         // 4411 zeromqSource
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4415, Callee: 406}}},                                                                        // 4412 zeromqSource
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4414, Set: 62}}},                                                                          // 4413 zeromqSource
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4416, Callee: 330}}},                                                                        // 4414 zeromqSource
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4413}, {Kind: Step, Target: 4416}}},                                                         // 4415 zeromqSource
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                                                      // 4416 zeromqSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4418, Set: 112}}},                                                                         // 4417 websocketsSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4421, Callee: 406}}},                                                                        // 4418 websocketsSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4420, Set: 62}}},                                                                          // 4419 websocketsSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4422, Callee: 330}}},                                                                        // 4420 websocketsSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4419}, {Kind: Step, Target: 4422}}},                                                         // 4421 websocketsSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                                                      // 4422 websocketsSource
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4424, Set: 76}}},                                                                          // 4423 syslogSource
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4427, Callee: 406}}},                                                                        // 4424 syslogSource
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4426, Set: 62}}},                                                                          // 4425 syslogSource
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4428, Callee: 330}}},                                                                        // 4426 syslogSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4425}, {Kind: Step, Target: 4428}}},                                                         // 4427 syslogSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                                                      // 4428 syslogSource
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4430, Set: 108}}},                                                                         // 4429 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4431, Set: 41}}},                                                                          // 4430 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4433, Callee: 400}}},                                                                        // 4431 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4434, Callee: 321}}},                                                                        // 4432 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4432}, {Kind: Step, Target: 4434}}},                                                         // 4433 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4437}}},                                                                                     // 4434 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4436, Set: 62}}},                                                                          // 4435 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4438, Callee: 360}}},                                                                        // 4436 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4435}, {Kind: Step, Target: 4438}}},                                                         // 4437 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                                                      // 4438 clientSource
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4440, Set: 108}}},                                                                         // 4439 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4442, Callee: 30}}},                                                                         // 4440 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4443, Callee: 321}}},                                                                        // 4441 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4441}, {Kind: Step, Target: 4443}}},                                                         // 4442 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4446}}},                                                                                     // 4443 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4445, Set: 62}}},                                                                          // 4444 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4447, Callee: 360}}},                                                                        // 4445 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4444}, {Kind: Step, Target: 4447}}},                                                         // 4446 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                                                      // 4447 fieldsSource
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4449, Set: 10}}},                                                                          // 4448 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4450, Set: 27}}},                                                                          // 4449 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4455, Callee: 429}}},                                                                        // 4450 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4452, Set: 43}}},                                                                          // 4451 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4454, Callee: 429}}},                                                                        // 4452 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4451}}},                                                                                     // 4453 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4457}}},                                                                                     // 4454 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4453}, {Kind: Step, Target: 4456}}},                                                         // 4455 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4456 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4455}}},                                                                                     // 4457 requiredUsers
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4459, Set: 132}}},                                                                         // 4458 instances
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4460, Callee: 163}}},                                                                        // 4459 instances
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4460 instances
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4465, Callee: 326}}},                                                                        // 4461 logMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4465, Callee: 328}}},                                                                        // 4462 logMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4465, Callee: 329}}},                                                                        // 4463 logMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4461}, {Kind: Step, Target: 4462}, {Kind: Step, Target: 4463}}},                             // 4464 logMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4465 logMode
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4469, Callee: 326}}},                                                                        // 4466 queueMode
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4469, Callee: 328}}},                                                                        // 4467 queueMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4466}, {Kind: Step, Target: 4467}}},                                                         // 4468 queueMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                                                      // 4469 queueMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4475, Callee: 323}}},                                                                        // 4470 mqttMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4472, Callee: 331}}},                                                                        // 4471 mqttMode
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4473, Set: 290}}},                                                                         // 4472 mqttMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4475}}},                                                                                     // 4473 mqttMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4470}, {Kind: Step, Target: 4471}}},                                                         // 4474 mqttMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                                                      // 4475 mqttMode
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4478, Set: 289}}},                                                                         // 4476 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4479, Callee: 200}}},                                                                        // 4477 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4477}, {Kind: Step, Target: 4479}}},                                                         // 4478 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4481}}},                                                                                     // 4479 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4482, Callee: 327}}},                                                                        // 4480 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4480}, {Kind: Step, Target: 4482}}},                                                         // 4481 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4484}}},                                                                                     // 4482 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4485, Callee: 198}}},                                                                        // 4483 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4483}, {Kind: Step, Target: 4485}}},                                                         // 4484 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4487}}},                                                                                     // 4485 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4488, Callee: 197}}},                                                                        // 4486 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4486}, {Kind: Step, Target: 4488}}},                                                         // 4487 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4488 ackParallel
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4490, Set: 174}}},                                                                         // 4489 batchTimeout
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4491, Set: 120}}},                                                                         // 4490 batchTimeout
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4492, Callee: 165}}},                                                                        // 4491 batchTimeout
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4492 batchTimeout
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4494, Set: 289}}},                                                                         // 4493 ackSequential
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4496, Set: 290}}},                                                                         // 4494 ackSequential
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4497, Callee: 198}}},                                                                        // 4495 ackSequential
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4495}, {Kind: Step, Target: 4497}}},                                                         // 4496 ackSequential
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4499}}},                                                                                     // 4497 ackSequential
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4500, Callee: 197}}},                                                                        // 4498 ackSequential
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4498}, {Kind: Step, Target: 4500}}},                                                         // 4499 ackSequential
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4500 ackSequential
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4503, Callee: 331}}},                                                                        // 4501 noAckParallel
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4504, Set: 291}}},                                                                         // 4502 noAckParallel
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4502}, {Kind: Step, Target: 4504}}},                                                         // 4503 noAckParallel
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4504 noAckParallel
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4507, Callee: 331}}},                                                                        // 4505 noAckSequential
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4508, Set: 290}}},                                                                         // 4506 noAckSequential
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4506}, {Kind: Step, Target: 4508}}},                                                         // 4507 noAckSequential
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4508 noAckSequential
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4513, Set: 373}}},                                                                         // 4509 noAck
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4511, Set: 374}}},                                                                         // 4510 noAck
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4513, Set: 289}}},                                                                         // 4511 noAck
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4509}, {Kind: Step, Target: 4510}}},                                                         // 4512 noAck
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4513 noAck
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4515, Set: 34}}},                                                                          // 4514 quiesce
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4516, Set: 375}}},                                                                         // 4515 quiesce
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4517, Callee: 333}}},                                                                        // 4516 quiesce
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4517 quiesce
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4535, Set: 376}}},                                                                         // 4518 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4520, Set: 377}}},                                                                         // 4519 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4521, Set: 87}}},                                                                          // 4520 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4522, Set: 271}}},                                                                         // 4521 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4527, Callee: 167}}},                                                                        // 4522 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4524, Set: 34}}},                                                                          // 4523 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4525, Set: 378}}},                                                                         // 4524 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4526, Set: 54}}},                                                                          // 4525 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4528, Set: 379}}},                                                                         // 4526 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4523}, {Kind: Step, Target: 4528}}},                                                         // 4527 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4535}}},                                                                                     // 4528 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4535, Set: 54}}},                                                                          // 4529 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4531, Set: 380}}},                                                                         // 4530 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4532, Set: 287}}},                                                                         // 4531 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4533, Set: 326}}},                                                                         // 4532 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4535, Callee: 165}}},                                                                        // 4533 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4518}, {Kind: Step, Target: 4519}, {Kind: Step, Target: 4529}, {Kind: Step, Target: 4530}}}, // 4534 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4535 quiesceMode
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4537, Set: 381}}},                                                                         // 4536 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 350}}},                                                                         // 4537 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4539, Set: 382}}},                                                                         // 4538 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 355}}},                                                                         // 4539 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4541, Set: 148}}},                                                                         // 4540 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 383}}},                                                                         // 4541 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4543, Set: 143}}},                                                                         // 4542 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 384}}},                                                                         // 4543 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4545, Set: 146}}},                                                                         // 4544 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 360}}},                                                                         // 4545 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4547, Set: 157}}},                                                                         // 4546 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 365}}},                                                                         // 4547 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 368}}},                                                                         // 4548 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4550, Set: 150}}},                                                                         // 4549 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 385}}},                                                                         // 4550 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4552, Set: 111}}},                                                                         // 4551 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 386}}},                                                                         // 4552 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4554, Set: 112}}},                                                                         // 4553 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 387}}},                                                                         // 4554 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 76}}},                                                                          // 4555 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 388}}},                                                                         // 4556 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4559, Set: 108}}},                                                                         // 4557 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4536}, {Kind: Step, Target: 4538}, {Kind: Step, Target: 4540}, {Kind: Step, Target: 4542}, {Kind: Step, Target: 4544}, {Kind: Step, Target: 4546}, {Kind: Step, Target: 4548}, {Kind: Step, Target: 4549}, {Kind: Step, Target: 4551}, {Kind: Step, Target: 4553}, {Kind: Step, Target: 4555}, {Kind: Step, Target: 4557}}}, // 4558 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                          // 4559 ingestorEntity
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4562, Callee: 334}}},                                            // 4560 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4560}, {Kind: Step, Target: 4562}}},                             // 4561 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4563}}},                                                         // 4562 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4564, Set: 177}}},                                             // 4563 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4565, Callee: 412}}},                                            // 4564 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4570, Callee: 336}}},                                            // 4565 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4567, Set: 43}}},                                              // 4566 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4569, Callee: 336}}},                                            // 4567 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4566}}},                                                         // 4568 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4572}}},                                                         // 4569 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4568}, {Kind: Step, Target: 4571}}},                             // 4570 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                          // 4571 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4570}}},                                                         // 4572 alterIngestor
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 16}}},                                              // 4573 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 32}}},                                              // 4574 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4578, Callee: 291}}},                                            // 4575 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4578, Callee: 319}}},                                            // 4576 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4575}, {Kind: Step, Target: 4576}}},                             // 4577 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4612}}},                                                         // 4578 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4580, Set: 16}}},                                              // 4579 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4581, Set: 347}}},                                             // 4580 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4582, Set: 74}}},                                              // 4581 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4612, Callee: 404}}},                                            // 4582 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4584, Set: 16}}},                                              // 4583 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4612, Callee: 290}}},                                            // 4584 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4586, Set: 54}}},                                              // 4585 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4612, Set: 141}}},                                             // 4586 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4588, Set: 16}}},                                              // 4587 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4589, Set: 272}}},                                             // 4588 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4612, Callee: 183}}},                                            // 4589 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4591, Set: 54}}},                                              // 4590 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4592, Set: 272}}},                                             // 4591 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4612, Set: 201}}},                                             // 4592 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4594, Set: 298}}},                                             // 4593 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4595, Set: 299}}},                                             // 4594 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4612, Callee: 213}}},                                            // 4595 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4597, Set: 54}}},                                              // 4596 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4598, Set: 299}}},                                             // 4597 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4599, Set: 30}}},                                              // 4598 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4612, Callee: 411}}},                                            // 4599 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4601, Set: 16}}},                                              // 4600 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4602, Set: 295}}},                                             // 4601 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4606, Set: 292}}},                                             // 4602 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4607, Set: 293}}},                                             // 4603 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4607, Set: 294}}},                                             // 4604 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4607, Callee: 284}}},                                            // 4605 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4603}, {Kind: Step, Target: 4604}, {Kind: Step, Target: 4605}}}, // 4606 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4612}}},                                                         // 4607 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4609, Set: 16}}},                                              // 4608 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4610, Set: 375}}},                                             // 4609 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4612, Callee: 333}}},                                            // 4610 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4573}, {Kind: Step, Target: 4579}, {Kind: Step, Target: 4583}, {Kind: Step, Target: 4585}, {Kind: Step, Target: 4587}, {Kind: Step, Target: 4590}, {Kind: Step, Target: 4593}, {Kind: Step, Target: 4596}, {Kind: Step, Target: 4600}, {Kind: Step, Target: 4608}}}, // 4611 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                              // 4612 ingestorOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4614, Set: 389}}},                 // 4613 rewindIngestor
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4615, Set: 177}}},                 // 4614 rewindIngestor
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4618, Callee: 412}}},                // 4615 rewindIngestor
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4617, Set: 30}}},                  // 4616 rewindIngestor
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4619, Callee: 15}}},                 // 4617 rewindIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4616}, {Kind: Step, Target: 4619}}}, // 4618 rewindIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                              // 4619 rewindIngestor
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4621, Set: 341}}},                 // 4620 resetDropped
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4622, Set: 390}}},                 // 4621 resetDropped
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4623, Set: 391}}},                 // 4622 resetDropped
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                              // 4623 resetDropped
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4625, Set: 181}}},                 // 4624 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4626, Callee: 396}}},                // 4625 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4627, Set: 32}}},                  // 4626 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4629, Callee: 179}}},                // 4627 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4630, Callee: 340}}},                // 4628 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4628}, {Kind: Step, Target: 4630}}}, // 4629 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4634}}},                             // 4630 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4633, Callee: 185}}},                // 4631 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4631}}},                             // 4632 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4636}}},                             // 4633 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4632}, {Kind: Step, Target: 4635}}}, // 4634 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4637}}},                             // 4635 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4634}}},                             // 4636 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4638, Set: 30}}},                  // 4637 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4640, Callee: 341}}},                // 4638 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4641, Callee: 196}}},                // 4639 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4639}, {Kind: Step, Target: 4641}}}, // 4640 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4643}}},                             // 4641 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4644, Callee: 201}}},                // 4642 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4642}, {Kind: Step, Target: 4644}}}, // 4643 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4646}}},                             // 4644 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4647, Callee: 203}}},                // 4645 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4645}, {Kind: Step, Target: 4647}}}, // 4646 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                              // 4647 createEmitter
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4649, Set: 132}}},                 // 4648 perPartition
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4650, Set: 392}}},                 // 4649 perPartition
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4651, Set: 393}}},                 // 4650 perPartition
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                              // 4651 perPartition
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4653, Callee: 343}}},                // 4652 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4654, Callee: 342}}},                // 4653 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4655, Callee: 188}}},                // 4654 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4685}}},                             // 4655 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4659, Callee: 364}}},                // 4656 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4658, Set: 62}}},                  // 4657 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4660, Callee: 384}}},                // 4658 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4657}, {Kind: Step, Target: 4660}}}, // 4659 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4662}}},                             // 4660 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4663, Callee: 183}}},                // 4661 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4661}, {Kind: Step, Target: 4663}}}, // 4662 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4685}}},                             // 4663 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4668, Callee: 382}}},                // 4664 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4669, Callee: 342}}},                // 4665 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4667, Set: 79}}},                  // 4666 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4669, Set: 331}}},                 // 4667 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4665}, {Kind: Step, Target: 4666}}}, // 4668 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4670}}},                             // 4669 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4672, Callee: 188}}},                // 4670 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4673, Callee: 387}}},                // 4671 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4671}, {Kind: Step, Target: 4673}}}, // 4672 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4685}}},                             // 4673 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 385}}},                // 4674 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4677, Callee: 188}}},                // 4675 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4678, Callee: 387}}},                // 4676 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4676}, {Kind: Step, Target: 4678}}}, // 4677 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4685}}},                             // 4678 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4680, Callee: 386}}},                // 4679 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4682, Callee: 188}}},                // 4680 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4683, Callee: 387}}},                // 4681 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4681}, {Kind: Step, Target: 4683}}}, // 4682 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4685}}},                             // 4683 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4652}, {Kind: Step, Target: 4656}, {Kind: Step, Target: 4664}, {Kind: Step, Target: 4674}, {Kind: Step, Target: 4679}}}, // 4684 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                              // 4685 emitTarget
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4694, Set: 89}}},                  // 4686 emitEncoding
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4688, Set: 74}}},                  // 4687 emitEncoding
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4695, Callee: 404}}},                // 4688 emitEncoding
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4692, Set: 69}}},                  // 4689 emitEncoding
	{Rule: 342, Edges: []Edge{{Kind: Accept, Target: 4691, Set: 65}}},                  // 4690 emitEncoding
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4693, Callee: 399}}},                // 4691 emitEncoding
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4690}, {Kind: Step, Target: 4693}}}, // 4692 emitEncoding
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4695}}},                             // 4693 emitEncoding
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4687}, {Kind: Step, Target: 4689}}}, // 4694 emitEncoding
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                              // 4695 emitEncoding
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 344}}},                // 4696 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 346}}},                // 4697 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 347}}},                // 4698 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 348}}},                // 4699 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 349}}},                // 4700 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 350}}},                // 4701 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 351}}},                // 4702 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 352}}},                // 4703 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 353}}},                // 4704 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 357}}},                // 4705 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 358}}},                // 4706 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 373}}},                // 4707 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4696}, {Kind: Step, Target: 4697}, {Kind: Step, Target: 4698}, {Kind: Step, Target: 4699}, {Kind: Step, Target: 4700}, {Kind: Step, Target: 4701}, {Kind: Step, Target: 4702}, {Kind: Step, Target: 4703}, {Kind: Step, Target: 4704}, {Kind: Step, Target: 4705}, {Kind: Step, Target: 4706}, {Kind: Step, Target: 4707}}}, // 4708 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                          // 4709 codecSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4711, Set: 142}}},                                             // 4710 kafkaSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4712, Callee: 406}}},                                            // 4711 kafkaSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4713, Set: 350}}},                                             // 4712 kafkaSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4715, Callee: 169}}},                                            // 4713 kafkaSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4716, Callee: 345}}},                                            // 4714 kafkaSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4714}, {Kind: Step, Target: 4716}}},                             // 4715 kafkaSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4719}}},                                                         // 4716 kafkaSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4718, Set: 62}}},                                              // 4717 kafkaSink
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4720, Callee: 361}}},                                            // 4718 kafkaSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4717}, {Kind: Step, Target: 4720}}},                             // 4719 kafkaSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                          // 4720 kafkaSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4722, Set: 394}}},                                             // 4721 exactlyOnce
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4723, Set: 395}}},                                             // 4722 exactlyOnce
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4724, Set: 74}}},                                              // 4723 exactlyOnce
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4725, Set: 350}}},                                             // 4724 exactlyOnce
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4726, Callee: 169}}},                                            // 4725 exactlyOnce
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                          // 4726 exactlyOnce
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4728, Set: 143}}},                                             // 4727 natsSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4729, Callee: 406}}},                                            // 4728 natsSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4730, Set: 354}}},                                             // 4729 natsSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4731, Callee: 169}}},                                            // 4730 natsSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4732, Set: 62}}},                                              // 4731 natsSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4733, Callee: 363}}},                                            // 4732 natsSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                          // 4733 natsSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4735, Set: 144}}},                                             // 4734 pulsarSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4736, Callee: 406}}},                                            // 4735 pulsarSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4737, Set: 350}}},                                             // 4736 pulsarSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4740, Callee: 169}}},                                            // 4737 pulsarSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4739, Set: 62}}},                                              // 4738 pulsarSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4741, Callee: 361}}},                                            // 4739 pulsarSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4738}, {Kind: Step, Target: 4741}}},                             // 4740 pulsarSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                          // 4741 pulsarSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4743, Set: 147}}},                                             // 4742 rabbitmqSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4744, Callee: 406}}},                                            // 4743 rabbitmqSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4745, Set: 355}}},                                             // 4744 rabbitmqSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4748, Callee: 169}}},                                            // 4745 rabbitmqSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4747, Set: 62}}},                                              // 4746 rabbitmqSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4749, Callee: 361}}},                                            // 4747 rabbitmqSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4746}, {Kind: Step, Target: 4749}}},                             // 4748 rabbitmqSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                          // 4749 rabbitmqSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4751, Set: 148}}},                                             // 4750 redisSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4752, Set: 361}}},                                             // 4751 redisSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4753, Callee: 406}}},                                            // 4752 redisSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4754, Set: 362}}},                                             // 4753 redisSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4757, Callee: 169}}},                                            // 4754 redisSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4756, Set: 62}}},                                              // 4755 redisSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4758, Callee: 359}}},                                            // 4756 redisSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4755}, {Kind: Step, Target: 4758}}},                             // 4757 redisSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                          // 4758 redisSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4760, Set: 148}}},                                             // 4759 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4761, Set: 364}}},                                             // 4760 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4762, Callee: 406}}},                                            // 4761 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4763, Set: 164}}},                                             // 4762 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4765, Callee: 169}}},                                            // 4763 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4766, Callee: 314}}},                                            // 4764 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4764}, {Kind: Step, Target: 4766}}},                             // 4765 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4770}}},                                                         // 4766 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4768, Set: 396}}},                                             // 4767 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4769, Set: 139}}},                                             // 4768 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4771, Callee: 163}}},                                            // 4769 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4767}, {Kind: Step, Target: 4771}}},                             // 4770 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4774}}},                                                         // 4771 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4773, Set: 62}}},                                              // 4772 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4775, Callee: 361}}},                                            // 4773 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4772}, {Kind: Step, Target: 4775}}},                             // 4774 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                          // 4775 redisStreamSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4777, Set: 149}}},                                             // 4776 mqttSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4778, Callee: 406}}},                                            // 4777 mqttSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4779, Set: 350}}},                                             // 4778 mqttSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4782, Callee: 169}}},                                            // 4779 mqttSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4781, Set: 62}}},                                              // 4780 mqttSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4783, Callee: 362}}},                                            // 4781 mqttSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4780}, {Kind: Step, Target: 4783}}},                             // 4782 mqttSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                          // 4783 mqttSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4785, Set: 150}}},                                             // 4784 zeromqSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4788, Callee: 406}}},                                            // 4785 zeromqSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4787, Set: 62}}},                                              // 4786 zeromqSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4789, Callee: 359}}},                                            // 4787 zeromqSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4786}, {Kind: Step, Target: 4789}}},                             // 4788 zeromqSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                          // 4789 zeromqSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4791, Set: 151}}},                                             // 4790 sqsSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4792, Callee: 406}}},                                            // 4791 sqsSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4793, Set: 355}}},                                             // 4792 sqsSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4795, Callee: 356}}},                                            // 4793 sqsSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4796, Callee: 354}}},                                            // 4794 sqsSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4794}, {Kind: Step, Target: 4796}}},                             // 4795 sqsSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4797}}},                                                         // 4796 sqsSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4798, Set: 62}}},                                              // 4797 sqsSink
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4799, Callee: 355}}},                                            // 4798 sqsSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                          // 4799 sqsSink
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4801, Set: 397}}},                                             // 4800 fifoGroup
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4805, Set: 312}}},                                             // 4801 fifoGroup
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4803, Set: 32}}},                                              // 4802 fifoGroup
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4806, Set: 129}}},                                             // 4803 fifoGroup
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4806, Callee: 139}}},                                            // 4804 fifoGroup
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4802}, {Kind: Step, Target: 4804}}},                             // 4805 fifoGroup
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                          // 4806 fifoGroup
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4809, Set: 398}}},                                             // 4807 sqsSinkMode
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4810, Callee: 197}}},                                            // 4808 sqsSinkMode
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4808}, {Kind: Step, Target: 4810}}},                             // 4809 sqsSinkMode
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                          // 4810 sqsSinkMode
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4816, Callee: 175}}},                                            // 4811 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4813, Set: 266}}},                                             // 4812 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4815, Callee: 175}}},                                            // 4813 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4812}}},                                                         // 4814 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4818}}},                                                         // 4815 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4814}, {Kind: Step, Target: 4817}}},                             // 4816 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4821}}},                                                         // 4817 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4816}}},                                                         // 4818 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4820, Set: 255}}},                                             // 4819 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4822, Set: 397}}},                                             // 4820 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4819}, {Kind: Step, Target: 4822}}},                             // 4821 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4825}}},                                                         // 4822 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4825, Set: 18}}},                                              // 4823 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4811}, {Kind: Step, Target: 4823}}},                             // 4824 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                          // 4825 sqsQueue
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4827, Set: 145}}},                                             // 4826 sentrySink
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4830, Callee: 406}}},                                            // 4827 sentrySink
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4829, Set: 62}}},                                              // 4828 sentrySink
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4831, Callee: 384}}},                                            // 4829 sentrySink
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4828}, {Kind: Step, Target: 4831}}},                             // 4830 sentrySink
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                          // 4831 sentrySink
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4833, Set: 76}}},                                              // 4832 syslogSink
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4836, Callee: 406}}},                                            // 4833 syslogSink
	{Rule: 358, Edges: []Edge{{Kind: Accept, Target: 4835, Set: 62}}},                                              // 4834 syslogSink
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4837, Callee: 359}}},                                            // 4835 syslogSink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4834}, {Kind: Step, Target: 4837}}},                             // 4836 syslogSink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                          // 4837 syslogSink
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4840, Callee: 331}}},                                            // 4838 noAckMode
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4841, Callee: 197}}},                                            // 4839 noAckMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4839}, {Kind: Step, Target: 4841}}},                             // 4840 noAckMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                          // 4841 noAckMode
	{Rule: 360, Edges: []Edge{{Kind: Accept, Target: 4844, Set: 289}}},                                             // 4842 ackMode
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4845, Callee: 199}}},                                            // 4843 ackMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4843}, {Kind: Step, Target: 4845}}},                             // 4844 ackMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4847}}},                                                         // 4845 ackMode
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4848, Callee: 198}}},                                            // 4846 ackMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4846}, {Kind: Step, Target: 4848}}},                             // 4847 ackMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4850}}},                                                         // 4848 ackMode
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4851, Callee: 197}}},                                            // 4849 ackMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4849}, {Kind: Step, Target: 4851}}},                             // 4850 ackMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                          // 4851 ackMode
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4855, Callee: 359}}},                                            // 4852 brokerMode
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4855, Callee: 360}}},                                            // 4853 brokerMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4852}, {Kind: Step, Target: 4853}}},                             // 4854 brokerMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                          // 4855 brokerMode
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4857, Set: 371}}},                                             // 4856 mqttSinkMode
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4860, Callee: 164}}},                                            // 4857 mqttSinkMode
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4861, Callee: 197}}},                                            // 4858 mqttSinkMode
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4861, Callee: 360}}},                                            // 4859 mqttSinkMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4858}, {Kind: Step, Target: 4859}, {Kind: Step, Target: 4861}}}, // 4860 mqttSinkMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                          // 4861 mqttSinkMode
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4866, Callee: 359}}},                                            // 4862 natsSinkMode
	{Rule: 363, Edges: []Edge{{Kind: Accept, Target: 4864, Set: 363}}},                                             // 4863 natsSinkMode
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4866, Callee: 360}}},                                            // 4864 natsSinkMode
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4862}, {Kind: Step, Target: 4863}}},                             // 4865 natsSinkMode
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                          // 4866 natsSinkMode
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4874, Callee: 365}}},                                            // 4867 rowSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4874, Callee: 366}}},                                            // 4868 rowSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4874, Callee: 367}}},                                            // 4869 rowSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4874, Callee: 368}}},                                            // 4870 rowSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4874, Callee: 369}}},                                            // 4871 rowSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4874, Callee: 372}}},                                            // 4872 rowSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4867}, {Kind: Step, Target: 4868}, {Kind: Step, Target: 4869}, {Kind: Step, Target: 4870}, {Kind: Step, Target: 4871}, {Kind: Step, Target: 4872}}}, // 4873 rowSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4874 rowSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4876, Set: 156}}},                                                                         // 4875 clickhouseSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4877, Callee: 406}}},                                                                        // 4876 clickhouseSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4878, Set: 399}}},                                                                         // 4877 clickhouseSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4879, Set: 30}}},                                                                          // 4878 clickhouseSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4880, Set: 329}}},                                                                         // 4879 clickhouseSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4882, Callee: 169}}},                                                                        // 4880 clickhouseSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4883, Callee: 377}}},                                                                        // 4881 clickhouseSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4881}, {Kind: Step, Target: 4883}}},                                                         // 4882 clickhouseSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4885}}},                                                                                     // 4883 clickhouseSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4886, Callee: 380}}},                                                                        // 4884 clickhouseSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4884}, {Kind: Step, Target: 4886}}},                                                         // 4885 clickhouseSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4886 clickhouseSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4888, Set: 157}}},                                                                         // 4887 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4889, Callee: 406}}},                                                                        // 4888 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4890, Set: 399}}},                                                                         // 4889 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4891, Set: 30}}},                                                                          // 4890 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4892, Set: 329}}},                                                                         // 4891 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4894, Callee: 169}}},                                                                        // 4892 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4895, Callee: 377}}},                                                                        // 4893 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4893}, {Kind: Step, Target: 4895}}},                                                         // 4894 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4902}}},                                                                                     // 4895 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4897, Set: 34}}},                                                                          // 4896 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4899, Set: 400}}},                                                                         // 4897 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4900, Callee: 379}}},                                                                        // 4898 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4898}, {Kind: Step, Target: 4900}}},                                                         // 4899 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4901}}},                                                                                     // 4900 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4903, Callee: 370}}},                                                                        // 4901 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4896}, {Kind: Step, Target: 4903}}},                                                         // 4902 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4905}}},                                                                                     // 4903 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4906, Callee: 380}}},                                                                        // 4904 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4904}, {Kind: Step, Target: 4906}}},                                                         // 4905 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4906 postgresSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4908, Set: 158}}},                                                                         // 4907 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4909, Callee: 406}}},                                                                        // 4908 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4910, Set: 399}}},                                                                         // 4909 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4911, Set: 30}}},                                                                          // 4910 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4912, Set: 329}}},                                                                         // 4911 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4914, Callee: 169}}},                                                                        // 4912 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4915, Callee: 377}}},                                                                        // 4913 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4913}, {Kind: Step, Target: 4915}}},                                                         // 4914 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4919}}},                                                                                     // 4915 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4917, Set: 34}}},                                                                          // 4916 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4918, Set: 400}}},                                                                         // 4917 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4920, Callee: 370}}},                                                                        // 4918 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4916}, {Kind: Step, Target: 4920}}},                                                         // 4919 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4922}}},                                                                                     // 4920 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4923, Callee: 380}}},                                                                        // 4921 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4921}, {Kind: Step, Target: 4923}}},                                                         // 4922 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4923 mysqlSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4925, Set: 159}}},                                                                         // 4924 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4926, Callee: 406}}},                                                                        // 4925 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4927, Set: 399}}},                                                                         // 4926 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4928, Set: 30}}},                                                                          // 4927 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4929, Set: 401}}},                                                                         // 4928 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4931, Callee: 169}}},                                                                        // 4929 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4932, Callee: 377}}},                                                                        // 4930 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4930}, {Kind: Step, Target: 4932}}},                                                         // 4931 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4938}}},                                                                                     // 4932 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4934, Set: 34}}},                                                                          // 4933 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4935, Set: 400}}},                                                                         // 4934 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4936, Callee: 379}}},                                                                        // 4935 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4937, Callee: 370}}},                                                                        // 4936 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4939}}},                                                                                     // 4937 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4933}, {Kind: Step, Target: 4939}}},                                                         // 4938 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4941}}},                                                                                     // 4939 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4942, Callee: 380}}},                                                                        // 4940 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4940}, {Kind: Step, Target: 4942}}},                                                         // 4941 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4942 mongodbSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4944, Set: 402}}},                                                                         // 4943 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4945, Set: 34}}},                                                                          // 4944 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4946, Set: 403}}},                                                                         // 4945 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4947, Callee: 406}}},                                                                        // 4946 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4948, Set: 329}}},                                                                         // 4947 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4950, Callee: 169}}},                                                                        // 4948 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4951, Callee: 377}}},                                                                        // 4949 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4949}, {Kind: Step, Target: 4951}}},                                                         // 4950 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4952}}},                                                                                     // 4951 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4953, Set: 404}}},                                                                         // 4952 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4954, Set: 18}}},                                                                          // 4953 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4955, Set: 405}}},                                                                         // 4954 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4956, Callee: 406}}},                                                                        // 4955 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4957, Callee: 381}}},                                                                        // 4956 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4957 icebergSink
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4969, Set: 406}}},                                                                         // 4958 conflictAction
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4970, Set: 407}}},                                                                         // 4959 conflictAction
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4964, Set: 408}}},                                                                         // 4960 conflictAction
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4962, Set: 249}}},                                                                         // 4961 conflictAction
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4963, Set: 409}}},                                                                         // 4962 conflictAction
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4965, Set: 18}}},                                                                          // 4963 conflictAction
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4961}, {Kind: Step, Target: 4965}}},                                                         // 4964 conflictAction
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4967}}},                                                                                     // 4965 conflictAction
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4968, Callee: 371}}},                                                                        // 4966 conflictAction
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4966}, {Kind: Step, Target: 4968}}},                                                         // 4967 conflictAction
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4970}}},                                                                                     // 4968 conflictAction
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4959}, {Kind: Step, Target: 4960}}},                                                         // 4969 conflictAction
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4970 conflictAction
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4972, Set: 233}}},                                                                         // 4971 conflictDelete
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4973, Set: 176}}},                                                                         // 4972 conflictDelete
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4974, Set: 254}}},                                                                         // 4973 conflictDelete
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4975, Callee: 139}}},                                                                        // 4974 conflictDelete
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4975 conflictDelete
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4977, Set: 82}}},                                                                          // 4976 parquetSink
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4979, Callee: 374}}},                                                                        // 4977 parquetSink
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4980, Callee: 377}}},                                                                        // 4978 parquetSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4978}, {Kind: Step, Target: 4980}}},                                                         // 4979 parquetSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4982}}},                                                                                     // 4980 parquetSink
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4983, Callee: 375}}},                                                                        // 4981 parquetSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4981}, {Kind: Step, Target: 4983}}},                                                         // 4982 parquetSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4985}}},                                                                                     // 4983 parquetSink
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4986, Callee: 376}}},                                                                        // 4984 parquetSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4984}, {Kind: Step, Target: 4986}}},                                                         // 4985 parquetSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4987}}},                                                                                     // 4986 parquetSink
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4988, Callee: 381}}},                                                                        // 4987 parquetSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4988 parquetSink
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4990, Set: 410}}},                                                                         // 4989 linesSink
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4992, Callee: 374}}},                                                                        // 4990 linesSink
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4993, Callee: 375}}},                                                                        // 4991 linesSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4991}, {Kind: Step, Target: 4993}}},                                                         // 4992 linesSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4995}}},                                                                                     // 4993 linesSink
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4996, Callee: 376}}},                                                                        // 4994 linesSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4994}, {Kind: Step, Target: 4996}}},                                                         // 4995 linesSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4997}}},                                                                                     // 4996 linesSink
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 5000, Callee: 381}}},                                                                        // 4997 linesSink
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4999, Set: 62}}},                                                                          // 4998 linesSink
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 5001, Callee: 384}}},                                                                        // 4999 linesSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4998}, {Kind: Step, Target: 5001}}},                                                         // 5000 linesSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 5001 linesSink
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 5003, Set: 34}}},                                                                          // 5002 objectPlace
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 5004, Set: 411}}},                                                                         // 5003 objectPlace
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 5005, Callee: 406}}},                                                                        // 5004 objectPlace
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 5006, Set: 404}}},                                                                         // 5005 objectPlace
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 5007, Set: 18}}},                                                                          // 5006 objectPlace
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 5007 objectPlace
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5009, Set: 393}}},                                                                         // 5008 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5010, Set: 140}}},                                                                         // 5009 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5011, Set: 268}}},                                                                         // 5010 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 5016, Callee: 378}}},                                                                        // 5011 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5013, Set: 43}}},                                                                          // 5012 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Call, Target: 5015, Callee: 378}}},                                                                        // 5013 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5012}}},                                                                                     // 5014 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5018}}},                                                                                     // 5015 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5014}, {Kind: Step, Target: 5017}}},                                                         // 5016 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5020}}},                                                                                     // 5017 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5016}}},                                                                                     // 5018 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5021, Set: 43}}},                                                                          // 5019 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5019}, {Kind: Step, Target: 5021}}},                                                         // 5020 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5022}}},                                                                                     // 5021 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5023, Set: 269}}},                                                                         // 5022 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 5023 partitionBy
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5025, Set: 412}}},                                                                         // 5024 compression
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5026, Set: 413}}},                                                                         // 5025 compression
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 5026 compression
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5028, Set: 345}}},                                                                         // 5027 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5029, Set: 268}}},                                                                         // 5028 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 5034, Callee: 378}}},                                                                        // 5029 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5031, Set: 43}}},                                                                          // 5030 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 5033, Callee: 378}}},                                                                        // 5031 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5030}}},                                                                                     // 5032 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5036}}},                                                                                     // 5033 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5032}, {Kind: Step, Target: 5035}}},                                                         // 5034 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5038}}},                                                                                     // 5035 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5034}}},                                                                                     // 5036 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5039, Set: 43}}},                                                                          // 5037 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5037}, {Kind: Step, Target: 5039}}},                                                         // 5038 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5040}}},                                                                                     // 5039 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5041, Set: 269}}},                                                                         // 5040 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 5041 valuesMap
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5043, Set: 18}}},                                                                          // 5042 valueItem
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5044, Set: 202}}},                                                                         // 5043 valueItem
	{Rule: 378, Edges: []Edge{{Kind: Call, Target: 5045, Callee: 139}}},                                                                        // 5044 valueItem
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 5045 valueItem
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5047, Set: 42}}},                                                                          // 5046 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5052, Set: 18}}},                                                                          // 5047 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5049, Set: 43}}},                                                                          // 5048 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5051, Set: 18}}},                                                                          // 5049 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5048}}},                                                                                     // 5050 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5054}}},                                                                                     // 5051 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5050}, {Kind: Step, Target: 5053}}},                                                         // 5052 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5056}}},                                                                                     // 5053 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5052}}},                                                                                     // 5054 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5057, Set: 43}}},                                                                          // 5055 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5055}, {Kind: Step, Target: 5057}}},                                                         // 5056 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5058}}},                                                                                     // 5057 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5059, Set: 44}}},                                                                          // 5058 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 5059 conflictTarget
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5061, Set: 6}}},                                                                           // 5060 maxBatch
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5062, Set: 87}}},                                                                          // 5061 maxBatch
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5063, Set: 174}}},                                                                         // 5062 maxBatch
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 5064, Callee: 163}}},                                                                        // 5063 maxBatch
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 5064 maxBatch
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5066, Set: 220}}},                                                                         // 5065 commitPolicy
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5067, Set: 285}}},                                                                         // 5066 commitPolicy
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5068, Callee: 165}}},                                                                        // 5067 commitPolicy
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5069, Set: 87}}},                                                                          // 5068 commitPolicy
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5070, Set: 271}}},                                                                         // 5069 commitPolicy
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5071, Callee: 167}}},                                                                        // 5070 commitPolicy
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 5071 commitPolicy
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5073, Set: 111}}},                                                                         // 5072 httpSink
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5075, Callee: 406}}},                                                                        // 5073 httpSink
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5076, Callee: 383}}},                                                                        // 5074 httpSink
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 5074}, {Kind: Step, Target: 5076}}},                                                         // 5075 httpSink
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 5077}}},                                                                                     // 5076 httpSink
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5078, Set: 64}}},                                                                          // 5077 httpSink
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5081, Callee: 139}}},                                                                        // 5078 httpSink
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5080, Set: 62}}},                                                                          // 5079 httpSink
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5082, Callee: 384}}},                                                                        // 5080 httpSink
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 5079}, {Kind: Step, Target: 5082}}},                                                         // 5081 httpSink
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 5082 httpSink
	{Rule: 383, Edges: []Edge{{Kind: Accept, Target: 5084, Set: 414}}},                                                                         // 5083 method
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 5085, Callee: 139}}},                                                                        // 5084 method
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 5085 method
	{Rule: 384, Edges: []Edge{{Kind: Accept, Target: 5088, Set: 289}}},                                                                         // 5086 requestMode
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 5089, Callee: 197}}},                                                                        // 5087 requestMode
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 5087}, {Kind: Step, Target: 5089}}},                                                         // 5088 requestMode
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 5089 requestMode
	{Rule: 385, Edges: []Edge{{Kind: Accept, Target: 5091, Set: 108}}},                                                                         // 5090 clientSink
	{Rule: 385, Edges: []Edge{{Kind: Accept, Target: 5092, Set: 41}}},                                                                          // 5091 clientSink
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 5094, Callee: 400}}},                                                                        // 5092 clientSink
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 5095, Callee: 321}}},                                                                        // 5093 clientSink
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5093}, {Kind: Step, Target: 5095}}},                                                         // 5094 clientSink
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5098}}},                                                                                     // 5095 clientSink
	{Rule: 385, Edges: []Edge{{Kind: Accept, Target: 5097, Set: 62}}},                                                                          // 5096 clientSink
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 5099, Callee: 360}}},                                                                        // 5097 clientSink
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5096}, {Kind: Step, Target: 5099}}},                                                         // 5098 clientSink
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 5099 clientSink
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5102, Set: 108}}},                                                                         // 5100 derivedSink
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5103, Callee: 321}}},                                                                        // 5101 derivedSink
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5101}, {Kind: Step, Target: 5103}}},                                                         // 5102 derivedSink
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5106}}},                                                                                     // 5103 derivedSink
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5105, Set: 62}}},                                                                          // 5104 derivedSink
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5107, Callee: 360}}},                                                                        // 5105 derivedSink
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5104}, {Kind: Step, Target: 5107}}},                                                         // 5106 derivedSink
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 5107 derivedSink
	{Rule: 387, Edges: []Edge{{Kind: Accept, Target: 5109, Set: 174}}},                                                                         // 5108 clientBatch
	{Rule: 387, Edges: []Edge{{Kind: Accept, Target: 5110, Set: 87}}},                                                                          // 5109 clientBatch
	{Rule: 387, Edges: []Edge{{Kind: Accept, Target: 5111, Set: 314}}},                                                                         // 5110 clientBatch
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5112, Callee: 163}}},                                                                        // 5111 clientBatch
	{Rule: 387, Edges: []Edge{{Kind: Accept, Target: 5113, Set: 87}}},                                                                          // 5112 clientBatch
	{Rule: 387, Edges: []Edge{{Kind: Accept, Target: 5114, Set: 271}}},                                                                         // 5113 clientBatch
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5115, Callee: 167}}},                                                                        // 5114 clientBatch
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 775}}},                                                                                      // 5115 clientBatch
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5117, Set: 181}}},                                                                         // 5116 alterEmitter
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5118, Callee: 423}}},                                                                        // 5117 alterEmitter
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5123, Callee: 389}}},                                                                        // 5118 alterEmitter
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5120, Set: 43}}},                                                                          // 5119 alterEmitter
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5122, Callee: 389}}},                                                                        // 5120 alterEmitter
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5119}}},                                                                                     // 5121 alterEmitter
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5125}}},                                                                                     // 5122 alterEmitter
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5121}, {Kind: Step, Target: 5124}}},                                                         // 5123 alterEmitter
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5127}}},                                                                                     // 5124 alterEmitter
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5123}}},                                                                                     // 5125 alterEmitter
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5128, Set: 415}}},                                                                         // 5126 alterEmitter
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5126}, {Kind: Step, Target: 5128}}},                                                         // 5127 alterEmitter
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 777}}},                                                                                      // 5128 alterEmitter
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5159, Callee: 219}}},                                                                        // 5129 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5131, Set: 16}}},                                                                          // 5130 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5140, Set: 30}}},                                                                          // 5131 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5141, Callee: 343}}},                                                                        // 5132 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5136, Callee: 364}}},                                                                        // 5133 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5135, Set: 62}}},                                                                          // 5134 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5137, Callee: 384}}},                                                                        // 5135 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5134}, {Kind: Step, Target: 5137}}},                                                         // 5136 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5141}}},                                                                                     // 5137 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5141, Callee: 382}}},                                                                        // 5138 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5141, Callee: 385}}},                                                                        // 5139 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5132}, {Kind: Step, Target: 5133}, {Kind: Step, Target: 5138}, {Kind: Step, Target: 5139}}}, // 5140 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5159}}},                                                                                     // 5141 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5143, Set: 16}}},                                                                          // 5142 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5144, Set: 62}}},                                                                          // 5143 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5159, Callee: 390}}},                                                                        // 5144 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5146, Set: 16}}},                                                                          // 5145 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5147, Set: 108}}},                                                                         // 5146 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5159, Callee: 406}}},                                                                        // 5147 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5149, Set: 16}}},                                                                          // 5148 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5150, Set: 89}}},                                                                          // 5149 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5151, Set: 74}}},                                                                          // 5150 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5159, Callee: 404}}},                                                                        // 5151 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5153, Set: 54}}},                                                                          // 5152 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5159, Set: 89}}},                                                                          // 5153 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5155, Set: 16}}},                                                                          // 5154 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5159, Callee: 196}}},                                                                        // 5155 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5157, Set: 16}}},                                                                          // 5156 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5159, Callee: 381}}},                                                                        // 5157 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5129}, {Kind: Step, Target: 5130}, {Kind: Step, Target: 5142}, {Kind: Step, Target: 5145}, {Kind: Step, Target: 5148}, {Kind: Step, Target: 5152}, {Kind: Step, Target: 5154}, {Kind: Step, Target: 5156}}}, // 5158 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 779}}},                                                                                      // 5159 emitterOperation
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5166, Callee: 361}}},                                                                        // 5160 anySinkMode
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5166, Callee: 362}}},                                                                        // 5161 anySinkMode
	{Rule: 390, Edges: []Edge{{Kind: Accept, Target: 5163, Set: 363}}},                                                                         // 5162 anySinkMode
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5166, Callee: 360}}},                                                                        // 5163 anySinkMode
	{Rule: 390, Edges: []Edge{{Kind: Call, Target: 5166, Callee: 355}}},                                                                        // 5164 anySinkMode
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5160}, {Kind: Step, Target: 5161}, {Kind: Step, Target: 5162}, {Kind: Step, Target: 5164}}}, // 5165 anySinkMode
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 781}}},                                                                                      // 5166 anySinkMode
	{Rule: 391, Edges: []Edge{{Kind: Refuse, Target: 5168, Set: 416}}},                                                                         // 5167 word
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 783}}},                                                                                      // 5168 word
	{Rule: 392, Edges: []Edge{{Kind: Refuse, Target: 5170, Set: 416}}},                                                                         // 5169 name
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 785}}},                                                                                      // 5170 name
	{Rule: 393, Edges: []Edge{{Kind: Refuse, Target: 5172, Set: 417}}},                                                                         // 5171 relayName
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 787}}},                                                                                      // 5172 relayName
	{Rule: 394, Edges: []Edge{{Kind: Refuse, Target: 5174, Set: 418}}},                                                                         // 5173 ident
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 789}}},                                                                                      // 5174 ident
	{Rule: 395, Edges: []Edge{{Kind: Refuse, Target: 5176, Set: 419}}},                                                                         // 5175 instantWord
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 791}}},                                                                                      // 5176 instantWord
	{Rule: 396, Edges: []Edge{{Kind: Call, Target: 5178, Callee: 392}}},                                                                        // 5177 freshName
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 793}}},                                                                                      // 5178 freshName
	{Rule: 397, Edges: []Edge{{Kind: Call, Target: 5180, Callee: 393}}},                                                                        // 5179 freshRelay
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 795}}},                                                                                      // 5180 freshRelay
	{Rule: 398, Edges: []Edge{{Kind: Call, Target: 5182, Callee: 392}}},                                                                        // 5181 freshField
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 797}}},                                                                                      // 5182 freshField
	{Rule: 399, Edges: []Edge{{Kind: Call, Target: 5184, Callee: 392}}},                                                                        // 5183 field
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 799}}},                                                                                      // 5184 field
	{Rule: 400, Edges: []Edge{{Kind: Call, Target: 5186, Callee: 392}}},                                                                        // 5185 schemaRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 801}}},                                                                                      // 5186 schemaRef
	{Rule: 401, Edges: []Edge{{Kind: Call, Target: 5188, Callee: 392}}},                                                                        // 5187 jsonWireSchemaRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 803}}},                                                                                      // 5188 jsonWireSchemaRef
	{Rule: 402, Edges: []Edge{{Kind: Call, Target: 5190, Callee: 392}}},                                                                        // 5189 cborWireSchemaRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 805}}},                                                                                      // 5190 cborWireSchemaRef
	{Rule: 403, Edges: []Edge{{Kind: Call, Target: 5192, Callee: 392}}},                                                                        // 5191 avroWireSchemaRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 807}}},                                                                                      // 5192 avroWireSchemaRef
	{Rule: 404, Edges: []Edge{{Kind: Call, Target: 5194, Callee: 392}}},                                                                        // 5193 codecRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 809}}},                                                                                      // 5194 codecRef
	{Rule: 405, Edges: []Edge{{Kind: Call, Target: 5196, Callee: 392}}},                                                                        // 5195 resourceRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 811}}},                                                                                      // 5196 resourceRef
	{Rule: 406, Edges: []Edge{{Kind: Call, Target: 5198, Callee: 392}}},                                                                        // 5197 clientRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 813}}},                                                                                      // 5198 clientRef
	{Rule: 407, Edges: []Edge{{Kind: Call, Target: 5200, Callee: 392}}},                                                                        // 5199 vhostRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 815}}},                                                                                      // 5200 vhostRef
	{Rule: 408, Edges: []Edge{{Kind: Call, Target: 5202, Callee: 392}}},                                                                        // 5201 endpointRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 817}}},                                                                                      // 5202 endpointRef
	{Rule: 409, Edges: []Edge{{Kind: Call, Target: 5204, Callee: 392}}},                                                                        // 5203 signalingRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 819}}},                                                                                      // 5204 signalingRef
	{Rule: 410, Edges: []Edge{{Kind: Call, Target: 5206, Callee: 392}}},                                                                        // 5205 branchRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 821}}},                                                                                      // 5206 branchRef
	{Rule: 411, Edges: []Edge{{Kind: Call, Target: 5208, Callee: 393}}},                                                                        // 5207 relayRef
	{Rule: 411, Edges: []Edge{{Kind: Step, Target: 823}}},                                                                                      // 5208 relayRef
	{Rule: 412, Edges: []Edge{{Kind: Call, Target: 5210, Callee: 392}}},                                                                        // 5209 ingestorRef
	{Rule: 412, Edges: []Edge{{Kind: Step, Target: 825}}},                                                                                      // 5210 ingestorRef
	{Rule: 413, Edges: []Edge{{Kind: Call, Target: 5212, Callee: 392}}},                                                                        // 5211 reingestorRef
	{Rule: 413, Edges: []Edge{{Kind: Step, Target: 827}}},                                                                                      // 5212 reingestorRef
	{Rule: 414, Edges: []Edge{{Kind: Call, Target: 5214, Callee: 392}}},                                                                        // 5213 junctionRef
	{Rule: 414, Edges: []Edge{{Kind: Step, Target: 829}}},                                                                                      // 5214 junctionRef
	{Rule: 415, Edges: []Edge{{Kind: Call, Target: 5216, Callee: 392}}},                                                                        // 5215 deduplicatorRef
	{Rule: 415, Edges: []Edge{{Kind: Step, Target: 831}}},                                                                                      // 5216 deduplicatorRef
	{Rule: 416, Edges: []Edge{{Kind: Call, Target: 5218, Callee: 392}}},                                                                        // 5217 reordererRef
	{Rule: 416, Edges: []Edge{{Kind: Step, Target: 833}}},                                                                                      // 5218 reordererRef
	{Rule: 417, Edges: []Edge{{Kind: Call, Target: 5220, Callee: 392}}},                                                                        // 5219 windowRef
	{Rule: 417, Edges: []Edge{{Kind: Step, Target: 835}}},                                                                                      // 5220 windowRef
	{Rule: 418, Edges: []Edge{{Kind: Call, Target: 5222, Callee: 392}}},                                                                        // 5221 correlatorRef
	{Rule: 418, Edges: []Edge{{Kind: Step, Target: 837}}},                                                                                      // 5222 correlatorRef
	{Rule: 419, Edges: []Edge{{Kind: Call, Target: 5224, Callee: 392}}},                                                                        // 5223 joinRef
	{Rule: 419, Edges: []Edge{{Kind: Step, Target: 839}}},                                                                                      // 5224 joinRef
	{Rule: 420, Edges: []Edge{{Kind: Call, Target: 5226, Callee: 392}}},                                                                        // 5225 inferencerRef
	{Rule: 420, Edges: []Edge{{Kind: Step, Target: 841}}},                                                                                      // 5226 inferencerRef
	{Rule: 421, Edges: []Edge{{Kind: Call, Target: 5228, Callee: 392}}},                                                                        // 5227 wasmRef
	{Rule: 421, Edges: []Edge{{Kind: Step, Target: 843}}},                                                                                      // 5228 wasmRef
	{Rule: 422, Edges: []Edge{{Kind: Call, Target: 5230, Callee: 392}}},                                                                        // 5229 generatorRef
	{Rule: 422, Edges: []Edge{{Kind: Step, Target: 845}}},                                                                                      // 5230 generatorRef
	{Rule: 423, Edges: []Edge{{Kind: Call, Target: 5232, Callee: 392}}},                                                                        // 5231 emitterRef
	{Rule: 423, Edges: []Edge{{Kind: Step, Target: 847}}},                                                                                      // 5232 emitterRef
	{Rule: 424, Edges: []Edge{{Kind: Call, Target: 5234, Callee: 392}}},                                                                        // 5233 placementRef
	{Rule: 424, Edges: []Edge{{Kind: Step, Target: 849}}},                                                                                      // 5234 placementRef
	{Rule: 425, Edges: []Edge{{Kind: Call, Target: 5236, Callee: 392}}},                                                                        // 5235 hashMapRef
	{Rule: 425, Edges: []Edge{{Kind: Step, Target: 851}}},                                                                                      // 5236 hashMapRef
	{Rule: 426, Edges: []Edge{{Kind: Call, Target: 5238, Callee: 392}}},                                                                        // 5237 udfRef
	{Rule: 426, Edges: []Edge{{Kind: Step, Target: 853}}},                                                                                      // 5238 udfRef
	{Rule: 427, Edges: []Edge{{Kind: Call, Target: 5240, Callee: 392}}},                                                                        // 5239 nodeMember
	{Rule: 427, Edges: []Edge{{Kind: Step, Target: 855}}},                                                                                      // 5240 nodeMember
	{Rule: 428, Edges: []Edge{{Kind: Call, Target: 5242, Callee: 392}}},                                                                        // 5241 domainRef
	{Rule: 428, Edges: []Edge{{Kind: Step, Target: 857}}},                                                                                      // 5242 domainRef
	{Rule: 429, Edges: []Edge{{Kind: Call, Target: 5244, Callee: 392}}},                                                                        // 5243 userRef
	{Rule: 429, Edges: []Edge{{Kind: Step, Target: 859}}},                                                                                      // 5244 userRef
	{Rule: 430, Edges: []Edge{{Kind: Call, Target: 5246, Callee: 392}}},                                                                        // 5245 tokenRef
	{Rule: 430, Edges: []Edge{{Kind: Step, Target: 861}}},                                                                                      // 5246 tokenRef
	{Rule: 431, Edges: []Edge{{Kind: Call, Target: 5248, Callee: 392}}},                                                                        // 5247 subscriptionRef
	{Rule: 431, Edges: []Edge{{Kind: Step, Target: 863}}},                                                                                      // 5248 subscriptionRef
	{Rule: 432, Edges: []Edge{{Kind: Call, Target: 5250, Callee: 173}}},                                                                        // 5249 nodeRef
	{Rule: 432, Edges: []Edge{{Kind: Step, Target: 865}}},                                                                                      // 5250 nodeRef
	{Rule: 432}, // 5251 nodeRef
}
