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
	NsplParserRULE_jsonType:              80,
	NsplParserRULE_avroField:             82,
	NsplParserRULE_named:                 84,
	NsplParserRULE_avroType:              86,
	NsplParserRULE_alterWireSchema:       88,
	NsplParserRULE_jsonWireOperation:     90,
	NsplParserRULE_avroWireOperation:     92,
	NsplParserRULE_wireOperation:         94,
	NsplParserRULE_createCodec:           96,
	NsplParserRULE_jsonCodec:             98,
	NsplParserRULE_cborCodec:             100,
	NsplParserRULE_avroCodec:             102,
	NsplParserRULE_jaqCodec:              104,
	NsplParserRULE_protobufCodec:         106,
	NsplParserRULE_syslogCodec:           108,
	NsplParserRULE_codecJaq:              110,
	NsplParserRULE_onIngestion:           112,
	NsplParserRULE_onEmitting:            114,
	NsplParserRULE_jaqFuel:               116,
	NsplParserRULE_codecEncode:           118,
	NsplParserRULE_encodeRule:            120,
	NsplParserRULE_createResource:        122,
	NsplParserRULE_dropResource:          124,
	NsplParserRULE_uploadResource:        126,
	NsplParserRULE_rebindResource:        128,
	NsplParserRULE_rebindUser:            130,
	NsplParserRULE_createVhost:           132,
	NsplParserRULE_withTls:               134,
	NsplParserRULE_createEndpoint:        136,
	NsplParserRULE_requirement:           138,
	NsplParserRULE_withSignaling:         140,
	NsplParserRULE_path:                  142,
	NsplParserRULE_createSignaling:       144,
	NsplParserRULE_signalingFormat:       146,
	NsplParserRULE_signalingStep:         148,
	NsplParserRULE_capture:               150,
	NsplParserRULE_failJaq:               152,
	NsplParserRULE_programs:              154,
	NsplParserRULE_createBranch:          156,
	NsplParserRULE_branchLimit:           158,
	NsplParserRULE_createRelay:           160,
	NsplParserRULE_materializedState:     162,
	NsplParserRULE_alterRelay:            164,
	NsplParserRULE_relayOperation:        166,
	NsplParserRULE_createClient:          168,
	NsplParserRULE_clientType:            170,
	NsplParserRULE_mount:                 172,
	NsplParserRULE_createPlacement:       174,
	NsplParserRULE_nodeMembers:           176,
	NsplParserRULE_nodeTargets:           178,
	NsplParserRULE_alterPlacement:        180,
	NsplParserRULE_placementOperation:    182,
	NsplParserRULE_createHashMap:         184,
	NsplParserRULE_lookup:                186,
	NsplParserRULE_createUdf:             188,
	NsplParserRULE_udfArgument:           190,
	NsplParserRULE_createSubscription:    192,
	NsplParserRULE_sampleRate:            194,
	NsplParserRULE_deleteSubscription:    196,
	NsplParserRULE_dropStatement:         198,
	NsplParserRULE_droppedModel:          200,
	NsplParserRULE_showStatement:         202,
	NsplParserRULE_showCreateDomain:      204,
	NsplParserRULE_modelRef:              206,
	NsplParserRULE_describeStatement:     208,
	NsplParserRULE_describedModel:        210,
	NsplParserRULE_branchBindings:        212,
	NsplParserRULE_branchBinding:         214,
	NsplParserRULE_describeTransaction:   216,
	NsplParserRULE_formatSelector:        218,
	NsplParserRULE_cordonNode:            220,
	NsplParserRULE_uncordonNode:          222,
	NsplParserRULE_drainNode:             224,
	NsplParserRULE_dropNode:              226,
	NsplParserRULE_rebalance:             228,
	NsplParserRULE_relocate:              230,
	NsplParserRULE_relocation:            232,
	NsplParserRULE_members:               234,
	NsplParserRULE_preferences:           236,
	NsplParserRULE_member:                238,
	NsplParserRULE_useDomain:             240,
	NsplParserRULE_listDomains:           242,
	NsplParserRULE_begin:                 244,
	NsplParserRULE_commit:                246,
	NsplParserRULE_revert:                248,
	NsplParserRULE_attachTransaction:     250,
	NsplParserRULE_backup:                252,
	NsplParserRULE_restore:               254,
	NsplParserRULE_restoreOptions:        256,
	NsplParserRULE_expr:                  258,
	NsplParserRULE_primary:               260,
	NsplParserRULE_literal:               262,
	NsplParserRULE_udfCall:               264,
	NsplParserRULE_call:                  266,
	NsplParserRULE_functionName:          268,
	NsplParserRULE_arguments:             270,
	NsplParserRULE_array:                 272,
	NsplParserRULE_ifExpr:                274,
	NsplParserRULE_caseExpr:              276,
	NsplParserRULE_caseOperand:           278,
	NsplParserRULE_whenArm:               280,
	NsplParserRULE_fieldRef:              282,
	NsplParserRULE_stateRef:              284,
	NsplParserRULE_fieldName:             286,
	NsplParserRULE_scope:                 288,
	NsplParserRULE_castType:              290,
	NsplParserRULE_ifNotExists:           292,
	NsplParserRULE_ifExists:              294,
	NsplParserRULE_orReplace:             296,
	NsplParserRULE_attachment:            298,
	NsplParserRULE_count:                 300,
	NsplParserRULE_unsigned:              302,
	NsplParserRULE_duration:              304,
	NsplParserRULE_durationUnit:          306,
	NsplParserRULE_byteSize:              308,
	NsplParserRULE_byteUnit:              310,
	NsplParserRULE_externalName:          312,
	NsplParserRULE_literalValue:          314,
	NsplParserRULE_resourceBinding:       316,
	NsplParserRULE_versionSelector:       318,
	NsplParserRULE_hostName:              320,
	NsplParserRULE_hostLabel:             322,
	NsplParserRULE_hostAtom:              324,
	NsplParserRULE_configBlock:           326,
	NsplParserRULE_configEntry:           328,
	NsplParserRULE_configValue:           330,
	NsplParserRULE_inputs:                332,
	NsplParserRULE_input:                 334,
	NsplParserRULE_collect:               336,
	NsplParserRULE_filter:                338,
	NsplParserRULE_whereClause:           340,
	NsplParserRULE_branching:             342,
	NsplParserRULE_stateDependency:       344,
	NsplParserRULE_statePolicy:           346,
	NsplParserRULE_defaultSet:            348,
	NsplParserRULE_construction:          350,
	NsplParserRULE_inherit:               352,
	NsplParserRULE_inheritItem:           354,
	NsplParserRULE_setClause:             356,
	NsplParserRULE_assignment:            358,
	NsplParserRULE_setTarget:             360,
	NsplParserRULE_invokeClause:          362,
	NsplParserRULE_invocation:            364,
	NsplParserRULE_flush:                 366,
	NsplParserRULE_retry:                 368,
	NsplParserRULE_ackTimeout:            370,
	NsplParserRULE_ackWindow:             372,
	NsplParserRULE_parallel:              374,
	NsplParserRULE_messageError:          376,
	NsplParserRULE_errorSet:              378,
	NsplParserRULE_generalError:          380,
	NsplParserRULE_route:                 382,
	NsplParserRULE_into:                  384,
	NsplParserRULE_entryRoute:            386,
	NsplParserRULE_entryBranch:           388,
	NsplParserRULE_branchSet:             390,
	NsplParserRULE_setRoute:              392,
	NsplParserRULE_windowRoute:           394,
	NsplParserRULE_wasmRoute:             396,
	NsplParserRULE_addedRoute:            398,
	NsplParserRULE_addedEntryRoute:       400,
	NsplParserRULE_addedSetRoute:         402,
	NsplParserRULE_createReingestor:      404,
	NsplParserRULE_alterReingestor:       406,
	NsplParserRULE_reingestorOperation:   408,
	NsplParserRULE_nodeOperation:         410,
	NsplParserRULE_inputOperation:        412,
	NsplParserRULE_createJunction:        414,
	NsplParserRULE_unnest:                416,
	NsplParserRULE_unnestedList:          418,
	NsplParserRULE_createDeduplicator:    420,
	NsplParserRULE_deduplicateOn:         422,
	NsplParserRULE_maxTime:               424,
	NsplParserRULE_createReorderer:       426,
	NsplParserRULE_orderBy:               428,
	NsplParserRULE_processorOperation:    430,
	NsplParserRULE_alterJunction:         432,
	NsplParserRULE_alterDeduplicator:     434,
	NsplParserRULE_deduplicatorOperation: 436,
	NsplParserRULE_alterReorderer:        438,
	NsplParserRULE_reordererOperation:    440,
	NsplParserRULE_createWindow:          442,
	NsplParserRULE_windowExtent:          444,
	NsplParserRULE_windowAlignment:       446,
	NsplParserRULE_windowOffset:          448,
	NsplParserRULE_windowLateness:        450,
	NsplParserRULE_windowBounds:          452,
	NsplParserRULE_messageBound:          454,
	NsplParserRULE_durationBound:         456,
	NsplParserRULE_createCorrelator:      458,
	NsplParserRULE_timeoutAction:         460,
	NsplParserRULE_createInferencer:      462,
	NsplParserRULE_tensorInput:           464,
	NsplParserRULE_tensorDeclaration:     466,
	NsplParserRULE_tensorDimension:       468,
	NsplParserRULE_createWasm:            470,
	NsplParserRULE_resetWasm:             472,
	NsplParserRULE_branchValue:           474,
	NsplParserRULE_signedLiteral:         476,
	NsplParserRULE_number:                478,
	NsplParserRULE_createGenerator:       480,
	NsplParserRULE_alterGenerator:        482,
	NsplParserRULE_generatorOperation:    484,
	NsplParserRULE_createIngestor:        486,
	NsplParserRULE_ingestError:           488,
	NsplParserRULE_generalRoute:          490,
	NsplParserRULE_ingestOrigin:          492,
	NsplParserRULE_decoding:              494,
	NsplParserRULE_decodedField:          496,
	NsplParserRULE_fieldOption:           498,
	NsplParserRULE_timestamp:             500,
	NsplParserRULE_ingestSource:          502,
	NsplParserRULE_kafkaSource:           504,
	NsplParserRULE_tombstoneRule:         506,
	NsplParserRULE_kafkaOffset:           508,
	NsplParserRULE_natsSource:            510,
	NsplParserRULE_endpointSource:        512,
	NsplParserRULE_pathSource:            514,
	NsplParserRULE_endpointMode:          516,
	NsplParserRULE_httpSource:            518,
	NsplParserRULE_prometheusSource:      520,
	NsplParserRULE_pulsarSource:          522,
	NsplParserRULE_rabbitmqSource:        524,
	NsplParserRULE_sqsSource:             526,
	NsplParserRULE_redisSource:           528,
	NsplParserRULE_mqttSource:            530,
	NsplParserRULE_zeromqSource:          532,
	NsplParserRULE_websocketsSource:      534,
	NsplParserRULE_syslogSource:          536,
	NsplParserRULE_clientSource:          538,
	NsplParserRULE_instances:             540,
	NsplParserRULE_logMode:               542,
	NsplParserRULE_mqttMode:              544,
	NsplParserRULE_ackParallel:           546,
	NsplParserRULE_batchTimeout:          548,
	NsplParserRULE_ackSequential:         550,
	NsplParserRULE_noAckParallel:         552,
	NsplParserRULE_noAckSequential:       554,
	NsplParserRULE_quiesce:               556,
	NsplParserRULE_quiesceMode:           558,
	NsplParserRULE_ingestorEntity:        560,
	NsplParserRULE_alterIngestor:         562,
	NsplParserRULE_ingestorOperation:     564,
	NsplParserRULE_createEmitter:         566,
	NsplParserRULE_emitTarget:            568,
	NsplParserRULE_emitEncoding:          570,
	NsplParserRULE_codecSink:             572,
	NsplParserRULE_kafkaSink:             574,
	NsplParserRULE_natsSink:              576,
	NsplParserRULE_pulsarSink:            578,
	NsplParserRULE_rabbitmqSink:          580,
	NsplParserRULE_redisSink:             582,
	NsplParserRULE_mqttSink:              584,
	NsplParserRULE_zeromqSink:            586,
	NsplParserRULE_sqsSink:               588,
	NsplParserRULE_fifoGroup:             590,
	NsplParserRULE_sqsSinkMode:           592,
	NsplParserRULE_sqsQueue:              594,
	NsplParserRULE_sentrySink:            596,
	NsplParserRULE_syslogSink:            598,
	NsplParserRULE_noAckMode:             600,
	NsplParserRULE_ackMode:               602,
	NsplParserRULE_brokerMode:            604,
	NsplParserRULE_mqttSinkMode:          606,
	NsplParserRULE_natsSinkMode:          608,
	NsplParserRULE_rowSink:               610,
	NsplParserRULE_clickhouseSink:        612,
	NsplParserRULE_postgresSink:          614,
	NsplParserRULE_mysqlSink:             616,
	NsplParserRULE_mongodbSink:           618,
	NsplParserRULE_icebergSink:           620,
	NsplParserRULE_conflictAction:        622,
	NsplParserRULE_valuesMap:             624,
	NsplParserRULE_valueItem:             626,
	NsplParserRULE_conflictTarget:        628,
	NsplParserRULE_maxBatch:              630,
	NsplParserRULE_commitPolicy:          632,
	NsplParserRULE_httpSink:              634,
	NsplParserRULE_method:                636,
	NsplParserRULE_requestMode:           638,
	NsplParserRULE_clientSink:            640,
	NsplParserRULE_clientBatch:           642,
	NsplParserRULE_alterEmitter:          644,
	NsplParserRULE_emitterOperation:      646,
	NsplParserRULE_anySinkMode:           648,
	NsplParserRULE_word:                  650,
	NsplParserRULE_name:                  652,
	NsplParserRULE_relayName:             654,
	NsplParserRULE_ident:                 656,
	NsplParserRULE_instantWord:           658,
	NsplParserRULE_freshName:             660,
	NsplParserRULE_freshRelay:            662,
	NsplParserRULE_freshField:            664,
	NsplParserRULE_field:                 666,
	NsplParserRULE_schemaRef:             668,
	NsplParserRULE_jsonWireSchemaRef:     670,
	NsplParserRULE_cborWireSchemaRef:     672,
	NsplParserRULE_avroWireSchemaRef:     674,
	NsplParserRULE_codecRef:              676,
	NsplParserRULE_resourceRef:           678,
	NsplParserRULE_clientRef:             680,
	NsplParserRULE_vhostRef:              682,
	NsplParserRULE_endpointRef:           684,
	NsplParserRULE_signalingRef:          686,
	NsplParserRULE_branchRef:             688,
	NsplParserRULE_relayRef:              690,
	NsplParserRULE_ingestorRef:           692,
	NsplParserRULE_reingestorRef:         694,
	NsplParserRULE_junctionRef:           696,
	NsplParserRULE_deduplicatorRef:       698,
	NsplParserRULE_reordererRef:          700,
	NsplParserRULE_windowRef:             702,
	NsplParserRULE_correlatorRef:         704,
	NsplParserRULE_inferencerRef:         706,
	NsplParserRULE_wasmRef:               708,
	NsplParserRULE_generatorRef:          710,
	NsplParserRULE_emitterRef:            712,
	NsplParserRULE_placementRef:          714,
	NsplParserRULE_hashMapRef:            716,
	NsplParserRULE_udfRef:                718,
	NsplParserRULE_nodeMember:            720,
	NsplParserRULE_domainRef:             722,
	NsplParserRULE_userRef:               724,
	NsplParserRULE_tokenRef:              726,
	NsplParserRULE_subscriptionRef:       728,
	NsplParserRULE_nodeRef:               730,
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
	{{11, 11}},                           // 18
	{{164, 164}},                         // 19
	{{376, 376}},                         // 20
	{{249, 249}},                         // 21
	{{199, 199}},                         // 22
	{{375, 375}},                         // 23
	{{241, 241}},                         // 24
	{{272, 272}},                         // 25
	{{178, 178}},                         // 26
	{{344, 344}},                         // 27
	{{253, 253}},                         // 28
	{{347, 347}},                         // 29
	{{96, 96}},                           // 30
	{{340, 340}, {342, 342}, {346, 346}}, // 31
	{{170, 170}},                         // 32
	{{34, 34}},                           // 33
	{{345, 345}},                         // 34
	{{348, 348}},                         // 35
	{{343, 343}},                         // 36
	{{301, 301}},                         // 37
	{{94, 94}},                           // 38
	{{221, 221}},                         // 39
	{{384, 384}},                         // 40
	{{386, 386}},                         // 41
	{{385, 385}},                         // 42
	{{172, 172}},                         // 43
	{{223, 223}},                         // 44
	{{9, 9}},                             // 45
	{{395, 395}},                         // 46
	{{394, 394}},                         // 47
	{{275, 275}},                         // 48
	{{19, 19}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}}, // 49
	{{3, 3}},                 // 50
	{{86, 86}},               // 51
	{{65, 65}},               // 52
	{{205, 205}},             // 53
	{{259, 259}},             // 54
	{{65, 65}, {228, 228}},   // 55
	{{172, 172}, {223, 223}}, // 56
	{{285, 285}},             // 57
	{{29, 29}, {130, 130}},   // 58
	{{13, 13}},               // 59
	{{154, 154}},             // 60
	{{144, 144}, {242, 242}}, // 61
	{{9, 9}, {20, 20}, {124, 124}, {166, 168}, {243, 243}}, // 62
	{{304, 304}}, // 63
	{{9, 9}, {20, 20}, {25, 25}, {63, 63}, {76, 76}, {91, 92}, {123, 123}, {142, 142}, {146, 146}, {166, 166}, {201, 201}, {243, 243}}, // 64
	{{130, 130}}, // 65
	{{29, 29}},   // 66
	{{36, 36}},   // 67
	{{29, 29}, {130, 130}, {254, 254}, {287, 288}}, // 68
	{{190, 190}},                       // 69
	{{273, 273}},                       // 70
	{{151, 151}},                       // 71
	{{328, 328}},                       // 72
	{{128, 128}},                       // 73
	{{256, 256}},                       // 74
	{{115, 115}},                       // 75
	{{73, 73}},                         // 76
	{{149, 149}},                       // 77
	{{97, 97}},                         // 78
	{{74, 74}},                         // 79
	{{10, 10}},                         // 80
	{{214, 214}, {338, 339}},           // 81
	{{210, 210}},                       // 82
	{{270, 270}},                       // 83
	{{276, 276}},                       // 84
	{{315, 315}},                       // 85
	{{277, 277}},                       // 86
	{{230, 230}},                       // 87
	{{191, 191}},                       // 88
	{{114, 114}},                       // 89
	{{280, 280}},                       // 90
	{{188, 188}},                       // 91
	{{103, 103}},                       // 92
	{{146, 146}},                       // 93
	{{33, 33}},                         // 94
	{{252, 252}},                       // 95
	{{75, 75}},                         // 96
	{{179, 179}},                       // 97
	{{104, 104}},                       // 98
	{{281, 281}},                       // 99
	{{341, 341}},                       // 100
	{{95, 95}},                         // 101
	{{43, 43}},                         // 102
	{{1, 1}},                           // 103
	{{50, 50}},                         // 104
	{{250, 250}},                       // 105
	{{288, 288}},                       // 106
	{{254, 254}},                       // 107
	{{287, 287}},                       // 108
	{{200, 200}},                       // 109
	{{222, 222}},                       // 110
	{{279, 279}},                       // 111
	{{27, 27}},                         // 112
	{{84, 84}},                         // 113
	{{21, 21}},                         // 114
	{{258, 258}},                       // 115
	{{122, 122}},                       // 116
	{{79, 79}},                         // 117
	{{145, 145}},                       // 118
	{{204, 204}},                       // 119
	{{26, 26}},                         // 120
	{{148, 148}},                       // 121
	{{238, 238}},                       // 122
	{{135, 135}},                       // 123
	{{24, 24}},                         // 124
	{{251, 251}},                       // 125
	{{132, 132}},                       // 126
	{{159, 159}},                       // 127
	{{193, 193}},                       // 128
	{{224, 224}},                       // 129
	{{189, 189}},                       // 130
	{{197, 197}},                       // 131
	{{202, 202}},                       // 132
	{{157, 157}},                       // 133
	{{289, 289}},                       // 134
	{{236, 236}},                       // 135
	{{218, 218}},                       // 136
	{{98, 98}},                         // 137
	{{14, 14}},                         // 138
	{{110, 110}},                       // 139
	{{32, 32}},                         // 140
	{{185, 185}},                       // 141
	{{158, 158}},                       // 142
	{{155, 155}},                       // 143
	{{156, 156}},                       // 144
	{{198, 198}},                       // 145
	{{184, 184}},                       // 146
	{{134, 134}},                       // 147
	{{143, 143}},                       // 148
	{{264, 264}},                       // 149
	{{8, 8}},                           // 150
	{{212, 212}},                       // 151
	{{278, 278}},                       // 152
	{{216, 216}, {353, 353}},           // 153
	{{35, 35}},                         // 154
	{{245, 245}},                       // 155
	{{18, 18}, {66, 66}},               // 156
	{{16, 16}},                         // 157
	{{219, 219}},                       // 158
	{{56, 56}},                         // 159
	{{116, 116}},                       // 160
	{{131, 131}},                       // 161
	{{54, 54}},                         // 162
	{{284, 284}},                       // 163
	{{72, 72}},                         // 164
	{{203, 203}},                       // 165
	{{206, 206}},                       // 166
	{{48, 48}},                         // 167
	{{100, 100}},                       // 168
	{{229, 229}},                       // 169
	{{351, 351}},                       // 170
	{{239, 239}},                       // 171
	{{331, 331}},                       // 172
	{{183, 183}},                       // 173
	{{265, 265}},                       // 174
	{{350, 350}},                       // 175
	{{349, 349}},                       // 176
	{{58, 58}},                         // 177
	{{319, 319}},                       // 178
	{{292, 292}},                       // 179
	{{282, 282}},                       // 180
	{{392, 392}},                       // 181
	{{330, 330}},                       // 182
	{{309, 309}},                       // 183
	{{130, 130}, {329, 329}},           // 184
	{{45, 45}},                         // 185
	{{161, 161}},                       // 186
	{{267, 267}},                       // 187
	{{64, 64}},                         // 188
	{{352, 352}},                       // 189
	{{318, 318}},                       // 190
	{{308, 308}},                       // 191
	{{112, 112}, {299, 299}},           // 192
	{{313, 313}},                       // 193
	{{271, 271}},                       // 194
	{{139, 139}},                       // 195
	{{62, 62}},                         // 196
	{{17, 17}},                         // 197
	{{40, 40}},                         // 198
	{{213, 213}},                       // 199
	{{291, 291}},                       // 200
	{{332, 332}},                       // 201
	{{321, 321}},                       // 202
	{{311, 311}},                       // 203
	{{322, 322}},                       // 204
	{{323, 323}},                       // 205
	{{298, 298}},                       // 206
	{{84, 84}, {207, 207}, {234, 234}}, // 207
	{{297, 297}},                       // 208
	{{324, 324}},                       // 209
	{{326, 326}},                       // 210
	{{306, 306}},                       // 211
	{{162, 162}, {391, 391}},           // 212
	{{399, 401}},                       // 213
	{{391, 391}, {398, 398}},           // 214
	{{392, 397}},                       // 215
	{{7, 7}},                           // 216
	{{173, 173}},                       // 217
	{{85, 85}, {166, 166}, {257, 257}, {375, 376}}, // 218
	{{388, 388}}, // 219
	{{399, 399}}, // 220
	{{382, 382}}, // 221
	{{383, 383}}, // 222
	{{111, 111}}, // 223
	{{356, 356}}, // 224
	{{357, 357}}, // 225
	{{358, 358}}, // 226
	{{354, 354}}, // 227
	{{355, 355}}, // 228
	{{390, 390}}, // 229
	{{362, 362}}, // 230
	{{21, 21}, {77, 77}, {138, 138}, {151, 151}, {174, 174}, {215, 215}, {359, 361}}, // 231
	{{19, 20}, {51, 51}, {82, 83}, {105, 108}, {243, 243}, {260, 263}, {363, 373}},   // 232
	{{162, 162}},                         // 233
	{{81, 81}},                           // 234
	{{207, 207}},                         // 235
	{{12, 12}, {59, 59}},                 // 236
	{{153, 153}, {374, 374}},             // 237
	{{374, 374}},                         // 238
	{{85, 85}, {257, 257}, {375, 376}},   // 239
	{{136, 136}},                         // 240
	{{391, 391}},                         // 241
	{{41, 41}},                           // 242
	{{380, 380}},                         // 243
	{{381, 381}},                         // 244
	{{37, 37}},                           // 245
	{{232, 232}},                         // 246
	{{89, 89}},                           // 247
	{{22, 22}},                           // 248
	{{266, 266}},                         // 249
	{{209, 209}},                         // 250
	{{234, 234}, {279, 279}},             // 251
	{{55, 55}},                           // 252
	{{117, 117}},                         // 253
	{{5, 5}},                             // 254
	{{80, 80}},                           // 255
	{{137, 137}},                         // 256
	{{21, 21}, {151, 151}, {174, 174}},   // 257
	{{127, 127}},                         // 258
	{{93, 93}},                           // 259
	{{69, 69}},                           // 260
	{{113, 113}},                         // 261
	{{211, 211}},                         // 262
	{{15, 15}},                           // 263
	{{2, 2}},                             // 264
	{{226, 226}},                         // 265
	{{176, 176}},                         // 266
	{{77, 77}},                           // 267
	{{112, 112}},                         // 268
	{{141, 141}},                         // 269
	{{99, 99}},                           // 270
	{{112, 112}, {141, 141}},             // 271
	{{126, 126}},                         // 272
	{{3, 3}, {207, 207}},                 // 273
	{{217, 217}},                         // 274
	{{337, 337}},                         // 275
	{{53, 53}},                           // 276
	{{283, 283}},                         // 277
	{{240, 240}},                         // 278
	{{333, 333}},                         // 279
	{{169, 169}},                         // 280
	{{334, 334}},                         // 281
	{{152, 152}},                         // 282
	{{67, 67}},                           // 283
	{{138, 138}},                         // 284
	{{215, 215}},                         // 285
	{{46, 46}},                           // 286
	{{147, 147}},                         // 287
	{{70, 70}, {136, 136}},               // 288
	{{47, 47}},                           // 289
	{{88, 88}},                           // 290
	{{120, 120}},                         // 291
	{{174, 174}},                         // 292
	{{57, 57}},                           // 293
	{{248, 248}},                         // 294
	{{82, 82}, {107, 107}, {243, 243}},   // 295
	{{68, 68}},                           // 296
	{{150, 150}},                         // 297
	{{317, 317}},                         // 298
	{{320, 320}},                         // 299
	{{101, 101}},                         // 300
	{{294, 294}},                         // 301
	{{274, 274}},                         // 302
	{{52, 52}},                           // 303
	{{242, 242}},                         // 304
	{{255, 255}},                         // 305
	{{336, 336}},                         // 306
	{{84, 84}, {234, 234}, {335, 335}},   // 307
	{{44, 44}},                           // 308
	{{102, 102}},                         // 309
	{{244, 244}},                         // 310
	{{196, 196}},                         // 311
	{{78, 78}},                           // 312
	{{195, 195}},                         // 313
	{{192, 192}},                         // 314
	{{30, 30}},                           // 315
	{{227, 227}},                         // 316
	{{181, 181}},                         // 317
	{{194, 194}},                         // 318
	{{31, 31}},                           // 319
	{{165, 165}},                         // 320
	{{314, 314}},                         // 321
	{{327, 327}},                         // 322
	{{295, 295}},                         // 323
	{{310, 310}},                         // 324
	{{305, 305}, {307, 307}},             // 325
	{{316, 316}},                         // 326
	{{290, 290}},                         // 327
	{{132, 132}, {157, 157}, {193, 193}}, // 328
	{{197, 197}, {236, 236}},             // 329
	{{325, 325}},                         // 330
	{{75, 75}, {312, 312}},               // 331
	{{75, 75}, {296, 296}},               // 332
	{{302, 302}},                         // 333
	{{293, 293}},                         // 334
	{{87, 87}},                           // 335
	{{16, 16}, {231, 231}},               // 336
	{{129, 129}},                         // 337
	{{121, 121}},                         // 338
	{{247, 247}},                         // 339
	{{42, 42}},                           // 340
	{{38, 38}},                           // 341
	{{109, 109}},                         // 342
	{{14, 14}, {98, 98}, {218, 218}},     // 343
	{{140, 140}},                         // 344
	{{28, 28}},                           // 345
	{{60, 60}},                           // 346
	{{163, 163}, {269, 269}},             // 347
	{{303, 303}},                         // 348
	{{300, 300}},                         // 349
	{{375, 376}, {380, 402}},             // 350
	{{21, 21}, {151, 151}, {375, 376}, {380, 402}}, // 351
	{{5, 5}, {7, 7}, {10, 10}, {80, 80}, {85, 85}, {111, 111}, {117, 117}, {127, 127}, {137, 137}, {162, 162}, {166, 166}, {173, 173}, {223, 223}, {228, 228}, {257, 257}, {264, 264}, {282, 282}, {354, 358}, {375, 376}, {380, 402}}, // 352
	{{164, 164}, {375, 376}, {380, 402}}, // 353
}

// states is the rule network; the comments name each state's rule.
var states = [...]State{
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 732}}},              // 0 statementText
	{Rule: 0, Stop: true},                                            // 1 statementText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 735}}},              // 2 expressionText
	{Rule: 1, Stop: true},                                            // 3 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 765}}},              // 4 statement
	{Rule: 2, Stop: true},                                            // 5 statement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 767}}},              // 6 createStatement
	{Rule: 3, Stop: true},                                            // 7 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 798}}},              // 8 createNamed
	{Rule: 4, Stop: true},                                            // 9 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 809}}},              // 10 createProcessor
	{Rule: 5, Stop: true},                                            // 11 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 811}}},              // 12 alterStatement
	{Rule: 6, Stop: true},                                            // 13 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 833}}},              // 14 createDomain
	{Rule: 7, Stop: true},                                            // 15 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 838}}},              // 16 pacedDomain
	{Rule: 8, Stop: true},                                            // 17 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 847}}},              // 18 domainPlacement
	{Rule: 9, Stop: true},                                            // 19 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 857}}},             // 20 placementPolicy
	{Rule: 10, Stop: true},                                           // 21 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 859}}},             // 22 alterDomain
	{Rule: 11, Stop: true},                                           // 23 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 864}}},             // 24 startDomain
	{Rule: 12, Stop: true},                                           // 25 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 868}}},             // 26 startAt
	{Rule: 13, Stop: true},                                           // 27 startAt
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 878}}},             // 28 instant
	{Rule: 14, Stop: true},                                           // 29 instant
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 880}}},             // 30 timeRate
	{Rule: 15, Stop: true},                                           // 31 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 884}}},             // 32 stopDomain
	{Rule: 16, Stop: true},                                           // 33 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 886}}},             // 34 createUser
	{Rule: 17, Stop: true},                                           // 35 createUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 892}}},             // 36 alterUser
	{Rule: 18, Stop: true},                                           // 37 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 898}}},             // 38 dropDomain
	{Rule: 19, Stop: true},                                           // 39 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 904}}},             // 40 dropUser
	{Rule: 20, Stop: true},                                           // 41 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 910}}},             // 42 grant
	{Rule: 21, Stop: true},                                           // 43 grant
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 915}}},             // 44 revoke
	{Rule: 22, Stop: true},                                           // 45 revoke
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 920}}},             // 46 scopedRight
	{Rule: 23, Stop: true},                                           // 47 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 927}}},             // 48 showGrants
	{Rule: 24, Stop: true},                                           // 49 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 931}}},             // 50 createToken
	{Rule: 25, Stop: true},                                           // 51 createToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 940}}},             // 52 dropToken
	{Rule: 26, Stop: true},                                           // 53 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 948}}},             // 54 forUser
	{Rule: 27, Stop: true},                                           // 55 forUser
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 951}}},             // 56 createSchema
	{Rule: 28, Stop: true},                                           // 57 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 955}}},             // 58 fieldList
	{Rule: 29, Stop: true},                                           // 59 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 969}}},             // 60 schemaField
	{Rule: 30, Stop: true},                                           // 61 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 982}}},             // 62 fieldModifiers
	{Rule: 31, Stop: true},                                           // 63 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1001}}},            // 64 nervixType
	{Rule: 32, Stop: true},                                           // 65 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 1003}}},            // 66 scalarType
	{Rule: 33, Stop: true},                                           // 67 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 1005}}},            // 68 dimension
	{Rule: 34, Stop: true},                                           // 69 dimension
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1007}}},            // 70 alterSchema
	{Rule: 35, Stop: true},                                           // 71 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1042}}},            // 72 schemaOperation
	{Rule: 36, Stop: true},                                           // 73 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1044}}},            // 74 createWireSchema
	{Rule: 37, Stop: true},                                           // 75 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 1083}}},            // 76 wireMode
	{Rule: 38, Stop: true},                                           // 77 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1086}}},            // 78 jsonField
	{Rule: 39, Stop: true},                                           // 79 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 1094}}},            // 80 jsonType
	{Rule: 40, Stop: true},                                           // 81 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1096}}},            // 82 avroField
	{Rule: 41, Stop: true},                                           // 83 avroField
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 1104}}},            // 84 named
	{Rule: 42, Stop: true},                                           // 85 named
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 1107}}},            // 86 avroType
	{Rule: 43, Stop: true},                                           // 87 avroType
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1109}}},            // 88 alterWireSchema
	{Rule: 44, Stop: true},                                           // 89 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1165}}},            // 90 jsonWireOperation
	{Rule: 45, Stop: true},                                           // 91 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1178}}},            // 92 avroWireOperation
	{Rule: 46, Stop: true},                                           // 93 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1201}}},            // 94 wireOperation
	{Rule: 47, Stop: true},                                           // 95 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1203}}},            // 96 createCodec
	{Rule: 48, Stop: true},                                           // 97 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1214}}},            // 98 jsonCodec
	{Rule: 49, Stop: true},                                           // 99 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1224}}},            // 100 cborCodec
	{Rule: 50, Stop: true},                                           // 101 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1234}}},            // 102 avroCodec
	{Rule: 51, Stop: true},                                           // 103 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1244}}},            // 104 jaqCodec
	{Rule: 52, Stop: true},                                           // 105 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1252}}},            // 106 protobufCodec
	{Rule: 53, Stop: true},                                           // 107 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 1265}}},            // 108 syslogCodec
	{Rule: 54, Stop: true},                                           // 109 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1270}}},            // 110 codecJaq
	{Rule: 55, Stop: true},                                           // 111 codecJaq
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 1283}}},            // 112 onIngestion
	{Rule: 56, Stop: true},                                           // 113 onIngestion
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 1287}}},            // 114 onEmitting
	{Rule: 57, Stop: true},                                           // 115 onEmitting
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 1291}}},            // 116 jaqFuel
	{Rule: 58, Stop: true},                                           // 117 jaqFuel
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1295}}},            // 118 codecEncode
	{Rule: 59, Stop: true},                                           // 119 codecEncode
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 1307}}},            // 120 encodeRule
	{Rule: 60, Stop: true},                                           // 121 encodeRule
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 1311}}},            // 122 createResource
	{Rule: 61, Stop: true},                                           // 123 createResource
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1314}}},            // 124 dropResource
	{Rule: 62, Stop: true},                                           // 125 dropResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 1320}}},            // 126 uploadResource
	{Rule: 63, Stop: true},                                           // 127 uploadResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1326}}},            // 128 rebindResource
	{Rule: 64, Stop: true},                                           // 129 rebindResource
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1359}}},            // 130 rebindUser
	{Rule: 65, Stop: true},                                           // 131 rebindUser
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1361}}},            // 132 createVhost
	{Rule: 66, Stop: true},                                           // 133 createVhost
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1374}}},            // 134 withTls
	{Rule: 67, Stop: true},                                           // 135 withTls
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1380}}},            // 136 createEndpoint
	{Rule: 68, Stop: true},                                           // 137 createEndpoint
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1397}}},            // 138 requirement
	{Rule: 69, Stop: true},                                           // 139 requirement
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 1414}}},            // 140 withSignaling
	{Rule: 70, Stop: true},                                           // 141 withSignaling
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 1419}}},            // 142 path
	{Rule: 71, Stop: true},                                           // 143 path
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1421}}},            // 144 createSignaling
	{Rule: 72, Stop: true},                                           // 145 createSignaling
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1460}}},            // 146 signalingFormat
	{Rule: 73, Stop: true},                                           // 147 signalingFormat
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1478}}},            // 148 signalingStep
	{Rule: 74, Stop: true},                                           // 149 signalingStep
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 1480}}},            // 150 capture
	{Rule: 75, Stop: true},                                           // 151 capture
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 1483}}},            // 152 failJaq
	{Rule: 76, Stop: true},                                           // 153 failJaq
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1487}}},            // 154 programs
	{Rule: 77, Stop: true},                                           // 155 programs
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1495}}},            // 156 createBranch
	{Rule: 78, Stop: true},                                           // 157 createBranch
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 1507}}},            // 158 branchLimit
	{Rule: 79, Stop: true},                                           // 159 branchLimit
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1513}}},            // 160 createRelay
	{Rule: 80, Stop: true},                                           // 161 createRelay
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 1530}}},            // 162 materializedState
	{Rule: 81, Stop: true},                                           // 163 materializedState
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1537}}},            // 164 alterRelay
	{Rule: 82, Stop: true},                                           // 165 alterRelay
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1564}}},            // 166 relayOperation
	{Rule: 83, Stop: true},                                           // 167 relayOperation
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1566}}},            // 168 createClient
	{Rule: 84, Stop: true},                                           // 169 createClient
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1599}}},            // 170 clientType
	{Rule: 85, Stop: true},                                           // 171 clientType
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1601}}},            // 172 mount
	{Rule: 86, Stop: true},                                           // 173 mount
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1606}}},            // 174 createPlacement
	{Rule: 87, Stop: true},                                           // 175 createPlacement
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1617}}},            // 176 nodeMembers
	{Rule: 88, Stop: true},                                           // 177 nodeMembers
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1625}}},            // 178 nodeTargets
	{Rule: 89, Stop: true},                                           // 179 nodeTargets
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1633}}},            // 180 alterPlacement
	{Rule: 90, Stop: true},                                           // 181 alterPlacement
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1660}}},            // 182 placementOperation
	{Rule: 91, Stop: true},                                           // 183 placementOperation
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 1662}}},            // 184 createHashMap
	{Rule: 92, Stop: true},                                           // 185 createHashMap
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 1673}}},            // 186 lookup
	{Rule: 93, Stop: true},                                           // 187 lookup
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1728}}},            // 188 createUdf
	{Rule: 94, Stop: true},                                           // 189 createUdf
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1730}}},            // 190 udfArgument
	{Rule: 95, Stop: true},                                           // 191 udfArgument
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1735}}},            // 192 createSubscription
	{Rule: 96, Stop: true},                                           // 193 createSubscription
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 1748}}},            // 194 sampleRate
	{Rule: 97, Stop: true},                                           // 195 sampleRate
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 1753}}},            // 196 deleteSubscription
	{Rule: 98, Stop: true},                                           // 197 deleteSubscription
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1757}}},            // 198 dropStatement
	{Rule: 99, Stop: true},                                           // 199 dropStatement
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1907}}},           // 200 droppedModel
	{Rule: 100, Stop: true},                                          // 201 droppedModel
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1909}}},           // 202 showStatement
	{Rule: 101, Stop: true},                                          // 203 showStatement
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1929}}},           // 204 showCreateDomain
	{Rule: 102, Stop: true},                                          // 205 showCreateDomain
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1997}}},           // 206 modelRef
	{Rule: 103, Stop: true},                                          // 207 modelRef
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 1999}}},           // 208 describeStatement
	{Rule: 104, Stop: true},                                          // 209 describeStatement
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2059}}},           // 210 describedModel
	{Rule: 105, Stop: true},                                          // 211 describedModel
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2061}}},           // 212 branchBindings
	{Rule: 106, Stop: true},                                          // 213 branchBindings
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 2075}}},           // 214 branchBinding
	{Rule: 107, Stop: true},                                          // 215 branchBinding
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2079}}},           // 216 describeTransaction
	{Rule: 108, Stop: true},                                          // 217 describeTransaction
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 2090}}},           // 218 formatSelector
	{Rule: 109, Stop: true},                                          // 219 formatSelector
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 2093}}},           // 220 cordonNode
	{Rule: 110, Stop: true},                                          // 221 cordonNode
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 2097}}},           // 222 uncordonNode
	{Rule: 111, Stop: true},                                          // 223 uncordonNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 2101}}},           // 224 drainNode
	{Rule: 112, Stop: true},                                          // 225 drainNode
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2105}}},           // 226 dropNode
	{Rule: 113, Stop: true},                                          // 227 dropNode
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2111}}},           // 228 rebalance
	{Rule: 114, Stop: true},                                          // 229 rebalance
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 2116}}},           // 230 relocate
	{Rule: 115, Stop: true},                                          // 231 relocate
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2125}}},           // 232 relocation
	{Rule: 116, Stop: true},                                          // 233 relocation
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2143}}},           // 234 members
	{Rule: 117, Stop: true},                                          // 235 members
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 2151}}},           // 236 preferences
	{Rule: 118, Stop: true},                                          // 237 preferences
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2183}}},           // 238 member
	{Rule: 119, Stop: true},                                          // 239 member
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 2185}}},           // 240 useDomain
	{Rule: 120, Stop: true},                                          // 241 useDomain
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 2188}}},           // 242 listDomains
	{Rule: 121, Stop: true},                                          // 243 listDomains
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 2191}}},           // 244 begin
	{Rule: 122, Stop: true},                                          // 245 begin
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 2193}}},           // 246 commit
	{Rule: 123, Stop: true},                                          // 247 commit
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 2195}}},           // 248 revert
	{Rule: 124, Stop: true},                                          // 249 revert
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 2197}}},           // 250 attachTransaction
	{Rule: 125, Stop: true},                                          // 251 attachTransaction
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2201}}},           // 252 backup
	{Rule: 126, Stop: true},                                          // 253 backup
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2251}}},           // 254 restore
	{Rule: 127, Stop: true},                                          // 255 restore
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2255}}},           // 256 restoreOptions
	{Rule: 128, Stop: true},                                          // 257 restoreOptions
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2268}}},           // 258 expr
	{Rule: 129, Stop: true},                                          // 259 expr
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2304}}},           // 260 primary
	{Rule: 130, Stop: true},                                          // 261 primary
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 2306}}},           // 262 literal
	{Rule: 131, Stop: true},                                          // 263 literal
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 2308}}},           // 264 udfCall
	{Rule: 132, Stop: true},                                          // 265 udfCall
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2315}}},           // 266 call
	{Rule: 133, Stop: true},                                          // 267 call
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 2323}}},           // 268 functionName
	{Rule: 134, Stop: true},                                          // 269 functionName
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2336}}},           // 270 arguments
	{Rule: 135, Stop: true},                                          // 271 arguments
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2338}}},           // 272 array
	{Rule: 136, Stop: true},                                          // 273 array
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 2352}}},           // 274 ifExpr
	{Rule: 137, Stop: true},                                          // 275 ifExpr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2360}}},           // 276 caseExpr
	{Rule: 138, Stop: true},                                          // 277 caseExpr
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 2375}}},           // 278 caseOperand
	{Rule: 139, Stop: true},                                          // 279 caseOperand
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 2377}}},           // 280 whenArm
	{Rule: 140, Stop: true},                                          // 281 whenArm
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2388}}},           // 282 fieldRef
	{Rule: 141, Stop: true},                                          // 283 fieldRef
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 2390}}},           // 284 stateRef
	{Rule: 142, Stop: true},                                          // 285 stateRef
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 2396}}},           // 286 fieldName
	{Rule: 143, Stop: true},                                          // 287 fieldName
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 2398}}},           // 288 scope
	{Rule: 144, Stop: true},                                          // 289 scope
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 2400}}},           // 290 castType
	{Rule: 145, Stop: true},                                          // 291 castType
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 2402}}},           // 292 ifNotExists
	{Rule: 146, Stop: true},                                          // 293 ifNotExists
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 2406}}},           // 294 ifExists
	{Rule: 147, Stop: true},                                          // 295 ifExists
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 2409}}},           // 296 orReplace
	{Rule: 148, Stop: true},                                          // 297 orReplace
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 2412}}},           // 298 attachment
	{Rule: 149, Stop: true},                                          // 299 attachment
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 2414}}},           // 300 count
	{Rule: 150, Stop: true},                                          // 301 count
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 2416}}},           // 302 unsigned
	{Rule: 151, Stop: true},                                          // 303 unsigned
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 2418}}},           // 304 duration
	{Rule: 152, Stop: true},                                          // 305 duration
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 2421}}},           // 306 durationUnit
	{Rule: 153, Stop: true},                                          // 307 durationUnit
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 2423}}},           // 308 byteSize
	{Rule: 154, Stop: true},                                          // 309 byteSize
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 2426}}},           // 310 byteUnit
	{Rule: 155, Stop: true},                                          // 311 byteUnit
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2430}}},           // 312 externalName
	{Rule: 156, Stop: true},                                          // 313 externalName
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 2432}}},           // 314 literalValue
	{Rule: 157, Stop: true},                                          // 315 literalValue
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2434}}},           // 316 resourceBinding
	{Rule: 158, Stop: true},                                          // 317 resourceBinding
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2439}}},           // 318 versionSelector
	{Rule: 159, Stop: true},                                          // 319 versionSelector
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2453}}},           // 320 hostName
	{Rule: 160, Stop: true},                                          // 321 hostName
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2455}}},           // 322 hostLabel
	{Rule: 161, Stop: true},                                          // 323 hostLabel
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2472}}},           // 324 hostAtom
	{Rule: 162, Stop: true},                                          // 325 hostAtom
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2474}}},           // 326 configBlock
	{Rule: 163, Stop: true},                                          // 327 configBlock
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 2491}}},           // 328 configEntry
	{Rule: 164, Stop: true},                                          // 329 configEntry
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2498}}},           // 330 configValue
	{Rule: 165, Stop: true},                                          // 331 configValue
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2500}}},           // 332 inputs
	{Rule: 166, Stop: true},                                          // 333 inputs
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2511}}},           // 334 input
	{Rule: 167, Stop: true},                                          // 335 input
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2515}}},           // 336 collect
	{Rule: 168, Stop: true},                                          // 337 collect
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 2524}}},           // 338 filter
	{Rule: 169, Stop: true},                                          // 339 filter
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 2527}}},           // 340 whereClause
	{Rule: 170, Stop: true},                                          // 341 whereClause
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2534}}},           // 342 branching
	{Rule: 171, Stop: true},                                          // 343 branching
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 2536}}},           // 344 stateDependency
	{Rule: 172, Stop: true},                                          // 345 stateDependency
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2559}}},           // 346 statePolicy
	{Rule: 173, Stop: true},                                          // 347 statePolicy
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2563}}},           // 348 defaultSet
	{Rule: 174, Stop: true},                                          // 349 defaultSet
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2569}}},           // 350 construction
	{Rule: 175, Stop: true},                                          // 351 construction
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2580}}},           // 352 inherit
	{Rule: 176, Stop: true},                                          // 353 inherit
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2603}}},           // 354 inheritItem
	{Rule: 177, Stop: true},                                          // 355 inheritItem
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2608}}},           // 356 setClause
	{Rule: 178, Stop: true},                                          // 357 setClause
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 2617}}},           // 358 assignment
	{Rule: 179, Stop: true},                                          // 359 assignment
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2625}}},           // 360 setTarget
	{Rule: 180, Stop: true},                                          // 361 setTarget
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2627}}},           // 362 invokeClause
	{Rule: 181, Stop: true},                                          // 363 invokeClause
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 2636}}},           // 364 invocation
	{Rule: 182, Stop: true},                                          // 365 invocation
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2641}}},           // 366 flush
	{Rule: 183, Stop: true},                                          // 367 flush
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 2652}}},           // 368 retry
	{Rule: 184, Stop: true},                                          // 369 retry
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 2659}}},           // 370 ackTimeout
	{Rule: 185, Stop: true},                                          // 371 ackTimeout
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2665}}},           // 372 ackWindow
	{Rule: 186, Stop: true},                                          // 373 ackWindow
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2667}}},           // 374 parallel
	{Rule: 187, Stop: true},                                          // 375 parallel
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2672}}},           // 376 messageError
	{Rule: 188, Stop: true},                                          // 377 messageError
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 2691}}},           // 378 errorSet
	{Rule: 189, Stop: true},                                          // 379 errorSet
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 2695}}},           // 380 generalError
	{Rule: 190, Stop: true},                                          // 381 generalError
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2703}}},           // 382 route
	{Rule: 191, Stop: true},                                          // 383 route
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2712}}},           // 384 into
	{Rule: 192, Stop: true},                                          // 385 into
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2720}}},           // 386 entryRoute
	{Rule: 193, Stop: true},                                          // 387 entryRoute
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2747}}},           // 388 entryBranch
	{Rule: 194, Stop: true},                                          // 389 entryBranch
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2753}}},           // 390 branchSet
	{Rule: 195, Stop: true},                                          // 391 branchSet
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2761}}},           // 392 setRoute
	{Rule: 196, Stop: true},                                          // 393 setRoute
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2776}}},           // 394 windowRoute
	{Rule: 197, Stop: true},                                          // 395 windowRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2785}}},           // 396 wasmRoute
	{Rule: 198, Stop: true},                                          // 397 wasmRoute
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2796}}},           // 398 addedRoute
	{Rule: 199, Stop: true},                                          // 399 addedRoute
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2805}}},           // 400 addedEntryRoute
	{Rule: 200, Stop: true},                                          // 401 addedEntryRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2817}}},           // 402 addedSetRoute
	{Rule: 201, Stop: true},                                          // 403 addedSetRoute
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2829}}},           // 404 createReingestor
	{Rule: 202, Stop: true},                                          // 405 createReingestor
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2847}}},           // 406 alterReingestor
	{Rule: 203, Stop: true},                                          // 407 alterReingestor
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2861}}},           // 408 reingestorOperation
	{Rule: 204, Stop: true},                                          // 409 reingestorOperation
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2891}}},           // 410 nodeOperation
	{Rule: 205, Stop: true},                                          // 411 nodeOperation
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2917}}},           // 412 inputOperation
	{Rule: 206, Stop: true},                                          // 413 inputOperation
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2919}}},           // 414 createJunction
	{Rule: 207, Stop: true},                                          // 415 createJunction
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2943}}},           // 416 unnest
	{Rule: 208, Stop: true},                                          // 417 unnest
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2952}}},           // 418 unnestedList
	{Rule: 209, Stop: true},                                          // 419 unnestedList
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2957}}},           // 420 createDeduplicator
	{Rule: 210, Stop: true},                                          // 421 createDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2980}}},           // 422 deduplicateOn
	{Rule: 211, Stop: true},                                          // 423 deduplicateOn
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 2990}}},           // 424 maxTime
	{Rule: 212, Stop: true},                                          // 425 maxTime
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2994}}},           // 426 createReorderer
	{Rule: 213, Stop: true},                                          // 427 createReorderer
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3017}}},           // 428 orderBy
	{Rule: 214, Stop: true},                                          // 429 orderBy
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3032}}},           // 430 processorOperation
	{Rule: 215, Stop: true},                                          // 431 processorOperation
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3034}}},           // 432 alterJunction
	{Rule: 216, Stop: true},                                          // 433 alterJunction
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3044}}},           // 434 alterDeduplicator
	{Rule: 217, Stop: true},                                          // 435 alterDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3059}}},           // 436 deduplicatorOperation
	{Rule: 218, Stop: true},                                          // 437 deduplicatorOperation
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3061}}},           // 438 alterReorderer
	{Rule: 219, Stop: true},                                          // 439 alterReorderer
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3076}}},           // 440 reordererOperation
	{Rule: 220, Stop: true},                                          // 441 reordererOperation
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3078}}},           // 442 createWindow
	{Rule: 221, Stop: true},                                          // 443 createWindow
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3101}}},           // 444 windowExtent
	{Rule: 222, Stop: true},                                          // 445 windowExtent
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3108}}},           // 446 windowAlignment
	{Rule: 223, Stop: true},                                          // 447 windowAlignment
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 3115}}},           // 448 windowOffset
	{Rule: 224, Stop: true},                                          // 449 windowOffset
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 3118}}},           // 450 windowLateness
	{Rule: 225, Stop: true},                                          // 451 windowLateness
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3129}}},           // 452 windowBounds
	{Rule: 226, Stop: true},                                          // 453 windowBounds
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 3131}}},           // 454 messageBound
	{Rule: 227, Stop: true},                                          // 455 messageBound
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 3134}}},           // 456 durationBound
	{Rule: 228, Stop: true},                                          // 457 durationBound
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3137}}},           // 458 createCorrelator
	{Rule: 229, Stop: true},                                          // 459 createCorrelator
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3174}}},           // 460 timeoutAction
	{Rule: 230, Stop: true},                                          // 461 timeoutAction
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3176}}},           // 462 createInferencer
	{Rule: 231, Stop: true},                                          // 463 createInferencer
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 3230}}},           // 464 tensorInput
	{Rule: 232, Stop: true},                                          // 465 tensorInput
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3234}}},           // 466 tensorDeclaration
	{Rule: 233, Stop: true},                                          // 467 tensorDeclaration
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3256}}},           // 468 tensorDimension
	{Rule: 234, Stop: true},                                          // 469 tensorDimension
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3258}}},           // 470 createWasm
	{Rule: 235, Stop: true},                                          // 471 createWasm
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3302}}},           // 472 resetWasm
	{Rule: 236, Stop: true},                                          // 473 resetWasm
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 3331}}},           // 474 branchValue
	{Rule: 237, Stop: true},                                          // 475 branchValue
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3338}}},           // 476 signedLiteral
	{Rule: 238, Stop: true},                                          // 477 signedLiteral
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 3340}}},           // 478 number
	{Rule: 239, Stop: true},                                          // 479 number
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3342}}},           // 480 createGenerator
	{Rule: 240, Stop: true},                                          // 481 createGenerator
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3358}}},           // 482 alterGenerator
	{Rule: 241, Stop: true},                                          // 483 alterGenerator
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3384}}},           // 484 generatorOperation
	{Rule: 242, Stop: true},                                          // 485 generatorOperation
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3387}}},           // 486 createIngestor
	{Rule: 243, Stop: true},                                          // 487 createIngestor
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3407}}},           // 488 ingestError
	{Rule: 244, Stop: true},                                          // 489 ingestError
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3415}}},           // 490 generalRoute
	{Rule: 245, Stop: true},                                          // 491 generalRoute
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3442}}},           // 492 ingestOrigin
	{Rule: 246, Stop: true},                                          // 493 ingestOrigin
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3444}}},           // 494 decoding
	{Rule: 247, Stop: true},                                          // 495 decoding
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3467}}},           // 496 decodedField
	{Rule: 248, Stop: true},                                          // 497 decodedField
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3480}}},           // 498 fieldOption
	{Rule: 249, Stop: true},                                          // 499 fieldOption
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3482}}},           // 500 timestamp
	{Rule: 250, Stop: true},                                          // 501 timestamp
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3501}}},           // 502 ingestSource
	{Rule: 251, Stop: true},                                          // 503 ingestSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3503}}},           // 504 kafkaSource
	{Rule: 252, Stop: true},                                          // 505 kafkaSource
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 3520}}},           // 506 tombstoneRule
	{Rule: 253, Stop: true},                                          // 507 tombstoneRule
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3528}}},           // 508 kafkaOffset
	{Rule: 254, Stop: true},                                          // 509 kafkaOffset
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3530}}},           // 510 natsSource
	{Rule: 255, Stop: true},                                          // 511 natsSource
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3544}}},           // 512 endpointSource
	{Rule: 256, Stop: true},                                          // 513 endpointSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3550}}},           // 514 pathSource
	{Rule: 257, Stop: true},                                          // 515 pathSource
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3571}}},           // 516 endpointMode
	{Rule: 258, Stop: true},                                          // 517 endpointMode
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 3573}}},           // 518 httpSource
	{Rule: 259, Stop: true},                                          // 519 httpSource
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 3578}}},           // 520 prometheusSource
	{Rule: 260, Stop: true},                                          // 521 prometheusSource
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3585}}},           // 522 pulsarSource
	{Rule: 261, Stop: true},                                          // 523 pulsarSource
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3598}}},           // 524 rabbitmqSource
	{Rule: 262, Stop: true},                                          // 525 rabbitmqSource
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3609}}},           // 526 sqsSource
	{Rule: 263, Stop: true},                                          // 527 sqsSource
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3620}}},           // 528 redisSource
	{Rule: 264, Stop: true},                                          // 529 redisSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3629}}},           // 530 mqttSource
	{Rule: 265, Stop: true},                                          // 531 mqttSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3658}}},           // 532 zeromqSource
	{Rule: 266, Stop: true},                                          // 533 zeromqSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3664}}},           // 534 websocketsSource
	{Rule: 267, Stop: true},                                          // 535 websocketsSource
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3670}}},           // 536 syslogSource
	{Rule: 268, Stop: true},                                          // 537 syslogSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3676}}},           // 538 clientSource
	{Rule: 269, Stop: true},                                          // 539 clientSource
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 3683}}},           // 540 instances
	{Rule: 270, Stop: true},                                          // 541 instances
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3689}}},           // 542 logMode
	{Rule: 271, Stop: true},                                          // 543 logMode
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3693}}},           // 544 mqttMode
	{Rule: 272, Stop: true},                                          // 545 mqttMode
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3695}}},           // 546 ackParallel
	{Rule: 273, Stop: true},                                          // 547 ackParallel
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 3708}}},           // 548 batchTimeout
	{Rule: 274, Stop: true},                                          // 549 batchTimeout
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3712}}},           // 550 ackSequential
	{Rule: 275, Stop: true},                                          // 551 ackSequential
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 3720}}},           // 552 noAckParallel
	{Rule: 276, Stop: true},                                          // 553 noAckParallel
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 3723}}},           // 554 noAckSequential
	{Rule: 277, Stop: true},                                          // 555 noAckSequential
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 3726}}},           // 556 quiesce
	{Rule: 278, Stop: true},                                          // 557 quiesce
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3746}}},           // 558 quiesceMode
	{Rule: 279, Stop: true},                                          // 559 quiesceMode
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3767}}},           // 560 ingestorEntity
	{Rule: 280, Stop: true},                                          // 561 ingestorEntity
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3770}}},           // 562 alterIngestor
	{Rule: 281, Stop: true},                                          // 563 alterIngestor
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3820}}},           // 564 ingestorOperation
	{Rule: 282, Stop: true},                                          // 565 ingestorOperation
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3822}}},           // 566 createEmitter
	{Rule: 283, Stop: true},                                          // 567 createEmitter
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3869}}},           // 568 emitTarget
	{Rule: 284, Stop: true},                                          // 569 emitTarget
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3871}}},           // 570 emitEncoding
	{Rule: 285, Stop: true},                                          // 571 emitEncoding
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3887}}},           // 572 codecSink
	{Rule: 286, Stop: true},                                          // 573 codecSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3889}}},           // 574 kafkaSink
	{Rule: 287, Stop: true},                                          // 575 kafkaSink
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 3897}}},           // 576 natsSink
	{Rule: 288, Stop: true},                                          // 577 natsSink
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3904}}},           // 578 pulsarSink
	{Rule: 289, Stop: true},                                          // 579 pulsarSink
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3912}}},           // 580 rabbitmqSink
	{Rule: 290, Stop: true},                                          // 581 rabbitmqSink
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3920}}},           // 582 redisSink
	{Rule: 291, Stop: true},                                          // 583 redisSink
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3929}}},           // 584 mqttSink
	{Rule: 292, Stop: true},                                          // 585 mqttSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3937}}},           // 586 zeromqSink
	{Rule: 293, Stop: true},                                          // 587 zeromqSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3943}}},           // 588 sqsSink
	{Rule: 294, Stop: true},                                          // 589 sqsSink
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3953}}},           // 590 fifoGroup
	{Rule: 295, Stop: true},                                          // 591 fifoGroup
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3960}}},           // 592 sqsSinkMode
	{Rule: 296, Stop: true},                                          // 593 sqsSinkMode
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3977}}},           // 594 sqsQueue
	{Rule: 297, Stop: true},                                          // 595 sqsQueue
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3979}}},           // 596 sentrySink
	{Rule: 298, Stop: true},                                          // 597 sentrySink
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3985}}},           // 598 syslogSink
	{Rule: 299, Stop: true},                                          // 599 syslogSink
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3991}}},           // 600 noAckMode
	{Rule: 300, Stop: true},                                          // 601 noAckMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3995}}},           // 602 ackMode
	{Rule: 301, Stop: true},                                          // 603 ackMode
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4007}}},           // 604 brokerMode
	{Rule: 302, Stop: true},                                          // 605 brokerMode
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4009}}},           // 606 mqttSinkMode
	{Rule: 303, Stop: true},                                          // 607 mqttSinkMode
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4018}}},           // 608 natsSinkMode
	{Rule: 304, Stop: true},                                          // 609 natsSinkMode
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4025}}},           // 610 rowSink
	{Rule: 305, Stop: true},                                          // 611 rowSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4027}}},           // 612 clickhouseSink
	{Rule: 306, Stop: true},                                          // 613 clickhouseSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4039}}},           // 614 postgresSink
	{Rule: 307, Stop: true},                                          // 615 postgresSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4059}}},           // 616 mysqlSink
	{Rule: 308, Stop: true},                                          // 617 mysqlSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4076}}},           // 618 mongodbSink
	{Rule: 309, Stop: true},                                          // 619 mongodbSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4095}}},           // 620 icebergSink
	{Rule: 310, Stop: true},                                          // 621 icebergSink
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 4110}}},           // 622 conflictAction
	{Rule: 311, Stop: true},                                          // 623 conflictAction
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4113}}},           // 624 valuesMap
	{Rule: 312, Stop: true},                                          // 625 valuesMap
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 4128}}},           // 626 valueItem
	{Rule: 313, Stop: true},                                          // 627 valueItem
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4132}}},           // 628 conflictTarget
	{Rule: 314, Stop: true},                                          // 629 conflictTarget
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 4146}}},           // 630 maxBatch
	{Rule: 315, Stop: true},                                          // 631 maxBatch
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 4151}}},           // 632 commitPolicy
	{Rule: 316, Stop: true},                                          // 633 commitPolicy
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4158}}},           // 634 httpSink
	{Rule: 317, Stop: true},                                          // 635 httpSink
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 4169}}},           // 636 method
	{Rule: 318, Stop: true},                                          // 637 method
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4172}}},           // 638 requestMode
	{Rule: 319, Stop: true},                                          // 639 requestMode
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4176}}},           // 640 clientSink
	{Rule: 320, Stop: true},                                          // 641 clientSink
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 4183}}},           // 642 clientBatch
	{Rule: 321, Stop: true},                                          // 643 clientBatch
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4191}}},           // 644 alterEmitter
	{Rule: 322, Stop: true},                                          // 645 alterEmitter
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4233}}},           // 646 emitterOperation
	{Rule: 323, Stop: true},                                          // 647 emitterOperation
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4240}}},           // 648 anySinkMode
	{Rule: 324, Stop: true},                                          // 649 anySinkMode
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 4242}}},           // 650 word
	{Rule: 325, Stop: true},                                          // 651 word
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 4244}}},           // 652 name
	{Rule: 326, Stop: true},                                          // 653 name
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 4246}}},           // 654 relayName
	{Rule: 327, Stop: true},                                          // 655 relayName
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 4248}}},           // 656 ident
	{Rule: 328, Stop: true},                                          // 657 ident
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 4250}}},           // 658 instantWord
	{Rule: 329, Stop: true},                                          // 659 instantWord
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 4252}}},           // 660 freshName
	{Rule: 330, Stop: true},                                          // 661 freshName
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 4254}}},           // 662 freshRelay
	{Rule: 331, Stop: true},                                          // 663 freshRelay
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 4256}}},           // 664 freshField
	{Rule: 332, Stop: true},                                          // 665 freshField
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 4258}}},           // 666 field
	{Rule: 333, Stop: true},                                          // 667 field
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 4260}}},           // 668 schemaRef
	{Rule: 334, Stop: true},                                          // 669 schemaRef
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 4262}}},           // 670 jsonWireSchemaRef
	{Rule: 335, Stop: true},                                          // 671 jsonWireSchemaRef
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 4264}}},           // 672 cborWireSchemaRef
	{Rule: 336, Stop: true},                                          // 673 cborWireSchemaRef
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 4266}}},           // 674 avroWireSchemaRef
	{Rule: 337, Stop: true},                                          // 675 avroWireSchemaRef
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 4268}}},           // 676 codecRef
	{Rule: 338, Stop: true},                                          // 677 codecRef
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 4270}}},           // 678 resourceRef
	{Rule: 339, Stop: true},                                          // 679 resourceRef
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 4272}}},           // 680 clientRef
	{Rule: 340, Stop: true},                                          // 681 clientRef
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 4274}}},           // 682 vhostRef
	{Rule: 341, Stop: true},                                          // 683 vhostRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 4276}}},           // 684 endpointRef
	{Rule: 342, Stop: true},                                          // 685 endpointRef
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 4278}}},           // 686 signalingRef
	{Rule: 343, Stop: true},                                          // 687 signalingRef
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 4280}}},           // 688 branchRef
	{Rule: 344, Stop: true},                                          // 689 branchRef
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 4282}}},           // 690 relayRef
	{Rule: 345, Stop: true},                                          // 691 relayRef
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 4284}}},           // 692 ingestorRef
	{Rule: 346, Stop: true},                                          // 693 ingestorRef
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 4286}}},           // 694 reingestorRef
	{Rule: 347, Stop: true},                                          // 695 reingestorRef
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 4288}}},           // 696 junctionRef
	{Rule: 348, Stop: true},                                          // 697 junctionRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 4290}}},           // 698 deduplicatorRef
	{Rule: 349, Stop: true},                                          // 699 deduplicatorRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 4292}}},           // 700 reordererRef
	{Rule: 350, Stop: true},                                          // 701 reordererRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 4294}}},           // 702 windowRef
	{Rule: 351, Stop: true},                                          // 703 windowRef
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 4296}}},           // 704 correlatorRef
	{Rule: 352, Stop: true},                                          // 705 correlatorRef
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 4298}}},           // 706 inferencerRef
	{Rule: 353, Stop: true},                                          // 707 inferencerRef
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 4300}}},           // 708 wasmRef
	{Rule: 354, Stop: true},                                          // 709 wasmRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 4302}}},           // 710 generatorRef
	{Rule: 355, Stop: true},                                          // 711 generatorRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 4304}}},           // 712 emitterRef
	{Rule: 356, Stop: true},                                          // 713 emitterRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 4306}}},           // 714 placementRef
	{Rule: 357, Stop: true},                                          // 715 placementRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 4308}}},           // 716 hashMapRef
	{Rule: 358, Stop: true},                                          // 717 hashMapRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 4310}}},           // 718 udfRef
	{Rule: 359, Stop: true},                                          // 719 udfRef
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 4312}}},           // 720 nodeMember
	{Rule: 360, Stop: true},                                          // 721 nodeMember
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 4314}}},           // 722 domainRef
	{Rule: 361, Stop: true},                                          // 723 domainRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 4316}}},           // 724 userRef
	{Rule: 362, Stop: true},                                          // 725 userRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 4318}}},           // 726 tokenRef
	{Rule: 363, Stop: true},                                          // 727 tokenRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 4320}}},           // 728 subscriptionRef
	{Rule: 364, Stop: true},                                          // 729 subscriptionRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 4322}}},           // 730 nodeRef
	{Rule: 365, Stop: true},                                          // 731 nodeRef
	{Rule: 0, Edges: []Edge{{Kind: Call, Target: 733, Callee: 2}}},   // 732 statementText
	{Rule: 0, Edges: []Edge{{Kind: Accept, Target: 734, Set: 0}}},    // 733 statementText
	{Rule: 0, Edges: []Edge{{Kind: Step, Target: 1}}},                // 734 statementText
	{Rule: 1, Edges: []Edge{{Kind: Call, Target: 736, Callee: 129}}}, // 735 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Accept, Target: 737, Set: 0}}},    // 736 expressionText
	{Rule: 1, Edges: []Edge{{Kind: Step, Target: 3}}},                // 737 expressionText
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 3}}},   // 738 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 6}}},   // 739 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 99}}},  // 740 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 101}}}, // 741 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 104}}}, // 742 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 12}}},  // 743 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 16}}},  // 744 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 120}}}, // 745 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 121}}}, // 746 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 122}}}, // 747 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 123}}}, // 748 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 124}}}, // 749 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 98}}},  // 750 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 125}}}, // 751 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 63}}},  // 752 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 64}}},  // 753 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 236}}}, // 754 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 93}}},  // 755 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 110}}}, // 756 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 111}}}, // 757 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 112}}}, // 758 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 115}}}, // 759 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 114}}}, // 760 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 126}}}, // 761 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 127}}}, // 762 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 21}}},  // 763 statement
	{Rule: 2, Edges: []Edge{{Kind: Call, Target: 766, Callee: 22}}},  // 764 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 738}, {Kind: Step, Target: 739}, {Kind: Step, Target: 740}, {Kind: Step, Target: 741}, {Kind: Step, Target: 742}, {Kind: Step, Target: 743}, {Kind: Step, Target: 744}, {Kind: Step, Target: 745}, {Kind: Step, Target: 746}, {Kind: Step, Target: 747}, {Kind: Step, Target: 748}, {Kind: Step, Target: 749}, {Kind: Step, Target: 750}, {Kind: Step, Target: 751}, {Kind: Step, Target: 752}, {Kind: Step, Target: 753}, {Kind: Step, Target: 754}, {Kind: Step, Target: 755}, {Kind: Step, Target: 756}, {Kind: Step, Target: 757}, {Kind: Step, Target: 758}, {Kind: Step, Target: 759}, {Kind: Step, Target: 760}, {Kind: Step, Target: 761}, {Kind: Step, Target: 762}, {Kind: Step, Target: 763}, {Kind: Step, Target: 764}}}, // 765 statement
	{Rule: 2, Edges: []Edge{{Kind: Step, Target: 5}}},                                                         // 766 statement
	{Rule: 3, Edges: []Edge{{Kind: Accept, Target: 775, Set: 1}}},                                             // 767 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 771, Callee: 146}}},                                          // 768 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 771, Callee: 148}}},                                          // 769 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 768}, {Kind: Step, Target: 769}, {Kind: Step, Target: 771}}}, // 770 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 772}}},                                                       // 771 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 776, Callee: 4}}},                                            // 772 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 776, Callee: 96}}},                                           // 773 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Call, Target: 776, Callee: 25}}},                                           // 774 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 770}, {Kind: Step, Target: 773}, {Kind: Step, Target: 774}}}, // 775 createStatement
	{Rule: 3, Edges: []Edge{{Kind: Step, Target: 7}}},                                                         // 776 createStatement
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 7}}},                                            // 777 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 17}}},                                           // 778 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 28}}},                                           // 779 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 37}}},                                           // 780 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 48}}},                                           // 781 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 84}}},                                           // 782 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 66}}},                                           // 783 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 68}}},                                           // 784 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 72}}},                                           // 785 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 78}}},                                           // 786 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 80}}},                                           // 787 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 243}}},                                          // 788 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 791, Callee: 149}}},                                          // 789 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 789}, {Kind: Step, Target: 791}}},                            // 790 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 792}}},                                                       // 791 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 5}}},                                            // 792 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 240}}},                                          // 793 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 61}}},                                           // 794 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 87}}},                                           // 795 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 92}}},                                           // 796 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Call, Target: 799, Callee: 94}}},                                           // 797 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 777}, {Kind: Step, Target: 778}, {Kind: Step, Target: 779}, {Kind: Step, Target: 780}, {Kind: Step, Target: 781}, {Kind: Step, Target: 782}, {Kind: Step, Target: 783}, {Kind: Step, Target: 784}, {Kind: Step, Target: 785}, {Kind: Step, Target: 786}, {Kind: Step, Target: 787}, {Kind: Step, Target: 788}, {Kind: Step, Target: 790}, {Kind: Step, Target: 793}, {Kind: Step, Target: 794}, {Kind: Step, Target: 795}, {Kind: Step, Target: 796}, {Kind: Step, Target: 797}}}, // 798 createNamed
	{Rule: 4, Edges: []Edge{{Kind: Step, Target: 9}}},                // 799 createNamed
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 810, Callee: 202}}}, // 800 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 810, Callee: 207}}}, // 801 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 810, Callee: 210}}}, // 802 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 810, Callee: 213}}}, // 803 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 810, Callee: 221}}}, // 804 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 810, Callee: 229}}}, // 805 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 810, Callee: 231}}}, // 806 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 810, Callee: 235}}}, // 807 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Call, Target: 810, Callee: 283}}}, // 808 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 800}, {Kind: Step, Target: 801}, {Kind: Step, Target: 802}, {Kind: Step, Target: 803}, {Kind: Step, Target: 804}, {Kind: Step, Target: 805}, {Kind: Step, Target: 806}, {Kind: Step, Target: 807}, {Kind: Step, Target: 808}}}, // 809 createProcessor
	{Rule: 5, Edges: []Edge{{Kind: Step, Target: 11}}},               // 810 createProcessor
	{Rule: 6, Edges: []Edge{{Kind: Accept, Target: 825, Set: 2}}},    // 811 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 826, Callee: 11}}},  // 812 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 826, Callee: 35}}},  // 813 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 826, Callee: 44}}},  // 814 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 826, Callee: 82}}},  // 815 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 826, Callee: 281}}}, // 816 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 826, Callee: 203}}}, // 817 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 826, Callee: 216}}}, // 818 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 826, Callee: 217}}}, // 819 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 826, Callee: 219}}}, // 820 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 826, Callee: 241}}}, // 821 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 826, Callee: 322}}}, // 822 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 826, Callee: 90}}},  // 823 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Call, Target: 826, Callee: 18}}},  // 824 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 812}, {Kind: Step, Target: 813}, {Kind: Step, Target: 814}, {Kind: Step, Target: 815}, {Kind: Step, Target: 816}, {Kind: Step, Target: 817}, {Kind: Step, Target: 818}, {Kind: Step, Target: 819}, {Kind: Step, Target: 820}, {Kind: Step, Target: 821}, {Kind: Step, Target: 822}, {Kind: Step, Target: 823}, {Kind: Step, Target: 824}}}, // 825 alterStatement
	{Rule: 6, Edges: []Edge{{Kind: Step, Target: 13}}},                                                                                        // 826 alterStatement
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 829, Set: 3}}},                                                                             // 827 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 827}, {Kind: Step, Target: 829}}},                                                            // 828 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 830}}},                                                                                       // 829 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Accept, Target: 831, Set: 4}}},                                                                             // 830 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 834, Callee: 330}}},                                                                          // 831 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 834, Callee: 8}}},                                                                            // 832 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 828}, {Kind: Step, Target: 832}}},                                                            // 833 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 836}}},                                                                                       // 834 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Call, Target: 837, Callee: 9}}},                                                                            // 835 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 835}, {Kind: Step, Target: 837}}},                                                            // 836 createDomain
	{Rule: 7, Edges: []Edge{{Kind: Step, Target: 15}}},                                                                                        // 837 createDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 839, Set: 5}}},                                                                             // 838 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 840, Set: 4}}},                                                                             // 839 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 841, Callee: 330}}},                                                                          // 840 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 842, Set: 6}}},                                                                             // 841 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 843, Set: 7}}},                                                                             // 842 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 844, Callee: 152}}},                                                                          // 843 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Accept, Target: 845, Set: 8}}},                                                                             // 844 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Call, Target: 846, Callee: 152}}},                                                                          // 845 pacedDomain
	{Rule: 8, Edges: []Edge{{Kind: Step, Target: 17}}},                                                                                        // 846 pacedDomain
	{Rule: 9, Edges: []Edge{{Kind: Accept, Target: 848, Set: 9}}},                                                                             // 847 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Call, Target: 849, Callee: 10}}},                                                                           // 848 domainPlacement
	{Rule: 9, Edges: []Edge{{Kind: Step, Target: 19}}},                                                                                        // 849 domainPlacement
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 851, Set: 10}}},                                                                           // 850 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 858, Set: 11}}},                                                                           // 851 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 853, Set: 12}}},                                                                           // 852 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 858, Set: 11}}},                                                                           // 853 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 858, Set: 13}}},                                                                           // 854 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 856, Set: 14}}},                                                                           // 855 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Accept, Target: 858, Set: 15}}},                                                                           // 856 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 850}, {Kind: Step, Target: 852}, {Kind: Step, Target: 854}, {Kind: Step, Target: 855}}},     // 857 placementPolicy
	{Rule: 10, Edges: []Edge{{Kind: Step, Target: 21}}},                                                                                       // 858 placementPolicy
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 860, Set: 4}}},                                                                            // 859 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 861, Set: 16}}},                                                                           // 860 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Accept, Target: 862, Set: 9}}},                                                                            // 861 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Call, Target: 863, Callee: 10}}},                                                                          // 862 alterDomain
	{Rule: 11, Edges: []Edge{{Kind: Step, Target: 23}}},                                                                                       // 863 alterDomain
	{Rule: 12, Edges: []Edge{{Kind: Accept, Target: 866, Set: 17}}},                                                                           // 864 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Call, Target: 867, Callee: 13}}},                                                                          // 865 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 865}, {Kind: Step, Target: 867}}},                                                           // 866 startDomain
	{Rule: 12, Edges: []Edge{{Kind: Step, Target: 25}}},                                                                                       // 867 startDomain
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 871, Set: 18}}},                                                                           // 868 startAt
	{Rule: 13, Edges: []Edge{{Kind: Accept, Target: 872, Set: 19}}},                                                                           // 869 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 872, Callee: 14}}},                                                                          // 870 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 869}, {Kind: Step, Target: 870}}},                                                           // 871 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 874}}},                                                                                      // 872 startAt
	{Rule: 13, Edges: []Edge{{Kind: Call, Target: 875, Callee: 15}}},                                                                          // 873 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 873}, {Kind: Step, Target: 875}}},                                                           // 874 startAt
	{Rule: 13, Edges: []Edge{{Kind: Step, Target: 27}}},                                                                                       // 875 startAt
	{Rule: 14, Edges: []Edge{{Kind: Accept, Target: 879, Set: 20}}},                                                                           // 876 instant
	{Rule: 14, Edges: []Edge{{Kind: Call, Target: 879, Callee: 329}}},                                                                         // 877 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 876}, {Kind: Step, Target: 877}}},                                                           // 878 instant
	{Rule: 14, Edges: []Edge{{Kind: Step, Target: 29}}},                                                                                       // 879 instant
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 881, Set: 21}}},                                                                           // 880 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 882, Set: 22}}},                                                                           // 881 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Accept, Target: 883, Set: 23}}},                                                                           // 882 timeRate
	{Rule: 15, Edges: []Edge{{Kind: Step, Target: 31}}},                                                                                       // 883 timeRate
	{Rule: 16, Edges: []Edge{{Kind: Accept, Target: 885, Set: 24}}},                                                                           // 884 stopDomain
	{Rule: 16, Edges: []Edge{{Kind: Step, Target: 33}}},                                                                                       // 885 stopDomain
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 887, Set: 25}}},                                                                           // 886 createUser
	{Rule: 17, Edges: []Edge{{Kind: Call, Target: 888, Callee: 330}}},                                                                         // 887 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 889, Set: 6}}},                                                                            // 888 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 890, Set: 26}}},                                                                           // 889 createUser
	{Rule: 17, Edges: []Edge{{Kind: Accept, Target: 891, Set: 20}}},                                                                           // 890 createUser
	{Rule: 17, Edges: []Edge{{Kind: Step, Target: 35}}},                                                                                       // 891 createUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 893, Set: 25}}},                                                                           // 892 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Call, Target: 894, Callee: 362}}},                                                                         // 893 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 895, Set: 16}}},                                                                           // 894 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 896, Set: 26}}},                                                                           // 895 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Accept, Target: 897, Set: 20}}},                                                                           // 896 alterUser
	{Rule: 18, Edges: []Edge{{Kind: Step, Target: 37}}},                                                                                       // 897 alterUser
	{Rule: 19, Edges: []Edge{{Kind: Accept, Target: 900, Set: 4}}},                                                                            // 898 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 901, Callee: 147}}},                                                                         // 899 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 899}, {Kind: Step, Target: 901}}},                                                           // 900 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 902}}},                                                                                      // 901 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Call, Target: 903, Callee: 361}}},                                                                         // 902 dropDomain
	{Rule: 19, Edges: []Edge{{Kind: Step, Target: 39}}},                                                                                       // 903 dropDomain
	{Rule: 20, Edges: []Edge{{Kind: Accept, Target: 906, Set: 25}}},                                                                           // 904 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 907, Callee: 147}}},                                                                         // 905 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 905}, {Kind: Step, Target: 907}}},                                                           // 906 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 908}}},                                                                                      // 907 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Call, Target: 909, Callee: 362}}},                                                                         // 908 dropUser
	{Rule: 20, Edges: []Edge{{Kind: Step, Target: 41}}},                                                                                       // 909 dropUser
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 911, Set: 27}}},                                                                           // 910 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 912, Callee: 23}}},                                                                          // 911 grant
	{Rule: 21, Edges: []Edge{{Kind: Accept, Target: 913, Set: 28}}},                                                                           // 912 grant
	{Rule: 21, Edges: []Edge{{Kind: Call, Target: 914, Callee: 362}}},                                                                         // 913 grant
	{Rule: 21, Edges: []Edge{{Kind: Step, Target: 43}}},                                                                                       // 914 grant
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 916, Set: 29}}},                                                                           // 915 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 917, Callee: 23}}},                                                                          // 916 revoke
	{Rule: 22, Edges: []Edge{{Kind: Accept, Target: 918, Set: 30}}},                                                                           // 917 revoke
	{Rule: 22, Edges: []Edge{{Kind: Call, Target: 919, Callee: 362}}},                                                                         // 918 revoke
	{Rule: 22, Edges: []Edge{{Kind: Step, Target: 45}}},                                                                                       // 919 revoke
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 921, Set: 31}}},                                                                           // 920 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 925, Set: 32}}},                                                                           // 921 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 926, Set: 33}}},                                                                           // 922 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Accept, Target: 924, Set: 4}}},                                                                            // 923 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Call, Target: 926, Callee: 361}}},                                                                         // 924 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 922}, {Kind: Step, Target: 923}}},                                                           // 925 scopedRight
	{Rule: 23, Edges: []Edge{{Kind: Step, Target: 47}}},                                                                                       // 926 scopedRight
	{Rule: 24, Edges: []Edge{{Kind: Accept, Target: 929, Set: 34}}},                                                                           // 927 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Call, Target: 930, Callee: 27}}},                                                                          // 928 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 928}, {Kind: Step, Target: 930}}},                                                           // 929 showGrants
	{Rule: 24, Edges: []Edge{{Kind: Step, Target: 49}}},                                                                                       // 930 showGrants
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 932, Set: 35}}},                                                                           // 931 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 934, Callee: 330}}},                                                                         // 932 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 935, Callee: 27}}},                                                                          // 933 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 933}, {Kind: Step, Target: 935}}},                                                           // 934 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 936}}},                                                                                      // 935 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 937, Set: 36}}},                                                                           // 936 createToken
	{Rule: 25, Edges: []Edge{{Kind: Accept, Target: 938, Set: 37}}},                                                                           // 937 createToken
	{Rule: 25, Edges: []Edge{{Kind: Call, Target: 939, Callee: 152}}},                                                                         // 938 createToken
	{Rule: 25, Edges: []Edge{{Kind: Step, Target: 51}}},                                                                                       // 939 createToken
	{Rule: 26, Edges: []Edge{{Kind: Accept, Target: 942, Set: 35}}},                                                                           // 940 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 943, Callee: 147}}},                                                                         // 941 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 941}, {Kind: Step, Target: 943}}},                                                           // 942 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 944}}},                                                                                      // 943 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 946, Callee: 363}}},                                                                         // 944 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Call, Target: 947, Callee: 27}}},                                                                          // 945 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 945}, {Kind: Step, Target: 947}}},                                                           // 946 dropToken
	{Rule: 26, Edges: []Edge{{Kind: Step, Target: 53}}},                                                                                       // 947 dropToken
	{Rule: 27, Edges: []Edge{{Kind: Accept, Target: 949, Set: 38}}},                                                                           // 948 forUser
	{Rule: 27, Edges: []Edge{{Kind: Call, Target: 950, Callee: 362}}},                                                                         // 949 forUser
	{Rule: 27, Edges: []Edge{{Kind: Step, Target: 55}}},                                                                                       // 950 forUser
	{Rule: 28, Edges: []Edge{{Kind: Accept, Target: 952, Set: 39}}},                                                                           // 951 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 953, Callee: 330}}},                                                                         // 952 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Call, Target: 954, Callee: 29}}},                                                                          // 953 createSchema
	{Rule: 28, Edges: []Edge{{Kind: Step, Target: 57}}},                                                                                       // 954 createSchema
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 956, Set: 40}}},                                                                           // 955 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 961, Callee: 30}}},                                                                          // 956 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 958, Set: 41}}},                                                                           // 957 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Call, Target: 960, Callee: 30}}},                                                                          // 958 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 957}}},                                                                                      // 959 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 963}}},                                                                                      // 960 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 959}, {Kind: Step, Target: 962}}},                                                           // 961 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 965}}},                                                                                      // 962 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 961}}},                                                                                      // 963 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 966, Set: 41}}},                                                                           // 964 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 964}, {Kind: Step, Target: 966}}},                                                           // 965 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 967}}},                                                                                      // 966 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Accept, Target: 968, Set: 42}}},                                                                           // 967 fieldList
	{Rule: 29, Edges: []Edge{{Kind: Step, Target: 59}}},                                                                                       // 968 fieldList
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 970, Callee: 332}}},                                                                         // 969 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 971, Callee: 32}}},                                                                          // 970 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Call, Target: 972, Callee: 31}}},                                                                          // 971 schemaField
	{Rule: 30, Edges: []Edge{{Kind: Step, Target: 61}}},                                                                                       // 972 schemaField
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 975, Set: 43}}},                                                                           // 973 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 976, Set: 44}}},                                                                           // 974 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 974}, {Kind: Step, Target: 976}}},                                                           // 975 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 983}}},                                                                                      // 976 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 979, Set: 44}}},                                                                           // 977 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Accept, Target: 980, Set: 43}}},                                                                           // 978 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 978}, {Kind: Step, Target: 980}}},                                                           // 979 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 983}}},                                                                                      // 980 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 983}}},                                                                                      // 981 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 973}, {Kind: Step, Target: 977}, {Kind: Step, Target: 981}}},                                // 982 fieldModifiers
	{Rule: 31, Edges: []Edge{{Kind: Step, Target: 63}}},                                                                                       // 983 fieldModifiers
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 1002, Callee: 33}}},                                                                         // 984 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 986, Set: 45}}},                                                                           // 985 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 987, Set: 46}}},                                                                           // 986 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 990, Callee: 32}}},                                                                          // 987 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 989, Set: 41}}},                                                                           // 988 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 991, Callee: 34}}},                                                                          // 989 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 988}}},                                                                                      // 990 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 992}}},                                                                                      // 991 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 990}, {Kind: Step, Target: 993}}},                                                           // 992 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 994}}},                                                                                      // 993 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 995, Set: 47}}},                                                                           // 994 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1002}}},                                                                                     // 995 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 997, Set: 48}}},                                                                           // 996 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 998, Set: 46}}},                                                                           // 997 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Call, Target: 999, Callee: 32}}},                                                                          // 998 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Accept, Target: 1000, Set: 47}}},                                                                          // 999 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 1002}}},                                                                                     // 1000 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 984}, {Kind: Step, Target: 985}, {Kind: Step, Target: 996}}},                                // 1001 nervixType
	{Rule: 32, Edges: []Edge{{Kind: Step, Target: 65}}},                                                                                       // 1002 nervixType
	{Rule: 33, Edges: []Edge{{Kind: Accept, Target: 1004, Set: 49}}},                                                                          // 1003 scalarType
	{Rule: 33, Edges: []Edge{{Kind: Step, Target: 67}}},                                                                                       // 1004 scalarType
	{Rule: 34, Edges: []Edge{{Kind: Accept, Target: 1006, Set: 23}}},                                                                          // 1005 dimension
	{Rule: 34, Edges: []Edge{{Kind: Step, Target: 69}}},                                                                                       // 1006 dimension
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1008, Set: 39}}},                                                                          // 1007 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1009, Callee: 334}}},                                                                        // 1008 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1014, Callee: 36}}},                                                                         // 1009 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1011, Set: 41}}},                                                                          // 1010 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Call, Target: 1013, Callee: 36}}},                                                                         // 1011 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1010}}},                                                                                     // 1012 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1016}}},                                                                                     // 1013 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1012}, {Kind: Step, Target: 1015}}},                                                         // 1014 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1018}}},                                                                                     // 1015 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1014}}},                                                                                     // 1016 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Accept, Target: 1019, Set: 41}}},                                                                          // 1017 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 1017}, {Kind: Step, Target: 1019}}},                                                         // 1018 alterSchema
	{Rule: 35, Edges: []Edge{{Kind: Step, Target: 71}}},                                                                                       // 1019 alterSchema
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1021, Set: 50}}},                                                                          // 1020 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1022, Set: 51}}},                                                                          // 1021 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1043, Callee: 30}}},                                                                         // 1022 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1024, Set: 52}}},                                                                          // 1023 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1025, Set: 51}}},                                                                          // 1024 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1043, Callee: 333}}},                                                                        // 1025 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1027, Set: 53}}},                                                                          // 1026 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1028, Set: 51}}},                                                                          // 1027 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1029, Callee: 333}}},                                                                        // 1028 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1030, Set: 28}}},                                                                          // 1029 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1031, Callee: 332}}},                                                                        // 1030 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1043}}},                                                                                     // 1031 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1033, Set: 2}}},                                                                           // 1032 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1034, Set: 51}}},                                                                          // 1033 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1040, Callee: 333}}},                                                                        // 1034 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1036, Set: 16}}},                                                                          // 1035 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1037, Set: 54}}},                                                                          // 1036 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Call, Target: 1041, Callee: 32}}},                                                                         // 1037 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1039, Set: 55}}},                                                                          // 1038 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Accept, Target: 1041, Set: 56}}},                                                                          // 1039 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1035}, {Kind: Step, Target: 1038}}},                                                         // 1040 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1043}}},                                                                                     // 1041 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 1020}, {Kind: Step, Target: 1023}, {Kind: Step, Target: 1026}, {Kind: Step, Target: 1032}}}, // 1042 schemaOperation
	{Rule: 36, Edges: []Edge{{Kind: Step, Target: 73}}},                                                                                       // 1043 schemaOperation
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1081, Set: 57}}},                                                                          // 1044 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1046, Set: 58}}},                                                                          // 1045 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1047, Set: 39}}},                                                                          // 1046 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1048, Callee: 330}}},                                                                        // 1047 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1049, Callee: 38}}},                                                                         // 1048 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1050, Set: 40}}},                                                                          // 1049 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1055, Callee: 39}}},                                                                         // 1050 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1052, Set: 41}}},                                                                          // 1051 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1054, Callee: 39}}},                                                                         // 1052 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1051}}},                                                                                     // 1053 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1057}}},                                                                                     // 1054 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1053}, {Kind: Step, Target: 1056}}},                                                         // 1055 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1059}}},                                                                                     // 1056 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1055}}},                                                                                     // 1057 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1060, Set: 41}}},                                                                          // 1058 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1058}, {Kind: Step, Target: 1060}}},                                                         // 1059 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1061}}},                                                                                     // 1060 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1062, Set: 42}}},                                                                          // 1061 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1082}}},                                                                                     // 1062 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1064, Set: 59}}},                                                                          // 1063 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1065, Set: 39}}},                                                                          // 1064 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1066, Callee: 330}}},                                                                        // 1065 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1067, Callee: 38}}},                                                                         // 1066 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1068, Set: 40}}},                                                                          // 1067 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1073, Callee: 41}}},                                                                         // 1068 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1070, Set: 41}}},                                                                          // 1069 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Call, Target: 1072, Callee: 41}}},                                                                         // 1070 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1069}}},                                                                                     // 1071 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1075}}},                                                                                     // 1072 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1071}, {Kind: Step, Target: 1074}}},                                                         // 1073 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1077}}},                                                                                     // 1074 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1073}}},                                                                                     // 1075 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1078, Set: 41}}},                                                                          // 1076 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1076}, {Kind: Step, Target: 1078}}},                                                         // 1077 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1079}}},                                                                                     // 1078 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Accept, Target: 1080, Set: 42}}},                                                                          // 1079 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1082}}},                                                                                     // 1080 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 1045}, {Kind: Step, Target: 1063}}},                                                         // 1081 createWireSchema
	{Rule: 37, Edges: []Edge{{Kind: Step, Target: 75}}},                                                                                       // 1082 createWireSchema
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1084, Set: 60}}},                                                                          // 1083 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Accept, Target: 1085, Set: 61}}},                                                                          // 1084 wireMode
	{Rule: 38, Edges: []Edge{{Kind: Step, Target: 77}}},                                                                                       // 1085 wireMode
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1087, Callee: 332}}},                                                                        // 1086 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1089, Callee: 40}}},                                                                         // 1087 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Accept, Target: 1090, Set: 43}}},                                                                          // 1088 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1088}, {Kind: Step, Target: 1090}}},                                                         // 1089 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1092}}},                                                                                     // 1090 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Call, Target: 1093, Callee: 42}}},                                                                         // 1091 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 1091}, {Kind: Step, Target: 1093}}},                                                         // 1092 jsonField
	{Rule: 39, Edges: []Edge{{Kind: Step, Target: 79}}},                                                                                       // 1093 jsonField
	{Rule: 40, Edges: []Edge{{Kind: Accept, Target: 1095, Set: 62}}},                                                                          // 1094 jsonType
	{Rule: 40, Edges: []Edge{{Kind: Step, Target: 81}}},                                                                                       // 1095 jsonType
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1097, Callee: 332}}},                                                                        // 1096 avroField
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1099, Callee: 43}}},                                                                         // 1097 avroField
	{Rule: 41, Edges: []Edge{{Kind: Accept, Target: 1100, Set: 43}}},                                                                          // 1098 avroField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1098}, {Kind: Step, Target: 1100}}},                                                         // 1099 avroField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1102}}},                                                                                     // 1100 avroField
	{Rule: 41, Edges: []Edge{{Kind: Call, Target: 1103, Callee: 42}}},                                                                         // 1101 avroField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 1101}, {Kind: Step, Target: 1103}}},                                                         // 1102 avroField
	{Rule: 41, Edges: []Edge{{Kind: Step, Target: 83}}},                                                                                       // 1103 avroField
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1105, Set: 63}}},                                                                          // 1104 named
	{Rule: 42, Edges: []Edge{{Kind: Accept, Target: 1106, Set: 20}}},                                                                          // 1105 named
	{Rule: 42, Edges: []Edge{{Kind: Step, Target: 85}}},                                                                                       // 1106 named
	{Rule: 43, Edges: []Edge{{Kind: Accept, Target: 1108, Set: 64}}},                                                                          // 1107 avroType
	{Rule: 43, Edges: []Edge{{Kind: Step, Target: 87}}},                                                                                       // 1108 avroType
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1152, Set: 57}}},                                                                          // 1109 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1111, Set: 65}}},                                                                          // 1110 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1112, Set: 39}}},                                                                          // 1111 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1113, Callee: 335}}},                                                                        // 1112 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1118, Callee: 45}}},                                                                         // 1113 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1115, Set: 41}}},                                                                          // 1114 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1117, Callee: 45}}},                                                                         // 1115 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1114}}},                                                                                     // 1116 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1120}}},                                                                                     // 1117 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1116}, {Kind: Step, Target: 1119}}},                                                         // 1118 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1122}}},                                                                                     // 1119 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1118}}},                                                                                     // 1120 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1123, Set: 41}}},                                                                          // 1121 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1121}, {Kind: Step, Target: 1123}}},                                                         // 1122 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1153}}},                                                                                     // 1123 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1125, Set: 66}}},                                                                          // 1124 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1126, Set: 39}}},                                                                          // 1125 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1127, Callee: 336}}},                                                                        // 1126 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1132, Callee: 45}}},                                                                         // 1127 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1129, Set: 41}}},                                                                          // 1128 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1131, Callee: 45}}},                                                                         // 1129 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1128}}},                                                                                     // 1130 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1134}}},                                                                                     // 1131 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1130}, {Kind: Step, Target: 1133}}},                                                         // 1132 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1136}}},                                                                                     // 1133 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1132}}},                                                                                     // 1134 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1137, Set: 41}}},                                                                          // 1135 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1135}, {Kind: Step, Target: 1137}}},                                                         // 1136 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1153}}},                                                                                     // 1137 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1139, Set: 59}}},                                                                          // 1138 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1140, Set: 39}}},                                                                          // 1139 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1141, Callee: 337}}},                                                                        // 1140 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1146, Callee: 46}}},                                                                         // 1141 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1143, Set: 41}}},                                                                          // 1142 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Call, Target: 1145, Callee: 46}}},                                                                         // 1143 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1142}}},                                                                                     // 1144 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1148}}},                                                                                     // 1145 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1144}, {Kind: Step, Target: 1147}}},                                                         // 1146 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1150}}},                                                                                     // 1147 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1146}}},                                                                                     // 1148 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Accept, Target: 1151, Set: 41}}},                                                                          // 1149 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1149}, {Kind: Step, Target: 1151}}},                                                         // 1150 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1153}}},                                                                                     // 1151 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 1110}, {Kind: Step, Target: 1124}, {Kind: Step, Target: 1138}}},                             // 1152 alterWireSchema
	{Rule: 44, Edges: []Edge{{Kind: Step, Target: 89}}},                                                                                       // 1153 alterWireSchema
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1166, Callee: 47}}},                                                                         // 1154 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1156, Set: 50}}},                                                                          // 1155 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1157, Set: 51}}},                                                                          // 1156 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1166, Callee: 39}}},                                                                         // 1157 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1159, Set: 2}}},                                                                           // 1158 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1160, Set: 51}}},                                                                          // 1159 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1161, Callee: 333}}},                                                                        // 1160 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1162, Set: 16}}},                                                                          // 1161 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Accept, Target: 1163, Set: 54}}},                                                                          // 1162 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Call, Target: 1164, Callee: 40}}},                                                                         // 1163 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1166}}},                                                                                     // 1164 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 1154}, {Kind: Step, Target: 1155}, {Kind: Step, Target: 1158}}},                             // 1165 jsonWireOperation
	{Rule: 45, Edges: []Edge{{Kind: Step, Target: 91}}},                                                                                       // 1166 jsonWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1179, Callee: 47}}},                                                                         // 1167 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1169, Set: 50}}},                                                                          // 1168 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1170, Set: 51}}},                                                                          // 1169 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1179, Callee: 41}}},                                                                         // 1170 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1172, Set: 2}}},                                                                           // 1171 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1173, Set: 51}}},                                                                          // 1172 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1174, Callee: 333}}},                                                                        // 1173 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1175, Set: 16}}},                                                                          // 1174 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Accept, Target: 1176, Set: 54}}},                                                                          // 1175 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Call, Target: 1177, Callee: 43}}},                                                                         // 1176 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1179}}},                                                                                     // 1177 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 1167}, {Kind: Step, Target: 1168}, {Kind: Step, Target: 1171}}},                             // 1178 avroWireOperation
	{Rule: 46, Edges: []Edge{{Kind: Step, Target: 93}}},                                                                                       // 1179 avroWireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1202, Callee: 38}}},                                                                         // 1180 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1182, Set: 52}}},                                                                          // 1181 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1183, Set: 51}}},                                                                          // 1182 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1202, Callee: 333}}},                                                                        // 1183 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1185, Set: 53}}},                                                                          // 1184 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1186, Set: 51}}},                                                                          // 1185 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1187, Callee: 333}}},                                                                        // 1186 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1188, Set: 28}}},                                                                          // 1187 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1189, Callee: 332}}},                                                                        // 1188 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1202}}},                                                                                     // 1189 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1191, Set: 2}}},                                                                           // 1190 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1192, Set: 51}}},                                                                          // 1191 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1199, Callee: 333}}},                                                                        // 1192 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1194, Set: 55}}},                                                                          // 1193 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1200, Set: 43}}},                                                                          // 1194 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1196, Set: 16}}},                                                                          // 1195 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Call, Target: 1200, Callee: 42}}},                                                                         // 1196 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1198, Set: 52}}},                                                                          // 1197 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Accept, Target: 1200, Set: 63}}},                                                                          // 1198 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1193}, {Kind: Step, Target: 1195}, {Kind: Step, Target: 1197}}},                             // 1199 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1202}}},                                                                                     // 1200 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 1180}, {Kind: Step, Target: 1181}, {Kind: Step, Target: 1184}, {Kind: Step, Target: 1190}}}, // 1201 wireOperation
	{Rule: 47, Edges: []Edge{{Kind: Step, Target: 95}}},                                                                                       // 1202 wireOperation
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1204, Set: 67}}},                                                                          // 1203 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1205, Callee: 330}}},                                                                        // 1204 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Accept, Target: 1212, Set: 30}}},                                                                          // 1205 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1213, Callee: 49}}},                                                                         // 1206 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1213, Callee: 50}}},                                                                         // 1207 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1213, Callee: 51}}},                                                                         // 1208 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1213, Callee: 52}}},                                                                         // 1209 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1213, Callee: 53}}},                                                                         // 1210 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Call, Target: 1213, Callee: 54}}},                                                                         // 1211 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 1206}, {Kind: Step, Target: 1207}, {Kind: Step, Target: 1208}, {Kind: Step, Target: 1209}, {Kind: Step, Target: 1210}, {Kind: Step, Target: 1211}}}, // 1212 createCodec
	{Rule: 48, Edges: []Edge{{Kind: Step, Target: 97}}},                               // 1213 createCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1215, Set: 57}}},                  // 1214 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1216, Set: 65}}},                  // 1215 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1217, Set: 39}}},                  // 1216 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1218, Callee: 335}}},                // 1217 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1219, Set: 28}}},                  // 1218 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Accept, Target: 1220, Set: 39}}},                  // 1219 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1222, Callee: 334}}},                // 1220 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Call, Target: 1223, Callee: 59}}},                 // 1221 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 1221}, {Kind: Step, Target: 1223}}}, // 1222 jsonCodec
	{Rule: 49, Edges: []Edge{{Kind: Step, Target: 99}}},                               // 1223 jsonCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1225, Set: 57}}},                  // 1224 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1226, Set: 66}}},                  // 1225 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1227, Set: 39}}},                  // 1226 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1228, Callee: 336}}},                // 1227 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1229, Set: 28}}},                  // 1228 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Accept, Target: 1230, Set: 39}}},                  // 1229 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1232, Callee: 334}}},                // 1230 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Call, Target: 1233, Callee: 59}}},                 // 1231 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 1231}, {Kind: Step, Target: 1233}}}, // 1232 cborCodec
	{Rule: 50, Edges: []Edge{{Kind: Step, Target: 101}}},                              // 1233 cborCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1235, Set: 57}}},                  // 1234 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1236, Set: 59}}},                  // 1235 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1237, Set: 39}}},                  // 1236 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1238, Callee: 337}}},                // 1237 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1239, Set: 28}}},                  // 1238 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Accept, Target: 1240, Set: 39}}},                  // 1239 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1242, Callee: 334}}},                // 1240 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Call, Target: 1243, Callee: 59}}},                 // 1241 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 1241}, {Kind: Step, Target: 1243}}}, // 1242 avroCodec
	{Rule: 51, Edges: []Edge{{Kind: Step, Target: 103}}},                              // 1243 avroCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1245, Set: 68}}},                  // 1244 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1246, Set: 28}}},                  // 1245 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Accept, Target: 1247, Set: 39}}},                  // 1246 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1248, Callee: 334}}},                // 1247 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1250, Callee: 55}}},                 // 1248 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Call, Target: 1251, Callee: 59}}},                 // 1249 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 1249}, {Kind: Step, Target: 1251}}}, // 1250 jaqCodec
	{Rule: 52, Edges: []Edge{{Kind: Step, Target: 105}}},                              // 1251 jaqCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1253, Set: 69}}},                  // 1252 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1254, Set: 70}}},                  // 1253 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1255, Callee: 158}}},                // 1254 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1256, Callee: 163}}},                // 1255 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1257, Set: 71}}},                  // 1256 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1258, Set: 20}}},                  // 1257 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1259, Set: 28}}},                  // 1258 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Accept, Target: 1260, Set: 39}}},                  // 1259 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1261, Callee: 334}}},                // 1260 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1263, Callee: 55}}},                 // 1261 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Call, Target: 1264, Callee: 59}}},                 // 1262 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 1262}, {Kind: Step, Target: 1264}}}, // 1263 protobufCodec
	{Rule: 53, Edges: []Edge{{Kind: Step, Target: 107}}},                              // 1264 protobufCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1266, Set: 72}}},                  // 1265 syslogCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1267, Set: 28}}},                  // 1266 syslogCodec
	{Rule: 54, Edges: []Edge{{Kind: Accept, Target: 1268, Set: 39}}},                  // 1267 syslogCodec
	{Rule: 54, Edges: []Edge{{Kind: Call, Target: 1269, Callee: 334}}},                // 1268 syslogCodec
	{Rule: 54, Edges: []Edge{{Kind: Step, Target: 109}}},                              // 1269 syslogCodec
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1271, Set: 6}}},                   // 1270 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1272, Set: 73}}},                  // 1271 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Accept, Target: 1278, Set: 74}}},                  // 1272 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1275, Callee: 56}}},                 // 1273 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1276, Callee: 57}}},                 // 1274 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1274}, {Kind: Step, Target: 1276}}}, // 1275 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1279}}},                             // 1276 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1279, Callee: 57}}},                 // 1277 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1273}, {Kind: Step, Target: 1277}}}, // 1278 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1281}}},                             // 1279 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Call, Target: 1282, Callee: 58}}},                 // 1280 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 1280}, {Kind: Step, Target: 1282}}}, // 1281 codecJaq
	{Rule: 55, Edges: []Edge{{Kind: Step, Target: 111}}},                              // 1282 codecJaq
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1284, Set: 32}}},                  // 1283 onIngestion
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1285, Set: 75}}},                  // 1284 onIngestion
	{Rule: 56, Edges: []Edge{{Kind: Accept, Target: 1286, Set: 20}}},                  // 1285 onIngestion
	{Rule: 56, Edges: []Edge{{Kind: Step, Target: 113}}},                              // 1286 onIngestion
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1288, Set: 32}}},                  // 1287 onEmitting
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1289, Set: 76}}},                  // 1288 onEmitting
	{Rule: 57, Edges: []Edge{{Kind: Accept, Target: 1290, Set: 20}}},                  // 1289 onEmitting
	{Rule: 57, Edges: []Edge{{Kind: Step, Target: 115}}},                              // 1290 onEmitting
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1292, Set: 77}}},                  // 1291 jaqFuel
	{Rule: 58, Edges: []Edge{{Kind: Accept, Target: 1293, Set: 78}}},                  // 1292 jaqFuel
	{Rule: 58, Edges: []Edge{{Kind: Call, Target: 1294, Callee: 150}}},                // 1293 jaqFuel
	{Rule: 58, Edges: []Edge{{Kind: Step, Target: 117}}},                              // 1294 jaqFuel
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1296, Set: 79}}},                  // 1295 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1301, Callee: 60}}},                 // 1296 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1298, Set: 41}}},                  // 1297 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Call, Target: 1300, Callee: 60}}},                 // 1298 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1297}}},                             // 1299 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1303}}},                             // 1300 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1299}, {Kind: Step, Target: 1302}}}, // 1301 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1305}}},                             // 1302 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1301}}},                             // 1303 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Accept, Target: 1306, Set: 41}}},                  // 1304 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 1304}, {Kind: Step, Target: 1306}}}, // 1305 codecEncode
	{Rule: 59, Edges: []Edge{{Kind: Step, Target: 119}}},                              // 1306 codecEncode
	{Rule: 60, Edges: []Edge{{Kind: Call, Target: 1308, Callee: 333}}},                // 1307 encodeRule
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1309, Set: 80}}},                  // 1308 encodeRule
	{Rule: 60, Edges: []Edge{{Kind: Accept, Target: 1310, Set: 81}}},                  // 1309 encodeRule
	{Rule: 60, Edges: []Edge{{Kind: Step, Target: 121}}},                              // 1310 encodeRule
	{Rule: 61, Edges: []Edge{{Kind: Accept, Target: 1312, Set: 82}}},                  // 1311 createResource
	{Rule: 61, Edges: []Edge{{Kind: Call, Target: 1313, Callee: 330}}},                // 1312 createResource
	{Rule: 61, Edges: []Edge{{Kind: Step, Target: 123}}},                              // 1313 createResource
	{Rule: 62, Edges: []Edge{{Kind: Accept, Target: 1316, Set: 82}}},                  // 1314 dropResource
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1317, Callee: 147}}},                // 1315 dropResource
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1315}, {Kind: Step, Target: 1317}}}, // 1316 dropResource
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 1318}}},                             // 1317 dropResource
	{Rule: 62, Edges: []Edge{{Kind: Call, Target: 1319, Callee: 339}}},                // 1318 dropResource
	{Rule: 62, Edges: []Edge{{Kind: Step, Target: 125}}},                              // 1319 dropResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1321, Set: 83}}},                  // 1320 uploadResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1322, Set: 82}}},                  // 1321 uploadResource
	{Rule: 63, Edges: []Edge{{Kind: Call, Target: 1323, Callee: 339}}},                // 1322 uploadResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1324, Set: 84}}},                  // 1323 uploadResource
	{Rule: 63, Edges: []Edge{{Kind: Accept, Target: 1325, Set: 20}}},                  // 1324 uploadResource
	{Rule: 63, Edges: []Edge{{Kind: Step, Target: 127}}},                              // 1325 uploadResource
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1327, Set: 85}}},                  // 1326 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1328, Set: 82}}},                  // 1327 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1329, Callee: 339}}},                // 1328 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1330, Set: 28}}},                  // 1329 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1340, Callee: 159}}},                // 1330 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1332, Set: 38}}},                  // 1331 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1337, Callee: 65}}},                 // 1332 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Accept, Target: 1334, Set: 41}}},                  // 1333 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Call, Target: 1336, Callee: 65}}},                 // 1334 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1333}}},                             // 1335 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1339}}},                             // 1336 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1335}, {Kind: Step, Target: 1338}}}, // 1337 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1341}}},                             // 1338 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1337}}},                             // 1339 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 1331}, {Kind: Step, Target: 1341}}}, // 1340 rebindResource
	{Rule: 64, Edges: []Edge{{Kind: Step, Target: 129}}},                              // 1341 rebindResource
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1343, Set: 86}}},                  // 1342 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1360, Callee: 341}}},                // 1343 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1345, Set: 67}}},                  // 1344 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1360, Callee: 338}}},                // 1345 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1347, Set: 87}}},                  // 1346 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1348, Set: 88}}},                  // 1347 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1360, Callee: 343}}},                // 1348 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1350, Set: 89}}},                  // 1349 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1360, Callee: 353}}},                // 1350 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1352, Set: 90}}},                  // 1351 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1353, Set: 91}}},                  // 1352 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1360, Callee: 354}}},                // 1353 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1355, Set: 92}}},                  // 1354 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1356, Set: 93}}},                  // 1355 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1360, Callee: 358}}},                // 1356 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Accept, Target: 1358, Set: 94}}},                  // 1357 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Call, Target: 1360, Callee: 340}}},                // 1358 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 1342}, {Kind: Step, Target: 1344}, {Kind: Step, Target: 1346}, {Kind: Step, Target: 1349}, {Kind: Step, Target: 1351}, {Kind: Step, Target: 1354}, {Kind: Step, Target: 1357}}}, // 1359 rebindUser
	{Rule: 65, Edges: []Edge{{Kind: Step, Target: 131}}},                              // 1360 rebindUser
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1362, Set: 86}}},                  // 1361 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1363, Callee: 330}}},                // 1362 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1368, Callee: 160}}},                // 1363 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Accept, Target: 1365, Set: 41}}},                  // 1364 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1367, Callee: 160}}},                // 1365 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1364}}},                             // 1366 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1370}}},                             // 1367 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1366}, {Kind: Step, Target: 1369}}}, // 1368 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1372}}},                             // 1369 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1368}}},                             // 1370 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Call, Target: 1373, Callee: 67}}},                 // 1371 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 1371}, {Kind: Step, Target: 1373}}}, // 1372 createVhost
	{Rule: 66, Edges: []Edge{{Kind: Step, Target: 133}}},                              // 1373 createVhost
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1375, Set: 6}}},                   // 1374 withTls
	{Rule: 67, Edges: []Edge{{Kind: Accept, Target: 1376, Set: 95}}},                  // 1375 withTls
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1378, Callee: 339}}},                // 1376 withTls
	{Rule: 67, Edges: []Edge{{Kind: Call, Target: 1379, Callee: 159}}},                // 1377 withTls
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 1377}, {Kind: Step, Target: 1379}}}, // 1378 withTls
	{Rule: 67, Edges: []Edge{{Kind: Step, Target: 135}}},                              // 1379 withTls
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1381, Set: 96}}},                  // 1380 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1382, Callee: 330}}},                // 1381 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1383, Set: 32}}},                  // 1382 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1384, Callee: 341}}},                // 1383 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1385, Set: 97}}},                  // 1384 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1386, Callee: 71}}},                 // 1385 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1392, Set: 54}}},                  // 1386 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1393, Set: 98}}},                  // 1387 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Accept, Target: 1390, Set: 99}}},                  // 1388 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1391, Callee: 70}}},                 // 1389 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1389}, {Kind: Step, Target: 1391}}}, // 1390 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1393}}},                             // 1391 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1387}, {Kind: Step, Target: 1388}}}, // 1392 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1395}}},                             // 1393 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Call, Target: 1396, Callee: 69}}},                 // 1394 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 1394}, {Kind: Step, Target: 1396}}}, // 1395 createEndpoint
	{Rule: 68, Edges: []Edge{{Kind: Step, Target: 137}}},                              // 1396 createEndpoint
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1412, Set: 10}}},                  // 1397 requirement
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1408, Set: 35}}},                  // 1398 requirement
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1400, Set: 30}}},                  // 1399 requirement
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1405, Callee: 362}}},                // 1400 requirement
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1402, Set: 41}}},                  // 1401 requirement
	{Rule: 69, Edges: []Edge{{Kind: Call, Target: 1404, Callee: 362}}},                // 1402 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1401}}},                             // 1403 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1407}}},                             // 1404 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1403}, {Kind: Step, Target: 1406}}}, // 1405 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1409}}},                             // 1406 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1405}}},                             // 1407 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1399}, {Kind: Step, Target: 1409}}}, // 1408 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1413}}},                             // 1409 requirement
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1411, Set: 94}}},                  // 1410 requirement
	{Rule: 69, Edges: []Edge{{Kind: Accept, Target: 1413, Set: 100}}},                 // 1411 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 1398}, {Kind: Step, Target: 1410}}}, // 1412 requirement
	{Rule: 69, Edges: []Edge{{Kind: Step, Target: 139}}},                              // 1413 requirement
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1415, Set: 6}}},                   // 1414 withSignaling
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1416, Set: 87}}},                  // 1415 withSignaling
	{Rule: 70, Edges: []Edge{{Kind: Accept, Target: 1417, Set: 88}}},                  // 1416 withSignaling
	{Rule: 70, Edges: []Edge{{Kind: Call, Target: 1418, Callee: 343}}},                // 1417 withSignaling
	{Rule: 70, Edges: []Edge{{Kind: Step, Target: 141}}},                              // 1418 withSignaling
	{Rule: 71, Edges: []Edge{{Kind: Accept, Target: 1420, Set: 20}}},                  // 1419 path
	{Rule: 71, Edges: []Edge{{Kind: Step, Target: 143}}},                              // 1420 path
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1422, Set: 87}}},                  // 1421 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1423, Set: 88}}},                  // 1422 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1424, Callee: 330}}},                // 1423 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1425, Set: 101}}},                 // 1424 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1427, Callee: 73}}},                 // 1425 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1428, Callee: 76}}},                 // 1426 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1426}, {Kind: Step, Target: 1428}}}, // 1427 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1429}}},                             // 1428 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1430, Set: 32}}},                  // 1429 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1433, Set: 102}}},                 // 1430 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1432, Set: 103}}},                 // 1431 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1434, Set: 104}}},                 // 1432 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1431}, {Kind: Step, Target: 1434}}}, // 1433 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1436}}},                             // 1434 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1437, Callee: 74}}},                 // 1435 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1435}}},                             // 1436 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1438}}},                             // 1437 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1436}, {Kind: Step, Target: 1439}}}, // 1438 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 1440}}},                             // 1439 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Accept, Target: 1441, Set: 105}}},                 // 1440 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Call, Target: 1442, Callee: 152}}},                // 1441 createSignaling
	{Rule: 72, Edges: []Edge{{Kind: Step, Target: 145}}},                              // 1442 createSignaling
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1461, Set: 65}}},                  // 1443 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1461, Set: 106}}},                 // 1444 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1461, Set: 107}}},                 // 1445 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1461, Set: 108}}},                 // 1446 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1461, Set: 66}}},                  // 1447 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1461, Set: 109}}},                 // 1448 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1450, Set: 69}}},                  // 1449 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1451, Set: 70}}},                  // 1450 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1452, Callee: 158}}},                // 1451 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Call, Target: 1453, Callee: 163}}},                // 1452 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1454, Set: 110}}},                 // 1453 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1455, Set: 71}}},                  // 1454 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1456, Set: 20}}},                  // 1455 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1457, Set: 111}}},                 // 1456 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1458, Set: 71}}},                  // 1457 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Accept, Target: 1459, Set: 20}}},                  // 1458 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1461}}},                             // 1459 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 1443}, {Kind: Step, Target: 1444}, {Kind: Step, Target: 1445}, {Kind: Step, Target: 1446}, {Kind: Step, Target: 1447}, {Kind: Step, Target: 1448}, {Kind: Step, Target: 1449}}}, // 1460 signalingFormat
	{Rule: 73, Edges: []Edge{{Kind: Step, Target: 147}}},                              // 1461 signalingFormat
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1463, Set: 110}}},                 // 1462 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1464, Set: 73}}},                  // 1463 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1479, Callee: 77}}},                 // 1464 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1466, Set: 111}}},                 // 1465 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1467, Set: 73}}},                  // 1466 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1469, Callee: 77}}},                 // 1467 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1470, Callee: 76}}},                 // 1468 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1468}, {Kind: Step, Target: 1470}}}, // 1469 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1472}}},                             // 1470 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Call, Target: 1473, Callee: 75}}},                 // 1471 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1471}, {Kind: Step, Target: 1473}}}, // 1472 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1476}}},                             // 1473 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1475, Set: 103}}},                 // 1474 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Accept, Target: 1477, Set: 104}}},                 // 1475 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1474}, {Kind: Step, Target: 1477}}}, // 1476 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1479}}},                             // 1477 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 1462}, {Kind: Step, Target: 1465}}}, // 1478 signalingStep
	{Rule: 74, Edges: []Edge{{Kind: Step, Target: 149}}},                              // 1479 signalingStep
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1481, Set: 112}}},                 // 1480 capture
	{Rule: 75, Edges: []Edge{{Kind: Accept, Target: 1482, Set: 20}}},                  // 1481 capture
	{Rule: 75, Edges: []Edge{{Kind: Step, Target: 151}}},                              // 1482 capture
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1484, Set: 113}}},                 // 1483 failJaq
	{Rule: 76, Edges: []Edge{{Kind: Accept, Target: 1485, Set: 73}}},                  // 1484 failJaq
	{Rule: 76, Edges: []Edge{{Kind: Call, Target: 1486, Callee: 77}}},                 // 1485 failJaq
	{Rule: 76, Edges: []Edge{{Kind: Step, Target: 153}}},                              // 1486 failJaq
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1492, Set: 20}}},                  // 1487 programs
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1489, Set: 41}}},                  // 1488 programs
	{Rule: 77, Edges: []Edge{{Kind: Accept, Target: 1491, Set: 20}}},                  // 1489 programs
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1488}}},                             // 1490 programs
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1494}}},                             // 1491 programs
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1490}, {Kind: Step, Target: 1493}}}, // 1492 programs
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 155}}},                              // 1493 programs
	{Rule: 77, Edges: []Edge{{Kind: Step, Target: 1492}}},                             // 1494 programs
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1496, Set: 114}}},                 // 1495 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1500, Callee: 330}}},                // 1496 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1498, Set: 39}}},                  // 1497 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1501, Callee: 334}}},                // 1498 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1501, Callee: 29}}},                 // 1499 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1497}, {Kind: Step, Target: 1499}}}, // 1500 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1502}}},                             // 1501 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Accept, Target: 1503, Set: 115}}},                 // 1502 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1505, Callee: 152}}},                // 1503 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Call, Target: 1506, Callee: 79}}},                 // 1504 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 1504}, {Kind: Step, Target: 1506}}}, // 1505 createBranch
	{Rule: 78, Edges: []Edge{{Kind: Step, Target: 157}}},                              // 1506 createBranch
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1508, Set: 77}}},                  // 1507 branchLimit
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1509, Set: 116}}},                 // 1508 branchLimit
	{Rule: 79, Edges: []Edge{{Kind: Call, Target: 1510, Callee: 150}}},                // 1509 branchLimit
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1511, Set: 117}}},                 // 1510 branchLimit
	{Rule: 79, Edges: []Edge{{Kind: Accept, Target: 1512, Set: 118}}},                 // 1511 branchLimit
	{Rule: 79, Edges: []Edge{{Kind: Step, Target: 159}}},                              // 1512 branchLimit
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1514, Set: 119}}},                 // 1513 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1518, Callee: 331}}},                // 1514 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1516, Set: 39}}},                  // 1515 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1519, Callee: 334}}},                // 1516 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1519, Callee: 29}}},                 // 1517 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1515}, {Kind: Step, Target: 1517}}}, // 1518 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1521}}},                             // 1519 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1522, Callee: 171}}},                // 1520 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1520}, {Kind: Step, Target: 1522}}}, // 1521 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1525}}},                             // 1522 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Accept, Target: 1524, Set: 120}}},                 // 1523 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1526, Callee: 150}}},                // 1524 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1523}, {Kind: Step, Target: 1526}}}, // 1525 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1528}}},                             // 1526 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Call, Target: 1529, Callee: 81}}},                 // 1527 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 1527}, {Kind: Step, Target: 1529}}}, // 1528 createRelay
	{Rule: 80, Edges: []Edge{{Kind: Step, Target: 161}}},                              // 1529 createRelay
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1531, Set: 6}}},                   // 1530 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1532, Set: 121}}},                 // 1531 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1533, Set: 122}}},                 // 1532 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1534, Set: 123}}},                 // 1533 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1535, Set: 124}}},                 // 1534 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Accept, Target: 1536, Set: 125}}},                 // 1535 materializedState
	{Rule: 81, Edges: []Edge{{Kind: Step, Target: 163}}},                              // 1536 materializedState
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1538, Set: 119}}},                 // 1537 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1539, Callee: 345}}},                // 1538 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1544, Callee: 83}}},                 // 1539 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Accept, Target: 1541, Set: 41}}},                  // 1540 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Call, Target: 1543, Callee: 83}}},                 // 1541 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1540}}},                             // 1542 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1546}}},                             // 1543 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1542}, {Kind: Step, Target: 1545}}}, // 1544 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 165}}},                              // 1545 alterRelay
	{Rule: 82, Edges: []Edge{{Kind: Step, Target: 1544}}},                             // 1546 alterRelay
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1548, Set: 16}}},                  // 1547 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1549, Set: 120}}},                 // 1548 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1565, Callee: 150}}},                // 1549 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1551, Set: 16}}},                  // 1550 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1552, Set: 39}}},                  // 1551 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1565, Callee: 334}}},                // 1552 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1554, Set: 16}}},                  // 1553 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Call, Target: 1565, Callee: 171}}},                // 1554 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1556, Set: 16}}},                  // 1555 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1557, Set: 121}}},                 // 1556 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1558, Set: 122}}},                 // 1557 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1559, Set: 123}}},                 // 1558 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1560, Set: 124}}},                 // 1559 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1565, Set: 125}}},                 // 1560 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1562, Set: 52}}},                  // 1561 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1563, Set: 121}}},                 // 1562 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Accept, Target: 1565, Set: 122}}},                 // 1563 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 1547}, {Kind: Step, Target: 1550}, {Kind: Step, Target: 1553}, {Kind: Step, Target: 1555}, {Kind: Step, Target: 1561}}}, // 1564 relayOperation
	{Rule: 83, Edges: []Edge{{Kind: Step, Target: 167}}},                              // 1565 relayOperation
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1567, Set: 94}}},                  // 1566 createClient
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1568, Callee: 330}}},                // 1567 createClient
	{Rule: 84, Edges: []Edge{{Kind: Accept, Target: 1569, Set: 54}}},                  // 1568 createClient
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1571, Callee: 85}}},                 // 1569 createClient
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1572, Callee: 86}}},                 // 1570 createClient
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1570}, {Kind: Step, Target: 1572}}}, // 1571 createClient
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 1573}}},                             // 1572 createClient
	{Rule: 84, Edges: []Edge{{Kind: Call, Target: 1574, Callee: 163}}},                // 1573 createClient
	{Rule: 84, Edges: []Edge{{Kind: Step, Target: 169}}},                              // 1574 createClient
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 126}}},                 // 1575 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 127}}},                 // 1576 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 128}}},                 // 1577 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 98}}},                  // 1578 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 129}}},                 // 1579 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 130}}},                 // 1580 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 131}}},                 // 1581 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 132}}},                 // 1582 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 133}}},                 // 1583 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 134}}},                 // 1584 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 135}}},                 // 1585 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 136}}},                 // 1586 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 137}}},                 // 1587 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 138}}},                 // 1588 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 139}}},                 // 1589 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 140}}},                 // 1590 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 141}}},                 // 1591 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 142}}},                 // 1592 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 143}}},                 // 1593 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1600, Set: 72}}},                  // 1594 clientType
	{Rule: 85, Edges: []Edge{{Kind: Accept, Target: 1597, Set: 99}}},                  // 1595 clientType
	{Rule: 85, Edges: []Edge{{Kind: Call, Target: 1598, Callee: 70}}},                 // 1596 clientType
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1596}, {Kind: Step, Target: 1598}}}, // 1597 clientType
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1600}}},                             // 1598 clientType
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 1575}, {Kind: Step, Target: 1576}, {Kind: Step, Target: 1577}, {Kind: Step, Target: 1578}, {Kind: Step, Target: 1579}, {Kind: Step, Target: 1580}, {Kind: Step, Target: 1581}, {Kind: Step, Target: 1582}, {Kind: Step, Target: 1583}, {Kind: Step, Target: 1584}, {Kind: Step, Target: 1585}, {Kind: Step, Target: 1586}, {Kind: Step, Target: 1587}, {Kind: Step, Target: 1588}, {Kind: Step, Target: 1589}, {Kind: Step, Target: 1590}, {Kind: Step, Target: 1591}, {Kind: Step, Target: 1592}, {Kind: Step, Target: 1593}, {Kind: Step, Target: 1594}, {Kind: Step, Target: 1595}}}, // 1599 clientType
	{Rule: 85, Edges: []Edge{{Kind: Step, Target: 171}}},                              // 1600 clientType
	{Rule: 86, Edges: []Edge{{Kind: Accept, Target: 1602, Set: 144}}},                 // 1601 mount
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1604, Callee: 339}}},                // 1602 mount
	{Rule: 86, Edges: []Edge{{Kind: Call, Target: 1605, Callee: 159}}},                // 1603 mount
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 1603}, {Kind: Step, Target: 1605}}}, // 1604 mount
	{Rule: 86, Edges: []Edge{{Kind: Step, Target: 173}}},                              // 1605 mount
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1607, Set: 9}}},                   // 1606 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1608, Callee: 330}}},                // 1607 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1609, Set: 30}}},                  // 1608 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1610, Callee: 88}}},                 // 1609 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1611, Set: 28}}},                  // 1610 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1612, Callee: 89}}},                 // 1611 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1615, Callee: 10}}},                 // 1612 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Accept, Target: 1614, Set: 145}}},                 // 1613 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Call, Target: 1616, Callee: 150}}},                // 1614 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 1613}, {Kind: Step, Target: 1616}}}, // 1615 createPlacement
	{Rule: 87, Edges: []Edge{{Kind: Step, Target: 175}}},                              // 1616 createPlacement
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1622, Callee: 360}}},                // 1617 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Accept, Target: 1619, Set: 41}}},                  // 1618 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Call, Target: 1621, Callee: 360}}},                // 1619 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1618}}},                             // 1620 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1624}}},                             // 1621 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1620}, {Kind: Step, Target: 1623}}}, // 1622 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 177}}},                              // 1623 nodeMembers
	{Rule: 88, Edges: []Edge{{Kind: Step, Target: 1622}}},                             // 1624 nodeMembers
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1630, Callee: 360}}},                // 1625 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Accept, Target: 1627, Set: 41}}},                  // 1626 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Call, Target: 1629, Callee: 360}}},                // 1627 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1626}}},                             // 1628 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1632}}},                             // 1629 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1628}, {Kind: Step, Target: 1631}}}, // 1630 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 179}}},                              // 1631 nodeTargets
	{Rule: 89, Edges: []Edge{{Kind: Step, Target: 1630}}},                             // 1632 nodeTargets
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1634, Set: 9}}},                   // 1633 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1635, Callee: 357}}},                // 1634 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1640, Callee: 91}}},                 // 1635 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Accept, Target: 1637, Set: 41}}},                  // 1636 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Call, Target: 1639, Callee: 91}}},                 // 1637 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1636}}},                             // 1638 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1642}}},                             // 1639 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1638}, {Kind: Step, Target: 1641}}}, // 1640 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 181}}},                              // 1641 alterPlacement
	{Rule: 90, Edges: []Edge{{Kind: Step, Target: 1640}}},                             // 1642 alterPlacement
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1644, Set: 16}}},                  // 1643 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1645, Set: 146}}},                 // 1644 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1661, Callee: 10}}},                 // 1645 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1647, Set: 16}}},                  // 1646 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1648, Set: 145}}},                 // 1647 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1661, Callee: 150}}},                // 1648 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1650, Set: 52}}},                  // 1649 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1661, Set: 145}}},                 // 1650 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1652, Set: 16}}},                  // 1651 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1653, Set: 30}}},                  // 1652 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1654, Callee: 88}}},                 // 1653 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1655, Set: 28}}},                  // 1654 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1656, Callee: 89}}},                 // 1655 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1661}}},                             // 1656 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1658, Set: 53}}},                  // 1657 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Accept, Target: 1659, Set: 28}}},                  // 1658 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Call, Target: 1661, Callee: 330}}},                // 1659 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 1643}, {Kind: Step, Target: 1646}, {Kind: Step, Target: 1649}, {Kind: Step, Target: 1651}, {Kind: Step, Target: 1657}}}, // 1660 placementOperation
	{Rule: 91, Edges: []Edge{{Kind: Step, Target: 183}}},                              // 1661 placementOperation
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1663, Set: 92}}},                  // 1662 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1664, Set: 93}}},                  // 1663 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1665, Callee: 330}}},                // 1664 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1666, Set: 147}}},                 // 1665 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1667, Callee: 333}}},                // 1666 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1668, Set: 30}}},                  // 1667 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1669, Callee: 158}}},                // 1668 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1670, Set: 97}}},                  // 1669 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Accept, Target: 1671, Set: 20}}},                  // 1670 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Call, Target: 1672, Callee: 247}}},                // 1671 createHashMap
	{Rule: 92, Edges: []Edge{{Kind: Step, Target: 185}}},                              // 1672 createHashMap
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1674, Set: 148}}},                 // 1673 lookup
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1675, Callee: 358}}},                // 1674 lookup
	{Rule: 93, Edges: []Edge{{Kind: Accept, Target: 1676, Set: 147}}},                 // 1675 lookup
	{Rule: 93, Edges: []Edge{{Kind: Call, Target: 1677, Callee: 157}}},                // 1676 lookup
	{Rule: 93, Edges: []Edge{{Kind: Step, Target: 187}}},                              // 1677 lookup
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1679, Set: 149}}},                 // 1678 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1680, Callee: 330}}},                // 1679 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1681, Set: 150}}},                 // 1680 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1682, Set: 40}}},                  // 1681 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1687, Callee: 95}}},                 // 1682 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1684, Set: 41}}},                  // 1683 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1686, Callee: 95}}},                 // 1684 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1683}}},                             // 1685 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1689}}},                             // 1686 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1685}, {Kind: Step, Target: 1688}}}, // 1687 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1690}}},                             // 1688 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1687}}},                             // 1689 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1691, Set: 42}}},                  // 1690 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1692, Set: 151}}},                 // 1691 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1694, Callee: 32}}},                 // 1692 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1695, Set: 43}}},                  // 1693 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1693}, {Kind: Step, Target: 1695}}}, // 1694 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1697}}},                             // 1695 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1698, Set: 152}}},                 // 1696 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1696}, {Kind: Step, Target: 1698}}}, // 1697 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1699}}},                             // 1698 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1700, Set: 80}}},                  // 1699 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1701, Callee: 129}}},                // 1700 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1729}}},                             // 1701 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1703, Set: 149}}},                 // 1702 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1704, Callee: 330}}},                // 1703 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1705, Set: 6}}},                   // 1704 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1706, Set: 153}}},                 // 1705 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1707, Set: 150}}},                 // 1706 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1708, Set: 40}}},                  // 1707 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1713, Callee: 95}}},                 // 1708 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1710, Set: 41}}},                  // 1709 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1712, Callee: 95}}},                 // 1710 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1709}}},                             // 1711 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1715}}},                             // 1712 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1711}, {Kind: Step, Target: 1714}}}, // 1713 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1716}}},                             // 1714 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1713}}},                             // 1715 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1717, Set: 42}}},                  // 1716 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1718, Set: 151}}},                 // 1717 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Call, Target: 1720, Callee: 32}}},                 // 1718 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1721, Set: 43}}},                  // 1719 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1719}, {Kind: Step, Target: 1721}}}, // 1720 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1723}}},                             // 1721 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1724, Set: 152}}},                 // 1722 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1722}, {Kind: Step, Target: 1724}}}, // 1723 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1725}}},                             // 1724 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1726, Set: 154}}},                 // 1725 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Accept, Target: 1727, Set: 20}}},                  // 1726 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1729}}},                             // 1727 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 1678}, {Kind: Step, Target: 1702}}}, // 1728 createUdf
	{Rule: 94, Edges: []Edge{{Kind: Step, Target: 189}}},                              // 1729 createUdf
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1731, Callee: 330}}},                // 1730 udfArgument
	{Rule: 95, Edges: []Edge{{Kind: Call, Target: 1733, Callee: 32}}},                 // 1731 udfArgument
	{Rule: 95, Edges: []Edge{{Kind: Accept, Target: 1734, Set: 43}}},                  // 1732 udfArgument
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 1732}, {Kind: Step, Target: 1734}}}, // 1733 udfArgument
	{Rule: 95, Edges: []Edge{{Kind: Step, Target: 191}}},                              // 1734 udfArgument
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1736, Set: 155}}},                 // 1735 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1737, Callee: 330}}},                // 1736 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1738, Set: 28}}},                  // 1737 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1740, Callee: 345}}},                // 1738 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Accept, Target: 1741, Set: 156}}},                 // 1739 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1739}, {Kind: Step, Target: 1741}}}, // 1740 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1743}}},                             // 1741 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1744, Callee: 97}}},                 // 1742 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1742}, {Kind: Step, Target: 1744}}}, // 1743 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1746}}},                             // 1744 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Call, Target: 1747, Callee: 170}}},                // 1745 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 1745}, {Kind: Step, Target: 1747}}}, // 1746 createSubscription
	{Rule: 96, Edges: []Edge{{Kind: Step, Target: 193}}},                              // 1747 createSubscription
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1749, Set: 157}}},                 // 1748 sampleRate
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1750, Set: 158}}},                 // 1749 sampleRate
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1751, Set: 22}}},                  // 1750 sampleRate
	{Rule: 97, Edges: []Edge{{Kind: Accept, Target: 1752, Set: 23}}},                  // 1751 sampleRate
	{Rule: 97, Edges: []Edge{{Kind: Step, Target: 195}}},                              // 1752 sampleRate
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1754, Set: 159}}},                 // 1753 deleteSubscription
	{Rule: 98, Edges: []Edge{{Kind: Accept, Target: 1755, Set: 155}}},                 // 1754 deleteSubscription
	{Rule: 98, Edges: []Edge{{Kind: Call, Target: 1756, Callee: 364}}},                // 1755 deleteSubscription
	{Rule: 98, Edges: []Edge{{Kind: Step, Target: 197}}},                              // 1756 deleteSubscription
	{Rule: 99, Edges: []Edge{{Kind: Accept, Target: 1759, Set: 52}}},                  // 1757 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1760, Callee: 147}}},                // 1758 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1758}, {Kind: Step, Target: 1760}}}, // 1759 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1767}}},                             // 1760 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1768, Callee: 113}}},                // 1761 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1768, Callee: 100}}},                // 1762 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1768, Callee: 20}}},                 // 1763 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1768, Callee: 26}}},                 // 1764 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1768, Callee: 19}}},                 // 1765 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Call, Target: 1768, Callee: 62}}},                 // 1766 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 1761}, {Kind: Step, Target: 1762}, {Kind: Step, Target: 1763}, {Kind: Step, Target: 1764}, {Kind: Step, Target: 1765}, {Kind: Step, Target: 1766}}}, // 1767 dropStatement
	{Rule: 99, Edges: []Edge{{Kind: Step, Target: 199}}},                               // 1768 dropStatement
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1771, Set: 39}}},                  // 1769 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1772, Callee: 147}}},                // 1770 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1770}, {Kind: Step, Target: 1772}}}, // 1771 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1773}}},                             // 1772 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 334}}},                // 1773 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1775, Set: 57}}},                  // 1774 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1776, Set: 65}}},                  // 1775 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1778, Set: 39}}},                  // 1776 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1779, Callee: 147}}},                // 1777 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1777}, {Kind: Step, Target: 1779}}}, // 1778 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1780}}},                             // 1779 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 335}}},                // 1780 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1782, Set: 57}}},                  // 1781 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1783, Set: 66}}},                  // 1782 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1785, Set: 39}}},                  // 1783 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1786, Callee: 147}}},                // 1784 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1784}, {Kind: Step, Target: 1786}}}, // 1785 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1787}}},                             // 1786 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 336}}},                // 1787 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1789, Set: 57}}},                  // 1788 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1790, Set: 59}}},                  // 1789 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1792, Set: 39}}},                  // 1790 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1793, Callee: 147}}},                // 1791 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1791}, {Kind: Step, Target: 1793}}}, // 1792 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1794}}},                             // 1793 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 337}}},                // 1794 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1797, Set: 67}}},                  // 1795 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1798, Callee: 147}}},                // 1796 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1796}, {Kind: Step, Target: 1798}}}, // 1797 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1799}}},                             // 1798 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 338}}},                // 1799 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1802, Set: 94}}},                  // 1800 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1803, Callee: 147}}},                // 1801 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1801}, {Kind: Step, Target: 1803}}}, // 1802 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1804}}},                             // 1803 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 340}}},                // 1804 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1807, Set: 86}}},                  // 1805 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1808, Callee: 147}}},                // 1806 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1806}, {Kind: Step, Target: 1808}}}, // 1807 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1809}}},                             // 1808 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 341}}},                // 1809 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1812, Set: 96}}},                  // 1810 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1813, Callee: 147}}},                // 1811 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1811}, {Kind: Step, Target: 1813}}}, // 1812 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1814}}},                             // 1813 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 342}}},                // 1814 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1817, Set: 114}}},                 // 1815 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1818, Callee: 147}}},                // 1816 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1816}, {Kind: Step, Target: 1818}}}, // 1817 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1819}}},                             // 1818 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 344}}},                // 1819 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1822, Set: 119}}},                 // 1820 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1823, Callee: 147}}},                // 1821 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1821}, {Kind: Step, Target: 1823}}}, // 1822 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1824}}},                             // 1823 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 345}}},                // 1824 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1827, Callee: 280}}},                // 1825 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1825}, {Kind: Step, Target: 1827}}}, // 1826 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1828}}},                             // 1827 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1830, Set: 160}}},                 // 1828 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1831, Callee: 147}}},                // 1829 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1829}, {Kind: Step, Target: 1831}}}, // 1830 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1832}}},                             // 1831 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 346}}},                // 1832 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1835, Set: 161}}},                 // 1833 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1836, Callee: 147}}},                // 1834 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1834}, {Kind: Step, Target: 1836}}}, // 1835 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1837}}},                             // 1836 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 348}}},                // 1837 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1840, Set: 162}}},                 // 1838 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1841, Callee: 147}}},                // 1839 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1839}, {Kind: Step, Target: 1841}}}, // 1840 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1842}}},                             // 1841 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 349}}},                // 1842 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1844, Set: 163}}},                 // 1843 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1846, Set: 91}}},                  // 1844 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1847, Callee: 147}}},                // 1845 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1845}, {Kind: Step, Target: 1847}}}, // 1846 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1848}}},                             // 1847 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 351}}},                // 1848 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1851, Set: 164}}},                 // 1849 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1852, Callee: 147}}},                // 1850 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1850}, {Kind: Step, Target: 1852}}}, // 1851 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1853}}},                             // 1852 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 356}}},                // 1853 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1855, Set: 87}}},                  // 1854 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1857, Set: 88}}},                  // 1855 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1858, Callee: 147}}},                // 1856 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1856}, {Kind: Step, Target: 1858}}}, // 1857 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1859}}},                             // 1858 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 343}}},                // 1859 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1862, Set: 165}}},                 // 1860 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1863, Callee: 147}}},                // 1861 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1861}, {Kind: Step, Target: 1863}}}, // 1862 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1864}}},                             // 1863 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 347}}},                // 1864 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1867, Set: 166}}},                 // 1865 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1868, Callee: 147}}},                // 1866 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1866}, {Kind: Step, Target: 1868}}}, // 1867 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1869}}},                             // 1868 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 350}}},                // 1869 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1872, Set: 167}}},                 // 1870 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1873, Callee: 147}}},                // 1871 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1871}, {Kind: Step, Target: 1873}}}, // 1872 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1874}}},                             // 1873 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 352}}},                // 1874 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1877, Set: 89}}},                  // 1875 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1878, Callee: 147}}},                // 1876 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1876}, {Kind: Step, Target: 1878}}}, // 1877 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1879}}},                             // 1878 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 353}}},                // 1879 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1881, Set: 90}}},                  // 1880 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1883, Set: 91}}},                  // 1881 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1884, Callee: 147}}},                // 1882 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1882}, {Kind: Step, Target: 1884}}}, // 1883 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1885}}},                             // 1884 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 354}}},                // 1885 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1888, Set: 168}}},                 // 1886 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1889, Callee: 147}}},                // 1887 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1887}, {Kind: Step, Target: 1889}}}, // 1888 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1890}}},                             // 1889 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 355}}},                // 1890 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1893, Set: 9}}},                   // 1891 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1894, Callee: 147}}},                // 1892 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1892}, {Kind: Step, Target: 1894}}}, // 1893 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1895}}},                             // 1894 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 357}}},                // 1895 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1897, Set: 92}}},                  // 1896 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1899, Set: 93}}},                  // 1897 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1900, Callee: 147}}},                // 1898 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1898}, {Kind: Step, Target: 1900}}}, // 1899 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1901}}},                             // 1900 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 358}}},                // 1901 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Accept, Target: 1904, Set: 149}}},                 // 1902 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1905, Callee: 147}}},                // 1903 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1903}, {Kind: Step, Target: 1905}}}, // 1904 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1906}}},                             // 1905 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Call, Target: 1908, Callee: 359}}},                // 1906 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 1769}, {Kind: Step, Target: 1774}, {Kind: Step, Target: 1781}, {Kind: Step, Target: 1788}, {Kind: Step, Target: 1795}, {Kind: Step, Target: 1800}, {Kind: Step, Target: 1805}, {Kind: Step, Target: 1810}, {Kind: Step, Target: 1815}, {Kind: Step, Target: 1820}, {Kind: Step, Target: 1826}, {Kind: Step, Target: 1833}, {Kind: Step, Target: 1838}, {Kind: Step, Target: 1843}, {Kind: Step, Target: 1849}, {Kind: Step, Target: 1854}, {Kind: Step, Target: 1860}, {Kind: Step, Target: 1865}, {Kind: Step, Target: 1870}, {Kind: Step, Target: 1875}, {Kind: Step, Target: 1880}, {Kind: Step, Target: 1886}, {Kind: Step, Target: 1891}, {Kind: Step, Target: 1896}, {Kind: Step, Target: 1902}}}, // 1907 droppedModel
	{Rule: 100, Edges: []Edge{{Kind: Step, Target: 201}}},               // 1908 droppedModel
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1927, Set: 169}}},  // 1909 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1911, Set: 1}}},    // 1910 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1928, Callee: 103}}}, // 1911 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1928, Callee: 102}}}, // 1912 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 170}}},  // 1913 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1915, Set: 33}}},   // 1914 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 171}}},  // 1915 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 172}}},  // 1916 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 173}}},  // 1917 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 174}}},  // 1918 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 175}}},  // 1919 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1928, Set: 176}}},  // 1920 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1928, Callee: 24}}},  // 1921 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1923, Set: 119}}},  // 1922 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Call, Target: 1924, Callee: 345}}}, // 1923 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1925, Set: 121}}},  // 1924 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Accept, Target: 1926, Set: 122}}},  // 1925 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1928}}},              // 1926 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 1910}, {Kind: Step, Target: 1912}, {Kind: Step, Target: 1913}, {Kind: Step, Target: 1914}, {Kind: Step, Target: 1916}, {Kind: Step, Target: 1917}, {Kind: Step, Target: 1918}, {Kind: Step, Target: 1919}, {Kind: Step, Target: 1920}, {Kind: Step, Target: 1921}, {Kind: Step, Target: 1922}}}, // 1927 showStatement
	{Rule: 101, Edges: []Edge{{Kind: Step, Target: 203}}},                              // 1928 showStatement
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1930, Set: 1}}},                   // 1929 showCreateDomain
	{Rule: 102, Edges: []Edge{{Kind: Accept, Target: 1932, Set: 4}}},                   // 1930 showCreateDomain
	{Rule: 102, Edges: []Edge{{Kind: Call, Target: 1933, Callee: 361}}},                // 1931 showCreateDomain
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 1931}, {Kind: Step, Target: 1933}}}, // 1932 showCreateDomain
	{Rule: 102, Edges: []Edge{{Kind: Step, Target: 205}}},                              // 1933 showCreateDomain
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1935, Set: 39}}},                  // 1934 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 334}}},                // 1935 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1937, Set: 57}}},                  // 1936 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1938, Set: 65}}},                  // 1937 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1939, Set: 39}}},                  // 1938 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 335}}},                // 1939 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1941, Set: 57}}},                  // 1940 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1942, Set: 66}}},                  // 1941 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1943, Set: 39}}},                  // 1942 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 336}}},                // 1943 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1945, Set: 57}}},                  // 1944 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1946, Set: 59}}},                  // 1945 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1947, Set: 39}}},                  // 1946 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 337}}},                // 1947 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1949, Set: 67}}},                  // 1948 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 338}}},                // 1949 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1951, Set: 94}}},                  // 1950 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 340}}},                // 1951 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1953, Set: 86}}},                  // 1952 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 341}}},                // 1953 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1955, Set: 96}}},                  // 1954 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 342}}},                // 1955 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1957, Set: 114}}},                 // 1956 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 344}}},                // 1957 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1959, Set: 119}}},                 // 1958 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 345}}},                // 1959 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1962, Callee: 280}}},                // 1960 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1960}, {Kind: Step, Target: 1962}}}, // 1961 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1963}}},                             // 1962 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1964, Set: 160}}},                 // 1963 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 346}}},                // 1964 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1966, Set: 161}}},                 // 1965 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 348}}},                // 1966 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1968, Set: 162}}},                 // 1967 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 349}}},                // 1968 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1970, Set: 163}}},                 // 1969 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1971, Set: 91}}},                  // 1970 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 351}}},                // 1971 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1973, Set: 164}}},                 // 1972 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 356}}},                // 1973 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1975, Set: 87}}},                  // 1974 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1976, Set: 88}}},                  // 1975 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 343}}},                // 1976 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1978, Set: 165}}},                 // 1977 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 347}}},                // 1978 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1980, Set: 166}}},                 // 1979 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 350}}},                // 1980 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1982, Set: 167}}},                 // 1981 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 352}}},                // 1982 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1984, Set: 89}}},                  // 1983 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 353}}},                // 1984 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1986, Set: 90}}},                  // 1985 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1987, Set: 91}}},                  // 1986 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 354}}},                // 1987 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1989, Set: 168}}},                 // 1988 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 355}}},                // 1989 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1991, Set: 9}}},                   // 1990 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 357}}},                // 1991 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1993, Set: 92}}},                  // 1992 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1994, Set: 93}}},                  // 1993 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 358}}},                // 1994 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Accept, Target: 1996, Set: 149}}},                 // 1995 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Call, Target: 1998, Callee: 359}}},                // 1996 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 1934}, {Kind: Step, Target: 1936}, {Kind: Step, Target: 1940}, {Kind: Step, Target: 1944}, {Kind: Step, Target: 1948}, {Kind: Step, Target: 1950}, {Kind: Step, Target: 1952}, {Kind: Step, Target: 1954}, {Kind: Step, Target: 1956}, {Kind: Step, Target: 1958}, {Kind: Step, Target: 1961}, {Kind: Step, Target: 1965}, {Kind: Step, Target: 1967}, {Kind: Step, Target: 1969}, {Kind: Step, Target: 1972}, {Kind: Step, Target: 1974}, {Kind: Step, Target: 1977}, {Kind: Step, Target: 1979}, {Kind: Step, Target: 1981}, {Kind: Step, Target: 1983}, {Kind: Step, Target: 1985}, {Kind: Step, Target: 1988}, {Kind: Step, Target: 1990}, {Kind: Step, Target: 1992}, {Kind: Step, Target: 1995}}}, // 1997 modelRef
	{Rule: 103, Edges: []Edge{{Kind: Step, Target: 207}}},                              // 1998 modelRef
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2028, Set: 177}}},                 // 1999 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2029, Set: 4}}},                   // 2000 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2002, Set: 119}}},                 // 2001 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2004, Callee: 345}}},                // 2002 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2005, Callee: 106}}},                // 2003 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2003}, {Kind: Step, Target: 2005}}}, // 2004 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2029}}},                             // 2005 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2029, Callee: 105}}},                // 2006 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2008, Set: 90}}},                  // 2007 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2009, Set: 91}}},                  // 2008 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2011, Callee: 354}}},                // 2009 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2012, Callee: 109}}},                // 2010 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2010}, {Kind: Step, Target: 2012}}}, // 2011 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2029}}},                             // 2012 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2014, Set: 82}}},                  // 2013 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2017, Callee: 339}}},                // 2014 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2016, Set: 84}}},                  // 2015 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2018, Callee: 150}}},                // 2016 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2015}, {Kind: Step, Target: 2018}}}, // 2017 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2029}}},                             // 2018 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2029, Callee: 108}}},                // 2019 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2021, Set: 178}}},                 // 2020 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2029, Callee: 116}}},                // 2021 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2029, Callee: 114}}},                // 2022 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2024, Set: 179}}},                 // 2023 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Accept, Target: 2026, Set: 20}}},                  // 2024 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Call, Target: 2027, Callee: 109}}},                // 2025 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2025}, {Kind: Step, Target: 2027}}}, // 2026 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2029}}},                             // 2027 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 2000}, {Kind: Step, Target: 2001}, {Kind: Step, Target: 2006}, {Kind: Step, Target: 2007}, {Kind: Step, Target: 2013}, {Kind: Step, Target: 2019}, {Kind: Step, Target: 2020}, {Kind: Step, Target: 2022}, {Kind: Step, Target: 2023}}}, // 2028 describeStatement
	{Rule: 104, Edges: []Edge{{Kind: Step, Target: 209}}},                              // 2029 describeStatement
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2032, Callee: 280}}},                // 2030 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2030}, {Kind: Step, Target: 2032}}}, // 2031 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2033}}},                             // 2032 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2034, Set: 160}}},                 // 2033 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 346}}},                // 2034 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2036, Set: 165}}},                 // 2035 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 347}}},                // 2036 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2038, Set: 96}}},                  // 2037 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 342}}},                // 2038 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2040, Set: 161}}},                 // 2039 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 348}}},                // 2040 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2042, Set: 162}}},                 // 2041 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 349}}},                // 2042 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2044, Set: 166}}},                 // 2043 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 350}}},                // 2044 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2046, Set: 167}}},                 // 2045 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 352}}},                // 2046 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2048, Set: 164}}},                 // 2047 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 356}}},                // 2048 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2050, Set: 163}}},                 // 2049 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2051, Set: 91}}},                  // 2050 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 351}}},                // 2051 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2053, Set: 92}}},                  // 2052 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2054, Set: 93}}},                  // 2053 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 358}}},                // 2054 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2056, Set: 9}}},                   // 2055 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 357}}},                // 2056 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Accept, Target: 2058, Set: 149}}},                 // 2057 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Call, Target: 2060, Callee: 359}}},                // 2058 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 2031}, {Kind: Step, Target: 2035}, {Kind: Step, Target: 2037}, {Kind: Step, Target: 2039}, {Kind: Step, Target: 2041}, {Kind: Step, Target: 2043}, {Kind: Step, Target: 2045}, {Kind: Step, Target: 2047}, {Kind: Step, Target: 2049}, {Kind: Step, Target: 2052}, {Kind: Step, Target: 2055}, {Kind: Step, Target: 2057}}}, // 2059 describedModel
	{Rule: 105, Edges: []Edge{{Kind: Step, Target: 211}}},                              // 2060 describedModel
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2062, Set: 180}}},                 // 2061 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2071, Set: 40}}},                  // 2062 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2068, Callee: 107}}},                // 2063 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2065, Set: 41}}},                  // 2064 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Call, Target: 2067, Callee: 107}}},                // 2065 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2064}}},                             // 2066 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2070}}},                             // 2067 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2066}, {Kind: Step, Target: 2069}}}, // 2068 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2072}}},                             // 2069 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2068}}},                             // 2070 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2063}, {Kind: Step, Target: 2072}}}, // 2071 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 2073}}},                             // 2072 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Accept, Target: 2074, Set: 42}}},                  // 2073 branchBindings
	{Rule: 106, Edges: []Edge{{Kind: Step, Target: 213}}},                              // 2074 branchBindings
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2076, Callee: 333}}},                // 2075 branchBinding
	{Rule: 107, Edges: []Edge{{Kind: Accept, Target: 2077, Set: 181}}},                 // 2076 branchBinding
	{Rule: 107, Edges: []Edge{{Kind: Call, Target: 2078, Callee: 157}}},                // 2077 branchBinding
	{Rule: 107, Edges: []Edge{{Kind: Step, Target: 215}}},                              // 2078 branchBinding
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2081, Set: 182}}},                 // 2079 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2082, Set: 20}}},                  // 2080 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2080}, {Kind: Step, Target: 2082}}}, // 2081 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2085}}},                             // 2082 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Accept, Target: 2084, Set: 183}}},                 // 2083 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2086, Callee: 150}}},                // 2084 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2083}, {Kind: Step, Target: 2086}}}, // 2085 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2088}}},                             // 2086 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Call, Target: 2089, Callee: 109}}},                // 2087 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 2087}, {Kind: Step, Target: 2089}}}, // 2088 describeTransaction
	{Rule: 108, Edges: []Edge{{Kind: Step, Target: 217}}},                              // 2089 describeTransaction
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2091, Set: 101}}},                 // 2090 formatSelector
	{Rule: 109, Edges: []Edge{{Kind: Accept, Target: 2092, Set: 184}}},                 // 2091 formatSelector
	{Rule: 109, Edges: []Edge{{Kind: Step, Target: 219}}},                              // 2092 formatSelector
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2094, Set: 185}}},                 // 2093 cordonNode
	{Rule: 110, Edges: []Edge{{Kind: Accept, Target: 2095, Set: 186}}},                 // 2094 cordonNode
	{Rule: 110, Edges: []Edge{{Kind: Call, Target: 2096, Callee: 365}}},                // 2095 cordonNode
	{Rule: 110, Edges: []Edge{{Kind: Step, Target: 221}}},                              // 2096 cordonNode
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2098, Set: 187}}},                 // 2097 uncordonNode
	{Rule: 111, Edges: []Edge{{Kind: Accept, Target: 2099, Set: 186}}},                 // 2098 uncordonNode
	{Rule: 111, Edges: []Edge{{Kind: Call, Target: 2100, Callee: 365}}},                // 2099 uncordonNode
	{Rule: 111, Edges: []Edge{{Kind: Step, Target: 223}}},                              // 2100 uncordonNode
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2102, Set: 188}}},                 // 2101 drainNode
	{Rule: 112, Edges: []Edge{{Kind: Accept, Target: 2103, Set: 186}}},                 // 2102 drainNode
	{Rule: 112, Edges: []Edge{{Kind: Call, Target: 2104, Callee: 365}}},                // 2103 drainNode
	{Rule: 112, Edges: []Edge{{Kind: Step, Target: 225}}},                              // 2104 drainNode
	{Rule: 113, Edges: []Edge{{Kind: Accept, Target: 2107, Set: 186}}},                 // 2105 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2108, Callee: 147}}},                // 2106 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2106}, {Kind: Step, Target: 2108}}}, // 2107 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 2109}}},                             // 2108 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Call, Target: 2110, Callee: 365}}},                // 2109 dropNode
	{Rule: 113, Edges: []Edge{{Kind: Step, Target: 227}}},                              // 2110 dropNode
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2114, Set: 189}}},                 // 2111 rebalance
	{Rule: 114, Edges: []Edge{{Kind: Accept, Target: 2113, Set: 4}}},                   // 2112 rebalance
	{Rule: 114, Edges: []Edge{{Kind: Call, Target: 2115, Callee: 361}}},                // 2113 rebalance
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 2112}, {Kind: Step, Target: 2115}}}, // 2114 rebalance
	{Rule: 114, Edges: []Edge{{Kind: Step, Target: 229}}},                              // 2115 rebalance
	{Rule: 115, Edges: []Edge{{Kind: Accept, Target: 2117, Set: 190}}},                 // 2116 relocate
	{Rule: 115, Edges: []Edge{{Kind: Call, Target: 2118, Callee: 116}}},                // 2117 relocate
	{Rule: 115, Edges: []Edge{{Kind: Step, Target: 231}}},                              // 2118 relocate
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2126, Callee: 117}}},                // 2119 relocation
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2121, Set: 30}}},                  // 2120 relocation
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2122, Callee: 117}}},                // 2121 relocation
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2123, Set: 28}}},                  // 2122 relocation
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2124, Callee: 117}}},                // 2123 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2126}}},                             // 2124 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2119}, {Kind: Step, Target: 2120}}}, // 2125 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2127}}},                             // 2126 relocation
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2128, Set: 191}}},                 // 2127 relocation
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2129, Set: 186}}},                 // 2128 relocation
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2130, Callee: 365}}},                // 2129 relocation
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2140, Callee: 118}}},                // 2130 relocation
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2133, Set: 41}}},                  // 2131 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2131}, {Kind: Step, Target: 2133}}}, // 2132 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2134}}},                             // 2133 relocation
	{Rule: 116, Edges: []Edge{{Kind: Accept, Target: 2135, Set: 38}}},                  // 2134 relocation
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2136, Callee: 119}}},                // 2135 relocation
	{Rule: 116, Edges: []Edge{{Kind: Call, Target: 2137, Callee: 118}}},                // 2136 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2139}}},                             // 2137 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2132}}},                             // 2138 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2142}}},                             // 2139 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2138}, {Kind: Step, Target: 2141}}}, // 2140 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 233}}},                              // 2141 relocation
	{Rule: 116, Edges: []Edge{{Kind: Step, Target: 2140}}},                             // 2142 relocation
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2148, Callee: 119}}},                // 2143 members
	{Rule: 117, Edges: []Edge{{Kind: Accept, Target: 2145, Set: 41}}},                  // 2144 members
	{Rule: 117, Edges: []Edge{{Kind: Call, Target: 2147, Callee: 119}}},                // 2145 members
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2144}}},                             // 2146 members
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2150}}},                             // 2147 members
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2146}, {Kind: Step, Target: 2149}}}, // 2148 members
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 235}}},                              // 2149 members
	{Rule: 117, Edges: []Edge{{Kind: Step, Target: 2148}}},                             // 2150 members
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2152, Set: 192}}},                 // 2151 preferences
	{Rule: 118, Edges: []Edge{{Kind: Accept, Target: 2153, Set: 193}}},                 // 2152 preferences
	{Rule: 118, Edges: []Edge{{Kind: Step, Target: 237}}},                              // 2153 preferences
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2155, Set: 160}}},                 // 2154 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 346}}},                // 2155 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2157, Set: 165}}},                 // 2156 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 347}}},                // 2157 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2159, Set: 168}}},                 // 2158 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 355}}},                // 2159 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2161, Set: 161}}},                 // 2160 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 348}}},                // 2161 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2163, Set: 162}}},                 // 2162 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 349}}},                // 2163 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2165, Set: 167}}},                 // 2164 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 352}}},                // 2165 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2167, Set: 166}}},                 // 2166 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 350}}},                // 2167 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2169, Set: 163}}},                 // 2168 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2170, Set: 91}}},                  // 2169 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 351}}},                // 2170 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2172, Set: 89}}},                  // 2171 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 353}}},                // 2172 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2174, Set: 90}}},                  // 2173 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2175, Set: 91}}},                  // 2174 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 354}}},                // 2175 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2177, Set: 164}}},                 // 2176 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 356}}},                // 2177 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2179, Set: 92}}},                  // 2178 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2180, Set: 93}}},                  // 2179 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 358}}},                // 2180 member
	{Rule: 119, Edges: []Edge{{Kind: Accept, Target: 2182, Set: 119}}},                 // 2181 member
	{Rule: 119, Edges: []Edge{{Kind: Call, Target: 2184, Callee: 345}}},                // 2182 member
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 2154}, {Kind: Step, Target: 2156}, {Kind: Step, Target: 2158}, {Kind: Step, Target: 2160}, {Kind: Step, Target: 2162}, {Kind: Step, Target: 2164}, {Kind: Step, Target: 2166}, {Kind: Step, Target: 2168}, {Kind: Step, Target: 2171}, {Kind: Step, Target: 2173}, {Kind: Step, Target: 2176}, {Kind: Step, Target: 2178}, {Kind: Step, Target: 2181}}}, // 2183 member
	{Rule: 119, Edges: []Edge{{Kind: Step, Target: 239}}},                                                                                      // 2184 member
	{Rule: 120, Edges: []Edge{{Kind: Accept, Target: 2186, Set: 194}}},                                                                         // 2185 useDomain
	{Rule: 120, Edges: []Edge{{Kind: Call, Target: 2187, Callee: 361}}},                                                                        // 2186 useDomain
	{Rule: 120, Edges: []Edge{{Kind: Step, Target: 241}}},                                                                                      // 2187 useDomain
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2189, Set: 195}}},                                                                         // 2188 listDomains
	{Rule: 121, Edges: []Edge{{Kind: Accept, Target: 2190, Set: 196}}},                                                                         // 2189 listDomains
	{Rule: 121, Edges: []Edge{{Kind: Step, Target: 243}}},                                                                                      // 2190 listDomains
	{Rule: 122, Edges: []Edge{{Kind: Accept, Target: 2192, Set: 197}}},                                                                         // 2191 begin
	{Rule: 122, Edges: []Edge{{Kind: Step, Target: 245}}},                                                                                      // 2192 begin
	{Rule: 123, Edges: []Edge{{Kind: Accept, Target: 2194, Set: 198}}},                                                                         // 2193 commit
	{Rule: 123, Edges: []Edge{{Kind: Step, Target: 247}}},                                                                                      // 2194 commit
	{Rule: 124, Edges: []Edge{{Kind: Accept, Target: 2196, Set: 199}}},                                                                         // 2195 revert
	{Rule: 124, Edges: []Edge{{Kind: Step, Target: 249}}},                                                                                      // 2196 revert
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2198, Set: 200}}},                                                                         // 2197 attachTransaction
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2199, Set: 182}}},                                                                         // 2198 attachTransaction
	{Rule: 125, Edges: []Edge{{Kind: Accept, Target: 2200, Set: 20}}},                                                                          // 2199 attachTransaction
	{Rule: 125, Edges: []Edge{{Kind: Step, Target: 251}}},                                                                                      // 2200 attachTransaction
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2207, Set: 179}}},                                                                         // 2201 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2208, Set: 33}}},                                                                          // 2202 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2205, Set: 4}}},                                                                           // 2203 backup
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2206, Callee: 361}}},                                                                        // 2204 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2204}, {Kind: Step, Target: 2206}}},                                                         // 2205 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2208}}},                                                                                     // 2206 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2202}, {Kind: Step, Target: 2203}}},                                                         // 2207 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2209}}},                                                                                     // 2208 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2210, Set: 28}}},                                                                          // 2209 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2213, Set: 20}}},                                                                          // 2210 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2212, Set: 201}}},                                                                         // 2211 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2214, Set: 202}}},                                                                         // 2212 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2211}, {Kind: Step, Target: 2214}}},                                                         // 2213 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2221}}},                                                                                     // 2214 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2216, Set: 201}}},                                                                         // 2215 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2222, Set: 122}}},                                                                         // 2216 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2218, Set: 201}}},                                                                         // 2217 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2222, Set: 203}}},                                                                         // 2218 backup
	{Rule: 126, Edges: []Edge{{Kind: Accept, Target: 2220, Set: 105}}},                                                                         // 2219 backup
	{Rule: 126, Edges: []Edge{{Kind: Call, Target: 2222, Callee: 152}}},                                                                        // 2220 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 2215}, {Kind: Step, Target: 2217}, {Kind: Step, Target: 2219}, {Kind: Step, Target: 2222}}}, // 2221 backup
	{Rule: 126, Edges: []Edge{{Kind: Step, Target: 253}}},                                                                                      // 2222 backup
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2224, Set: 204}}},                                                                         // 2223 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2225, Set: 33}}},                                                                          // 2224 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2226, Set: 30}}},                                                                          // 2225 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2228, Set: 20}}},                                                                          // 2226 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2229, Set: 205}}},                                                                         // 2227 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2227}, {Kind: Step, Target: 2229}}},                                                         // 2228 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2234}}},                                                                                     // 2229 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2231, Set: 32}}},                                                                          // 2230 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2232, Set: 206}}},                                                                         // 2231 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2233, Set: 25}}},                                                                          // 2232 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2235, Set: 207}}},                                                                         // 2233 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2230}, {Kind: Step, Target: 2235}}},                                                         // 2234 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2236}}},                                                                                     // 2235 restore
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2252, Callee: 128}}},                                                                        // 2236 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2238, Set: 204}}},                                                                         // 2237 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2239, Set: 4}}},                                                                           // 2238 restore
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2242, Callee: 330}}},                                                                        // 2239 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2241, Set: 80}}},                                                                          // 2240 restore
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2243, Callee: 330}}},                                                                        // 2241 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2240}, {Kind: Step, Target: 2243}}},                                                         // 2242 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2244}}},                                                                                     // 2243 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2245, Set: 30}}},                                                                          // 2244 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2247, Set: 20}}},                                                                          // 2245 restore
	{Rule: 127, Edges: []Edge{{Kind: Accept, Target: 2248, Set: 205}}},                                                                         // 2246 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2246}, {Kind: Step, Target: 2248}}},                                                         // 2247 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2249}}},                                                                                     // 2248 restore
	{Rule: 127, Edges: []Edge{{Kind: Call, Target: 2250, Callee: 128}}},                                                                        // 2249 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2252}}},                                                                                     // 2250 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 2223}, {Kind: Step, Target: 2237}}},                                                         // 2251 restore
	{Rule: 127, Edges: []Edge{{Kind: Step, Target: 255}}},                                                                                      // 2252 restore
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2254, Set: 208}}},                                                                         // 2253 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2256, Set: 209}}},                                                                         // 2254 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2253}, {Kind: Step, Target: 2256}}},                                                         // 2255 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2262}}},                                                                                     // 2256 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2258, Set: 201}}},                                                                         // 2257 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2263, Set: 122}}},                                                                         // 2258 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2260, Set: 201}}},                                                                         // 2259 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2261, Set: 210}}},                                                                         // 2260 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Accept, Target: 2263, Set: 211}}},                                                                         // 2261 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 2257}, {Kind: Step, Target: 2259}, {Kind: Step, Target: 2263}}},                             // 2262 restoreOptions
	{Rule: 128, Edges: []Edge{{Kind: Step, Target: 257}}},                                                                                      // 2263 restoreOptions
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2265}}},                                                                                     // 2264 expr
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2269, Callee: 130}}},                                                                        // 2265 expr
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2267, Set: 212}}},                                                                         // 2266 expr
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2269, Callee: 129, Tight: true}}},                                                           // 2267 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2264}, {Kind: Step, Target: 2266}}},                                                         // 2268 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2290}}},                                                                                     // 2269 expr
	{Rule: 129, Edges: []Edge{{Kind: Loop, Target: 2271}}},                                                                                     // 2270 expr
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2272, Set: 213}}},                                                                         // 2271 expr
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2289, Callee: 129, Tight: true}}},                                                           // 2272 expr
	{Rule: 129, Edges: []Edge{{Kind: Loop, Target: 2274}}},                                                                                     // 2273 expr
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2275, Set: 214}}},                                                                         // 2274 expr
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2289, Callee: 129, Tight: true}}},                                                           // 2275 expr
	{Rule: 129, Edges: []Edge{{Kind: Loop, Target: 2277}}},                                                                                     // 2276 expr
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2278, Set: 215}}},                                                                         // 2277 expr
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2289, Callee: 129, Tight: true}}},                                                           // 2278 expr
	{Rule: 129, Edges: []Edge{{Kind: Loop, Target: 2280}}},                                                                                     // 2279 expr
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2281, Set: 216}}},                                                                         // 2280 expr
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2289, Callee: 129, Tight: true}}},                                                           // 2281 expr
	{Rule: 129, Edges: []Edge{{Kind: Loop, Target: 2283}}},                                                                                     // 2282 expr
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2284, Set: 217}}},                                                                         // 2283 expr
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2289, Callee: 129, Tight: true}}},                                                           // 2284 expr
	{Rule: 129, Edges: []Edge{{Kind: Loop, Target: 2286}}},                                                                                     // 2285 expr
	{Rule: 129, Edges: []Edge{{Kind: Accept, Target: 2287, Set: 80}}},                                                                          // 2286 expr
	{Rule: 129, Edges: []Edge{{Kind: Call, Target: 2289, Callee: 145}}},                                                                        // 2287 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2270}, {Kind: Step, Target: 2273}, {Kind: Step, Target: 2276}, {Kind: Step, Target: 2279}, {Kind: Step, Target: 2282}, {Kind: Step, Target: 2285}}}, // 2288 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2292}}},                             // 2289 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2288}, {Kind: Step, Target: 2291}}}, // 2290 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 259}}},                              // 2291 expr
	{Rule: 129, Edges: []Edge{{Kind: Step, Target: 2290}}},                             // 2292 expr
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2305, Callee: 131}}},                // 2293 primary
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2305, Callee: 132}}},                // 2294 primary
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2305, Callee: 133}}},                // 2295 primary
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2305, Callee: 136}}},                // 2296 primary
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2305, Callee: 137}}},                // 2297 primary
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2305, Callee: 138}}},                // 2298 primary
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2305, Callee: 141}}},                // 2299 primary
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2301, Set: 40}}},                  // 2300 primary
	{Rule: 130, Edges: []Edge{{Kind: Call, Target: 2302, Callee: 129}}},                // 2301 primary
	{Rule: 130, Edges: []Edge{{Kind: Accept, Target: 2303, Set: 42}}},                  // 2302 primary
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2305}}},                             // 2303 primary
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 2293}, {Kind: Step, Target: 2294}, {Kind: Step, Target: 2295}, {Kind: Step, Target: 2296}, {Kind: Step, Target: 2297}, {Kind: Step, Target: 2298}, {Kind: Step, Target: 2299}, {Kind: Step, Target: 2300}}}, // 2304 primary
	{Rule: 130, Edges: []Edge{{Kind: Step, Target: 261}}},                                                          // 2305 primary
	{Rule: 131, Edges: []Edge{{Kind: Accept, Target: 2307, Set: 218}}},                                             // 2306 literal
	{Rule: 131, Edges: []Edge{{Kind: Step, Target: 263}}},                                                          // 2307 literal
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2309, Set: 149}}},                                             // 2308 udfCall
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2310, Set: 219}}},                                             // 2309 udfCall
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2311, Callee: 328}}},                                            // 2310 udfCall
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2312, Set: 40}}},                                              // 2311 udfCall
	{Rule: 132, Edges: []Edge{{Kind: Call, Target: 2313, Callee: 135}}},                                            // 2312 udfCall
	{Rule: 132, Edges: []Edge{{Kind: Accept, Target: 2314, Set: 42}}},                                              // 2313 udfCall
	{Rule: 132, Edges: []Edge{{Kind: Step, Target: 265}}},                                                          // 2314 udfCall
	{Rule: 133, Edges: []Edge{{Kind: Call, Target: 2316, Callee: 134}}},                                            // 2315 call
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2319, Set: 40}}},                                              // 2316 call
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2320, Set: 220}}},                                             // 2317 call
	{Rule: 133, Edges: []Edge{{Kind: Call, Target: 2320, Callee: 135}}},                                            // 2318 call
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2317}, {Kind: Step, Target: 2318}}},                             // 2319 call
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 2321}}},                                                         // 2320 call
	{Rule: 133, Edges: []Edge{{Kind: Accept, Target: 2322, Set: 42}}},                                              // 2321 call
	{Rule: 133, Edges: []Edge{{Kind: Step, Target: 267}}},                                                          // 2322 call
	{Rule: 134, Edges: []Edge{{Kind: Call, Target: 2324, Callee: 328}}},                                            // 2323 functionName
	{Rule: 134, Edges: []Edge{{Kind: Step, Target: 269}}},                                                          // 2324 functionName
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2330, Callee: 129}}},                                            // 2325 arguments
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2327, Set: 41}}},                                              // 2326 arguments
	{Rule: 135, Edges: []Edge{{Kind: Call, Target: 2329, Callee: 129}}},                                            // 2327 arguments
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2326}}},                                                         // 2328 arguments
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2332}}},                                                         // 2329 arguments
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2328}, {Kind: Step, Target: 2331}}},                             // 2330 arguments
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2334}}},                                                         // 2331 arguments
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2330}}},                                                         // 2332 arguments
	{Rule: 135, Edges: []Edge{{Kind: Accept, Target: 2335, Set: 41}}},                                              // 2333 arguments
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2333}, {Kind: Step, Target: 2335}}},                             // 2334 arguments
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2337}}},                                                         // 2335 arguments
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 2325}, {Kind: Step, Target: 2337}}},                             // 2336 arguments
	{Rule: 135, Edges: []Edge{{Kind: Step, Target: 271}}},                                                          // 2337 arguments
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2339, Set: 221}}},                                             // 2338 array
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2344, Callee: 129}}},                                            // 2339 array
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2341, Set: 41}}},                                              // 2340 array
	{Rule: 136, Edges: []Edge{{Kind: Call, Target: 2343, Callee: 129}}},                                            // 2341 array
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2340}}},                                                         // 2342 array
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2346}}},                                                         // 2343 array
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2342}, {Kind: Step, Target: 2345}}},                             // 2344 array
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2348}}},                                                         // 2345 array
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2344}}},                                                         // 2346 array
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2349, Set: 41}}},                                              // 2347 array
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2347}, {Kind: Step, Target: 2349}}},                             // 2348 array
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 2350}}},                                                         // 2349 array
	{Rule: 136, Edges: []Edge{{Kind: Accept, Target: 2351, Set: 222}}},                                             // 2350 array
	{Rule: 136, Edges: []Edge{{Kind: Step, Target: 273}}},                                                          // 2351 array
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2353, Set: 223}}},                                             // 2352 ifExpr
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2354, Callee: 129}}},                                            // 2353 ifExpr
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2355, Set: 224}}},                                             // 2354 ifExpr
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2356, Callee: 129}}},                                            // 2355 ifExpr
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2357, Set: 225}}},                                             // 2356 ifExpr
	{Rule: 137, Edges: []Edge{{Kind: Call, Target: 2358, Callee: 129}}},                                            // 2357 ifExpr
	{Rule: 137, Edges: []Edge{{Kind: Accept, Target: 2359, Set: 226}}},                                             // 2358 ifExpr
	{Rule: 137, Edges: []Edge{{Kind: Step, Target: 275}}},                                                          // 2359 ifExpr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2362, Set: 227}}},                                             // 2360 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2363, Callee: 139}}},                                            // 2361 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2361}, {Kind: Step, Target: 2363}}},                             // 2362 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2365}}},                                                         // 2363 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2366, Callee: 140}}},                                            // 2364 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2364}}},                                                         // 2365 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2367}}},                                                         // 2366 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2365}, {Kind: Step, Target: 2368}}},                             // 2367 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2371}}},                                                         // 2368 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2370, Set: 225}}},                                             // 2369 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Call, Target: 2372, Callee: 129}}},                                            // 2370 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2369}, {Kind: Step, Target: 2372}}},                             // 2371 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 2373}}},                                                         // 2372 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Accept, Target: 2374, Set: 226}}},                                             // 2373 caseExpr
	{Rule: 138, Edges: []Edge{{Kind: Step, Target: 277}}},                                                          // 2374 caseExpr
	{Rule: 139, Edges: []Edge{{Kind: Call, Target: 2376, Callee: 129}}},                                            // 2375 caseOperand
	{Rule: 139, Edges: []Edge{{Kind: Step, Target: 279}}},                                                          // 2376 caseOperand
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2378, Set: 228}}},                                             // 2377 whenArm
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2379, Callee: 129}}},                                            // 2378 whenArm
	{Rule: 140, Edges: []Edge{{Kind: Accept, Target: 2380, Set: 224}}},                                             // 2379 whenArm
	{Rule: 140, Edges: []Edge{{Kind: Call, Target: 2381, Callee: 129}}},                                            // 2380 whenArm
	{Rule: 140, Edges: []Edge{{Kind: Step, Target: 281}}},                                                          // 2381 whenArm
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2389, Callee: 143}}},                                            // 2382 fieldRef
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2384, Callee: 144}}},                                            // 2383 fieldRef
	{Rule: 141, Edges: []Edge{{Kind: Accept, Target: 2385, Set: 229}}},                                             // 2384 fieldRef
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2386, Callee: 143}}},                                            // 2385 fieldRef
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2389}}},                                                         // 2386 fieldRef
	{Rule: 141, Edges: []Edge{{Kind: Call, Target: 2389, Callee: 142}}},                                            // 2387 fieldRef
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 2382}, {Kind: Step, Target: 2383}, {Kind: Step, Target: 2387}}}, // 2388 fieldRef
	{Rule: 141, Edges: []Edge{{Kind: Step, Target: 283}}},                                                          // 2389 fieldRef
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2391, Set: 230}}},                                             // 2390 stateRef
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2392, Set: 229}}},                                             // 2391 stateRef
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2393, Callee: 328}}},                                            // 2392 stateRef
	{Rule: 142, Edges: []Edge{{Kind: Accept, Target: 2394, Set: 229}}},                                             // 2393 stateRef
	{Rule: 142, Edges: []Edge{{Kind: Call, Target: 2395, Callee: 143}}},                                            // 2394 stateRef
	{Rule: 142, Edges: []Edge{{Kind: Step, Target: 285}}},                                                          // 2395 stateRef
	{Rule: 143, Edges: []Edge{{Kind: Call, Target: 2397, Callee: 328}}},                                            // 2396 fieldName
	{Rule: 143, Edges: []Edge{{Kind: Step, Target: 287}}},                                                          // 2397 fieldName
	{Rule: 144, Edges: []Edge{{Kind: Accept, Target: 2399, Set: 231}}},                                             // 2398 scope
	{Rule: 144, Edges: []Edge{{Kind: Step, Target: 289}}},                                                          // 2399 scope
	{Rule: 145, Edges: []Edge{{Kind: Accept, Target: 2401, Set: 232}}},                                             // 2400 castType
	{Rule: 145, Edges: []Edge{{Kind: Step, Target: 291}}},                                                          // 2401 castType
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2403, Set: 223}}},                                             // 2402 ifNotExists
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2404, Set: 233}}},                                             // 2403 ifNotExists
	{Rule: 146, Edges: []Edge{{Kind: Accept, Target: 2405, Set: 234}}},                                             // 2404 ifNotExists
	{Rule: 146, Edges: []Edge{{Kind: Step, Target: 293}}},                                                          // 2405 ifNotExists
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2407, Set: 223}}},                                             // 2406 ifExists
	{Rule: 147, Edges: []Edge{{Kind: Accept, Target: 2408, Set: 234}}},                                             // 2407 ifExists
	{Rule: 147, Edges: []Edge{{Kind: Step, Target: 295}}},                                                          // 2408 ifExists
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2410, Set: 217}}},                                             // 2409 orReplace
	{Rule: 148, Edges: []Edge{{Kind: Accept, Target: 2411, Set: 235}}},                                             // 2410 orReplace
	{Rule: 148, Edges: []Edge{{Kind: Step, Target: 297}}},                                                          // 2411 orReplace
	{Rule: 149, Edges: []Edge{{Kind: Accept, Target: 2413, Set: 236}}},                                             // 2412 attachment
	{Rule: 149, Edges: []Edge{{Kind: Step, Target: 299}}},                                                          // 2413 attachment
	{Rule: 150, Edges: []Edge{{Kind: Accept, Target: 2415, Set: 23}}},                                              // 2414 count
	{Rule: 150, Edges: []Edge{{Kind: Step, Target: 301}}},                                                          // 2415 count
	{Rule: 151, Edges: []Edge{{Kind: Accept, Target: 2417, Set: 23}}},                                              // 2416 unsigned
	{Rule: 151, Edges: []Edge{{Kind: Step, Target: 303}}},                                                          // 2417 unsigned
	{Rule: 152, Edges: []Edge{{Kind: Accept, Target: 2419, Set: 23}}},                                              // 2418 duration
	{Rule: 152, Edges: []Edge{{Kind: Call, Target: 2420, Callee: 153}}},                                            // 2419 duration
	{Rule: 152, Edges: []Edge{{Kind: Step, Target: 305}}},                                                          // 2420 duration
	{Rule: 153, Edges: []Edge{{Kind: Accept, Target: 2422, Set: 237}}},                                             // 2421 durationUnit
	{Rule: 153, Edges: []Edge{{Kind: Step, Target: 307}}},                                                          // 2422 durationUnit
	{Rule: 154, Edges: []Edge{{Kind: Accept, Target: 2424, Set: 23}}},                                              // 2423 byteSize
	{Rule: 154, Edges: []Edge{{Kind: Call, Target: 2425, Callee: 155}}},                                            // 2424 byteSize
	{Rule: 154, Edges: []Edge{{Kind: Step, Target: 309}}},                                                          // 2425 byteSize
	{Rule: 155, Edges: []Edge{{Kind: Accept, Target: 2427, Set: 238}}},                                             // 2426 byteUnit
	{Rule: 155, Edges: []Edge{{Kind: Step, Target: 311}}},                                                          // 2427 byteUnit
	{Rule: 156, Edges: []Edge{{Kind: Call, Target: 2431, Callee: 325}}},                                            // 2428 externalName
	{Rule: 156, Edges: []Edge{{Kind: Accept, Target: 2431, Set: 20}}},                                              // 2429 externalName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 2428}, {Kind: Step, Target: 2429}}},                             // 2430 externalName
	{Rule: 156, Edges: []Edge{{Kind: Step, Target: 313}}},                                                          // 2431 externalName
	{Rule: 157, Edges: []Edge{{Kind: Accept, Target: 2433, Set: 239}}},                                             // 2432 literalValue
	{Rule: 157, Edges: []Edge{{Kind: Step, Target: 315}}},                                                          // 2433 literalValue
	{Rule: 158, Edges: []Edge{{Kind: Accept, Target: 2435, Set: 82}}},                                              // 2434 resourceBinding
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2437, Callee: 339}}},                                            // 2435 resourceBinding
	{Rule: 158, Edges: []Edge{{Kind: Call, Target: 2438, Callee: 159}}},                                            // 2436 resourceBinding
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 2436}, {Kind: Step, Target: 2438}}},                             // 2437 resourceBinding
	{Rule: 158, Edges: []Edge{{Kind: Step, Target: 317}}},                                                          // 2438 resourceBinding
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2442, Set: 84}}},                                              // 2439 versionSelector
	{Rule: 159, Edges: []Edge{{Kind: Call, Target: 2443, Callee: 151}}},                                            // 2440 versionSelector
	{Rule: 159, Edges: []Edge{{Kind: Accept, Target: 2443, Set: 240}}},                                             // 2441 versionSelector
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 2440}, {Kind: Step, Target: 2441}}},                             // 2442 versionSelector
	{Rule: 159, Edges: []Edge{{Kind: Step, Target: 319}}},                                                          // 2443 versionSelector
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2449, Callee: 161}}},                                            // 2444 hostName
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2446, Set: 229}}},                                             // 2445 hostName
	{Rule: 160, Edges: []Edge{{Kind: Call, Target: 2448, Callee: 161}}},                                            // 2446 hostName
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2445}}},                                                         // 2447 hostName
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2451}}},                                                         // 2448 hostName
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2447}, {Kind: Step, Target: 2450}}},                             // 2449 hostName
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2454}}},                                                         // 2450 hostName
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2449}}},                                                         // 2451 hostName
	{Rule: 160, Edges: []Edge{{Kind: Accept, Target: 2454, Set: 20}}},                                              // 2452 hostName
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 2444}, {Kind: Step, Target: 2452}}},                             // 2453 hostName
	{Rule: 160, Edges: []Edge{{Kind: Step, Target: 321}}},                                                          // 2454 hostName
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2460, Callee: 162}}},                                            // 2455 hostLabel
	{Rule: 161, Edges: []Edge{{Kind: Accept, Target: 2457, Set: 241}}},                                             // 2456 hostLabel
	{Rule: 161, Edges: []Edge{{Kind: Call, Target: 2459, Callee: 162}}},                                            // 2457 hostLabel
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2456}}},                                                         // 2458 hostLabel
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2462}}},                                                         // 2459 hostLabel
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2458}, {Kind: Step, Target: 2461}}},                             // 2460 hostLabel
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 323}}},                                                          // 2461 hostLabel
	{Rule: 161, Edges: []Edge{{Kind: Step, Target: 2460}}},                                                         // 2462 hostLabel
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2473, Callee: 325}}},                                            // 2463 hostAtom
	{Rule: 162, Edges: []Edge{{Kind: Accept, Target: 2466, Set: 23}}},                                              // 2464 hostAtom
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2464}}},                                                         // 2465 hostAtom
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2467}}},                                                         // 2466 hostAtom
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2465}, {Kind: Step, Target: 2468}}},                             // 2467 hostAtom
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2470}}},                                                         // 2468 hostAtom
	{Rule: 162, Edges: []Edge{{Kind: Call, Target: 2471, Callee: 325}}},                                            // 2469 hostAtom
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2469}, {Kind: Step, Target: 2471}}},                             // 2470 hostAtom
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2473}}},                                                         // 2471 hostAtom
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 2463}, {Kind: Step, Target: 2465}}},                             // 2472 hostAtom
	{Rule: 162, Edges: []Edge{{Kind: Step, Target: 325}}},                                                          // 2473 hostAtom
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2475, Set: 242}}},                                             // 2474 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2487, Set: 243}}},                                             // 2475 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2481, Callee: 164}}},                                            // 2476 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2478, Set: 41}}},                                              // 2477 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Call, Target: 2480, Callee: 164}}},                                            // 2478 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2477}}},                                                         // 2479 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2483}}},                                                         // 2480 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2479}, {Kind: Step, Target: 2482}}},                             // 2481 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2485}}},                                                         // 2482 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2481}}},                                                         // 2483 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2486, Set: 41}}},                                              // 2484 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2484}, {Kind: Step, Target: 2486}}},                             // 2485 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2488}}},                                                         // 2486 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2476}, {Kind: Step, Target: 2488}}},                             // 2487 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 2489}}},                                                         // 2488 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Accept, Target: 2490, Set: 244}}},                                             // 2489 configBlock
	{Rule: 163, Edges: []Edge{{Kind: Step, Target: 327}}},                                                          // 2490 configBlock
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2492, Set: 20}}},                                              // 2491 configEntry
	{Rule: 164, Edges: []Edge{{Kind: Accept, Target: 2493, Set: 181}}},                                             // 2492 configEntry
	{Rule: 164, Edges: []Edge{{Kind: Call, Target: 2494, Callee: 165}}},                                            // 2493 configEntry
	{Rule: 164, Edges: []Edge{{Kind: Step, Target: 329}}},                                                          // 2494 configEntry
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2499, Set: 20}}},                                              // 2495 configValue
	{Rule: 165, Edges: []Edge{{Kind: Accept, Target: 2499, Set: 23}}},                                              // 2496 configValue
	{Rule: 165, Edges: []Edge{{Kind: Call, Target: 2499, Callee: 325}}},                                            // 2497 configValue
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 2495}, {Kind: Step, Target: 2496}, {Kind: Step, Target: 2497}}}, // 2498 configValue
	{Rule: 165, Edges: []Edge{{Kind: Step, Target: 331}}},                                                          // 2499 configValue
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2505, Callee: 167}}},                                            // 2500 inputs
	{Rule: 166, Edges: []Edge{{Kind: Accept, Target: 2502, Set: 41}}},                                              // 2501 inputs
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2504, Callee: 167}}},                                            // 2502 inputs
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2501}}},                                                         // 2503 inputs
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2507}}},                                                         // 2504 inputs
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2503}, {Kind: Step, Target: 2506}}},                             // 2505 inputs
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2509}}},                                                         // 2506 inputs
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2505}}},                                                         // 2507 inputs
	{Rule: 166, Edges: []Edge{{Kind: Call, Target: 2510, Callee: 168}}},                                            // 2508 inputs
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 2508}, {Kind: Step, Target: 2510}}},                             // 2509 inputs
	{Rule: 166, Edges: []Edge{{Kind: Step, Target: 333}}},                                                          // 2510 inputs
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2513, Callee: 345}}},                                            // 2511 input
	{Rule: 167, Edges: []Edge{{Kind: Call, Target: 2514, Callee: 170}}},                                            // 2512 input
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 2512}, {Kind: Step, Target: 2514}}},                             // 2513 input
	{Rule: 167, Edges: []Edge{{Kind: Step, Target: 335}}},                                                          // 2514 input
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2516, Set: 245}}},                                             // 2515 collect
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2517, Set: 38}}},                                              // 2516 collect
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2522, Callee: 152}}},                                            // 2517 collect
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2519, Set: 77}}},                                              // 2518 collect
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2520, Set: 157}}},                                             // 2519 collect
	{Rule: 168, Edges: []Edge{{Kind: Accept, Target: 2521, Set: 246}}},                                             // 2520 collect
	{Rule: 168, Edges: []Edge{{Kind: Call, Target: 2523, Callee: 154}}},                                            // 2521 collect
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 2518}, {Kind: Step, Target: 2523}}},                             // 2522 collect
	{Rule: 168, Edges: []Edge{{Kind: Step, Target: 337}}},                                                          // 2523 collect
	{Rule: 169, Edges: []Edge{{Kind: Accept, Target: 2525, Set: 247}}},                                             // 2524 filter
	{Rule: 169, Edges: []Edge{{Kind: Call, Target: 2526, Callee: 170}}},                                            // 2525 filter
	{Rule: 169, Edges: []Edge{{Kind: Step, Target: 339}}},                                                          // 2526 filter
	{Rule: 170, Edges: []Edge{{Kind: Accept, Target: 2528, Set: 180}}},                                             // 2527 whereClause
	{Rule: 170, Edges: []Edge{{Kind: Call, Target: 2529, Callee: 129}}},                                            // 2528 whereClause
	{Rule: 170, Edges: []Edge{{Kind: Step, Target: 341}}},                                                          // 2529 whereClause
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2531, Set: 248}}},                                             // 2530 branching
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2532, Set: 124}}},                                             // 2531 branching
	{Rule: 171, Edges: []Edge{{Kind: Call, Target: 2535, Callee: 344}}},                                            // 2532 branching
	{Rule: 171, Edges: []Edge{{Kind: Accept, Target: 2535, Set: 249}}},                                             // 2533 branching
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 2530}, {Kind: Step, Target: 2533}}},                             // 2534 branching
	{Rule: 171, Edges: []Edge{{Kind: Step, Target: 343}}},                                                          // 2535 branching
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2537, Set: 70}}},                                              // 2536 stateDependency
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2538, Set: 121}}},                                             // 2537 stateDependency
	{Rule: 172, Edges: []Edge{{Kind: Accept, Target: 2539, Set: 122}}},                                             // 2538 stateDependency
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2540, Callee: 345}}},                                            // 2539 stateDependency
	{Rule: 172, Edges: []Edge{{Kind: Call, Target: 2541, Callee: 173}}},                                            // 2540 stateDependency
	{Rule: 172, Edges: []Edge{{Kind: Step, Target: 345}}},                                                          // 2541 stateDependency
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2543, Set: 250}}},                                             // 2542 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2560, Set: 251}}},                                             // 2543 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2545, Set: 252}}},                                             // 2544 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2546, Set: 243}}},                                             // 2545 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2551, Callee: 174}}},                                            // 2546 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2548, Set: 41}}},                                              // 2547 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Call, Target: 2550, Callee: 174}}},                                            // 2548 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2547}}},                                                         // 2549 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2553}}},                                                         // 2550 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2549}, {Kind: Step, Target: 2552}}},                             // 2551 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2555}}},                                                         // 2552 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2551}}},                                                         // 2553 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2556, Set: 41}}},                                              // 2554 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2554}, {Kind: Step, Target: 2556}}},                             // 2555 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2557}}},                                                         // 2556 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Accept, Target: 2558, Set: 244}}},                                             // 2557 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2560}}},                                                         // 2558 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 2542}, {Kind: Step, Target: 2544}}},                             // 2559 statePolicy
	{Rule: 173, Edges: []Edge{{Kind: Step, Target: 347}}},                                                          // 2560 statePolicy
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2564, Callee: 328}}},                                            // 2561 defaultSet
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2564, Set: 20}}},                                              // 2562 defaultSet
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2561}, {Kind: Step, Target: 2562}}},                             // 2563 defaultSet
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 2565}}},                                                         // 2564 defaultSet
	{Rule: 174, Edges: []Edge{{Kind: Accept, Target: 2566, Set: 181}}},                                             // 2565 defaultSet
	{Rule: 174, Edges: []Edge{{Kind: Call, Target: 2567, Callee: 129}}},                                            // 2566 defaultSet
	{Rule: 174, Edges: []Edge{{Kind: Step, Target: 349}}},                                                          // 2567 defaultSet
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2570, Callee: 176}}},                                            // 2568 construction
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2568}, {Kind: Step, Target: 2570}}},                             // 2569 construction
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2572}}},                                                         // 2570 construction
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2573, Callee: 178}}},                                            // 2571 construction
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2571}, {Kind: Step, Target: 2573}}},                             // 2572 construction
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2575}}},                                                         // 2573 construction
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2576, Callee: 170}}},                                            // 2574 construction
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2574}, {Kind: Step, Target: 2576}}},                             // 2575 construction
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2578}}},                                                         // 2576 construction
	{Rule: 175, Edges: []Edge{{Kind: Call, Target: 2579, Callee: 181}}},                                            // 2577 construction
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 2577}, {Kind: Step, Target: 2579}}},                             // 2578 construction
	{Rule: 175, Edges: []Edge{{Kind: Step, Target: 351}}},                                                          // 2579 construction
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2601, Set: 253}}},                                             // 2580 inherit
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2591, Set: 254}}},                                             // 2581 inherit
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2583, Set: 255}}},                                             // 2582 inherit
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2588, Callee: 328}}},                                            // 2583 inherit
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2585, Set: 41}}},                                              // 2584 inherit
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2587, Callee: 328}}},                                            // 2585 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2584}}},                                                         // 2586 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2590}}},                                                         // 2587 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2586}, {Kind: Step, Target: 2589}}},                             // 2588 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2592}}},                                                         // 2589 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2588}}},                                                         // 2590 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2582}, {Kind: Step, Target: 2592}}},                             // 2591 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2602}}},                                                         // 2592 inherit
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2598, Callee: 177}}},                                            // 2593 inherit
	{Rule: 176, Edges: []Edge{{Kind: Accept, Target: 2595, Set: 41}}},                                              // 2594 inherit
	{Rule: 176, Edges: []Edge{{Kind: Call, Target: 2597, Callee: 177}}},                                            // 2595 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2594}}},                                                         // 2596 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2600}}},                                                         // 2597 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2596}, {Kind: Step, Target: 2599}}},                             // 2598 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2602}}},                                                         // 2599 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2598}}},                                                         // 2600 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 2581}, {Kind: Step, Target: 2593}}},                             // 2601 inherit
	{Rule: 176, Edges: []Edge{{Kind: Step, Target: 353}}},                                                          // 2602 inherit
	{Rule: 177, Edges: []Edge{{Kind: Call, Target: 2606, Callee: 328}}},                                            // 2603 inheritItem
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2605, Set: 256}}},                                             // 2604 inheritItem
	{Rule: 177, Edges: []Edge{{Kind: Accept, Target: 2607, Set: 44}}},                                              // 2605 inheritItem
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 2604}, {Kind: Step, Target: 2607}}},                             // 2606 inheritItem
	{Rule: 177, Edges: []Edge{{Kind: Step, Target: 355}}},                                                          // 2607 inheritItem
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2609, Set: 16}}},                                              // 2608 setClause
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2614, Callee: 179}}},                                            // 2609 setClause
	{Rule: 178, Edges: []Edge{{Kind: Accept, Target: 2611, Set: 41}}},                                              // 2610 setClause
	{Rule: 178, Edges: []Edge{{Kind: Call, Target: 2613, Callee: 179}}},                                            // 2611 setClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2610}}},                                                         // 2612 setClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2616}}},                                                         // 2613 setClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2612}, {Kind: Step, Target: 2615}}},                             // 2614 setClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 357}}},                                                          // 2615 setClause
	{Rule: 178, Edges: []Edge{{Kind: Step, Target: 2614}}},                                                         // 2616 setClause
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2618, Callee: 180}}},                                            // 2617 assignment
	{Rule: 179, Edges: []Edge{{Kind: Accept, Target: 2619, Set: 181}}},                                             // 2618 assignment
	{Rule: 179, Edges: []Edge{{Kind: Call, Target: 2620, Callee: 129}}},                                            // 2619 assignment
	{Rule: 179, Edges: []Edge{{Kind: Step, Target: 359}}},                                                          // 2620 assignment
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2626, Callee: 328}}},                                            // 2621 setTarget
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2623, Set: 257}}},                                             // 2622 setTarget
	{Rule: 180, Edges: []Edge{{Kind: Accept, Target: 2624, Set: 229}}},                                             // 2623 setTarget
	{Rule: 180, Edges: []Edge{{Kind: Call, Target: 2626, Callee: 328}}},                                            // 2624 setTarget
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 2621}, {Kind: Step, Target: 2622}}},                             // 2625 setTarget
	{Rule: 180, Edges: []Edge{{Kind: Step, Target: 361}}},                                                          // 2626 setTarget
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2628, Set: 258}}},                                             // 2627 invokeClause
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2633, Callee: 182}}},                                            // 2628 invokeClause
	{Rule: 181, Edges: []Edge{{Kind: Accept, Target: 2630, Set: 41}}},                                              // 2629 invokeClause
	{Rule: 181, Edges: []Edge{{Kind: Call, Target: 2632, Callee: 182}}},                                            // 2630 invokeClause
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2629}}},                                                         // 2631 invokeClause
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2635}}},                                                         // 2632 invokeClause
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2631}, {Kind: Step, Target: 2634}}},                             // 2633 invokeClause
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 363}}},                                                          // 2634 invokeClause
	{Rule: 181, Edges: []Edge{{Kind: Step, Target: 2633}}},                                                         // 2635 invokeClause
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2637, Callee: 134}}},                                            // 2636 invocation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2638, Set: 40}}},                                              // 2637 invocation
	{Rule: 182, Edges: []Edge{{Kind: Call, Target: 2639, Callee: 135}}},                                            // 2638 invocation
	{Rule: 182, Edges: []Edge{{Kind: Accept, Target: 2640, Set: 42}}},                                              // 2639 invocation
	{Rule: 182, Edges: []Edge{{Kind: Step, Target: 365}}},                                                          // 2640 invocation
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2650, Set: 259}}},                                             // 2641 flush
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2643, Set: 260}}},                                             // 2642 flush
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2644, Callee: 152}}},                                            // 2643 flush
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2645, Set: 77}}},                                              // 2644 flush
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2646, Set: 157}}},                                             // 2645 flush
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2647, Set: 246}}},                                             // 2646 flush
	{Rule: 183, Edges: []Edge{{Kind: Call, Target: 2648, Callee: 154}}},                                            // 2647 flush
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2651}}},                                                         // 2648 flush
	{Rule: 183, Edges: []Edge{{Kind: Accept, Target: 2651, Set: 261}}},                                             // 2649 flush
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 2642}, {Kind: Step, Target: 2649}}},                             // 2650 flush
	{Rule: 183, Edges: []Edge{{Kind: Step, Target: 367}}},                                                          // 2651 flush
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2653, Set: 262}}},                                             // 2652 retry
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2654, Set: 146}}},                                             // 2653 retry
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2655, Set: 263}}},                                             // 2654 retry
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2656, Callee: 152}}},                                            // 2655 retry
	{Rule: 184, Edges: []Edge{{Kind: Accept, Target: 2657, Set: 77}}},                                              // 2656 retry
	{Rule: 184, Edges: []Edge{{Kind: Call, Target: 2658, Callee: 152}}},                                            // 2657 retry
	{Rule: 184, Edges: []Edge{{Kind: Step, Target: 369}}},                                                          // 2658 retry
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2660, Set: 264}}},                                             // 2659 ackTimeout
	{Rule: 185, Edges: []Edge{{Kind: Accept, Target: 2661, Set: 105}}},                                             // 2660 ackTimeout
	{Rule: 185, Edges: []Edge{{Kind: Call, Target: 2662, Callee: 152}}},                                            // 2661 ackTimeout
	{Rule: 185, Edges: []Edge{{Kind: Step, Target: 371}}},                                                          // 2662 ackTimeout
	{Rule: 186, Edges: []Edge{{Kind: Accept, Target: 2666, Set: 265}}},                                             // 2663 ackWindow
	{Rule: 186, Edges: []Edge{{Kind: Call, Target: 2666, Callee: 187}}},                                            // 2664 ackWindow
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 2663}, {Kind: Step, Target: 2664}}},                             // 2665 ackWindow
	{Rule: 186, Edges: []Edge{{Kind: Step, Target: 373}}},                                                          // 2666 ackWindow
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2670, Set: 266}}},                                             // 2667 parallel
	{Rule: 187, Edges: []Edge{{Kind: Accept, Target: 2669, Set: 77}}},                                              // 2668 parallel
	{Rule: 187, Edges: []Edge{{Kind: Call, Target: 2671, Callee: 150}}},                                            // 2669 parallel
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 2668}, {Kind: Step, Target: 2671}}},                             // 2670 parallel
	{Rule: 187, Edges: []Edge{{Kind: Step, Target: 375}}},                                                          // 2671 parallel
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2673, Set: 32}}},                                              // 2672 messageError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2674, Set: 71}}},                                              // 2673 messageError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2689, Set: 267}}},                                             // 2674 messageError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2690, Set: 268}}},                                             // 2675 messageError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2690, Set: 269}}},                                             // 2676 messageError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2678, Set: 110}}},                                             // 2677 messageError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2679, Set: 28}}},                                              // 2678 messageError
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2680, Callee: 345}}},                                            // 2679 messageError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2681, Set: 16}}},                                              // 2680 messageError
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2686, Callee: 189}}},                                            // 2681 messageError
	{Rule: 188, Edges: []Edge{{Kind: Accept, Target: 2683, Set: 41}}},                                              // 2682 messageError
	{Rule: 188, Edges: []Edge{{Kind: Call, Target: 2685, Callee: 189}}},                                            // 2683 messageError
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2682}}},                                                         // 2684 messageError
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2688}}},                                                         // 2685 messageError
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2684}, {Kind: Step, Target: 2687}}},                             // 2686 messageError
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2690}}},                                                         // 2687 messageError
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2686}}},                                                         // 2688 messageError
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 2675}, {Kind: Step, Target: 2676}, {Kind: Step, Target: 2677}}}, // 2689 messageError
	{Rule: 188, Edges: []Edge{{Kind: Step, Target: 377}}},                                                          // 2690 messageError
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2692, Callee: 328}}},                                            // 2691 errorSet
	{Rule: 189, Edges: []Edge{{Kind: Accept, Target: 2693, Set: 181}}},                                             // 2692 errorSet
	{Rule: 189, Edges: []Edge{{Kind: Call, Target: 2694, Callee: 129}}},                                            // 2693 errorSet
	{Rule: 189, Edges: []Edge{{Kind: Step, Target: 379}}},                                                          // 2694 errorSet
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2696, Set: 32}}},                                              // 2695 generalError
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2697, Set: 270}}},                                             // 2696 generalError
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2698, Set: 267}}},                                             // 2697 generalError
	{Rule: 190, Edges: []Edge{{Kind: Accept, Target: 2699, Set: 271}}},                                             // 2698 generalError
	{Rule: 190, Edges: []Edge{{Kind: Step, Target: 381}}},                                                          // 2699 generalError
	{Rule: 191, Edges: []Edge{{Kind: Accept, Target: 2701, Set: 28}}},                                              // 2700 route
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2704, Callee: 345}}},                                            // 2701 route
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2704, Callee: 192}}},                                            // 2702 route
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2700}, {Kind: Step, Target: 2702}}},                             // 2703 route
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2705}}},                                                         // 2704 route
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2707, Callee: 175}}},                                            // 2705 route
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2708, Callee: 183}}},                                            // 2706 route
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2706}, {Kind: Step, Target: 2708}}},                             // 2707 route
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2710}}},                                                         // 2708 route
	{Rule: 191, Edges: []Edge{{Kind: Call, Target: 2711, Callee: 188}}},                                            // 2709 route
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 2709}, {Kind: Step, Target: 2711}}},                             // 2710 route
	{Rule: 191, Edges: []Edge{{Kind: Step, Target: 383}}},                                                          // 2711 route
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2713, Set: 272}}},                                             // 2712 into
	{Rule: 192, Edges: []Edge{{Kind: Call, Target: 2715, Callee: 331}}},                                            // 2713 into
	{Rule: 192, Edges: []Edge{{Kind: Accept, Target: 2716, Set: 121}}},                                             // 2714 into
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 2714}, {Kind: Step, Target: 2716}}},                             // 2715 into
	{Rule: 192, Edges: []Edge{{Kind: Step, Target: 385}}},                                                          // 2716 into
	{Rule: 193, Edges: []Edge{{Kind: Accept, Target: 2718, Set: 28}}},                                              // 2717 entryRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2721, Callee: 345}}},                                            // 2718 entryRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2721, Callee: 192}}},                                            // 2719 entryRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2717}, {Kind: Step, Target: 2719}}},                             // 2720 entryRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2722}}},                                                         // 2721 entryRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2724, Callee: 175}}},                                            // 2722 entryRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2725, Callee: 194}}},                                            // 2723 entryRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2723}, {Kind: Step, Target: 2725}}},                             // 2724 entryRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2727}}},                                                         // 2725 entryRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2728, Callee: 183}}},                                            // 2726 entryRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2726}, {Kind: Step, Target: 2728}}},                             // 2727 entryRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2730}}},                                                         // 2728 entryRoute
	{Rule: 193, Edges: []Edge{{Kind: Call, Target: 2731, Callee: 188}}},                                            // 2729 entryRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 2729}, {Kind: Step, Target: 2731}}},                             // 2730 entryRoute
	{Rule: 193, Edges: []Edge{{Kind: Step, Target: 387}}},                                                          // 2731 entryRoute
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2733, Set: 248}}},                                             // 2732 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2734, Set: 124}}},                                             // 2733 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2744, Callee: 344}}},                                            // 2734 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2736, Set: 16}}},                                              // 2735 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2741, Callee: 195}}},                                            // 2736 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2738, Set: 41}}},                                              // 2737 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Call, Target: 2740, Callee: 195}}},                                            // 2738 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2737}}},                                                         // 2739 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2743}}},                                                         // 2740 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2739}, {Kind: Step, Target: 2742}}},                             // 2741 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2745}}},                                                         // 2742 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2741}}},                                                         // 2743 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2735}, {Kind: Step, Target: 2745}}},                             // 2744 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2748}}},                                                         // 2745 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Accept, Target: 2748, Set: 249}}},                                             // 2746 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 2732}, {Kind: Step, Target: 2746}}},                             // 2747 entryBranch
	{Rule: 194, Edges: []Edge{{Kind: Step, Target: 389}}},                                                          // 2748 entryBranch
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2754, Callee: 328}}},                                            // 2749 branchSet
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2751, Set: 114}}},                                             // 2750 branchSet
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2752, Set: 229}}},                                             // 2751 branchSet
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2754, Callee: 328}}},                                            // 2752 branchSet
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2749}, {Kind: Step, Target: 2750}}},                             // 2753 branchSet
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 2755}}},                                                         // 2754 branchSet
	{Rule: 195, Edges: []Edge{{Kind: Accept, Target: 2756, Set: 181}}},                                             // 2755 branchSet
	{Rule: 195, Edges: []Edge{{Kind: Call, Target: 2757, Callee: 129}}},                                            // 2756 branchSet
	{Rule: 195, Edges: []Edge{{Kind: Step, Target: 391}}},                                                          // 2757 branchSet
	{Rule: 196, Edges: []Edge{{Kind: Accept, Target: 2759, Set: 28}}},                                              // 2758 setRoute
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2762, Callee: 345}}},                                            // 2759 setRoute
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2762, Callee: 192}}},                                            // 2760 setRoute
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2758}, {Kind: Step, Target: 2760}}},                             // 2761 setRoute
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2763}}},                                                         // 2762 setRoute
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2765, Callee: 178}}},                                            // 2763 setRoute
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2766, Callee: 170}}},                                            // 2764 setRoute
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2764}, {Kind: Step, Target: 2766}}},                             // 2765 setRoute
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2768}}},                                                         // 2766 setRoute
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2769, Callee: 183}}},                                            // 2767 setRoute
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2767}, {Kind: Step, Target: 2769}}},                             // 2768 setRoute
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2771}}},                                                         // 2769 setRoute
	{Rule: 196, Edges: []Edge{{Kind: Call, Target: 2772, Callee: 188}}},                                            // 2770 setRoute
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 2770}, {Kind: Step, Target: 2772}}},                             // 2771 setRoute
	{Rule: 196, Edges: []Edge{{Kind: Step, Target: 393}}},                                                          // 2772 setRoute
	{Rule: 197, Edges: []Edge{{Kind: Accept, Target: 2774, Set: 28}}},                                              // 2773 windowRoute
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2777, Callee: 345}}},                                            // 2774 windowRoute
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2777, Callee: 192}}},                                            // 2775 windowRoute
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2773}, {Kind: Step, Target: 2775}}},                             // 2776 windowRoute
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2778}}},                                                         // 2777 windowRoute
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2780, Callee: 178}}},                                            // 2778 windowRoute
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2781, Callee: 170}}},                                            // 2779 windowRoute
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2779}, {Kind: Step, Target: 2781}}},                             // 2780 windowRoute
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2783}}},                                                         // 2781 windowRoute
	{Rule: 197, Edges: []Edge{{Kind: Call, Target: 2784, Callee: 188}}},                                            // 2782 windowRoute
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 2782}, {Kind: Step, Target: 2784}}},                             // 2783 windowRoute
	{Rule: 197, Edges: []Edge{{Kind: Step, Target: 395}}},                                                          // 2784 windowRoute
	{Rule: 198, Edges: []Edge{{Kind: Accept, Target: 2786, Set: 28}}},                                              // 2785 wasmRoute
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2788, Callee: 345}}},                                            // 2786 wasmRoute
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2789, Callee: 178}}},                                            // 2787 wasmRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2787}, {Kind: Step, Target: 2789}}},                             // 2788 wasmRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2791}}},                                                         // 2789 wasmRoute
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2792, Callee: 170}}},                                            // 2790 wasmRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2790}, {Kind: Step, Target: 2792}}},                             // 2791 wasmRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2794}}},                                                         // 2792 wasmRoute
	{Rule: 198, Edges: []Edge{{Kind: Call, Target: 2795, Callee: 188}}},                                            // 2793 wasmRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 2793}, {Kind: Step, Target: 2795}}},                             // 2794 wasmRoute
	{Rule: 198, Edges: []Edge{{Kind: Step, Target: 397}}},                                                          // 2795 wasmRoute
	{Rule: 199, Edges: []Edge{{Kind: Accept, Target: 2797, Set: 28}}},                                              // 2796 addedRoute
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2798, Callee: 345}}},                                            // 2797 addedRoute
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2800, Callee: 175}}},                                            // 2798 addedRoute
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2801, Callee: 183}}},                                            // 2799 addedRoute
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2799}, {Kind: Step, Target: 2801}}},                             // 2800 addedRoute
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2803}}},                                                         // 2801 addedRoute
	{Rule: 199, Edges: []Edge{{Kind: Call, Target: 2804, Callee: 188}}},                                            // 2802 addedRoute
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 2802}, {Kind: Step, Target: 2804}}},                             // 2803 addedRoute
	{Rule: 199, Edges: []Edge{{Kind: Step, Target: 399}}},                                                          // 2804 addedRoute
	{Rule: 200, Edges: []Edge{{Kind: Accept, Target: 2806, Set: 28}}},                                              // 2805 addedEntryRoute
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2807, Callee: 345}}},                                            // 2806 addedEntryRoute
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2809, Callee: 175}}},                                            // 2807 addedEntryRoute
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2810, Callee: 194}}},                                            // 2808 addedEntryRoute
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2808}, {Kind: Step, Target: 2810}}},                             // 2809 addedEntryRoute
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2812}}},                                                         // 2810 addedEntryRoute
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2813, Callee: 183}}},                                            // 2811 addedEntryRoute
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2811}, {Kind: Step, Target: 2813}}},                             // 2812 addedEntryRoute
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2815}}},                                                         // 2813 addedEntryRoute
	{Rule: 200, Edges: []Edge{{Kind: Call, Target: 2816, Callee: 188}}},                                            // 2814 addedEntryRoute
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 2814}, {Kind: Step, Target: 2816}}},                             // 2815 addedEntryRoute
	{Rule: 200, Edges: []Edge{{Kind: Step, Target: 401}}},                                                          // 2816 addedEntryRoute
	{Rule: 201, Edges: []Edge{{Kind: Accept, Target: 2818, Set: 28}}},                                              // 2817 addedSetRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2819, Callee: 345}}},                                            // 2818 addedSetRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2821, Callee: 178}}},                                            // 2819 addedSetRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2822, Callee: 170}}},                                            // 2820 addedSetRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2820}, {Kind: Step, Target: 2822}}},                             // 2821 addedSetRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2824}}},                                                         // 2822 addedSetRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2825, Callee: 183}}},                                            // 2823 addedSetRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2823}, {Kind: Step, Target: 2825}}},                             // 2824 addedSetRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2827}}},                                                         // 2825 addedSetRoute
	{Rule: 201, Edges: []Edge{{Kind: Call, Target: 2828, Callee: 188}}},                                            // 2826 addedSetRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 2826}, {Kind: Step, Target: 2828}}},                             // 2827 addedSetRoute
	{Rule: 201, Edges: []Edge{{Kind: Step, Target: 403}}},                                                          // 2828 addedSetRoute
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2830, Set: 165}}},                                             // 2829 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2831, Callee: 330}}},                                            // 2830 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Accept, Target: 2832, Set: 30}}},                                              // 2831 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2834, Callee: 166}}},                                            // 2832 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2835, Callee: 169}}},                                            // 2833 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2833}, {Kind: Step, Target: 2835}}},                             // 2834 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2839}}},                                                         // 2835 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2838, Callee: 172}}},                                            // 2836 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2836}}},                                                         // 2837 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2841}}},                                                         // 2838 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2837}, {Kind: Step, Target: 2840}}},                             // 2839 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2843}}},                                                         // 2840 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2839}}},                                                         // 2841 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Call, Target: 2844, Callee: 193}}},                                            // 2842 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2842}}},                                                         // 2843 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2845}}},                                                         // 2844 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 2843}, {Kind: Step, Target: 2846}}},                             // 2845 createReingestor
	{Rule: 202, Edges: []Edge{{Kind: Step, Target: 405}}},                                                          // 2846 createReingestor
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2848, Set: 165}}},                                             // 2847 alterReingestor
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2849, Callee: 347}}},                                            // 2848 alterReingestor
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2854, Callee: 204}}},                                            // 2849 alterReingestor
	{Rule: 203, Edges: []Edge{{Kind: Accept, Target: 2851, Set: 41}}},                                              // 2850 alterReingestor
	{Rule: 203, Edges: []Edge{{Kind: Call, Target: 2853, Callee: 204}}},                                            // 2851 alterReingestor
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2850}}},                                                         // 2852 alterReingestor
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2856}}},                                                         // 2853 alterReingestor
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2852}, {Kind: Step, Target: 2855}}},                             // 2854 alterReingestor
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 407}}},                                                          // 2855 alterReingestor
	{Rule: 203, Edges: []Edge{{Kind: Step, Target: 2854}}},                                                         // 2856 alterReingestor
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2862, Callee: 205}}},                                            // 2857 reingestorOperation
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2859, Set: 273}}},                                             // 2858 reingestorOperation
	{Rule: 204, Edges: []Edge{{Kind: Accept, Target: 2860, Set: 274}}},                                             // 2859 reingestorOperation
	{Rule: 204, Edges: []Edge{{Kind: Call, Target: 2862, Callee: 200}}},                                            // 2860 reingestorOperation
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 2857}, {Kind: Step, Target: 2858}}},                             // 2861 reingestorOperation
	{Rule: 204, Edges: []Edge{{Kind: Step, Target: 409}}},                                                          // 2862 reingestorOperation
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 206}}},                                            // 2863 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2865, Set: 16}}},                                              // 2864 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2866, Set: 247}}},                                             // 2865 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 170}}},                                            // 2866 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2868, Set: 52}}},                                              // 2867 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2869, Set: 247}}},                                             // 2868 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2892, Set: 180}}},                                             // 2869 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2871, Set: 50}}},                                              // 2870 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2872, Set: 121}}},                                             // 2871 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2873, Set: 122}}},                                             // 2872 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2874, Callee: 345}}},                                            // 2873 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2875, Callee: 173}}},                                            // 2874 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2892}}},                                                         // 2875 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2877, Set: 52}}},                                              // 2876 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2878, Set: 121}}},                                             // 2877 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2879, Set: 122}}},                                             // 2878 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 345}}},                                            // 2879 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2881, Set: 2}}},                                               // 2880 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2882, Set: 121}}},                                             // 2881 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2883, Set: 122}}},                                             // 2882 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2884, Callee: 345}}},                                            // 2883 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2885, Set: 16}}},                                              // 2884 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2886, Callee: 173}}},                                            // 2885 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2892}}},                                                         // 2886 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2888, Set: 52}}},                                              // 2887 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2889, Set: 274}}},                                             // 2888 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Accept, Target: 2890, Set: 28}}},                                              // 2889 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Call, Target: 2892, Callee: 345}}},                                            // 2890 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 2863}, {Kind: Step, Target: 2864}, {Kind: Step, Target: 2867}, {Kind: Step, Target: 2870}, {Kind: Step, Target: 2876}, {Kind: Step, Target: 2880}, {Kind: Step, Target: 2887}}}, // 2891 nodeOperation
	{Rule: 205, Edges: []Edge{{Kind: Step, Target: 411}}},                              // 2892 nodeOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2894, Set: 50}}},                  // 2893 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2895, Set: 30}}},                  // 2894 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2897, Callee: 345}}},                // 2895 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2898, Callee: 170}}},                // 2896 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2896}, {Kind: Step, Target: 2898}}}, // 2897 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2918}}},                             // 2898 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2900, Set: 52}}},                  // 2899 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2901, Set: 30}}},                  // 2900 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2918, Callee: 345}}},                // 2901 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2903, Set: 2}}},                   // 2902 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2904, Set: 30}}},                  // 2903 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2909, Callee: 345}}},                // 2904 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2906, Set: 16}}},                  // 2905 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2910, Callee: 170}}},                // 2906 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2908, Set: 52}}},                  // 2907 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2910, Set: 180}}},                 // 2908 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2905}, {Kind: Step, Target: 2907}}}, // 2909 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2918}}},                             // 2910 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2912, Set: 16}}},                  // 2911 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2918, Callee: 168}}},                // 2912 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2914, Set: 52}}},                  // 2913 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2918, Set: 245}}},                 // 2914 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Accept, Target: 2916, Set: 16}}},                  // 2915 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Call, Target: 2918, Callee: 149}}},                // 2916 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 2893}, {Kind: Step, Target: 2899}, {Kind: Step, Target: 2902}, {Kind: Step, Target: 2911}, {Kind: Step, Target: 2913}, {Kind: Step, Target: 2915}}}, // 2917 inputOperation
	{Rule: 206, Edges: []Edge{{Kind: Step, Target: 413}}},                                                          // 2918 inputOperation
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2920, Set: 161}}},                                             // 2919 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2921, Callee: 330}}},                                            // 2920 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Accept, Target: 2922, Set: 30}}},                                              // 2921 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2924, Callee: 166}}},                                            // 2922 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2925, Callee: 169}}},                                            // 2923 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2923}, {Kind: Step, Target: 2925}}},                             // 2924 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2927}}},                                                         // 2925 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2928, Callee: 208}}},                                            // 2926 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2926}, {Kind: Step, Target: 2928}}},                             // 2927 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2930}}},                                                         // 2928 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2931, Callee: 171}}},                                            // 2929 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2929}, {Kind: Step, Target: 2931}}},                             // 2930 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2935}}},                                                         // 2931 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2934, Callee: 172}}},                                            // 2932 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2932}}},                                                         // 2933 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2937}}},                                                         // 2934 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2933}, {Kind: Step, Target: 2936}}},                             // 2935 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2939}}},                                                         // 2936 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2935}}},                                                         // 2937 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Call, Target: 2940, Callee: 191}}},                                            // 2938 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2938}}},                                                         // 2939 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2941}}},                                                         // 2940 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 2939}, {Kind: Step, Target: 2942}}},                             // 2941 createJunction
	{Rule: 207, Edges: []Edge{{Kind: Step, Target: 415}}},                                                          // 2942 createJunction
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2944, Set: 275}}},                                             // 2943 unnest
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2949, Callee: 209}}},                                            // 2944 unnest
	{Rule: 208, Edges: []Edge{{Kind: Accept, Target: 2946, Set: 41}}},                                              // 2945 unnest
	{Rule: 208, Edges: []Edge{{Kind: Call, Target: 2948, Callee: 209}}},                                            // 2946 unnest
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2945}}},                                                         // 2947 unnest
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2951}}},                                                         // 2948 unnest
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2947}, {Kind: Step, Target: 2950}}},                             // 2949 unnest
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 417}}},                                                          // 2950 unnest
	{Rule: 208, Edges: []Edge{{Kind: Step, Target: 2949}}},                                                         // 2951 unnest
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2955, Callee: 333}}},                                            // 2952 unnestedList
	{Rule: 209, Edges: []Edge{{Kind: Accept, Target: 2954, Set: 80}}},                                              // 2953 unnestedList
	{Rule: 209, Edges: []Edge{{Kind: Call, Target: 2956, Callee: 332}}},                                            // 2954 unnestedList
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 2953}, {Kind: Step, Target: 2956}}},                             // 2955 unnestedList
	{Rule: 209, Edges: []Edge{{Kind: Step, Target: 419}}},                                                          // 2956 unnestedList
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2958, Set: 162}}},                                             // 2957 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2959, Callee: 330}}},                                            // 2958 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Accept, Target: 2960, Set: 30}}},                                              // 2959 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2962, Callee: 166}}},                                            // 2960 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2963, Callee: 169}}},                                            // 2961 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2961}, {Kind: Step, Target: 2963}}},                             // 2962 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2964}}},                                                         // 2963 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2965, Callee: 211}}},                                            // 2964 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2967, Callee: 212}}},                                            // 2965 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2968, Callee: 171}}},                                            // 2966 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2966}, {Kind: Step, Target: 2968}}},                             // 2967 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2972}}},                                                         // 2968 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2971, Callee: 172}}},                                            // 2969 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2969}}},                                                         // 2970 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2974}}},                                                         // 2971 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2970}, {Kind: Step, Target: 2973}}},                             // 2972 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2976}}},                                                         // 2973 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2972}}},                                                         // 2974 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Call, Target: 2977, Callee: 191}}},                                            // 2975 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2975}}},                                                         // 2976 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2978}}},                                                         // 2977 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 2976}, {Kind: Step, Target: 2979}}},                             // 2978 createDeduplicator
	{Rule: 210, Edges: []Edge{{Kind: Step, Target: 421}}},                                                          // 2979 createDeduplicator
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2981, Set: 276}}},                                             // 2980 deduplicateOn
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2982, Set: 32}}},                                              // 2981 deduplicateOn
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2987, Callee: 129}}},                                            // 2982 deduplicateOn
	{Rule: 211, Edges: []Edge{{Kind: Accept, Target: 2984, Set: 41}}},                                              // 2983 deduplicateOn
	{Rule: 211, Edges: []Edge{{Kind: Call, Target: 2986, Callee: 129}}},                                            // 2984 deduplicateOn
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2983}}},                                                         // 2985 deduplicateOn
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2989}}},                                                         // 2986 deduplicateOn
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2985}, {Kind: Step, Target: 2988}}},                             // 2987 deduplicateOn
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 423}}},                                                          // 2988 deduplicateOn
	{Rule: 211, Edges: []Edge{{Kind: Step, Target: 2987}}},                                                         // 2989 deduplicateOn
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2991, Set: 77}}},                                              // 2990 maxTime
	{Rule: 212, Edges: []Edge{{Kind: Accept, Target: 2992, Set: 21}}},                                              // 2991 maxTime
	{Rule: 212, Edges: []Edge{{Kind: Call, Target: 2993, Callee: 152}}},                                            // 2992 maxTime
	{Rule: 212, Edges: []Edge{{Kind: Step, Target: 425}}},                                                          // 2993 maxTime
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 2995, Set: 166}}},                                             // 2994 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2996, Callee: 330}}},                                            // 2995 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Accept, Target: 2997, Set: 30}}},                                              // 2996 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 2999, Callee: 166}}},                                            // 2997 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3000, Callee: 169}}},                                            // 2998 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 2998}, {Kind: Step, Target: 3000}}},                             // 2999 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3001}}},                                                         // 3000 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3002, Callee: 214}}},                                            // 3001 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3004, Callee: 212}}},                                            // 3002 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3005, Callee: 171}}},                                            // 3003 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3003}, {Kind: Step, Target: 3005}}},                             // 3004 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3009}}},                                                         // 3005 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3008, Callee: 172}}},                                            // 3006 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3006}}},                                                         // 3007 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3011}}},                                                         // 3008 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3007}, {Kind: Step, Target: 3010}}},                             // 3009 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3013}}},                                                         // 3010 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3009}}},                                                         // 3011 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Call, Target: 3014, Callee: 191}}},                                            // 3012 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3012}}},                                                         // 3013 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3015}}},                                                         // 3014 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 3013}, {Kind: Step, Target: 3016}}},                             // 3015 createReorderer
	{Rule: 213, Edges: []Edge{{Kind: Step, Target: 427}}},                                                          // 3016 createReorderer
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3018, Set: 124}}},                                             // 3017 orderBy
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3023, Callee: 129}}},                                            // 3018 orderBy
	{Rule: 214, Edges: []Edge{{Kind: Accept, Target: 3020, Set: 41}}},                                              // 3019 orderBy
	{Rule: 214, Edges: []Edge{{Kind: Call, Target: 3022, Callee: 129}}},                                            // 3020 orderBy
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3019}}},                                                         // 3021 orderBy
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3025}}},                                                         // 3022 orderBy
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3021}, {Kind: Step, Target: 3024}}},                             // 3023 orderBy
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 429}}},                                                          // 3024 orderBy
	{Rule: 214, Edges: []Edge{{Kind: Step, Target: 3023}}},                                                         // 3025 orderBy
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3033, Callee: 205}}},                                            // 3026 processorOperation
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3028, Set: 16}}},                                              // 3027 processorOperation
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3033, Callee: 171}}},                                            // 3028 processorOperation
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3030, Set: 273}}},                                             // 3029 processorOperation
	{Rule: 215, Edges: []Edge{{Kind: Accept, Target: 3031, Set: 274}}},                                             // 3030 processorOperation
	{Rule: 215, Edges: []Edge{{Kind: Call, Target: 3033, Callee: 199}}},                                            // 3031 processorOperation
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 3026}, {Kind: Step, Target: 3027}, {Kind: Step, Target: 3029}}}, // 3032 processorOperation
	{Rule: 215, Edges: []Edge{{Kind: Step, Target: 431}}},                                                          // 3033 processorOperation
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3035, Set: 161}}},                                             // 3034 alterJunction
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3036, Callee: 348}}},                                            // 3035 alterJunction
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3041, Callee: 215}}},                                            // 3036 alterJunction
	{Rule: 216, Edges: []Edge{{Kind: Accept, Target: 3038, Set: 41}}},                                              // 3037 alterJunction
	{Rule: 216, Edges: []Edge{{Kind: Call, Target: 3040, Callee: 215}}},                                            // 3038 alterJunction
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3037}}},                                                         // 3039 alterJunction
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3043}}},                                                         // 3040 alterJunction
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3039}, {Kind: Step, Target: 3042}}},                             // 3041 alterJunction
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 433}}},                                                          // 3042 alterJunction
	{Rule: 216, Edges: []Edge{{Kind: Step, Target: 3041}}},                                                         // 3043 alterJunction
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3045, Set: 162}}},                                             // 3044 alterDeduplicator
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3046, Callee: 349}}},                                            // 3045 alterDeduplicator
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3051, Callee: 218}}},                                            // 3046 alterDeduplicator
	{Rule: 217, Edges: []Edge{{Kind: Accept, Target: 3048, Set: 41}}},                                              // 3047 alterDeduplicator
	{Rule: 217, Edges: []Edge{{Kind: Call, Target: 3050, Callee: 218}}},                                            // 3048 alterDeduplicator
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3047}}},                                                         // 3049 alterDeduplicator
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3053}}},                                                         // 3050 alterDeduplicator
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3049}, {Kind: Step, Target: 3052}}},                             // 3051 alterDeduplicator
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 435}}},                                                          // 3052 alterDeduplicator
	{Rule: 217, Edges: []Edge{{Kind: Step, Target: 3051}}},                                                         // 3053 alterDeduplicator
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3060, Callee: 215}}},                                            // 3054 deduplicatorOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3056, Set: 16}}},                                              // 3055 deduplicatorOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3060, Callee: 211}}},                                            // 3056 deduplicatorOperation
	{Rule: 218, Edges: []Edge{{Kind: Accept, Target: 3058, Set: 16}}},                                              // 3057 deduplicatorOperation
	{Rule: 218, Edges: []Edge{{Kind: Call, Target: 3060, Callee: 212}}},                                            // 3058 deduplicatorOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 3054}, {Kind: Step, Target: 3055}, {Kind: Step, Target: 3057}}}, // 3059 deduplicatorOperation
	{Rule: 218, Edges: []Edge{{Kind: Step, Target: 437}}},                                                          // 3060 deduplicatorOperation
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3062, Set: 166}}},                                             // 3061 alterReorderer
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3063, Callee: 350}}},                                            // 3062 alterReorderer
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3068, Callee: 220}}},                                            // 3063 alterReorderer
	{Rule: 219, Edges: []Edge{{Kind: Accept, Target: 3065, Set: 41}}},                                              // 3064 alterReorderer
	{Rule: 219, Edges: []Edge{{Kind: Call, Target: 3067, Callee: 220}}},                                            // 3065 alterReorderer
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3064}}},                                                         // 3066 alterReorderer
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3070}}},                                                         // 3067 alterReorderer
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3066}, {Kind: Step, Target: 3069}}},                             // 3068 alterReorderer
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 439}}},                                                          // 3069 alterReorderer
	{Rule: 219, Edges: []Edge{{Kind: Step, Target: 3068}}},                                                         // 3070 alterReorderer
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3077, Callee: 215}}},                                            // 3071 reordererOperation
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3073, Set: 16}}},                                              // 3072 reordererOperation
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3077, Callee: 214}}},                                            // 3073 reordererOperation
	{Rule: 220, Edges: []Edge{{Kind: Accept, Target: 3075, Set: 16}}},                                              // 3074 reordererOperation
	{Rule: 220, Edges: []Edge{{Kind: Call, Target: 3077, Callee: 212}}},                                            // 3075 reordererOperation
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 3071}, {Kind: Step, Target: 3072}, {Kind: Step, Target: 3074}}}, // 3076 reordererOperation
	{Rule: 220, Edges: []Edge{{Kind: Step, Target: 441}}},                                                          // 3077 reordererOperation
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3079, Set: 163}}},                                             // 3078 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3080, Set: 91}}},                                              // 3079 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3081, Callee: 330}}},                                            // 3080 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Accept, Target: 3082, Set: 30}}},                                              // 3081 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3084, Callee: 166}}},                                            // 3082 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3085, Callee: 169}}},                                            // 3083 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3083}, {Kind: Step, Target: 3085}}},                             // 3084 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3086}}},                                                         // 3085 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3088, Callee: 222}}},                                            // 3086 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3089, Callee: 171}}},                                            // 3087 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3087}, {Kind: Step, Target: 3089}}},                             // 3088 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3093}}},                                                         // 3089 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3092, Callee: 172}}},                                            // 3090 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3090}}},                                                         // 3091 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3095}}},                                                         // 3092 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3091}, {Kind: Step, Target: 3094}}},                             // 3093 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3097}}},                                                         // 3094 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3093}}},                                                         // 3095 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Call, Target: 3098, Callee: 197}}},                                            // 3096 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3096}}},                                                         // 3097 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3099}}},                                                         // 3098 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 3097}, {Kind: Step, Target: 3100}}},                             // 3099 createWindow
	{Rule: 221, Edges: []Edge{{Kind: Step, Target: 443}}},                                                          // 3100 createWindow
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3102, Set: 277}}},                                             // 3101 windowExtent
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3103, Callee: 226}}},                                            // 3102 windowExtent
	{Rule: 222, Edges: []Edge{{Kind: Accept, Target: 3104, Set: 278}}},                                             // 3103 windowExtent
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3106, Callee: 226}}},                                            // 3104 windowExtent
	{Rule: 222, Edges: []Edge{{Kind: Call, Target: 3107, Callee: 223}}},                                            // 3105 windowExtent
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 3105}, {Kind: Step, Target: 3107}}},                             // 3106 windowExtent
	{Rule: 222, Edges: []Edge{{Kind: Step, Target: 445}}},                                                          // 3107 windowExtent
	{Rule: 223, Edges: []Edge{{Kind: Accept, Target: 3110, Set: 279}}},                                             // 3108 windowAlignment
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3111, Callee: 224}}},                                            // 3109 windowAlignment
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3109}, {Kind: Step, Target: 3111}}},                             // 3110 windowAlignment
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3113}}},                                                         // 3111 windowAlignment
	{Rule: 223, Edges: []Edge{{Kind: Call, Target: 3114, Callee: 225}}},                                            // 3112 windowAlignment
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 3112}, {Kind: Step, Target: 3114}}},                             // 3113 windowAlignment
	{Rule: 223, Edges: []Edge{{Kind: Step, Target: 447}}},                                                          // 3114 windowAlignment
	{Rule: 224, Edges: []Edge{{Kind: Accept, Target: 3116, Set: 280}}},                                             // 3115 windowOffset
	{Rule: 224, Edges: []Edge{{Kind: Call, Target: 3117, Callee: 152}}},                                            // 3116 windowOffset
	{Rule: 224, Edges: []Edge{{Kind: Step, Target: 449}}},                                                          // 3117 windowOffset
	{Rule: 225, Edges: []Edge{{Kind: Accept, Target: 3119, Set: 281}}},                                             // 3118 windowLateness
	{Rule: 225, Edges: []Edge{{Kind: Call, Target: 3120, Callee: 152}}},                                            // 3119 windowLateness
	{Rule: 225, Edges: []Edge{{Kind: Step, Target: 451}}},                                                          // 3120 windowLateness
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3123, Callee: 227}}},                                            // 3121 windowBounds
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3124, Callee: 228}}},                                            // 3122 windowBounds
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3122}, {Kind: Step, Target: 3124}}},                             // 3123 windowBounds
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3130}}},                                                         // 3124 windowBounds
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3127, Callee: 228}}},                                            // 3125 windowBounds
	{Rule: 226, Edges: []Edge{{Kind: Call, Target: 3128, Callee: 227}}},                                            // 3126 windowBounds
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3126}, {Kind: Step, Target: 3128}}},                             // 3127 windowBounds
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3130}}},                                                         // 3128 windowBounds
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 3121}, {Kind: Step, Target: 3125}}},                             // 3129 windowBounds
	{Rule: 226, Edges: []Edge{{Kind: Step, Target: 453}}},                                                          // 3130 windowBounds
	{Rule: 227, Edges: []Edge{{Kind: Call, Target: 3132, Callee: 151}}},                                            // 3131 messageBound
	{Rule: 227, Edges: []Edge{{Kind: Accept, Target: 3133, Set: 282}}},                                             // 3132 messageBound
	{Rule: 227, Edges: []Edge{{Kind: Step, Target: 455}}},                                                          // 3133 messageBound
	{Rule: 228, Edges: []Edge{{Kind: Call, Target: 3135, Callee: 152}}},                                            // 3134 durationBound
	{Rule: 228, Edges: []Edge{{Kind: Accept, Target: 3136, Set: 283}}},                                             // 3135 durationBound
	{Rule: 228, Edges: []Edge{{Kind: Step, Target: 457}}},                                                          // 3136 durationBound
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3138, Set: 167}}},                                             // 3137 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3139, Callee: 330}}},                                            // 3138 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3140, Set: 284}}},                                             // 3139 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3141, Set: 30}}},                                              // 3140 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3142, Callee: 166}}},                                            // 3141 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3143, Set: 285}}},                                             // 3142 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3144, Set: 30}}},                                              // 3143 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3145, Callee: 166}}},                                            // 3144 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3146, Set: 286}}},                                             // 3145 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3147, Callee: 170}}},                                            // 3146 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3148, Set: 287}}},                                             // 3147 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3149, Set: 288}}},                                             // 3148 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3150, Callee: 212}}},                                            // 3149 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3151, Set: 32}}},                                              // 3150 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3152, Set: 289}}},                                             // 3151 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3153, Set: 105}}},                                             // 3152 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3154, Callee: 230}}},                                            // 3153 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Accept, Target: 3155, Set: 41}}},                                              // 3154 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3157, Callee: 230}}},                                            // 3155 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3158, Callee: 171}}},                                            // 3156 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3156}, {Kind: Step, Target: 3158}}},                             // 3157 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3162}}},                                                         // 3158 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3161, Callee: 172}}},                                            // 3159 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3159}}},                                                         // 3160 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3164}}},                                                         // 3161 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3160}, {Kind: Step, Target: 3163}}},                             // 3162 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3166}}},                                                         // 3163 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3162}}},                                                         // 3164 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Call, Target: 3167, Callee: 196}}},                                            // 3165 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3165}}},                                                         // 3166 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3168}}},                                                         // 3167 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 3166}, {Kind: Step, Target: 3169}}},                             // 3168 createCorrelator
	{Rule: 229, Edges: []Edge{{Kind: Step, Target: 459}}},                                                          // 3169 createCorrelator
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3175, Set: 52}}},                                              // 3170 timeoutAction
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3172, Set: 110}}},                                             // 3171 timeoutAction
	{Rule: 230, Edges: []Edge{{Kind: Accept, Target: 3173, Set: 28}}},                                              // 3172 timeoutAction
	{Rule: 230, Edges: []Edge{{Kind: Call, Target: 3175, Callee: 345}}},                                            // 3173 timeoutAction
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 3170}, {Kind: Step, Target: 3171}}},                             // 3174 timeoutAction
	{Rule: 230, Edges: []Edge{{Kind: Step, Target: 461}}},                                                          // 3175 timeoutAction
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3177, Set: 89}}},                                              // 3176 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3178, Callee: 330}}},                                            // 3177 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3179, Set: 30}}},                                              // 3178 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3181, Callee: 166}}},                                            // 3179 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3182, Callee: 169}}},                                            // 3180 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3180}, {Kind: Step, Target: 3182}}},                             // 3181 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3183}}},                                                         // 3182 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3184, Set: 70}}},                                              // 3183 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3185, Callee: 158}}},                                            // 3184 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3186, Set: 290}}},                                             // 3185 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3187, Set: 20}}},                                              // 3186 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3188, Set: 291}}},                                             // 3187 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3189, Set: 243}}},                                             // 3188 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3194, Callee: 232}}},                                            // 3189 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3191, Set: 41}}},                                              // 3190 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3193, Callee: 232}}},                                            // 3191 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3190}}},                                                         // 3192 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3196}}},                                                         // 3193 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3192}, {Kind: Step, Target: 3195}}},                             // 3194 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3198}}},                                                         // 3195 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3194}}},                                                         // 3196 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3199, Set: 41}}},                                              // 3197 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3197}, {Kind: Step, Target: 3199}}},                             // 3198 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3200}}},                                                         // 3199 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3201, Set: 244}}},                                             // 3200 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3202, Set: 292}}},                                             // 3201 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3203, Set: 39}}},                                              // 3202 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3204, Set: 243}}},                                             // 3203 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3209, Callee: 233}}},                                            // 3204 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3206, Set: 41}}},                                              // 3205 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3208, Callee: 233}}},                                            // 3206 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3205}}},                                                         // 3207 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3211}}},                                                         // 3208 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3207}, {Kind: Step, Target: 3210}}},                             // 3209 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3213}}},                                                         // 3210 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3209}}},                                                         // 3211 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3214, Set: 41}}},                                              // 3212 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3212}, {Kind: Step, Target: 3214}}},                             // 3213 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3215}}},                                                         // 3214 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Accept, Target: 3217, Set: 244}}},                                             // 3215 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3218, Callee: 171}}},                                            // 3216 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3216}, {Kind: Step, Target: 3218}}},                             // 3217 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3222}}},                                                         // 3218 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3221, Callee: 172}}},                                            // 3219 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3219}}},                                                         // 3220 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3224}}},                                                         // 3221 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3220}, {Kind: Step, Target: 3223}}},                             // 3222 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3226}}},                                                         // 3223 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3222}}},                                                         // 3224 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Call, Target: 3227, Callee: 191}}},                                            // 3225 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3225}}},                                                         // 3226 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3228}}},                                                         // 3227 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 3226}, {Kind: Step, Target: 3229}}},                             // 3228 createInferencer
	{Rule: 231, Edges: []Edge{{Kind: Step, Target: 463}}},                                                          // 3229 createInferencer
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3231, Callee: 233}}},                                            // 3230 tensorInput
	{Rule: 232, Edges: []Edge{{Kind: Accept, Target: 3232, Set: 181}}},                                             // 3231 tensorInput
	{Rule: 232, Edges: []Edge{{Kind: Call, Target: 3233, Callee: 129}}},                                            // 3232 tensorInput
	{Rule: 232, Edges: []Edge{{Kind: Step, Target: 465}}},                                                          // 3233 tensorInput
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3235, Set: 20}}},                                              // 3234 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3236, Set: 293}}},                                             // 3235 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3237, Set: 294}}},                                             // 3236 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3238, Set: 46}}},                                              // 3237 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3239, Set: 295}}},                                             // 3238 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3240, Set: 47}}},                                              // 3239 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3249, Set: 221}}},                                             // 3240 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3246, Callee: 234}}},                                            // 3241 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3243, Set: 41}}},                                              // 3242 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Call, Target: 3245, Callee: 234}}},                                            // 3243 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3242}}},                                                         // 3244 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3248}}},                                                         // 3245 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3244}, {Kind: Step, Target: 3247}}},                             // 3246 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3250}}},                                                         // 3247 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3246}}},                                                         // 3248 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3241}, {Kind: Step, Target: 3250}}},                             // 3249 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 3251}}},                                                         // 3250 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Accept, Target: 3252, Set: 222}}},                                             // 3251 tensorDeclaration
	{Rule: 233, Edges: []Edge{{Kind: Step, Target: 467}}},                                                          // 3252 tensorDeclaration
	{Rule: 234, Edges: []Edge{{Kind: Call, Target: 3257, Callee: 34}}},                                             // 3253 tensorDimension
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3257, Set: 296}}},                                             // 3254 tensorDimension
	{Rule: 234, Edges: []Edge{{Kind: Accept, Target: 3257, Set: 157}}},                                             // 3255 tensorDimension
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 3253}, {Kind: Step, Target: 3254}, {Kind: Step, Target: 3255}}}, // 3256 tensorDimension
	{Rule: 234, Edges: []Edge{{Kind: Step, Target: 469}}},                                                          // 3257 tensorDimension
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3259, Set: 90}}},                                              // 3258 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3260, Set: 91}}},                                              // 3259 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3261, Callee: 330}}},                                            // 3260 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3262, Set: 30}}},                                              // 3261 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3264, Callee: 166}}},                                            // 3262 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3265, Callee: 169}}},                                            // 3263 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3263}, {Kind: Step, Target: 3265}}},                             // 3264 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3266}}},                                                         // 3265 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3267, Set: 70}}},                                              // 3266 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3268, Callee: 158}}},                                            // 3267 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3269, Set: 290}}},                                             // 3268 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3270, Set: 20}}},                                              // 3269 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3271, Set: 77}}},                                              // 3270 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3272, Set: 78}}},                                              // 3271 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3273, Callee: 150}}},                                            // 3272 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3274, Set: 77}}},                                              // 3273 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3275, Set: 297}}},                                             // 3274 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3277, Callee: 154}}},                                            // 3275 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3278, Callee: 171}}},                                            // 3276 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3276}, {Kind: Step, Target: 3278}}},                             // 3277 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3282}}},                                                         // 3278 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3281, Callee: 172}}},                                            // 3279 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3279}}},                                                         // 3280 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3284}}},                                                         // 3281 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3280}, {Kind: Step, Target: 3283}}},                             // 3282 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3286}}},                                                         // 3283 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3282}}},                                                         // 3284 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Call, Target: 3287, Callee: 198}}},                                            // 3285 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3285}}},                                                         // 3286 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3288}}},                                                         // 3287 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3286}, {Kind: Step, Target: 3289}}},                             // 3288 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3294}}},                                                         // 3289 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3291, Set: 32}}},                                              // 3290 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3292, Set: 298}}},                                             // 3291 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3293, Set: 122}}},                                             // 3292 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3295, Set: 299}}},                                             // 3293 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3290}, {Kind: Step, Target: 3295}}},                             // 3294 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3300}}},                                                         // 3295 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3297, Set: 32}}},                                              // 3296 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3298, Set: 300}}},                                             // 3297 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3299, Set: 267}}},                                             // 3298 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Accept, Target: 3301, Set: 271}}},                                             // 3299 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 3296}, {Kind: Step, Target: 3301}}},                             // 3300 createWasm
	{Rule: 235, Edges: []Edge{{Kind: Step, Target: 471}}},                                                          // 3301 createWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3303, Set: 299}}},                                             // 3302 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3304, Set: 90}}},                                              // 3303 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3305, Set: 91}}},                                              // 3304 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3306, Callee: 354}}},                                            // 3305 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3310, Set: 122}}},                                             // 3306 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3308, Set: 37}}},                                              // 3307 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3309, Set: 4}}},                                               // 3308 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3311, Callee: 361}}},                                            // 3309 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3307}, {Kind: Step, Target: 3311}}},                             // 3310 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3312}}},                                                         // 3311 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3329, Set: 38}}},                                              // 3312 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3330, Set: 249}}},                                             // 3313 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3315, Set: 254}}},                                             // 3314 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3330, Set: 301}}},                                             // 3315 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3317, Set: 114}}},                                             // 3316 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3318, Set: 302}}},                                             // 3317 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3319, Set: 243}}},                                             // 3318 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3324, Callee: 237}}},                                            // 3319 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3321, Set: 41}}},                                              // 3320 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Call, Target: 3323, Callee: 237}}},                                            // 3321 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3320}}},                                                         // 3322 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3326}}},                                                         // 3323 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3322}, {Kind: Step, Target: 3325}}},                             // 3324 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3327}}},                                                         // 3325 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3324}}},                                                         // 3326 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Accept, Target: 3328, Set: 244}}},                                             // 3327 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3330}}},                                                         // 3328 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 3313}, {Kind: Step, Target: 3314}, {Kind: Step, Target: 3316}}}, // 3329 resetWasm
	{Rule: 236, Edges: []Edge{{Kind: Step, Target: 473}}},                                                          // 3330 resetWasm
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3332, Callee: 333}}},                                            // 3331 branchValue
	{Rule: 237, Edges: []Edge{{Kind: Accept, Target: 3333, Set: 181}}},                                             // 3332 branchValue
	{Rule: 237, Edges: []Edge{{Kind: Call, Target: 3334, Callee: 238}}},                                            // 3333 branchValue
	{Rule: 237, Edges: []Edge{{Kind: Step, Target: 475}}},                                                          // 3334 branchValue
	{Rule: 238, Edges: []Edge{{Kind: Accept, Target: 3336, Set: 214}}},                                             // 3335 signedLiteral
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3339, Callee: 239}}},                                            // 3336 signedLiteral
	{Rule: 238, Edges: []Edge{{Kind: Call, Target: 3339, Callee: 157}}},                                            // 3337 signedLiteral
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 3335}, {Kind: Step, Target: 3337}}},                             // 3338 signedLiteral
	{Rule: 238, Edges: []Edge{{Kind: Step, Target: 477}}},                                                          // 3339 signedLiteral
	{Rule: 239, Edges: []Edge{{Kind: Accept, Target: 3341, Set: 23}}},                                              // 3340 number
	{Rule: 239, Edges: []Edge{{Kind: Step, Target: 479}}},                                                          // 3341 number
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3343, Set: 168}}},                                             // 3342 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3344, Callee: 330}}},                                            // 3343 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3345, Set: 70}}},                                              // 3344 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3346, Set: 121}}},                                             // 3345 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3347, Set: 122}}},                                             // 3346 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3348, Callee: 345}}},                                            // 3347 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Accept, Target: 3349, Set: 260}}},                                             // 3348 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3351, Callee: 152}}},                                            // 3349 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3352, Callee: 171}}},                                            // 3350 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3350}, {Kind: Step, Target: 3352}}},                             // 3351 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3354}}},                                                         // 3352 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Call, Target: 3355, Callee: 196}}},                                            // 3353 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3353}}},                                                         // 3354 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3356}}},                                                         // 3355 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 3354}, {Kind: Step, Target: 3357}}},                             // 3356 createGenerator
	{Rule: 240, Edges: []Edge{{Kind: Step, Target: 481}}},                                                          // 3357 createGenerator
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3359, Set: 168}}},                                             // 3358 alterGenerator
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3360, Callee: 355}}},                                            // 3359 alterGenerator
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3365, Callee: 242}}},                                            // 3360 alterGenerator
	{Rule: 241, Edges: []Edge{{Kind: Accept, Target: 3362, Set: 41}}},                                              // 3361 alterGenerator
	{Rule: 241, Edges: []Edge{{Kind: Call, Target: 3364, Callee: 242}}},                                            // 3362 alterGenerator
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3361}}},                                                         // 3363 alterGenerator
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3367}}},                                                         // 3364 alterGenerator
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3363}, {Kind: Step, Target: 3366}}},                             // 3365 alterGenerator
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 483}}},                                                          // 3366 alterGenerator
	{Rule: 241, Edges: []Edge{{Kind: Step, Target: 3365}}},                                                         // 3367 alterGenerator
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3369, Set: 16}}},                                              // 3368 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3370, Set: 121}}},                                             // 3369 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3371, Set: 122}}},                                             // 3370 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 345}}},                                            // 3371 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3373, Set: 16}}},                                              // 3372 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3374, Set: 260}}},                                             // 3373 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 152}}},                                            // 3374 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3376, Set: 16}}},                                              // 3375 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 171}}},                                            // 3376 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3378, Set: 273}}},                                             // 3377 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3379, Set: 274}}},                                             // 3378 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 201}}},                                            // 3379 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3381, Set: 52}}},                                              // 3380 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3382, Set: 274}}},                                             // 3381 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Accept, Target: 3383, Set: 28}}},                                              // 3382 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Call, Target: 3385, Callee: 345}}},                                            // 3383 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 3368}, {Kind: Step, Target: 3372}, {Kind: Step, Target: 3375}, {Kind: Step, Target: 3377}, {Kind: Step, Target: 3380}}}, // 3384 generatorOperation
	{Rule: 242, Edges: []Edge{{Kind: Step, Target: 485}}},                                                                                      // 3385 generatorOperation
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3388, Callee: 280}}},                                                                        // 3386 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3386}, {Kind: Step, Target: 3388}}},                                                         // 3387 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3389}}},                                                                                     // 3388 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3390, Set: 160}}},                                                                         // 3389 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3391, Callee: 330}}},                                                                        // 3390 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Accept, Target: 3392, Set: 30}}},                                                                          // 3391 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3394, Callee: 246}}},                                                                        // 3392 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3395, Callee: 250}}},                                                                        // 3393 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3393}, {Kind: Step, Target: 3395}}},                                                         // 3394 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3397}}},                                                                                     // 3395 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3398, Callee: 169}}},                                                                        // 3396 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3396}, {Kind: Step, Target: 3398}}},                                                         // 3397 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3400}}},                                                                                     // 3398 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3401, Callee: 193}}},                                                                        // 3399 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3399}}},                                                                                     // 3400 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3402}}},                                                                                     // 3401 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3400}, {Kind: Step, Target: 3403}}},                                                         // 3402 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3405}}},                                                                                     // 3403 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Call, Target: 3406, Callee: 244}}},                                                                        // 3404 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 3404}, {Kind: Step, Target: 3406}}},                                                         // 3405 createIngestor
	{Rule: 243, Edges: []Edge{{Kind: Step, Target: 487}}},                                                                                      // 3406 createIngestor
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3408, Set: 32}}},                                                                          // 3407 ingestError
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3409, Set: 270}}},                                                                         // 3408 ingestError
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3413, Set: 267}}},                                                                         // 3409 ingestError
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3414, Set: 268}}},                                                                         // 3410 ingestError
	{Rule: 244, Edges: []Edge{{Kind: Accept, Target: 3414, Set: 269}}},                                                                         // 3411 ingestError
	{Rule: 244, Edges: []Edge{{Kind: Call, Target: 3414, Callee: 245}}},                                                                        // 3412 ingestError
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 3410}, {Kind: Step, Target: 3411}, {Kind: Step, Target: 3412}}},                             // 3413 ingestError
	{Rule: 244, Edges: []Edge{{Kind: Step, Target: 489}}},                                                                                      // 3414 ingestError
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3416, Set: 110}}},                                                                         // 3415 generalRoute
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3417, Set: 28}}},                                                                          // 3416 generalRoute
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3427, Callee: 345}}},                                                                        // 3417 generalRoute
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3419, Set: 16}}},                                                                          // 3418 generalRoute
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3424, Callee: 189}}},                                                                        // 3419 generalRoute
	{Rule: 245, Edges: []Edge{{Kind: Accept, Target: 3421, Set: 41}}},                                                                          // 3420 generalRoute
	{Rule: 245, Edges: []Edge{{Kind: Call, Target: 3423, Callee: 189}}},                                                                        // 3421 generalRoute
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3420}}},                                                                                     // 3422 generalRoute
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3426}}},                                                                                     // 3423 generalRoute
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3422}, {Kind: Step, Target: 3425}}},                                                         // 3424 generalRoute
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3428}}},                                                                                     // 3425 generalRoute
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3424}}},                                                                                     // 3426 generalRoute
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 3418}, {Kind: Step, Target: 3428}}},                                                         // 3427 generalRoute
	{Rule: 245, Edges: []Edge{{Kind: Step, Target: 491}}},                                                                                      // 3428 generalRoute
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3432, Callee: 251}}},                                                                        // 3429 ingestOrigin
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3432, Callee: 257}}},                                                                        // 3430 ingestOrigin
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3429}, {Kind: Step, Target: 3430}}},                                                         // 3431 ingestOrigin
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3434}}},                                                                                     // 3432 ingestOrigin
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3435, Callee: 278}}},                                                                        // 3433 ingestOrigin
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3433}, {Kind: Step, Target: 3435}}},                                                         // 3434 ingestOrigin
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3436}}},                                                                                     // 3435 ingestOrigin
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3437, Callee: 247}}},                                                                        // 3436 ingestOrigin
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3443}}},                                                                                     // 3437 ingestOrigin
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3440, Callee: 269}}},                                                                        // 3438 ingestOrigin
	{Rule: 246, Edges: []Edge{{Kind: Call, Target: 3441, Callee: 278}}},                                                                        // 3439 ingestOrigin
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3439}, {Kind: Step, Target: 3441}}},                                                         // 3440 ingestOrigin
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3443}}},                                                                                     // 3441 ingestOrigin
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 3431}, {Kind: Step, Target: 3438}}},                                                         // 3442 ingestOrigin
	{Rule: 246, Edges: []Edge{{Kind: Step, Target: 493}}},                                                                                      // 3443 ingestOrigin
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3465, Set: 303}}},                                                                         // 3444 decoding
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3446, Set: 70}}},                                                                          // 3445 decoding
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3466, Callee: 338}}},                                                                        // 3446 decoding
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3449, Set: 65}}},                                                                          // 3447 decoding
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3450, Set: 304}}},                                                                         // 3448 decoding
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3448}, {Kind: Step, Target: 3450}}},                                                         // 3449 decoding
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3451}}},                                                                                     // 3450 decoding
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3452, Set: 40}}},                                                                          // 3451 decoding
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3457, Callee: 248}}},                                                                        // 3452 decoding
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3454, Set: 41}}},                                                                          // 3453 decoding
	{Rule: 247, Edges: []Edge{{Kind: Call, Target: 3456, Callee: 248}}},                                                                        // 3454 decoding
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3453}}},                                                                                     // 3455 decoding
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3459}}},                                                                                     // 3456 decoding
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3455}, {Kind: Step, Target: 3458}}},                                                         // 3457 decoding
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3461}}},                                                                                     // 3458 decoding
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3457}}},                                                                                     // 3459 decoding
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3462, Set: 41}}},                                                                          // 3460 decoding
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3460}, {Kind: Step, Target: 3462}}},                                                         // 3461 decoding
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3463}}},                                                                                     // 3462 decoding
	{Rule: 247, Edges: []Edge{{Kind: Accept, Target: 3464, Set: 42}}},                                                                          // 3463 decoding
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3466}}},                                                                                     // 3464 decoding
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 3445}, {Kind: Step, Target: 3447}}},                                                         // 3465 decoding
	{Rule: 247, Edges: []Edge{{Kind: Step, Target: 495}}},                                                                                      // 3466 decoding
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3468, Callee: 332}}},                                                                        // 3467 decodedField
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3472, Callee: 32}}},                                                                         // 3468 decodedField
	{Rule: 248, Edges: []Edge{{Kind: Call, Target: 3471, Callee: 249}}},                                                                        // 3469 decodedField
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3469}}},                                                                                     // 3470 decodedField
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3474}}},                                                                                     // 3471 decodedField
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3470}, {Kind: Step, Target: 3473}}},                                                         // 3472 decodedField
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 497}}},                                                                                      // 3473 decodedField
	{Rule: 248, Edges: []Edge{{Kind: Step, Target: 3472}}},                                                                                     // 3474 decodedField
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3481, Set: 43}}},                                                                          // 3475 fieldOption
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3481, Set: 44}}},                                                                          // 3476 fieldOption
	{Rule: 249, Edges: []Edge{{Kind: Call, Target: 3481, Callee: 42}}},                                                                         // 3477 fieldOption
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3479, Set: 80}}},                                                                          // 3478 fieldOption
	{Rule: 249, Edges: []Edge{{Kind: Accept, Target: 3481, Set: 81}}},                                                                          // 3479 fieldOption
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 3475}, {Kind: Step, Target: 3476}, {Kind: Step, Target: 3477}, {Kind: Step, Target: 3478}}}, // 3480 fieldOption
	{Rule: 249, Edges: []Edge{{Kind: Step, Target: 499}}},                                                                                      // 3481 fieldOption
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3486, Set: 125}}},                                                                         // 3482 timestamp
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3487, Set: 19}}},                                                                          // 3483 timestamp
	{Rule: 250, Edges: []Edge{{Kind: Accept, Target: 3485, Set: 18}}},                                                                          // 3484 timestamp
	{Rule: 250, Edges: []Edge{{Kind: Call, Target: 3487, Callee: 333}}},                                                                        // 3485 timestamp
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 3483}, {Kind: Step, Target: 3484}}},                                                         // 3486 timestamp
	{Rule: 250, Edges: []Edge{{Kind: Step, Target: 501}}},                                                                                      // 3487 timestamp
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 252}}},                                                                        // 3488 ingestSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 255}}},                                                                        // 3489 ingestSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 256}}},                                                                        // 3490 ingestSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 259}}},                                                                        // 3491 ingestSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 260}}},                                                                        // 3492 ingestSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 261}}},                                                                        // 3493 ingestSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 262}}},                                                                        // 3494 ingestSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 263}}},                                                                        // 3495 ingestSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 264}}},                                                                        // 3496 ingestSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 265}}},                                                                        // 3497 ingestSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 266}}},                                                                        // 3498 ingestSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 267}}},                                                                        // 3499 ingestSource
	{Rule: 251, Edges: []Edge{{Kind: Call, Target: 3502, Callee: 268}}},                                                                        // 3500 ingestSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 3488}, {Kind: Step, Target: 3489}, {Kind: Step, Target: 3490}, {Kind: Step, Target: 3491}, {Kind: Step, Target: 3492}, {Kind: Step, Target: 3493}, {Kind: Step, Target: 3494}, {Kind: Step, Target: 3495}, {Kind: Step, Target: 3496}, {Kind: Step, Target: 3497}, {Kind: Step, Target: 3498}, {Kind: Step, Target: 3499}, {Kind: Step, Target: 3500}}}, // 3501 ingestSource
	{Rule: 251, Edges: []Edge{{Kind: Step, Target: 503}}},                                                                                      // 3502 ingestSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3504, Set: 126}}},                                                                         // 3503 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3505, Callee: 340}}},                                                                        // 3504 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3506, Set: 305}}},                                                                         // 3505 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3507, Callee: 156}}},                                                                        // 3506 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3508, Set: 280}}},                                                                         // 3507 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3509, Set: 124}}},                                                                         // 3508 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3511, Callee: 254}}},                                                                        // 3509 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3512, Callee: 270}}},                                                                        // 3510 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3510}, {Kind: Step, Target: 3512}}},                                                         // 3511 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3514}}},                                                                                     // 3512 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3515, Callee: 253}}},                                                                        // 3513 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3513}, {Kind: Step, Target: 3515}}},                                                         // 3514 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3518}}},                                                                                     // 3515 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Accept, Target: 3517, Set: 60}}},                                                                          // 3516 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Call, Target: 3519, Callee: 271}}},                                                                        // 3517 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 3516}, {Kind: Step, Target: 3519}}},                                                         // 3518 kafkaSource
	{Rule: 252, Edges: []Edge{{Kind: Step, Target: 505}}},                                                                                      // 3519 kafkaSource
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3521, Set: 32}}},                                                                          // 3520 tombstoneRule
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3522, Set: 306}}},                                                                         // 3521 tombstoneRule
	{Rule: 253, Edges: []Edge{{Kind: Accept, Target: 3523, Set: 307}}},                                                                         // 3522 tombstoneRule
	{Rule: 253, Edges: []Edge{{Kind: Step, Target: 507}}},                                                                                      // 3523 tombstoneRule
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3525, Set: 308}}},                                                                         // 3524 kafkaOffset
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3526, Set: 309}}},                                                                         // 3525 kafkaOffset
	{Rule: 254, Edges: []Edge{{Kind: Call, Target: 3529, Callee: 156}}},                                                                        // 3526 kafkaOffset
	{Rule: 254, Edges: []Edge{{Kind: Accept, Target: 3529, Set: 4}}},                                                                           // 3527 kafkaOffset
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 3524}, {Kind: Step, Target: 3527}}},                                                         // 3528 kafkaOffset
	{Rule: 254, Edges: []Edge{{Kind: Step, Target: 509}}},                                                                                      // 3529 kafkaOffset
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3531, Set: 127}}},                                                                         // 3530 natsSource
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3532, Callee: 340}}},                                                                        // 3531 natsSource
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3533, Set: 310}}},                                                                         // 3532 natsSource
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3534, Callee: 156}}},                                                                        // 3533 natsSource
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3535, Set: 311}}},                                                                         // 3534 natsSource
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3536, Set: 309}}},                                                                         // 3535 natsSource
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3538, Callee: 156}}},                                                                        // 3536 natsSource
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3539, Callee: 270}}},                                                                        // 3537 natsSource
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3537}, {Kind: Step, Target: 3539}}},                                                         // 3538 natsSource
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3542}}},                                                                                     // 3539 natsSource
	{Rule: 255, Edges: []Edge{{Kind: Accept, Target: 3541, Set: 60}}},                                                                          // 3540 natsSource
	{Rule: 255, Edges: []Edge{{Kind: Call, Target: 3543, Callee: 277}}},                                                                        // 3541 natsSource
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 3540}, {Kind: Step, Target: 3543}}},                                                         // 3542 natsSource
	{Rule: 255, Edges: []Edge{{Kind: Step, Target: 511}}},                                                                                      // 3543 natsSource
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3545, Set: 96}}},                                                                          // 3544 endpointSource
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3548, Callee: 342}}},                                                                        // 3545 endpointSource
	{Rule: 256, Edges: []Edge{{Kind: Accept, Target: 3547, Set: 60}}},                                                                          // 3546 endpointSource
	{Rule: 256, Edges: []Edge{{Kind: Call, Target: 3549, Callee: 258}}},                                                                        // 3547 endpointSource
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 3546}, {Kind: Step, Target: 3549}}},                                                         // 3548 endpointSource
	{Rule: 256, Edges: []Edge{{Kind: Step, Target: 513}}},                                                                                      // 3549 endpointSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3551, Set: 96}}},                                                                          // 3550 pathSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3554, Callee: 71}}},                                                                         // 3551 pathSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3553, Set: 32}}},                                                                          // 3552 pathSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3555, Callee: 341}}},                                                                        // 3553 pathSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3552}, {Kind: Step, Target: 3555}}},                                                         // 3554 pathSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3557}}},                                                                                     // 3555 pathSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3558, Callee: 69}}},                                                                         // 3556 pathSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3556}, {Kind: Step, Target: 3558}}},                                                         // 3557 pathSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3561}}},                                                                                     // 3558 pathSource
	{Rule: 257, Edges: []Edge{{Kind: Accept, Target: 3560, Set: 60}}},                                                                          // 3559 pathSource
	{Rule: 257, Edges: []Edge{{Kind: Call, Target: 3562, Callee: 258}}},                                                                        // 3560 pathSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 3559}, {Kind: Step, Target: 3562}}},                                                         // 3561 pathSource
	{Rule: 257, Edges: []Edge{{Kind: Step, Target: 515}}},                                                                                      // 3562 pathSource
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3572, Callee: 277}}},                                                                        // 3563 endpointMode
	{Rule: 258, Edges: []Edge{{Kind: Accept, Target: 3566, Set: 264}}},                                                                         // 3564 endpointMode
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3567, Callee: 187}}},                                                                        // 3565 endpointMode
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3565}, {Kind: Step, Target: 3567}}},                                                         // 3566 endpointMode
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3569}}},                                                                                     // 3567 endpointMode
	{Rule: 258, Edges: []Edge{{Kind: Call, Target: 3570, Callee: 185}}},                                                                        // 3568 endpointMode
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3568}, {Kind: Step, Target: 3570}}},                                                         // 3569 endpointMode
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3572}}},                                                                                     // 3570 endpointMode
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 3563}, {Kind: Step, Target: 3564}}},                                                         // 3571 endpointMode
	{Rule: 258, Edges: []Edge{{Kind: Step, Target: 517}}},                                                                                      // 3572 endpointMode
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3574, Set: 98}}},                                                                          // 3573 httpSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3575, Callee: 340}}},                                                                        // 3574 httpSource
	{Rule: 259, Edges: []Edge{{Kind: Accept, Target: 3576, Set: 312}}},                                                                         // 3575 httpSource
	{Rule: 259, Edges: []Edge{{Kind: Call, Target: 3577, Callee: 152}}},                                                                        // 3576 httpSource
	{Rule: 259, Edges: []Edge{{Kind: Step, Target: 519}}},                                                                                      // 3577 httpSource
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3579, Set: 130}}},                                                                         // 3578 prometheusSource
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3580, Callee: 340}}},                                                                        // 3579 prometheusSource
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3581, Set: 313}}},                                                                         // 3580 prometheusSource
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3582, Set: 20}}},                                                                          // 3581 prometheusSource
	{Rule: 260, Edges: []Edge{{Kind: Accept, Target: 3583, Set: 312}}},                                                                         // 3582 prometheusSource
	{Rule: 260, Edges: []Edge{{Kind: Call, Target: 3584, Callee: 152}}},                                                                        // 3583 prometheusSource
	{Rule: 260, Edges: []Edge{{Kind: Step, Target: 521}}},                                                                                      // 3584 prometheusSource
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3586, Set: 128}}},                                                                         // 3585 pulsarSource
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3587, Callee: 340}}},                                                                        // 3586 pulsarSource
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3588, Set: 305}}},                                                                         // 3587 pulsarSource
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3589, Callee: 156}}},                                                                        // 3588 pulsarSource
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3590, Set: 155}}},                                                                         // 3589 pulsarSource
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3592, Callee: 156}}},                                                                        // 3590 pulsarSource
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3593, Callee: 270}}},                                                                        // 3591 pulsarSource
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3591}, {Kind: Step, Target: 3593}}},                                                         // 3592 pulsarSource
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3596}}},                                                                                     // 3593 pulsarSource
	{Rule: 261, Edges: []Edge{{Kind: Accept, Target: 3595, Set: 60}}},                                                                          // 3594 pulsarSource
	{Rule: 261, Edges: []Edge{{Kind: Call, Target: 3597, Callee: 271}}},                                                                        // 3595 pulsarSource
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 3594}, {Kind: Step, Target: 3597}}},                                                         // 3596 pulsarSource
	{Rule: 261, Edges: []Edge{{Kind: Step, Target: 523}}},                                                                                      // 3597 pulsarSource
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3599, Set: 131}}},                                                                         // 3598 rabbitmqSource
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3600, Callee: 340}}},                                                                        // 3599 rabbitmqSource
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3601, Set: 311}}},                                                                         // 3600 rabbitmqSource
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3603, Callee: 156}}},                                                                        // 3601 rabbitmqSource
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3604, Callee: 270}}},                                                                        // 3602 rabbitmqSource
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3602}, {Kind: Step, Target: 3604}}},                                                         // 3603 rabbitmqSource
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3607}}},                                                                                     // 3604 rabbitmqSource
	{Rule: 262, Edges: []Edge{{Kind: Accept, Target: 3606, Set: 60}}},                                                                          // 3605 rabbitmqSource
	{Rule: 262, Edges: []Edge{{Kind: Call, Target: 3608, Callee: 275}}},                                                                        // 3606 rabbitmqSource
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 3605}, {Kind: Step, Target: 3608}}},                                                         // 3607 rabbitmqSource
	{Rule: 262, Edges: []Edge{{Kind: Step, Target: 525}}},                                                                                      // 3608 rabbitmqSource
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3610, Set: 135}}},                                                                         // 3609 sqsSource
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3611, Callee: 340}}},                                                                        // 3610 sqsSource
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3612, Set: 311}}},                                                                         // 3611 sqsSource
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3614, Callee: 156}}},                                                                        // 3612 sqsSource
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3615, Callee: 270}}},                                                                        // 3613 sqsSource
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3613}, {Kind: Step, Target: 3615}}},                                                         // 3614 sqsSource
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3618}}},                                                                                     // 3615 sqsSource
	{Rule: 263, Edges: []Edge{{Kind: Accept, Target: 3617, Set: 60}}},                                                                          // 3616 sqsSource
	{Rule: 263, Edges: []Edge{{Kind: Call, Target: 3619, Callee: 275}}},                                                                        // 3617 sqsSource
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 3616}, {Kind: Step, Target: 3619}}},                                                         // 3618 sqsSource
	{Rule: 263, Edges: []Edge{{Kind: Step, Target: 527}}},                                                                                      // 3619 sqsSource
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3621, Set: 132}}},                                                                         // 3620 redisSource
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3622, Set: 314}}},                                                                         // 3621 redisSource
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3623, Callee: 340}}},                                                                        // 3622 redisSource
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3624, Set: 315}}},                                                                         // 3623 redisSource
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3627, Callee: 156}}},                                                                        // 3624 redisSource
	{Rule: 264, Edges: []Edge{{Kind: Accept, Target: 3626, Set: 60}}},                                                                          // 3625 redisSource
	{Rule: 264, Edges: []Edge{{Kind: Call, Target: 3628, Callee: 277}}},                                                                        // 3626 redisSource
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 3625}, {Kind: Step, Target: 3628}}},                                                         // 3627 redisSource
	{Rule: 264, Edges: []Edge{{Kind: Step, Target: 529}}},                                                                                      // 3628 redisSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3630, Set: 133}}},                                                                         // 3629 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3631, Callee: 340}}},                                                                        // 3630 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3632, Set: 305}}},                                                                         // 3631 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3634, Callee: 156}}},                                                                        // 3632 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3635, Callee: 270}}},                                                                        // 3633 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3633}, {Kind: Step, Target: 3635}}},                                                         // 3634 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3656}}},                                                                                     // 3635 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3637, Set: 316}}},                                                                         // 3636 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3639, Set: 317}}},                                                                         // 3637 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3636}, {Kind: Step, Target: 3639}}},                                                         // 3638 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3642}}},                                                                                     // 3639 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3641, Set: 318}}},                                                                         // 3640 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3643, Callee: 151}}},                                                                        // 3641 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3640}, {Kind: Step, Target: 3643}}},                                                         // 3642 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3646}}},                                                                                     // 3643 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3645, Set: 60}}},                                                                          // 3644 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3647, Callee: 272}}},                                                                        // 3645 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3644}, {Kind: Step, Target: 3647}}},                                                         // 3646 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3657}}},                                                                                     // 3647 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3649, Set: 316}}},                                                                         // 3648 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3652, Set: 319}}},                                                                         // 3649 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3651, Set: 318}}},                                                                         // 3650 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3653, Callee: 151}}},                                                                        // 3651 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3650}, {Kind: Step, Target: 3653}}},                                                         // 3652 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3654}}},                                                                                     // 3653 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Accept, Target: 3655, Set: 60}}},                                                                          // 3654 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Call, Target: 3657, Callee: 272}}},                                                                        // 3655 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 3638}, {Kind: Step, Target: 3648}}},                                                         // 3656 mqttSource
	{Rule: 265, Edges: []Edge{{Kind: Step, Target: 531}}},                                                                                      // 3657 mqttSource
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3659, Set: 134}}},                                                                         // 3658 zeromqSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3662, Callee: 340}}},                                                                        // 3659 zeromqSource
	{Rule: 266, Edges: []Edge{{Kind: Accept, Target: 3661, Set: 60}}},                                                                          // 3660 zeromqSource
	{Rule: 266, Edges: []Edge{{Kind: Call, Target: 3663, Callee: 277}}},                                                                        // 3661 zeromqSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 3660}, {Kind: Step, Target: 3663}}},                                                         // 3662 zeromqSource
	{Rule: 266, Edges: []Edge{{Kind: Step, Target: 533}}},                                                                                      // 3663 zeromqSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3665, Set: 99}}},                                                                          // 3664 websocketsSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3668, Callee: 340}}},                                                                        // 3665 websocketsSource
	{Rule: 267, Edges: []Edge{{Kind: Accept, Target: 3667, Set: 60}}},                                                                          // 3666 websocketsSource
	{Rule: 267, Edges: []Edge{{Kind: Call, Target: 3669, Callee: 277}}},                                                                        // 3667 websocketsSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 3666}, {Kind: Step, Target: 3669}}},                                                         // 3668 websocketsSource
	{Rule: 267, Edges: []Edge{{Kind: Step, Target: 535}}},                                                                                      // 3669 websocketsSource
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3671, Set: 72}}},                                                                          // 3670 syslogSource
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3674, Callee: 340}}},                                                                        // 3671 syslogSource
	{Rule: 268, Edges: []Edge{{Kind: Accept, Target: 3673, Set: 60}}},                                                                          // 3672 syslogSource
	{Rule: 268, Edges: []Edge{{Kind: Call, Target: 3675, Callee: 277}}},                                                                        // 3673 syslogSource
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 3672}, {Kind: Step, Target: 3675}}},                                                         // 3674 syslogSource
	{Rule: 268, Edges: []Edge{{Kind: Step, Target: 537}}},                                                                                      // 3675 syslogSource
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3677, Set: 94}}},                                                                          // 3676 clientSource
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3678, Set: 39}}},                                                                          // 3677 clientSource
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3681, Callee: 334}}},                                                                        // 3678 clientSource
	{Rule: 269, Edges: []Edge{{Kind: Accept, Target: 3680, Set: 60}}},                                                                          // 3679 clientSource
	{Rule: 269, Edges: []Edge{{Kind: Call, Target: 3682, Callee: 301}}},                                                                        // 3680 clientSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 3679}, {Kind: Step, Target: 3682}}},                                                         // 3681 clientSource
	{Rule: 269, Edges: []Edge{{Kind: Step, Target: 539}}},                                                                                      // 3682 clientSource
	{Rule: 270, Edges: []Edge{{Kind: Accept, Target: 3684, Set: 116}}},                                                                         // 3683 instances
	{Rule: 270, Edges: []Edge{{Kind: Call, Target: 3685, Callee: 150}}},                                                                        // 3684 instances
	{Rule: 270, Edges: []Edge{{Kind: Step, Target: 541}}},                                                                                      // 3685 instances
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 273}}},                                                                        // 3686 logMode
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 275}}},                                                                        // 3687 logMode
	{Rule: 271, Edges: []Edge{{Kind: Call, Target: 3690, Callee: 276}}},                                                                        // 3688 logMode
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 3686}, {Kind: Step, Target: 3687}, {Kind: Step, Target: 3688}}},                             // 3689 logMode
	{Rule: 271, Edges: []Edge{{Kind: Step, Target: 543}}},                                                                                      // 3690 logMode
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3694, Callee: 271}}},                                                                        // 3691 mqttMode
	{Rule: 272, Edges: []Edge{{Kind: Call, Target: 3694, Callee: 277}}},                                                                        // 3692 mqttMode
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 3691}, {Kind: Step, Target: 3692}}},                                                         // 3693 mqttMode
	{Rule: 272, Edges: []Edge{{Kind: Step, Target: 545}}},                                                                                      // 3694 mqttMode
	{Rule: 273, Edges: []Edge{{Kind: Accept, Target: 3697, Set: 264}}},                                                                         // 3695 ackParallel
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3698, Callee: 187}}},                                                                        // 3696 ackParallel
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3696}, {Kind: Step, Target: 3698}}},                                                         // 3697 ackParallel
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3700}}},                                                                                     // 3698 ackParallel
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3701, Callee: 274}}},                                                                        // 3699 ackParallel
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3699}, {Kind: Step, Target: 3701}}},                                                         // 3700 ackParallel
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3703}}},                                                                                     // 3701 ackParallel
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3704, Callee: 185}}},                                                                        // 3702 ackParallel
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3702}, {Kind: Step, Target: 3704}}},                                                         // 3703 ackParallel
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3706}}},                                                                                     // 3704 ackParallel
	{Rule: 273, Edges: []Edge{{Kind: Call, Target: 3707, Callee: 184}}},                                                                        // 3705 ackParallel
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 3705}, {Kind: Step, Target: 3707}}},                                                         // 3706 ackParallel
	{Rule: 273, Edges: []Edge{{Kind: Step, Target: 547}}},                                                                                      // 3707 ackParallel
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3709, Set: 157}}},                                                                         // 3708 batchTimeout
	{Rule: 274, Edges: []Edge{{Kind: Accept, Target: 3710, Set: 105}}},                                                                         // 3709 batchTimeout
	{Rule: 274, Edges: []Edge{{Kind: Call, Target: 3711, Callee: 152}}},                                                                        // 3710 batchTimeout
	{Rule: 274, Edges: []Edge{{Kind: Step, Target: 549}}},                                                                                      // 3711 batchTimeout
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3713, Set: 264}}},                                                                         // 3712 ackSequential
	{Rule: 275, Edges: []Edge{{Kind: Accept, Target: 3715, Set: 265}}},                                                                         // 3713 ackSequential
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3716, Callee: 185}}},                                                                        // 3714 ackSequential
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3714}, {Kind: Step, Target: 3716}}},                                                         // 3715 ackSequential
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3718}}},                                                                                     // 3716 ackSequential
	{Rule: 275, Edges: []Edge{{Kind: Call, Target: 3719, Callee: 184}}},                                                                        // 3717 ackSequential
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 3717}, {Kind: Step, Target: 3719}}},                                                         // 3718 ackSequential
	{Rule: 275, Edges: []Edge{{Kind: Step, Target: 551}}},                                                                                      // 3719 ackSequential
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3721, Set: 320}}},                                                                         // 3720 noAckParallel
	{Rule: 276, Edges: []Edge{{Kind: Accept, Target: 3722, Set: 266}}},                                                                         // 3721 noAckParallel
	{Rule: 276, Edges: []Edge{{Kind: Step, Target: 553}}},                                                                                      // 3722 noAckParallel
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3724, Set: 320}}},                                                                         // 3723 noAckSequential
	{Rule: 277, Edges: []Edge{{Kind: Accept, Target: 3725, Set: 265}}},                                                                         // 3724 noAckSequential
	{Rule: 277, Edges: []Edge{{Kind: Step, Target: 555}}},                                                                                      // 3725 noAckSequential
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3727, Set: 32}}},                                                                          // 3726 quiesce
	{Rule: 278, Edges: []Edge{{Kind: Accept, Target: 3728, Set: 321}}},                                                                         // 3727 quiesce
	{Rule: 278, Edges: []Edge{{Kind: Call, Target: 3729, Callee: 279}}},                                                                        // 3728 quiesce
	{Rule: 278, Edges: []Edge{{Kind: Step, Target: 557}}},                                                                                      // 3729 quiesce
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3747, Set: 322}}},                                                                         // 3730 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3732, Set: 323}}},                                                                         // 3731 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3733, Set: 77}}},                                                                          // 3732 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3734, Set: 246}}},                                                                         // 3733 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3739, Callee: 154}}},                                                                        // 3734 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3736, Set: 32}}},                                                                          // 3735 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3737, Set: 324}}},                                                                         // 3736 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3738, Set: 52}}},                                                                          // 3737 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3740, Set: 325}}},                                                                         // 3738 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3735}, {Kind: Step, Target: 3740}}},                                                         // 3739 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3747}}},                                                                                     // 3740 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3747, Set: 52}}},                                                                          // 3741 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3743, Set: 326}}},                                                                         // 3742 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3744, Set: 262}}},                                                                         // 3743 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Accept, Target: 3745, Set: 327}}},                                                                         // 3744 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Call, Target: 3747, Callee: 152}}},                                                                        // 3745 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 3730}, {Kind: Step, Target: 3731}, {Kind: Step, Target: 3741}, {Kind: Step, Target: 3742}}}, // 3746 quiesceMode
	{Rule: 279, Edges: []Edge{{Kind: Step, Target: 559}}},                                                                                      // 3747 quiesceMode
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3749, Set: 328}}},                                                                         // 3748 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 305}}},                                                                         // 3749 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3751, Set: 329}}},                                                                         // 3750 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 311}}},                                                                         // 3751 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3753, Set: 132}}},                                                                         // 3752 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 315}}},                                                                         // 3753 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3755, Set: 127}}},                                                                         // 3754 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 310}}},                                                                         // 3755 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3757, Set: 130}}},                                                                         // 3756 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 313}}},                                                                         // 3757 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3759, Set: 134}}},                                                                         // 3758 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 330}}},                                                                         // 3759 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3761, Set: 98}}},                                                                          // 3760 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 331}}},                                                                         // 3761 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3763, Set: 99}}},                                                                          // 3762 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 332}}},                                                                         // 3763 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3765, Set: 72}}},                                                                          // 3764 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 333}}},                                                                         // 3765 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Accept, Target: 3768, Set: 94}}},                                                                          // 3766 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 3748}, {Kind: Step, Target: 3750}, {Kind: Step, Target: 3752}, {Kind: Step, Target: 3754}, {Kind: Step, Target: 3756}, {Kind: Step, Target: 3758}, {Kind: Step, Target: 3760}, {Kind: Step, Target: 3762}, {Kind: Step, Target: 3764}, {Kind: Step, Target: 3766}}}, // 3767 ingestorEntity
	{Rule: 280, Edges: []Edge{{Kind: Step, Target: 561}}},                                                          // 3768 ingestorEntity
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3771, Callee: 280}}},                                            // 3769 alterIngestor
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3769}, {Kind: Step, Target: 3771}}},                             // 3770 alterIngestor
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3772}}},                                                         // 3771 alterIngestor
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3773, Set: 160}}},                                             // 3772 alterIngestor
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3774, Callee: 346}}},                                            // 3773 alterIngestor
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3779, Callee: 282}}},                                            // 3774 alterIngestor
	{Rule: 281, Edges: []Edge{{Kind: Accept, Target: 3776, Set: 41}}},                                              // 3775 alterIngestor
	{Rule: 281, Edges: []Edge{{Kind: Call, Target: 3778, Callee: 282}}},                                            // 3776 alterIngestor
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3775}}},                                                         // 3777 alterIngestor
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3781}}},                                                         // 3778 alterIngestor
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3777}, {Kind: Step, Target: 3780}}},                             // 3779 alterIngestor
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 563}}},                                                          // 3780 alterIngestor
	{Rule: 281, Edges: []Edge{{Kind: Step, Target: 3779}}},                                                         // 3781 alterIngestor
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3783, Set: 16}}},                                              // 3782 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3786, Set: 30}}},                                              // 3783 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3787, Callee: 251}}},                                            // 3784 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3787, Callee: 269}}},                                            // 3785 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3784}, {Kind: Step, Target: 3785}}},                             // 3786 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3821}}},                                                         // 3787 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3789, Set: 16}}},                                              // 3788 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3790, Set: 303}}},                                             // 3789 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3791, Set: 70}}},                                              // 3790 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3821, Callee: 338}}},                                            // 3791 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3793, Set: 16}}},                                              // 3792 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3821, Callee: 250}}},                                            // 3793 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3795, Set: 52}}},                                              // 3794 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3821, Set: 125}}},                                             // 3795 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3797, Set: 16}}},                                              // 3796 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3798, Set: 247}}},                                             // 3797 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3821, Callee: 170}}},                                            // 3798 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3800, Set: 52}}},                                              // 3799 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3801, Set: 247}}},                                             // 3800 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3821, Set: 180}}},                                             // 3801 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3803, Set: 273}}},                                             // 3802 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3804, Set: 274}}},                                             // 3803 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3821, Callee: 200}}},                                            // 3804 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3806, Set: 52}}},                                              // 3805 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3807, Set: 274}}},                                             // 3806 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3808, Set: 28}}},                                              // 3807 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3821, Callee: 345}}},                                            // 3808 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3810, Set: 16}}},                                              // 3809 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3811, Set: 270}}},                                             // 3810 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3815, Set: 267}}},                                             // 3811 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3816, Set: 268}}},                                             // 3812 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3816, Set: 269}}},                                             // 3813 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3816, Callee: 245}}},                                            // 3814 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3812}, {Kind: Step, Target: 3813}, {Kind: Step, Target: 3814}}}, // 3815 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3821}}},                                                         // 3816 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3818, Set: 16}}},                                              // 3817 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Accept, Target: 3819, Set: 321}}},                                             // 3818 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Call, Target: 3821, Callee: 279}}},                                            // 3819 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 3782}, {Kind: Step, Target: 3788}, {Kind: Step, Target: 3792}, {Kind: Step, Target: 3794}, {Kind: Step, Target: 3796}, {Kind: Step, Target: 3799}, {Kind: Step, Target: 3802}, {Kind: Step, Target: 3805}, {Kind: Step, Target: 3809}, {Kind: Step, Target: 3817}}}, // 3820 ingestorOperation
	{Rule: 282, Edges: []Edge{{Kind: Step, Target: 565}}},                                                                                      // 3821 ingestorOperation
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3823, Set: 164}}},                                                                         // 3822 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3824, Callee: 330}}},                                                                        // 3823 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3825, Set: 30}}},                                                                          // 3824 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3829, Callee: 166}}},                                                                        // 3825 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3828, Callee: 172}}},                                                                        // 3826 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3826}}},                                                                                     // 3827 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3831}}},                                                                                     // 3828 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3827}, {Kind: Step, Target: 3830}}},                                                         // 3829 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3832}}},                                                                                     // 3830 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3829}}},                                                                                     // 3831 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Accept, Target: 3833, Set: 28}}},                                                                          // 3832 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3835, Callee: 284}}},                                                                        // 3833 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3836, Callee: 183}}},                                                                        // 3834 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3834}, {Kind: Step, Target: 3836}}},                                                         // 3835 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3838}}},                                                                                     // 3836 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3839, Callee: 188}}},                                                                        // 3837 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3837}, {Kind: Step, Target: 3839}}},                                                         // 3838 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3841}}},                                                                                     // 3839 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Call, Target: 3842, Callee: 190}}},                                                                        // 3840 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 3840}, {Kind: Step, Target: 3842}}},                                                         // 3841 createEmitter
	{Rule: 283, Edges: []Edge{{Kind: Step, Target: 567}}},                                                                                      // 3842 createEmitter
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3844, Callee: 286}}},                                                                        // 3843 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3845, Callee: 285}}},                                                                        // 3844 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3846, Callee: 175}}},                                                                        // 3845 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3870}}},                                                                                     // 3846 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3850, Callee: 305}}},                                                                        // 3847 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3849, Set: 60}}},                                                                          // 3848 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3851, Callee: 319}}},                                                                        // 3849 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3848}, {Kind: Step, Target: 3851}}},                                                         // 3850 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3853}}},                                                                                     // 3851 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3854, Callee: 170}}},                                                                        // 3852 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3852}, {Kind: Step, Target: 3854}}},                                                         // 3853 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3870}}},                                                                                     // 3854 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3859, Callee: 317}}},                                                                        // 3855 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3860, Callee: 285}}},                                                                        // 3856 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3858, Set: 201}}},                                                                         // 3857 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Accept, Target: 3860, Set: 334}}},                                                                         // 3858 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3856}, {Kind: Step, Target: 3857}}},                                                         // 3859 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3861}}},                                                                                     // 3860 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3863, Callee: 175}}},                                                                        // 3861 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3864, Callee: 321}}},                                                                        // 3862 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3862}, {Kind: Step, Target: 3864}}},                                                         // 3863 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3870}}},                                                                                     // 3864 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3866, Callee: 320}}},                                                                        // 3865 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3867, Callee: 175}}},                                                                        // 3866 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Call, Target: 3868, Callee: 321}}},                                                                        // 3867 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3870}}},                                                                                     // 3868 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 3843}, {Kind: Step, Target: 3847}, {Kind: Step, Target: 3855}, {Kind: Step, Target: 3865}}}, // 3869 emitTarget
	{Rule: 284, Edges: []Edge{{Kind: Step, Target: 569}}},                                                                                      // 3870 emitTarget
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3875, Set: 79}}},                                                                          // 3871 emitEncoding
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3873, Set: 70}}},                                                                          // 3872 emitEncoding
	{Rule: 285, Edges: []Edge{{Kind: Call, Target: 3876, Callee: 338}}},                                                                        // 3873 emitEncoding
	{Rule: 285, Edges: []Edge{{Kind: Accept, Target: 3876, Set: 65}}},                                                                          // 3874 emitEncoding
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 3872}, {Kind: Step, Target: 3874}}},                                                         // 3875 emitEncoding
	{Rule: 285, Edges: []Edge{{Kind: Step, Target: 571}}},                                                                                      // 3876 emitEncoding
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 287}}},                                                                        // 3877 codecSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 288}}},                                                                        // 3878 codecSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 289}}},                                                                        // 3879 codecSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 290}}},                                                                        // 3880 codecSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 291}}},                                                                        // 3881 codecSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 292}}},                                                                        // 3882 codecSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 293}}},                                                                        // 3883 codecSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 294}}},                                                                        // 3884 codecSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 298}}},                                                                        // 3885 codecSink
	{Rule: 286, Edges: []Edge{{Kind: Call, Target: 3888, Callee: 299}}},                                                                        // 3886 codecSink
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 3877}, {Kind: Step, Target: 3878}, {Kind: Step, Target: 3879}, {Kind: Step, Target: 3880}, {Kind: Step, Target: 3881}, {Kind: Step, Target: 3882}, {Kind: Step, Target: 3883}, {Kind: Step, Target: 3884}, {Kind: Step, Target: 3885}, {Kind: Step, Target: 3886}}}, // 3887 codecSink
	{Rule: 286, Edges: []Edge{{Kind: Step, Target: 573}}},                                                          // 3888 codecSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3890, Set: 126}}},                                             // 3889 kafkaSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3891, Callee: 340}}},                                            // 3890 kafkaSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3892, Set: 305}}},                                             // 3891 kafkaSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3895, Callee: 156}}},                                            // 3892 kafkaSink
	{Rule: 287, Edges: []Edge{{Kind: Accept, Target: 3894, Set: 60}}},                                              // 3893 kafkaSink
	{Rule: 287, Edges: []Edge{{Kind: Call, Target: 3896, Callee: 302}}},                                            // 3894 kafkaSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 3893}, {Kind: Step, Target: 3896}}},                             // 3895 kafkaSink
	{Rule: 287, Edges: []Edge{{Kind: Step, Target: 575}}},                                                          // 3896 kafkaSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3898, Set: 127}}},                                             // 3897 natsSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3899, Callee: 340}}},                                            // 3898 natsSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3900, Set: 310}}},                                             // 3899 natsSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3901, Callee: 156}}},                                            // 3900 natsSink
	{Rule: 288, Edges: []Edge{{Kind: Accept, Target: 3902, Set: 60}}},                                              // 3901 natsSink
	{Rule: 288, Edges: []Edge{{Kind: Call, Target: 3903, Callee: 304}}},                                            // 3902 natsSink
	{Rule: 288, Edges: []Edge{{Kind: Step, Target: 577}}},                                                          // 3903 natsSink
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3905, Set: 128}}},                                             // 3904 pulsarSink
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3906, Callee: 340}}},                                            // 3905 pulsarSink
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3907, Set: 305}}},                                             // 3906 pulsarSink
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3910, Callee: 156}}},                                            // 3907 pulsarSink
	{Rule: 289, Edges: []Edge{{Kind: Accept, Target: 3909, Set: 60}}},                                              // 3908 pulsarSink
	{Rule: 289, Edges: []Edge{{Kind: Call, Target: 3911, Callee: 302}}},                                            // 3909 pulsarSink
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 3908}, {Kind: Step, Target: 3911}}},                             // 3910 pulsarSink
	{Rule: 289, Edges: []Edge{{Kind: Step, Target: 579}}},                                                          // 3911 pulsarSink
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3913, Set: 131}}},                                             // 3912 rabbitmqSink
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3914, Callee: 340}}},                                            // 3913 rabbitmqSink
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3915, Set: 311}}},                                             // 3914 rabbitmqSink
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3918, Callee: 156}}},                                            // 3915 rabbitmqSink
	{Rule: 290, Edges: []Edge{{Kind: Accept, Target: 3917, Set: 60}}},                                              // 3916 rabbitmqSink
	{Rule: 290, Edges: []Edge{{Kind: Call, Target: 3919, Callee: 302}}},                                            // 3917 rabbitmqSink
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 3916}, {Kind: Step, Target: 3919}}},                             // 3918 rabbitmqSink
	{Rule: 290, Edges: []Edge{{Kind: Step, Target: 581}}},                                                          // 3919 rabbitmqSink
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3921, Set: 132}}},                                             // 3920 redisSink
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3922, Set: 314}}},                                             // 3921 redisSink
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3923, Callee: 340}}},                                            // 3922 redisSink
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3924, Set: 315}}},                                             // 3923 redisSink
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3927, Callee: 156}}},                                            // 3924 redisSink
	{Rule: 291, Edges: []Edge{{Kind: Accept, Target: 3926, Set: 60}}},                                              // 3925 redisSink
	{Rule: 291, Edges: []Edge{{Kind: Call, Target: 3928, Callee: 300}}},                                            // 3926 redisSink
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 3925}, {Kind: Step, Target: 3928}}},                             // 3927 redisSink
	{Rule: 291, Edges: []Edge{{Kind: Step, Target: 583}}},                                                          // 3928 redisSink
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3930, Set: 133}}},                                             // 3929 mqttSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3931, Callee: 340}}},                                            // 3930 mqttSink
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3932, Set: 305}}},                                             // 3931 mqttSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3935, Callee: 156}}},                                            // 3932 mqttSink
	{Rule: 292, Edges: []Edge{{Kind: Accept, Target: 3934, Set: 60}}},                                              // 3933 mqttSink
	{Rule: 292, Edges: []Edge{{Kind: Call, Target: 3936, Callee: 303}}},                                            // 3934 mqttSink
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 3933}, {Kind: Step, Target: 3936}}},                             // 3935 mqttSink
	{Rule: 292, Edges: []Edge{{Kind: Step, Target: 585}}},                                                          // 3936 mqttSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3938, Set: 134}}},                                             // 3937 zeromqSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3941, Callee: 340}}},                                            // 3938 zeromqSink
	{Rule: 293, Edges: []Edge{{Kind: Accept, Target: 3940, Set: 60}}},                                              // 3939 zeromqSink
	{Rule: 293, Edges: []Edge{{Kind: Call, Target: 3942, Callee: 300}}},                                            // 3940 zeromqSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 3939}, {Kind: Step, Target: 3942}}},                             // 3941 zeromqSink
	{Rule: 293, Edges: []Edge{{Kind: Step, Target: 587}}},                                                          // 3942 zeromqSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3944, Set: 135}}},                                             // 3943 sqsSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3945, Callee: 340}}},                                            // 3944 sqsSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3946, Set: 311}}},                                             // 3945 sqsSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3948, Callee: 297}}},                                            // 3946 sqsSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3949, Callee: 295}}},                                            // 3947 sqsSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3947}, {Kind: Step, Target: 3949}}},                             // 3948 sqsSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 3950}}},                                                         // 3949 sqsSink
	{Rule: 294, Edges: []Edge{{Kind: Accept, Target: 3951, Set: 60}}},                                              // 3950 sqsSink
	{Rule: 294, Edges: []Edge{{Kind: Call, Target: 3952, Callee: 296}}},                                            // 3951 sqsSink
	{Rule: 294, Edges: []Edge{{Kind: Step, Target: 589}}},                                                          // 3952 sqsSink
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3954, Set: 335}}},                                             // 3953 fifoGroup
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3958, Set: 309}}},                                             // 3954 fifoGroup
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3956, Set: 30}}},                                              // 3955 fifoGroup
	{Rule: 295, Edges: []Edge{{Kind: Accept, Target: 3959, Set: 114}}},                                             // 3956 fifoGroup
	{Rule: 295, Edges: []Edge{{Kind: Call, Target: 3959, Callee: 129}}},                                            // 3957 fifoGroup
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 3955}, {Kind: Step, Target: 3957}}},                             // 3958 fifoGroup
	{Rule: 295, Edges: []Edge{{Kind: Step, Target: 591}}},                                                          // 3959 fifoGroup
	{Rule: 296, Edges: []Edge{{Kind: Accept, Target: 3962, Set: 336}}},                                             // 3960 sqsSinkMode
	{Rule: 296, Edges: []Edge{{Kind: Call, Target: 3963, Callee: 184}}},                                            // 3961 sqsSinkMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 3961}, {Kind: Step, Target: 3963}}},                             // 3962 sqsSinkMode
	{Rule: 296, Edges: []Edge{{Kind: Step, Target: 593}}},                                                          // 3963 sqsSinkMode
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3969, Callee: 162}}},                                            // 3964 sqsQueue
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3966, Set: 241}}},                                             // 3965 sqsQueue
	{Rule: 297, Edges: []Edge{{Kind: Call, Target: 3968, Callee: 162}}},                                            // 3966 sqsQueue
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3965}}},                                                         // 3967 sqsQueue
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3971}}},                                                         // 3968 sqsQueue
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3967}, {Kind: Step, Target: 3970}}},                             // 3969 sqsQueue
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3974}}},                                                         // 3970 sqsQueue
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3969}}},                                                         // 3971 sqsQueue
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3973, Set: 229}}},                                             // 3972 sqsQueue
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3975, Set: 335}}},                                             // 3973 sqsQueue
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3972}, {Kind: Step, Target: 3975}}},                             // 3974 sqsQueue
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3978}}},                                                         // 3975 sqsQueue
	{Rule: 297, Edges: []Edge{{Kind: Accept, Target: 3978, Set: 20}}},                                              // 3976 sqsQueue
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 3964}, {Kind: Step, Target: 3976}}},                             // 3977 sqsQueue
	{Rule: 297, Edges: []Edge{{Kind: Step, Target: 595}}},                                                          // 3978 sqsQueue
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3980, Set: 129}}},                                             // 3979 sentrySink
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 3983, Callee: 340}}},                                            // 3980 sentrySink
	{Rule: 298, Edges: []Edge{{Kind: Accept, Target: 3982, Set: 60}}},                                              // 3981 sentrySink
	{Rule: 298, Edges: []Edge{{Kind: Call, Target: 3984, Callee: 319}}},                                            // 3982 sentrySink
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 3981}, {Kind: Step, Target: 3984}}},                             // 3983 sentrySink
	{Rule: 298, Edges: []Edge{{Kind: Step, Target: 597}}},                                                          // 3984 sentrySink
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3986, Set: 72}}},                                              // 3985 syslogSink
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3989, Callee: 340}}},                                            // 3986 syslogSink
	{Rule: 299, Edges: []Edge{{Kind: Accept, Target: 3988, Set: 60}}},                                              // 3987 syslogSink
	{Rule: 299, Edges: []Edge{{Kind: Call, Target: 3990, Callee: 300}}},                                            // 3988 syslogSink
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 3987}, {Kind: Step, Target: 3990}}},                             // 3989 syslogSink
	{Rule: 299, Edges: []Edge{{Kind: Step, Target: 599}}},                                                          // 3990 syslogSink
	{Rule: 300, Edges: []Edge{{Kind: Accept, Target: 3993, Set: 320}}},                                             // 3991 noAckMode
	{Rule: 300, Edges: []Edge{{Kind: Call, Target: 3994, Callee: 184}}},                                            // 3992 noAckMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 3992}, {Kind: Step, Target: 3994}}},                             // 3993 noAckMode
	{Rule: 300, Edges: []Edge{{Kind: Step, Target: 601}}},                                                          // 3994 noAckMode
	{Rule: 301, Edges: []Edge{{Kind: Accept, Target: 3997, Set: 264}}},                                             // 3995 ackMode
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 3998, Callee: 186}}},                                            // 3996 ackMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3996}, {Kind: Step, Target: 3998}}},                             // 3997 ackMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4000}}},                                                         // 3998 ackMode
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4001, Callee: 185}}},                                            // 3999 ackMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 3999}, {Kind: Step, Target: 4001}}},                             // 4000 ackMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4003}}},                                                         // 4001 ackMode
	{Rule: 301, Edges: []Edge{{Kind: Call, Target: 4004, Callee: 184}}},                                            // 4002 ackMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 4002}, {Kind: Step, Target: 4004}}},                             // 4003 ackMode
	{Rule: 301, Edges: []Edge{{Kind: Step, Target: 603}}},                                                          // 4004 ackMode
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4008, Callee: 300}}},                                            // 4005 brokerMode
	{Rule: 302, Edges: []Edge{{Kind: Call, Target: 4008, Callee: 301}}},                                            // 4006 brokerMode
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 4005}, {Kind: Step, Target: 4006}}},                             // 4007 brokerMode
	{Rule: 302, Edges: []Edge{{Kind: Step, Target: 605}}},                                                          // 4008 brokerMode
	{Rule: 303, Edges: []Edge{{Kind: Accept, Target: 4010, Set: 318}}},                                             // 4009 mqttSinkMode
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4013, Callee: 151}}},                                            // 4010 mqttSinkMode
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4014, Callee: 184}}},                                            // 4011 mqttSinkMode
	{Rule: 303, Edges: []Edge{{Kind: Call, Target: 4014, Callee: 301}}},                                            // 4012 mqttSinkMode
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 4011}, {Kind: Step, Target: 4012}, {Kind: Step, Target: 4014}}}, // 4013 mqttSinkMode
	{Rule: 303, Edges: []Edge{{Kind: Step, Target: 607}}},                                                          // 4014 mqttSinkMode
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4019, Callee: 300}}},                                            // 4015 natsSinkMode
	{Rule: 304, Edges: []Edge{{Kind: Accept, Target: 4017, Set: 337}}},                                             // 4016 natsSinkMode
	{Rule: 304, Edges: []Edge{{Kind: Call, Target: 4019, Callee: 301}}},                                            // 4017 natsSinkMode
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 4015}, {Kind: Step, Target: 4016}}},                             // 4018 natsSinkMode
	{Rule: 304, Edges: []Edge{{Kind: Step, Target: 609}}},                                                          // 4019 natsSinkMode
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4026, Callee: 306}}},                                            // 4020 rowSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4026, Callee: 307}}},                                            // 4021 rowSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4026, Callee: 308}}},                                            // 4022 rowSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4026, Callee: 309}}},                                            // 4023 rowSink
	{Rule: 305, Edges: []Edge{{Kind: Call, Target: 4026, Callee: 310}}},                                            // 4024 rowSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 4020}, {Kind: Step, Target: 4021}, {Kind: Step, Target: 4022}, {Kind: Step, Target: 4023}, {Kind: Step, Target: 4024}}}, // 4025 rowSink
	{Rule: 305, Edges: []Edge{{Kind: Step, Target: 611}}},                                                                                      // 4026 rowSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4028, Set: 140}}},                                                                         // 4027 clickhouseSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4029, Callee: 340}}},                                                                        // 4028 clickhouseSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4030, Set: 338}}},                                                                         // 4029 clickhouseSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4031, Set: 28}}},                                                                          // 4030 clickhouseSink
	{Rule: 306, Edges: []Edge{{Kind: Accept, Target: 4032, Set: 339}}},                                                                         // 4031 clickhouseSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4034, Callee: 156}}},                                                                        // 4032 clickhouseSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4035, Callee: 312}}},                                                                        // 4033 clickhouseSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4033}, {Kind: Step, Target: 4035}}},                                                         // 4034 clickhouseSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4037}}},                                                                                     // 4035 clickhouseSink
	{Rule: 306, Edges: []Edge{{Kind: Call, Target: 4038, Callee: 315}}},                                                                        // 4036 clickhouseSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 4036}, {Kind: Step, Target: 4038}}},                                                         // 4037 clickhouseSink
	{Rule: 306, Edges: []Edge{{Kind: Step, Target: 613}}},                                                                                      // 4038 clickhouseSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4040, Set: 141}}},                                                                         // 4039 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4041, Callee: 340}}},                                                                        // 4040 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4042, Set: 338}}},                                                                         // 4041 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4043, Set: 28}}},                                                                          // 4042 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4044, Set: 339}}},                                                                         // 4043 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4046, Callee: 156}}},                                                                        // 4044 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4047, Callee: 312}}},                                                                        // 4045 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4045}, {Kind: Step, Target: 4047}}},                                                         // 4046 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4054}}},                                                                                     // 4047 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4049, Set: 32}}},                                                                          // 4048 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Accept, Target: 4051, Set: 340}}},                                                                         // 4049 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4052, Callee: 314}}},                                                                        // 4050 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4050}, {Kind: Step, Target: 4052}}},                                                         // 4051 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4053}}},                                                                                     // 4052 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4055, Callee: 311}}},                                                                        // 4053 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4048}, {Kind: Step, Target: 4055}}},                                                         // 4054 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4057}}},                                                                                     // 4055 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Call, Target: 4058, Callee: 315}}},                                                                        // 4056 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 4056}, {Kind: Step, Target: 4058}}},                                                         // 4057 postgresSink
	{Rule: 307, Edges: []Edge{{Kind: Step, Target: 615}}},                                                                                      // 4058 postgresSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4060, Set: 142}}},                                                                         // 4059 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4061, Callee: 340}}},                                                                        // 4060 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4062, Set: 338}}},                                                                         // 4061 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4063, Set: 28}}},                                                                          // 4062 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4064, Set: 339}}},                                                                         // 4063 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4066, Callee: 156}}},                                                                        // 4064 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4067, Callee: 312}}},                                                                        // 4065 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4065}, {Kind: Step, Target: 4067}}},                                                         // 4066 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4071}}},                                                                                     // 4067 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4069, Set: 32}}},                                                                          // 4068 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Accept, Target: 4070, Set: 340}}},                                                                         // 4069 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4072, Callee: 311}}},                                                                        // 4070 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4068}, {Kind: Step, Target: 4072}}},                                                         // 4071 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4074}}},                                                                                     // 4072 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Call, Target: 4075, Callee: 315}}},                                                                        // 4073 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 4073}, {Kind: Step, Target: 4075}}},                                                         // 4074 mysqlSink
	{Rule: 308, Edges: []Edge{{Kind: Step, Target: 617}}},                                                                                      // 4075 mysqlSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4077, Set: 143}}},                                                                         // 4076 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4078, Callee: 340}}},                                                                        // 4077 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4079, Set: 338}}},                                                                         // 4078 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4080, Set: 28}}},                                                                          // 4079 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4081, Set: 341}}},                                                                         // 4080 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4083, Callee: 156}}},                                                                        // 4081 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4084, Callee: 312}}},                                                                        // 4082 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4082}, {Kind: Step, Target: 4084}}},                                                         // 4083 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4090}}},                                                                                     // 4084 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4086, Set: 32}}},                                                                          // 4085 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Accept, Target: 4087, Set: 340}}},                                                                         // 4086 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4088, Callee: 314}}},                                                                        // 4087 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4089, Callee: 311}}},                                                                        // 4088 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4091}}},                                                                                     // 4089 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4085}, {Kind: Step, Target: 4091}}},                                                         // 4090 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4093}}},                                                                                     // 4091 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Call, Target: 4094, Callee: 315}}},                                                                        // 4092 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 4092}, {Kind: Step, Target: 4094}}},                                                         // 4093 mongodbSink
	{Rule: 309, Edges: []Edge{{Kind: Step, Target: 619}}},                                                                                      // 4094 mongodbSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4096, Set: 342}}},                                                                         // 4095 icebergSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4097, Set: 32}}},                                                                          // 4096 icebergSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4098, Set: 343}}},                                                                         // 4097 icebergSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4099, Callee: 340}}},                                                                        // 4098 icebergSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4100, Set: 339}}},                                                                         // 4099 icebergSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4102, Callee: 156}}},                                                                        // 4100 icebergSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4103, Callee: 312}}},                                                                        // 4101 icebergSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4101}, {Kind: Step, Target: 4103}}},                                                         // 4102 icebergSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 4104}}},                                                                                     // 4103 icebergSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4105, Set: 344}}},                                                                         // 4104 icebergSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4106, Set: 20}}},                                                                          // 4105 icebergSink
	{Rule: 310, Edges: []Edge{{Kind: Accept, Target: 4107, Set: 345}}},                                                                         // 4106 icebergSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4108, Callee: 340}}},                                                                        // 4107 icebergSink
	{Rule: 310, Edges: []Edge{{Kind: Call, Target: 4109, Callee: 316}}},                                                                        // 4108 icebergSink
	{Rule: 310, Edges: []Edge{{Kind: Step, Target: 621}}},                                                                                      // 4109 icebergSink
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4111, Set: 346}}},                                                                         // 4110 conflictAction
	{Rule: 311, Edges: []Edge{{Kind: Accept, Target: 4112, Set: 347}}},                                                                         // 4111 conflictAction
	{Rule: 311, Edges: []Edge{{Kind: Step, Target: 623}}},                                                                                      // 4112 conflictAction
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4114, Set: 302}}},                                                                         // 4113 valuesMap
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4115, Set: 243}}},                                                                         // 4114 valuesMap
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4120, Callee: 313}}},                                                                        // 4115 valuesMap
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4117, Set: 41}}},                                                                          // 4116 valuesMap
	{Rule: 312, Edges: []Edge{{Kind: Call, Target: 4119, Callee: 313}}},                                                                        // 4117 valuesMap
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4116}}},                                                                                     // 4118 valuesMap
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4122}}},                                                                                     // 4119 valuesMap
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4118}, {Kind: Step, Target: 4121}}},                                                         // 4120 valuesMap
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4124}}},                                                                                     // 4121 valuesMap
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4120}}},                                                                                     // 4122 valuesMap
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4125, Set: 41}}},                                                                          // 4123 valuesMap
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4123}, {Kind: Step, Target: 4125}}},                                                         // 4124 valuesMap
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 4126}}},                                                                                     // 4125 valuesMap
	{Rule: 312, Edges: []Edge{{Kind: Accept, Target: 4127, Set: 244}}},                                                                         // 4126 valuesMap
	{Rule: 312, Edges: []Edge{{Kind: Step, Target: 625}}},                                                                                      // 4127 valuesMap
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4129, Set: 20}}},                                                                          // 4128 valueItem
	{Rule: 313, Edges: []Edge{{Kind: Accept, Target: 4130, Set: 181}}},                                                                         // 4129 valueItem
	{Rule: 313, Edges: []Edge{{Kind: Call, Target: 4131, Callee: 129}}},                                                                        // 4130 valueItem
	{Rule: 313, Edges: []Edge{{Kind: Step, Target: 627}}},                                                                                      // 4131 valueItem
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4133, Set: 40}}},                                                                          // 4132 conflictTarget
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4138, Set: 20}}},                                                                          // 4133 conflictTarget
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4135, Set: 41}}},                                                                          // 4134 conflictTarget
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4137, Set: 20}}},                                                                          // 4135 conflictTarget
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4134}}},                                                                                     // 4136 conflictTarget
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4140}}},                                                                                     // 4137 conflictTarget
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4136}, {Kind: Step, Target: 4139}}},                                                         // 4138 conflictTarget
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4142}}},                                                                                     // 4139 conflictTarget
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4138}}},                                                                                     // 4140 conflictTarget
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4143, Set: 41}}},                                                                          // 4141 conflictTarget
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4141}, {Kind: Step, Target: 4143}}},                                                         // 4142 conflictTarget
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 4144}}},                                                                                     // 4143 conflictTarget
	{Rule: 314, Edges: []Edge{{Kind: Accept, Target: 4145, Set: 42}}},                                                                          // 4144 conflictTarget
	{Rule: 314, Edges: []Edge{{Kind: Step, Target: 629}}},                                                                                      // 4145 conflictTarget
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4147, Set: 6}}},                                                                           // 4146 maxBatch
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4148, Set: 77}}},                                                                          // 4147 maxBatch
	{Rule: 315, Edges: []Edge{{Kind: Accept, Target: 4149, Set: 157}}},                                                                         // 4148 maxBatch
	{Rule: 315, Edges: []Edge{{Kind: Call, Target: 4150, Callee: 150}}},                                                                        // 4149 maxBatch
	{Rule: 315, Edges: []Edge{{Kind: Step, Target: 631}}},                                                                                      // 4150 maxBatch
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4152, Set: 198}}},                                                                         // 4151 commitPolicy
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4153, Set: 260}}},                                                                         // 4152 commitPolicy
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4154, Callee: 152}}},                                                                        // 4153 commitPolicy
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4155, Set: 77}}},                                                                          // 4154 commitPolicy
	{Rule: 316, Edges: []Edge{{Kind: Accept, Target: 4156, Set: 246}}},                                                                         // 4155 commitPolicy
	{Rule: 316, Edges: []Edge{{Kind: Call, Target: 4157, Callee: 154}}},                                                                        // 4156 commitPolicy
	{Rule: 316, Edges: []Edge{{Kind: Step, Target: 633}}},                                                                                      // 4157 commitPolicy
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4159, Set: 98}}},                                                                          // 4158 httpSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4161, Callee: 340}}},                                                                        // 4159 httpSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4162, Callee: 318}}},                                                                        // 4160 httpSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4160}, {Kind: Step, Target: 4162}}},                                                         // 4161 httpSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4163}}},                                                                                     // 4162 httpSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4164, Set: 97}}},                                                                          // 4163 httpSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4167, Callee: 129}}},                                                                        // 4164 httpSink
	{Rule: 317, Edges: []Edge{{Kind: Accept, Target: 4166, Set: 60}}},                                                                          // 4165 httpSink
	{Rule: 317, Edges: []Edge{{Kind: Call, Target: 4168, Callee: 319}}},                                                                        // 4166 httpSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 4165}, {Kind: Step, Target: 4168}}},                                                         // 4167 httpSink
	{Rule: 317, Edges: []Edge{{Kind: Step, Target: 635}}},                                                                                      // 4168 httpSink
	{Rule: 318, Edges: []Edge{{Kind: Accept, Target: 4170, Set: 348}}},                                                                         // 4169 method
	{Rule: 318, Edges: []Edge{{Kind: Call, Target: 4171, Callee: 129}}},                                                                        // 4170 method
	{Rule: 318, Edges: []Edge{{Kind: Step, Target: 637}}},                                                                                      // 4171 method
	{Rule: 319, Edges: []Edge{{Kind: Accept, Target: 4174, Set: 264}}},                                                                         // 4172 requestMode
	{Rule: 319, Edges: []Edge{{Kind: Call, Target: 4175, Callee: 184}}},                                                                        // 4173 requestMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 4173}, {Kind: Step, Target: 4175}}},                                                         // 4174 requestMode
	{Rule: 319, Edges: []Edge{{Kind: Step, Target: 639}}},                                                                                      // 4175 requestMode
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4177, Set: 94}}},                                                                          // 4176 clientSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4178, Set: 39}}},                                                                          // 4177 clientSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4181, Callee: 334}}},                                                                        // 4178 clientSink
	{Rule: 320, Edges: []Edge{{Kind: Accept, Target: 4180, Set: 60}}},                                                                          // 4179 clientSink
	{Rule: 320, Edges: []Edge{{Kind: Call, Target: 4182, Callee: 301}}},                                                                        // 4180 clientSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 4179}, {Kind: Step, Target: 4182}}},                                                         // 4181 clientSink
	{Rule: 320, Edges: []Edge{{Kind: Step, Target: 641}}},                                                                                      // 4182 clientSink
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4184, Set: 157}}},                                                                         // 4183 clientBatch
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4185, Set: 77}}},                                                                          // 4184 clientBatch
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4186, Set: 282}}},                                                                         // 4185 clientBatch
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4187, Callee: 150}}},                                                                        // 4186 clientBatch
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4188, Set: 77}}},                                                                          // 4187 clientBatch
	{Rule: 321, Edges: []Edge{{Kind: Accept, Target: 4189, Set: 246}}},                                                                         // 4188 clientBatch
	{Rule: 321, Edges: []Edge{{Kind: Call, Target: 4190, Callee: 154}}},                                                                        // 4189 clientBatch
	{Rule: 321, Edges: []Edge{{Kind: Step, Target: 643}}},                                                                                      // 4190 clientBatch
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4192, Set: 164}}},                                                                         // 4191 alterEmitter
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4193, Callee: 356}}},                                                                        // 4192 alterEmitter
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4198, Callee: 323}}},                                                                        // 4193 alterEmitter
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4195, Set: 41}}},                                                                          // 4194 alterEmitter
	{Rule: 322, Edges: []Edge{{Kind: Call, Target: 4197, Callee: 323}}},                                                                        // 4195 alterEmitter
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4194}}},                                                                                     // 4196 alterEmitter
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4200}}},                                                                                     // 4197 alterEmitter
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4196}, {Kind: Step, Target: 4199}}},                                                         // 4198 alterEmitter
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4202}}},                                                                                     // 4199 alterEmitter
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4198}}},                                                                                     // 4200 alterEmitter
	{Rule: 322, Edges: []Edge{{Kind: Accept, Target: 4203, Set: 349}}},                                                                         // 4201 alterEmitter
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 4201}, {Kind: Step, Target: 4203}}},                                                         // 4202 alterEmitter
	{Rule: 322, Edges: []Edge{{Kind: Step, Target: 645}}},                                                                                      // 4203 alterEmitter
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 206}}},                                                                        // 4204 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4206, Set: 16}}},                                                                          // 4205 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4215, Set: 28}}},                                                                          // 4206 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4216, Callee: 286}}},                                                                        // 4207 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4211, Callee: 305}}},                                                                        // 4208 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4210, Set: 60}}},                                                                          // 4209 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4212, Callee: 319}}},                                                                        // 4210 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4209}, {Kind: Step, Target: 4212}}},                                                         // 4211 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4216}}},                                                                                     // 4212 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4216, Callee: 317}}},                                                                        // 4213 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4216, Callee: 320}}},                                                                        // 4214 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4207}, {Kind: Step, Target: 4208}, {Kind: Step, Target: 4213}, {Kind: Step, Target: 4214}}}, // 4215 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4234}}},                                                                                     // 4216 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4218, Set: 16}}},                                                                          // 4217 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4219, Set: 60}}},                                                                          // 4218 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 324}}},                                                                        // 4219 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4221, Set: 16}}},                                                                          // 4220 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4222, Set: 94}}},                                                                          // 4221 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 340}}},                                                                        // 4222 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4224, Set: 16}}},                                                                          // 4223 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4225, Set: 79}}},                                                                          // 4224 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4226, Set: 70}}},                                                                          // 4225 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 338}}},                                                                        // 4226 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4228, Set: 52}}},                                                                          // 4227 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4234, Set: 79}}},                                                                          // 4228 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4230, Set: 16}}},                                                                          // 4229 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 183}}},                                                                        // 4230 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Accept, Target: 4232, Set: 16}}},                                                                          // 4231 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Call, Target: 4234, Callee: 316}}},                                                                        // 4232 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 4204}, {Kind: Step, Target: 4205}, {Kind: Step, Target: 4217}, {Kind: Step, Target: 4220}, {Kind: Step, Target: 4223}, {Kind: Step, Target: 4227}, {Kind: Step, Target: 4229}, {Kind: Step, Target: 4231}}}, // 4233 emitterOperation
	{Rule: 323, Edges: []Edge{{Kind: Step, Target: 647}}},                                                                                      // 4234 emitterOperation
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4241, Callee: 302}}},                                                                        // 4235 anySinkMode
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4241, Callee: 303}}},                                                                        // 4236 anySinkMode
	{Rule: 324, Edges: []Edge{{Kind: Accept, Target: 4238, Set: 337}}},                                                                         // 4237 anySinkMode
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4241, Callee: 301}}},                                                                        // 4238 anySinkMode
	{Rule: 324, Edges: []Edge{{Kind: Call, Target: 4241, Callee: 296}}},                                                                        // 4239 anySinkMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 4235}, {Kind: Step, Target: 4236}, {Kind: Step, Target: 4237}, {Kind: Step, Target: 4239}}}, // 4240 anySinkMode
	{Rule: 324, Edges: []Edge{{Kind: Step, Target: 649}}},                                                                                      // 4241 anySinkMode
	{Rule: 325, Edges: []Edge{{Kind: Refuse, Target: 4243, Set: 350}}},                                                                         // 4242 word
	{Rule: 325, Edges: []Edge{{Kind: Step, Target: 651}}},                                                                                      // 4243 word
	{Rule: 326, Edges: []Edge{{Kind: Refuse, Target: 4245, Set: 350}}},                                                                         // 4244 name
	{Rule: 326, Edges: []Edge{{Kind: Step, Target: 653}}},                                                                                      // 4245 name
	{Rule: 327, Edges: []Edge{{Kind: Refuse, Target: 4247, Set: 351}}},                                                                         // 4246 relayName
	{Rule: 327, Edges: []Edge{{Kind: Step, Target: 655}}},                                                                                      // 4247 relayName
	{Rule: 328, Edges: []Edge{{Kind: Refuse, Target: 4249, Set: 352}}},                                                                         // 4248 ident
	{Rule: 328, Edges: []Edge{{Kind: Step, Target: 657}}},                                                                                      // 4249 ident
	{Rule: 329, Edges: []Edge{{Kind: Refuse, Target: 4251, Set: 353}}},                                                                         // 4250 instantWord
	{Rule: 329, Edges: []Edge{{Kind: Step, Target: 659}}},                                                                                      // 4251 instantWord
	{Rule: 330, Edges: []Edge{{Kind: Call, Target: 4253, Callee: 326}}},                                                                        // 4252 freshName
	{Rule: 330, Edges: []Edge{{Kind: Step, Target: 661}}},                                                                                      // 4253 freshName
	{Rule: 331, Edges: []Edge{{Kind: Call, Target: 4255, Callee: 327}}},                                                                        // 4254 freshRelay
	{Rule: 331, Edges: []Edge{{Kind: Step, Target: 663}}},                                                                                      // 4255 freshRelay
	{Rule: 332, Edges: []Edge{{Kind: Call, Target: 4257, Callee: 326}}},                                                                        // 4256 freshField
	{Rule: 332, Edges: []Edge{{Kind: Step, Target: 665}}},                                                                                      // 4257 freshField
	{Rule: 333, Edges: []Edge{{Kind: Call, Target: 4259, Callee: 326}}},                                                                        // 4258 field
	{Rule: 333, Edges: []Edge{{Kind: Step, Target: 667}}},                                                                                      // 4259 field
	{Rule: 334, Edges: []Edge{{Kind: Call, Target: 4261, Callee: 326}}},                                                                        // 4260 schemaRef
	{Rule: 334, Edges: []Edge{{Kind: Step, Target: 669}}},                                                                                      // 4261 schemaRef
	{Rule: 335, Edges: []Edge{{Kind: Call, Target: 4263, Callee: 326}}},                                                                        // 4262 jsonWireSchemaRef
	{Rule: 335, Edges: []Edge{{Kind: Step, Target: 671}}},                                                                                      // 4263 jsonWireSchemaRef
	{Rule: 336, Edges: []Edge{{Kind: Call, Target: 4265, Callee: 326}}},                                                                        // 4264 cborWireSchemaRef
	{Rule: 336, Edges: []Edge{{Kind: Step, Target: 673}}},                                                                                      // 4265 cborWireSchemaRef
	{Rule: 337, Edges: []Edge{{Kind: Call, Target: 4267, Callee: 326}}},                                                                        // 4266 avroWireSchemaRef
	{Rule: 337, Edges: []Edge{{Kind: Step, Target: 675}}},                                                                                      // 4267 avroWireSchemaRef
	{Rule: 338, Edges: []Edge{{Kind: Call, Target: 4269, Callee: 326}}},                                                                        // 4268 codecRef
	{Rule: 338, Edges: []Edge{{Kind: Step, Target: 677}}},                                                                                      // 4269 codecRef
	{Rule: 339, Edges: []Edge{{Kind: Call, Target: 4271, Callee: 326}}},                                                                        // 4270 resourceRef
	{Rule: 339, Edges: []Edge{{Kind: Step, Target: 679}}},                                                                                      // 4271 resourceRef
	{Rule: 340, Edges: []Edge{{Kind: Call, Target: 4273, Callee: 326}}},                                                                        // 4272 clientRef
	{Rule: 340, Edges: []Edge{{Kind: Step, Target: 681}}},                                                                                      // 4273 clientRef
	{Rule: 341, Edges: []Edge{{Kind: Call, Target: 4275, Callee: 326}}},                                                                        // 4274 vhostRef
	{Rule: 341, Edges: []Edge{{Kind: Step, Target: 683}}},                                                                                      // 4275 vhostRef
	{Rule: 342, Edges: []Edge{{Kind: Call, Target: 4277, Callee: 326}}},                                                                        // 4276 endpointRef
	{Rule: 342, Edges: []Edge{{Kind: Step, Target: 685}}},                                                                                      // 4277 endpointRef
	{Rule: 343, Edges: []Edge{{Kind: Call, Target: 4279, Callee: 326}}},                                                                        // 4278 signalingRef
	{Rule: 343, Edges: []Edge{{Kind: Step, Target: 687}}},                                                                                      // 4279 signalingRef
	{Rule: 344, Edges: []Edge{{Kind: Call, Target: 4281, Callee: 326}}},                                                                        // 4280 branchRef
	{Rule: 344, Edges: []Edge{{Kind: Step, Target: 689}}},                                                                                      // 4281 branchRef
	{Rule: 345, Edges: []Edge{{Kind: Call, Target: 4283, Callee: 327}}},                                                                        // 4282 relayRef
	{Rule: 345, Edges: []Edge{{Kind: Step, Target: 691}}},                                                                                      // 4283 relayRef
	{Rule: 346, Edges: []Edge{{Kind: Call, Target: 4285, Callee: 326}}},                                                                        // 4284 ingestorRef
	{Rule: 346, Edges: []Edge{{Kind: Step, Target: 693}}},                                                                                      // 4285 ingestorRef
	{Rule: 347, Edges: []Edge{{Kind: Call, Target: 4287, Callee: 326}}},                                                                        // 4286 reingestorRef
	{Rule: 347, Edges: []Edge{{Kind: Step, Target: 695}}},                                                                                      // 4287 reingestorRef
	{Rule: 348, Edges: []Edge{{Kind: Call, Target: 4289, Callee: 326}}},                                                                        // 4288 junctionRef
	{Rule: 348, Edges: []Edge{{Kind: Step, Target: 697}}},                                                                                      // 4289 junctionRef
	{Rule: 349, Edges: []Edge{{Kind: Call, Target: 4291, Callee: 326}}},                                                                        // 4290 deduplicatorRef
	{Rule: 349, Edges: []Edge{{Kind: Step, Target: 699}}},                                                                                      // 4291 deduplicatorRef
	{Rule: 350, Edges: []Edge{{Kind: Call, Target: 4293, Callee: 326}}},                                                                        // 4292 reordererRef
	{Rule: 350, Edges: []Edge{{Kind: Step, Target: 701}}},                                                                                      // 4293 reordererRef
	{Rule: 351, Edges: []Edge{{Kind: Call, Target: 4295, Callee: 326}}},                                                                        // 4294 windowRef
	{Rule: 351, Edges: []Edge{{Kind: Step, Target: 703}}},                                                                                      // 4295 windowRef
	{Rule: 352, Edges: []Edge{{Kind: Call, Target: 4297, Callee: 326}}},                                                                        // 4296 correlatorRef
	{Rule: 352, Edges: []Edge{{Kind: Step, Target: 705}}},                                                                                      // 4297 correlatorRef
	{Rule: 353, Edges: []Edge{{Kind: Call, Target: 4299, Callee: 326}}},                                                                        // 4298 inferencerRef
	{Rule: 353, Edges: []Edge{{Kind: Step, Target: 707}}},                                                                                      // 4299 inferencerRef
	{Rule: 354, Edges: []Edge{{Kind: Call, Target: 4301, Callee: 326}}},                                                                        // 4300 wasmRef
	{Rule: 354, Edges: []Edge{{Kind: Step, Target: 709}}},                                                                                      // 4301 wasmRef
	{Rule: 355, Edges: []Edge{{Kind: Call, Target: 4303, Callee: 326}}},                                                                        // 4302 generatorRef
	{Rule: 355, Edges: []Edge{{Kind: Step, Target: 711}}},                                                                                      // 4303 generatorRef
	{Rule: 356, Edges: []Edge{{Kind: Call, Target: 4305, Callee: 326}}},                                                                        // 4304 emitterRef
	{Rule: 356, Edges: []Edge{{Kind: Step, Target: 713}}},                                                                                      // 4305 emitterRef
	{Rule: 357, Edges: []Edge{{Kind: Call, Target: 4307, Callee: 326}}},                                                                        // 4306 placementRef
	{Rule: 357, Edges: []Edge{{Kind: Step, Target: 715}}},                                                                                      // 4307 placementRef
	{Rule: 358, Edges: []Edge{{Kind: Call, Target: 4309, Callee: 326}}},                                                                        // 4308 hashMapRef
	{Rule: 358, Edges: []Edge{{Kind: Step, Target: 717}}},                                                                                      // 4309 hashMapRef
	{Rule: 359, Edges: []Edge{{Kind: Call, Target: 4311, Callee: 326}}},                                                                        // 4310 udfRef
	{Rule: 359, Edges: []Edge{{Kind: Step, Target: 719}}},                                                                                      // 4311 udfRef
	{Rule: 360, Edges: []Edge{{Kind: Call, Target: 4313, Callee: 326}}},                                                                        // 4312 nodeMember
	{Rule: 360, Edges: []Edge{{Kind: Step, Target: 721}}},                                                                                      // 4313 nodeMember
	{Rule: 361, Edges: []Edge{{Kind: Call, Target: 4315, Callee: 326}}},                                                                        // 4314 domainRef
	{Rule: 361, Edges: []Edge{{Kind: Step, Target: 723}}},                                                                                      // 4315 domainRef
	{Rule: 362, Edges: []Edge{{Kind: Call, Target: 4317, Callee: 326}}},                                                                        // 4316 userRef
	{Rule: 362, Edges: []Edge{{Kind: Step, Target: 725}}},                                                                                      // 4317 userRef
	{Rule: 363, Edges: []Edge{{Kind: Call, Target: 4319, Callee: 326}}},                                                                        // 4318 tokenRef
	{Rule: 363, Edges: []Edge{{Kind: Step, Target: 727}}},                                                                                      // 4319 tokenRef
	{Rule: 364, Edges: []Edge{{Kind: Call, Target: 4321, Callee: 326}}},                                                                        // 4320 subscriptionRef
	{Rule: 364, Edges: []Edge{{Kind: Step, Target: 729}}},                                                                                      // 4321 subscriptionRef
	{Rule: 365, Edges: []Edge{{Kind: Call, Target: 4323, Callee: 160}}},                                                                        // 4322 nodeRef
	{Rule: 365, Edges: []Edge{{Kind: Step, Target: 731}}},                                                                                      // 4323 nodeRef
	{Rule: 365}, // 4324 nodeRef
}
