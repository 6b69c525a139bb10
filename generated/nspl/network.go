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
	NsplParserRULE_createEmitter:         676,
	NsplParserRULE_perPartition:          678,
	NsplParserRULE_emitTarget:            680,
	NsplParserRULE_emitEncoding:          682,
	NsplParserRULE_codecSink:             684,
	NsplParserRULE_kafkaSink:             686,
	NsplParserRULE_exactlyOnce:           688,
	NsplParserRULE_natsSink:              690,
	NsplParserRULE_pulsarSink:            692,
	NsplParserRULE_rabbitmqSink:          694,
	NsplParserRULE_redisSink:             696,
	NsplParserRULE_redisStreamSink:       698,
	NsplParserRULE_mqttSink:              700,
	NsplParserRULE_zeromqSink:            702,
	NsplParserRULE_sqsSink:               704,
	NsplParserRULE_fifoGroup:             706,
	NsplParserRULE_sqsSinkMode:           708,
	NsplParserRULE_sqsQueue:              710,
	NsplParserRULE_sentrySink:            712,
	NsplParserRULE_syslogSink:            714,
	NsplParserRULE_noAckMode:             716,
	NsplParserRULE_ackMode:               718,
	NsplParserRULE_brokerMode:            720,
	NsplParserRULE_mqttSinkMode:          722,
	NsplParserRULE_natsSinkMode:          724,
	NsplParserRULE_rowSink:               726,
	NsplParserRULE_clickhouseSink:        728,
	NsplParserRULE_postgresSink:          730,
	NsplParserRULE_mysqlSink:             732,
	NsplParserRULE_mongodbSink:           734,
	NsplParserRULE_icebergSink:           736,
	NsplParserRULE_conflictAction:        738,
	NsplParserRULE_conflictDelete:        740,
	NsplParserRULE_parquetSink:           742,
	NsplParserRULE_linesSink:             744,
	NsplParserRULE_objectPlace:           746,
	NsplParserRULE_partitionBy:           748,
	NsplParserRULE_compression:           750,
	NsplParserRULE_valuesMap:             752,
	NsplParserRULE_valueItem:             754,
	NsplParserRULE_conflictTarget:        756,
	NsplParserRULE_maxBatch:              758,
	NsplParserRULE_commitPolicy:          760,
	NsplParserRULE_httpSink:              762,
	NsplParserRULE_method:                764,
	NsplParserRULE_requestMode:           766,
	NsplParserRULE_clientSink:            768,
	NsplParserRULE_derivedSink:           770,
	NsplParserRULE_clientBatch:           772,
	NsplParserRULE_alterEmitter:          774,
	NsplParserRULE_emitterOperation:      776,
	NsplParserRULE_anySinkMode:           778,
	NsplParserRULE_word:                  780,
	NsplParserRULE_name:                  782,
	NsplParserRULE_relayName:             784,
	NsplParserRULE_ident:                 786,
	NsplParserRULE_instantWord:           788,
	NsplParserRULE_freshName:             790,
	NsplParserRULE_freshRelay:            792,
	NsplParserRULE_freshField:            794,
	NsplParserRULE_field:                 796,
	NsplParserRULE_schemaRef:             798,
	NsplParserRULE_jsonWireSchemaRef:     800,
	NsplParserRULE_cborWireSchemaRef:     802,
	NsplParserRULE_avroWireSchemaRef:     804,
	NsplParserRULE_codecRef:              806,
	NsplParserRULE_resourceRef:           808,
	NsplParserRULE_clientRef:             810,
	NsplParserRULE_vhostRef:              812,
	NsplParserRULE_endpointRef:           814,
	NsplParserRULE_signalingRef:          816,
	NsplParserRULE_branchRef:             818,
	NsplParserRULE_relayRef:              820,
	NsplParserRULE_ingestorRef:           822,
	NsplParserRULE_reingestorRef:         824,
	NsplParserRULE_junctionRef:           826,
	NsplParserRULE_deduplicatorRef:       828,
	NsplParserRULE_reordererRef:          830,
	NsplParserRULE_windowRef:             832,
	NsplParserRULE_correlatorRef:         834,
	NsplParserRULE_joinRef:               836,
	NsplParserRULE_inferencerRef:         838,
	NsplParserRULE_wasmRef:               840,
	NsplParserRULE_generatorRef:          842,
	NsplParserRULE_emitterRef:            844,
	NsplParserRULE_placementRef:          846,
	NsplParserRULE_hashMapRef:            848,
	NsplParserRULE_udfRef:                850,
	NsplParserRULE_nodeMember:            852,
	NsplParserRULE_domainRef:             854,
	NsplParserRULE_userRef:               856,
	NsplParserRULE_tokenRef:              858,
	NsplParserRULE_subscriptionRef:       860,
	NsplParserRULE_nodeRef:               862,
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
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 864}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 867}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 898}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 900}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 931}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 943}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 945}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 969}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 974}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 983}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 993}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 995}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 1000}}},            // 24 setDomainText
	{Rule: 12, Stop: true},                                           // 25 setDomainText
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 1005}}},            // 26 startDomain
	{Rule: 13, Stop: true},                                           // 27 startDomain
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1010}}},            // 28 startAt
	{Rule: 14, Stop: true},                                           // 29 startAt
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 1020}}},            // 30 instant
	{Rule: 15, Stop: true},                                           // 31 instant
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 1022}}},            // 32 timeRate
	{Rule: 16, Stop: true},                                           // 33 timeRate
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 1026}}},            // 34 stopDomain
	{Rule: 17, Stop: true},                                           // 35 stopDomain
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 1028}}},            // 36 createUser
	{Rule: 18, Stop: true},                                           // 37 createUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 1034}}},            // 38 alterUser
	{Rule: 19, Stop: true},                                           // 39 alterUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1040}}},            // 40 dropDomain
	{Rule: 20, Stop: true},                                           // 41 dropDomain
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1046}}},            // 42 dropUser
	{Rule: 21, Stop: true},                                           // 43 dropUser
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 1052}}},            // 44 grant
	{Rule: 22, Stop: true},                                           // 45 grant
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 1057}}},            // 46 revoke
	{Rule: 23, Stop: true},                                           // 47 revoke
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1062}}},            // 48 scopedRight
	{Rule: 24, Stop: true},                                           // 49 scopedRight
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1069}}},            // 50 showGrants
	{Rule: 25, Stop: true},                                           // 51 showGrants
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1073}}},            // 52 createToken
	{Rule: 26, Stop: true},                                           // 53 createToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1082}}},            // 54 dropToken
	{Rule: 27, Stop: true},                                           // 55 dropToken
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 1090}}},            // 56 forUser
	{Rule: 28, Stop: true},                                           // 57 forUser
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 1093}}},            // 58 createSchema
	{Rule: 29, Stop: true},                                           // 59 createSchema
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1097}}},            // 60 fieldList
	{Rule: 30, Stop: true},                                           // 61 fieldList
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 1111}}},            // 62 schemaField
	{Rule: 31, Stop: true},                                           // 63 schemaField
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1124}}},            // 64 fieldModifiers
	{Rule: 32, Stop: true},                                           // 65 fieldModifiers
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1143}}},            // 66 nervixType
	{Rule: 33, Stop: true},                                           // 67 nervixType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1145}}},            // 68 scalarType
	{Rule: 34, Stop: true},                                           // 69 scalarType
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1147}}},            // 70 dimension
	{Rule: 35, Stop: true},                                           // 71 dimension
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1149}}},            // 72 alterSchema
	{Rule: 36, Stop: true},                                           // 73 alterSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1184}}},            // 74 schemaOperation
	{Rule: 37, Stop: true},                                           // 75 schemaOperation
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1186}}},            // 76 createWireSchema
	{Rule: 38, Stop: true},                                           // 77 createWireSchema
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1225}}},            // 78 wireMode
	{Rule: 39, Stop: true},                                           // 79 wireMode
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1228}}},            // 80 jsonField
	{Rule: 40, Stop: true},                                           // 81 jsonField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1240}}},            // 82 fieldPlace
	{Rule: 41, Stop: true},                                           // 83 fieldPlace
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1242}}},            // 84 jsonType
	{Rule: 42, Stop: true},                                           // 85 jsonType
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1244}}},            // 86 avroField
	{Rule: 43, Stop: true},                                           // 87 avroField
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1252}}},            // 88 named
	{Rule: 44, Stop: true},                                           // 89 named
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1255}}},            // 90 avroType
	{Rule: 45, Stop: true},                                           // 91 avroType
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1257}}},            // 92 alterWireSchema
	{Rule: 46, Stop: true},                                           // 93 alterWireSchema
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1313}}},            // 94 jsonWireOperation
	{Rule: 47, Stop: true},                                           // 95 jsonWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1326}}},            // 96 avroWireOperation
	{Rule: 48, Stop: true},                                           // 97 avroWireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1349}}},            // 98 wireOperation
	{Rule: 49, Stop: true},                                           // 99 wireOperation
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1351}}},            // 100 createCodec
	{Rule: 50, Stop: true},                                           // 101 createCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1363}}},            // 102 jsonCodec
	{Rule: 51, Stop: true},                                           // 103 jsonCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1373}}},            // 104 cborCodec
	{Rule: 52, Stop: true},                                           // 105 cborCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1383}}},            // 106 avroCodec
	{Rule: 53, Stop: true},                                           // 107 avroCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1393}}},            // 108 jaqCodec
	{Rule: 54, Stop: true},                                           // 109 jaqCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1401}}},            // 110 protobufCodec
	{Rule: 55, Stop: true},                                           // 111 protobufCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1414}}},            // 112 syslogCodec
	{Rule: 56, Stop: true},                                           // 113 syslogCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1419}}},            // 114 textCodec
	{Rule: 57, Stop: true},                                           // 115 textCodec
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1438}}},            // 116 textFormat
	{Rule: 58, Stop: true},                                           // 117 textFormat
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1440}}},            // 118 codecJaq
	{Rule: 59, Stop: true},                                           // 119 codecJaq
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1453}}},            // 120 onIngestion
	{Rule: 60, Stop: true},                                           // 121 onIngestion
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1457}}},            // 122 onEmitting
	{Rule: 61, Stop: true},                                           // 123 onEmitting
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1461}}},            // 124 jaqFuel
	{Rule: 62, Stop: true},                                           // 125 jaqFuel
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1465}}},            // 126 codecEncode
	{Rule: 63, Stop: true},                                           // 127 codecEncode
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1477}}},            // 128 encodeRule
	{Rule: 64, Stop: true},                                           // 129 encodeRule
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1487}}},            // 130 fieldEncoding
	{Rule: 65, Stop: true},                                           // 131 fieldEncoding
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1489}}},            // 132 createResource
	{Rule: 66, Stop: true},                                           // 133 createResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1492}}},            // 134 dropResource
	{Rule: 67, Stop: true},                                           // 135 dropResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1498}}},            // 136 uploadResource
	{Rule: 68, Stop: true},                                           // 137 uploadResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1504}}},            // 138 rebindResource
	{Rule: 69, Stop: true},                                           // 139 rebindResource
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1537}}},            // 140 rebindUser
	{Rule: 70, Stop: true},                                           // 141 rebindUser
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1539}}},            // 142 createVhost
	{Rule: 71, Stop: true},                                           // 143 createVhost
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1552}}},            // 144 withTls
	{Rule: 72, Stop: true},                                           // 145 withTls
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1558}}},            // 146 createEndpoint
	{Rule: 73, Stop: true},                                           // 147 createEndpoint
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1575}}},            // 148 requirement
	{Rule: 74, Stop: true},                                           // 149 requirement
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1593}}},            // 150 signature
	{Rule: 75, Stop: true},                                           // 151 signature
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1599}}},            // 152 withSignaling
	{Rule: 76, Stop: true},                                           // 153 withSignaling
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1604}}},            // 154 path
	{Rule: 77, Stop: true},                                           // 155 path
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1606}}},            // 156 createSignaling
	{Rule: 78, Stop: true},                                           // 157 createSignaling
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1645}}},            // 158 signalingFormat
	{Rule: 79, Stop: true},                                           // 159 signalingFormat
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1663}}},            // 160 signalingStep
	{Rule: 80, Stop: true},                                           // 161 signalingStep
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1665}}},            // 162 capture
	{Rule: 81, Stop: true},                                           // 163 capture
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1668}}},            // 164 failJaq
	{Rule: 82, Stop: true},                                           // 165 failJaq
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1672}}},            // 166 programs
	{Rule: 83, Stop: true},                                           // 167 programs
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1680}}},            // 168 createBranch
	{Rule: 84, Stop: true},                                           // 169 createBranch
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1695}}},            // 170 partitions
	{Rule: 85, Stop: true},                                           // 171 partitions
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1698}}},            // 172 branchLimit
	{Rule: 86, Stop: true},                                           // 173 branchLimit
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1704}}},            // 174 alterBranch
	{Rule: 87, Stop: true},                                           // 175 alterBranch
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1708}}},            // 176 branchOperation
	{Rule: 88, Stop: true},                                           // 177 branchOperation
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1711}}},            // 178 createRelay
	{Rule: 89, Stop: true},                                           // 179 createRelay
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1728}}},            // 180 materializedState
	{Rule: 90, Stop: true},                                           // 181 materializedState
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1735}}},            // 182 alterRelay
	{Rule: 91, Stop: true},                                           // 183 alterRelay
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1762}}},            // 184 relayOperation
	{Rule: 92, Stop: true},                                           // 185 relayOperation
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1764}}},            // 186 createClient
	{Rule: 93, Stop: true},                                           // 187 createClient
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1798}}},            // 188 clientType
	{Rule: 94, Stop: true},                                           // 189 clientType
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1800}}},            // 190 mount
	{Rule: 95, Stop: true},                                           // 191 mount
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1805}}},            // 192 createPlacement
	{Rule: 96, Stop: true},                                           // 193 createPlacement
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1816}}},            // 194 nodeMembers
	{Rule: 97, Stop: true},                                           // 195 nodeMembers
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1824}}},            // 196 nodeTargets
	{Rule: 98, Stop: true},                                           // 197 nodeTargets
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1832}}},            // 198 alterPlacement
	{Rule: 99, Stop: true},                                           // 199 alterPlacement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1859}}},           // 200 placementOperation
	{Rule: 100, Stop: true},                                          // 201 placementOperation
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1861}}},           // 202 createHashMap
	{Rule: 101, Stop: true},                                          // 203 createHashMap
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1872}}},           // 204 lookup
	{Rule: 102, Stop: true},                                          // 205 lookup
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1927}}},           // 206 createUdf
	{Rule: 103, Stop: true},                                          // 207 createUdf
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1929}}},           // 208 udfArgument
	{Rule: 104, Stop: true},                                          // 209 udfArgument
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1934}}},           // 210 createSubscription
	{Rule: 105, Stop: true},                                          // 211 createSubscription
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 1947}}},           // 212 sampleRate
	{Rule: 106, Stop: true},                                          // 213 sampleRate
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 1952}}},           // 214 deleteSubscription
	{Rule: 107, Stop: true},                                          // 215 deleteSubscription
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1956}}},           // 216 dropStatement
	{Rule: 108, Stop: true},                                          // 217 dropStatement
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2111}}},           // 218 droppedModel
	{Rule: 109, Stop: true},                                          // 219 droppedModel
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2113}}},           // 220 showStatement
	{Rule: 110, Stop: true},                                          // 221 showStatement
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2152}}},           // 222 showCreateDomain
	{Rule: 111, Stop: true},                                          // 223 showCreateDomain
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2222}}},           // 224 modelRef
	{Rule: 112, Stop: true},                                          // 225 modelRef
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2224}}},           // 226 describeStatement
	{Rule: 113, Stop: true},                                          // 227 describeStatement
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2286}}},           // 228 describedModel
	{Rule: 114, Stop: true},                                          // 229 describedModel
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2288}}},           // 230 branchBindings
	{Rule: 115, Stop: true},                                          // 231 branchBindings
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2302}}},           // 232 branchBinding
	{Rule: 116, Stop: true},                                          // 233 branchBinding
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2306}}},           // 234 describeTransaction
	{Rule: 117, Stop: true},                                          // 235 describeTransaction
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2317}}},           // 236 formatSelector
	{Rule: 118, Stop: true},                                          // 237 formatSelector
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2320}}},           // 238 cordonNode
	{Rule: 119, Stop: true},                                          // 239 cordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2324}}},           // 240 uncordonNode
	{Rule: 120, Stop: true},                                          // 241 uncordonNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2328}}},           // 242 drainNode
	{Rule: 121, Stop: true},                                          // 243 drainNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2332}}},           // 244 dropNode
	{Rule: 122, Stop: true},                                          // 245 dropNode
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2338}}},           // 246 rebalance
	{Rule: 123, Stop: true},                                          // 247 rebalance
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2343}}},           // 248 relocate
	{Rule: 124, Stop: true},                                          // 249 relocate
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2359}}},           // 250 relocation
	{Rule: 125, Stop: true},                                          // 251 relocation
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2377}}},           // 252 movedMember
	{Rule: 126, Stop: true},                                          // 253 movedMember
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2382}}},           // 254 members
	{Rule: 127, Stop: true},                                          // 255 members
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2390}}},           // 256 preferences
	{Rule: 128, Stop: true},                                          // 257 preferences
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2424}}},           // 258 member
	{Rule: 129, Stop: true},                                          // 259 member
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2426}}},           // 260 useDomain
	{Rule: 130, Stop: true},                                          // 261 useDomain
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2429}}},           // 262 listDomains
	{Rule: 131, Stop: true},                                          // 263 listDomains
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2432}}},           // 264 begin
	{Rule: 132, Stop: true},                                          // 265 begin
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2434}}},           // 266 commit
	{Rule: 133, Stop: true},                                          // 267 commit
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2436}}},           // 268 revert
	{Rule: 134, Stop: true},                                          // 269 revert
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2438}}},           // 270 attachTransaction
	{Rule: 135, Stop: true},                                          // 271 attachTransaction
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2442}}},           // 272 backup
	{Rule: 136, Stop: true},                                          // 273 backup
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2492}}},           // 274 restore
	{Rule: 137, Stop: true},                                          // 275 restore
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2496}}},           // 276 restoreOptions
	{Rule: 138, Stop: true},                                          // 277 restoreOptions
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2505}}},           // 278 expr
	{Rule: 139, Stop: true},                                          // 279 expr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2525}}},           // 280 term
	{Rule: 140, Stop: true},                                          // 281 term
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2593}}},           // 282 comparison
	{Rule: 141, Stop: true},                                          // 283 comparison
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2606}}},           // 284 primary
	{Rule: 142, Stop: true},                                          // 285 primary
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2608}}},           // 286 literal
	{Rule: 143, Stop: true},                                          // 287 literal
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2610}}},           // 288 udfCall
	{Rule: 144, Stop: true},                                          // 289 udfCall
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2617}}},           // 290 call
	{Rule: 145, Stop: true},                                          // 291 call
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2648}}},           // 292 nestedType
	{Rule: 146, Stop: true},                                          // 293 nestedType
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2650}}},           // 294 functionName
	{Rule: 147, Stop: true},                                          // 295 functionName
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2663}}},           // 296 arguments
	{Rule: 148, Stop: true},                                          // 297 arguments
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2665}}},           // 298 array
	{Rule: 149, Stop: true},                                          // 299 array
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2679}}},           // 300 ifExpr
	{Rule: 150, Stop: true},                                          // 301 ifExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2687}}},           // 302 caseExpr
	{Rule: 151, Stop: true},                                          // 303 caseExpr
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2702}}},           // 304 caseOperand
	{Rule: 152, Stop: true},                                          // 305 caseOperand
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2704}}},           // 306 whenArm
	{Rule: 153, Stop: true},                                          // 307 whenArm
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2715}}},           // 308 fieldRef
	{Rule: 154, Stop: true},                                          // 309 fieldRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2717}}},           // 310 stateRef
	{Rule: 155, Stop: true},                                          // 311 stateRef
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2723}}},           // 312 fieldName
	{Rule: 156, Stop: true},                                          // 313 fieldName
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2725}}},           // 314 scope
	{Rule: 157, Stop: true},                                          // 315 scope
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2727}}},           // 316 castType
	{Rule: 158, Stop: true},                                          // 317 castType
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2729}}},           // 318 ifNotExists
	{Rule: 159, Stop: true},                                          // 319 ifNotExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2733}}},           // 320 ifExists
	{Rule: 160, Stop: true},                                          // 321 ifExists
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2736}}},           // 322 orReplace
	{Rule: 161, Stop: true},                                          // 323 orReplace
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2739}}},           // 324 attachment
	{Rule: 162, Stop: true},                                          // 325 attachment
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2741}}},           // 326 count
	{Rule: 163, Stop: true},                                          // 327 count
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2743}}},           // 328 unsigned
	{Rule: 164, Stop: true},                                          // 329 unsigned
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2745}}},           // 330 duration
	{Rule: 165, Stop: true},                                          // 331 duration
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2748}}},           // 332 durationUnit
	{Rule: 166, Stop: true},                                          // 333 durationUnit
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2750}}},           // 334 byteSize
	{Rule: 167, Stop: true},                                          // 335 byteSize
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2753}}},           // 336 byteUnit
	{Rule: 168, Stop: true},                                          // 337 byteUnit
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2757}}},           // 338 externalName
	{Rule: 169, Stop: true},                                          // 339 externalName
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2759}}},           // 340 literalValue
	{Rule: 170, Stop: true},                                          // 341 literalValue
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2761}}},           // 342 resourceBinding
	{Rule: 171, Stop: true},                                          // 343 resourceBinding
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2766}}},           // 344 versionSelector
	{Rule: 172, Stop: true},                                          // 345 versionSelector
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2781}}},           // 346 hostName
	{Rule: 173, Stop: true},                                          // 347 hostName
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2783}}},           // 348 hostLabel
	{Rule: 174, Stop: true},                                          // 349 hostLabel
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2800}}},           // 350 hostAtom
	{Rule: 175, Stop: true},                                          // 351 hostAtom
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2802}}},           // 352 configBlock
	{Rule: 176, Stop: true},                                          // 353 configBlock
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2819}}},           // 354 configEntry
	{Rule: 177, Stop: true},                                          // 355 configEntry
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2826}}},           // 356 configValue
	{Rule: 178, Stop: true},                                          // 357 configValue
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2828}}},           // 358 inputs
	{Rule: 179, Stop: true},                                          // 359 inputs
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2839}}},           // 360 input
	{Rule: 180, Stop: true},                                          // 361 input
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2843}}},           // 362 collect
	{Rule: 181, Stop: true},                                          // 363 collect
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2852}}},           // 364 filter
	{Rule: 182, Stop: true},                                          // 365 filter
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2855}}},           // 366 whereClause
	{Rule: 183, Stop: true},                                          // 367 whereClause
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2862}}},           // 368 branching
	{Rule: 184, Stop: true},                                          // 369 branching
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2864}}},           // 370 stateDependency
	{Rule: 185, Stop: true},                                          // 371 stateDependency
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2887}}},           // 372 statePolicy
	{Rule: 186, Stop: true},                                          // 373 statePolicy
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2891}}},           // 374 defaultSet
	{Rule: 187, Stop: true},                                          // 375 defaultSet
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2897}}},           // 376 construction
	{Rule: 188, Stop: true},                                          // 377 construction
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2908}}},           // 378 inherit
	{Rule: 189, Stop: true},                                          // 379 inherit
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2931}}},           // 380 inheritItem
	{Rule: 190, Stop: true},                                          // 381 inheritItem
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2936}}},           // 382 setClause
	{Rule: 191, Stop: true},                                          // 383 setClause
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2945}}},           // 384 assignment
	{Rule: 192, Stop: true},                                          // 385 assignment
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2953}}},           // 386 setTarget
	{Rule: 193, Stop: true},                                          // 387 setTarget
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2955}}},           // 388 invokeClause
	{Rule: 194, Stop: true},                                          // 389 invokeClause
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2964}}},           // 390 invocation
	{Rule: 195, Stop: true},                                          // 391 invocation
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2969}}},           // 392 flush
	{Rule: 196, Stop: true},                                          // 393 flush
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2980}}},           // 394 retry
	{Rule: 197, Stop: true},                                          // 395 retry
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2987}}},           // 396 ackTimeout
	{Rule: 198, Stop: true},                                          // 397 ackTimeout
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2993}}},           // 398 ackWindow
	{Rule: 199, Stop: true},                                          // 399 ackWindow
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2995}}},           // 400 parallel
	{Rule: 200, Stop: true},                                          // 401 parallel
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3000}}},           // 402 messageError
	{Rule: 201, Stop: true},                                          // 403 messageError
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 3019}}},           // 404 errorSet
	{Rule: 202, Stop: true},                                          // 405 errorSet
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 3023}}},           // 406 generalError
	{Rule: 203, Stop: true},                                          // 407 generalError
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3031}}},           // 408 route
	{Rule: 204, Stop: true},                                          // 409 route
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3040}}},           // 410 into
	{Rule: 205, Stop: true},                                          // 411 into
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3048}}},           // 412 entryRoute
	{Rule: 206, Stop: true},                                          // 413 entryRoute
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3075}}},           // 414 entryBranch
	{Rule: 207, Stop: true},                                          // 415 entryBranch
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3081}}},           // 416 branchSet
	{Rule: 208, Stop: true},                                          // 417 branchSet
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3089}}},           // 418 setRoute
	{Rule: 209, Stop: true},                                          // 419 setRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3104}}},           // 420 windowRoute
	{Rule: 210, Stop: true},                                          // 421 windowRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3122}}},           // 422 wasmRoute
	{Rule: 211, Stop: true},                                          // 423 wasmRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3133}}},           // 424 addedRoute
	{Rule: 212, Stop: true},                                          // 425 addedRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3142}}},           // 426 addedEntryRoute
	{Rule: 213, Stop: true},                                          // 427 addedEntryRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3154}}},           // 428 addedSetRoute
	{Rule: 214, Stop: true},                                          // 429 addedSetRoute
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3166}}},           // 430 createReingestor
	{Rule: 215, Stop: true},                                          // 431 createReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3184}}},           // 432 alterReingestor
	{Rule: 216, Stop: true},                                          // 433 alterReingestor
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3198}}},           // 434 reingestorOperation
	{Rule: 217, Stop: true},                                          // 435 reingestorOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3228}}},           // 436 nodeOperation
	{Rule: 218, Stop: true},                                          // 437 nodeOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3254}}},           // 438 inputOperation
	{Rule: 219, Stop: true},                                          // 439 inputOperation
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3256}}},           // 440 createJunction
	{Rule: 220, Stop: true},                                          // 441 createJunction
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3281}}},           // 442 unnest
	{Rule: 221, Stop: true},                                          // 443 unnest
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3290}}},           // 444 unnestedList
	{Rule: 222, Stop: true},                                          // 445 unnestedList
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3311}}},           // 446 selection
	{Rule: 223, Stop: true},                                          // 447 selection
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3313}}},           // 448 sortKey
	{Rule: 224, Stop: true},                                          // 449 sortKey
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3317}}},           // 450 createDeduplicator
	{Rule: 225, Stop: true},                                          // 451 createDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3340}}},           // 452 deduplicateOn
	{Rule: 226, Stop: true},                                          // 453 deduplicateOn
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3350}}},           // 454 maxTime
	{Rule: 227, Stop: true},                                          // 455 maxTime
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3354}}},           // 456 createReorderer
	{Rule: 228, Stop: true},                                          // 457 createReorderer
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3377}}},           // 458 orderBy
	{Rule: 229, Stop: true},                                          // 459 orderBy
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3392}}},           // 460 processorOperation
	{Rule: 230, Stop: true},                                          // 461 processorOperation
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3394}}},           // 462 alterJunction
	{Rule: 231, Stop: true},                                          // 463 alterJunction
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3404}}},           // 464 alterDeduplicator
	{Rule: 232, Stop: true},                                          // 465 alterDeduplicator
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3419}}},           // 466 deduplicatorOperation
	{Rule: 233, Stop: true},                                          // 467 deduplicatorOperation
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3421}}},           // 468 alterReorderer
	{Rule: 234, Stop: true},                                          // 469 alterReorderer
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3436}}},           // 470 reordererOperation
	{Rule: 235, Stop: true},                                          // 471 reordererOperation
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3438}}},           // 472 createWindow
	{Rule: 236, Stop: true},                                          // 473 createWindow
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3474}}},           // 474 windowExtent
	{Rule: 237, Stop: true},                                          // 475 windowExtent
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3485}}},           // 476 windowCalendar
	{Rule: 238, Stop: true},                                          // 477 windowCalendar
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3495}}},           // 478 windowStep
	{Rule: 239, Stop: true},                                          // 479 windowStep
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3498}}},           // 480 windowAlignment
	{Rule: 240, Stop: true},                                          // 481 windowAlignment
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3507}}},           // 482 windowOffset
	{Rule: 241, Stop: true},                                          // 483 windowOffset
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3510}}},           // 484 windowLateness
	{Rule: 242, Stop: true},                                          // 485 windowLateness
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3513}}},           // 486 windowSession
	{Rule: 243, Stop: true},                                          // 487 windowSession
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3521}}},           // 488 sessionWidth
	{Rule: 244, Stop: true},                                          // 489 sessionWidth
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3524}}},           // 490 latestBy
	{Rule: 245, Stop: true},                                          // 491 latestBy
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3537}}},           // 492 deleteWhen
	{Rule: 246, Stop: true},                                          // 493 deleteWhen
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3541}}},           // 494 groupBy
	{Rule: 247, Stop: true},                                          // 495 groupBy
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3551}}},           // 496 emitEach
	{Rule: 248, Stop: true},                                          // 497 emitEach
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3557}}},           // 498 groupTtl
	{Rule: 249, Stop: true},                                          // 499 groupTtl
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3560}}},           // 500 ranking
	{Rule: 250, Stop: true},                                          // 501 ranking
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3579}}},           // 502 rankingKey
	{Rule: 251, Stop: true},                                          // 503 rankingKey
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3591}}},           // 504 windowBounds
	{Rule: 252, Stop: true},                                          // 505 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3593}}},           // 506 messageBound
	{Rule: 253, Stop: true},                                          // 507 messageBound
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3596}}},           // 508 durationBound
	{Rule: 254, Stop: true},                                          // 509 durationBound
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3600}}},           // 510 createCorrelator
	{Rule: 255, Stop: true},                                          // 511 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3637}}},           // 512 timeoutAction
	{Rule: 256, Stop: true},                                          // 513 timeoutAction
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3639}}},           // 514 createJoin
	{Rule: 257, Stop: true},                                          // 515 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3670}}},           // 516 joinMatch
	{Rule: 258, Stop: true},                                          // 517 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3711}}},           // 518 maxLag
	{Rule: 259, Stop: true},                                          // 519 maxLag
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3715}}},           // 520 idle
	{Rule: 260, Stop: true},                                          // 521 idle
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3721}}},           // 522 lookupTarget
	{Rule: 261, Stop: true},                                          // 523 lookupTarget
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3723}}},           // 524 postgresLookup
	{Rule: 262, Stop: true},                                          // 525 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3742}}},           // 526 redisLookup
	{Rule: 263, Stop: true},                                          // 527 redisLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3747}}},           // 528 httpLookup
	{Rule: 264, Stop: true},                                          // 529 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3760}}},           // 530 requestBody
	{Rule: 265, Stop: true},                                          // 531 requestBody
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3763}}},           // 532 requestLimit
	{Rule: 266, Stop: true},                                          // 533 requestLimit
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3767}}},           // 534 cache
	{Rule: 267, Stop: true},                                          // 535 cache
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3770}}},           // 536 createInferencer
	{Rule: 268, Stop: true},                                          // 537 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3824}}},           // 538 tensorInput
	{Rule: 269, Stop: true},                                          // 539 tensorInput
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3828}}},           // 540 tensorDeclaration
	{Rule: 270, Stop: true},                                          // 541 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3850}}},           // 542 tensorDimension
	{Rule: 271, Stop: true},                                          // 543 tensorDimension
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3852}}},           // 544 createWasm
	{Rule: 272, Stop: true},                                          // 545 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3896}}},           // 546 guestFuel
	{Rule: 273, Stop: true},                                          // 547 guestFuel
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3900}}},           // 548 guestMemory
	{Rule: 274, Stop: true},                                          // 549 guestMemory
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3904}}},           // 550 resetWasm
	{Rule: 275, Stop: true},                                          // 551 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3933}}},           // 552 branchValue
	{Rule: 276, Stop: true},                                          // 553 branchValue
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3940}}},           // 554 signedLiteral
	{Rule: 277, Stop: true},                                          // 555 signedLiteral
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3942}}},           // 556 number
	{Rule: 278, Stop: true},                                          // 557 number
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3944}}},           // 558 createGenerator
	{Rule: 279, Stop: true},                                          // 559 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3960}}},           // 560 alterGenerator
	{Rule: 280, Stop: true},                                          // 561 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3986}}},           // 562 generatorOperation
	{Rule: 281, Stop: true},                                          // 563 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3989}}},           // 564 createIngestor
	{Rule: 282, Stop: true},                                          // 565 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4009}}},           // 566 ingestError
	{Rule: 283, Stop: true},                                          // 567 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4017}}},           // 568 generalRoute
	{Rule: 284, Stop: true},                                          // 569 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4047}}},           // 570 ingestOrigin
	{Rule: 285, Stop: true},                                          // 571 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4049}}},           // 572 decoding
	{Rule: 286, Stop: true},                                          // 573 decoding
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4087}}},           // 574 placedField
	{Rule: 287, Stop: true},                                          // 575 placedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4104}}},           // 576 decodedField
	{Rule: 288, Stop: true},                                          // 577 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4116}}},           // 578 fieldOption
	{Rule: 289, Stop: true},                                          // 579 fieldOption
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4118}}},           // 580 timestamp
	{Rule: 290, Stop: true},                                          // 581 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4145}}},           // 582 ingestSource
	{Rule: 291, Stop: true},                                          // 583 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4147}}},           // 584 kafkaSource
	{Rule: 292, Stop: true},                                          // 585 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 4171}}},           // 586 tombstoneRule
	{Rule: 293, Stop: true},                                          // 587 tombstoneRule
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4179}}},           // 588 kafkaOffset
	{Rule: 294, Stop: true},                                          // 589 kafkaOffset
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4181}}},           // 590 natsSource
	{Rule: 295, Stop: true},                                          // 591 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4195}}},           // 592 endpointSource
	{Rule: 296, Stop: true},                                          // 593 endpointSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4201}}},           // 594 pathSource
	{Rule: 297, Stop: true},                                          // 595 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4222}}},           // 596 endpointMode
	{Rule: 298, Stop: true},                                          // 597 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4224}}},           // 598 httpSource
	{Rule: 299, Stop: true},                                          // 599 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4234}}},           // 600 nextPage
	{Rule: 300, Stop: true},                                          // 601 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4245}}},           // 602 pollCursor
	{Rule: 301, Stop: true},                                          // 603 pollCursor
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4251}}},           // 604 prometheusSource
	{Rule: 302, Stop: true},                                          // 605 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4258}}},           // 606 pulsarSource
	{Rule: 303, Stop: true},                                          // 607 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4271}}},           // 608 rabbitmqSource
	{Rule: 304, Stop: true},                                          // 609 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4282}}},           // 610 sqsSource
	{Rule: 305, Stop: true},                                          // 611 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4293}}},           // 612 redisSource
	{Rule: 306, Stop: true},                                          // 613 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4302}}},           // 614 jetStreamSource
	{Rule: 307, Stop: true},                                          // 615 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4320}}},           // 616 redisStreamSource
	{Rule: 308, Stop: true},                                          // 617 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4337}}},           // 618 postgresSource
	{Rule: 309, Stop: true},                                          // 619 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4351}}},           // 620 filesSource
	{Rule: 310, Stop: true},                                          // 621 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4366}}},           // 622 fileMatch
	{Rule: 311, Stop: true},                                          // 623 fileMatch
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4369}}},           // 624 listEvery
	{Rule: 312, Stop: true},                                          // 625 listEvery
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4372}}},           // 626 timeOrder
	{Rule: 313, Stop: true},                                          // 627 timeOrder
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4376}}},           // 628 payloadField
	{Rule: 314, Stop: true},                                          // 629 payloadField
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4379}}},           // 630 mqttSource
	{Rule: 315, Stop: true},                                          // 631 mqttSource
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4408}}},           // 632 zeromqSource
	{Rule: 316, Stop: true},                                          // 633 zeromqSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4414}}},           // 634 websocketsSource
	{Rule: 317, Stop: true},                                          // 635 websocketsSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4420}}},           // 636 syslogSource
	{Rule: 318, Stop: true},                                          // 637 syslogSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4426}}},           // 638 clientSource
	{Rule: 319, Stop: true},                                          // 639 clientSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4436}}},           // 640 fieldsSource
	{Rule: 320, Stop: true},                                          // 641 fieldsSource
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4445}}},           // 642 requiredUsers
	{Rule: 321, Stop: true},                                          // 643 requiredUsers
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4455}}},           // 644 instances
	{Rule: 322, Stop: true},                                          // 645 instances
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4461}}},           // 646 logMode
	{Rule: 323, Stop: true},                                          // 647 logMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4465}}},           // 648 queueMode
	{Rule: 324, Stop: true},                                          // 649 queueMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4471}}},           // 650 mqttMode
	{Rule: 325, Stop: true},                                          // 651 mqttMode
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4473}}},           // 652 ackParallel
	{Rule: 326, Stop: true},                                          // 653 ackParallel
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4486}}},           // 654 batchTimeout
	{Rule: 327, Stop: true},                                          // 655 batchTimeout
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4490}}},           // 656 ackSequential
	{Rule: 328, Stop: true},                                          // 657 ackSequential
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4498}}},           // 658 noAckParallel
	{Rule: 329, Stop: true},                                          // 659 noAckParallel
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4502}}},           // 660 noAckSequential
	{Rule: 330, Stop: true},                                          // 661 noAckSequential
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4509}}},           // 662 noAck
	{Rule: 331, Stop: true},                                          // 663 noAck
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4511}}},           // 664 quiesce
	{Rule: 332, Stop: true},                                          // 665 quiesce
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4531}}},           // 666 quiesceMode
	{Rule: 333, Stop: true},                                          // 667 quiesceMode
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4555}}},           // 668 ingestorEntity
	{Rule: 334, Stop: true},                                          // 669 ingestorEntity
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4558}}},           // 670 alterIngestor
	{Rule: 335, Stop: true},                                          // 671 alterIngestor
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4608}}},           // 672 ingestorOperation
	{Rule: 336, Stop: true},                                          // 673 ingestorOperation
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4610}}},           // 674 rewindIngestor
	{Rule: 337, Stop: true},                                          // 675 rewindIngestor
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4617}}},           // 676 createEmitter
	{Rule: 338, Stop: true},                                          // 677 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4641}}},           // 678 perPartition
	{Rule: 339, Stop: true},                                          // 679 perPartition
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4677}}},           // 680 emitTarget
	{Rule: 340, Stop: true},                                          // 681 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4679}}},           // 682 emitEncoding
	{Rule: 341, Stop: true},                                          // 683 emitEncoding
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4701}}},           // 684 codecSink
	{Rule: 342, Stop: true},                                          // 685 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4703}}},           // 686 kafkaSink
	{Rule: 343, Stop: true},                                          // 687 kafkaSink
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4714}}},           // 688 exactlyOnce
	{Rule: 344, Stop: true},                                          // 689 exactlyOnce
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4720}}},           // 690 natsSink
	{Rule: 345, Stop: true},                                          // 691 natsSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4727}}},           // 692 pulsarSink
	{Rule: 346, Stop: true},                                          // 693 pulsarSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4735}}},           // 694 rabbitmqSink
	{Rule: 347, Stop: true},                                          // 695 rabbitmqSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4743}}},           // 696 redisSink
	{Rule: 348, Stop: true},                                          // 697 redisSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4752}}},           // 698 redisStreamSink
	{Rule: 349, Stop: true},                                          // 699 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4769}}},           // 700 mqttSink
	{Rule: 350, Stop: true},                                          // 701 mqttSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4777}}},           // 702 zeromqSink
	{Rule: 351, Stop: true},                                          // 703 zeromqSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4783}}},           // 704 sqsSink
	{Rule: 352, Stop: true},                                          // 705 sqsSink
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4793}}},           // 706 fifoGroup
	{Rule: 353, Stop: true},                                          // 707 fifoGroup
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4800}}},           // 708 sqsSinkMode
	{Rule: 354, Stop: true},                                          // 709 sqsSinkMode
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4817}}},           // 710 sqsQueue
	{Rule: 355, Stop: true},                                          // 711 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4819}}},           // 712 sentrySink
	{Rule: 356, Stop: true},                                          // 713 sentrySink
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4825}}},           // 714 syslogSink
	{Rule: 357, Stop: true},                                          // 715 syslogSink
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4831}}},           // 716 noAckMode
	{Rule: 358, Stop: true},                                          // 717 noAckMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4835}}},           // 718 ackMode
	{Rule: 359, Stop: true},                                          // 719 ackMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4847}}},           // 720 brokerMode
	{Rule: 360, Stop: true},                                          // 721 brokerMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4849}}},           // 722 mqttSinkMode
	{Rule: 361, Stop: true},                                          // 723 mqttSinkMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4858}}},           // 724 natsSinkMode
	{Rule: 362, Stop: true},                                          // 725 natsSinkMode
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4866}}},           // 726 rowSink
	{Rule: 363, Stop: true},                                          // 727 rowSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4868}}},           // 728 clickhouseSink
	{Rule: 364, Stop: true},                                          // 729 clickhouseSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4880}}},           // 730 postgresSink
	{Rule: 365, Stop: true},                                          // 731 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4900}}},           // 732 mysqlSink
	{Rule: 366, Stop: true},                                          // 733 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4917}}},           // 734 mongodbSink
	{Rule: 367, Stop: true},                                          // 735 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4936}}},           // 736 icebergSink
	{Rule: 368, Stop: true},                                          // 737 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4951}}},           // 738 conflictAction
	{Rule: 369, Stop: true},                                          // 739 conflictAction
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 4964}}},           // 740 conflictDelete
	{Rule: 370, Stop: true},                                          // 741 conflictDelete
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4969}}},           // 742 parquetSink
	{Rule: 371, Stop: true},                                          // 743 parquetSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4982}}},           // 744 linesSink
	{Rule: 372, Stop: true},                                          // 745 linesSink
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 4995}}},           // 746 objectPlace
	{Rule: 373, Stop: true},                                          // 747 objectPlace
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5001}}},           // 748 partitionBy
	{Rule: 374, Stop: true},                                          // 749 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 5017}}},           // 750 compression
	{Rule: 375, Stop: true},                                          // 751 compression
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5020}}},           // 752 valuesMap
	{Rule: 376, Stop: true},                                          // 753 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 5035}}},           // 754 valueItem
	{Rule: 377, Stop: true},                                          // 755 valueItem
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5039}}},           // 756 conflictTarget
	{Rule: 378, Stop: true},                                          // 757 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 5053}}},           // 758 maxBatch
	{Rule: 379, Stop: true},                                          // 759 maxBatch
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 5058}}},           // 760 commitPolicy
	{Rule: 380, Stop: true},                                          // 761 commitPolicy
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5065}}},           // 762 httpSink
	{Rule: 381, Stop: true},                                          // 763 httpSink
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 5076}}},           // 764 method
	{Rule: 382, Stop: true},                                          // 765 method
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 5079}}},           // 766 requestMode
	{Rule: 383, Stop: true},                                          // 767 requestMode
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 5083}}},           // 768 clientSink
	{Rule: 384, Stop: true},                                          // 769 clientSink
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5093}}},           // 770 derivedSink
	{Rule: 385, Stop: true},                                          // 771 derivedSink
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 5101}}},           // 772 clientBatch
	{Rule: 386, Stop: true},                                          // 773 clientBatch
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5109}}},           // 774 alterEmitter
	{Rule: 387, Stop: true},                                          // 775 alterEmitter
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5151}}},           // 776 emitterOperation
	{Rule: 388, Stop: true},                                          // 777 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5158}}},           // 778 anySinkMode
	{Rule: 389, Stop: true},                                          // 779 anySinkMode
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 5160}}},           // 780 word
	{Rule: 390, Stop: true},                                          // 781 word
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 5162}}},           // 782 name
	{Rule: 391, Stop: true},                                          // 783 name
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 5164}}},           // 784 relayName
	{Rule: 392, Stop: true},                                          // 785 relayName
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 5166}}},           // 786 ident
	{Rule: 393, Stop: true},                                          // 787 ident
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 5168}}},           // 788 instantWord
	{Rule: 394, Stop: true},                                          // 789 instantWord
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 5170}}},           // 790 freshName
	{Rule: 395, Stop: true},                                          // 791 freshName
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 5172}}},           // 792 freshRelay
	{Rule: 396, Stop: true},                                          // 793 freshRelay
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 5174}}},           // 794 freshField
	{Rule: 397, Stop: true},                                          // 795 freshField
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 5176}}},           // 796 field
	{Rule: 398, Stop: true},                                          // 797 field
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 5178}}},           // 798 schemaRef
	{Rule: 399, Stop: true},                                          // 799 schemaRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 5180}}},           // 800 jsonWireSchemaRef
	{Rule: 400, Stop: true},                                          // 801 jsonWireSchemaRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 5182}}},           // 802 cborWireSchemaRef
	{Rule: 401, Stop: true},                                          // 803 cborWireSchemaRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 5184}}},           // 804 avroWireSchemaRef
	{Rule: 402, Stop: true},                                          // 805 avroWireSchemaRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 5186}}},           // 806 codecRef
	{Rule: 403, Stop: true},                                          // 807 codecRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 5188}}},           // 808 resourceRef
	{Rule: 404, Stop: true},                                          // 809 resourceRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 5190}}},           // 810 clientRef
	{Rule: 405, Stop: true},                                          // 811 clientRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 5192}}},           // 812 vhostRef
	{Rule: 406, Stop: true},                                          // 813 vhostRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 5194}}},           // 814 endpointRef
	{Rule: 407, Stop: true},                                          // 815 endpointRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 5196}}},           // 816 signalingRef
	{Rule: 408, Stop: true},                                          // 817 signalingRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 5198}}},           // 818 branchRef
	{Rule: 409, Stop: true},                                          // 819 branchRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 5200}}},           // 820 relayRef
	{Rule: 410, Stop: true},                                          // 821 relayRef
	{Rule: 411, Edges: []Edge{{Kind: Step, Target: 5202}}},           // 822 ingestorRef
	{Rule: 411, Stop: true},                                          // 823 ingestorRef
	{Rule: 412, Edges: []Edge{{Kind: Step, Target: 5204}}},           // 824 reingestorRef
	{Rule: 412, Stop: true},                                          // 825 reingestorRef
	{Rule: 413, Edges: []Edge{{Kind: Step, Target: 5206}}},           // 826 junctionRef
	{Rule: 413, Stop: true},                                          // 827 junctionRef
	{Rule: 414, Edges: []Edge{{Kind: Step, Target: 5208}}},           // 828 deduplicatorRef
	{Rule: 414, Stop: true},                                          // 829 deduplicatorRef
	{Rule: 415, Edges: []Edge{{Kind: Step, Target: 5210}}},           // 830 reordererRef
	{Rule: 415, Stop: true},                                          // 831 reordererRef
	{Rule: 416, Edges: []Edge{{Kind: Step, Target: 5212}}},           // 832 windowRef
	{Rule: 416, Stop: true},                                          // 833 windowRef
	{Rule: 417, Edges: []Edge{{Kind: Step, Target: 5214}}},           // 834 correlatorRef
	{Rule: 417, Stop: true},                                          // 835 correlatorRef
	{Rule: 418, Edges: []Edge{{Kind: Step, Target: 5216}}},           // 836 joinRef
	{Rule: 418, Stop: true},                                          // 837 joinRef
	{Rule: 419, Edges: []Edge{{Kind: Step, Target: 5218}}},           // 838 inferencerRef
	{Rule: 419, Stop: true},                                          // 839 inferencerRef
	{Rule: 420, Edges: []Edge{{Kind: Step, Target: 5220}}},           // 840 wasmRef
	{Rule: 420, Stop: true},                                          // 841 wasmRef
	{Rule: 421, Edges: []Edge{{Kind: Step, Target: 5222}}},           // 842 generatorRef
	{Rule: 421, Stop: true},                                          // 843 generatorRef
	{Rule: 422, Edges: []Edge{{Kind: Step, Target: 5224}}},           // 844 emitterRef
	{Rule: 422, Stop: true},                                          // 845 emitterRef
	{Rule: 423, Edges: []Edge{{Kind: Step, Target: 5226}}},           // 846 placementRef
	{Rule: 423, Stop: true},                                          // 847 placementRef
	{Rule: 424, Edges: []Edge{{Kind: Step, Target: 5228}}},           // 848 hashMapRef
	{Rule: 424, Stop: true},                                          // 849 hashMapRef
	{Rule: 425, Edges: []Edge{{Kind: Step, Target: 5230}}},           // 850 udfRef
	{Rule: 425, Stop: true},                                          // 851 udfRef
	{Rule: 426, Edges: []Edge{{Kind: Step, Target: 5232}}},           // 852 nodeMember
	{Rule: 426, Stop: true},                                          // 853 nodeMember
	{Rule: 427, Edges: []Edge{{Kind: Step, Target: 5234}}},           // 854 domainRef
	{Rule: 427, Stop: true},                                          // 855 domainRef
	{Rule: 428, Edges: []Edge{{Kind: Step, Target: 5236}}},           // 856 userRef
	{Rule: 428, Stop: true},                                          // 857 userRef
	{Rule: 429, Edges: []Edge{{Kind: Step, Target: 5238}}},           // 858 tokenRef
	{Rule: 429, Stop: true},                                          // 859 tokenRef
	{Rule: 430, Edges: []Edge{{Kind: Step, Target: 5240}}},           // 860 subscriptionRef
	{Rule: 430, Stop: true},                                          // 861 subscriptionRef
	{Rule: 431, Edges: []Edge{{Kind: Step, Target: 5242}}},           // 862 nodeRef
	{Rule: 431, Stop: true},                                          // 863 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 865, Callee: 2}}},   // 864 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 866, Set: 0}}},    // 865 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 866 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 868, Callee: 139}}}, // 867 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 869, Set: 0}}},    // 868 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 869 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 3}}},   // 870 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 6}}},   // 871 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 108}}}, // 872 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 110}}}, // 873 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 113}}}, // 874 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 13}}},  // 875 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 17}}},  // 876 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 130}}}, // 877 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 131}}}, // 878 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 132}}}, // 879 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 133}}}, // 880 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 134}}}, // 881 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 107}}}, // 882 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 135}}}, // 883 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 68}}},  // 884 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 69}}},  // 885 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 275}}}, // 886 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 337}}}, // 887 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 102}}}, // 888 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 119}}}, // 889 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 120}}}, // 890 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 121}}}, // 891 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 124}}}, // 892 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 123}}}, // 893 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 136}}}, // 894 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 137}}}, // 895 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 22}}},  // 896 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 899, Callee: 23}}},  // 897 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 870}, {Kind: Step, Target: 871}, {Kind: Step, Target: 872}, {Kind: Step, Target: 873}, {Kind: Step, Target: 874}, {Kind: Step, Target: 875}, {Kind: Step, Target: 876}, {Kind: Step, Target: 877}, {Kind: Step, Target: 878}, {Kind: Step, Target: 879}, {Kind: Step, Target: 880}, {Kind: Step, Target: 881}, {Kind: Step, Target: 882}, {Kind: Step, Target: 883}, {Kind: Step, Target: 884}, {Kind: Step, Target: 885}, {Kind: Step, Target: 886}, {Kind: Step, Target: 887}, {Kind: Step, Target: 888}, {Kind: Step, Target: 889}, {Kind: Step, Target: 890}, {Kind: Step, Target: 891}, {Kind: Step, Target: 892}, {Kind: Step, Target: 893}, {Kind: Step, Target: 894}, {Kind: Step, Target: 895}, {Kind: Step, Target: 896}, {Kind: Step, Target: 897}}}, // 898 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 899 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 908, Set: 1}}},                                             // 900 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 904, Callee: 159}}},                                          // 901 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 904, Callee: 161}}},                                          // 902 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 901}, {Kind: Step, Target: 902}, {Kind: Step, Target: 904}}}, // 903 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 905}}},                                                       // 904 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 909, Callee: 4}}},                                            // 905 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 909, Callee: 105}}},                                          // 906 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 909, Callee: 26}}},                                           // 907 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 903}, {Kind: Step, Target: 906}, {Kind: Step, Target: 907}}}, // 908 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 909 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 7}}},                                            // 910 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 18}}},                                           // 911 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 29}}},                                           // 912 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 38}}},                                           // 913 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 50}}},                                           // 914 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 93}}},                                           // 915 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 71}}},                                           // 916 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 73}}},                                           // 917 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 78}}},                                           // 918 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 84}}},                                           // 919 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 89}}},                                           // 920 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 282}}},                                          // 921 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 924, Callee: 162}}},                                          // 922 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 922}, {Kind: Step, Target: 924}}},                            // 923 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 925}}},                                                       // 924 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 5}}},                                            // 925 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 279}}},                                          // 926 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 66}}},                                           // 927 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 96}}},                                           // 928 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 101}}},                                          // 929 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 932, Callee: 103}}},                                          // 930 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 910}, {Kind: Step, Target: 911}, {Kind: Step, Target: 912}, {Kind: Step, Target: 913}, {Kind: Step, Target: 914}, {Kind: Step, Target: 915}, {Kind: Step, Target: 916}, {Kind: Step, Target: 917}, {Kind: Step, Target: 918}, {Kind: Step, Target: 919}, {Kind: Step, Target: 920}, {Kind: Step, Target: 921}, {Kind: Step, Target: 923}, {Kind: Step, Target: 926}, {Kind: Step, Target: 927}, {Kind: Step, Target: 928}, {Kind: Step, Target: 929}, {Kind: Step, Target: 930}}}, // 931 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 932 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 944, Callee: 215}}}, // 933 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 944, Callee: 220}}}, // 934 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 944, Callee: 225}}}, // 935 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 944, Callee: 228}}}, // 936 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 944, Callee: 236}}}, // 937 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 944, Callee: 255}}}, // 938 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 944, Callee: 257}}}, // 939 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 944, Callee: 268}}}, // 940 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 944, Callee: 272}}}, // 941 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 944, Callee: 338}}}, // 942 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 933}, {Kind: Step, Target: 934}, {Kind: Step, Target: 935}, {Kind: Step, Target: 936}, {Kind: Step, Target: 937}, {Kind: Step, Target: 938}, {Kind: Step, Target: 939}, {Kind: Step, Target: 940}, {Kind: Step, Target: 941}, {Kind: Step, Target: 942}}}, // 943 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 944 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 961, Set: 2}}},    // 945 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 11}}},  // 946 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 12}}},  // 947 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 36}}},  // 948 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 46}}},  // 949 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 87}}},  // 950 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 91}}},  // 951 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 335}}}, // 952 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 216}}}, // 953 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 231}}}, // 954 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 232}}}, // 955 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 234}}}, // 956 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 280}}}, // 957 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 387}}}, // 958 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 99}}},  // 959 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 962, Callee: 19}}},  // 960 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 946}, {Kind: Step, Target: 947}, {Kind: Step, Target: 948}, {Kind: Step, Target: 949}, {Kind: Step, Target: 950}, {Kind: Step, Target: 951}, {Kind: Step, Target: 952}, {Kind: Step, Target: 953}, {Kind: Step, Target: 954}, {Kind: Step, Target: 955}, {Kind: Step, Target: 956}, {Kind: Step, Target: 957}, {Kind: Step, Target: 958}, {Kind: Step, Target: 959}, {Kind: Step, Target: 960}}}, // 961 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 962 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 965, Set: 3}}},                                                                             // 963 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 963}, {Kind: Step, Target: 965}}},                                                            // 964 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 966}}},                                                                                       // 965 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 967, Set: 4}}},                                                                             // 966 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 970, Callee: 395}}},                                                                          // 967 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 970, Callee: 8}}},                                                                            // 968 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 964}, {Kind: Step, Target: 968}}},                                                            // 969 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 972}}},                                                                                       // 970 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 973, Callee: 9}}},                                                                            // 971 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 971}, {Kind: Step, Target: 973}}},                                                            // 972 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 973 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 975, Set: 5}}},                                                                             // 974 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 976, Set: 4}}},                                                                             // 975 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 977, Callee: 395}}},                                                                          // 976 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 978, Set: 6}}},                                                                             // 977 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 979, Set: 7}}},                                                                             // 978 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 980, Callee: 165}}},                                                                          // 979 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 981, Set: 8}}},                                                                             // 980 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 982, Callee: 165}}},                                                                          // 981 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 982 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 984, Set: 9}}},                                                                             // 983 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 985, Callee: 10}}},                                                                           // 984 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 985 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 987, Set: 10}}},                                                                           // 986 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 994, Set: 11}}},                                                                           // 987 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 989, Set: 12}}},                                                                           // 988 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 994, Set: 11}}},                                                                           // 989 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 994, Set: 13}}},                                                                           // 990 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 992, Set: 14}}},                                                                           // 991 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 994, Set: 15}}},                                                                           // 992 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 986}, {Kind: Step, Target: 988}, {Kind: Step, Target: 990}, {Kind: Step, Target: 991}}},     // 993 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 994 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 996, Set: 4}}},                                                                            // 995 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 997, Set: 16}}},                                                                           // 996 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 998, Set: 9}}},                                                                            // 997 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 999, Callee: 10}}},                                                                          // 998 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 999 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1001, Set: 4}}},                                                                           // 1000 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1002, Set: 16}}},                                                                          // 1001 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1003, Set: 17}}},                                                                          // 1002 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 18}}},                                                                          // 1003 setDomainText
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 1004 setDomainText
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 1008, Set: 19}}},                                                                          // 1005 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 1009, Set: 20}}},                                                                          // 1006 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 1009, Callee: 14}}},                                                                         // 1007 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 1006}, {Kind: Step, Target: 1007}, {Kind: Step, Target: 1009}}},                             // 1008 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 1009 startDomain
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 1013, Set: 21}}},                                                                          // 1010 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 1014, Set: 22}}},                                                                          // 1011 startAt
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 1014, Callee: 15}}},                                                                         // 1012 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1011}, {Kind: Step, Target: 1012}}},                                                         // 1013 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1016}}},                                                                                     // 1014 startAt
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 1017, Callee: 16}}},                                                                         // 1015 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 1015}, {Kind: Step, Target: 1017}}},                                                         // 1016 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 1017 startAt
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 1021, Set: 18}}},                                                                          // 1018 instant
	{Rule: 15, Edges: []Edge{{Kind: Call, Target: 1021, Callee: 394}}},                                                                        // 1019 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 1018}, {Kind: Step, Target: 1019}}},                                                         // 1020 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 1021 instant
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1023, Set: 23}}},                                                                          // 1022 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1024, Set: 24}}},                                                                          // 1023 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 1025, Set: 25}}},                                                                          // 1024 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 1025 timeRate
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 1027, Set: 26}}},                                                                          // 1026 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 1027 stopDomain
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1029, Set: 27}}},                                                                          // 1028 createUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 1030, Callee: 395}}},                                                                        // 1029 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1031, Set: 6}}},                                                                           // 1030 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1032, Set: 28}}},                                                                          // 1031 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 1033, Set: 18}}},                                                                          // 1032 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 1033 createUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1035, Set: 27}}},                                                                          // 1034 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 1036, Callee: 428}}},                                                                        // 1035 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1037, Set: 16}}},                                                                          // 1036 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1038, Set: 28}}},                                                                          // 1037 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 1039, Set: 18}}},                                                                          // 1038 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 1039 alterUser
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 1042, Set: 4}}},                                                                           // 1040 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1043, Callee: 160}}},                                                                        // 1041 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1041}, {Kind: Step, Target: 1043}}},                                                         // 1042 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 1044}}},                                                                                     // 1043 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 1045, Callee: 427}}},                                                                        // 1044 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 1045 dropDomain
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 1048, Set: 27}}},                                                                          // 1046 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1049, Callee: 160}}},                                                                        // 1047 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1047}, {Kind: Step, Target: 1049}}},                                                         // 1048 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 1050}}},                                                                                     // 1049 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 1051, Callee: 428}}},                                                                        // 1050 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 1051 dropUser
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1053, Set: 29}}},                                                                          // 1052 grant
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1054, Callee: 24}}},                                                                         // 1053 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 1055, Set: 30}}},                                                                          // 1054 grant
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 1056, Callee: 428}}},                                                                        // 1055 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 1056 grant
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1058, Set: 31}}},                                                                          // 1057 revoke
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 1059, Callee: 24}}},                                                                         // 1058 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 1060, Set: 32}}},                                                                          // 1059 revoke
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 1061, Callee: 428}}},                                                                        // 1060 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 1061 revoke
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1063, Set: 33}}},                                                                          // 1062 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1067, Set: 34}}},                                                                          // 1063 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1068, Set: 35}}},                                                                          // 1064 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 1066, Set: 4}}},                                                                           // 1065 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 1068, Callee: 427}}},                                                                        // 1066 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 1064}, {Kind: Step, Target: 1065}}},                                                         // 1067 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 1068 scopedRight
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 1071, Set: 36}}},                                                                          // 1069 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 1072, Callee: 28}}},                                                                         // 1070 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 1070}, {Kind: Step, Target: 1072}}},                                                         // 1071 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 1072 showGrants
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1074, Set: 37}}},                                                                          // 1073 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1076, Callee: 395}}},                                                                        // 1074 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1077, Callee: 28}}},                                                                         // 1075 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1075}, {Kind: Step, Target: 1077}}},                                                         // 1076 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 1078}}},                                                                                     // 1077 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1079, Set: 38}}},                                                                          // 1078 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 39}}},                                                                          // 1079 createToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 1081, Callee: 165}}},                                                                        // 1080 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 1081 createToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 1084, Set: 37}}},                                                                          // 1082 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1085, Callee: 160}}},                                                                        // 1083 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1083}, {Kind: Step, Target: 1085}}},                                                         // 1084 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1086}}},                                                                                     // 1085 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1088, Callee: 429}}},                                                                        // 1086 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 1089, Callee: 28}}},                                                                         // 1087 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 1087}, {Kind: Step, Target: 1089}}},                                                         // 1088 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 1089 dropToken
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 1091, Set: 40}}},                                                                          // 1090 forUser
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 1092, Callee: 428}}},                                                                        // 1091 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 1092 forUser
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 1094, Set: 41}}},                                                                          // 1093 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1095, Callee: 395}}},                                                                        // 1094 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 1096, Callee: 30}}},                                                                         // 1095 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 1096 createSchema
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1098, Set: 42}}},                                                                          // 1097 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1103, Callee: 31}}},                                                                         // 1098 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1100, Set: 43}}},                                                                          // 1099 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 1102, Callee: 31}}},                                                                         // 1100 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1099}}},                                                                                     // 1101 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1105}}},                                                                                     // 1102 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1101}, {Kind: Step, Target: 1104}}},                                                         // 1103 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1107}}},                                                                                     // 1104 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1103}}},                                                                                     // 1105 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1108, Set: 43}}},                                                                          // 1106 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1106}, {Kind: Step, Target: 1108}}},                                                         // 1107 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 1109}}},                                                                                     // 1108 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Accept, Target: 1110, Set: 44}}},                                                                          // 1109 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 1110 fieldList
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1112, Callee: 397}}},                                                                        // 1111 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1113, Callee: 33}}},                                                                         // 1112 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Call, Target: 1114, Callee: 32}}},                                                                         // 1113 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 1114 schemaField
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1117, Set: 45}}},                                                                          // 1115 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1118, Set: 46}}},                                                                          // 1116 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1116}, {Kind: Step, Target: 1118}}},                                                         // 1117 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1125}}},                                                                                     // 1118 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1121, Set: 46}}},                                                                          // 1119 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1122, Set: 45}}},                                                                          // 1120 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1120}, {Kind: Step, Target: 1122}}},                                                         // 1121 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1125}}},                                                                                     // 1122 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1125}}},                                                                                     // 1123 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1115}, {Kind: Step, Target: 1119}, {Kind: Step, Target: 1123}}},                             // 1124 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1125 fieldModifiers
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1144, Callee: 34}}},                                                                         // 1126 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1128, Set: 47}}},                                                                          // 1127 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1129, Set: 48}}},                                                                          // 1128 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1132, Callee: 33}}},                                                                         // 1129 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1131, Set: 43}}},                                                                          // 1130 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1133, Callee: 35}}},                                                                         // 1131 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1130}}},                                                                                     // 1132 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1134}}},                                                                                     // 1133 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1132}, {Kind: Step, Target: 1135}}},                                                         // 1134 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1136}}},                                                                                     // 1135 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1137, Set: 49}}},                                                                          // 1136 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1144}}},                                                                                     // 1137 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1139, Set: 50}}},                                                                          // 1138 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 48}}},                                                                          // 1139 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Call, Target: 1141, Callee: 33}}},                                                                         // 1140 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1142, Set: 49}}},                                                                          // 1141 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1144}}},                                                                                     // 1142 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1126}, {Kind: Step, Target: 1127}, {Kind: Step, Target: 1138}}},                             // 1143 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1144 nervixType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1146, Set: 51}}},                                                                          // 1145 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1146 scalarType
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1148, Set: 25}}},                                                                          // 1147 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1148 dimension
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1150, Set: 41}}},                                                                          // 1149 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1151, Callee: 399}}},                                                                        // 1150 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1156, Callee: 37}}},                                                                         // 1151 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1153, Set: 43}}},                                                                          // 1152 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1155, Callee: 37}}},                                                                         // 1153 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1152}}},                                                                                     // 1154 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1158}}},                                                                                     // 1155 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1154}, {Kind: Step, Target: 1157}}},                                                         // 1156 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1160}}},                                                                                     // 1157 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1156}}},                                                                                     // 1158 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1161, Set: 43}}},                                                                          // 1159 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1159}, {Kind: Step, Target: 1161}}},                                                         // 1160 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1161 alterSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1163, Set: 52}}},                                                                          // 1162 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1164, Set: 53}}},                                                                          // 1163 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1185, Callee: 31}}},                                                                         // 1164 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1166, Set: 54}}},                                                                          // 1165 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1167, Set: 53}}},                                                                          // 1166 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1185, Callee: 398}}},                                                                        // 1167 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1169, Set: 55}}},                                                                          // 1168 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1170, Set: 53}}},                                                                          // 1169 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1171, Callee: 398}}},                                                                        // 1170 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1172, Set: 30}}},                                                                          // 1171 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1173, Callee: 397}}},                                                                        // 1172 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1185}}},                                                                                     // 1173 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1175, Set: 2}}},                                                                           // 1174 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1176, Set: 53}}},                                                                          // 1175 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1182, Callee: 398}}},                                                                        // 1176 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1178, Set: 16}}},                                                                          // 1177 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1179, Set: 56}}},                                                                          // 1178 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1183, Callee: 33}}},                                                                         // 1179 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1181, Set: 57}}},                                                                          // 1180 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1183, Set: 58}}},                                                                          // 1181 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1177}, {Kind: Step, Target: 1180}}},                                                         // 1182 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1185}}},                                                                                     // 1183 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1162}, {Kind: Step, Target: 1165}, {Kind: Step, Target: 1168}, {Kind: Step, Target: 1174}}}, // 1184 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1185 schemaOperation
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1223, Set: 59}}},                                                                          // 1186 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1188, Set: 60}}},                                                                          // 1187 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1189, Set: 41}}},                                                                          // 1188 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1190, Callee: 395}}},                                                                        // 1189 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1191, Callee: 39}}},                                                                         // 1190 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 42}}},                                                                          // 1191 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1197, Callee: 40}}},                                                                         // 1192 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1194, Set: 43}}},                                                                          // 1193 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1196, Callee: 40}}},                                                                         // 1194 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1193}}},                                                                                     // 1195 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1199}}},                                                                                     // 1196 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1195}, {Kind: Step, Target: 1198}}},                                                         // 1197 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1201}}},                                                                                     // 1198 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1197}}},                                                                                     // 1199 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1202, Set: 43}}},                                                                          // 1200 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1200}, {Kind: Step, Target: 1202}}},                                                         // 1201 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1203}}},                                                                                     // 1202 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1204, Set: 44}}},                                                                          // 1203 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1224}}},                                                                                     // 1204 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1206, Set: 61}}},                                                                          // 1205 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1207, Set: 41}}},                                                                          // 1206 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1208, Callee: 395}}},                                                                        // 1207 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1209, Callee: 39}}},                                                                         // 1208 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1210, Set: 42}}},                                                                          // 1209 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1215, Callee: 43}}},                                                                         // 1210 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1212, Set: 43}}},                                                                          // 1211 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Call, Target: 1214, Callee: 43}}},                                                                         // 1212 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1211}}},                                                                                     // 1213 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1217}}},                                                                                     // 1214 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1213}, {Kind: Step, Target: 1216}}},                                                         // 1215 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1219}}},                                                                                     // 1216 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1215}}},                                                                                     // 1217 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1220, Set: 43}}},                                                                          // 1218 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1218}, {Kind: Step, Target: 1220}}},                                                         // 1219 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1221}}},                                                                                     // 1220 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1222, Set: 44}}},                                                                          // 1221 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1224}}},                                                                                     // 1222 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1187}, {Kind: Step, Target: 1205}}},                                                         // 1223 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1224 createWireSchema
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1226, Set: 62}}},                                                                          // 1225 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1227, Set: 63}}},                                                                          // 1226 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1227 wireMode
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1229, Callee: 397}}},                                                                        // 1228 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1231, Callee: 42}}},                                                                         // 1229 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1232, Set: 45}}},                                                                          // 1230 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1230}, {Kind: Step, Target: 1232}}},                                                         // 1231 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1234}}},                                                                                     // 1232 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Call, Target: 1235, Callee: 41}}},                                                                         // 1233 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1233}, {Kind: Step, Target: 1235}}},                                                         // 1234 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1235 jsonField
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1241, Callee: 44}}},                                                                         // 1236 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1238, Set: 64}}},                                                                          // 1237 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1241, Set: 18}}},                                                                          // 1238 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1241, Set: 65}}},                                                                          // 1239 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1236}, {Kind: Step, Target: 1237}, {Kind: Step, Target: 1239}}},                             // 1240 fieldPlace
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1241 fieldPlace
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1243, Set: 66}}},                                                                          // 1242 jsonType
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1243 jsonType
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1245, Callee: 397}}},                                                                        // 1244 avroField
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1247, Callee: 45}}},                                                                         // 1245 avroField
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1248, Set: 45}}},                                                                          // 1246 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1246}, {Kind: Step, Target: 1248}}},                                                         // 1247 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1250}}},                                                                                     // 1248 avroField
	{Rule: 43, Edges: []Edge{{Kind: Call, Target: 1251, Callee: 44}}},                                                                         // 1249 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1249}, {Kind: Step, Target: 1251}}},                                                         // 1250 avroField
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1251 avroField
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1253, Set: 67}}},                                                                          // 1252 named
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1254, Set: 18}}},                                                                          // 1253 named
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1254 named
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1256, Set: 68}}},                                                                          // 1255 avroType
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1256 avroType
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1300, Set: 59}}},                                                                          // 1257 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 69}}},                                                                          // 1258 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1260, Set: 41}}},                                                                          // 1259 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1261, Callee: 400}}},                                                                        // 1260 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1266, Callee: 47}}},                                                                         // 1261 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1263, Set: 43}}},                                                                          // 1262 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1265, Callee: 47}}},                                                                         // 1263 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1262}}},                                                                                     // 1264 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1268}}},                                                                                     // 1265 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1264}, {Kind: Step, Target: 1267}}},                                                         // 1266 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1270}}},                                                                                     // 1267 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1266}}},                                                                                     // 1268 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1271, Set: 43}}},                                                                          // 1269 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1269}, {Kind: Step, Target: 1271}}},                                                         // 1270 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1301}}},                                                                                     // 1271 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1273, Set: 70}}},                                                                          // 1272 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1274, Set: 41}}},                                                                          // 1273 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1275, Callee: 401}}},                                                                        // 1274 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1280, Callee: 47}}},                                                                         // 1275 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1277, Set: 43}}},                                                                          // 1276 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1279, Callee: 47}}},                                                                         // 1277 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1276}}},                                                                                     // 1278 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1282}}},                                                                                     // 1279 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1278}, {Kind: Step, Target: 1281}}},                                                         // 1280 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1284}}},                                                                                     // 1281 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1280}}},                                                                                     // 1282 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1285, Set: 43}}},                                                                          // 1283 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1283}, {Kind: Step, Target: 1285}}},                                                         // 1284 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1301}}},                                                                                     // 1285 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1287, Set: 61}}},                                                                          // 1286 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 41}}},                                                                          // 1287 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1289, Callee: 402}}},                                                                        // 1288 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1294, Callee: 48}}},                                                                         // 1289 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1291, Set: 43}}},                                                                          // 1290 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1293, Callee: 48}}},                                                                         // 1291 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1290}}},                                                                                     // 1292 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1296}}},                                                                                     // 1293 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1292}, {Kind: Step, Target: 1295}}},                                                         // 1294 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1298}}},                                                                                     // 1295 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1294}}},                                                                                     // 1296 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1299, Set: 43}}},                                                                          // 1297 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1297}, {Kind: Step, Target: 1299}}},                                                         // 1298 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1301}}},                                                                                     // 1299 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1258}, {Kind: Step, Target: 1272}, {Kind: Step, Target: 1286}}},                             // 1300 alterWireSchema
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1301 alterWireSchema
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1314, Callee: 49}}},                                                                         // 1302 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1304, Set: 52}}},                                                                          // 1303 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1305, Set: 53}}},                                                                          // 1304 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1314, Callee: 40}}},                                                                         // 1305 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1307, Set: 2}}},                                                                           // 1306 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1308, Set: 53}}},                                                                          // 1307 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1309, Callee: 398}}},                                                                        // 1308 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1310, Set: 16}}},                                                                          // 1309 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1311, Set: 56}}},                                                                          // 1310 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1312, Callee: 42}}},                                                                         // 1311 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1314}}},                                                                                     // 1312 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1302}, {Kind: Step, Target: 1303}, {Kind: Step, Target: 1306}}},                             // 1313 jsonWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1314 jsonWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 49}}},                                                                         // 1315 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1317, Set: 52}}},                                                                          // 1316 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1318, Set: 53}}},                                                                          // 1317 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1327, Callee: 43}}},                                                                         // 1318 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1320, Set: 2}}},                                                                           // 1319 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1321, Set: 53}}},                                                                          // 1320 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1322, Callee: 398}}},                                                                        // 1321 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1323, Set: 16}}},                                                                          // 1322 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1324, Set: 56}}},                                                                          // 1323 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1325, Callee: 45}}},                                                                         // 1324 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1327}}},                                                                                     // 1325 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1315}, {Kind: Step, Target: 1316}, {Kind: Step, Target: 1319}}},                             // 1326 avroWireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                                                                                       // 1327 avroWireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1350, Callee: 39}}},                                                                         // 1328 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1330, Set: 54}}},                                                                          // 1329 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1331, Set: 53}}},                                                                          // 1330 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1350, Callee: 398}}},                                                                        // 1331 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1333, Set: 55}}},                                                                          // 1332 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1334, Set: 53}}},                                                                          // 1333 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1335, Callee: 398}}},                                                                        // 1334 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1336, Set: 30}}},                                                                          // 1335 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1337, Callee: 397}}},                                                                        // 1336 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1350}}},                                                                                     // 1337 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1339, Set: 2}}},                                                                           // 1338 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1340, Set: 53}}},                                                                          // 1339 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1347, Callee: 398}}},                                                                        // 1340 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1342, Set: 57}}},                                                                          // 1341 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 45}}},                                                                          // 1342 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1344, Set: 16}}},                                                                          // 1343 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1348, Callee: 44}}},                                                                         // 1344 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1346, Set: 54}}},                                                                          // 1345 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 67}}},                                                                          // 1346 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1341}, {Kind: Step, Target: 1343}, {Kind: Step, Target: 1345}}},                             // 1347 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1350}}},                                                                                     // 1348 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1328}, {Kind: Step, Target: 1329}, {Kind: Step, Target: 1332}, {Kind: Step, Target: 1338}}}, // 1349 wireOperation
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                                                                                       // 1350 wireOperation
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 71}}},                                                                          // 1351 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1353, Callee: 395}}},                                                                        // 1352 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1361, Set: 32}}},                                                                          // 1353 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1362, Callee: 51}}},                                                                         // 1354 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1362, Callee: 52}}},                                                                         // 1355 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1362, Callee: 53}}},                                                                         // 1356 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1362, Callee: 54}}},                                                                         // 1357 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1362, Callee: 55}}},                                                                         // 1358 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1362, Callee: 56}}},                                                                         // 1359 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1362, Callee: 57}}},                                                                         // 1360 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1354}, {Kind: Step, Target: 1355}, {Kind: Step, Target: 1356}, {Kind: Step, Target: 1357}, {Kind: Step, Target: 1358}, {Kind: Step, Target: 1359}, {Kind: Step, Target: 1360}}}, // 1361 createCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                                                                                      // 1362 createCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1364, Set: 59}}},                                                                          // 1363 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1365, Set: 69}}},                                                                          // 1364 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1366, Set: 41}}},                                                                          // 1365 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1367, Callee: 400}}},                                                                        // 1366 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1368, Set: 30}}},                                                                          // 1367 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1369, Set: 41}}},                                                                          // 1368 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1371, Callee: 399}}},                                                                        // 1369 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1372, Callee: 63}}},                                                                         // 1370 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1370}, {Kind: Step, Target: 1372}}},                                                         // 1371 jsonCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                                                                                      // 1372 jsonCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1374, Set: 59}}},                                                                          // 1373 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 70}}},                                                                          // 1374 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1376, Set: 41}}},                                                                          // 1375 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1377, Callee: 401}}},                                                                        // 1376 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1378, Set: 30}}},                                                                          // 1377 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1379, Set: 41}}},                                                                          // 1378 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1381, Callee: 399}}},                                                                        // 1379 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1382, Callee: 63}}},                                                                         // 1380 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1380}, {Kind: Step, Target: 1382}}},                                                         // 1381 cborCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                                                                                      // 1382 cborCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1384, Set: 59}}},                                                                          // 1383 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1385, Set: 61}}},                                                                          // 1384 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1386, Set: 41}}},                                                                          // 1385 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1387, Callee: 402}}},                                                                        // 1386 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1388, Set: 30}}},                                                                          // 1387 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1389, Set: 41}}},                                                                          // 1388 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1391, Callee: 399}}},                                                                        // 1389 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1392, Callee: 63}}},                                                                         // 1390 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1390}, {Kind: Step, Target: 1392}}},                                                         // 1391 avroCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                                                                                      // 1392 avroCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1394, Set: 72}}},                                                                          // 1393 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1395, Set: 30}}},                                                                          // 1394 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1396, Set: 41}}},                                                                          // 1395 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1397, Callee: 399}}},                                                                        // 1396 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1399, Callee: 59}}},                                                                         // 1397 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1400, Callee: 63}}},                                                                         // 1398 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1398}, {Kind: Step, Target: 1400}}},                                                         // 1399 jaqCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                                                                                      // 1400 jaqCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1402, Set: 73}}},                                                                          // 1401 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1403, Set: 74}}},                                                                          // 1402 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1404, Callee: 171}}},                                                                        // 1403 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1405, Callee: 176}}},                                                                        // 1404 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1406, Set: 75}}},                                                                          // 1405 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1407, Set: 18}}},                                                                          // 1406 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1408, Set: 30}}},                                                                          // 1407 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1409, Set: 41}}},                                                                          // 1408 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1410, Callee: 399}}},                                                                        // 1409 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1412, Callee: 59}}},                                                                         // 1410 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1413, Callee: 63}}},                                                                         // 1411 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1411}, {Kind: Step, Target: 1413}}},                                                         // 1412 protobufCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                                                                                      // 1413 protobufCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1415, Set: 76}}},                                                                          // 1414 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1416, Set: 30}}},                                                                          // 1415 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 41}}},                                                                          // 1416 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Call, Target: 1418, Callee: 399}}},                                                                        // 1417 syslogCodec
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                                                                                      // 1418 syslogCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1420, Callee: 58}}},                                                                         // 1419 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1421, Set: 30}}},                                                                          // 1420 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1422, Set: 41}}},                                                                          // 1421 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1424, Callee: 399}}},                                                                        // 1422 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Call, Target: 1425, Callee: 63}}},                                                                         // 1423 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1423}, {Kind: Step, Target: 1425}}},                                                         // 1424 textCodec
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                                                                                      // 1425 textCodec
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1429, Set: 77}}},                                                                          // 1426 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1428, Set: 78}}},                                                                          // 1427 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1430, Set: 18}}},                                                                          // 1428 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1427}, {Kind: Step, Target: 1430}}},                                                         // 1429 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1433}}},                                                                                     // 1430 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1432, Set: 79}}},                                                                          // 1431 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1434, Set: 80}}},                                                                          // 1432 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1431}, {Kind: Step, Target: 1434}}},                                                         // 1433 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1439}}},                                                                                     // 1434 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1439, Set: 17}}},                                                                          // 1435 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1439, Set: 81}}},                                                                          // 1436 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1439, Set: 82}}},                                                                          // 1437 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1426}, {Kind: Step, Target: 1435}, {Kind: Step, Target: 1436}, {Kind: Step, Target: 1437}}}, // 1438 textFormat
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                                                                                      // 1439 textFormat
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1441, Set: 6}}},                                                                           // 1440 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1442, Set: 83}}},                                                                          // 1441 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1448, Set: 84}}},                                                                          // 1442 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1445, Callee: 60}}},                                                                         // 1443 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1446, Callee: 61}}},                                                                         // 1444 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1444}, {Kind: Step, Target: 1446}}},                                                         // 1445 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1449}}},                                                                                     // 1446 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1449, Callee: 61}}},                                                                         // 1447 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1443}, {Kind: Step, Target: 1447}}},                                                         // 1448 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1451}}},                                                                                     // 1449 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1452, Callee: 62}}},                                                                         // 1450 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1450}, {Kind: Step, Target: 1452}}},                                                         // 1451 codecJaq
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                                                                                      // 1452 codecJaq
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1454, Set: 34}}},                                                                          // 1453 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 85}}},                                                                          // 1454 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1456, Set: 18}}},                                                                          // 1455 onIngestion
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                                                                                      // 1456 onIngestion
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 34}}},                                                                          // 1457 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 86}}},                                                                          // 1458 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1460, Set: 18}}},                                                                          // 1459 onEmitting
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                                                                                      // 1460 onEmitting
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1462, Set: 87}}},                                                                          // 1461 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1463, Set: 88}}},                                                                          // 1462 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1464, Callee: 163}}},                                                                        // 1463 jaqFuel
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                                                                                      // 1464 jaqFuel
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1466, Set: 89}}},                                                                          // 1465 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1471, Callee: 64}}},                                                                         // 1466 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1468, Set: 43}}},                                                                          // 1467 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1470, Callee: 64}}},                                                                         // 1468 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1467}}},                                                                                     // 1469 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1473}}},                                                                                     // 1470 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1469}, {Kind: Step, Target: 1472}}},                                                         // 1471 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1475}}},                                                                                     // 1472 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1471}}},                                                                                     // 1473 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1476, Set: 43}}},                                                                          // 1474 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1474}, {Kind: Step, Target: 1476}}},                                                         // 1475 codecEncode
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                                                                                      // 1476 codecEncode
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1478, Callee: 398}}},                                                                        // 1477 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1479, Set: 90}}},                                                                          // 1478 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1480, Callee: 65}}},                                                                         // 1479 encodeRule
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                                                                                      // 1480 encodeRule
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 91}}},                                                                          // 1481 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 92}}},                                                                          // 1482 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 93}}},                                                                          // 1483 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1488, Set: 94}}},                                                                          // 1484 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1486, Set: 95}}},                                                                          // 1485 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1488, Callee: 164}}},                                                                        // 1486 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1481}, {Kind: Step, Target: 1482}, {Kind: Step, Target: 1483}, {Kind: Step, Target: 1484}, {Kind: Step, Target: 1485}}}, // 1487 fieldEncoding
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1488 fieldEncoding
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1490, Set: 96}}},                  // 1489 createResource
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1491, Callee: 395}}},                // 1490 createResource
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1491 createResource
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1494, Set: 96}}},                  // 1492 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1495, Callee: 160}}},                // 1493 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1493}, {Kind: Step, Target: 1495}}}, // 1494 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1496}}},                             // 1495 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1497, Callee: 404}}},                // 1496 dropResource
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1497 dropResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1499, Set: 97}}},                  // 1498 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1500, Set: 96}}},                  // 1499 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1501, Callee: 404}}},                // 1500 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1502, Set: 98}}},                  // 1501 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1503, Set: 18}}},                  // 1502 uploadResource
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1503 uploadResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1505, Set: 99}}},                  // 1504 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1506, Set: 96}}},                  // 1505 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1507, Callee: 404}}},                // 1506 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1508, Set: 30}}},                  // 1507 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1518, Callee: 172}}},                // 1508 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1510, Set: 40}}},                  // 1509 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1515, Callee: 70}}},                 // 1510 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1512, Set: 43}}},                  // 1511 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1514, Callee: 70}}},                 // 1512 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1511}}},                             // 1513 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1517}}},                             // 1514 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1513}, {Kind: Step, Target: 1516}}}, // 1515 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1519}}},                             // 1516 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1515}}},                             // 1517 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1509}, {Kind: Step, Target: 1519}}}, // 1518 rebindResource
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                              // 1519 rebindResource
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1521, Set: 100}}},                 // 1520 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1538, Callee: 406}}},                // 1521 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1523, Set: 71}}},                  // 1522 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1538, Callee: 403}}},                // 1523 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1525, Set: 101}}},                 // 1524 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1526, Set: 102}}},                 // 1525 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1538, Callee: 408}}},                // 1526 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1528, Set: 103}}},                 // 1527 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1538, Callee: 419}}},                // 1528 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1530, Set: 104}}},                 // 1529 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 105}}},                 // 1530 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1538, Callee: 420}}},                // 1531 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 106}}},                 // 1532 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1534, Set: 107}}},                 // 1533 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1538, Callee: 424}}},                // 1534 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1536, Set: 108}}},                 // 1535 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1538, Callee: 405}}},                // 1536 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1520}, {Kind: Step, Target: 1522}, {Kind: Step, Target: 1524}, {Kind: Step, Target: 1527}, {Kind: Step, Target: 1529}, {Kind: Step, Target: 1532}, {Kind: Step, Target: 1535}}}, // 1537 rebindUser
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                                                          // 1538 rebindUser
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1540, Set: 100}}},                                             // 1539 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1541, Callee: 395}}},                                            // 1540 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1546, Callee: 173}}},                                            // 1541 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1543, Set: 43}}},                                              // 1542 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1545, Callee: 173}}},                                            // 1543 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1542}}},                                                         // 1544 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1548}}},                                                         // 1545 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1544}, {Kind: Step, Target: 1547}}},                             // 1546 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1550}}},                                                         // 1547 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1546}}},                                                         // 1548 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Call, Target: 1551, Callee: 72}}},                                             // 1549 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1549}, {Kind: Step, Target: 1551}}},                             // 1550 createVhost
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                                                          // 1551 createVhost
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1553, Set: 6}}},                                               // 1552 withTls
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1554, Set: 109}}},                                             // 1553 withTls
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1556, Callee: 404}}},                                            // 1554 withTls
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1557, Callee: 172}}},                                            // 1555 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1555}, {Kind: Step, Target: 1557}}},                             // 1556 withTls
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                                                          // 1557 withTls
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 110}}},                                             // 1558 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1560, Callee: 395}}},                                            // 1559 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1561, Set: 34}}},                                              // 1560 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1562, Callee: 406}}},                                            // 1561 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1563, Set: 64}}},                                              // 1562 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1564, Callee: 77}}},                                             // 1563 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1570, Set: 56}}},                                              // 1564 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1571, Set: 111}}},                                             // 1565 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1568, Set: 112}}},                                             // 1566 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1569, Callee: 76}}},                                             // 1567 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1567}, {Kind: Step, Target: 1569}}},                             // 1568 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1571}}},                                                         // 1569 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1565}, {Kind: Step, Target: 1566}}},                             // 1570 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1573}}},                                                         // 1571 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1574, Callee: 74}}},                                             // 1572 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1572}, {Kind: Step, Target: 1574}}},                             // 1573 createEndpoint
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                                                          // 1574 createEndpoint
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1591, Set: 10}}},                                              // 1575 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1586, Set: 37}}},                                              // 1576 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1578, Set: 32}}},                                              // 1577 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1583, Callee: 428}}},                                            // 1578 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1580, Set: 43}}},                                              // 1579 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1582, Callee: 428}}},                                            // 1580 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1579}}},                                                         // 1581 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1585}}},                                                         // 1582 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1581}, {Kind: Step, Target: 1584}}},                             // 1583 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1587}}},                                                         // 1584 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1583}}},                                                         // 1585 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1577}, {Kind: Step, Target: 1587}}},                             // 1586 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1592}}},                                                         // 1587 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1589, Set: 108}}},                                             // 1588 requirement
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1592, Set: 113}}},                                             // 1589 requirement
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1592, Callee: 75}}},                                             // 1590 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1576}, {Kind: Step, Target: 1588}, {Kind: Step, Target: 1590}}}, // 1591 requirement
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                                                          // 1592 requirement
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1594, Set: 114}}},                                             // 1593 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1595, Set: 80}}},                                              // 1594 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1596, Set: 18}}},                                              // 1595 signature
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1597, Set: 115}}},                                             // 1596 signature
	{Rule: 75, Edges: []Edge{{Kind: Call, Target: 1598, Callee: 169}}},                                            // 1597 signature
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                                                          // 1598 signature
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 6}}},                                               // 1599 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1601, Set: 101}}},                                             // 1600 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1602, Set: 102}}},                                             // 1601 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1603, Callee: 408}}},                                            // 1602 withSignaling
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                                                          // 1603 withSignaling
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1605, Set: 18}}},                                              // 1604 path
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                                                          // 1605 path
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1607, Set: 101}}},                                             // 1606 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1608, Set: 102}}},                                             // 1607 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1609, Callee: 395}}},                                            // 1608 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1610, Set: 116}}},                                             // 1609 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1612, Callee: 79}}},                                             // 1610 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1613, Callee: 82}}},                                             // 1611 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1611}, {Kind: Step, Target: 1613}}},                             // 1612 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1614}}},                                                         // 1613 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1615, Set: 34}}},                                              // 1614 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1618, Set: 117}}},                                             // 1615 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1617, Set: 118}}},                                             // 1616 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1619, Set: 119}}},                                             // 1617 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1616}, {Kind: Step, Target: 1619}}},                             // 1618 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1621}}},                                                         // 1619 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1622, Callee: 80}}},                                             // 1620 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1620}}},                                                         // 1621 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1623}}},                                                         // 1622 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1621}, {Kind: Step, Target: 1624}}},                             // 1623 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1625}}},                                                         // 1624 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1626, Set: 120}}},                                             // 1625 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1627, Callee: 165}}},                                            // 1626 createSignaling
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                                                          // 1627 createSignaling
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 69}}},                                              // 1628 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 121}}},                                             // 1629 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 122}}},                                             // 1630 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 123}}},                                             // 1631 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 70}}},                                              // 1632 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1646, Set: 124}}},                                             // 1633 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1635, Set: 73}}},                                              // 1634 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1636, Set: 74}}},                                              // 1635 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1637, Callee: 171}}},                                            // 1636 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1638, Callee: 176}}},                                            // 1637 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1639, Set: 125}}},                                             // 1638 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1640, Set: 75}}},                                              // 1639 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1641, Set: 18}}},                                              // 1640 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1642, Set: 126}}},                                             // 1641 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1643, Set: 75}}},                                              // 1642 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1644, Set: 18}}},                                              // 1643 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1646}}},                                                         // 1644 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1628}, {Kind: Step, Target: 1629}, {Kind: Step, Target: 1630}, {Kind: Step, Target: 1631}, {Kind: Step, Target: 1632}, {Kind: Step, Target: 1633}, {Kind: Step, Target: 1634}}}, // 1645 signalingFormat
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1646 signalingFormat
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1648, Set: 125}}},                 // 1647 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1649, Set: 83}}},                  // 1648 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1664, Callee: 83}}},                 // 1649 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1651, Set: 126}}},                 // 1650 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1652, Set: 83}}},                  // 1651 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1654, Callee: 83}}},                 // 1652 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1655, Callee: 82}}},                 // 1653 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1653}, {Kind: Step, Target: 1655}}}, // 1654 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1657}}},                             // 1655 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1658, Callee: 81}}},                 // 1656 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1656}, {Kind: Step, Target: 1658}}}, // 1657 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1661}}},                             // 1658 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1660, Set: 118}}},                 // 1659 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1662, Set: 119}}},                 // 1660 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1659}, {Kind: Step, Target: 1662}}}, // 1661 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1664}}},                             // 1662 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1647}, {Kind: Step, Target: 1650}}}, // 1663 signalingStep
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1664 signalingStep
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1666, Set: 127}}},                 // 1665 capture
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1667, Set: 18}}},                  // 1666 capture
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1667 capture
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1669, Set: 128}}},                 // 1668 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 83}}},                  // 1669 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1671, Callee: 83}}},                 // 1670 failJaq
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1671 failJaq
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1677, Set: 18}}},                  // 1672 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 43}}},                  // 1673 programs
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1676, Set: 18}}},                  // 1674 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1673}}},                             // 1675 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1679}}},                             // 1676 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1675}, {Kind: Step, Target: 1678}}}, // 1677 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1678 programs
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1677}}},                             // 1679 programs
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 129}}},                 // 1680 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1685, Callee: 395}}},                // 1681 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1683, Set: 41}}},                  // 1682 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1686, Callee: 399}}},                // 1683 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1686, Callee: 30}}},                 // 1684 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1682}, {Kind: Step, Target: 1684}}}, // 1685 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1687}}},                             // 1686 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1688, Set: 130}}},                 // 1687 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1690, Callee: 165}}},                // 1688 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1691, Callee: 85}}},                 // 1689 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1689}, {Kind: Step, Target: 1691}}}, // 1690 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1693}}},                             // 1691 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1694, Callee: 86}}},                 // 1692 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1692}, {Kind: Step, Target: 1694}}}, // 1693 createBranch
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1694 createBranch
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1696, Set: 131}}},                 // 1695 partitions
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1697, Callee: 163}}},                // 1696 partitions
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1697 partitions
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1699, Set: 87}}},                  // 1698 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1700, Set: 132}}},                 // 1699 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1701, Callee: 163}}},                // 1700 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1702, Set: 133}}},                 // 1701 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1703, Set: 134}}},                 // 1702 branchLimit
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1703 branchLimit
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1705, Set: 129}}},                 // 1704 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1706, Callee: 409}}},                // 1705 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1707, Callee: 88}}},                 // 1706 alterBranch
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1707 alterBranch
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1709, Set: 16}}},                  // 1708 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1710, Callee: 85}}},                 // 1709 branchOperation
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1710 branchOperation
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1712, Set: 135}}},                 // 1711 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1716, Callee: 396}}},                // 1712 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1714, Set: 41}}},                  // 1713 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1717, Callee: 399}}},                // 1714 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1717, Callee: 30}}},                 // 1715 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1713}, {Kind: Step, Target: 1715}}}, // 1716 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1719}}},                             // 1717 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1720, Callee: 184}}},                // 1718 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1718}, {Kind: Step, Target: 1720}}}, // 1719 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1723}}},                             // 1720 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1722, Set: 136}}},                 // 1721 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1724, Callee: 163}}},                // 1722 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1721}, {Kind: Step, Target: 1724}}}, // 1723 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1726}}},                             // 1724 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1727, Callee: 90}}},                 // 1725 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1725}, {Kind: Step, Target: 1727}}}, // 1726 createRelay
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1727 createRelay
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1729, Set: 6}}},                   // 1728 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1730, Set: 137}}},                 // 1729 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1731, Set: 138}}},                 // 1730 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1732, Set: 139}}},                 // 1731 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1733, Set: 140}}},                 // 1732 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 141}}},                 // 1733 materializedState
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1734 materializedState
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1736, Set: 135}}},                 // 1735 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1737, Callee: 410}}},                // 1736 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1742, Callee: 92}}},                 // 1737 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1739, Set: 43}}},                  // 1738 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1741, Callee: 92}}},                 // 1739 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1738}}},                             // 1740 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1744}}},                             // 1741 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1740}, {Kind: Step, Target: 1743}}}, // 1742 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1743 alterRelay
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1742}}},                             // 1744 alterRelay
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1746, Set: 16}}},                  // 1745 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1747, Set: 136}}},                 // 1746 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1763, Callee: 163}}},                // 1747 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 16}}},                  // 1748 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1750, Set: 41}}},                  // 1749 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1763, Callee: 399}}},                // 1750 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1752, Set: 16}}},                  // 1751 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1763, Callee: 184}}},                // 1752 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1754, Set: 16}}},                  // 1753 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1755, Set: 137}}},                 // 1754 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1756, Set: 138}}},                 // 1755 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1757, Set: 139}}},                 // 1756 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1758, Set: 140}}},                 // 1757 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1763, Set: 141}}},                 // 1758 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1760, Set: 54}}},                  // 1759 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1761, Set: 137}}},                 // 1760 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1763, Set: 138}}},                 // 1761 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1745}, {Kind: Step, Target: 1748}, {Kind: Step, Target: 1751}, {Kind: Step, Target: 1753}, {Kind: Step, Target: 1759}}}, // 1762 relayOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1763 relayOperation
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1765, Set: 108}}},                 // 1764 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1766, Callee: 395}}},                // 1765 createClient
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1767, Set: 56}}},                  // 1766 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1769, Callee: 94}}},                 // 1767 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1770, Callee: 95}}},                 // 1768 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1768}, {Kind: Step, Target: 1770}}}, // 1769 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1771}}},                             // 1770 createClient
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1772, Callee: 176}}},                // 1771 createClient
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1772 createClient
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 142}}},                 // 1773 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 143}}},                 // 1774 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 144}}},                 // 1775 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 111}}},                 // 1776 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 145}}},                 // 1777 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 146}}},                 // 1778 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 147}}},                 // 1779 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 148}}},                 // 1780 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 149}}},                 // 1781 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 150}}},                 // 1782 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 151}}},                 // 1783 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 152}}},                 // 1784 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 153}}},                 // 1785 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 154}}},                 // 1786 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 155}}},                 // 1787 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 156}}},                 // 1788 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 157}}},                 // 1789 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 158}}},                 // 1790 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 159}}},                 // 1791 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 76}}},                  // 1792 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1799, Set: 160}}},                 // 1793 clientType
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1796, Set: 112}}},                 // 1794 clientType
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1797, Callee: 76}}},                 // 1795 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1795}, {Kind: Step, Target: 1797}}}, // 1796 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1799}}},                             // 1797 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1773}, {Kind: Step, Target: 1774}, {Kind: Step, Target: 1775}, {Kind: Step, Target: 1776}, {Kind: Step, Target: 1777}, {Kind: Step, Target: 1778}, {Kind: Step, Target: 1779}, {Kind: Step, Target: 1780}, {Kind: Step, Target: 1781}, {Kind: Step, Target: 1782}, {Kind: Step, Target: 1783}, {Kind: Step, Target: 1784}, {Kind: Step, Target: 1785}, {Kind: Step, Target: 1786}, {Kind: Step, Target: 1787}, {Kind: Step, Target: 1788}, {Kind: Step, Target: 1789}, {Kind: Step, Target: 1790}, {Kind: Step, Target: 1791}, {Kind: Step, Target: 1792}, {Kind: Step, Target: 1793}, {Kind: Step, Target: 1794}}}, // 1798 clientType
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1799 clientType
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1801, Set: 161}}},                 // 1800 mount
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1803, Callee: 404}}},                // 1801 mount
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1804, Callee: 172}}},                // 1802 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1802}, {Kind: Step, Target: 1804}}}, // 1803 mount
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1804 mount
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1806, Set: 9}}},                   // 1805 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1807, Callee: 395}}},                // 1806 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1808, Set: 32}}},                  // 1807 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1809, Callee: 97}}},                 // 1808 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1810, Set: 30}}},                  // 1809 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1811, Callee: 98}}},                 // 1810 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1814, Callee: 10}}},                 // 1811 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1813, Set: 162}}},                 // 1812 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1815, Callee: 163}}},                // 1813 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1812}, {Kind: Step, Target: 1815}}}, // 1814 createPlacement
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1815 createPlacement
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1821, Callee: 426}}},                // 1816 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1818, Set: 43}}},                  // 1817 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Call, Target: 1820, Callee: 426}}},                // 1818 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1817}}},                             // 1819 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1823}}},                             // 1820 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1819}, {Kind: Step, Target: 1822}}}, // 1821 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1822 nodeMembers
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1821}}},                             // 1823 nodeMembers
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1829, Callee: 426}}},                // 1824 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1826, Set: 43}}},                  // 1825 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1828, Callee: 426}}},                // 1826 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1825}}},                             // 1827 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1831}}},                             // 1828 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1827}, {Kind: Step, Target: 1830}}}, // 1829 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1830 nodeTargets
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1829}}},                             // 1831 nodeTargets
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1833, Set: 9}}},                   // 1832 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1834, Callee: 423}}},                // 1833 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1839, Callee: 100}}},                // 1834 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1836, Set: 43}}},                  // 1835 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1838, Callee: 100}}},                // 1836 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1835}}},                             // 1837 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1841}}},                             // 1838 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1837}, {Kind: Step, Target: 1840}}}, // 1839 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                              // 1840 alterPlacement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1839}}},                             // 1841 alterPlacement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1843, Set: 16}}},                 // 1842 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1844, Set: 163}}},                // 1843 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1860, Callee: 10}}},                // 1844 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1846, Set: 16}}},                 // 1845 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1847, Set: 162}}},                // 1846 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1860, Callee: 163}}},               // 1847 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1849, Set: 54}}},                 // 1848 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1860, Set: 162}}},                // 1849 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1851, Set: 16}}},                 // 1850 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1852, Set: 32}}},                 // 1851 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1853, Callee: 97}}},                // 1852 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1854, Set: 30}}},                 // 1853 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1855, Callee: 98}}},                // 1854 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1860}}},                            // 1855 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1857, Set: 55}}},                 // 1856 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1858, Set: 30}}},                 // 1857 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1860, Callee: 395}}},               // 1858 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1842}, {Kind: Step, Target: 1845}, {Kind: Step, Target: 1848}, {Kind: Step, Target: 1850}, {Kind: Step, Target: 1856}}}, // 1859 placementOperation
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},                              // 1860 placementOperation
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1862, Set: 106}}},                 // 1861 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1863, Set: 107}}},                 // 1862 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1864, Callee: 395}}},                // 1863 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1865, Set: 164}}},                 // 1864 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1866, Callee: 398}}},                // 1865 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1867, Set: 32}}},                  // 1866 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1868, Callee: 171}}},                // 1867 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1869, Set: 64}}},                  // 1868 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1870, Set: 18}}},                  // 1869 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1871, Callee: 286}}},                // 1870 createHashMap
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1871 createHashMap
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1873, Set: 165}}},                 // 1872 lookup
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1874, Callee: 424}}},                // 1873 lookup
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1875, Set: 164}}},                 // 1874 lookup
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1876, Callee: 170}}},                // 1875 lookup
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1876 lookup
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1878, Set: 166}}},                 // 1877 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1879, Callee: 395}}},                // 1878 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1880, Set: 167}}},                 // 1879 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1881, Set: 42}}},                  // 1880 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1886, Callee: 104}}},                // 1881 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1883, Set: 43}}},                  // 1882 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1885, Callee: 104}}},                // 1883 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1882}}},                             // 1884 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1888}}},                             // 1885 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1884}, {Kind: Step, Target: 1887}}}, // 1886 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1889}}},                             // 1887 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1886}}},                             // 1888 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1890, Set: 44}}},                  // 1889 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1891, Set: 168}}},                 // 1890 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1893, Callee: 33}}},                 // 1891 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1894, Set: 45}}},                  // 1892 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1892}, {Kind: Step, Target: 1894}}}, // 1893 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1896}}},                             // 1894 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1897, Set: 169}}},                 // 1895 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1895}, {Kind: Step, Target: 1897}}}, // 1896 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1898}}},                             // 1897 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1899, Set: 90}}},                  // 1898 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1900, Callee: 139}}},                // 1899 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1928}}},                             // 1900 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1902, Set: 166}}},                 // 1901 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1903, Callee: 395}}},                // 1902 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1904, Set: 6}}},                   // 1903 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1905, Set: 170}}},                 // 1904 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1906, Set: 167}}},                 // 1905 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1907, Set: 42}}},                  // 1906 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1912, Callee: 104}}},                // 1907 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1909, Set: 43}}},                  // 1908 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1911, Callee: 104}}},                // 1909 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1908}}},                             // 1910 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1914}}},                             // 1911 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1910}, {Kind: Step, Target: 1913}}}, // 1912 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1915}}},                             // 1913 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1912}}},                             // 1914 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1916, Set: 44}}},                  // 1915 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1917, Set: 168}}},                 // 1916 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1919, Callee: 33}}},                 // 1917 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1920, Set: 45}}},                  // 1918 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1918}, {Kind: Step, Target: 1920}}}, // 1919 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1922}}},                             // 1920 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1923, Set: 169}}},                 // 1921 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1921}, {Kind: Step, Target: 1923}}}, // 1922 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1924}}},                             // 1923 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1925, Set: 171}}},                 // 1924 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1926, Set: 18}}},                  // 1925 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1928}}},                             // 1926 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1877}, {Kind: Step, Target: 1901}}}, // 1927 createUdf
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1928 createUdf
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1930, Callee: 395}}},                // 1929 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 1932, Callee: 33}}},                 // 1930 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 1933, Set: 45}}},                  // 1931 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1931}, {Kind: Step, Target: 1933}}}, // 1932 udfArgument
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 1933 udfArgument
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1935, Set: 172}}},                 // 1934 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1936, Callee: 395}}},                // 1935 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1937, Set: 30}}},                  // 1936 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1939, Callee: 410}}},                // 1937 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 1940, Set: 173}}},                 // 1938 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1938}, {Kind: Step, Target: 1940}}}, // 1939 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1942}}},                             // 1940 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1943, Callee: 106}}},                // 1941 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1941}, {Kind: Step, Target: 1943}}}, // 1942 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1945}}},                             // 1943 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 1946, Callee: 183}}},                // 1944 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 1944}, {Kind: Step, Target: 1946}}}, // 1945 createSubscription
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 1946 createSubscription
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1948, Set: 174}}},                 // 1947 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1949, Set: 175}}},                 // 1948 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1950, Set: 24}}},                  // 1949 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 25}}},                  // 1950 sampleRate
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 1951 sampleRate
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1953, Set: 176}}},                 // 1952 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 1954, Set: 172}}},                 // 1953 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 1955, Callee: 430}}},                // 1954 deleteSubscription
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 1955 deleteSubscription
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 1958, Set: 54}}},                  // 1956 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1959, Callee: 160}}},                // 1957 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1957}, {Kind: Step, Target: 1959}}}, // 1958 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1966}}},                             // 1959 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 122}}},                // 1960 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 109}}},                // 1961 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 21}}},                 // 1962 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 27}}},                 // 1963 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 20}}},                 // 1964 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 1967, Callee: 67}}},                 // 1965 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 1960}, {Kind: Step, Target: 1961}, {Kind: Step, Target: 1962}, {Kind: Step, Target: 1963}, {Kind: Step, Target: 1964}, {Kind: Step, Target: 1965}}}, // 1966 dropStatement
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 1967 dropStatement
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1970, Set: 41}}},                  // 1968 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1971, Callee: 160}}},                // 1969 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1969}, {Kind: Step, Target: 1971}}}, // 1970 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1972}}},                             // 1971 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 399}}},                // 1972 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1974, Set: 59}}},                  // 1973 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1975, Set: 69}}},                  // 1974 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1977, Set: 41}}},                  // 1975 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1978, Callee: 160}}},                // 1976 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1976}, {Kind: Step, Target: 1978}}}, // 1977 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1979}}},                             // 1978 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 400}}},                // 1979 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1981, Set: 59}}},                  // 1980 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1982, Set: 70}}},                  // 1981 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1984, Set: 41}}},                  // 1982 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1985, Callee: 160}}},                // 1983 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1983}, {Kind: Step, Target: 1985}}}, // 1984 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1986}}},                             // 1985 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 401}}},                // 1986 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1988, Set: 59}}},                  // 1987 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1989, Set: 61}}},                  // 1988 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1991, Set: 41}}},                  // 1989 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1992, Callee: 160}}},                // 1990 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1990}, {Kind: Step, Target: 1992}}}, // 1991 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1993}}},                             // 1992 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 402}}},                // 1993 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 1996, Set: 71}}},                  // 1994 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 1997, Callee: 160}}},                // 1995 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1995}, {Kind: Step, Target: 1997}}}, // 1996 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1998}}},                             // 1997 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 403}}},                // 1998 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2001, Set: 108}}},                 // 1999 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2002, Callee: 160}}},                // 2000 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2000}, {Kind: Step, Target: 2002}}}, // 2001 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2003}}},                             // 2002 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 405}}},                // 2003 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2006, Set: 100}}},                 // 2004 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2007, Callee: 160}}},                // 2005 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2005}, {Kind: Step, Target: 2007}}}, // 2006 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2008}}},                             // 2007 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 406}}},                // 2008 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2011, Set: 110}}},                 // 2009 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2012, Callee: 160}}},                // 2010 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2010}, {Kind: Step, Target: 2012}}}, // 2011 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2013}}},                             // 2012 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 407}}},                // 2013 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2016, Set: 129}}},                 // 2014 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2017, Callee: 160}}},                // 2015 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2015}, {Kind: Step, Target: 2017}}}, // 2016 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2018}}},                             // 2017 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 409}}},                // 2018 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2021, Set: 135}}},                 // 2019 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2022, Callee: 160}}},                // 2020 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2020}, {Kind: Step, Target: 2022}}}, // 2021 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2023}}},                             // 2022 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 410}}},                // 2023 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2026, Callee: 334}}},                // 2024 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2024}, {Kind: Step, Target: 2026}}}, // 2025 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2027}}},                             // 2026 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2029, Set: 177}}},                 // 2027 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2030, Callee: 160}}},                // 2028 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2028}, {Kind: Step, Target: 2030}}}, // 2029 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2031}}},                             // 2030 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 411}}},                // 2031 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2034, Set: 178}}},                 // 2032 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2035, Callee: 160}}},                // 2033 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2033}, {Kind: Step, Target: 2035}}}, // 2034 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2036}}},                             // 2035 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 413}}},                // 2036 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2039, Set: 179}}},                 // 2037 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2040, Callee: 160}}},                // 2038 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2038}, {Kind: Step, Target: 2040}}}, // 2039 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2041}}},                             // 2040 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 414}}},                // 2041 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2043, Set: 180}}},                 // 2042 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2045, Set: 105}}},                 // 2043 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2046, Callee: 160}}},                // 2044 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2044}, {Kind: Step, Target: 2046}}}, // 2045 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2047}}},                             // 2046 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 416}}},                // 2047 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 181}}},                 // 2048 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2051, Callee: 160}}},                // 2049 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2049}, {Kind: Step, Target: 2051}}}, // 2050 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2052}}},                             // 2051 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 422}}},                // 2052 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2054, Set: 101}}},                 // 2053 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2056, Set: 102}}},                 // 2054 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2057, Callee: 160}}},                // 2055 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2055}, {Kind: Step, Target: 2057}}}, // 2056 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2058}}},                             // 2057 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 408}}},                // 2058 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2061, Set: 182}}},                 // 2059 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2062, Callee: 160}}},                // 2060 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2060}, {Kind: Step, Target: 2062}}}, // 2061 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2063}}},                             // 2062 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 412}}},                // 2063 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2066, Set: 183}}},                 // 2064 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2067, Callee: 160}}},                // 2065 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2065}, {Kind: Step, Target: 2067}}}, // 2066 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2068}}},                             // 2067 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 415}}},                // 2068 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 184}}},                 // 2069 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2072, Callee: 160}}},                // 2070 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2070}, {Kind: Step, Target: 2072}}}, // 2071 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2073}}},                             // 2072 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 417}}},                // 2073 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2076, Set: 185}}},                 // 2074 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2077, Callee: 160}}},                // 2075 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2075}, {Kind: Step, Target: 2077}}}, // 2076 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2078}}},                             // 2077 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 418}}},                // 2078 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2081, Set: 103}}},                 // 2079 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2082, Callee: 160}}},                // 2080 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2080}, {Kind: Step, Target: 2082}}}, // 2081 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2083}}},                             // 2082 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 419}}},                // 2083 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2085, Set: 104}}},                 // 2084 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2087, Set: 105}}},                 // 2085 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2088, Callee: 160}}},                // 2086 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2086}, {Kind: Step, Target: 2088}}}, // 2087 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2089}}},                             // 2088 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 420}}},                // 2089 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2092, Set: 186}}},                 // 2090 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2093, Callee: 160}}},                // 2091 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2091}, {Kind: Step, Target: 2093}}}, // 2092 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2094}}},                             // 2093 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 421}}},                // 2094 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2097, Set: 9}}},                   // 2095 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2098, Callee: 160}}},                // 2096 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2096}, {Kind: Step, Target: 2098}}}, // 2097 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2099}}},                             // 2098 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 423}}},                // 2099 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2101, Set: 106}}},                 // 2100 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2103, Set: 107}}},                 // 2101 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2104, Callee: 160}}},                // 2102 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2102}, {Kind: Step, Target: 2104}}}, // 2103 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2105}}},                             // 2104 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 424}}},                // 2105 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2108, Set: 166}}},                 // 2106 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2109, Callee: 160}}},                // 2107 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2107}, {Kind: Step, Target: 2109}}}, // 2108 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2110}}},                             // 2109 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Call, Target: 2112, Callee: 425}}},                // 2110 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 1968}, {Kind: Step, Target: 1973}, {Kind: Step, Target: 1980}, {Kind: Step, Target: 1987}, {Kind: Step, Target: 1994}, {Kind: Step, Target: 1999}, {Kind: Step, Target: 2004}, {Kind: Step, Target: 2009}, {Kind: Step, Target: 2014}, {Kind: Step, Target: 2019}, {Kind: Step, Target: 2025}, {Kind: Step, Target: 2032}, {Kind: Step, Target: 2037}, {Kind: Step, Target: 2042}, {Kind: Step, Target: 2048}, {Kind: Step, Target: 2053}, {Kind: Step, Target: 2059}, {Kind: Step, Target: 2064}, {Kind: Step, Target: 2069}, {Kind: Step, Target: 2074}, {Kind: Step, Target: 2079}, {Kind: Step, Target: 2084}, {Kind: Step, Target: 2090}, {Kind: Step, Target: 2095}, {Kind: Step, Target: 2100}, {Kind: Step, Target: 2106}}}, // 2111 droppedModel
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2112 droppedModel
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2150, Set: 187}}},                 // 2113 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2115, Set: 1}}},                   // 2114 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2151, Callee: 112}}},                // 2115 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2151, Callee: 111}}},                // 2116 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 188}}},                 // 2117 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2120, Set: 189}}},                 // 2118 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2121, Callee: 118}}},                // 2119 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2119}, {Kind: Step, Target: 2121}}}, // 2120 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2151}}},                             // 2121 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2124, Set: 190}}},                 // 2122 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2125, Callee: 118}}},                // 2123 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2123}, {Kind: Step, Target: 2125}}}, // 2124 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2151}}},                             // 2125 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2128, Set: 191}}},                 // 2126 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2129, Callee: 118}}},                // 2127 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2127}, {Kind: Step, Target: 2129}}}, // 2128 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2151}}},                             // 2129 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2132, Set: 17}}},                  // 2130 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2133, Callee: 118}}},                // 2131 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2131}, {Kind: Step, Target: 2133}}}, // 2132 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2151}}},                             // 2133 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2135, Set: 35}}},                  // 2134 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2137, Set: 192}}},                 // 2135 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2138, Callee: 118}}},                // 2136 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2136}, {Kind: Step, Target: 2138}}}, // 2137 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2151}}},                             // 2138 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 193}}},                 // 2139 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 194}}},                 // 2140 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 195}}},                 // 2141 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 196}}},                 // 2142 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2151, Set: 197}}},                 // 2143 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2151, Callee: 25}}},                 // 2144 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2146, Set: 135}}},                 // 2145 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 410}}},                // 2146 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2148, Set: 137}}},                 // 2147 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2149, Set: 138}}},                 // 2148 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2151}}},                             // 2149 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2114}, {Kind: Step, Target: 2116}, {Kind: Step, Target: 2117}, {Kind: Step, Target: 2118}, {Kind: Step, Target: 2122}, {Kind: Step, Target: 2126}, {Kind: Step, Target: 2130}, {Kind: Step, Target: 2134}, {Kind: Step, Target: 2139}, {Kind: Step, Target: 2140}, {Kind: Step, Target: 2141}, {Kind: Step, Target: 2142}, {Kind: Step, Target: 2143}, {Kind: Step, Target: 2144}, {Kind: Step, Target: 2145}}}, // 2150 showStatement
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2151 showStatement
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 1}}},                   // 2152 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 4}}},                   // 2153 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2156, Callee: 427}}},                // 2154 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2154}, {Kind: Step, Target: 2156}}}, // 2155 showCreateDomain
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2156 showCreateDomain
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2158, Set: 41}}},                  // 2157 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 399}}},                // 2158 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2160, Set: 59}}},                  // 2159 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 69}}},                  // 2160 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2162, Set: 41}}},                  // 2161 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 400}}},                // 2162 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2164, Set: 59}}},                  // 2163 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 70}}},                  // 2164 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2166, Set: 41}}},                  // 2165 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 401}}},                // 2166 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2168, Set: 59}}},                  // 2167 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 61}}},                  // 2168 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2170, Set: 41}}},                  // 2169 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 402}}},                // 2170 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 71}}},                  // 2171 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 403}}},                // 2172 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2174, Set: 108}}},                 // 2173 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 405}}},                // 2174 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2176, Set: 100}}},                 // 2175 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 406}}},                // 2176 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2178, Set: 110}}},                 // 2177 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 407}}},                // 2178 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2180, Set: 129}}},                 // 2179 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 409}}},                // 2180 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2182, Set: 135}}},                 // 2181 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 410}}},                // 2182 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2185, Callee: 334}}},                // 2183 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2183}, {Kind: Step, Target: 2185}}}, // 2184 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2186}}},                             // 2185 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2187, Set: 177}}},                 // 2186 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 411}}},                // 2187 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2189, Set: 178}}},                 // 2188 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 413}}},                // 2189 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2191, Set: 179}}},                 // 2190 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 414}}},                // 2191 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2193, Set: 180}}},                 // 2192 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2194, Set: 105}}},                 // 2193 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 416}}},                // 2194 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2196, Set: 181}}},                 // 2195 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 422}}},                // 2196 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2198, Set: 101}}},                 // 2197 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2199, Set: 102}}},                 // 2198 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 408}}},                // 2199 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2201, Set: 182}}},                 // 2200 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 412}}},                // 2201 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2203, Set: 183}}},                 // 2202 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 415}}},                // 2203 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 184}}},                 // 2204 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 417}}},                // 2205 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2207, Set: 185}}},                 // 2206 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 418}}},                // 2207 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2209, Set: 103}}},                 // 2208 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 419}}},                // 2209 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2211, Set: 104}}},                 // 2210 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2212, Set: 105}}},                 // 2211 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 420}}},                // 2212 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2214, Set: 186}}},                 // 2213 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 421}}},                // 2214 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2216, Set: 9}}},                   // 2215 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 423}}},                // 2216 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2218, Set: 106}}},                 // 2217 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2219, Set: 107}}},                 // 2218 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 424}}},                // 2219 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2221, Set: 166}}},                 // 2220 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2223, Callee: 425}}},                // 2221 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2157}, {Kind: Step, Target: 2159}, {Kind: Step, Target: 2163}, {Kind: Step, Target: 2167}, {Kind: Step, Target: 2171}, {Kind: Step, Target: 2173}, {Kind: Step, Target: 2175}, {Kind: Step, Target: 2177}, {Kind: Step, Target: 2179}, {Kind: Step, Target: 2181}, {Kind: Step, Target: 2184}, {Kind: Step, Target: 2188}, {Kind: Step, Target: 2190}, {Kind: Step, Target: 2192}, {Kind: Step, Target: 2195}, {Kind: Step, Target: 2197}, {Kind: Step, Target: 2200}, {Kind: Step, Target: 2202}, {Kind: Step, Target: 2204}, {Kind: Step, Target: 2206}, {Kind: Step, Target: 2208}, {Kind: Step, Target: 2210}, {Kind: Step, Target: 2213}, {Kind: Step, Target: 2215}, {Kind: Step, Target: 2217}, {Kind: Step, Target: 2220}}}, // 2222 modelRef
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2223 modelRef
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2253, Set: 198}}},                 // 2224 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2254, Set: 4}}},                   // 2225 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2227, Set: 135}}},                 // 2226 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2229, Callee: 410}}},                // 2227 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2230, Callee: 115}}},                // 2228 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2228}, {Kind: Step, Target: 2230}}}, // 2229 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2254}}},                             // 2230 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 114}}},                // 2231 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2233, Set: 104}}},                 // 2232 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2234, Set: 105}}},                 // 2233 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2236, Callee: 420}}},                // 2234 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2237, Callee: 118}}},                // 2235 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2235}, {Kind: Step, Target: 2237}}}, // 2236 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2254}}},                             // 2237 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2239, Set: 96}}},                  // 2238 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 404}}},                // 2239 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 98}}},                  // 2240 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2243, Callee: 163}}},                // 2241 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2240}, {Kind: Step, Target: 2243}}}, // 2242 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2254}}},                             // 2243 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 117}}},                // 2244 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2246, Set: 199}}},                 // 2245 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 125}}},                // 2246 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2254, Callee: 123}}},                // 2247 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2249, Set: 200}}},                 // 2248 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2251, Set: 18}}},                  // 2249 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 118}}},                // 2250 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2250}, {Kind: Step, Target: 2252}}}, // 2251 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2254}}},                             // 2252 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2225}, {Kind: Step, Target: 2226}, {Kind: Step, Target: 2231}, {Kind: Step, Target: 2232}, {Kind: Step, Target: 2238}, {Kind: Step, Target: 2244}, {Kind: Step, Target: 2245}, {Kind: Step, Target: 2247}, {Kind: Step, Target: 2248}}}, // 2253 describeStatement
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2254 describeStatement
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2257, Callee: 334}}},                // 2255 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2255}, {Kind: Step, Target: 2257}}}, // 2256 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2258}}},                             // 2257 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2259, Set: 177}}},                 // 2258 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 411}}},                // 2259 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2261, Set: 182}}},                 // 2260 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 412}}},                // 2261 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2263, Set: 110}}},                 // 2262 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 407}}},                // 2263 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2265, Set: 178}}},                 // 2264 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 413}}},                // 2265 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2267, Set: 179}}},                 // 2266 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 414}}},                // 2267 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2269, Set: 183}}},                 // 2268 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 415}}},                // 2269 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2271, Set: 184}}},                 // 2270 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 417}}},                // 2271 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2273, Set: 185}}},                 // 2272 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 418}}},                // 2273 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2275, Set: 181}}},                 // 2274 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 422}}},                // 2275 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2277, Set: 180}}},                 // 2276 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2278, Set: 105}}},                 // 2277 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 416}}},                // 2278 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2280, Set: 106}}},                 // 2279 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2281, Set: 107}}},                 // 2280 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 424}}},                // 2281 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2283, Set: 9}}},                   // 2282 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 423}}},                // 2283 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2285, Set: 166}}},                 // 2284 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2287, Callee: 425}}},                // 2285 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2256}, {Kind: Step, Target: 2260}, {Kind: Step, Target: 2262}, {Kind: Step, Target: 2264}, {Kind: Step, Target: 2266}, {Kind: Step, Target: 2268}, {Kind: Step, Target: 2270}, {Kind: Step, Target: 2272}, {Kind: Step, Target: 2274}, {Kind: Step, Target: 2276}, {Kind: Step, Target: 2279}, {Kind: Step, Target: 2282}, {Kind: Step, Target: 2284}}}, // 2286 describedModel
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2287 describedModel
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2289, Set: 201}}},                 // 2288 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2298, Set: 42}}},                  // 2289 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2295, Callee: 116}}},                // 2290 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2292, Set: 43}}},                  // 2291 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2294, Callee: 116}}},                // 2292 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2291}}},                             // 2293 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2297}}},                             // 2294 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2293}, {Kind: Step, Target: 2296}}}, // 2295 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2299}}},                             // 2296 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2295}}},                             // 2297 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2290}, {Kind: Step, Target: 2299}}}, // 2298 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2300}}},                             // 2299 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2301, Set: 44}}},                  // 2300 branchBindings
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2301 branchBindings
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2303, Callee: 398}}},                // 2302 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2304, Set: 202}}},                 // 2303 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2305, Callee: 170}}},                // 2304 branchBinding
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2305 branchBinding
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2308, Set: 203}}},                 // 2306 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2309, Set: 18}}},                  // 2307 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2307}, {Kind: Step, Target: 2309}}}, // 2308 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2312}}},                             // 2309 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2311, Set: 204}}},                 // 2310 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2313, Callee: 163}}},                // 2311 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2310}, {Kind: Step, Target: 2313}}}, // 2312 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2315}}},                             // 2313 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2316, Callee: 118}}},                // 2314 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2314}, {Kind: Step, Target: 2316}}}, // 2315 describeTransaction
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2316 describeTransaction
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2318, Set: 116}}},                 // 2317 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2319, Set: 205}}},                 // 2318 formatSelector
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2319 formatSelector
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2321, Set: 206}}},                 // 2320 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 207}}},                 // 2321 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2323, Callee: 431}}},                // 2322 cordonNode
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                              // 2323 cordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2325, Set: 208}}},                 // 2324 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2326, Set: 207}}},                 // 2325 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2327, Callee: 431}}},                // 2326 uncordonNode
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                              // 2327 uncordonNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2329, Set: 209}}},                 // 2328 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2330, Set: 207}}},                 // 2329 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Call, Target: 2331, Callee: 431}}},                // 2330 drainNode
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                              // 2331 drainNode
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2334, Set: 207}}},                 // 2332 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2335, Callee: 160}}},                // 2333 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2333}, {Kind: Step, Target: 2335}}}, // 2334 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2336}}},                             // 2335 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Call, Target: 2337, Callee: 431}}},                // 2336 dropNode
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                              // 2337 dropNode
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2341, Set: 210}}},                 // 2338 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2340, Set: 4}}},                   // 2339 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Call, Target: 2342, Callee: 427}}},                // 2340 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2339}, {Kind: Step, Target: 2342}}}, // 2341 rebalance
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                              // 2342 rebalance
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2344, Set: 211}}},                 // 2343 relocate
	{Rule: 124, Edges: []Edge{{Kind: Call, Target: 2345, Callee: 125}}},                // 2344 relocate
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                              // 2345 relocate
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2351, Callee: 126}}},                // 2346 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2348, Set: 43}}},                  // 2347 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2350, Callee: 126}}},                // 2348 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2347}}},                             // 2349 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2353}}},                             // 2350 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2349}, {Kind: Step, Target: 2352}}}, // 2351 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2360}}},                             // 2352 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2351}}},                             // 2353 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2355, Set: 32}}},                  // 2354 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2356, Callee: 127}}},                // 2355 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2357, Set: 30}}},                  // 2356 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2358, Callee: 127}}},                // 2357 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2360}}},                             // 2358 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2346}, {Kind: Step, Target: 2354}}}, // 2359 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2361}}},                             // 2360 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2362, Set: 212}}},                 // 2361 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2363, Set: 207}}},                 // 2362 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2364, Callee: 431}}},                // 2363 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2374, Callee: 128}}},                // 2364 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2367, Set: 43}}},                  // 2365 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2365}, {Kind: Step, Target: 2367}}}, // 2366 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2368}}},                             // 2367 relocation
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2369, Set: 40}}},                  // 2368 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2370, Callee: 129}}},                // 2369 relocation
	{Rule: 125, Edges: []Edge{{Kind: Call, Target: 2371, Callee: 128}}},                // 2370 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2373}}},                             // 2371 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2366}}},                             // 2372 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2376}}},                             // 2373 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2372}, {Kind: Step, Target: 2375}}}, // 2374 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                              // 2375 relocation
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2374}}},                             // 2376 relocation
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2380, Callee: 129}}},                // 2377 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2379, Set: 213}}},                 // 2378 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2381, Callee: 164}}},                // 2379 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2378}, {Kind: Step, Target: 2381}}}, // 2380 movedMember
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                              // 2381 movedMember
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2387, Callee: 129}}},                // 2382 members
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2384, Set: 43}}},                  // 2383 members
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2386, Callee: 129}}},                // 2384 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2383}}},                             // 2385 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2389}}},                             // 2386 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2385}, {Kind: Step, Target: 2388}}}, // 2387 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                              // 2388 members
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2387}}},                             // 2389 members
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2391, Set: 214}}},                 // 2390 preferences
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2392, Set: 215}}},                 // 2391 preferences
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                              // 2392 preferences
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 177}}},                 // 2393 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 411}}},                // 2394 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2396, Set: 182}}},                 // 2395 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 412}}},                // 2396 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2398, Set: 186}}},                 // 2397 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 421}}},                // 2398 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2400, Set: 178}}},                 // 2399 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 413}}},                // 2400 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2402, Set: 179}}},                 // 2401 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 414}}},                // 2402 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2404, Set: 184}}},                 // 2403 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 417}}},                // 2404 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2406, Set: 185}}},                 // 2405 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 418}}},                // 2406 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2408, Set: 183}}},                 // 2407 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 415}}},                // 2408 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2410, Set: 180}}},                 // 2409 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2411, Set: 105}}},                 // 2410 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 416}}},                // 2411 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2413, Set: 103}}},                 // 2412 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 419}}},                // 2413 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2415, Set: 104}}},                 // 2414 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2416, Set: 105}}},                 // 2415 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 420}}},                // 2416 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2418, Set: 181}}},                 // 2417 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 422}}},                // 2418 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2420, Set: 106}}},                 // 2419 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2421, Set: 107}}},                 // 2420 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 424}}},                // 2421 member
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2423, Set: 135}}},                 // 2422 member
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 410}}},                // 2423 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2393}, {Kind: Step, Target: 2395}, {Kind: Step, Target: 2397}, {Kind: Step, Target: 2399}, {Kind: Step, Target: 2401}, {Kind: Step, Target: 2403}, {Kind: Step, Target: 2405}, {Kind: Step, Target: 2407}, {Kind: Step, Target: 2409}, {Kind: Step, Target: 2412}, {Kind: Step, Target: 2414}, {Kind: Step, Target: 2417}, {Kind: Step, Target: 2419}, {Kind: Step, Target: 2422}}}, // 2424 member
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                                                                                      // 2425 member
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2427, Set: 216}}},                                                                         // 2426 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2428, Callee: 427}}},                                                                        // 2427 useDomain
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                                                      // 2428 useDomain
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2430, Set: 217}}},                                                                         // 2429 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2431, Set: 218}}},                                                                         // 2430 listDomains
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                                                      // 2431 listDomains
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2433, Set: 219}}},                                                                         // 2432 begin
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                                                      // 2433 begin
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2435, Set: 220}}},                                                                         // 2434 commit
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                                                      // 2435 commit
	{Rule: 134, Edges: []Edge{{Kind: Accept, Target: 2437, Set: 221}}},                                                                         // 2436 revert
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                                                      // 2437 revert
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2439, Set: 222}}},                                                                         // 2438 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2440, Set: 203}}},                                                                         // 2439 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2441, Set: 18}}},                                                                          // 2440 attachTransaction
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                                                      // 2441 attachTransaction
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2448, Set: 200}}},                                                                         // 2442 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2449, Set: 35}}},                                                                          // 2443 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2446, Set: 4}}},                                                                           // 2444 backup
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2447, Callee: 427}}},                                                                        // 2445 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2445}, {Kind: Step, Target: 2447}}},                                                         // 2446 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2449}}},                                                                                     // 2447 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2443}, {Kind: Step, Target: 2444}}},                                                         // 2448 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2450}}},                                                                                     // 2449 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2451, Set: 30}}},                                                                          // 2450 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2454, Set: 18}}},                                                                          // 2451 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2453, Set: 79}}},                                                                          // 2452 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2455, Set: 223}}},                                                                         // 2453 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2452}, {Kind: Step, Target: 2455}}},                                                         // 2454 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2462}}},                                                                                     // 2455 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 79}}},                                                                          // 2456 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2463, Set: 138}}},                                                                         // 2457 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2459, Set: 79}}},                                                                          // 2458 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2463, Set: 224}}},                                                                         // 2459 backup
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2461, Set: 120}}},                                                                         // 2460 backup
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2463, Callee: 165}}},                                                                        // 2461 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2456}, {Kind: Step, Target: 2458}, {Kind: Step, Target: 2460}, {Kind: Step, Target: 2463}}}, // 2462 backup
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                                                      // 2463 backup
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2465, Set: 225}}},                                                                         // 2464 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 35}}},                                                                          // 2465 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2467, Set: 32}}},                                                                          // 2466 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2469, Set: 18}}},                                                                          // 2467 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2470, Set: 20}}},                                                                          // 2468 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2468}, {Kind: Step, Target: 2470}}},                                                         // 2469 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2475}}},                                                                                     // 2470 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2472, Set: 34}}},                                                                          // 2471 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2473, Set: 226}}},                                                                         // 2472 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2474, Set: 27}}},                                                                          // 2473 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2476, Set: 227}}},                                                                         // 2474 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2471}, {Kind: Step, Target: 2476}}},                                                         // 2475 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2477}}},                                                                                     // 2476 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2493, Callee: 138}}},                                                                        // 2477 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2479, Set: 225}}},                                                                         // 2478 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2480, Set: 4}}},                                                                           // 2479 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2483, Callee: 395}}},                                                                        // 2480 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2482, Set: 90}}},                                                                          // 2481 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2484, Callee: 395}}},                                                                        // 2482 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2481}, {Kind: Step, Target: 2484}}},                                                         // 2483 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2485}}},                                                                                     // 2484 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2486, Set: 32}}},                                                                          // 2485 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2488, Set: 18}}},                                                                          // 2486 restore
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2489, Set: 20}}},                                                                          // 2487 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2487}, {Kind: Step, Target: 2489}}},                                                         // 2488 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2490}}},                                                                                     // 2489 restore
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2491, Callee: 138}}},                                                                        // 2490 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2493}}},                                                                                     // 2491 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2464}, {Kind: Step, Target: 2478}}},                                                         // 2492 restore
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                                                      // 2493 restore
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2495, Set: 228}}},                                                                         // 2494 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2497, Set: 229}}},                                                                         // 2495 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2494}, {Kind: Step, Target: 2497}}},                                                         // 2496 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2503}}},                                                                                     // 2497 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2499, Set: 79}}},                                                                          // 2498 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2504, Set: 138}}},                                                                         // 2499 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2501, Set: 79}}},                                                                          // 2500 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2502, Set: 230}}},                                                                         // 2501 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2504, Set: 231}}},                                                                         // 2502 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2498}, {Kind: Step, Target: 2500}, {Kind: Step, Target: 2504}}},                             // 2503 restoreOptions
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                                                      // 2504 restoreOptions
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2506}}},                                                                                     // 2505 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2507, Callee: 140}}},                                                                        // 2506 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2518}}},                                                                                     // 2507 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2509}}},                                                                                     // 2508 expr
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2510, Set: 232}}},                                                                         // 2509 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2517, Callee: 139, Tight: true}}},                                                           // 2510 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2512}}},                                                                                     // 2511 expr
	{Rule: 139, Edges: []Edge{{Kind: Accept, Target: 2513, Set: 233}}},                                                                         // 2512 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2517, Callee: 139, Tight: true}}},                                                           // 2513 expr
	{Rule: 139, Edges: []Edge{{Kind: Loop, Target: 2515}}},                                                                                     // 2514 expr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2517, Callee: 141}}},                                                                        // 2515 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2508}, {Kind: Step, Target: 2511}, {Kind: Step, Target: 2514}}},                             // 2516 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2520}}},                                                                                     // 2517 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2516}, {Kind: Step, Target: 2519}}},                                                         // 2518 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                                                      // 2519 expr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2518}}},                                                                                     // 2520 expr
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2522}}},                                                                                     // 2521 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2526, Callee: 142}}},                                                                        // 2522 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2524, Set: 234}}},                                                                         // 2523 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2526, Callee: 140, Tight: true}}},                                                           // 2524 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2521}, {Kind: Step, Target: 2523}}},                                                         // 2525 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2538}}},                                                                                     // 2526 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2528}}},                                                                                     // 2527 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2529, Set: 235}}},                                                                         // 2528 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2537, Callee: 140, Tight: true}}},                                                           // 2529 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2531}}},                                                                                     // 2530 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2532, Set: 236}}},                                                                         // 2531 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2537, Callee: 140, Tight: true}}},                                                           // 2532 term
	{Rule: 140, Edges: []Edge{{Kind: Loop, Target: 2534}}},                                                                                     // 2533 term
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2535, Set: 90}}},                                                                          // 2534 term
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2537, Callee: 158}}},                                                                        // 2535 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2527}, {Kind: Step, Target: 2530}, {Kind: Step, Target: 2533}}},                             // 2536 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2540}}},                                                                                     // 2537 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2536}, {Kind: Step, Target: 2539}}},                                                         // 2538 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                                                      // 2539 term
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2538}}},                                                                                     // 2540 term
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2542, Set: 237}}},                                                                         // 2541 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2594, Callee: 140}}},                                                                        // 2542 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2545, Set: 238}}},                                                                         // 2543 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2546, Set: 239}}},                                                                         // 2544 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2544}, {Kind: Step, Target: 2546}}},                                                         // 2545 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2547}}},                                                                                     // 2546 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2548, Set: 240}}},                                                                         // 2547 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2549, Set: 32}}},                                                                          // 2548 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2594, Callee: 140}}},                                                                        // 2549 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2552, Set: 239}}},                                                                         // 2550 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2550}, {Kind: Step, Target: 2552}}},                                                         // 2551 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2553}}},                                                                                     // 2552 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2554, Set: 241}}},                                                                         // 2553 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2594, Callee: 140}}},                                                                        // 2554 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2557, Set: 239}}},                                                                         // 2555 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2555}, {Kind: Step, Target: 2557}}},                                                         // 2556 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2558}}},                                                                                     // 2557 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2559, Set: 242}}},                                                                         // 2558 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2560, Callee: 140}}},                                                                        // 2559 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2561, Set: 232}}},                                                                         // 2560 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2562, Callee: 140}}},                                                                        // 2561 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2594}}},                                                                                     // 2562 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2565, Set: 238}}},                                                                         // 2563 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2566, Set: 239}}},                                                                         // 2564 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2564}, {Kind: Step, Target: 2566}}},                                                         // 2565 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2567}}},                                                                                     // 2566 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2570, Set: 243}}},                                                                         // 2567 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2569, Set: 90}}},                                                                          // 2568 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2571, Callee: 158}}},                                                                        // 2569 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2568}, {Kind: Step, Target: 2571}}},                                                         // 2570 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2594}}},                                                                                     // 2571 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2574, Set: 239}}},                                                                         // 2572 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2572}, {Kind: Step, Target: 2574}}},                                                         // 2573 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2575}}},                                                                                     // 2574 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2576, Set: 39}}},                                                                          // 2575 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2577, Set: 42}}},                                                                          // 2576 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2582, Callee: 139}}},                                                                        // 2577 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2579, Set: 43}}},                                                                          // 2578 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2581, Callee: 139}}},                                                                        // 2579 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2578}}},                                                                                     // 2580 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2584}}},                                                                                     // 2581 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2580}, {Kind: Step, Target: 2583}}},                                                         // 2582 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2586}}},                                                                                     // 2583 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2582}}},                                                                                     // 2584 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2587, Set: 43}}},                                                                          // 2585 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2585}, {Kind: Step, Target: 2587}}},                                                         // 2586 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2588}}},                                                                                     // 2587 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 44}}},                                                                          // 2588 comparison
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2590, Set: 90}}},                                                                          // 2589 comparison
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2592, Callee: 158}}},                                                                        // 2590 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2589}, {Kind: Step, Target: 2592}}},                                                         // 2591 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2594}}},                                                                                     // 2592 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2541}, {Kind: Step, Target: 2543}, {Kind: Step, Target: 2551}, {Kind: Step, Target: 2556}, {Kind: Step, Target: 2563}, {Kind: Step, Target: 2573}}}, // 2593 comparison
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},               // 2594 comparison
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2607, Callee: 143}}}, // 2595 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2607, Callee: 144}}}, // 2596 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2607, Callee: 145}}}, // 2597 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2607, Callee: 149}}}, // 2598 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2607, Callee: 150}}}, // 2599 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2607, Callee: 151}}}, // 2600 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2607, Callee: 154}}}, // 2601 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2603, Set: 42}}},   // 2602 primary
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2604, Callee: 139}}}, // 2603 primary
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2605, Set: 44}}},   // 2604 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2607}}},              // 2605 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2595}, {Kind: Step, Target: 2596}, {Kind: Step, Target: 2597}, {Kind: Step, Target: 2598}, {Kind: Step, Target: 2599}, {Kind: Step, Target: 2600}, {Kind: Step, Target: 2601}, {Kind: Step, Target: 2602}}}, // 2606 primary
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2607 primary
	{Rule: 143, Edges: []Edge{{Kind: Accept, Target: 2609, Set: 244}}},                                             // 2608 literal
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2609 literal
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2611, Set: 166}}},                                             // 2610 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2612, Set: 245}}},                                             // 2611 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2613, Callee: 393}}},                                            // 2612 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2614, Set: 42}}},                                              // 2613 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Call, Target: 2615, Callee: 148}}},                                            // 2614 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2616, Set: 44}}},                                              // 2615 udfCall
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2616 udfCall
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2618, Callee: 147}}},                                            // 2617 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2627, Set: 42}}},                                              // 2618 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2628, Set: 246}}},                                             // 2619 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2623, Callee: 148}}},                                            // 2620 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2622, Set: 90}}},                                              // 2621 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2624, Callee: 146}}},                                            // 2622 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2621}, {Kind: Step, Target: 2624}}},                             // 2623 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2628}}},                                                         // 2624 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2626, Set: 240}}},                                             // 2625 call
	{Rule: 145, Edges: []Edge{{Kind: Call, Target: 2628, Callee: 139}}},                                            // 2626 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2619}, {Kind: Step, Target: 2620}, {Kind: Step, Target: 2625}}}, // 2627 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2629}}},                                                         // 2628 call
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2630, Set: 44}}},                                              // 2629 call
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2630 call
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2649, Set: 69}}},                                              // 2631 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2633, Set: 47}}},                                              // 2632 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2634, Set: 48}}},                                              // 2633 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2637, Callee: 33}}},                                             // 2634 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2636, Set: 43}}},                                              // 2635 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2638, Callee: 35}}},                                             // 2636 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2635}}},                                                         // 2637 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2639}}},                                                         // 2638 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2637}, {Kind: Step, Target: 2640}}},                             // 2639 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2641}}},                                                         // 2640 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2642, Set: 49}}},                                              // 2641 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2649}}},                                                         // 2642 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2644, Set: 50}}},                                              // 2643 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2645, Set: 48}}},                                              // 2644 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Call, Target: 2646, Callee: 33}}},                                             // 2645 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2647, Set: 49}}},                                              // 2646 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2649}}},                                                         // 2647 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2631}, {Kind: Step, Target: 2632}, {Kind: Step, Target: 2643}}}, // 2648 nestedType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2649 nestedType
	{Rule: 147, Edges: []Edge{{Kind: Call, Target: 2651, Callee: 393}}},                                            // 2650 functionName
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2651 functionName
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2657, Callee: 139}}},                                            // 2652 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2654, Set: 43}}},                                              // 2653 arguments
	{Rule: 148, Edges: []Edge{{Kind: Call, Target: 2656, Callee: 139}}},                                            // 2654 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2653}}},                                                         // 2655 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2659}}},                                                         // 2656 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2655}, {Kind: Step, Target: 2658}}},                             // 2657 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2661}}},                                                         // 2658 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2657}}},                                                         // 2659 arguments
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2662, Set: 43}}},                                              // 2660 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2660}, {Kind: Step, Target: 2662}}},                             // 2661 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2664}}},                                                         // 2662 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2652}, {Kind: Step, Target: 2664}}},                             // 2663 arguments
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2664 arguments
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2666, Set: 247}}},                                             // 2665 array
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2671, Callee: 139}}},                                            // 2666 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2668, Set: 43}}},                                              // 2667 array
	{Rule: 149, Edges: []Edge{{Kind: Call, Target: 2670, Callee: 139}}},                                            // 2668 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2667}}},                                                         // 2669 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2673}}},                                                         // 2670 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2669}, {Kind: Step, Target: 2672}}},                             // 2671 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2675}}},                                                         // 2672 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2671}}},                                                         // 2673 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2676, Set: 43}}},                                              // 2674 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2674}, {Kind: Step, Target: 2676}}},                             // 2675 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2677}}},                                                         // 2676 array
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2678, Set: 248}}},                                             // 2677 array
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2678 array
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2680, Set: 249}}},                                             // 2679 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2681, Callee: 139}}},                                            // 2680 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2682, Set: 250}}},                                             // 2681 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2683, Callee: 139}}},                                            // 2682 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2684, Set: 251}}},                                             // 2683 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Call, Target: 2685, Callee: 139}}},                                            // 2684 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2686, Set: 252}}},                                             // 2685 ifExpr
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2686 ifExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 253}}},                                             // 2687 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2690, Callee: 152}}},                                            // 2688 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2688}, {Kind: Step, Target: 2690}}},                             // 2689 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2692}}},                                                         // 2690 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2693, Callee: 153}}},                                            // 2691 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2691}}},                                                         // 2692 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2694}}},                                                         // 2693 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2692}, {Kind: Step, Target: 2695}}},                             // 2694 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2698}}},                                                         // 2695 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2697, Set: 251}}},                                             // 2696 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Call, Target: 2699, Callee: 139}}},                                            // 2697 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2696}, {Kind: Step, Target: 2699}}},                             // 2698 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2700}}},                                                         // 2699 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2701, Set: 252}}},                                             // 2700 caseExpr
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2701 caseExpr
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2703, Callee: 139}}},                                            // 2702 caseOperand
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2703 caseOperand
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2705, Set: 254}}},                                             // 2704 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2706, Callee: 139}}},                                            // 2705 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2707, Set: 250}}},                                             // 2706 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Call, Target: 2708, Callee: 139}}},                                            // 2707 whenArm
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2708 whenArm
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2716, Callee: 156}}},                                            // 2709 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2711, Callee: 157}}},                                            // 2710 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2712, Set: 255}}},                                             // 2711 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2713, Callee: 156}}},                                            // 2712 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2716}}},                                                         // 2713 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2716, Callee: 155}}},                                            // 2714 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2709}, {Kind: Step, Target: 2710}, {Kind: Step, Target: 2714}}}, // 2715 fieldRef
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2716 fieldRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2718, Set: 256}}},                                             // 2717 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2719, Set: 255}}},                                             // 2718 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2720, Callee: 393}}},                                            // 2719 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2721, Set: 255}}},                                             // 2720 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Call, Target: 2722, Callee: 156}}},                                            // 2721 stateRef
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2722 stateRef
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2724, Callee: 393}}},                                            // 2723 fieldName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2724 fieldName
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2726, Set: 257}}},                                             // 2725 scope
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2726 scope
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2728, Set: 258}}},                                             // 2727 castType
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2728 castType
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2730, Set: 249}}},                                             // 2729 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2731, Set: 239}}},                                             // 2730 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2732, Set: 259}}},                                             // 2731 ifNotExists
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2732 ifNotExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2734, Set: 249}}},                                             // 2733 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2735, Set: 259}}},                                             // 2734 ifExists
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2735 ifExists
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2737, Set: 233}}},                                             // 2736 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2738, Set: 260}}},                                             // 2737 orReplace
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2738 orReplace
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2740, Set: 261}}},                                             // 2739 attachment
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2740 attachment
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2742, Set: 25}}},                                              // 2741 count
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2742 count
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2744, Set: 25}}},                                              // 2743 unsigned
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2744 unsigned
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2746, Set: 25}}},                                              // 2745 duration
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2747, Callee: 166}}},                                            // 2746 duration
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2747 duration
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2749, Set: 262}}},                                             // 2748 durationUnit
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2749 durationUnit
	{Rule: 167, Edges: []Edge{{Kind: Accept, Target: 2751, Set: 25}}},                                              // 2750 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2752, Callee: 168}}},                                            // 2751 byteSize
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2752 byteSize
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2754, Set: 263}}},                                             // 2753 byteUnit
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2754 byteUnit
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2758, Callee: 390}}},                                            // 2755 externalName
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2758, Set: 18}}},                                              // 2756 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2755}, {Kind: Step, Target: 2756}}},                             // 2757 externalName
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2758 externalName
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2760, Set: 264}}},                                             // 2759 literalValue
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2760 literalValue
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2762, Set: 96}}},                                              // 2761 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2764, Callee: 404}}},                                            // 2762 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2765, Callee: 172}}},                                            // 2763 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2763}, {Kind: Step, Target: 2765}}},                             // 2764 resourceBinding
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2765 resourceBinding
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2769, Set: 98}}},                                              // 2766 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2770, Callee: 164}}},                                            // 2767 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2770, Set: 265}}},                                             // 2768 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2767}, {Kind: Step, Target: 2768}}},                             // 2769 versionSelector
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2770 versionSelector
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2776, Callee: 174}}},                                            // 2771 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2773, Set: 255}}},                                             // 2772 hostName
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2775, Callee: 174}}},                                            // 2773 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2772}}},                                                         // 2774 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2778}}},                                                         // 2775 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2774}, {Kind: Step, Target: 2777}}},                             // 2776 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2782}}},                                                         // 2777 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2776}}},                                                         // 2778 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2782, Set: 18}}},                                              // 2779 hostName
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2782, Set: 246}}},                                             // 2780 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2771}, {Kind: Step, Target: 2779}, {Kind: Step, Target: 2780}}}, // 2781 hostName
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2782 hostName
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2788, Callee: 175}}},                                            // 2783 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2785, Set: 266}}},                                             // 2784 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2787, Callee: 175}}},                                            // 2785 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2784}}},                                                         // 2786 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2790}}},                                                         // 2787 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2786}, {Kind: Step, Target: 2789}}},                             // 2788 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2789 hostLabel
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2788}}},                                                         // 2790 hostLabel
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2801, Callee: 390}}},                                            // 2791 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Accept, Target: 2794, Set: 25}}},                                              // 2792 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2792}}},                                                         // 2793 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2795}}},                                                         // 2794 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2793}, {Kind: Step, Target: 2796}}},                             // 2795 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2798}}},                                                         // 2796 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2799, Callee: 390}}},                                            // 2797 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2797}, {Kind: Step, Target: 2799}}},                             // 2798 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2801}}},                                                         // 2799 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2791}, {Kind: Step, Target: 2793}}},                             // 2800 hostAtom
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2801 hostAtom
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2803, Set: 267}}},                                             // 2802 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2815, Set: 268}}},                                             // 2803 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2809, Callee: 177}}},                                            // 2804 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 43}}},                                              // 2805 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2808, Callee: 177}}},                                            // 2806 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2805}}},                                                         // 2807 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2811}}},                                                         // 2808 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2807}, {Kind: Step, Target: 2810}}},                             // 2809 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2813}}},                                                         // 2810 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2809}}},                                                         // 2811 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2814, Set: 43}}},                                              // 2812 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2812}, {Kind: Step, Target: 2814}}},                             // 2813 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2816}}},                                                         // 2814 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2804}, {Kind: Step, Target: 2816}}},                             // 2815 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2817}}},                                                         // 2816 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2818, Set: 269}}},                                             // 2817 configBlock
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2818 configBlock
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2820, Set: 18}}},                                              // 2819 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2821, Set: 202}}},                                             // 2820 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2822, Callee: 178}}},                                            // 2821 configEntry
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2822 configEntry
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2827, Set: 18}}},                                              // 2823 configValue
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2827, Set: 25}}},                                              // 2824 configValue
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2827, Callee: 390}}},                                            // 2825 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2823}, {Kind: Step, Target: 2824}, {Kind: Step, Target: 2825}}}, // 2826 configValue
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2827 configValue
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2833, Callee: 180}}},                                            // 2828 inputs
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 43}}},                                              // 2829 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2832, Callee: 180}}},                                            // 2830 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2829}}},                                                         // 2831 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2835}}},                                                         // 2832 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2831}, {Kind: Step, Target: 2834}}},                             // 2833 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2837}}},                                                         // 2834 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2833}}},                                                         // 2835 inputs
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2838, Callee: 181}}},                                            // 2836 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2836}, {Kind: Step, Target: 2838}}},                             // 2837 inputs
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2838 inputs
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2841, Callee: 410}}},                                            // 2839 input
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2842, Callee: 183}}},                                            // 2840 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2840}, {Kind: Step, Target: 2842}}},                             // 2841 input
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2842 input
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2844, Set: 270}}},                                             // 2843 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2845, Set: 40}}},                                              // 2844 collect
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2850, Callee: 165}}},                                            // 2845 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2847, Set: 87}}},                                              // 2846 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2848, Set: 174}}},                                             // 2847 collect
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2849, Set: 271}}},                                             // 2848 collect
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2851, Callee: 167}}},                                            // 2849 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2846}, {Kind: Step, Target: 2851}}},                             // 2850 collect
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2851 collect
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2853, Set: 272}}},                                             // 2852 filter
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2854, Callee: 183}}},                                            // 2853 filter
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2854 filter
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2856, Set: 201}}},                                             // 2855 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2857, Callee: 139}}},                                            // 2856 whereClause
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2857 whereClause
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2859, Set: 273}}},                                             // 2858 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2860, Set: 140}}},                                             // 2859 branching
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2863, Callee: 409}}},                                            // 2860 branching
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2863, Set: 274}}},                                             // 2861 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2858}, {Kind: Step, Target: 2861}}},                             // 2862 branching
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2863 branching
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2865, Set: 74}}},                                              // 2864 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2866, Set: 137}}},                                             // 2865 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2867, Set: 138}}},                                             // 2866 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2868, Callee: 410}}},                                            // 2867 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2869, Callee: 186}}},                                            // 2868 stateDependency
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2869 stateDependency
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2871, Set: 275}}},                                             // 2870 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2888, Set: 276}}},                                             // 2871 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2873, Set: 277}}},                                             // 2872 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2874, Set: 268}}},                                             // 2873 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2879, Callee: 187}}},                                            // 2874 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2876, Set: 43}}},                                              // 2875 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2878, Callee: 187}}},                                            // 2876 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2875}}},                                                         // 2877 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2881}}},                                                         // 2878 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2877}, {Kind: Step, Target: 2880}}},                             // 2879 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2883}}},                                                         // 2880 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2879}}},                                                         // 2881 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2884, Set: 43}}},                                              // 2882 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2882}, {Kind: Step, Target: 2884}}},                             // 2883 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2885}}},                                                         // 2884 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2886, Set: 269}}},                                             // 2885 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2888}}},                                                         // 2886 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2870}, {Kind: Step, Target: 2872}}},                             // 2887 statePolicy
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2888 statePolicy
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 393}}},                                            // 2889 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2892, Set: 18}}},                                              // 2890 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2889}, {Kind: Step, Target: 2890}}},                             // 2891 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2893}}},                                                         // 2892 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2894, Set: 202}}},                                             // 2893 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2895, Callee: 139}}},                                            // 2894 defaultSet
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2895 defaultSet
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2898, Callee: 189}}},                                            // 2896 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2896}, {Kind: Step, Target: 2898}}},                             // 2897 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2900}}},                                                         // 2898 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2901, Callee: 191}}},                                            // 2899 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2899}, {Kind: Step, Target: 2901}}},                             // 2900 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2903}}},                                                         // 2901 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2904, Callee: 183}}},                                            // 2902 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2902}, {Kind: Step, Target: 2904}}},                             // 2903 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2906}}},                                                         // 2904 construction
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2907, Callee: 194}}},                                            // 2905 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2905}, {Kind: Step, Target: 2907}}},                             // 2906 construction
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2907 construction
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2929, Set: 278}}},                                             // 2908 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2919, Set: 279}}},                                             // 2909 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2911, Set: 280}}},                                             // 2910 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2916, Callee: 393}}},                                            // 2911 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2913, Set: 43}}},                                              // 2912 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2915, Callee: 393}}},                                            // 2913 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2912}}},                                                         // 2914 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2918}}},                                                         // 2915 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2914}, {Kind: Step, Target: 2917}}},                             // 2916 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2920}}},                                                         // 2917 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2916}}},                                                         // 2918 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2910}, {Kind: Step, Target: 2920}}},                             // 2919 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2930}}},                                                         // 2920 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2926, Callee: 190}}},                                            // 2921 inherit
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2923, Set: 43}}},                                              // 2922 inherit
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2925, Callee: 190}}},                                            // 2923 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2922}}},                                                         // 2924 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2928}}},                                                         // 2925 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2924}, {Kind: Step, Target: 2927}}},                             // 2926 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2930}}},                                                         // 2927 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2926}}},                                                         // 2928 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2909}, {Kind: Step, Target: 2921}}},                             // 2929 inherit
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2930 inherit
	{Rule: 190, Edges: []Edge{{Kind: Call, Target: 2934, Callee: 393}}},                                            // 2931 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2933, Set: 281}}},                                             // 2932 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2935, Set: 46}}},                                              // 2933 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2932}, {Kind: Step, Target: 2935}}},                             // 2934 inheritItem
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2935 inheritItem
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2937, Set: 16}}},                                              // 2936 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2942, Callee: 192}}},                                            // 2937 setClause
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2939, Set: 43}}},                                              // 2938 setClause
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2941, Callee: 192}}},                                            // 2939 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2938}}},                                                         // 2940 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2944}}},                                                         // 2941 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2940}, {Kind: Step, Target: 2943}}},                             // 2942 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2943 setClause
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2942}}},                                                         // 2944 setClause
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2946, Callee: 193}}},                                            // 2945 assignment
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2947, Set: 202}}},                                             // 2946 assignment
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2948, Callee: 139}}},                                            // 2947 assignment
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2948 assignment
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2954, Callee: 393}}},                                            // 2949 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2951, Set: 282}}},                                             // 2950 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2952, Set: 255}}},                                             // 2951 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2954, Callee: 393}}},                                            // 2952 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2949}, {Kind: Step, Target: 2950}}},                             // 2953 setTarget
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2954 setTarget
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2956, Set: 283}}},                                             // 2955 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2961, Callee: 195}}},                                            // 2956 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2958, Set: 43}}},                                              // 2957 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2960, Callee: 195}}},                                            // 2958 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2957}}},                                                         // 2959 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2963}}},                                                         // 2960 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2959}, {Kind: Step, Target: 2962}}},                             // 2961 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2962 invokeClause
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2961}}},                                                         // 2963 invokeClause
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2965, Callee: 147}}},                                            // 2964 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2966, Set: 42}}},                                              // 2965 invocation
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2967, Callee: 148}}},                                            // 2966 invocation
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2968, Set: 44}}},                                              // 2967 invocation
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2968 invocation
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2978, Set: 284}}},                                             // 2969 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2971, Set: 285}}},                                             // 2970 flush
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2972, Callee: 165}}},                                            // 2971 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2973, Set: 87}}},                                              // 2972 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2974, Set: 174}}},                                             // 2973 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2975, Set: 271}}},                                             // 2974 flush
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2976, Callee: 167}}},                                            // 2975 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2979}}},                                                         // 2976 flush
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2979, Set: 286}}},                                             // 2977 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2970}, {Kind: Step, Target: 2977}}},                             // 2978 flush
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2979 flush
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2981, Set: 287}}},                                             // 2980 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2982, Set: 163}}},                                             // 2981 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2983, Set: 288}}},                                             // 2982 retry
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2984, Callee: 165}}},                                            // 2983 retry
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2985, Set: 87}}},                                              // 2984 retry
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2986, Callee: 165}}},                                            // 2985 retry
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2986 retry
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2988, Set: 289}}},                                             // 2987 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2989, Set: 120}}},                                             // 2988 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2990, Callee: 165}}},                                            // 2989 ackTimeout
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2990 ackTimeout
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2994, Set: 290}}},                                             // 2991 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2994, Callee: 200}}},                                            // 2992 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2991}, {Kind: Step, Target: 2992}}},                             // 2993 ackWindow
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2994 ackWindow
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2998, Set: 291}}},                                             // 2995 parallel
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2997, Set: 87}}},                                              // 2996 parallel
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2999, Callee: 163}}},                                            // 2997 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2996}, {Kind: Step, Target: 2999}}},                             // 2998 parallel
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2999 parallel
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3001, Set: 34}}},                                              // 3000 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3002, Set: 75}}},                                              // 3001 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3017, Set: 292}}},                                             // 3002 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3018, Set: 293}}},                                             // 3003 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3018, Set: 294}}},                                             // 3004 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3006, Set: 125}}},                                             // 3005 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3007, Set: 30}}},                                              // 3006 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3008, Callee: 410}}},                                            // 3007 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3009, Set: 16}}},                                              // 3008 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 202}}},                                            // 3009 messageError
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 3011, Set: 43}}},                                              // 3010 messageError
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 3013, Callee: 202}}},                                            // 3011 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3010}}},                                                         // 3012 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3016}}},                                                         // 3013 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3012}, {Kind: Step, Target: 3015}}},                             // 3014 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3018}}},                                                         // 3015 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3014}}},                                                         // 3016 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 3003}, {Kind: Step, Target: 3004}, {Kind: Step, Target: 3005}}}, // 3017 messageError
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 3018 messageError
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 3020, Callee: 393}}},                                            // 3019 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 3021, Set: 202}}},                                             // 3020 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 3022, Callee: 139}}},                                            // 3021 errorSet
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 3022 errorSet
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3024, Set: 34}}},                                              // 3023 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3025, Set: 295}}},                                             // 3024 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3026, Set: 292}}},                                             // 3025 generalError
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 3027, Set: 296}}},                                             // 3026 generalError
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 3027 generalError
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 3029, Set: 30}}},                                              // 3028 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3032, Callee: 410}}},                                            // 3029 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3032, Callee: 205}}},                                            // 3030 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3028}, {Kind: Step, Target: 3030}}},                             // 3031 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3033}}},                                                         // 3032 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3035, Callee: 188}}},                                            // 3033 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3036, Callee: 196}}},                                            // 3034 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3034}, {Kind: Step, Target: 3036}}},                             // 3035 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3038}}},                                                         // 3036 route
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 3039, Callee: 201}}},                                            // 3037 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 3037}, {Kind: Step, Target: 3039}}},                             // 3038 route
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 3039 route
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 3041, Set: 297}}},                                             // 3040 into
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 3043, Callee: 396}}},                                            // 3041 into
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 3044, Set: 137}}},                                             // 3042 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 3042}, {Kind: Step, Target: 3044}}},                             // 3043 into
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                                                          // 3044 into
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 3046, Set: 30}}},                                              // 3045 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3049, Callee: 410}}},                                            // 3046 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3049, Callee: 205}}},                                            // 3047 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3045}, {Kind: Step, Target: 3047}}},                             // 3048 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3050}}},                                                         // 3049 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3052, Callee: 188}}},                                            // 3050 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3053, Callee: 207}}},                                            // 3051 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3051}, {Kind: Step, Target: 3053}}},                             // 3052 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3055}}},                                                         // 3053 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3056, Callee: 196}}},                                            // 3054 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3054}, {Kind: Step, Target: 3056}}},                             // 3055 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3058}}},                                                         // 3056 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 3059, Callee: 201}}},                                            // 3057 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 3057}, {Kind: Step, Target: 3059}}},                             // 3058 entryRoute
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 3059 entryRoute
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3061, Set: 273}}},                                             // 3060 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3062, Set: 140}}},                                             // 3061 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3072, Callee: 409}}},                                            // 3062 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3064, Set: 16}}},                                              // 3063 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3069, Callee: 208}}},                                            // 3064 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3066, Set: 43}}},                                              // 3065 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 3068, Callee: 208}}},                                            // 3066 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3065}}},                                                         // 3067 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3071}}},                                                         // 3068 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3067}, {Kind: Step, Target: 3070}}},                             // 3069 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3073}}},                                                         // 3070 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3069}}},                                                         // 3071 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3063}, {Kind: Step, Target: 3073}}},                             // 3072 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3076}}},                                                         // 3073 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 3076, Set: 274}}},                                             // 3074 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 3060}, {Kind: Step, Target: 3074}}},                             // 3075 entryBranch
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 3076 entryBranch
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 393}}},                                            // 3077 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3079, Set: 129}}},                                             // 3078 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3080, Set: 255}}},                                             // 3079 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3082, Callee: 393}}},                                            // 3080 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3077}, {Kind: Step, Target: 3078}}},                             // 3081 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 3083}}},                                                         // 3082 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 3084, Set: 202}}},                                             // 3083 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 3085, Callee: 139}}},                                            // 3084 branchSet
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 3085 branchSet
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 3087, Set: 30}}},                                              // 3086 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3090, Callee: 410}}},                                            // 3087 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3090, Callee: 205}}},                                            // 3088 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3086}, {Kind: Step, Target: 3088}}},                             // 3089 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3091}}},                                                         // 3090 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3093, Callee: 191}}},                                            // 3091 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3094, Callee: 183}}},                                            // 3092 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3092}, {Kind: Step, Target: 3094}}},                             // 3093 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3096}}},                                                         // 3094 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3097, Callee: 196}}},                                            // 3095 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3095}, {Kind: Step, Target: 3097}}},                             // 3096 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3099}}},                                                         // 3097 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 3100, Callee: 201}}},                                            // 3098 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 3098}, {Kind: Step, Target: 3100}}},                             // 3099 setRoute
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 3100 setRoute
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 3102, Set: 30}}},                                              // 3101 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3105, Callee: 410}}},                                            // 3102 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3105, Callee: 205}}},                                            // 3103 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3101}, {Kind: Step, Target: 3103}}},                             // 3104 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3106}}},                                                         // 3105 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3108, Callee: 191}}},                                            // 3106 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3109, Callee: 183}}},                                            // 3107 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3107}, {Kind: Step, Target: 3109}}},                             // 3108 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3111}}},                                                         // 3109 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3112, Callee: 250}}},                                            // 3110 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3110}, {Kind: Step, Target: 3112}}},                             // 3111 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3114}}},                                                         // 3112 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 3115, Callee: 201}}},                                            // 3113 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 3113}, {Kind: Step, Target: 3115}}},                             // 3114 windowRoute
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 3115 windowRoute
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 3117, Set: 30}}},                                              // 3116 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3123, Callee: 410}}},                                            // 3117 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3120, Callee: 205}}},                                            // 3118 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3121, Callee: 30}}},                                             // 3119 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3119}, {Kind: Step, Target: 3121}}},                             // 3120 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3123}}},                                                         // 3121 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3116}, {Kind: Step, Target: 3118}}},                             // 3122 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3125}}},                                                         // 3123 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3126, Callee: 191}}},                                            // 3124 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3124}, {Kind: Step, Target: 3126}}},                             // 3125 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3128}}},                                                         // 3126 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3129, Callee: 183}}},                                            // 3127 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3127}, {Kind: Step, Target: 3129}}},                             // 3128 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3131}}},                                                         // 3129 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 3132, Callee: 201}}},                                            // 3130 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 3130}, {Kind: Step, Target: 3132}}},                             // 3131 wasmRoute
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 3132 wasmRoute
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 3134, Set: 30}}},                                              // 3133 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3135, Callee: 410}}},                                            // 3134 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3137, Callee: 188}}},                                            // 3135 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3138, Callee: 196}}},                                            // 3136 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3136}, {Kind: Step, Target: 3138}}},                             // 3137 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3140}}},                                                         // 3138 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 3141, Callee: 201}}},                                            // 3139 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 3139}, {Kind: Step, Target: 3141}}},                             // 3140 addedRoute
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 3141 addedRoute
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 3143, Set: 30}}},                                              // 3142 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3144, Callee: 410}}},                                            // 3143 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3146, Callee: 188}}},                                            // 3144 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3147, Callee: 207}}},                                            // 3145 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3145}, {Kind: Step, Target: 3147}}},                             // 3146 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3149}}},                                                         // 3147 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3150, Callee: 196}}},                                            // 3148 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3148}, {Kind: Step, Target: 3150}}},                             // 3149 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3152}}},                                                         // 3150 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3153, Callee: 201}}},                                            // 3151 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3151}, {Kind: Step, Target: 3153}}},                             // 3152 addedEntryRoute
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 3153 addedEntryRoute
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3155, Set: 30}}},                                              // 3154 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3156, Callee: 410}}},                                            // 3155 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3158, Callee: 191}}},                                            // 3156 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3159, Callee: 183}}},                                            // 3157 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3157}, {Kind: Step, Target: 3159}}},                             // 3158 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3161}}},                                                         // 3159 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3162, Callee: 196}}},                                            // 3160 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3160}, {Kind: Step, Target: 3162}}},                             // 3161 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3164}}},                                                         // 3162 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3165, Callee: 201}}},                                            // 3163 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3163}, {Kind: Step, Target: 3165}}},                             // 3164 addedSetRoute
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3165 addedSetRoute
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3167, Set: 182}}},                                             // 3166 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3168, Callee: 395}}},                                            // 3167 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3169, Set: 32}}},                                              // 3168 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3171, Callee: 179}}},                                            // 3169 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3172, Callee: 182}}},                                            // 3170 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3170}, {Kind: Step, Target: 3172}}},                             // 3171 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3176}}},                                                         // 3172 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3175, Callee: 185}}},                                            // 3173 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3173}}},                                                         // 3174 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3178}}},                                                         // 3175 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3174}, {Kind: Step, Target: 3177}}},                             // 3176 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3180}}},                                                         // 3177 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3176}}},                                                         // 3178 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3181, Callee: 206}}},                                            // 3179 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3179}}},                                                         // 3180 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3182}}},                                                         // 3181 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3180}, {Kind: Step, Target: 3183}}},                             // 3182 createReingestor
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3183 createReingestor
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3185, Set: 182}}},                                             // 3184 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3186, Callee: 412}}},                                            // 3185 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3191, Callee: 217}}},                                            // 3186 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3188, Set: 43}}},                                              // 3187 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3190, Callee: 217}}},                                            // 3188 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3187}}},                                                         // 3189 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3193}}},                                                         // 3190 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3189}, {Kind: Step, Target: 3192}}},                             // 3191 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3192 alterReingestor
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3191}}},                                                         // 3193 alterReingestor
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3199, Callee: 218}}},                                            // 3194 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3196, Set: 298}}},                                             // 3195 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3197, Set: 299}}},                                             // 3196 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3199, Callee: 213}}},                                            // 3197 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3194}, {Kind: Step, Target: 3195}}},                             // 3198 reingestorOperation
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3199 reingestorOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3229, Callee: 219}}},                                            // 3200 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3202, Set: 16}}},                                              // 3201 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3203, Set: 272}}},                                             // 3202 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3229, Callee: 183}}},                                            // 3203 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3205, Set: 54}}},                                              // 3204 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3206, Set: 272}}},                                             // 3205 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3229, Set: 201}}},                                             // 3206 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3208, Set: 52}}},                                              // 3207 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3209, Set: 137}}},                                             // 3208 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3210, Set: 138}}},                                             // 3209 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3211, Callee: 410}}},                                            // 3210 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3212, Callee: 186}}},                                            // 3211 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3229}}},                                                         // 3212 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3214, Set: 54}}},                                              // 3213 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3215, Set: 137}}},                                             // 3214 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3216, Set: 138}}},                                             // 3215 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3229, Callee: 410}}},                                            // 3216 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3218, Set: 2}}},                                               // 3217 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3219, Set: 137}}},                                             // 3218 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3220, Set: 138}}},                                             // 3219 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3221, Callee: 410}}},                                            // 3220 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3222, Set: 16}}},                                              // 3221 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3223, Callee: 186}}},                                            // 3222 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3229}}},                                                         // 3223 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3225, Set: 54}}},                                              // 3224 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3226, Set: 299}}},                                             // 3225 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3227, Set: 30}}},                                              // 3226 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3229, Callee: 410}}},                                            // 3227 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3200}, {Kind: Step, Target: 3201}, {Kind: Step, Target: 3204}, {Kind: Step, Target: 3207}, {Kind: Step, Target: 3213}, {Kind: Step, Target: 3217}, {Kind: Step, Target: 3224}}}, // 3228 nodeOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                              // 3229 nodeOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3231, Set: 52}}},                  // 3230 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3232, Set: 32}}},                  // 3231 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3234, Callee: 410}}},                // 3232 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3235, Callee: 183}}},                // 3233 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3233}, {Kind: Step, Target: 3235}}}, // 3234 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3255}}},                             // 3235 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3237, Set: 54}}},                  // 3236 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3238, Set: 32}}},                  // 3237 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3255, Callee: 410}}},                // 3238 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3240, Set: 2}}},                   // 3239 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3241, Set: 32}}},                  // 3240 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3246, Callee: 410}}},                // 3241 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3243, Set: 16}}},                  // 3242 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3247, Callee: 183}}},                // 3243 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3245, Set: 54}}},                  // 3244 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3247, Set: 201}}},                 // 3245 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3242}, {Kind: Step, Target: 3244}}}, // 3246 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3255}}},                             // 3247 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3249, Set: 16}}},                  // 3248 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3255, Callee: 181}}},                // 3249 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3251, Set: 54}}},                  // 3250 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3255, Set: 270}}},                 // 3251 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3253, Set: 16}}},                  // 3252 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3255, Callee: 162}}},                // 3253 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3230}, {Kind: Step, Target: 3236}, {Kind: Step, Target: 3239}, {Kind: Step, Target: 3248}, {Kind: Step, Target: 3250}, {Kind: Step, Target: 3252}}}, // 3254 inputOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3255 inputOperation
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3257, Set: 178}}},                                             // 3256 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3258, Callee: 395}}},                                            // 3257 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3259, Set: 32}}},                                              // 3258 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3261, Callee: 179}}},                                            // 3259 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3262, Callee: 182}}},                                            // 3260 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3260}, {Kind: Step, Target: 3262}}},                             // 3261 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3265}}},                                                         // 3262 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3266, Callee: 221}}},                                            // 3263 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3266, Callee: 223}}},                                            // 3264 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3263}, {Kind: Step, Target: 3264}, {Kind: Step, Target: 3266}}}, // 3265 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3268}}},                                                         // 3266 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3269, Callee: 184}}},                                            // 3267 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3267}, {Kind: Step, Target: 3269}}},                             // 3268 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3273}}},                                                         // 3269 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3272, Callee: 185}}},                                            // 3270 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3270}}},                                                         // 3271 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3275}}},                                                         // 3272 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3271}, {Kind: Step, Target: 3274}}},                             // 3273 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3277}}},                                                         // 3274 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3273}}},                                                         // 3275 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3278, Callee: 204}}},                                            // 3276 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3276}}},                                                         // 3277 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3279}}},                                                         // 3278 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3277}, {Kind: Step, Target: 3280}}},                             // 3279 createJunction
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3280 createJunction
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3282, Set: 300}}},                                             // 3281 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3287, Callee: 222}}},                                            // 3282 unnest
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3284, Set: 43}}},                                              // 3283 unnest
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3286, Callee: 222}}},                                            // 3284 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3283}}},                                                         // 3285 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3289}}},                                                         // 3286 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3285}, {Kind: Step, Target: 3288}}},                             // 3287 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3288 unnest
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3287}}},                                                         // 3289 unnest
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3293, Callee: 398}}},                                            // 3290 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3292, Set: 90}}},                                              // 3291 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3294, Callee: 397}}},                                            // 3292 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3291}, {Kind: Step, Target: 3294}}},                             // 3293 unnestedList
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3294 unnestedList
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3296, Set: 301}}},                                             // 3295 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3297, Set: 140}}},                                             // 3296 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3302, Callee: 224}}},                                            // 3297 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3299, Set: 43}}},                                              // 3298 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3301, Callee: 224}}},                                            // 3299 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3298}}},                                                         // 3300 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3304}}},                                                         // 3301 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3300}, {Kind: Step, Target: 3303}}},                             // 3302 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3307}}},                                                         // 3303 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3302}}},                                                         // 3304 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3306, Set: 302}}},                                             // 3305 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3308, Callee: 163}}},                                            // 3306 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3305}, {Kind: Step, Target: 3308}}},                             // 3307 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3312}}},                                                         // 3308 selection
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3310, Set: 302}}},                                             // 3309 selection
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3312, Callee: 163}}},                                            // 3310 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3295}, {Kind: Step, Target: 3309}}},                             // 3311 selection
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3312 selection
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3315, Callee: 139}}},                                            // 3313 sortKey
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3316, Set: 303}}},                                             // 3314 sortKey
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3314}, {Kind: Step, Target: 3316}}},                             // 3315 sortKey
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3316 sortKey
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3318, Set: 179}}},                                             // 3317 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3319, Callee: 395}}},                                            // 3318 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3320, Set: 32}}},                                              // 3319 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3322, Callee: 179}}},                                            // 3320 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3323, Callee: 182}}},                                            // 3321 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3321}, {Kind: Step, Target: 3323}}},                             // 3322 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3324}}},                                                         // 3323 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3325, Callee: 226}}},                                            // 3324 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3327, Callee: 227}}},                                            // 3325 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3328, Callee: 184}}},                                            // 3326 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3326}, {Kind: Step, Target: 3328}}},                             // 3327 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3332}}},                                                         // 3328 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3331, Callee: 185}}},                                            // 3329 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3329}}},                                                         // 3330 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3334}}},                                                         // 3331 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3330}, {Kind: Step, Target: 3333}}},                             // 3332 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3336}}},                                                         // 3333 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3332}}},                                                         // 3334 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3337, Callee: 204}}},                                            // 3335 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3335}}},                                                         // 3336 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3338}}},                                                         // 3337 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3336}, {Kind: Step, Target: 3339}}},                             // 3338 createDeduplicator
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3339 createDeduplicator
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3341, Set: 304}}},                                             // 3340 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3342, Set: 34}}},                                              // 3341 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3347, Callee: 139}}},                                            // 3342 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Accept, Target: 3344, Set: 43}}},                                              // 3343 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3346, Callee: 139}}},                                            // 3344 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3343}}},                                                         // 3345 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3349}}},                                                         // 3346 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3345}, {Kind: Step, Target: 3348}}},                             // 3347 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3348 deduplicateOn
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3347}}},                                                         // 3349 deduplicateOn
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3351, Set: 87}}},                                              // 3350 maxTime
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3352, Set: 23}}},                                              // 3351 maxTime
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3353, Callee: 165}}},                                            // 3352 maxTime
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3353 maxTime
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3355, Set: 183}}},                                             // 3354 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3356, Callee: 395}}},                                            // 3355 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3357, Set: 32}}},                                              // 3356 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3359, Callee: 179}}},                                            // 3357 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3360, Callee: 182}}},                                            // 3358 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3358}, {Kind: Step, Target: 3360}}},                             // 3359 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3361}}},                                                         // 3360 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3362, Callee: 229}}},                                            // 3361 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 227}}},                                            // 3362 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3365, Callee: 184}}},                                            // 3363 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3363}, {Kind: Step, Target: 3365}}},                             // 3364 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3369}}},                                                         // 3365 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3368, Callee: 185}}},                                            // 3366 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3366}}},                                                         // 3367 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3371}}},                                                         // 3368 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3367}, {Kind: Step, Target: 3370}}},                             // 3369 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3373}}},                                                         // 3370 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3369}}},                                                         // 3371 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3374, Callee: 204}}},                                            // 3372 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3372}}},                                                         // 3373 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3375}}},                                                         // 3374 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3373}, {Kind: Step, Target: 3376}}},                             // 3375 createReorderer
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3376 createReorderer
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3378, Set: 140}}},                                             // 3377 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3383, Callee: 139}}},                                            // 3378 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3380, Set: 43}}},                                              // 3379 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3382, Callee: 139}}},                                            // 3380 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3379}}},                                                         // 3381 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3385}}},                                                         // 3382 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3381}, {Kind: Step, Target: 3384}}},                             // 3383 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3384 orderBy
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3383}}},                                                         // 3385 orderBy
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3393, Callee: 218}}},                                            // 3386 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3388, Set: 16}}},                                              // 3387 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3393, Callee: 184}}},                                            // 3388 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3390, Set: 298}}},                                             // 3389 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3391, Set: 299}}},                                             // 3390 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3393, Callee: 212}}},                                            // 3391 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3386}, {Kind: Step, Target: 3387}, {Kind: Step, Target: 3389}}}, // 3392 processorOperation
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3393 processorOperation
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3395, Set: 178}}},                                             // 3394 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3396, Callee: 413}}},                                            // 3395 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3401, Callee: 230}}},                                            // 3396 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3398, Set: 43}}},                                              // 3397 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3400, Callee: 230}}},                                            // 3398 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3397}}},                                                         // 3399 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3403}}},                                                         // 3400 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3399}, {Kind: Step, Target: 3402}}},                             // 3401 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3402 alterJunction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3401}}},                                                         // 3403 alterJunction
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3405, Set: 179}}},                                             // 3404 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3406, Callee: 414}}},                                            // 3405 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3411, Callee: 233}}},                                            // 3406 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3408, Set: 43}}},                                              // 3407 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3410, Callee: 233}}},                                            // 3408 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3407}}},                                                         // 3409 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3413}}},                                                         // 3410 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3409}, {Kind: Step, Target: 3412}}},                             // 3411 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3412 alterDeduplicator
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3411}}},                                                         // 3413 alterDeduplicator
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 230}}},                                            // 3414 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3416, Set: 16}}},                                              // 3415 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 226}}},                                            // 3416 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3418, Set: 16}}},                                              // 3417 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3420, Callee: 227}}},                                            // 3418 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3414}, {Kind: Step, Target: 3415}, {Kind: Step, Target: 3417}}}, // 3419 deduplicatorOperation
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3420 deduplicatorOperation
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3422, Set: 183}}},                                             // 3421 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3423, Callee: 415}}},                                            // 3422 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3428, Callee: 235}}},                                            // 3423 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3425, Set: 43}}},                                              // 3424 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3427, Callee: 235}}},                                            // 3425 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3424}}},                                                         // 3426 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3430}}},                                                         // 3427 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3426}, {Kind: Step, Target: 3429}}},                             // 3428 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3429 alterReorderer
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3428}}},                                                         // 3430 alterReorderer
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3437, Callee: 230}}},                                            // 3431 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3433, Set: 16}}},                                              // 3432 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3437, Callee: 229}}},                                            // 3433 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3435, Set: 16}}},                                              // 3434 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3437, Callee: 227}}},                                            // 3435 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3431}, {Kind: Step, Target: 3432}, {Kind: Step, Target: 3434}}}, // 3436 reordererOperation
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3437 reordererOperation
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3439, Set: 180}}},                                             // 3438 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3440, Set: 105}}},                                             // 3439 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 395}}},                                            // 3440 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3442, Set: 32}}},                                              // 3441 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3444, Callee: 179}}},                                            // 3442 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3445, Callee: 182}}},                                            // 3443 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3443}, {Kind: Step, Target: 3445}}},                             // 3444 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3446}}},                                                         // 3445 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3448, Callee: 237}}},                                            // 3446 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3449, Callee: 184}}},                                            // 3447 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3447}, {Kind: Step, Target: 3449}}},                             // 3448 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3453}}},                                                         // 3449 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3452, Callee: 185}}},                                            // 3450 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3450}}},                                                         // 3451 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3455}}},                                                         // 3452 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3451}, {Kind: Step, Target: 3454}}},                             // 3453 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3457}}},                                                         // 3454 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3453}}},                                                         // 3455 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3458, Callee: 210}}},                                            // 3456 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3456}}},                                                         // 3457 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3459}}},                                                         // 3458 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3457}, {Kind: Step, Target: 3460}}},                             // 3459 createWindow
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3460 createWindow
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3471, Set: 305}}},                                             // 3461 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3472, Set: 279}}},                                             // 3462 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3472, Callee: 238}}},                                            // 3463 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3466, Callee: 252}}},                                            // 3464 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3467, Callee: 239}}},                                            // 3465 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3465}, {Kind: Step, Target: 3467}}},                             // 3466 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3469}}},                                                         // 3467 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3470, Callee: 240}}},                                            // 3468 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3468}, {Kind: Step, Target: 3470}}},                             // 3469 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3472}}},                                                         // 3470 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3462}, {Kind: Step, Target: 3463}, {Kind: Step, Target: 3464}}}, // 3471 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3475}}},                                                         // 3472 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3475, Callee: 243}}},                                            // 3473 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3461}, {Kind: Step, Target: 3473}}},                             // 3474 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3477}}},                                                         // 3475 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3478, Callee: 245}}},                                            // 3476 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3476}, {Kind: Step, Target: 3478}}},                             // 3477 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3480}}},                                                         // 3478 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3481, Callee: 247}}},                                            // 3479 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3479}, {Kind: Step, Target: 3481}}},                             // 3480 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3483}}},                                                         // 3481 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3484, Callee: 248}}},                                            // 3482 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3482}, {Kind: Step, Target: 3484}}},                             // 3483 windowExtent
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3484 windowExtent
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3488, Set: 306}}},                                             // 3485 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3487, Set: 39}}},                                              // 3486 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3489, Set: 18}}},                                              // 3487 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3486}, {Kind: Step, Target: 3489}}},                             // 3488 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3493}}},                                                         // 3489 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3494, Callee: 242}}},                                            // 3490 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3492, Set: 307}}},                                             // 3491 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3494, Set: 279}}},                                             // 3492 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3490}, {Kind: Step, Target: 3491}, {Kind: Step, Target: 3494}}}, // 3493 windowCalendar
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3494 windowCalendar
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3496, Set: 308}}},                                             // 3495 windowStep
	{Rule: 239, Edges: []Edge{{Kind: Call, Target: 3497, Callee: 252}}},                                            // 3496 windowStep
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3497 windowStep
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3500, Set: 309}}},                                             // 3498 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3501, Callee: 241}}},                                            // 3499 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3499}, {Kind: Step, Target: 3501}}},                             // 3500 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3505}}},                                                         // 3501 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3506, Callee: 242}}},                                            // 3502 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3504, Set: 307}}},                                             // 3503 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3506, Set: 279}}},                                             // 3504 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3502}, {Kind: Step, Target: 3503}, {Kind: Step, Target: 3506}}}, // 3505 windowAlignment
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3506 windowAlignment
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3508, Set: 310}}},                                             // 3507 windowOffset
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3509, Callee: 165}}},                                            // 3508 windowOffset
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3509 windowOffset
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3511, Set: 307}}},                                             // 3510 windowLateness
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3512, Callee: 165}}},                                            // 3511 windowLateness
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                          // 3512 windowLateness
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3514, Set: 311}}},                                             // 3513 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3516, Callee: 165}}},                                            // 3514 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3517, Callee: 244}}},                                            // 3515 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3515}, {Kind: Step, Target: 3517}}},                             // 3516 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3519}}},                                                         // 3517 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3520, Callee: 242}}},                                            // 3518 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3518}, {Kind: Step, Target: 3520}}},                             // 3519 windowSession
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                          // 3520 windowSession
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3522, Set: 305}}},                                             // 3521 sessionWidth
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3523, Callee: 254}}},                                            // 3522 sessionWidth
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                          // 3523 sessionWidth
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3525, Set: 265}}},                                             // 3524 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3526, Set: 140}}},                                             // 3525 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3531, Callee: 398}}},                                            // 3526 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3528, Set: 43}}},                                              // 3527 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3530, Callee: 398}}},                                            // 3528 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3527}}},                                                         // 3529 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3533}}},                                                         // 3530 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3529}, {Kind: Step, Target: 3532}}},                             // 3531 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3535}}},                                                         // 3532 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3531}}},                                                         // 3533 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3536, Callee: 246}}},                                            // 3534 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3534}, {Kind: Step, Target: 3536}}},                             // 3535 latestBy
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                          // 3536 latestBy
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3538, Set: 176}}},                                             // 3537 deleteWhen
	{Rule: 246, Edges: []Edge{{Kind: Accept, Target: 3539, Set: 254}}},                                             // 3538 deleteWhen
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3540, Callee: 139}}},                                            // 3539 deleteWhen
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                          // 3540 deleteWhen
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3542, Set: 312}}},                                             // 3541 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3543, Set: 140}}},                                             // 3542 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3548, Callee: 398}}},                                            // 3543 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3545, Set: 43}}},                                              // 3544 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3547, Callee: 398}}},                                            // 3545 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3544}}},                                                         // 3546 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3550}}},                                                         // 3547 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3546}, {Kind: Step, Target: 3549}}},                             // 3548 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                          // 3549 groupBy
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3548}}},                                                         // 3550 groupBy
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3552, Set: 313}}},                                             // 3551 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Accept, Target: 3553, Set: 285}}},                                             // 3552 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3555, Callee: 165}}},                                            // 3553 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3556, Callee: 249}}},                                            // 3554 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3554}, {Kind: Step, Target: 3556}}},                             // 3555 emitEach
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                          // 3556 emitEach
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3558, Set: 130}}},                                             // 3557 groupTtl
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3559, Callee: 165}}},                                            // 3558 groupTtl
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                          // 3559 groupTtl
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3561, Set: 301}}},                                             // 3560 ranking
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3562, Set: 140}}},                                             // 3561 ranking
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3567, Callee: 251}}},                                            // 3562 ranking
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3564, Set: 43}}},                                              // 3563 ranking
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3566, Callee: 251}}},                                            // 3564 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3563}}},                                                         // 3565 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3569}}},                                                         // 3566 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3565}, {Kind: Step, Target: 3568}}},                             // 3567 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3572}}},                                                         // 3568 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3567}}},                                                         // 3569 ranking
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3571, Set: 302}}},                                             // 3570 ranking
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3573, Callee: 163}}},                                            // 3571 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3570}, {Kind: Step, Target: 3573}}},                             // 3572 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3577}}},                                                         // 3573 ranking
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3575, Set: 162}}},                                             // 3574 ranking
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3576, Set: 90}}},                                              // 3575 ranking
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3578, Callee: 397}}},                                            // 3576 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3574}, {Kind: Step, Target: 3578}}},                             // 3577 ranking
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                          // 3578 ranking
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3581, Callee: 139}}},                                            // 3579 rankingKey
	{Rule: 251, Edges: []Edge{{Kind: Accept, Target: 3582, Set: 303}}},                                             // 3580 rankingKey
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3580}, {Kind: Step, Target: 3582}}},                             // 3581 rankingKey
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                          // 3582 rankingKey
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3585, Callee: 253}}},                                            // 3583 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3586, Callee: 254}}},                                            // 3584 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3584}, {Kind: Step, Target: 3586}}},                             // 3585 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3592}}},                                                         // 3586 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 254}}},                                            // 3587 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3590, Callee: 253}}},                                            // 3588 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3588}, {Kind: Step, Target: 3590}}},                             // 3589 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3592}}},                                                         // 3590 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3583}, {Kind: Step, Target: 3587}}},                             // 3591 windowBounds
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                          // 3592 windowBounds
	{Rule: 253, Edges: []Edge{{Kind: Call, Target: 3594, Callee: 164}}},                                            // 3593 messageBound
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3595, Set: 314}}},                                             // 3594 messageBound
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                          // 3595 messageBound
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3598, Callee: 165}}},                                            // 3596 durationBound
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3599, Set: 315}}},                                             // 3597 durationBound
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3597}, {Kind: Step, Target: 3599}}},                             // 3598 durationBound
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                          // 3599 durationBound
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3601, Set: 184}}},                                             // 3600 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3602, Callee: 395}}},                                            // 3601 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3603, Set: 316}}},                                             // 3602 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3604, Set: 32}}},                                              // 3603 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3605, Callee: 179}}},                                            // 3604 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3606, Set: 317}}},                                             // 3605 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3607, Set: 32}}},                                              // 3606 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3608, Callee: 179}}},                                            // 3607 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3609, Set: 318}}},                                             // 3608 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3610, Callee: 183}}},                                            // 3609 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3611, Set: 319}}},                                             // 3610 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3612, Set: 320}}},                                             // 3611 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3613, Callee: 227}}},                                            // 3612 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3614, Set: 34}}},                                              // 3613 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3615, Set: 321}}},                                             // 3614 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3616, Set: 120}}},                                             // 3615 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3617, Callee: 256}}},                                            // 3616 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3618, Set: 43}}},                                              // 3617 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3620, Callee: 256}}},                                            // 3618 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3621, Callee: 184}}},                                            // 3619 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3619}, {Kind: Step, Target: 3621}}},                             // 3620 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3625}}},                                                         // 3621 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3624, Callee: 185}}},                                            // 3622 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3622}}},                                                         // 3623 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3627}}},                                                         // 3624 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3623}, {Kind: Step, Target: 3626}}},                             // 3625 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3629}}},                                                         // 3626 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3625}}},                                                         // 3627 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3630, Callee: 209}}},                                            // 3628 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3628}}},                                                         // 3629 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3631}}},                                                         // 3630 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3629}, {Kind: Step, Target: 3632}}},                             // 3631 createCorrelator
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                          // 3632 createCorrelator
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3638, Set: 54}}},                                              // 3633 timeoutAction
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3635, Set: 125}}},                                             // 3634 timeoutAction
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3636, Set: 30}}},                                              // 3635 timeoutAction
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3638, Callee: 410}}},                                            // 3636 timeoutAction
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3633}, {Kind: Step, Target: 3634}}},                             // 3637 timeoutAction
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                          // 3638 timeoutAction
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3640, Set: 185}}},                                             // 3639 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3641, Callee: 395}}},                                            // 3640 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3642, Set: 32}}},                                              // 3641 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3643, Callee: 179}}},                                            // 3642 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3654, Set: 6}}},                                               // 3643 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3645, Callee: 179}}},                                            // 3644 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3646, Set: 34}}},                                              // 3645 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 139}}},                                            // 3646 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3648, Callee: 258}}},                                            // 3647 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3655}}},                                                         // 3648 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3650, Callee: 261}}},                                            // 3649 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3652, Callee: 286}}},                                            // 3650 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3653, Callee: 267}}},                                            // 3651 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3651}, {Kind: Step, Target: 3653}}},                             // 3652 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3655}}},                                                         // 3653 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3644}, {Kind: Step, Target: 3649}}},                             // 3654 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3656}}},                                                         // 3655 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3657, Set: 34}}},                                              // 3656 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3660, Set: 322}}},                                             // 3657 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3661, Set: 243}}},                                             // 3658 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3661, Callee: 256}}},                                            // 3659 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3658}, {Kind: Step, Target: 3659}}},                             // 3660 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3663}}},                                                         // 3661 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3664, Callee: 184}}},                                            // 3662 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3662}, {Kind: Step, Target: 3664}}},                             // 3663 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3666}}},                                                         // 3664 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3667, Callee: 204}}},                                            // 3665 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3665}}},                                                         // 3666 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3668}}},                                                         // 3667 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3666}, {Kind: Step, Target: 3669}}},                             // 3668 createJoin
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                          // 3669 createJoin
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3709, Set: 319}}},                                             // 3670 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3673, Set: 265}}},                                             // 3671 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3674, Callee: 259}}},                                            // 3672 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3672}, {Kind: Step, Target: 3674}}},                             // 3673 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3683}}},                                                         // 3674 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3677, Set: 323}}},                                             // 3675 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3678, Callee: 242}}},                                            // 3676 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3676}, {Kind: Step, Target: 3678}}},                             // 3677 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3680}}},                                                         // 3678 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3681, Callee: 260}}},                                            // 3679 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3679}, {Kind: Step, Target: 3681}}},                             // 3680 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3683}}},                                                         // 3681 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3671}, {Kind: Step, Target: 3675}}},                             // 3682 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3685}}},                                                         // 3683 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3686, Callee: 246}}},                                            // 3684 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3684}, {Kind: Step, Target: 3686}}},                             // 3685 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3688}}},                                                         // 3686 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3689, Callee: 249}}},                                            // 3687 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3687}, {Kind: Step, Target: 3689}}},                             // 3688 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3710}}},                                                         // 3689 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3701, Set: 324}}},                                             // 3690 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3699, Callee: 165}}},                                            // 3691 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3696, Set: 325}}},                                             // 3692 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3694, Callee: 165}}},                                            // 3693 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3695, Set: 326}}},                                             // 3694 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3697}}},                                                         // 3695 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3693}, {Kind: Step, Target: 3697}}},                             // 3696 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3700}}},                                                         // 3697 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3700, Set: 326}}},                                             // 3698 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3692}, {Kind: Step, Target: 3698}}},                             // 3699 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3702}}},                                                         // 3700 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3691}, {Kind: Step, Target: 3702}}},                             // 3701 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3704}}},                                                         // 3702 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3705, Callee: 242}}},                                            // 3703 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3703}, {Kind: Step, Target: 3705}}},                             // 3704 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3707}}},                                                         // 3705 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3708, Callee: 260}}},                                            // 3706 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3706}, {Kind: Step, Target: 3708}}},                             // 3707 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3710}}},                                                         // 3708 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3682}, {Kind: Step, Target: 3690}}},                             // 3709 joinMatch
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                          // 3710 joinMatch
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3712, Set: 87}}},                                              // 3711 maxLag
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3713, Set: 327}}},                                             // 3712 maxLag
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3714, Callee: 165}}},                                            // 3713 maxLag
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                          // 3714 maxLag
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3716, Set: 328}}},                                             // 3715 idle
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3717, Callee: 165}}},                                            // 3716 idle
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                          // 3717 idle
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 262}}},                                            // 3718 lookupTarget
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 263}}},                                            // 3719 lookupTarget
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3722, Callee: 264}}},                                            // 3720 lookupTarget
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3718}, {Kind: Step, Target: 3719}, {Kind: Step, Target: 3720}}}, // 3721 lookupTarget
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                          // 3722 lookupTarget
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3724, Set: 157}}},                                             // 3723 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3725, Callee: 405}}},                                            // 3724 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3726, Set: 329}}},                                             // 3725 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3727, Callee: 169}}},                                            // 3726 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3728, Set: 164}}},                                             // 3727 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3729, Set: 268}}},                                             // 3728 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3734, Callee: 377}}},                                            // 3729 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3731, Set: 43}}},                                              // 3730 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3733, Callee: 377}}},                                            // 3731 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3730}}},                                                         // 3732 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3736}}},                                                         // 3733 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3732}, {Kind: Step, Target: 3735}}},                             // 3734 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3738}}},                                                         // 3735 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3734}}},                                                         // 3736 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3739, Set: 43}}},                                              // 3737 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3737}, {Kind: Step, Target: 3739}}},                             // 3738 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3740}}},                                                         // 3739 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3741, Set: 269}}},                                             // 3740 postgresLookup
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                          // 3741 postgresLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3743, Set: 148}}},                                             // 3742 redisLookup
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3744, Callee: 405}}},                                            // 3743 redisLookup
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3745, Set: 330}}},                                             // 3744 redisLookup
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3746, Callee: 139}}},                                            // 3745 redisLookup
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                          // 3746 redisLookup
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3748, Set: 111}}},                                             // 3747 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3750, Callee: 405}}},                                            // 3748 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3751, Callee: 382}}},                                            // 3749 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3749}, {Kind: Step, Target: 3751}}},                             // 3750 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3752}}},                                                         // 3751 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3753, Set: 64}}},                                              // 3752 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3755, Callee: 139}}},                                            // 3753 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3756, Callee: 265}}},                                            // 3754 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3754}, {Kind: Step, Target: 3756}}},                             // 3755 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3758}}},                                                         // 3756 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3759, Callee: 266}}},                                            // 3757 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3757}, {Kind: Step, Target: 3759}}},                             // 3758 httpLookup
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                          // 3759 httpLookup
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3761, Set: 331}}},                                             // 3760 requestBody
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3762, Callee: 139}}},                                            // 3761 requestBody
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                          // 3762 requestBody
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3764, Set: 291}}},                                             // 3763 requestLimit
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3765, Set: 87}}},                                              // 3764 requestLimit
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3766, Callee: 163}}},                                            // 3765 requestLimit
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                          // 3766 requestLimit
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 332}}},                                             // 3767 cache
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3769, Callee: 165}}},                                            // 3768 cache
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                          // 3769 cache
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3771, Set: 103}}},                                             // 3770 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3772, Callee: 395}}},                                            // 3771 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3773, Set: 32}}},                                              // 3772 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3775, Callee: 179}}},                                            // 3773 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3776, Callee: 182}}},                                            // 3774 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3774}, {Kind: Step, Target: 3776}}},                             // 3775 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3777}}},                                                         // 3776 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3778, Set: 74}}},                                              // 3777 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3779, Callee: 171}}},                                            // 3778 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3780, Set: 333}}},                                             // 3779 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3781, Set: 18}}},                                              // 3780 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3782, Set: 334}}},                                             // 3781 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3783, Set: 268}}},                                             // 3782 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3788, Callee: 269}}},                                            // 3783 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3785, Set: 43}}},                                              // 3784 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3787, Callee: 269}}},                                            // 3785 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3784}}},                                                         // 3786 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3790}}},                                                         // 3787 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3786}, {Kind: Step, Target: 3789}}},                             // 3788 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3792}}},                                                         // 3789 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3788}}},                                                         // 3790 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3793, Set: 43}}},                                              // 3791 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3791}, {Kind: Step, Target: 3793}}},                             // 3792 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3794}}},                                                         // 3793 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3795, Set: 269}}},                                             // 3794 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3796, Set: 335}}},                                             // 3795 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3797, Set: 41}}},                                              // 3796 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3798, Set: 268}}},                                             // 3797 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3803, Callee: 270}}},                                            // 3798 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3800, Set: 43}}},                                              // 3799 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3802, Callee: 270}}},                                            // 3800 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3799}}},                                                         // 3801 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3805}}},                                                         // 3802 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3801}, {Kind: Step, Target: 3804}}},                             // 3803 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3807}}},                                                         // 3804 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3803}}},                                                         // 3805 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3808, Set: 43}}},                                              // 3806 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3806}, {Kind: Step, Target: 3808}}},                             // 3807 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3809}}},                                                         // 3808 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3811, Set: 269}}},                                             // 3809 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3812, Callee: 184}}},                                            // 3810 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3810}, {Kind: Step, Target: 3812}}},                             // 3811 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3816}}},                                                         // 3812 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3815, Callee: 185}}},                                            // 3813 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3813}}},                                                         // 3814 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3818}}},                                                         // 3815 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3814}, {Kind: Step, Target: 3817}}},                             // 3816 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3820}}},                                                         // 3817 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3816}}},                                                         // 3818 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3821, Callee: 204}}},                                            // 3819 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3819}}},                                                         // 3820 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3822}}},                                                         // 3821 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3820}, {Kind: Step, Target: 3823}}},                             // 3822 createInferencer
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                          // 3823 createInferencer
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3825, Callee: 270}}},                                            // 3824 tensorInput
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3826, Set: 202}}},                                             // 3825 tensorInput
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3827, Callee: 139}}},                                            // 3826 tensorInput
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                          // 3827 tensorInput
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3829, Set: 18}}},                                              // 3828 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3830, Set: 336}}},                                             // 3829 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3831, Set: 337}}},                                             // 3830 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3832, Set: 48}}},                                              // 3831 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3833, Set: 338}}},                                             // 3832 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3834, Set: 49}}},                                              // 3833 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3843, Set: 247}}},                                             // 3834 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3840, Callee: 271}}},                                            // 3835 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3837, Set: 43}}},                                              // 3836 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3839, Callee: 271}}},                                            // 3837 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3836}}},                                                         // 3838 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3842}}},                                                         // 3839 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3838}, {Kind: Step, Target: 3841}}},                             // 3840 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3844}}},                                                         // 3841 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3840}}},                                                         // 3842 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3835}, {Kind: Step, Target: 3844}}},                             // 3843 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3845}}},                                                         // 3844 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3846, Set: 248}}},                                             // 3845 tensorDeclaration
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                          // 3846 tensorDeclaration
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3851, Callee: 35}}},                                             // 3847 tensorDimension
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3851, Set: 339}}},                                             // 3848 tensorDimension
	{Rule: 271, Edges: []Edge{{Kind: Accept, Target: 3851, Set: 174}}},                                             // 3849 tensorDimension
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3847}, {Kind: Step, Target: 3848}, {Kind: Step, Target: 3849}}}, // 3850 tensorDimension
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                          // 3851 tensorDimension
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3853, Set: 104}}},                                             // 3852 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3854, Set: 105}}},                                             // 3853 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3855, Callee: 395}}},                                            // 3854 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3856, Set: 32}}},                                              // 3855 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3858, Callee: 179}}},                                            // 3856 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3859, Callee: 182}}},                                            // 3857 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3857}, {Kind: Step, Target: 3859}}},                             // 3858 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3860}}},                                                         // 3859 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3861, Set: 74}}},                                              // 3860 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3862, Callee: 171}}},                                            // 3861 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3863, Set: 333}}},                                             // 3862 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3865, Set: 18}}},                                              // 3863 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3866, Callee: 273}}},                                            // 3864 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3864}, {Kind: Step, Target: 3866}}},                             // 3865 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3868}}},                                                         // 3866 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3869, Callee: 274}}},                                            // 3867 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3867}, {Kind: Step, Target: 3869}}},                             // 3868 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3871}}},                                                         // 3869 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3872, Callee: 184}}},                                            // 3870 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3870}, {Kind: Step, Target: 3872}}},                             // 3871 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3876}}},                                                         // 3872 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3875, Callee: 185}}},                                            // 3873 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3873}}},                                                         // 3874 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3878}}},                                                         // 3875 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3874}, {Kind: Step, Target: 3877}}},                             // 3876 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3880}}},                                                         // 3877 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3876}}},                                                         // 3878 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3881, Callee: 211}}},                                            // 3879 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3879}}},                                                         // 3880 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3882}}},                                                         // 3881 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3880}, {Kind: Step, Target: 3883}}},                             // 3882 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3888}}},                                                         // 3883 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3885, Set: 34}}},                                              // 3884 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3886, Set: 340}}},                                             // 3885 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3887, Set: 138}}},                                             // 3886 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3889, Set: 341}}},                                             // 3887 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3884}, {Kind: Step, Target: 3889}}},                             // 3888 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3894}}},                                                         // 3889 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3891, Set: 34}}},                                              // 3890 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3892, Set: 342}}},                                             // 3891 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3893, Set: 292}}},                                             // 3892 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Accept, Target: 3895, Set: 296}}},                                             // 3893 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3890}, {Kind: Step, Target: 3895}}},                             // 3894 createWasm
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                          // 3895 createWasm
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3897, Set: 87}}},                                              // 3896 guestFuel
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3898, Set: 88}}},                                              // 3897 guestFuel
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3899, Callee: 163}}},                                            // 3898 guestFuel
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                          // 3899 guestFuel
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3901, Set: 87}}},                                              // 3900 guestMemory
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3902, Set: 343}}},                                             // 3901 guestMemory
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3903, Callee: 167}}},                                            // 3902 guestMemory
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                          // 3903 guestMemory
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3905, Set: 341}}},                                             // 3904 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3906, Set: 104}}},                                             // 3905 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3907, Set: 105}}},                                             // 3906 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3908, Callee: 420}}},                                            // 3907 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3912, Set: 138}}},                                             // 3908 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3910, Set: 39}}},                                              // 3909 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3911, Set: 4}}},                                               // 3910 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3913, Callee: 427}}},                                            // 3911 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3909}, {Kind: Step, Target: 3913}}},                             // 3912 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3914}}},                                                         // 3913 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3931, Set: 40}}},                                              // 3914 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3932, Set: 274}}},                                             // 3915 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3917, Set: 279}}},                                             // 3916 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3932, Set: 344}}},                                             // 3917 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3919, Set: 129}}},                                             // 3918 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3920, Set: 345}}},                                             // 3919 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3921, Set: 268}}},                                             // 3920 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3926, Callee: 276}}},                                            // 3921 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3923, Set: 43}}},                                              // 3922 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3925, Callee: 276}}},                                            // 3923 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3922}}},                                                         // 3924 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3928}}},                                                         // 3925 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3924}, {Kind: Step, Target: 3927}}},                             // 3926 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3929}}},                                                         // 3927 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3926}}},                                                         // 3928 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3930, Set: 269}}},                                             // 3929 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3932}}},                                                         // 3930 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3915}, {Kind: Step, Target: 3916}, {Kind: Step, Target: 3918}}}, // 3931 resetWasm
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                          // 3932 resetWasm
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3934, Callee: 398}}},                                            // 3933 branchValue
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3935, Set: 202}}},                                             // 3934 branchValue
	{Rule: 276, Edges: []Edge{{Kind: Call, Target: 3936, Callee: 277}}},                                            // 3935 branchValue
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                          // 3936 branchValue
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3938, Set: 346}}},                                             // 3937 signedLiteral
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3941, Callee: 278}}},                                            // 3938 signedLiteral
	{Rule: 277, Edges: []Edge{{Kind: Call, Target: 3941, Callee: 170}}},                                            // 3939 signedLiteral
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3937}, {Kind: Step, Target: 3939}}},                             // 3940 signedLiteral
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                          // 3941 signedLiteral
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3943, Set: 25}}},                                              // 3942 number
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                          // 3943 number
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3945, Set: 186}}},                                             // 3944 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3946, Callee: 395}}},                                            // 3945 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3947, Set: 74}}},                                              // 3946 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3948, Set: 137}}},                                             // 3947 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3949, Set: 138}}},                                             // 3948 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3950, Callee: 410}}},                                            // 3949 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3951, Set: 285}}},                                             // 3950 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3953, Callee: 165}}},                                            // 3951 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3954, Callee: 184}}},                                            // 3952 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3952}, {Kind: Step, Target: 3954}}},                             // 3953 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3956}}},                                                         // 3954 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3957, Callee: 209}}},                                            // 3955 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3955}}},                                                         // 3956 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3958}}},                                                         // 3957 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3956}, {Kind: Step, Target: 3959}}},                             // 3958 createGenerator
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                          // 3959 createGenerator
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3961, Set: 186}}},                                             // 3960 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3962, Callee: 421}}},                                            // 3961 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3967, Callee: 281}}},                                            // 3962 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3964, Set: 43}}},                                              // 3963 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Call, Target: 3966, Callee: 281}}},                                            // 3964 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3963}}},                                                         // 3965 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3969}}},                                                         // 3966 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3965}, {Kind: Step, Target: 3968}}},                             // 3967 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                          // 3968 alterGenerator
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3967}}},                                                         // 3969 alterGenerator
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3971, Set: 16}}},                                              // 3970 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3972, Set: 137}}},                                             // 3971 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3973, Set: 138}}},                                             // 3972 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3987, Callee: 410}}},                                            // 3973 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3975, Set: 16}}},                                              // 3974 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3976, Set: 285}}},                                             // 3975 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3987, Callee: 165}}},                                            // 3976 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3978, Set: 16}}},                                              // 3977 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3987, Callee: 184}}},                                            // 3978 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3980, Set: 298}}},                                             // 3979 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3981, Set: 299}}},                                             // 3980 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3987, Callee: 214}}},                                            // 3981 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3983, Set: 54}}},                                              // 3982 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3984, Set: 299}}},                                             // 3983 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3985, Set: 30}}},                                              // 3984 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3987, Callee: 410}}},                                            // 3985 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3970}, {Kind: Step, Target: 3974}, {Kind: Step, Target: 3977}, {Kind: Step, Target: 3979}, {Kind: Step, Target: 3982}}}, // 3986 generatorOperation
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                          // 3987 generatorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 334}}},                                            // 3988 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3988}, {Kind: Step, Target: 3990}}},                             // 3989 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3991}}},                                                         // 3990 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3992, Set: 177}}},                                             // 3991 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3993, Callee: 395}}},                                            // 3992 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3994, Set: 32}}},                                              // 3993 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3996, Callee: 285}}},                                            // 3994 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3997, Callee: 290}}},                                            // 3995 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3995}, {Kind: Step, Target: 3997}}},                             // 3996 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3999}}},                                                         // 3997 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4000, Callee: 182}}},                                            // 3998 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3998}, {Kind: Step, Target: 4000}}},                             // 3999 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4002}}},                                                         // 4000 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4003, Callee: 206}}},                                            // 4001 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4001}}},                                                         // 4002 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4004}}},                                                         // 4003 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4002}, {Kind: Step, Target: 4005}}},                             // 4004 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4007}}},                                                         // 4005 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 4008, Callee: 283}}},                                            // 4006 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 4006}, {Kind: Step, Target: 4008}}},                             // 4007 createIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                          // 4008 createIngestor
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4010, Set: 34}}},                                              // 4009 ingestError
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4011, Set: 295}}},                                             // 4010 ingestError
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4015, Set: 292}}},                                             // 4011 ingestError
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4016, Set: 293}}},                                             // 4012 ingestError
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 4016, Set: 294}}},                                             // 4013 ingestError
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 4016, Callee: 284}}},                                            // 4014 ingestError
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 4012}, {Kind: Step, Target: 4013}, {Kind: Step, Target: 4014}}}, // 4015 ingestError
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                          // 4016 ingestError
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4018, Set: 125}}},                                             // 4017 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4019, Set: 30}}},                                              // 4018 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4029, Callee: 410}}},                                            // 4019 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4021, Set: 16}}},                                              // 4020 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4026, Callee: 202}}},                                            // 4021 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 4023, Set: 43}}},                                              // 4022 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 4025, Callee: 202}}},                                            // 4023 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4022}}},                                                         // 4024 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4028}}},                                                         // 4025 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4024}, {Kind: Step, Target: 4027}}},                             // 4026 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4030}}},                                                         // 4027 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4026}}},                                                         // 4028 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 4020}, {Kind: Step, Target: 4030}}},                             // 4029 generalRoute
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                          // 4030 generalRoute
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4034, Callee: 291}}},                                            // 4031 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4034, Callee: 297}}},                                            // 4032 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4031}, {Kind: Step, Target: 4032}}},                             // 4033 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4036}}},                                                         // 4034 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4037, Callee: 332}}},                                            // 4035 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4035}, {Kind: Step, Target: 4037}}},                             // 4036 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4038}}},                                                         // 4037 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4039, Callee: 286}}},                                            // 4038 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4048}}},                                                         // 4039 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4043, Callee: 319}}},                                            // 4040 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4043, Callee: 320}}},                                            // 4041 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4040}, {Kind: Step, Target: 4041}}},                             // 4042 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4045}}},                                                         // 4043 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 4046, Callee: 332}}},                                            // 4044 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4044}, {Kind: Step, Target: 4046}}},                             // 4045 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4048}}},                                                         // 4046 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 4033}, {Kind: Step, Target: 4042}}},                             // 4047 ingestOrigin
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                          // 4048 ingestOrigin
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4085, Set: 347}}},                                             // 4049 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 74}}},                                              // 4050 decoding
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4086, Callee: 403}}},                                            // 4051 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4054, Set: 69}}},                                              // 4052 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4055, Set: 348}}},                                             // 4053 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4053}, {Kind: Step, Target: 4055}}},                             // 4054 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4056}}},                                                         // 4055 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4057, Set: 42}}},                                              // 4056 decoding
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4062, Callee: 287}}},                                            // 4057 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4059, Set: 43}}},                                              // 4058 decoding
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4061, Callee: 287}}},                                            // 4059 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4058}}},                                                         // 4060 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4064}}},                                                         // 4061 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4060}, {Kind: Step, Target: 4063}}},                             // 4062 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4066}}},                                                         // 4063 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4062}}},                                                         // 4064 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4067, Set: 43}}},                                              // 4065 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4065}, {Kind: Step, Target: 4067}}},                             // 4066 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4068}}},                                                         // 4067 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4069, Set: 44}}},                                              // 4068 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4086}}},                                                         // 4069 decoding
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4071, Callee: 58}}},                                             // 4070 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4072, Set: 42}}},                                              // 4071 decoding
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4077, Callee: 288}}},                                            // 4072 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4074, Set: 43}}},                                              // 4073 decoding
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 4076, Callee: 288}}},                                            // 4074 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4073}}},                                                         // 4075 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4079}}},                                                         // 4076 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4075}, {Kind: Step, Target: 4078}}},                             // 4077 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4081}}},                                                         // 4078 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4077}}},                                                         // 4079 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4082, Set: 43}}},                                              // 4080 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4080}, {Kind: Step, Target: 4082}}},                             // 4081 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4083}}},                                                         // 4082 decoding
	{Rule: 286, Edges: []Edge{{Kind: Accept, Target: 4084, Set: 44}}},                                              // 4083 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4086}}},                                                         // 4084 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 4050}, {Kind: Step, Target: 4052}, {Kind: Step, Target: 4070}}}, // 4085 decoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                          // 4086 decoding
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4088, Callee: 397}}},                                            // 4087 placedField
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4092, Callee: 33}}},                                             // 4088 placedField
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4091, Callee: 289}}},                                            // 4089 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4089}}},                                                         // 4090 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4094}}},                                                         // 4091 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4090}, {Kind: Step, Target: 4093}}},                             // 4092 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4102}}},                                                         // 4093 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4092}}},                                                         // 4094 placedField
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4099, Callee: 41}}},                                             // 4095 placedField
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 4098, Callee: 289}}},                                            // 4096 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4096}}},                                                         // 4097 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4101}}},                                                         // 4098 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4097}, {Kind: Step, Target: 4100}}},                             // 4099 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4103}}},                                                         // 4100 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4099}}},                                                         // 4101 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 4095}, {Kind: Step, Target: 4103}}},                             // 4102 placedField
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                          // 4103 placedField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4105, Callee: 397}}},                                            // 4104 decodedField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4109, Callee: 33}}},                                             // 4105 decodedField
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 289}}},                                            // 4106 decodedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4106}}},                                                         // 4107 decodedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4111}}},                                                         // 4108 decodedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4107}, {Kind: Step, Target: 4110}}},                             // 4109 decodedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                          // 4110 decodedField
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 4109}}},                                                         // 4111 decodedField
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4117, Set: 45}}},                                              // 4112 fieldOption
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4117, Set: 46}}},                                              // 4113 fieldOption
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 4115, Set: 90}}},                                              // 4114 fieldOption
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 4117, Callee: 65}}},                                             // 4115 fieldOption
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 4112}, {Kind: Step, Target: 4113}, {Kind: Step, Target: 4114}}}, // 4116 fieldOption
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                          // 4117 fieldOption
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4126, Set: 141}}},                                             // 4118 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 22}}},                                              // 4119 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4123, Set: 21}}},                                              // 4120 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4122, Set: 349}}},                                             // 4121 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 4124, Set: 255}}},                                             // 4122 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4121}, {Kind: Step, Target: 4124}}},                             // 4123 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4125}}},                                                         // 4124 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 4127, Callee: 398}}},                                            // 4125 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 4119}, {Kind: Step, Target: 4120}}},                             // 4126 timestamp
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                          // 4127 timestamp
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 292}}},                                            // 4128 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 295}}},                                            // 4129 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 296}}},                                            // 4130 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 299}}},                                            // 4131 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 302}}},                                            // 4132 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 303}}},                                            // 4133 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 304}}},                                            // 4134 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 305}}},                                            // 4135 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 306}}},                                            // 4136 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 315}}},                                            // 4137 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 316}}},                                            // 4138 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 317}}},                                            // 4139 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 318}}},                                            // 4140 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 307}}},                                            // 4141 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 308}}},                                            // 4142 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 309}}},                                            // 4143 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 4146, Callee: 310}}},                                            // 4144 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 4128}, {Kind: Step, Target: 4129}, {Kind: Step, Target: 4130}, {Kind: Step, Target: 4131}, {Kind: Step, Target: 4132}, {Kind: Step, Target: 4133}, {Kind: Step, Target: 4134}, {Kind: Step, Target: 4135}, {Kind: Step, Target: 4136}, {Kind: Step, Target: 4137}, {Kind: Step, Target: 4138}, {Kind: Step, Target: 4139}, {Kind: Step, Target: 4140}, {Kind: Step, Target: 4141}, {Kind: Step, Target: 4142}, {Kind: Step, Target: 4143}, {Kind: Step, Target: 4144}}}, // 4145 ingestSource
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                                                      // 4146 ingestSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4148, Set: 142}}},                                                                         // 4147 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4149, Callee: 405}}},                                                                        // 4148 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4150, Set: 350}}},                                                                         // 4149 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4155, Callee: 169}}},                                                                        // 4150 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4152, Set: 43}}},                                                                          // 4151 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4154, Callee: 169}}},                                                                        // 4152 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4151}}},                                                                                     // 4153 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4157}}},                                                                                     // 4154 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4153}, {Kind: Step, Target: 4156}}},                                                         // 4155 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4158}}},                                                                                     // 4156 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4155}}},                                                                                     // 4157 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4159, Set: 310}}},                                                                         // 4158 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4160, Set: 140}}},                                                                         // 4159 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4162, Callee: 294}}},                                                                        // 4160 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4163, Callee: 322}}},                                                                        // 4161 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4161}, {Kind: Step, Target: 4163}}},                                                         // 4162 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4165}}},                                                                                     // 4163 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4166, Callee: 293}}},                                                                        // 4164 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4164}, {Kind: Step, Target: 4166}}},                                                         // 4165 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4169}}},                                                                                     // 4166 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 4168, Set: 62}}},                                                                          // 4167 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 4170, Callee: 323}}},                                                                        // 4168 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 4167}, {Kind: Step, Target: 4170}}},                                                         // 4169 kafkaSource
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                                                      // 4170 kafkaSource
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4172, Set: 34}}},                                                                          // 4171 tombstoneRule
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4173, Set: 351}}},                                                                         // 4172 tombstoneRule
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 352}}},                                                                         // 4173 tombstoneRule
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                                                      // 4174 tombstoneRule
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4176, Set: 353}}},                                                                         // 4175 kafkaOffset
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4177, Set: 312}}},                                                                         // 4176 kafkaOffset
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 4180, Callee: 169}}},                                                                        // 4177 kafkaOffset
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 4180, Set: 4}}},                                                                           // 4178 kafkaOffset
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 4175}, {Kind: Step, Target: 4178}}},                                                         // 4179 kafkaOffset
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                                                      // 4180 kafkaOffset
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4182, Set: 143}}},                                                                         // 4181 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4183, Callee: 405}}},                                                                        // 4182 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4184, Set: 354}}},                                                                         // 4183 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4185, Callee: 169}}},                                                                        // 4184 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 355}}},                                                                         // 4185 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4187, Set: 312}}},                                                                         // 4186 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4189, Callee: 169}}},                                                                        // 4187 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4190, Callee: 322}}},                                                                        // 4188 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4188}, {Kind: Step, Target: 4190}}},                                                         // 4189 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4193}}},                                                                                     // 4190 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 4192, Set: 62}}},                                                                          // 4191 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 4194, Callee: 330}}},                                                                        // 4192 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 4191}, {Kind: Step, Target: 4194}}},                                                         // 4193 natsSource
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                                                      // 4194 natsSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4196, Set: 110}}},                                                                         // 4195 endpointSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4199, Callee: 407}}},                                                                        // 4196 endpointSource
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 4198, Set: 62}}},                                                                          // 4197 endpointSource
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 4200, Callee: 298}}},                                                                        // 4198 endpointSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 4197}, {Kind: Step, Target: 4200}}},                                                         // 4199 endpointSource
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                                                      // 4200 endpointSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4202, Set: 110}}},                                                                         // 4201 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4205, Callee: 77}}},                                                                         // 4202 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4204, Set: 34}}},                                                                          // 4203 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4206, Callee: 406}}},                                                                        // 4204 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4203}, {Kind: Step, Target: 4206}}},                                                         // 4205 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4208}}},                                                                                     // 4206 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4209, Callee: 74}}},                                                                         // 4207 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4207}, {Kind: Step, Target: 4209}}},                                                         // 4208 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4212}}},                                                                                     // 4209 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 4211, Set: 62}}},                                                                          // 4210 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 4213, Callee: 298}}},                                                                        // 4211 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 4210}, {Kind: Step, Target: 4213}}},                                                         // 4212 pathSource
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                                                      // 4213 pathSource
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4223, Callee: 330}}},                                                                        // 4214 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 4217, Set: 289}}},                                                                         // 4215 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4218, Callee: 200}}},                                                                        // 4216 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4216}, {Kind: Step, Target: 4218}}},                                                         // 4217 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4220}}},                                                                                     // 4218 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 4221, Callee: 198}}},                                                                        // 4219 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4219}, {Kind: Step, Target: 4221}}},                                                         // 4220 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4223}}},                                                                                     // 4221 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 4214}, {Kind: Step, Target: 4215}}},                                                         // 4222 endpointMode
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                                                      // 4223 endpointMode
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4225, Set: 111}}},                                                                         // 4224 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4226, Callee: 405}}},                                                                        // 4225 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 4227, Set: 356}}},                                                                         // 4226 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4229, Callee: 165}}},                                                                        // 4227 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4230, Callee: 300}}},                                                                        // 4228 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4228}, {Kind: Step, Target: 4230}}},                                                         // 4229 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4232}}},                                                                                     // 4230 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 4233, Callee: 301}}},                                                                        // 4231 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 4231}, {Kind: Step, Target: 4233}}},                                                         // 4232 httpSource
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                                                      // 4233 httpSource
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4235, Set: 357}}},                                                                         // 4234 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4243, Set: 358}}},                                                                         // 4235 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4244, Set: 80}}},                                                                          // 4236 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4238, Set: 83}}},                                                                          // 4237 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4241, Set: 18}}},                                                                          // 4238 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4240, Set: 90}}},                                                                          // 4239 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 4242, Set: 18}}},                                                                          // 4240 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4239}, {Kind: Step, Target: 4242}}},                                                         // 4241 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4244}}},                                                                                     // 4242 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 4236}, {Kind: Step, Target: 4237}}},                                                         // 4243 nextPage
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                                                      // 4244 nextPage
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4246, Set: 359}}},                                                                         // 4245 pollCursor
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4247, Set: 83}}},                                                                          // 4246 pollCursor
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4248, Set: 18}}},                                                                          // 4247 pollCursor
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4249, Set: 90}}},                                                                          // 4248 pollCursor
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 4250, Set: 18}}},                                                                          // 4249 pollCursor
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                                                      // 4250 pollCursor
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4252, Set: 146}}},                                                                         // 4251 prometheusSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4253, Callee: 405}}},                                                                        // 4252 prometheusSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4254, Set: 360}}},                                                                         // 4253 prometheusSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4255, Set: 18}}},                                                                          // 4254 prometheusSource
	{Rule: 302, Edges: []Edge{{Kind: Accept, Target: 4256, Set: 356}}},                                                                         // 4255 prometheusSource
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4257, Callee: 165}}},                                                                        // 4256 prometheusSource
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                                                      // 4257 prometheusSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4259, Set: 144}}},                                                                         // 4258 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4260, Callee: 405}}},                                                                        // 4259 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4261, Set: 350}}},                                                                         // 4260 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4262, Callee: 169}}},                                                                        // 4261 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4263, Set: 172}}},                                                                         // 4262 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4265, Callee: 169}}},                                                                        // 4263 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4266, Callee: 322}}},                                                                        // 4264 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4264}, {Kind: Step, Target: 4266}}},                                                         // 4265 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4269}}},                                                                                     // 4266 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4268, Set: 62}}},                                                                          // 4267 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4270, Callee: 323}}},                                                                        // 4268 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4267}, {Kind: Step, Target: 4270}}},                                                         // 4269 pulsarSource
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                                                      // 4270 pulsarSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4272, Set: 147}}},                                                                         // 4271 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4273, Callee: 405}}},                                                                        // 4272 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4274, Set: 355}}},                                                                         // 4273 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4276, Callee: 169}}},                                                                        // 4274 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4277, Callee: 322}}},                                                                        // 4275 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4275}, {Kind: Step, Target: 4277}}},                                                         // 4276 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4280}}},                                                                                     // 4277 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4279, Set: 62}}},                                                                          // 4278 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4281, Callee: 324}}},                                                                        // 4279 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4278}, {Kind: Step, Target: 4281}}},                                                         // 4280 rabbitmqSource
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                                                      // 4281 rabbitmqSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4283, Set: 151}}},                                                                         // 4282 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4284, Callee: 405}}},                                                                        // 4283 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4285, Set: 355}}},                                                                         // 4284 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4287, Callee: 169}}},                                                                        // 4285 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4288, Callee: 322}}},                                                                        // 4286 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4286}, {Kind: Step, Target: 4288}}},                                                         // 4287 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4291}}},                                                                                     // 4288 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Accept, Target: 4290, Set: 62}}},                                                                          // 4289 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4292, Callee: 324}}},                                                                        // 4290 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4289}, {Kind: Step, Target: 4292}}},                                                         // 4291 sqsSource
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 4292 sqsSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4294, Set: 148}}},                                                                         // 4293 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4295, Set: 361}}},                                                                         // 4294 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4296, Callee: 405}}},                                                                        // 4295 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4297, Set: 362}}},                                                                         // 4296 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4300, Callee: 169}}},                                                                        // 4297 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4299, Set: 62}}},                                                                          // 4298 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4301, Callee: 330}}},                                                                        // 4299 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4298}, {Kind: Step, Target: 4301}}},                                                         // 4300 redisSource
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 4301 redisSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4303, Set: 143}}},                                                                         // 4302 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4304, Set: 363}}},                                                                         // 4303 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4305, Callee: 405}}},                                                                        // 4304 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4306, Set: 364}}},                                                                         // 4305 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 169}}},                                                                        // 4306 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4308, Set: 353}}},                                                                         // 4307 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4311, Callee: 169}}},                                                                        // 4308 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4310, Set: 354}}},                                                                         // 4309 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4312, Callee: 169}}},                                                                        // 4310 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4309}, {Kind: Step, Target: 4312}}},                                                         // 4311 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4314}}},                                                                                     // 4312 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4315, Callee: 322}}},                                                                        // 4313 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4313}, {Kind: Step, Target: 4315}}},                                                         // 4314 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4318}}},                                                                                     // 4315 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4317, Set: 62}}},                                                                          // 4316 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 323}}},                                                                        // 4317 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4316}, {Kind: Step, Target: 4319}}},                                                         // 4318 jetStreamSource
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 4319 jetStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4321, Set: 148}}},                                                                         // 4320 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4322, Set: 364}}},                                                                         // 4321 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4323, Callee: 405}}},                                                                        // 4322 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4324, Set: 164}}},                                                                         // 4323 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4325, Callee: 169}}},                                                                        // 4324 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4326, Set: 312}}},                                                                         // 4325 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4328, Callee: 169}}},                                                                        // 4326 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4329, Callee: 314}}},                                                                        // 4327 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4327}, {Kind: Step, Target: 4329}}},                                                         // 4328 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4331}}},                                                                                     // 4329 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4332, Callee: 322}}},                                                                        // 4330 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4330}, {Kind: Step, Target: 4332}}},                                                         // 4331 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4335}}},                                                                                     // 4332 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4334, Set: 62}}},                                                                          // 4333 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4336, Callee: 323}}},                                                                        // 4334 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4333}, {Kind: Step, Target: 4336}}},                                                         // 4335 redisStreamSource
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 4336 redisStreamSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4338, Set: 157}}},                                                                         // 4337 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4339, Callee: 405}}},                                                                        // 4338 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4340, Set: 365}}},                                                                         // 4339 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4341, Callee: 169}}},                                                                        // 4340 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4342, Set: 366}}},                                                                         // 4341 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4345, Callee: 169}}},                                                                        // 4342 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4344, Set: 79}}},                                                                          // 4343 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4346, Set: 367}}},                                                                         // 4344 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4343}, {Kind: Step, Target: 4346}}},                                                         // 4345 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4349}}},                                                                                     // 4346 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4348, Set: 62}}},                                                                          // 4347 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4350, Callee: 324}}},                                                                        // 4348 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4347}, {Kind: Step, Target: 4350}}},                                                         // 4349 postgresSource
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                                                      // 4350 postgresSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4352, Set: 368}}},                                                                         // 4351 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4354, Callee: 373}}},                                                                        // 4352 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4355, Callee: 311}}},                                                                        // 4353 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4353}, {Kind: Step, Target: 4355}}},                                                         // 4354 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4357}}},                                                                                     // 4355 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4358, Callee: 312}}},                                                                        // 4356 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4356}, {Kind: Step, Target: 4358}}},                                                         // 4357 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4360}}},                                                                                     // 4358 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4361, Callee: 313}}},                                                                        // 4359 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4359}, {Kind: Step, Target: 4361}}},                                                         // 4360 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4364}}},                                                                                     // 4361 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4363, Set: 62}}},                                                                          // 4362 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4365, Callee: 324}}},                                                                        // 4363 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4362}, {Kind: Step, Target: 4365}}},                                                         // 4364 filesSource
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                                                      // 4365 filesSource
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4367, Set: 319}}},                                                                         // 4366 fileMatch
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4368, Set: 18}}},                                                                          // 4367 fileMatch
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                                                      // 4368 fileMatch
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4370, Set: 356}}},                                                                         // 4369 listEvery
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4371, Callee: 165}}},                                                                        // 4370 listEvery
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                                                      // 4371 listEvery
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4373, Set: 39}}},                                                                          // 4372 timeOrder
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4374, Set: 23}}},                                                                          // 4373 timeOrder
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4375, Set: 301}}},                                                                         // 4374 timeOrder
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                                                      // 4375 timeOrder
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4377, Set: 53}}},                                                                          // 4376 payloadField
	{Rule: 314, Edges: []Edge{{Kind: Call, Target: 4378, Callee: 169}}},                                                                        // 4377 payloadField
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                                                      // 4378 payloadField
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4380, Set: 149}}},                                                                         // 4379 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4381, Callee: 405}}},                                                                        // 4380 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4382, Set: 350}}},                                                                         // 4381 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4384, Callee: 169}}},                                                                        // 4382 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4385, Callee: 322}}},                                                                        // 4383 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4383}, {Kind: Step, Target: 4385}}},                                                         // 4384 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4406}}},                                                                                     // 4385 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4387, Set: 369}}},                                                                         // 4386 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4389, Set: 370}}},                                                                         // 4387 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4386}, {Kind: Step, Target: 4389}}},                                                         // 4388 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4392}}},                                                                                     // 4389 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4391, Set: 371}}},                                                                         // 4390 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4393, Callee: 164}}},                                                                        // 4391 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4390}, {Kind: Step, Target: 4393}}},                                                         // 4392 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4396}}},                                                                                     // 4393 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4395, Set: 62}}},                                                                          // 4394 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4397, Callee: 325}}},                                                                        // 4395 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4394}, {Kind: Step, Target: 4397}}},                                                         // 4396 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4407}}},                                                                                     // 4397 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4399, Set: 369}}},                                                                         // 4398 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4402, Set: 372}}},                                                                         // 4399 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4401, Set: 371}}},                                                                         // 4400 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4403, Callee: 164}}},                                                                        // 4401 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4400}, {Kind: Step, Target: 4403}}},                                                         // 4402 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4404}}},                                                                                     // 4403 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4405, Set: 62}}},                                                                          // 4404 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4407, Callee: 325}}},                                                                        // 4405 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4388}, {Kind: Step, Target: 4398}}},                                                         // 4406 mqttSource
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                                                      // 4407 mqttSource
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4409, Set: 150}}},                                                                         // 4408 zeromqSource
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4412, Callee: 405}}},                                                                        // 4409 zeromqSource
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4411, Set: 62}}},                                                                          // 4410 zeromqSource
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4413, Callee: 330}}},                                                                        // 4411 zeromqSource
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4410}, {Kind: Step, Target: 4413}}},                                                         // 4412 zeromqSource
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                                                      // 4413 zeromqSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4415, Set: 112}}},                                                                         // 4414 websocketsSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4418, Callee: 405}}},                                                                        // 4415 websocketsSource
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4417, Set: 62}}},                                                                          // 4416 websocketsSource
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4419, Callee: 330}}},                                                                        // 4417 websocketsSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4416}, {Kind: Step, Target: 4419}}},                                                         // 4418 websocketsSource
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                                                      // 4419 websocketsSource
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4421, Set: 76}}},                                                                          // 4420 syslogSource
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4424, Callee: 405}}},                                                                        // 4421 syslogSource
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4423, Set: 62}}},                                                                          // 4422 syslogSource
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4425, Callee: 330}}},                                                                        // 4423 syslogSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4422}, {Kind: Step, Target: 4425}}},                                                         // 4424 syslogSource
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                                                      // 4425 syslogSource
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4427, Set: 108}}},                                                                         // 4426 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4428, Set: 41}}},                                                                          // 4427 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4430, Callee: 399}}},                                                                        // 4428 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4431, Callee: 321}}},                                                                        // 4429 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4429}, {Kind: Step, Target: 4431}}},                                                         // 4430 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4434}}},                                                                                     // 4431 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4433, Set: 62}}},                                                                          // 4432 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4435, Callee: 359}}},                                                                        // 4433 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4432}, {Kind: Step, Target: 4435}}},                                                         // 4434 clientSource
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                                                      // 4435 clientSource
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4437, Set: 108}}},                                                                         // 4436 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4439, Callee: 30}}},                                                                         // 4437 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4440, Callee: 321}}},                                                                        // 4438 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4438}, {Kind: Step, Target: 4440}}},                                                         // 4439 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4443}}},                                                                                     // 4440 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4442, Set: 62}}},                                                                          // 4441 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4444, Callee: 359}}},                                                                        // 4442 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4441}, {Kind: Step, Target: 4444}}},                                                         // 4443 fieldsSource
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                                                      // 4444 fieldsSource
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4446, Set: 10}}},                                                                          // 4445 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4447, Set: 27}}},                                                                          // 4446 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4452, Callee: 428}}},                                                                        // 4447 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4449, Set: 43}}},                                                                          // 4448 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4451, Callee: 428}}},                                                                        // 4449 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4448}}},                                                                                     // 4450 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4454}}},                                                                                     // 4451 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4450}, {Kind: Step, Target: 4453}}},                                                         // 4452 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4453 requiredUsers
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4452}}},                                                                                     // 4454 requiredUsers
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4456, Set: 132}}},                                                                         // 4455 instances
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4457, Callee: 163}}},                                                                        // 4456 instances
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4457 instances
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4462, Callee: 326}}},                                                                        // 4458 logMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4462, Callee: 328}}},                                                                        // 4459 logMode
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4462, Callee: 329}}},                                                                        // 4460 logMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4458}, {Kind: Step, Target: 4459}, {Kind: Step, Target: 4460}}},                             // 4461 logMode
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4462 logMode
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4466, Callee: 326}}},                                                                        // 4463 queueMode
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4466, Callee: 328}}},                                                                        // 4464 queueMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4463}, {Kind: Step, Target: 4464}}},                                                         // 4465 queueMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                                                      // 4466 queueMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4472, Callee: 323}}},                                                                        // 4467 mqttMode
	{Rule: 325, Edges: []Edge{{Kind: Call, Target: 4469, Callee: 331}}},                                                                        // 4468 mqttMode
	{Rule: 325, Edges: []Edge{{Kind: Accept, Target: 4470, Set: 290}}},                                                                         // 4469 mqttMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4472}}},                                                                                     // 4470 mqttMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4467}, {Kind: Step, Target: 4468}}},                                                         // 4471 mqttMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                                                      // 4472 mqttMode
	{Rule: 326, Edges: []Edge{{Kind: Accept, Target: 4475, Set: 289}}},                                                                         // 4473 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4476, Callee: 200}}},                                                                        // 4474 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4474}, {Kind: Step, Target: 4476}}},                                                         // 4475 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4478}}},                                                                                     // 4476 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4479, Callee: 327}}},                                                                        // 4477 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4477}, {Kind: Step, Target: 4479}}},                                                         // 4478 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4481}}},                                                                                     // 4479 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4482, Callee: 198}}},                                                                        // 4480 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4480}, {Kind: Step, Target: 4482}}},                                                         // 4481 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4484}}},                                                                                     // 4482 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Call, Target: 4485, Callee: 197}}},                                                                        // 4483 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4483}, {Kind: Step, Target: 4485}}},                                                         // 4484 ackParallel
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4485 ackParallel
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4487, Set: 174}}},                                                                         // 4486 batchTimeout
	{Rule: 327, Edges: []Edge{{Kind: Accept, Target: 4488, Set: 120}}},                                                                         // 4487 batchTimeout
	{Rule: 327, Edges: []Edge{{Kind: Call, Target: 4489, Callee: 165}}},                                                                        // 4488 batchTimeout
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4489 batchTimeout
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4491, Set: 289}}},                                                                         // 4490 ackSequential
	{Rule: 328, Edges: []Edge{{Kind: Accept, Target: 4493, Set: 290}}},                                                                         // 4491 ackSequential
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4494, Callee: 198}}},                                                                        // 4492 ackSequential
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4492}, {Kind: Step, Target: 4494}}},                                                         // 4493 ackSequential
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4496}}},                                                                                     // 4494 ackSequential
	{Rule: 328, Edges: []Edge{{Kind: Call, Target: 4497, Callee: 197}}},                                                                        // 4495 ackSequential
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4495}, {Kind: Step, Target: 4497}}},                                                         // 4496 ackSequential
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4497 ackSequential
	{Rule: 329, Edges: []Edge{{Kind: Call, Target: 4500, Callee: 331}}},                                                                        // 4498 noAckParallel
	{Rule: 329, Edges: []Edge{{Kind: Accept, Target: 4501, Set: 291}}},                                                                         // 4499 noAckParallel
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4499}, {Kind: Step, Target: 4501}}},                                                         // 4500 noAckParallel
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4501 noAckParallel
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4504, Callee: 331}}},                                                                        // 4502 noAckSequential
	{Rule: 330, Edges: []Edge{{Kind: Accept, Target: 4505, Set: 290}}},                                                                         // 4503 noAckSequential
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4503}, {Kind: Step, Target: 4505}}},                                                         // 4504 noAckSequential
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4505 noAckSequential
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4510, Set: 373}}},                                                                         // 4506 noAck
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4508, Set: 374}}},                                                                         // 4507 noAck
	{Rule: 331, Edges: []Edge{{Kind: Accept, Target: 4510, Set: 289}}},                                                                         // 4508 noAck
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4506}, {Kind: Step, Target: 4507}}},                                                         // 4509 noAck
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4510 noAck
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4512, Set: 34}}},                                                                          // 4511 quiesce
	{Rule: 332, Edges: []Edge{{Kind: Accept, Target: 4513, Set: 375}}},                                                                         // 4512 quiesce
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4514, Callee: 333}}},                                                                        // 4513 quiesce
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4514 quiesce
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4532, Set: 376}}},                                                                         // 4515 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4517, Set: 377}}},                                                                         // 4516 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4518, Set: 87}}},                                                                          // 4517 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4519, Set: 271}}},                                                                         // 4518 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4524, Callee: 167}}},                                                                        // 4519 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4521, Set: 34}}},                                                                          // 4520 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4522, Set: 378}}},                                                                         // 4521 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4523, Set: 54}}},                                                                          // 4522 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4525, Set: 379}}},                                                                         // 4523 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4520}, {Kind: Step, Target: 4525}}},                                                         // 4524 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4532}}},                                                                                     // 4525 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4532, Set: 54}}},                                                                          // 4526 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4528, Set: 380}}},                                                                         // 4527 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4529, Set: 287}}},                                                                         // 4528 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Accept, Target: 4530, Set: 326}}},                                                                         // 4529 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4532, Callee: 165}}},                                                                        // 4530 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4515}, {Kind: Step, Target: 4516}, {Kind: Step, Target: 4526}, {Kind: Step, Target: 4527}}}, // 4531 quiesceMode
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4532 quiesceMode
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4534, Set: 381}}},                                                                         // 4533 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 350}}},                                                                         // 4534 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4536, Set: 382}}},                                                                         // 4535 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 355}}},                                                                         // 4536 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4538, Set: 148}}},                                                                         // 4537 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 383}}},                                                                         // 4538 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4540, Set: 143}}},                                                                         // 4539 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 384}}},                                                                         // 4540 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4542, Set: 146}}},                                                                         // 4541 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 360}}},                                                                         // 4542 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4544, Set: 157}}},                                                                         // 4543 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 365}}},                                                                         // 4544 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 368}}},                                                                         // 4545 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4547, Set: 150}}},                                                                         // 4546 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 385}}},                                                                         // 4547 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4549, Set: 111}}},                                                                         // 4548 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 386}}},                                                                         // 4549 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4551, Set: 112}}},                                                                         // 4550 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 387}}},                                                                         // 4551 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4553, Set: 76}}},                                                                          // 4552 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 388}}},                                                                         // 4553 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Accept, Target: 4556, Set: 108}}},                                                                         // 4554 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4533}, {Kind: Step, Target: 4535}, {Kind: Step, Target: 4537}, {Kind: Step, Target: 4539}, {Kind: Step, Target: 4541}, {Kind: Step, Target: 4543}, {Kind: Step, Target: 4545}, {Kind: Step, Target: 4546}, {Kind: Step, Target: 4548}, {Kind: Step, Target: 4550}, {Kind: Step, Target: 4552}, {Kind: Step, Target: 4554}}}, // 4555 ingestorEntity
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                          // 4556 ingestorEntity
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4559, Callee: 334}}},                                            // 4557 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4557}, {Kind: Step, Target: 4559}}},                             // 4558 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4560}}},                                                         // 4559 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4561, Set: 177}}},                                             // 4560 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4562, Callee: 411}}},                                            // 4561 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4567, Callee: 336}}},                                            // 4562 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Accept, Target: 4564, Set: 43}}},                                              // 4563 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4566, Callee: 336}}},                                            // 4564 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4563}}},                                                         // 4565 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4569}}},                                                         // 4566 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4565}, {Kind: Step, Target: 4568}}},                             // 4567 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                          // 4568 alterIngestor
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4567}}},                                                         // 4569 alterIngestor
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4571, Set: 16}}},                                              // 4570 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4574, Set: 32}}},                                              // 4571 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4575, Callee: 291}}},                                            // 4572 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4575, Callee: 319}}},                                            // 4573 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4572}, {Kind: Step, Target: 4573}}},                             // 4574 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4609}}},                                                         // 4575 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4577, Set: 16}}},                                              // 4576 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4578, Set: 347}}},                                             // 4577 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4579, Set: 74}}},                                              // 4578 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4609, Callee: 403}}},                                            // 4579 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4581, Set: 16}}},                                              // 4580 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4609, Callee: 290}}},                                            // 4581 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4583, Set: 54}}},                                              // 4582 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4609, Set: 141}}},                                             // 4583 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4585, Set: 16}}},                                              // 4584 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4586, Set: 272}}},                                             // 4585 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4609, Callee: 183}}},                                            // 4586 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4588, Set: 54}}},                                              // 4587 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4589, Set: 272}}},                                             // 4588 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4609, Set: 201}}},                                             // 4589 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4591, Set: 298}}},                                             // 4590 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4592, Set: 299}}},                                             // 4591 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4609, Callee: 213}}},                                            // 4592 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4594, Set: 54}}},                                              // 4593 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4595, Set: 299}}},                                             // 4594 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4596, Set: 30}}},                                              // 4595 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4609, Callee: 410}}},                                            // 4596 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4598, Set: 16}}},                                              // 4597 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4599, Set: 295}}},                                             // 4598 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4603, Set: 292}}},                                             // 4599 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4604, Set: 293}}},                                             // 4600 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4604, Set: 294}}},                                             // 4601 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4604, Callee: 284}}},                                            // 4602 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4600}, {Kind: Step, Target: 4601}, {Kind: Step, Target: 4602}}}, // 4603 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4609}}},                                                         // 4604 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4606, Set: 16}}},                                              // 4605 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Accept, Target: 4607, Set: 375}}},                                             // 4606 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4609, Callee: 333}}},                                            // 4607 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4570}, {Kind: Step, Target: 4576}, {Kind: Step, Target: 4580}, {Kind: Step, Target: 4582}, {Kind: Step, Target: 4584}, {Kind: Step, Target: 4587}, {Kind: Step, Target: 4590}, {Kind: Step, Target: 4593}, {Kind: Step, Target: 4597}, {Kind: Step, Target: 4605}}}, // 4608 ingestorOperation
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                              // 4609 ingestorOperation
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4611, Set: 389}}},                 // 4610 rewindIngestor
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4612, Set: 177}}},                 // 4611 rewindIngestor
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4615, Callee: 411}}},                // 4612 rewindIngestor
	{Rule: 337, Edges: []Edge{{Kind: Accept, Target: 4614, Set: 30}}},                  // 4613 rewindIngestor
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4616, Callee: 15}}},                 // 4614 rewindIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4613}, {Kind: Step, Target: 4616}}}, // 4615 rewindIngestor
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                              // 4616 rewindIngestor
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4618, Set: 181}}},                 // 4617 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4619, Callee: 395}}},                // 4618 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4620, Set: 32}}},                  // 4619 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4622, Callee: 179}}},                // 4620 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4623, Callee: 339}}},                // 4621 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4621}, {Kind: Step, Target: 4623}}}, // 4622 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4627}}},                             // 4623 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4626, Callee: 185}}},                // 4624 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4624}}},                             // 4625 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4629}}},                             // 4626 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4625}, {Kind: Step, Target: 4628}}}, // 4627 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4630}}},                             // 4628 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4627}}},                             // 4629 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Accept, Target: 4631, Set: 30}}},                  // 4630 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4633, Callee: 340}}},                // 4631 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4634, Callee: 196}}},                // 4632 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4632}, {Kind: Step, Target: 4634}}}, // 4633 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4636}}},                             // 4634 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4637, Callee: 201}}},                // 4635 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4635}, {Kind: Step, Target: 4637}}}, // 4636 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4639}}},                             // 4637 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4640, Callee: 203}}},                // 4638 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4638}, {Kind: Step, Target: 4640}}}, // 4639 createEmitter
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                              // 4640 createEmitter
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4642, Set: 132}}},                 // 4641 perPartition
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4643, Set: 390}}},                 // 4642 perPartition
	{Rule: 339, Edges: []Edge{{Kind: Accept, Target: 4644, Set: 391}}},                 // 4643 perPartition
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                              // 4644 perPartition
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4646, Callee: 342}}},                // 4645 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4647, Callee: 341}}},                // 4646 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4648, Callee: 188}}},                // 4647 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4678}}},                             // 4648 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4652, Callee: 363}}},                // 4649 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4651, Set: 62}}},                  // 4650 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4653, Callee: 383}}},                // 4651 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4650}, {Kind: Step, Target: 4653}}}, // 4652 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4655}}},                             // 4653 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4656, Callee: 183}}},                // 4654 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4654}, {Kind: Step, Target: 4656}}}, // 4655 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4678}}},                             // 4656 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4661, Callee: 381}}},                // 4657 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4662, Callee: 341}}},                // 4658 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4660, Set: 79}}},                  // 4659 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Accept, Target: 4662, Set: 331}}},                 // 4660 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4658}, {Kind: Step, Target: 4659}}}, // 4661 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4663}}},                             // 4662 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4665, Callee: 188}}},                // 4663 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4666, Callee: 386}}},                // 4664 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4664}, {Kind: Step, Target: 4666}}}, // 4665 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4678}}},                             // 4666 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4668, Callee: 384}}},                // 4667 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4670, Callee: 188}}},                // 4668 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4671, Callee: 386}}},                // 4669 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4669}, {Kind: Step, Target: 4671}}}, // 4670 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4678}}},                             // 4671 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4673, Callee: 385}}},                // 4672 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4675, Callee: 188}}},                // 4673 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4676, Callee: 386}}},                // 4674 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4674}, {Kind: Step, Target: 4676}}}, // 4675 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4678}}},                             // 4676 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4645}, {Kind: Step, Target: 4649}, {Kind: Step, Target: 4657}, {Kind: Step, Target: 4667}, {Kind: Step, Target: 4672}}}, // 4677 emitTarget
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                              // 4678 emitTarget
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4687, Set: 89}}},                  // 4679 emitEncoding
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4681, Set: 74}}},                  // 4680 emitEncoding
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4688, Callee: 403}}},                // 4681 emitEncoding
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4685, Set: 69}}},                  // 4682 emitEncoding
	{Rule: 341, Edges: []Edge{{Kind: Accept, Target: 4684, Set: 65}}},                  // 4683 emitEncoding
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4686, Callee: 398}}},                // 4684 emitEncoding
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4683}, {Kind: Step, Target: 4686}}}, // 4685 emitEncoding
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4688}}},                             // 4686 emitEncoding
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4680}, {Kind: Step, Target: 4682}}}, // 4687 emitEncoding
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                              // 4688 emitEncoding
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 343}}},                // 4689 codecSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 345}}},                // 4690 codecSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 346}}},                // 4691 codecSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 347}}},                // 4692 codecSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 348}}},                // 4693 codecSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 349}}},                // 4694 codecSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 350}}},                // 4695 codecSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 351}}},                // 4696 codecSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 352}}},                // 4697 codecSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 356}}},                // 4698 codecSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 357}}},                // 4699 codecSink
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4702, Callee: 372}}},                // 4700 codecSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4689}, {Kind: Step, Target: 4690}, {Kind: Step, Target: 4691}, {Kind: Step, Target: 4692}, {Kind: Step, Target: 4693}, {Kind: Step, Target: 4694}, {Kind: Step, Target: 4695}, {Kind: Step, Target: 4696}, {Kind: Step, Target: 4697}, {Kind: Step, Target: 4698}, {Kind: Step, Target: 4699}, {Kind: Step, Target: 4700}}}, // 4701 codecSink
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                          // 4702 codecSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4704, Set: 142}}},                                             // 4703 kafkaSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4705, Callee: 405}}},                                            // 4704 kafkaSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4706, Set: 350}}},                                             // 4705 kafkaSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4708, Callee: 169}}},                                            // 4706 kafkaSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4709, Callee: 344}}},                                            // 4707 kafkaSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4707}, {Kind: Step, Target: 4709}}},                             // 4708 kafkaSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4712}}},                                                         // 4709 kafkaSink
	{Rule: 343, Edges: []Edge{{Kind: Accept, Target: 4711, Set: 62}}},                                              // 4710 kafkaSink
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4713, Callee: 360}}},                                            // 4711 kafkaSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4710}, {Kind: Step, Target: 4713}}},                             // 4712 kafkaSink
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                          // 4713 kafkaSink
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4715, Set: 392}}},                                             // 4714 exactlyOnce
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4716, Set: 393}}},                                             // 4715 exactlyOnce
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4717, Set: 74}}},                                              // 4716 exactlyOnce
	{Rule: 344, Edges: []Edge{{Kind: Accept, Target: 4718, Set: 350}}},                                             // 4717 exactlyOnce
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4719, Callee: 169}}},                                            // 4718 exactlyOnce
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                          // 4719 exactlyOnce
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4721, Set: 143}}},                                             // 4720 natsSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4722, Callee: 405}}},                                            // 4721 natsSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4723, Set: 354}}},                                             // 4722 natsSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4724, Callee: 169}}},                                            // 4723 natsSink
	{Rule: 345, Edges: []Edge{{Kind: Accept, Target: 4725, Set: 62}}},                                              // 4724 natsSink
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4726, Callee: 362}}},                                            // 4725 natsSink
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                          // 4726 natsSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4728, Set: 144}}},                                             // 4727 pulsarSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4729, Callee: 405}}},                                            // 4728 pulsarSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4730, Set: 350}}},                                             // 4729 pulsarSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4733, Callee: 169}}},                                            // 4730 pulsarSink
	{Rule: 346, Edges: []Edge{{Kind: Accept, Target: 4732, Set: 62}}},                                              // 4731 pulsarSink
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4734, Callee: 360}}},                                            // 4732 pulsarSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4731}, {Kind: Step, Target: 4734}}},                             // 4733 pulsarSink
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                          // 4734 pulsarSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4736, Set: 147}}},                                             // 4735 rabbitmqSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4737, Callee: 405}}},                                            // 4736 rabbitmqSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4738, Set: 355}}},                                             // 4737 rabbitmqSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4741, Callee: 169}}},                                            // 4738 rabbitmqSink
	{Rule: 347, Edges: []Edge{{Kind: Accept, Target: 4740, Set: 62}}},                                              // 4739 rabbitmqSink
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4742, Callee: 360}}},                                            // 4740 rabbitmqSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4739}, {Kind: Step, Target: 4742}}},                             // 4741 rabbitmqSink
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                          // 4742 rabbitmqSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4744, Set: 148}}},                                             // 4743 redisSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4745, Set: 361}}},                                             // 4744 redisSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4746, Callee: 405}}},                                            // 4745 redisSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4747, Set: 362}}},                                             // 4746 redisSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4750, Callee: 169}}},                                            // 4747 redisSink
	{Rule: 348, Edges: []Edge{{Kind: Accept, Target: 4749, Set: 62}}},                                              // 4748 redisSink
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4751, Callee: 358}}},                                            // 4749 redisSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4748}, {Kind: Step, Target: 4751}}},                             // 4750 redisSink
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                          // 4751 redisSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4753, Set: 148}}},                                             // 4752 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4754, Set: 364}}},                                             // 4753 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4755, Callee: 405}}},                                            // 4754 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4756, Set: 164}}},                                             // 4755 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4758, Callee: 169}}},                                            // 4756 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4759, Callee: 314}}},                                            // 4757 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4757}, {Kind: Step, Target: 4759}}},                             // 4758 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4763}}},                                                         // 4759 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4761, Set: 394}}},                                             // 4760 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4762, Set: 139}}},                                             // 4761 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4764, Callee: 163}}},                                            // 4762 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4760}, {Kind: Step, Target: 4764}}},                             // 4763 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4767}}},                                                         // 4764 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Accept, Target: 4766, Set: 62}}},                                              // 4765 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4768, Callee: 360}}},                                            // 4766 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4765}, {Kind: Step, Target: 4768}}},                             // 4767 redisStreamSink
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                          // 4768 redisStreamSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4770, Set: 149}}},                                             // 4769 mqttSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4771, Callee: 405}}},                                            // 4770 mqttSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4772, Set: 350}}},                                             // 4771 mqttSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4775, Callee: 169}}},                                            // 4772 mqttSink
	{Rule: 350, Edges: []Edge{{Kind: Accept, Target: 4774, Set: 62}}},                                              // 4773 mqttSink
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4776, Callee: 361}}},                                            // 4774 mqttSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4773}, {Kind: Step, Target: 4776}}},                             // 4775 mqttSink
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                          // 4776 mqttSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4778, Set: 150}}},                                             // 4777 zeromqSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4781, Callee: 405}}},                                            // 4778 zeromqSink
	{Rule: 351, Edges: []Edge{{Kind: Accept, Target: 4780, Set: 62}}},                                              // 4779 zeromqSink
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4782, Callee: 358}}},                                            // 4780 zeromqSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4779}, {Kind: Step, Target: 4782}}},                             // 4781 zeromqSink
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                          // 4782 zeromqSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4784, Set: 151}}},                                             // 4783 sqsSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4785, Callee: 405}}},                                            // 4784 sqsSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4786, Set: 355}}},                                             // 4785 sqsSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4788, Callee: 355}}},                                            // 4786 sqsSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4789, Callee: 353}}},                                            // 4787 sqsSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4787}, {Kind: Step, Target: 4789}}},                             // 4788 sqsSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4790}}},                                                         // 4789 sqsSink
	{Rule: 352, Edges: []Edge{{Kind: Accept, Target: 4791, Set: 62}}},                                              // 4790 sqsSink
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4792, Callee: 354}}},                                            // 4791 sqsSink
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                          // 4792 sqsSink
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4794, Set: 395}}},                                             // 4793 fifoGroup
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4798, Set: 312}}},                                             // 4794 fifoGroup
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4796, Set: 32}}},                                              // 4795 fifoGroup
	{Rule: 353, Edges: []Edge{{Kind: Accept, Target: 4799, Set: 129}}},                                             // 4796 fifoGroup
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4799, Callee: 139}}},                                            // 4797 fifoGroup
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4795}, {Kind: Step, Target: 4797}}},                             // 4798 fifoGroup
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                          // 4799 fifoGroup
	{Rule: 354, Edges: []Edge{{Kind: Accept, Target: 4802, Set: 396}}},                                             // 4800 sqsSinkMode
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4803, Callee: 197}}},                                            // 4801 sqsSinkMode
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4801}, {Kind: Step, Target: 4803}}},                             // 4802 sqsSinkMode
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                          // 4803 sqsSinkMode
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4809, Callee: 175}}},                                            // 4804 sqsQueue
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4806, Set: 266}}},                                             // 4805 sqsQueue
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4808, Callee: 175}}},                                            // 4806 sqsQueue
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4805}}},                                                         // 4807 sqsQueue
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4811}}},                                                         // 4808 sqsQueue
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4807}, {Kind: Step, Target: 4810}}},                             // 4809 sqsQueue
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4814}}},                                                         // 4810 sqsQueue
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4809}}},                                                         // 4811 sqsQueue
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4813, Set: 255}}},                                             // 4812 sqsQueue
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4815, Set: 395}}},                                             // 4813 sqsQueue
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4812}, {Kind: Step, Target: 4815}}},                             // 4814 sqsQueue
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4818}}},                                                         // 4815 sqsQueue
	{Rule: 355, Edges: []Edge{{Kind: Accept, Target: 4818, Set: 18}}},                                              // 4816 sqsQueue
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4804}, {Kind: Step, Target: 4816}}},                             // 4817 sqsQueue
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                          // 4818 sqsQueue
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4820, Set: 145}}},                                             // 4819 sentrySink
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4823, Callee: 405}}},                                            // 4820 sentrySink
	{Rule: 356, Edges: []Edge{{Kind: Accept, Target: 4822, Set: 62}}},                                              // 4821 sentrySink
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4824, Callee: 383}}},                                            // 4822 sentrySink
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4821}, {Kind: Step, Target: 4824}}},                             // 4823 sentrySink
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                          // 4824 sentrySink
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4826, Set: 76}}},                                              // 4825 syslogSink
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4829, Callee: 405}}},                                            // 4826 syslogSink
	{Rule: 357, Edges: []Edge{{Kind: Accept, Target: 4828, Set: 62}}},                                              // 4827 syslogSink
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4830, Callee: 358}}},                                            // 4828 syslogSink
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4827}, {Kind: Step, Target: 4830}}},                             // 4829 syslogSink
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                          // 4830 syslogSink
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4833, Callee: 331}}},                                            // 4831 noAckMode
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4834, Callee: 197}}},                                            // 4832 noAckMode
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4832}, {Kind: Step, Target: 4834}}},                             // 4833 noAckMode
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                          // 4834 noAckMode
	{Rule: 359, Edges: []Edge{{Kind: Accept, Target: 4837, Set: 289}}},                                             // 4835 ackMode
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4838, Callee: 199}}},                                            // 4836 ackMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4836}, {Kind: Step, Target: 4838}}},                             // 4837 ackMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4840}}},                                                         // 4838 ackMode
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4841, Callee: 198}}},                                            // 4839 ackMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4839}, {Kind: Step, Target: 4841}}},                             // 4840 ackMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4843}}},                                                         // 4841 ackMode
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4844, Callee: 197}}},                                            // 4842 ackMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4842}, {Kind: Step, Target: 4844}}},                             // 4843 ackMode
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                          // 4844 ackMode
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4848, Callee: 358}}},                                            // 4845 brokerMode
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4848, Callee: 359}}},                                            // 4846 brokerMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4845}, {Kind: Step, Target: 4846}}},                             // 4847 brokerMode
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                          // 4848 brokerMode
	{Rule: 361, Edges: []Edge{{Kind: Accept, Target: 4850, Set: 371}}},                                             // 4849 mqttSinkMode
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4853, Callee: 164}}},                                            // 4850 mqttSinkMode
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4854, Callee: 197}}},                                            // 4851 mqttSinkMode
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4854, Callee: 359}}},                                            // 4852 mqttSinkMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4851}, {Kind: Step, Target: 4852}, {Kind: Step, Target: 4854}}}, // 4853 mqttSinkMode
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                          // 4854 mqttSinkMode
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4859, Callee: 358}}},                                            // 4855 natsSinkMode
	{Rule: 362, Edges: []Edge{{Kind: Accept, Target: 4857, Set: 363}}},                                             // 4856 natsSinkMode
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4859, Callee: 359}}},                                            // 4857 natsSinkMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4855}, {Kind: Step, Target: 4856}}},                             // 4858 natsSinkMode
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                          // 4859 natsSinkMode
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4867, Callee: 364}}},                                            // 4860 rowSink
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4867, Callee: 365}}},                                            // 4861 rowSink
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4867, Callee: 366}}},                                            // 4862 rowSink
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4867, Callee: 367}}},                                            // 4863 rowSink
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4867, Callee: 368}}},                                            // 4864 rowSink
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4867, Callee: 371}}},                                            // 4865 rowSink
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4860}, {Kind: Step, Target: 4861}, {Kind: Step, Target: 4862}, {Kind: Step, Target: 4863}, {Kind: Step, Target: 4864}, {Kind: Step, Target: 4865}}}, // 4866 rowSink
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4867 rowSink
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4869, Set: 156}}},                                                                         // 4868 clickhouseSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4870, Callee: 405}}},                                                                        // 4869 clickhouseSink
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4871, Set: 397}}},                                                                         // 4870 clickhouseSink
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4872, Set: 30}}},                                                                          // 4871 clickhouseSink
	{Rule: 364, Edges: []Edge{{Kind: Accept, Target: 4873, Set: 329}}},                                                                         // 4872 clickhouseSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4875, Callee: 169}}},                                                                        // 4873 clickhouseSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4876, Callee: 376}}},                                                                        // 4874 clickhouseSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4874}, {Kind: Step, Target: 4876}}},                                                         // 4875 clickhouseSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4878}}},                                                                                     // 4876 clickhouseSink
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4879, Callee: 379}}},                                                                        // 4877 clickhouseSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4877}, {Kind: Step, Target: 4879}}},                                                         // 4878 clickhouseSink
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4879 clickhouseSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4881, Set: 157}}},                                                                         // 4880 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4882, Callee: 405}}},                                                                        // 4881 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4883, Set: 397}}},                                                                         // 4882 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4884, Set: 30}}},                                                                          // 4883 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4885, Set: 329}}},                                                                         // 4884 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4887, Callee: 169}}},                                                                        // 4885 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4888, Callee: 376}}},                                                                        // 4886 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4886}, {Kind: Step, Target: 4888}}},                                                         // 4887 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4895}}},                                                                                     // 4888 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4890, Set: 34}}},                                                                          // 4889 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Accept, Target: 4892, Set: 398}}},                                                                         // 4890 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4893, Callee: 378}}},                                                                        // 4891 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4891}, {Kind: Step, Target: 4893}}},                                                         // 4892 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4894}}},                                                                                     // 4893 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4896, Callee: 369}}},                                                                        // 4894 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4889}, {Kind: Step, Target: 4896}}},                                                         // 4895 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4898}}},                                                                                     // 4896 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4899, Callee: 379}}},                                                                        // 4897 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4897}, {Kind: Step, Target: 4899}}},                                                         // 4898 postgresSink
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4899 postgresSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4901, Set: 158}}},                                                                         // 4900 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4902, Callee: 405}}},                                                                        // 4901 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4903, Set: 397}}},                                                                         // 4902 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4904, Set: 30}}},                                                                          // 4903 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4905, Set: 329}}},                                                                         // 4904 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4907, Callee: 169}}},                                                                        // 4905 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4908, Callee: 376}}},                                                                        // 4906 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4906}, {Kind: Step, Target: 4908}}},                                                         // 4907 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4912}}},                                                                                     // 4908 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4910, Set: 34}}},                                                                          // 4909 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Accept, Target: 4911, Set: 398}}},                                                                         // 4910 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4913, Callee: 369}}},                                                                        // 4911 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4909}, {Kind: Step, Target: 4913}}},                                                         // 4912 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4915}}},                                                                                     // 4913 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Call, Target: 4916, Callee: 379}}},                                                                        // 4914 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 4914}, {Kind: Step, Target: 4916}}},                                                         // 4915 mysqlSink
	{Rule: 366, Edges: []Edge{{Kind: Step, Target: 733}}},                                                                                      // 4916 mysqlSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4918, Set: 159}}},                                                                         // 4917 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4919, Callee: 405}}},                                                                        // 4918 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4920, Set: 397}}},                                                                         // 4919 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4921, Set: 30}}},                                                                          // 4920 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4922, Set: 399}}},                                                                         // 4921 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4924, Callee: 169}}},                                                                        // 4922 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4925, Callee: 376}}},                                                                        // 4923 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4923}, {Kind: Step, Target: 4925}}},                                                         // 4924 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4931}}},                                                                                     // 4925 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4927, Set: 34}}},                                                                          // 4926 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Accept, Target: 4928, Set: 398}}},                                                                         // 4927 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4929, Callee: 378}}},                                                                        // 4928 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4930, Callee: 369}}},                                                                        // 4929 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4932}}},                                                                                     // 4930 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4926}, {Kind: Step, Target: 4932}}},                                                         // 4931 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4934}}},                                                                                     // 4932 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Call, Target: 4935, Callee: 379}}},                                                                        // 4933 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 4933}, {Kind: Step, Target: 4935}}},                                                         // 4934 mongodbSink
	{Rule: 367, Edges: []Edge{{Kind: Step, Target: 735}}},                                                                                      // 4935 mongodbSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4937, Set: 400}}},                                                                         // 4936 icebergSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4938, Set: 34}}},                                                                          // 4937 icebergSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4939, Set: 401}}},                                                                         // 4938 icebergSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4940, Callee: 405}}},                                                                        // 4939 icebergSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4941, Set: 329}}},                                                                         // 4940 icebergSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4943, Callee: 169}}},                                                                        // 4941 icebergSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4944, Callee: 376}}},                                                                        // 4942 icebergSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4942}, {Kind: Step, Target: 4944}}},                                                         // 4943 icebergSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 4945}}},                                                                                     // 4944 icebergSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4946, Set: 402}}},                                                                         // 4945 icebergSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4947, Set: 18}}},                                                                          // 4946 icebergSink
	{Rule: 368, Edges: []Edge{{Kind: Accept, Target: 4948, Set: 403}}},                                                                         // 4947 icebergSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4949, Callee: 405}}},                                                                        // 4948 icebergSink
	{Rule: 368, Edges: []Edge{{Kind: Call, Target: 4950, Callee: 380}}},                                                                        // 4949 icebergSink
	{Rule: 368, Edges: []Edge{{Kind: Step, Target: 737}}},                                                                                      // 4950 icebergSink
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4962, Set: 404}}},                                                                         // 4951 conflictAction
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4963, Set: 405}}},                                                                         // 4952 conflictAction
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4957, Set: 406}}},                                                                         // 4953 conflictAction
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4955, Set: 249}}},                                                                         // 4954 conflictAction
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4956, Set: 407}}},                                                                         // 4955 conflictAction
	{Rule: 369, Edges: []Edge{{Kind: Accept, Target: 4958, Set: 18}}},                                                                          // 4956 conflictAction
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4954}, {Kind: Step, Target: 4958}}},                                                         // 4957 conflictAction
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4960}}},                                                                                     // 4958 conflictAction
	{Rule: 369, Edges: []Edge{{Kind: Call, Target: 4961, Callee: 370}}},                                                                        // 4959 conflictAction
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4959}, {Kind: Step, Target: 4961}}},                                                         // 4960 conflictAction
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4963}}},                                                                                     // 4961 conflictAction
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 4952}, {Kind: Step, Target: 4953}}},                                                         // 4962 conflictAction
	{Rule: 369, Edges: []Edge{{Kind: Step, Target: 739}}},                                                                                      // 4963 conflictAction
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4965, Set: 233}}},                                                                         // 4964 conflictDelete
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4966, Set: 176}}},                                                                         // 4965 conflictDelete
	{Rule: 370, Edges: []Edge{{Kind: Accept, Target: 4967, Set: 254}}},                                                                         // 4966 conflictDelete
	{Rule: 370, Edges: []Edge{{Kind: Call, Target: 4968, Callee: 139}}},                                                                        // 4967 conflictDelete
	{Rule: 370, Edges: []Edge{{Kind: Step, Target: 741}}},                                                                                      // 4968 conflictDelete
	{Rule: 371, Edges: []Edge{{Kind: Accept, Target: 4970, Set: 82}}},                                                                          // 4969 parquetSink
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4972, Callee: 373}}},                                                                        // 4970 parquetSink
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4973, Callee: 376}}},                                                                        // 4971 parquetSink
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4971}, {Kind: Step, Target: 4973}}},                                                         // 4972 parquetSink
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4975}}},                                                                                     // 4973 parquetSink
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4976, Callee: 374}}},                                                                        // 4974 parquetSink
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4974}, {Kind: Step, Target: 4976}}},                                                         // 4975 parquetSink
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4978}}},                                                                                     // 4976 parquetSink
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4979, Callee: 375}}},                                                                        // 4977 parquetSink
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4977}, {Kind: Step, Target: 4979}}},                                                         // 4978 parquetSink
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 4980}}},                                                                                     // 4979 parquetSink
	{Rule: 371, Edges: []Edge{{Kind: Call, Target: 4981, Callee: 380}}},                                                                        // 4980 parquetSink
	{Rule: 371, Edges: []Edge{{Kind: Step, Target: 743}}},                                                                                      // 4981 parquetSink
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4983, Set: 408}}},                                                                         // 4982 linesSink
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4985, Callee: 373}}},                                                                        // 4983 linesSink
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4986, Callee: 374}}},                                                                        // 4984 linesSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4984}, {Kind: Step, Target: 4986}}},                                                         // 4985 linesSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4988}}},                                                                                     // 4986 linesSink
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4989, Callee: 375}}},                                                                        // 4987 linesSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4987}, {Kind: Step, Target: 4989}}},                                                         // 4988 linesSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4990}}},                                                                                     // 4989 linesSink
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4993, Callee: 380}}},                                                                        // 4990 linesSink
	{Rule: 372, Edges: []Edge{{Kind: Accept, Target: 4992, Set: 62}}},                                                                          // 4991 linesSink
	{Rule: 372, Edges: []Edge{{Kind: Call, Target: 4994, Callee: 383}}},                                                                        // 4992 linesSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 4991}, {Kind: Step, Target: 4994}}},                                                         // 4993 linesSink
	{Rule: 372, Edges: []Edge{{Kind: Step, Target: 745}}},                                                                                      // 4994 linesSink
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4996, Set: 34}}},                                                                          // 4995 objectPlace
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4997, Set: 409}}},                                                                         // 4996 objectPlace
	{Rule: 373, Edges: []Edge{{Kind: Call, Target: 4998, Callee: 405}}},                                                                        // 4997 objectPlace
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 4999, Set: 402}}},                                                                         // 4998 objectPlace
	{Rule: 373, Edges: []Edge{{Kind: Accept, Target: 5000, Set: 18}}},                                                                          // 4999 objectPlace
	{Rule: 373, Edges: []Edge{{Kind: Step, Target: 747}}},                                                                                      // 5000 objectPlace
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 5002, Set: 391}}},                                                                         // 5001 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 5003, Set: 140}}},                                                                         // 5002 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 5004, Set: 268}}},                                                                         // 5003 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 5009, Callee: 377}}},                                                                        // 5004 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 5006, Set: 43}}},                                                                          // 5005 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Call, Target: 5008, Callee: 377}}},                                                                        // 5006 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5005}}},                                                                                     // 5007 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5011}}},                                                                                     // 5008 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5007}, {Kind: Step, Target: 5010}}},                                                         // 5009 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5013}}},                                                                                     // 5010 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5009}}},                                                                                     // 5011 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 5014, Set: 43}}},                                                                          // 5012 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5012}, {Kind: Step, Target: 5014}}},                                                         // 5013 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 5015}}},                                                                                     // 5014 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Accept, Target: 5016, Set: 269}}},                                                                         // 5015 partitionBy
	{Rule: 374, Edges: []Edge{{Kind: Step, Target: 749}}},                                                                                      // 5016 partitionBy
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5018, Set: 410}}},                                                                         // 5017 compression
	{Rule: 375, Edges: []Edge{{Kind: Accept, Target: 5019, Set: 411}}},                                                                         // 5018 compression
	{Rule: 375, Edges: []Edge{{Kind: Step, Target: 751}}},                                                                                      // 5019 compression
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5021, Set: 345}}},                                                                         // 5020 valuesMap
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5022, Set: 268}}},                                                                         // 5021 valuesMap
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 5027, Callee: 377}}},                                                                        // 5022 valuesMap
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5024, Set: 43}}},                                                                          // 5023 valuesMap
	{Rule: 376, Edges: []Edge{{Kind: Call, Target: 5026, Callee: 377}}},                                                                        // 5024 valuesMap
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5023}}},                                                                                     // 5025 valuesMap
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5029}}},                                                                                     // 5026 valuesMap
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5025}, {Kind: Step, Target: 5028}}},                                                         // 5027 valuesMap
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5031}}},                                                                                     // 5028 valuesMap
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5027}}},                                                                                     // 5029 valuesMap
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5032, Set: 43}}},                                                                          // 5030 valuesMap
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5030}, {Kind: Step, Target: 5032}}},                                                         // 5031 valuesMap
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 5033}}},                                                                                     // 5032 valuesMap
	{Rule: 376, Edges: []Edge{{Kind: Accept, Target: 5034, Set: 269}}},                                                                         // 5033 valuesMap
	{Rule: 376, Edges: []Edge{{Kind: Step, Target: 753}}},                                                                                      // 5034 valuesMap
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5036, Set: 18}}},                                                                          // 5035 valueItem
	{Rule: 377, Edges: []Edge{{Kind: Accept, Target: 5037, Set: 202}}},                                                                         // 5036 valueItem
	{Rule: 377, Edges: []Edge{{Kind: Call, Target: 5038, Callee: 139}}},                                                                        // 5037 valueItem
	{Rule: 377, Edges: []Edge{{Kind: Step, Target: 755}}},                                                                                      // 5038 valueItem
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5040, Set: 42}}},                                                                          // 5039 conflictTarget
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5045, Set: 18}}},                                                                          // 5040 conflictTarget
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5042, Set: 43}}},                                                                          // 5041 conflictTarget
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5044, Set: 18}}},                                                                          // 5042 conflictTarget
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5041}}},                                                                                     // 5043 conflictTarget
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5047}}},                                                                                     // 5044 conflictTarget
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5043}, {Kind: Step, Target: 5046}}},                                                         // 5045 conflictTarget
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5049}}},                                                                                     // 5046 conflictTarget
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5045}}},                                                                                     // 5047 conflictTarget
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5050, Set: 43}}},                                                                          // 5048 conflictTarget
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5048}, {Kind: Step, Target: 5050}}},                                                         // 5049 conflictTarget
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 5051}}},                                                                                     // 5050 conflictTarget
	{Rule: 378, Edges: []Edge{{Kind: Accept, Target: 5052, Set: 44}}},                                                                          // 5051 conflictTarget
	{Rule: 378, Edges: []Edge{{Kind: Step, Target: 757}}},                                                                                      // 5052 conflictTarget
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5054, Set: 6}}},                                                                           // 5053 maxBatch
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5055, Set: 87}}},                                                                          // 5054 maxBatch
	{Rule: 379, Edges: []Edge{{Kind: Accept, Target: 5056, Set: 174}}},                                                                         // 5055 maxBatch
	{Rule: 379, Edges: []Edge{{Kind: Call, Target: 5057, Callee: 163}}},                                                                        // 5056 maxBatch
	{Rule: 379, Edges: []Edge{{Kind: Step, Target: 759}}},                                                                                      // 5057 maxBatch
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5059, Set: 220}}},                                                                         // 5058 commitPolicy
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5060, Set: 285}}},                                                                         // 5059 commitPolicy
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 5061, Callee: 165}}},                                                                        // 5060 commitPolicy
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5062, Set: 87}}},                                                                          // 5061 commitPolicy
	{Rule: 380, Edges: []Edge{{Kind: Accept, Target: 5063, Set: 271}}},                                                                         // 5062 commitPolicy
	{Rule: 380, Edges: []Edge{{Kind: Call, Target: 5064, Callee: 167}}},                                                                        // 5063 commitPolicy
	{Rule: 380, Edges: []Edge{{Kind: Step, Target: 761}}},                                                                                      // 5064 commitPolicy
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5066, Set: 111}}},                                                                         // 5065 httpSink
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5068, Callee: 405}}},                                                                        // 5066 httpSink
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5069, Callee: 382}}},                                                                        // 5067 httpSink
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5067}, {Kind: Step, Target: 5069}}},                                                         // 5068 httpSink
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5070}}},                                                                                     // 5069 httpSink
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5071, Set: 64}}},                                                                          // 5070 httpSink
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5074, Callee: 139}}},                                                                        // 5071 httpSink
	{Rule: 381, Edges: []Edge{{Kind: Accept, Target: 5073, Set: 62}}},                                                                          // 5072 httpSink
	{Rule: 381, Edges: []Edge{{Kind: Call, Target: 5075, Callee: 383}}},                                                                        // 5073 httpSink
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 5072}, {Kind: Step, Target: 5075}}},                                                         // 5074 httpSink
	{Rule: 381, Edges: []Edge{{Kind: Step, Target: 763}}},                                                                                      // 5075 httpSink
	{Rule: 382, Edges: []Edge{{Kind: Accept, Target: 5077, Set: 412}}},                                                                         // 5076 method
	{Rule: 382, Edges: []Edge{{Kind: Call, Target: 5078, Callee: 139}}},                                                                        // 5077 method
	{Rule: 382, Edges: []Edge{{Kind: Step, Target: 765}}},                                                                                      // 5078 method
	{Rule: 383, Edges: []Edge{{Kind: Accept, Target: 5081, Set: 289}}},                                                                         // 5079 requestMode
	{Rule: 383, Edges: []Edge{{Kind: Call, Target: 5082, Callee: 197}}},                                                                        // 5080 requestMode
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 5080}, {Kind: Step, Target: 5082}}},                                                         // 5081 requestMode
	{Rule: 383, Edges: []Edge{{Kind: Step, Target: 767}}},                                                                                      // 5082 requestMode
	{Rule: 384, Edges: []Edge{{Kind: Accept, Target: 5084, Set: 108}}},                                                                         // 5083 clientSink
	{Rule: 384, Edges: []Edge{{Kind: Accept, Target: 5085, Set: 41}}},                                                                          // 5084 clientSink
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 5087, Callee: 399}}},                                                                        // 5085 clientSink
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 5088, Callee: 321}}},                                                                        // 5086 clientSink
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 5086}, {Kind: Step, Target: 5088}}},                                                         // 5087 clientSink
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 5091}}},                                                                                     // 5088 clientSink
	{Rule: 384, Edges: []Edge{{Kind: Accept, Target: 5090, Set: 62}}},                                                                          // 5089 clientSink
	{Rule: 384, Edges: []Edge{{Kind: Call, Target: 5092, Callee: 359}}},                                                                        // 5090 clientSink
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 5089}, {Kind: Step, Target: 5092}}},                                                         // 5091 clientSink
	{Rule: 384, Edges: []Edge{{Kind: Step, Target: 769}}},                                                                                      // 5092 clientSink
	{Rule: 385, Edges: []Edge{{Kind: Accept, Target: 5095, Set: 108}}},                                                                         // 5093 derivedSink
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 5096, Callee: 321}}},                                                                        // 5094 derivedSink
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5094}, {Kind: Step, Target: 5096}}},                                                         // 5095 derivedSink
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5099}}},                                                                                     // 5096 derivedSink
	{Rule: 385, Edges: []Edge{{Kind: Accept, Target: 5098, Set: 62}}},                                                                          // 5097 derivedSink
	{Rule: 385, Edges: []Edge{{Kind: Call, Target: 5100, Callee: 359}}},                                                                        // 5098 derivedSink
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 5097}, {Kind: Step, Target: 5100}}},                                                         // 5099 derivedSink
	{Rule: 385, Edges: []Edge{{Kind: Step, Target: 771}}},                                                                                      // 5100 derivedSink
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5102, Set: 174}}},                                                                         // 5101 clientBatch
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5103, Set: 87}}},                                                                          // 5102 clientBatch
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5104, Set: 314}}},                                                                         // 5103 clientBatch
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5105, Callee: 163}}},                                                                        // 5104 clientBatch
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5106, Set: 87}}},                                                                          // 5105 clientBatch
	{Rule: 386, Edges: []Edge{{Kind: Accept, Target: 5107, Set: 271}}},                                                                         // 5106 clientBatch
	{Rule: 386, Edges: []Edge{{Kind: Call, Target: 5108, Callee: 167}}},                                                                        // 5107 clientBatch
	{Rule: 386, Edges: []Edge{{Kind: Step, Target: 773}}},                                                                                      // 5108 clientBatch
	{Rule: 387, Edges: []Edge{{Kind: Accept, Target: 5110, Set: 181}}},                                                                         // 5109 alterEmitter
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5111, Callee: 422}}},                                                                        // 5110 alterEmitter
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5116, Callee: 388}}},                                                                        // 5111 alterEmitter
	{Rule: 387, Edges: []Edge{{Kind: Accept, Target: 5113, Set: 43}}},                                                                          // 5112 alterEmitter
	{Rule: 387, Edges: []Edge{{Kind: Call, Target: 5115, Callee: 388}}},                                                                        // 5113 alterEmitter
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5112}}},                                                                                     // 5114 alterEmitter
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5118}}},                                                                                     // 5115 alterEmitter
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5114}, {Kind: Step, Target: 5117}}},                                                         // 5116 alterEmitter
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5120}}},                                                                                     // 5117 alterEmitter
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5116}}},                                                                                     // 5118 alterEmitter
	{Rule: 387, Edges: []Edge{{Kind: Accept, Target: 5121, Set: 413}}},                                                                         // 5119 alterEmitter
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 5119}, {Kind: Step, Target: 5121}}},                                                         // 5120 alterEmitter
	{Rule: 387, Edges: []Edge{{Kind: Step, Target: 775}}},                                                                                      // 5121 alterEmitter
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5152, Callee: 219}}},                                                                        // 5122 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5124, Set: 16}}},                                                                          // 5123 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5133, Set: 30}}},                                                                          // 5124 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5134, Callee: 342}}},                                                                        // 5125 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5129, Callee: 363}}},                                                                        // 5126 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5128, Set: 62}}},                                                                          // 5127 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5130, Callee: 383}}},                                                                        // 5128 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5127}, {Kind: Step, Target: 5130}}},                                                         // 5129 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5134}}},                                                                                     // 5130 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5134, Callee: 381}}},                                                                        // 5131 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5134, Callee: 384}}},                                                                        // 5132 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5125}, {Kind: Step, Target: 5126}, {Kind: Step, Target: 5131}, {Kind: Step, Target: 5132}}}, // 5133 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5152}}},                                                                                     // 5134 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5136, Set: 16}}},                                                                          // 5135 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5137, Set: 62}}},                                                                          // 5136 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5152, Callee: 389}}},                                                                        // 5137 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5139, Set: 16}}},                                                                          // 5138 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5140, Set: 108}}},                                                                         // 5139 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5152, Callee: 405}}},                                                                        // 5140 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5142, Set: 16}}},                                                                          // 5141 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5143, Set: 89}}},                                                                          // 5142 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5144, Set: 74}}},                                                                          // 5143 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5152, Callee: 403}}},                                                                        // 5144 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5146, Set: 54}}},                                                                          // 5145 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5152, Set: 89}}},                                                                          // 5146 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5148, Set: 16}}},                                                                          // 5147 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5152, Callee: 196}}},                                                                        // 5148 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Accept, Target: 5150, Set: 16}}},                                                                          // 5149 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Call, Target: 5152, Callee: 380}}},                                                                        // 5150 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 5122}, {Kind: Step, Target: 5123}, {Kind: Step, Target: 5135}, {Kind: Step, Target: 5138}, {Kind: Step, Target: 5141}, {Kind: Step, Target: 5145}, {Kind: Step, Target: 5147}, {Kind: Step, Target: 5149}}}, // 5151 emitterOperation
	{Rule: 388, Edges: []Edge{{Kind: Step, Target: 777}}},                                                                                      // 5152 emitterOperation
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5159, Callee: 360}}},                                                                        // 5153 anySinkMode
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5159, Callee: 361}}},                                                                        // 5154 anySinkMode
	{Rule: 389, Edges: []Edge{{Kind: Accept, Target: 5156, Set: 363}}},                                                                         // 5155 anySinkMode
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5159, Callee: 359}}},                                                                        // 5156 anySinkMode
	{Rule: 389, Edges: []Edge{{Kind: Call, Target: 5159, Callee: 354}}},                                                                        // 5157 anySinkMode
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 5153}, {Kind: Step, Target: 5154}, {Kind: Step, Target: 5155}, {Kind: Step, Target: 5157}}}, // 5158 anySinkMode
	{Rule: 389, Edges: []Edge{{Kind: Step, Target: 779}}},                                                                                      // 5159 anySinkMode
	{Rule: 390, Edges: []Edge{{Kind: Refuse, Target: 5161, Set: 414}}},                                                                         // 5160 word
	{Rule: 390, Edges: []Edge{{Kind: Step, Target: 781}}},                                                                                      // 5161 word
	{Rule: 391, Edges: []Edge{{Kind: Refuse, Target: 5163, Set: 414}}},                                                                         // 5162 name
	{Rule: 391, Edges: []Edge{{Kind: Step, Target: 783}}},                                                                                      // 5163 name
	{Rule: 392, Edges: []Edge{{Kind: Refuse, Target: 5165, Set: 415}}},                                                                         // 5164 relayName
	{Rule: 392, Edges: []Edge{{Kind: Step, Target: 785}}},                                                                                      // 5165 relayName
	{Rule: 393, Edges: []Edge{{Kind: Refuse, Target: 5167, Set: 416}}},                                                                         // 5166 ident
	{Rule: 393, Edges: []Edge{{Kind: Step, Target: 787}}},                                                                                      // 5167 ident
	{Rule: 394, Edges: []Edge{{Kind: Refuse, Target: 5169, Set: 417}}},                                                                         // 5168 instantWord
	{Rule: 394, Edges: []Edge{{Kind: Step, Target: 789}}},                                                                                      // 5169 instantWord
	{Rule: 395, Edges: []Edge{{Kind: Call, Target: 5171, Callee: 391}}},                                                                        // 5170 freshName
	{Rule: 395, Edges: []Edge{{Kind: Step, Target: 791}}},                                                                                      // 5171 freshName
	{Rule: 396, Edges: []Edge{{Kind: Call, Target: 5173, Callee: 392}}},                                                                        // 5172 freshRelay
	{Rule: 396, Edges: []Edge{{Kind: Step, Target: 793}}},                                                                                      // 5173 freshRelay
	{Rule: 397, Edges: []Edge{{Kind: Call, Target: 5175, Callee: 391}}},                                                                        // 5174 freshField
	{Rule: 397, Edges: []Edge{{Kind: Step, Target: 795}}},                                                                                      // 5175 freshField
	{Rule: 398, Edges: []Edge{{Kind: Call, Target: 5177, Callee: 391}}},                                                                        // 5176 field
	{Rule: 398, Edges: []Edge{{Kind: Step, Target: 797}}},                                                                                      // 5177 field
	{Rule: 399, Edges: []Edge{{Kind: Call, Target: 5179, Callee: 391}}},                                                                        // 5178 schemaRef
	{Rule: 399, Edges: []Edge{{Kind: Step, Target: 799}}},                                                                                      // 5179 schemaRef
	{Rule: 400, Edges: []Edge{{Kind: Call, Target: 5181, Callee: 391}}},                                                                        // 5180 jsonWireSchemaRef
	{Rule: 400, Edges: []Edge{{Kind: Step, Target: 801}}},                                                                                      // 5181 jsonWireSchemaRef
	{Rule: 401, Edges: []Edge{{Kind: Call, Target: 5183, Callee: 391}}},                                                                        // 5182 cborWireSchemaRef
	{Rule: 401, Edges: []Edge{{Kind: Step, Target: 803}}},                                                                                      // 5183 cborWireSchemaRef
	{Rule: 402, Edges: []Edge{{Kind: Call, Target: 5185, Callee: 391}}},                                                                        // 5184 avroWireSchemaRef
	{Rule: 402, Edges: []Edge{{Kind: Step, Target: 805}}},                                                                                      // 5185 avroWireSchemaRef
	{Rule: 403, Edges: []Edge{{Kind: Call, Target: 5187, Callee: 391}}},                                                                        // 5186 codecRef
	{Rule: 403, Edges: []Edge{{Kind: Step, Target: 807}}},                                                                                      // 5187 codecRef
	{Rule: 404, Edges: []Edge{{Kind: Call, Target: 5189, Callee: 391}}},                                                                        // 5188 resourceRef
	{Rule: 404, Edges: []Edge{{Kind: Step, Target: 809}}},                                                                                      // 5189 resourceRef
	{Rule: 405, Edges: []Edge{{Kind: Call, Target: 5191, Callee: 391}}},                                                                        // 5190 clientRef
	{Rule: 405, Edges: []Edge{{Kind: Step, Target: 811}}},                                                                                      // 5191 clientRef
	{Rule: 406, Edges: []Edge{{Kind: Call, Target: 5193, Callee: 391}}},                                                                        // 5192 vhostRef
	{Rule: 406, Edges: []Edge{{Kind: Step, Target: 813}}},                                                                                      // 5193 vhostRef
	{Rule: 407, Edges: []Edge{{Kind: Call, Target: 5195, Callee: 391}}},                                                                        // 5194 endpointRef
	{Rule: 407, Edges: []Edge{{Kind: Step, Target: 815}}},                                                                                      // 5195 endpointRef
	{Rule: 408, Edges: []Edge{{Kind: Call, Target: 5197, Callee: 391}}},                                                                        // 5196 signalingRef
	{Rule: 408, Edges: []Edge{{Kind: Step, Target: 817}}},                                                                                      // 5197 signalingRef
	{Rule: 409, Edges: []Edge{{Kind: Call, Target: 5199, Callee: 391}}},                                                                        // 5198 branchRef
	{Rule: 409, Edges: []Edge{{Kind: Step, Target: 819}}},                                                                                      // 5199 branchRef
	{Rule: 410, Edges: []Edge{{Kind: Call, Target: 5201, Callee: 392}}},                                                                        // 5200 relayRef
	{Rule: 410, Edges: []Edge{{Kind: Step, Target: 821}}},                                                                                      // 5201 relayRef
	{Rule: 411, Edges: []Edge{{Kind: Call, Target: 5203, Callee: 391}}},                                                                        // 5202 ingestorRef
	{Rule: 411, Edges: []Edge{{Kind: Step, Target: 823}}},                                                                                      // 5203 ingestorRef
	{Rule: 412, Edges: []Edge{{Kind: Call, Target: 5205, Callee: 391}}},                                                                        // 5204 reingestorRef
	{Rule: 412, Edges: []Edge{{Kind: Step, Target: 825}}},                                                                                      // 5205 reingestorRef
	{Rule: 413, Edges: []Edge{{Kind: Call, Target: 5207, Callee: 391}}},                                                                        // 5206 junctionRef
	{Rule: 413, Edges: []Edge{{Kind: Step, Target: 827}}},                                                                                      // 5207 junctionRef
	{Rule: 414, Edges: []Edge{{Kind: Call, Target: 5209, Callee: 391}}},                                                                        // 5208 deduplicatorRef
	{Rule: 414, Edges: []Edge{{Kind: Step, Target: 829}}},                                                                                      // 5209 deduplicatorRef
	{Rule: 415, Edges: []Edge{{Kind: Call, Target: 5211, Callee: 391}}},                                                                        // 5210 reordererRef
	{Rule: 415, Edges: []Edge{{Kind: Step, Target: 831}}},                                                                                      // 5211 reordererRef
	{Rule: 416, Edges: []Edge{{Kind: Call, Target: 5213, Callee: 391}}},                                                                        // 5212 windowRef
	{Rule: 416, Edges: []Edge{{Kind: Step, Target: 833}}},                                                                                      // 5213 windowRef
	{Rule: 417, Edges: []Edge{{Kind: Call, Target: 5215, Callee: 391}}},                                                                        // 5214 correlatorRef
	{Rule: 417, Edges: []Edge{{Kind: Step, Target: 835}}},                                                                                      // 5215 correlatorRef
	{Rule: 418, Edges: []Edge{{Kind: Call, Target: 5217, Callee: 391}}},                                                                        // 5216 joinRef
	{Rule: 418, Edges: []Edge{{Kind: Step, Target: 837}}},                                                                                      // 5217 joinRef
	{Rule: 419, Edges: []Edge{{Kind: Call, Target: 5219, Callee: 391}}},                                                                        // 5218 inferencerRef
	{Rule: 419, Edges: []Edge{{Kind: Step, Target: 839}}},                                                                                      // 5219 inferencerRef
	{Rule: 420, Edges: []Edge{{Kind: Call, Target: 5221, Callee: 391}}},                                                                        // 5220 wasmRef
	{Rule: 420, Edges: []Edge{{Kind: Step, Target: 841}}},                                                                                      // 5221 wasmRef
	{Rule: 421, Edges: []Edge{{Kind: Call, Target: 5223, Callee: 391}}},                                                                        // 5222 generatorRef
	{Rule: 421, Edges: []Edge{{Kind: Step, Target: 843}}},                                                                                      // 5223 generatorRef
	{Rule: 422, Edges: []Edge{{Kind: Call, Target: 5225, Callee: 391}}},                                                                        // 5224 emitterRef
	{Rule: 422, Edges: []Edge{{Kind: Step, Target: 845}}},                                                                                      // 5225 emitterRef
	{Rule: 423, Edges: []Edge{{Kind: Call, Target: 5227, Callee: 391}}},                                                                        // 5226 placementRef
	{Rule: 423, Edges: []Edge{{Kind: Step, Target: 847}}},                                                                                      // 5227 placementRef
	{Rule: 424, Edges: []Edge{{Kind: Call, Target: 5229, Callee: 391}}},                                                                        // 5228 hashMapRef
	{Rule: 424, Edges: []Edge{{Kind: Step, Target: 849}}},                                                                                      // 5229 hashMapRef
	{Rule: 425, Edges: []Edge{{Kind: Call, Target: 5231, Callee: 391}}},                                                                        // 5230 udfRef
	{Rule: 425, Edges: []Edge{{Kind: Step, Target: 851}}},                                                                                      // 5231 udfRef
	{Rule: 426, Edges: []Edge{{Kind: Call, Target: 5233, Callee: 391}}},                                                                        // 5232 nodeMember
	{Rule: 426, Edges: []Edge{{Kind: Step, Target: 853}}},                                                                                      // 5233 nodeMember
	{Rule: 427, Edges: []Edge{{Kind: Call, Target: 5235, Callee: 391}}},                                                                        // 5234 domainRef
	{Rule: 427, Edges: []Edge{{Kind: Step, Target: 855}}},                                                                                      // 5235 domainRef
	{Rule: 428, Edges: []Edge{{Kind: Call, Target: 5237, Callee: 391}}},                                                                        // 5236 userRef
	{Rule: 428, Edges: []Edge{{Kind: Step, Target: 857}}},                                                                                      // 5237 userRef
	{Rule: 429, Edges: []Edge{{Kind: Call, Target: 5239, Callee: 391}}},                                                                        // 5238 tokenRef
	{Rule: 429, Edges: []Edge{{Kind: Step, Target: 859}}},                                                                                      // 5239 tokenRef
	{Rule: 430, Edges: []Edge{{Kind: Call, Target: 5241, Callee: 391}}},                                                                        // 5240 subscriptionRef
	{Rule: 430, Edges: []Edge{{Kind: Step, Target: 861}}},                                                                                      // 5241 subscriptionRef
	{Rule: 431, Edges: []Edge{{Kind: Call, Target: 5243, Callee: 173}}},                                                                        // 5242 nodeRef
	{Rule: 431, Edges: []Edge{{Kind: Step, Target: 863}}},                                                                                      // 5243 nodeRef
	{Rule: 431}, // 5244 nodeRef
}
